package dev.talma.spring;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/// Refuses values that Spring would read in another way than they were meant. Each refusal names
/// the property.
final class PropertyChecks {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// The smallest numbers without a unit that count as milliseconds. A smaller number can only be
  /// meant as seconds or days.
  static final long LEAST_TIMEOUT = 100;

  static final long LEAST_RETENTION = 1_000;

  private final Binder binder;

  PropertyChecks(Environment environment) {
    this.binder = Binder.get(environment);
  }

  private Optional<String> text(String property) {
    return binder.bind(property, String.class).map(Optional::of).orElse(Optional.empty());
  }

  /// {@return the value of a switch that is on by default} The words are those of Spring's other
  /// boolean properties, such as `yes` and `off`.
  boolean isOn(String property) {
    if (text(property).filter(String::isBlank).isPresent()) {
      throw refusal(property, "The value is empty. Write true or false");
    }
    return binder.bind(property, Boolean.class).orElse(true);
  }

  /// Refuses a duration without a unit, unless the number is zero or at least `leastMillis`. Other
  /// numbers without a unit get a warning.
  void requireUnit(String property, long leastMillis) {
    String text = text(property).orElse("").strip();
    if (text.matches("\\+?0*[1-9][0-9]*")) {
      BigInteger number = new BigInteger(text);
      String advice =
          "A number without a unit means milliseconds. Write %dms, %<ds, %<dm, %<dh or %<dd"
              .formatted(number);
      if (number.compareTo(BigInteger.valueOf(leastMillis)) < 0) {
        throw refusal(property, advice);
      }
      LOG.warn("The property {} has no unit. {}", property, advice);
    }
  }

  /// {@return the settings with the value of a property} If the settings refuse the value, the
  /// exception names the property.
  <S> S apply(S settings, String property, UnaryOperator<S> change) {
    try {
      return change.apply(settings);
    } catch (IllegalArgumentException refused) {
      var named = refusal(property, String.valueOf(refused.getMessage()));
      named.addSuppressed(refused); // in Spring Boot 3.5, this exception takes no cause
      throw named;
    }
  }

  InvalidConfigurationPropertyValueException refusal(String property, String reason) {
    return new InvalidConfigurationPropertyValueException(
        property, text(property).orElse(null), reason);
  }
}

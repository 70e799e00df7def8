package dev.talma.spring;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/// Refuses values that Spring would read in another way than they were meant. Each refusal names
/// the property.
final class PropertyChecks {
  /// The smallest numbers without a unit that count as milliseconds. A smaller number more likely
  /// means seconds or days.
  static final long LEAST_ASK_TIMEOUT = 100;

  static final long LEAST_TIMEOUT = 1_000;
  static final long LEAST_RETENTION = 3_600_000;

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

  /// Refuses a switch that is meant to be on, if its condition takes only the word `true`.
  void requireWordTrue(String property) {
    if (isOn(property) && !text(property).orElse("true").equalsIgnoreCase("true")) {
      throw refusal(property, "Write true or false, without spaces");
    }
  }

  /// Refuses a duration without a unit, unless the number is zero or at least `leastMillis`.
  void requireUnit(String property, long leastMillis) {
    String text = text(property).orElse("").strip();
    if (text.matches("\\+?[0-9]+")) {
      BigInteger number = new BigInteger(text);
      if (number.signum() > 0 && number.compareTo(BigInteger.valueOf(leastMillis)) < 0) {
        throw refusal(
            property,
            "A number without a unit would mean milliseconds. Write %dms, %<ds, %<dm, %<dh or %<dd"
                .formatted(number));
      }
    }
  }

  /// {@return the settings with the value of a property} If the settings refuse the value, the
  /// exception names the property.
  <S> S apply(S settings, String property, UnaryOperator<S> change) {
    try {
      return change.apply(settings);
    } catch (IllegalArgumentException refused) {
      throw new InvalidConfigurationPropertyValueException(
          property, text(property).orElse(null), refused.getMessage(), refused);
    }
  }

  private InvalidConfigurationPropertyValueException refusal(String property, String reason) {
    return new InvalidConfigurationPropertyValueException(
        property, text(property).orElse(null), reason);
  }
}

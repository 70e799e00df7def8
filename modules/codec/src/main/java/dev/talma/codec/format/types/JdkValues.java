package dev.talma.codec.format.types;

import java.math.MathContext;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.Currency;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The conversions for the immutable values of the JDK that are no [Scalar]. Stored data contain
/// the substitutes, so never change one.
public final class JdkValues {
  private static final Map<Class<?>, SubstituteConversion> ALL =
      Stream.of(
              text(Currency.class, Currency::getCurrencyCode, Currency::getInstance),
              new SubstituteConversion(Year.class, Integer.class, Year::getValue, Year::of),
              text(YearMonth.class, YearMonth::toString, JdkValues::yearMonth),
              text(MonthDay.class, MonthDay::toString, MonthDay::parse),
              text(OffsetTime.class, OffsetTime::toString, OffsetTime::parse),
              text(Charset.class, Charset::name, Charset::forName),
              text(MathContext.class, MathContext::toString, MathContext::new),
              text(Runtime.Version.class, Runtime.Version::toString, Runtime.Version::parse),
              // ofLiteral never asks a name server.
              text(InetAddress.class, InetAddress::getHostAddress, InetAddress::ofLiteral),
              new SubstituteConversion(
                  Pattern.class,
                  Regex.class,
                  it -> new Regex(it.pattern(), it.flags()),
                  it -> Pattern.compile(it.pattern, it.flags)))
          .collect(Collectors.toUnmodifiableMap(each -> each.type, each -> each));

  record Regex(String pattern, int flags) {}

  private JdkValues() {}

  public static @Nullable SubstituteConversion of(Class<?> type) {
    return ALL.get(type);
  }

  /// {@return the classes that have a conversion}
  public static Set<Class<?>> classes() {
    return ALL.keySet();
  }

  private static <T> SubstituteConversion text(
      Class<T> type, Function<T, String> write, Function<String, T> read) {
    return new SubstituteConversion(type, String.class, write, read);
  }

  /// `YearMonth.parse` refuses the result of `toString` for a year after 9999.
  private static YearMonth yearMonth(String text) {
    int dash = text.lastIndexOf('-');
    return YearMonth.of(
        Integer.parseInt(text.substring(0, dash)), Integer.parseInt(text.substring(dash + 1)));
  }
}

package dev.talma.store.internal.sql.jdbc;

import dev.talma.plumbing.Utf16Surrogates;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts names and instants to texts for the columns of a database. People can read the texts in
/// the database.
public final class ColumnText {
  /// The greatest length of a name or a key, in characters. Longer texts do not fit into an index.
  public static final int LONGEST_KEY = 255;

  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

  private static final Pattern USUAL_INSTANT =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}Z");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\0]|u[0-9a-f]{4})");

  private ColumnText() {}

  /// {@return an instant as a store keeps it: in microseconds, and within the years 1 to 9999}
  public static Instant kept(Instant instant) {
    if (instant.isBefore(FIRST)) {
      return FIRST;
    }
    return instant.isAfter(LAST) ? LAST : instant.truncatedTo(ChronoUnit.MICROS);
  }

  /// {@return an instant as text} All these texts have the same length, so their alphabetical order
  /// is the order of the instants. A `DateTimeFormatter` is too slow for each row.
  public static String write(Instant instant) {
    LocalDateTime time = LocalDateTime.ofInstant(kept(instant), ZoneOffset.UTC);
    char[] text = "0000-00-00T00:00:00.000000Z".toCharArray();
    put(text, 4, time.getYear());
    put(text, 7, time.getMonthValue());
    put(text, 10, time.getDayOfMonth());
    put(text, 13, time.getHour());
    put(text, 16, time.getMinute());
    put(text, 19, time.getSecond());
    put(text, 26, time.getNano() / 1_000);
    return new String(text);
  }

  /// {@return the instant of a text} The usual form is read without the slow parser.
  public static Instant readInstant(String text) {
    if (!USUAL_INSTANT.matcher(text).matches()) {
      return Instant.parse(text);
    }
    return LocalDateTime.of(
            Integer.parseInt(text, 0, 4, 10),
            Integer.parseInt(text, 5, 7, 10),
            Integer.parseInt(text, 8, 10, 10),
            Integer.parseInt(text, 11, 13, 10),
            Integer.parseInt(text, 14, 16, 10),
            Integer.parseInt(text, 17, 19, 10),
            Integer.parseInt(text, 20, 26, 10) * 1_000)
        .toInstant(ZoneOffset.UTC);
  }

  /// Writes the digits of a number before an index.
  private static void put(char[] text, int end, int number) {
    for (int i = end - 1, rest = number; rest > 0; i--, rest /= 10) {
      text[i] = (char) ('0' + rest % 10);
    }
  }

  /// {@return a name as a text that every database can store} A name can be any text, but a column
  /// cannot contain a NUL character or half of a surrogate pair. The NUL character is replaced by
  /// `\0`, and half of a surrogate pair by its code, for example `\ud83d`. A backslash in the name
  /// is doubled, because a single backslash begins an escape such as `\0`.
  public static String write(String name) {
    StringBuilder escaped = null;
    int length = name.length();
    for (int i = 0; i < length; i++) {
      char c = name.charAt(i);
      if (c != '\\' && c != 0 && !Utf16Surrogates.isHalf(name, i)) {
        if (escaped != null) {
          escaped.append(c);
        }
        continue;
      }
      if (escaped == null) {
        escaped = new StringBuilder(length + 8).append(name, 0, i);
      }
      switch (c) {
        case '\\' -> escaped.append("\\\\");
        case 0 -> escaped.append("\\0");
        default -> escaped.append("\\u").append(Integer.toHexString(c));
      }
    }
    return escaped == null ? name : escaped.toString();
  }

  /// {@return the id of a request as a text that every database can store} An id may contain the
  /// names of two actors, and can be too long for an index. If an id is too long, its end is
  /// replaced by a hash. The runtime never reads the id back.
  public static String writeRequest(String id) {
    if (id.length() <= LONGEST_KEY) {
      return write(id);
    }
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(write(id).getBytes(StandardCharsets.UTF_8));
      return write(id.substring(0, LONGEST_KEY - 2 * hash.length)) + HexFormat.of().formatHex(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JVM has SHA-256", e);
    }
  }

  /// {@return the name that [#write(String)] has converted to the given text} A backslash that
  /// begins no escape was written by hand, and stays.
  public static String read(String written) {
    return written.indexOf('\\') < 0
        ? written
        : ESCAPE
            .matcher(written)
            .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))));
  }

  private static String unescaped(String code) {
    return switch (code.charAt(0)) {
      case '0' -> "\0";
      case 'u' -> Character.toString(Integer.parseInt(code.substring(1), 16));
      default -> code;
    };
  }
}

package dev.talma.internal.support;

import dev.talma.admin.ReservedNames;
import dev.talma.durable.ActorId;
import dev.talma.plumbing.SafeToString;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks the names of actors, and makes the segments of paths.
///
/// The part of a path that stands for one actor is its *segment*. The segment of a named actor is
/// its type and its name, with a colon between them, such as `counter:visits`. The segment of an
/// actor that `spawn` started is its name, and the colons in it are escaped. A `$` at the beginning
/// of a name is escaped, too, because only the names that the system makes up may begin with `$`.
/// Names of actors may be any text, so `/`, `%` and all characters that would break a line are
/// escaped as in a URL.
public final class ActorNames {
  private static final int MAX_LENGTH = 255;

  private ActorNames() {}

  /// {@return the name of a system or a type, if it is legal}
  public static String check(String name) {
    requireLength(name);
    if (ReservedNames.contains(name)) {
      throw new IllegalArgumentException(
          "The name \""
              + SafeToString.of(name)
              + "\" begins with $, which only names made by the system may do");
    }
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (!Character.isLetterOrDigit(c) && "-_.+@$~".indexOf(c) < 0) {
        throw new IllegalArgumentException(
            "The name \""
                + SafeToString.of(name)
                + "\" has the character '"
                + SafeToString.of(c)
                + "' at index "
                + i
                + "; letters, digits and -_.+@$~ are legal");
      }
    }
    return name;
  }

  private static void requireLength(String name) {
    Objects.requireNonNull(name, "name");
    if (name.isEmpty() || name.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "A name has 1 to " + MAX_LENGTH + " characters; this one has " + name.length());
    }
  }

  /// {@return the segment of an actor that `spawn` starts}
  ///
  /// @param name any text of 1 to 255 characters
  public static String checkedSegment(String name) {
    requireLength(name);
    String segment = escape(name).replace(":", "%3A");
    return segment.charAt(0) == '$' ? "%24" + segment.substring(1) : segment;
  }

  /// {@return the name of a named actor, if it is legal: any text of 1 to 255 characters}
  ///
  /// @param type the name of the actor's type, for the text of the exception
  public static String checkNamed(String type, String name) {
    if (name == null) {
      throw new NullPointerException("The name of an actor of the type \"" + type + "\" is null");
    }
    if (name.isEmpty() || name.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "The name of an actor of the type \""
              + type
              + "\" has 1 to "
              + MAX_LENGTH
              + " characters; this one has "
              + name.length());
    }
    return name;
  }

  /// {@return the segment of a named actor}
  public static String segment(String type, String name) {
    return type + ":" + escape(name);
  }

  /// {@return the segment of a reference by lookup} A colon is escaped, so the segment does not
  /// look like the segment of a named actor.
  public static String segment(String text) {
    return onOneLine(text).replace(":", "%3A");
  }

  /// {@return the name of a reference by lookup for logs} Slashes in the name are not escaped,
  /// because the name may be a path itself.
  public static String onOneLine(String text) {
    return escape(text).replace("%2F", "/");
  }

  /// {@return the type in the last segment of a path, or in a segment; null if it does not belong
  /// to a named actor}
  public static @Nullable String typeIn(@Nullable String path) {
    if (path == null) {
      return null;
    }
    int begin = path.lastIndexOf('/') + 1;
    int colon = path.indexOf(':', begin);
    return colon < 0 ? null : path.substring(begin, colon);
  }

  /// {@return the name in a segment, without escapes}
  public static String nameIn(String segment) {
    String name = segment.substring(segment.indexOf(':') + 1);
    if (name.indexOf('%') < 0) {
      return name;
    }
    try {
      return URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEscaped) { // the path was not made by this class
      return name;
    }
  }

  /// {@return the text, on one line and without a slash}
  private static String escape(String text) {
    int first = 0;
    while (first < text.length() && !isEscaped(text.charAt(first))) {
      first++;
    }
    if (first == text.length()) {
      return text;
    }
    StringBuilder escaped = new StringBuilder(text.length() + 8).append(text, 0, first);
    for (int i = first; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isEscaped(c)) {
        escaped.append(URLEncoder.encode(String.valueOf(c), StandardCharsets.UTF_8));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  private static boolean isEscaped(char c) {
    return c == '/' || c == '%' || Character.isISOControl(c) || c == '\u2028' || c == '\u2029';
  }

  /// {@return the type and name in a segment; null if the segment does not belong to a named actor}
  public static @Nullable ActorId idIn(String segment) {
    int colon = segment.indexOf(':');
    return colon < 0 || segment.indexOf('/') >= 0
        ? null
        : new ActorId(segment.substring(0, colon), nameIn(segment));
  }
}

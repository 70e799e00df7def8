package dev.talma.internal.durable.io;

import dev.talma.ActorType;
import dev.talma.durable.Translator;
import dev.talma.plumbing.EnterTimeouts;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes and reads [EnterTimeouts] as the last field in the stored state of a machine:
///
/// ```json
/// {"state":"open","data":1,"enterTimeouts":{"state":"open","areSet":true,"anyLeft":false}}
/// ```
///
/// The field is no component of `StateAndData`, because programs construct and compare that record.
/// Release 14 keeps the field without updating it, so the field has two checks. It repeats the name of its
/// state. And `anyLeft` says whether the machine still had a stored timeout. If none is left at the load,
/// release 14 may have stopped the machine, and a session that is opened again needs its timeout.
public final class EnterTimeoutsFormat {
  private static final String STATE_OF_MACHINE = "dev.talma.otp.StateAndData";
  private static final String BEGIN = ",\"enterTimeouts\":{";
  private static final Pattern FIELD = Pattern.compile(Pattern.quote(BEGIN) + "[^{}]*}(?=}$)");
  private static final Pattern VALUES =
      Pattern.compile(
          Pattern.quote(BEGIN)
              + "\"state\":\"((?:[\\w.*+-]|%\\p{XDigit}{2})*+)\",\"areSet\":(true|false),\"anyLeft\":(true|false)}");

  private EnterTimeoutsFormat() {}

  /// {@return the text of the field, with its comma}
  public static String write(EnterTimeouts value, boolean anyLeft) {
    String state = URLEncoder.encode(value.state(), StandardCharsets.UTF_8);
    return BEGIN
        + "\"state\":\"%s\",\"areSet\":%b,\"anyLeft\":%b}"
            .formatted(state, value.areSet(), anyLeft);
  }

  /// {@return the value of a field; empty if there is none, or if it may be stale}
  ///
  /// @param anyLeft whether the machine has a stored timeout now
  public static Optional<EnterTimeouts> read(String field, boolean anyLeft) {
    Matcher values = VALUES.matcher(field);
    if (!values.matches() || (values.group(3).equals("true") && !anyLeft)) {
      return Optional.empty();
    }
    String state = URLDecoder.decode(values.group(1), StandardCharsets.UTF_8);
    return Optional.of(new EnterTimeouts(state, values.group(2).equals("true"), List.of()));
  }

  /// {@return the text of the field in a stored state; the empty string if it has none}
  public static String fieldIn(String state, ActorType<?> type) {
    boolean isMachine =
        type.state().filter(it -> it.getName().equals(STATE_OF_MACHINE)).isPresent();
    return isMachine ? fieldIn(state) : "";
  }

  private static String fieldIn(String state) {
    int begin = state.lastIndexOf(BEGIN);
    Matcher field = FIELD.matcher(state).region(Math.max(0, begin), state.length());
    return field.lookingAt() ? field.group() : "";
  }

  /// {@return a writer that adds this field to each state, in place of the one that it has added so far}
  ///
  /// @param field the empty string for no field
  public static Translator.StateWriter with(Translator.StateWriter writer, String field) {
    return new Writer(writer instanceof Writer former ? former.plain : writer, field);
  }

  /// The plain writer keeps the loaded field as an unknown one, so that field is cut off first.
  private record Writer(Translator.StateWriter plain, String field)
      implements Translator.StateWriter {
    @Override
    public Translator.WrittenState write(Object state) {
      Translator.WrittenState written = plain.write(state);
      String text = written.text();
      if (text.startsWith("{\"") && text.endsWith("}")) { // another store may not write JSON
        text = text.substring(0, text.length() - 1 - fieldIn(text).length()) + field + "}";
      }
      return new Translator.WrittenState(text, new Writer(written.next(), field));
    }
  }
}

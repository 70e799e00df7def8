package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertSays;
import static dev.talma.codec.format.Versions.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the advice for classes that a program cannot change, and that are no beans.
class LibraryClassesTest {
  interface Message {
    String text();
  }

  static class Fluent {
    private final String text;

    Fluent(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  static final class Answer extends Fluent implements Message {
    Answer(String text) {
      super(text);
    }
  }

  public static final class Bean {
    public String text = "";
  }

  record Chat(Message last) {}

  @AfterEach
  void turnJacksonOff() {
    JacksonSwitch.turnOff();
  }

  /// With Jackson, the error can come as late as at the first value.
  private static String refusalOf(Object value) {
    return assertThrows(
            IllegalArgumentException.class, () -> plain(value.getClass()).writeState(value))
        .getMessage();
  }

  @Test
  void jacksonIsRecommendedOnlyIfItSeesAllFields() {
    assertSays("useJackson", refusalOf(new Bean()));
    String text = refusalOf(new Fluent("hi"));
    assertSays("For a class of a library, call Converters.register", text);
    assertFalse(text.contains("Jackson"), text);
    Converters.useJackson();
    assertSays("For a class of a library, call Converters.register", refusalOf(new Fluent("hi")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void subclassLearnsThatConverterOfItsInterfaceDoesNotApply(boolean usesJackson) {
    if (usesJackson) {
      Converters.useJackson();
    }
    Converters.register(Message.class, String.class, Message::text, Answer::new);
    assertSays(
        "Declare the type Message, or call Converters.register for Answer",
        refusalOf(new Answer("hi")));
    assertEquals("{\"last\":\"hi\"}", plain(Chat.class).writeState(new Chat(new Answer("hi"))));
  }
}

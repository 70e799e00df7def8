package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.codec.JsonTranslator;
import dev.talma.durable.UnreadableStateException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests that the present classes can read data that an older version has stored.
class JsonEvolutionTest {
  private final NamedActors actors = new NamedActors();

  private JsonTranslator old(Class<?> state) {
    return actors.translator(state, OldStates.Bank.class);
  }

  private Object read(Class<?> state, Object stored) {
    JsonTranslator now = actors.translator(state, NewStates.Bank.class);
    JsonTranslator before =
        old(stored instanceof Enum<?> it ? it.getDeclaringClass() : stored.getClass());
    assertEquals(Optional.empty(), now.mismatch(before.schema()));
    return now.readState(before.writeState(stored));
  }

  private void mismatch(Class<?> stored, Class<?> state, String sentence) {
    JsonTranslator now = actors.translator(state, NewStates.Bank.class);
    assertEquals(Optional.of(sentence), now.mismatch(old(stored).schema()));
  }

  @Test
  void stateOfOlderClassesIsRead() {
    OldStates.Account stored =
        new OldStates.Account(
            7, "alice", 3, List.of(new OldStates.Entry.Deposit(5), new OldStates.Entry.Fee(1)));
    assertEquals(
        new NewStates.Account(
            Optional.empty(),
            3,
            List.of(new NewStates.Entry.PayIn(5), new NewStates.Entry.Fee(1)),
            7,
            "EUR"),
        read(NewStates.Account.class, stored));
  }

  @Test
  void renamedClassesAndConstantsKeepTheirOldNames() {
    assertEquals(NewStates.Status.ENDED, read(NewStates.Status.class, OldStates.Status.CLOSED));
    JsonTranslator now = actors.translator(NewStates.Entry.class, NewStates.Bank.class);
    assertEquals(
        "{\"type\":\"Deposit\",\"amount\":5}", now.writeState(new NewStates.Entry.PayIn(5)));
  }

  @Test
  void renamedClassOfFieldNeedsNoAnnotation() {
    assertEquals(
        new NewStates.Held(Map.of("a", new NewStates.Human("Alice"))),
        read(NewStates.Held.class, new OldStates.Held(Map.of("a", new OldStates.Person("Alice")))));
  }

  @Test
  void fieldCanBecomeOptional() {
    assertEquals(
        new NewStates.Noted(Optional.of("x")),
        read(NewStates.Noted.class, new OldStates.Noted("x")));
  }

  @Test
  void changedTypeIsNamed() {
    mismatch(
        OldStates.Account.class,
        WrongStates.Account.class,
        "Field owner of Account is stored as String and is of type int now. Give it its former type"
            + " again, or another name");
    mismatch(
        OldStates.Account.class,
        WrongStates.Narrow.class,
        "Field balance of Account is stored as long and is of type short now. Give it its former"
            + " type again, or another name");
    mismatch(
        OldStates.Account.class,
        WrongStates.Listed.class,
        "Field balance of Account is stored as long and is of type List of long now. Give it its"
            + " former type again, or another name");
    mismatch(
        OldStates.Account.class,
        Integer.class,
        "The state is stored as Account and is of type int now. Give it its former type again, or"
            + " give the actor type another name");
    mismatch(
        OldStates.Pointing.class,
        NewStates.Pointing.class,
        "Field to of Pointing is stored as ActorRef of Bank and is of type ActorRef of Entry now."
            + " Give it its former type again, or another name");
  }

  @Test
  void missingFieldWithoutDefaultIsNamed() {
    String sentence =
        " needs the field phone, which the stored data do not have. Give the record a constructor"
            + " that takes the other fields in their order, or make the new field an Optional";
    mismatch(OldStates.Account.class, WrongStates.Demanding.class, "Account" + sentence);
    JsonTranslator now = actors.translator(WrongStates.Demanding.class, NewStates.Bank.class);
    assertThrows(UnreadableStateException.class, () -> now.readState("{\"balance\":5}"));
  }

  @Test
  void partThatStateCanHoldMustStayKnown() {
    mismatch(
        OldStates.Account.class,
        WrongStates.Entries.class,
        "Fee, a part of Entry, is not known any more, and a stored state can hold it. Keep it; or,"
            + " if it was renamed, give it the annotation @KnownAs(\"Fee\")");
    mismatch(
        OldStates.Status.class,
        WrongStates.Status.class,
        "The constant CLOSED of Status is not known any more, and a stored state can hold it. Keep"
            + " it; or, if it was renamed, give it the annotation @KnownAs(\"CLOSED\")");
  }

  @Test
  void messagesCanDisappearButNotChange() {
    String stored = old(Integer.class).schema();
    JsonTranslator without = actors.translator(Integer.class, NewStates.Bank.class);
    assertEquals(Optional.empty(), without.mismatch(stored), "Forget is gone");
    assertEquals(
        Optional.of(
            "Field amount of Add is stored as int and is of type String now. Give it its former type"
                + " again, or another name"),
        actors.translator(Integer.class, WrongStates.Bank.class).mismatch(stored));
    assertTrue(
        actors
            .translator(Integer.class, WrongStates.Replies.class)
            .mismatch(stored)
            .orElseThrow()
            .startsWith("The reply to Get is stored as int and is of type String now."));
  }

  @Test
  void schemaIsReadable() {
    assertEquals(
        """
        {
          "state" : "Account",
          "messages" : "Bank",
          "types" : {
            "Account" : {
              "fields" : {
                "balance" : "long",
                "owner" : "String",
                "visits" : "int",
                "entries" : {
                  "list" : "Entry",
                  "duplicates" : true
                }
              }
            },
            "Bank" : {
              "parts" : [ "Add", "Forget", "Get" ]
            },
            "Entry" : {
              "parts" : [ "Deposit", "Fee" ]
            },
            "Add" : {
              "fields" : {
                "amount" : "int"
              }
            },
            "Forget" : {
              "fields" : { }
            },
            "Get" : {
              "fields" : { },
              "reply" : "int"
            },
            "Deposit" : {
              "fields" : {
                "amount" : "int"
              }
            },
            "Fee" : {
              "fields" : {
                "amount" : "int"
              }
            }
          },
          "older data keep their values" : true
        }\
        """,
        old(OldStates.Account.class).schema());
  }

  @Test
  void everyTypeFitsItself() {
    for (Class<?> each :
        List.of(Samples.All.class, Samples.Arrays.class, Samples.Failure.class, Integer.class)) {
      JsonTranslator translator = actors.translator(each, Samples.Counter.class);
      assertEquals(Optional.empty(), translator.mismatch(translator.schema()));
    }
  }

  @Test
  void brokenSchemaIsRefused() {
    JsonTranslator translator = old(Integer.class);
    for (String each : List.of("", "5", "{}", "{\"types\":{},\"messages\":[]}")) {
      UnreadableStateException e =
          assertThrows(UnreadableStateException.class, () -> translator.mismatch(each));
      assertTrue(
          e.getMessage()
              .startsWith("The stored schema of the actor type \"account\" cannot be read: "),
          e::getMessage);
    }
  }

  interface Cats {
    record Get() implements Animal {}
  }

  interface Dogs {
    record Get() implements Animal {}
  }

  sealed interface Animal permits Cats.Get, Dogs.Get {}

  @Test
  void partsOfOneNameAreRefused() {
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> old(Animal.class));
    assertEquals(
        "dev.talma.codec.format.JsonEvolutionTest$Animal has two parts with the name Get, so a"
            + " stored text could mean both. Give one of them another name, with the annotation"
            + " @KnownAs",
        e.getMessage());
  }
}

package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the types and values that cannot be sent, and the messages of the exceptions.
class RefusalTest {

  interface Open {}

  interface Bad {
    record AnObject(Object it) {}

    record AnInterface(List<Open> it) {}

    record AClass(StringBuilder it) {}

    record ARaw(@SuppressWarnings("rawtypes") List it) {}

    record ARawRecord(@SuppressWarnings("rawtypes") Samples.Pair it) {}

    record AWildcard(List<?> it) {}

    record ASuper(List<? super Integer> it) {}

    record AVariable<T>(T it) {}

    record AReply(ReplyTo<String> it) {}

    record AnException(IOException it) {}

    record AConcrete(ArrayList<String> it) {}

    record ADate(Date it) {}

    record AMap(Map<String, Object> it) {}

    record ARef(ActorRef<Open> it) {}

    record AnArray(Object[] it) {}

    record ASorted(SortedSet<Samples.Pair<String, String>> it) {}

    record AnAnswer() implements Request<AnAnswer, Open> {}

    record AVoid() implements Request<AVoid, Void> {}

    record AnEndless<T>(Optional<AnEndless<List<T>>> it) {}

    record Start(AnEndless<String> it) {}

    sealed interface Family {}

    non-sealed interface Stranger extends Family {}

    sealed interface Classes {}

    final class NoRecord implements Classes {}
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AnObject     | Field it of @AnObject is of type java.lang.Object, which can be anything",
        "AnInterface  | An element of field it of @AnInterface is of type #Open, which is not sealed",
        "AClass       | Field it of @AClass is of type java.lang.StringBuilder, which is no record",
        "ARaw         | Field it of @ARaw names List without type arguments",
        "ARawRecord   | Field it of @ARawRecord names Pair without type arguments",
        "AWildcard    | An element of field it of @AWildcard is of type java.lang.Object, which can",
        "ASuper       | An element of field it of @ASuper is of type ? super java.lang.Integer, which",
        "AVariable    | The root @AVariable names AVariable without type arguments",
        "AReply       | Field it of @AReply is of type dev.talma.ReplyTo, and a ReplyTo works",
        "AnException  | Field it of @AnException is of type java.io.IOException, and exceptions arrive",
        "AConcrete    | Field it of @AConcrete is of type java.util.ArrayList, and collections arrive",
        "ADate        | Field it of @ADate is of type java.util.Date, which can be changed",
        "AMap         | A value of field it of @AMap is of type java.lang.Object, which can be",
        "ARef         | The protocol of field it of @ARef is of type #Open, which is not sealed",
        "AnArray      | Field it of @AnArray is of type java.lang.Object, which can be anything",
        "ASorted      | Field it of @ASorted is sorted, and",
        "AnAnswer     | The reply to @AnAnswer is of type #Open, which is not sealed",
        "AVoid        | The reply to @AVoid is of type java.lang.Void, which has no values",
        "Start        | Field it of @AnEndless<java.util.List<java.util.List<",
        "Family       | @Stranger is a part of @Family and can neither be sent nor stored",
        "Classes      | @NoRecord is a part of @Classes and can neither be sent nor stored",
      })
  void unsupportedTypesAreRefusedWithReason(String name, String sentence)
      throws ClassNotFoundException {
    String here = RefusalTest.class.getName() + "$";
    Class<?> type = Class.forName(here + "Bad$" + name);
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class, () -> SerializableTypeRegistry.of(List.of(type)));
    String start = sentence.replace("@", here + "Bad$").replace("#", here);
    assertTrue(e.getMessage().startsWith(start), e::getMessage);
  }

  record Text(String text, List<String> list) {}

  record Sorted(SortedSet<String> set) {}

  record Chain(Optional<Chain> next) {}

  record Loop(List<Loop> loops) {}

  record Throwing(String text) {
    @Override
    public String text() {
      throw new IllegalStateException("not now");
    }
  }

  record Asserting(String text) {
    @Override
    public String text() {
      throw new AssertionError("not so");
    }
  }

  /// Simulates a class whose constructor accepts more values on the writing node than on the
  /// reading node.
  record Picky(String text) {
    static boolean refuses;

    Picky {
      if (refuses) {
        throw new AssertionError("not this one");
      }
    }
  }

  record Alien() {}

  record Big(byte[] bytes) {}

  private final SerializableTypeRegistry schema =
      SerializableTypeRegistry.of(
          List.of(
              Text.class,
              Sorted.class,
              Chain.class,
              Loop.class,
              Throwing.class,
              Asserting.class,
              Picky.class,
              Big.class));
  private final PeerCodec peer = schema.peer(schema.table(), "node-2");

  private String refused(Object value) {
    ByteOutput out = new ByteOutput(1_000);
    out.u8(1);
    UnwritableException e =
        assertThrows(UnwritableException.class, () -> peer.write(value, out, new NamedRefs()));
    assertEquals(1, out.size());
    return e.getMessage();
  }

  @Test
  void nullInASetIsRefused() {
    record Tags(Set<String> all) {}
    Versions.assertFails(
        UnwritableException.class,
        "There is a null in an element of field all",
        () -> Versions.sent(new Tags(Collections.singleton(null)), Tags.class));
  }

  @Test
  @SuppressWarnings({"unchecked", "rawtypes"})
  void valueOfAnotherTypeThanDeclaredIsRefused() {
    assertTrue(refused(new Text("", (List) List.of(1))).contains("java.lang.ClassCastException"));
  }

  @Test
  void sortedSetWithComparatorIsRefused() {
    SortedSet<String> set = new TreeSet<>(Comparator.reverseOrder());
    assertTrue(
        refused(new Sorted(set))
            .startsWith("What is in field set of " + Sorted.class.getName() + " is sorted by a"));
  }

  @Test
  void tooDeepAndTooLargeValuesAreRefused() {
    Chain chain = new Chain(Optional.empty());
    for (int i = 0; i < 100; i++) {
      chain = new Chain(Optional.of(chain));
    }
    assertTrue(refused(chain).startsWith("A value is nested more than 64 deep, or holds itself"));
    List<Loop> loops = new ArrayList<>();
    loops.add(new Loop(loops));
    assertTrue(refused(new Loop(loops)).startsWith("A value is nested more than 64 deep"));
    assertEquals(
        "A value takes more than 1000 bytes, which is the limit. Send less at once",
        refused(new Big(new byte[1_000])));
    assertTrue(refused(new Text("x".repeat(997), List.of())).startsWith("A value takes more"));
  }

  @Test
  void exceptionInAccessorIsRefusal() {
    assertEquals(
        "A value of "
            + Throwing.class.getName()
            + " could not be written: java.lang.IllegalStateException: not now",
        refused(new Throwing("")));
  }

  @Test
  @Tag("C-9")
  void errorThrownByRecordIsRefusal() {
    assertTrue(refused(new Asserting("")).endsWith("java.lang.AssertionError: not so"));
    ByteOutput out = new ByteOutput(1_000);
    peer.write(new Picky("x"), out, new NamedRefs());
    Picky.refuses = true;
    try {
      assertThrows(
          MalformedException.class, () -> peer.read(ByteInput.of(out.toBytes()), new NamedRefs()));
    } finally {
      Picky.refuses = false;
    }
  }

  @Test
  void classOutsideClosedSetIsRefused() {
    assertTrue(
        refused(new Alien())
            .startsWith(Alien.class.getName() + " belongs to no protocol that this node has"));
    assertTrue(refused("text").startsWith("java.lang.String belongs to no protocol"));
  }
}

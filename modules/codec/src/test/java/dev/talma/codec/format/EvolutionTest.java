package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.types.UnwritableException;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests two nodes with different versions of a protocol. V1 contains the old version, and V2 the
/// new version. On the wire, the classes of both versions have the same names.
class EvolutionTest {

  private static final String SHOP = "dev.talma.codec.format.V$Shop$";

  private final NamedRefs refs = new NamedRefs();
  private final SerializableTypeRegistry first = schema(V1.Shop.class);
  private final SerializableTypeRegistry second = schema(V2.Shop.class);
  private final PeerCodec atFirst = first.peer(second.table(), "node-2");
  private final PeerCodec atSecond = second.peer(first.table(), "node-1");

  static SerializableTypeRegistry schema(Class<?> root) {
    return SerializableTypeRegistry.of(
        List.of(root), name -> name.replaceAll("\\.V[12]\\$", ".V\\$"));
  }

  private Object send(PeerCodec from, PeerCodec to, Object value) {
    ByteOutput out = new ByteOutput(10_000);
    from.write(value, out, refs);
    out.u8(77);
    ByteInput in = ByteInput.of(out.toBytes());
    Object read = to.read(in, refs);
    assertEquals(77, in.u8());
    return read;
  }

  private Object up(V1.Shop value) {
    return send(atFirst, atSecond, value);
  }

  private Object down(V2.Shop value) {
    return send(atSecond, atFirst, value);
  }

  private void refused(PeerCodec from, Object value, String sentence) {
    ByteOutput out = new ByteOutput(10_000);
    UnwritableException e =
        assertThrows(UnwritableException.class, () -> from.write(value, out, refs));
    assertEquals(sentence, e.getMessage());
    assertEquals(0, out.size());
  }

  @Test
  @Tag("C-29")
  void newFieldGetsItsValueFromConstructorWithoutThatField() {
    assertEquals(new V2.Shop.Inc(3, "items"), up(new V1.Shop.Inc(3)));
    assertEquals(new V2.Shop.Grown(3, true, "items", "none"), up(new V1.Shop.Grown(3, true)));
  }

  @Test
  void ambiguousConstructorTakesFirstFields() {
    assertEquals(new V2.Shop.Two(0, 5), up(new V1.Shop.Two(5)));
    assertEquals(new V2.Shop.Last("first", 5), up(new V1.Shop.Last(5)));
  }

  @Test
  @Tag("C-29")
  void removedFieldIsSkipped() {
    assertEquals(new V1.Shop.Inc(3), down(new V2.Shop.Inc(3, "boxes")));
    V1.Deep deep =
        new V1.Deep(
            Map.of("a", List.of(new V1.Item.Book("b"))),
            Optional.of(new V1.Deep(Map.of(), Optional.empty(), new int[] {9999}, Set.of())),
            new int[] {1, -1},
            Set.of(V1.Color.RED));
    assertEquals(new V2.Shop.Shrunk("z", 1), up(new V1.Shop.Shrunk(1, deep, "z")));
    for (int i = 0; i < 55; i++) {
      deep = new V1.Deep(Map.of(), Optional.of(deep), new int[0], Set.of());
    }
    assertEquals(new V2.Shop.Shrunk("z", 1), up(new V1.Shop.Shrunk(1, deep, "z")));
    assertEquals(new V1.Shop.Empty(), down(new V2.Shop.Empty(5)));
    assertEquals(new V2.Shop.Empty(0), up(new V1.Shop.Empty()));
  }

  @Test
  @Tag("C-29")
  void newFieldsAreEmptyOrZero() {
    V2.Shop.Loose read = (V2.Shop.Loose) up(new V1.Shop.Loose("x"));
    assertEquals(Optional.empty(), read.comment());
    assertEquals("x", read.name());
    assertEquals(List.of(), read.tags());
    assertEquals(Map.of(), read.prices());
    assertEquals(0, read.count());
    assertEquals(OptionalInt.empty(), read.limit());
    assertEquals(0, read.numbers().length);
  }

  @Test
  void numbersBecomeWider() {
    assertEquals(
        new V2.Shop.Wide(-5L, 0.5, -3, Set.of(1L)),
        up(new V1.Shop.Wide(-5, 0.5f, (byte) -3, List.of(1))));
    refused(
        atSecond,
        new V2.Shop.Wide(1, 1, 1, Set.of()),
        "Field number of " + SHOP + "Wide is of type long on this node and int on node-1");
  }

  @Test
  void fieldOfAnotherTypeIsRefusedBySender() {
    String sentence =
        "Field unit of " + SHOP + "Retyped is of type String on this node and int on node-2";
    refused(atFirst, new V1.Shop.Retyped("x"), sentence);
    assertEquals(Optional.of(sentence), atFirst.problem(V1.Shop.Retyped.class));
    assertEquals(Optional.empty(), atFirst.problem(V1.Shop.Inc.class));
    refused(
        atFirst,
        new V1.Shop.Holder(new V1.Shop.Retyped("x")),
        "Field inner of "
            + SHOP
            + "Holder is a "
            + SHOP
            + "Retyped on both nodes, but not the same: "
            + sentence);
  }

  @Test
  @Tag("C-29")
  void missingFieldWithoutDefaultIsRefusedBySender() {
    refused(
        atFirst,
        new V1.Shop.Demanding(1),
        SHOP
            + "Demanding on node-2 needs the field unit, which this node does not have. Give the"
            + " record a constructor that takes the other fields in their order, or make the new"
            + " field an Optional. In Kotlin, give it a default value");
    assertEquals(new V1.Shop.Demanding(1), down(new V2.Shop.Demanding(1, "x")));
  }

  @Test
  @Tag("C-9")
  void messageUnknownToPeerIsRefusedBySender() {
    refused(
        atSecond,
        new V2.Shop.Gift("me"),
        SHOP + "Gift is not known to node-1, which may run an older version or lack the type");
    V2.Item disc = new V2.Item.Disc("d");
    String sentence =
        "dev.talma.codec.format.V"
            + "$Item$Disc is not known to node-1, which may run an older version or lack the type";
    refused(atSecond, new V2.Shop.Carrier(disc, List.of()), sentence);
    V2.Item book = new V2.Item.Book("b");
    refused(atSecond, new V2.Shop.Carrier(book, List.of(book, disc)), sentence);
    V1.Item old = new V1.Item.Book("b");
    assertEquals(
        new V1.Shop.Carrier(old, List.of(old)), down(new V2.Shop.Carrier(book, List.of(book))));
  }

  @Test
  void constantsAreMatchedByName() {
    assertEquals(new V2.Shop.Painted(V2.Color.RED), up(new V1.Shop.Painted(V1.Color.RED)));
    assertEquals(new V1.Shop.Painted(V1.Color.GREEN), down(new V2.Shop.Painted(V2.Color.GREEN)));
    refused(
        atSecond,
        new V2.Shop.Painted(V2.Color.BLUE),
        "The constant BLUE of "
            + "dev.talma.codec.format.V"
            + "$Color is not known to node-1, which may run an older version or lack the type");
  }

  @Test
  void recordBecomesPartOfSealedType() {
    assertEquals(
        new V2.Shop.Sealed(new V2.Item.Book("b")), up(new V1.Shop.Sealed(new V1.Item.Book("b"))));
    assertTrue(atSecond.problem(V2.Shop.Sealed.class).isPresent());
  }

  @Test
  void replyMustHaveTypeThatRequestDeclares() {
    ByteOutput out = new ByteOutput(100);
    refused(
        atFirst,
        new V1.Shop.Ask(),
        "The reply to " + SHOP + "Ask is of type int on this node and long on node-2");
    assertEquals(new V1.Shop.Ask(), down(new V2.Shop.Ask()));
    atFirst.writeReply(V1.Shop.Ask.class, 5, out, refs);
    assertEquals(5L, atSecond.readReply(V2.Shop.Ask.class, ByteInput.of(out.toBytes()), refs));
    refused(
        atFirst,
        new V1.Shop.AskMore(),
        "The reply to " + SHOP + "AskMore is of type String on this node and int on node-2");
  }

  @Test
  @Tag("C-32")
  void unreadableClassIsKnownBeforeItIsWritten() {
    assertEquals(Optional.empty(), atFirst.mismatchThere(V1.Shop.Inc.class));
    assertEquals(Optional.empty(), atFirst.mismatchHere(V1.Shop.Inc.class));
    assertEquals(
        Optional.of(
            SHOP
                + "Demanding on node-2 needs the field unit, which this node does not have. Give the"
                + " record a constructor that takes the other fields in their order, or make the"
                + " new field an Optional. In Kotlin, give it a default value"),
        atFirst.mismatchThere(V1.Shop.Demanding.class));
    assertEquals(Optional.empty(), atFirst.mismatchHere(V1.Shop.Demanding.class));
    assertEquals(Optional.empty(), atSecond.mismatchThere(V2.Shop.Demanding.class));
    assertTrue(atSecond.mismatchHere(V2.Shop.Demanding.class).isPresent());
    String inner =
        "Field unit of " + SHOP + "Retyped is of type String on this node and int on node-2";
    assertEquals(Optional.of(inner), atFirst.mismatchThere(V1.Shop.Holder.class), "the innermost");
    // Some subtypes of a sealed type exist in only one of the two versions. Such a difference is
    // allowed.
    assertEquals(Optional.empty(), atSecond.mismatchThere(V2.Shop.Carrier.class));
    assertTrue(atFirst.mismatchThere(V1.Shop.class).isPresent());
  }

  @Test
  void exceptionInConstructorGivesMalformedException() {
    MalformedException e = assertThrows(MalformedException.class, () -> up(new V1.Shop.Strict(-1)));
    assertEquals(
        "The constructor of "
            + SHOP
            + "Strict refused what node-1 sent: java.lang.IllegalArgumentException: negative",
        e.getMessage());
    assertInstanceOf(IllegalArgumentException.class, e.getCause());
  }
}

package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.codec.KnownAs;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.wire.PeerCodec;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests renamed classes, components and constants between two nodes.
class KnownAsTest {
  private final NamedRefs refs = new NamedRefs();

  interface Old {
    sealed interface Bank {
      record Deposit(long amount, Status status) implements Bank {}
    }

    enum Status {
      OPEN,
      CLOSED
    }
  }

  @KnownAs("Old")
  interface New {
    @KnownAs("Bank")
    sealed interface Account {
      @KnownAs("Deposit")
      record PayIn(@KnownAs("status") State state, @KnownAs("amount") long cents)
          implements Account {}
    }

    @KnownAs("dev.talma.codec.format.KnownAsTest$Old$Status")
    enum State {
      @KnownAs("CLOSED")
      ENDED,
      OPEN
    }
  }

  record Twice(int first, @KnownAs("first") int second) {}

  @Test
  void nodesWithOldAndNewNamesUnderstandEachOther() {
    SerializableTypeRegistry before = SerializableTypeRegistry.of(List.of(Old.Bank.class));
    SerializableTypeRegistry now = SerializableTypeRegistry.of(List.of(New.Account.class));
    PeerCodec older = before.peer(now.table(), "node-2");
    PeerCodec newer = now.peer(before.table(), "node-1");
    Object old = new Old.Bank.Deposit(5, Old.Status.CLOSED);
    Object current = new New.Account.PayIn(New.State.ENDED, 5);
    assertEquals(current, send(older, old, newer));
    assertEquals(old, send(newer, current, older));
  }

  private Object send(PeerCodec from, Object value, PeerCodec to) {
    ByteOutput out = new ByteOutput(100);
    from.write(value, out, refs);
    return to.read(ByteInput.of(out.toBytes()), refs);
  }

  @Test
  void nameOfClassBeginsWithThatOfOuterClass() {
    assertEquals(
        "dev.talma.codec.format.KnownAsTest$Old$Bank$Deposit",
        SerializableTypeRegistry.nameOf(New.Account.PayIn.class));
  }

  @Test
  void twoComponentsOfOneNameAreRefused() {
    assertThrows(
        IllegalArgumentException.class, () -> SerializableTypeRegistry.of(List.of(Twice.class)));
  }
}

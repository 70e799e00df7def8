package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.codec.KnownAs;
import dev.talma.codec.format.types.Input;
import dev.talma.codec.format.types.Output;
import dev.talma.codec.format.wire.Peer;
import dev.talma.codec.format.wire.Schema;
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
    Schema before = Schema.of(List.of(Old.Bank.class));
    Schema now = Schema.of(List.of(New.Account.class));
    Peer older = before.peer(now.table(), "node-2");
    Peer newer = now.peer(before.table(), "node-1");
    Object old = new Old.Bank.Deposit(5, Old.Status.CLOSED);
    Object current = new New.Account.PayIn(New.State.ENDED, 5);
    assertEquals(current, send(older, old, newer));
    assertEquals(old, send(newer, current, older));
  }

  private Object send(Peer from, Object value, Peer to) {
    Output out = new Output(100);
    from.write(value, out, refs);
    return to.read(Input.of(out.toBytes()), refs);
  }

  @Test
  void nameOfClassBeginsWithThatOfOuterClass() {
    assertEquals(
        "dev.talma.codec.format.KnownAsTest$Old$Bank$Deposit",
        Schema.nameOf(New.Account.PayIn.class));
  }

  @Test
  void twoComponentsOfOneNameAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> Schema.of(List.of(Twice.class)));
  }
}

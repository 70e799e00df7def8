package dev.talma.plumbing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CausesTest {
  private static final class Computed extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Supplier<Throwable> cause;

    Computed(Supplier<Throwable> cause) {
      super("computed", null, false, false);
      this.cause = cause;
    }

    @Override
    public synchronized Throwable getCause() {
      return cause.get();
    }
  }

  private static Throwable endless() {
    return new Computed(CausesTest::endless);
  }

  @Test
  void chainBeginsWithTheExceptionItself() {
    var root = new IOException("root");
    var middle = new IOException("middle", root);
    var outer = new IllegalStateException("outer", middle);
    assertEquals(List.of(outer, middle, root), Causes.of(outer).toList());
    assertSame(root, Causes.root(outer));
    assertSame(root, Causes.root(root));
    assertEquals(Optional.of(outer), Causes.find(outer, Exception.class));
    assertEquals(Optional.of(middle), Causes.find(outer, IOException.class, 2));
    assertEquals(Optional.empty(), Causes.find(outer, IOException.class, 1));
  }

  /// Stored traces have these repetitions.
  @Test
  void cycleIsRepeatedUpToTheLimit() {
    var first = new IOException("first");
    var second = new IOException("second", first);
    first.initCause(second);
    assertEquals(List.of(first, second, first), Causes.of(first).limit(3).toList());
    assertEquals(100_000, Causes.of(first).count());
    assertEquals(Optional.empty(), Causes.find(first, SQLException.class));
  }

  @Test
  void walkThroughAnEndlessChainEnds() {
    assertEquals(100_000, Causes.of(endless()).count());
    assertEquals(Optional.empty(), Causes.find(endless(), SQLException.class));
  }

  @Test
  void throwingGetCauseEndsTheChain() {
    var broken =
        new Computed(() -> {
          throw new StackOverflowError();
        });
    var outer = new IOException("outer", broken);
    assertEquals(List.of(outer, broken), Causes.of(outer).toList());
    assertEquals(Optional.empty(), Causes.find(outer, SQLException.class));
  }
}

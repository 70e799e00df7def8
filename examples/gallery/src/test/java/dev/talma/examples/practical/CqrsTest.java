package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.RequestFailedException;
import dev.talma.examples.practical.Cqrs.Item;
import dev.talma.examples.practical.Cqrs.Move;
import dev.talma.examples.practical.Cqrs.Moved;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CqrsTest {
  private final MemoryStore store = new MemoryStore();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test -> test.withVirtualTime().withSystem(s -> s.withStore(store)));

  private static List<Integer> counts(TestSystem system, ActorType<Item> type) {
    return system.events(type, Moved.class, "tea", 0, 10).stream()
        .map(event -> event.value().count())
        .toList();
  }

  @Test
  void badCommandsChangeNothing(TestSystem system) {
    var tea = system.actor(Cqrs.ITEM, "tea");
    tea.ask(new Move(10));
    assertThrows(RequestFailedException.class, () -> tea.ask(new Move(-11)));
    assertThrows(AskException.class, () -> tea.ask(new Move(Integer.MAX_VALUE)));
    system.crashes().expect(tea, ArithmeticException.class);
    tea.ask(new Move(-10));
    assertEquals(List.of(10, -10), counts(system, Cqrs.ITEM));
  }

  @Test
  void commandThatIsRepeatedAfterAMoveCountsOnce(TestSystem system) {
    var type = TestActors.moving(Cqrs.ITEM);
    var tea = system.actor(type, "tea");
    tea.askOnce("delivery-1", new Move(10));
    tea.askOnce("order-1", new Move(-3));
    tea.askOnce("order-1", new Move(-3));
    assertEquals(List.of(10, -3), counts(system, type));
  }
}

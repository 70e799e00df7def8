package dev.talma.examples.patterns;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Overflow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// A pipeline whose slow last stage slows down the source. Each mailbox has room for only a few
/// items, and a sender waits until there is room. So no item is dropped, and no mailbox grows
/// without limit.
final class Pipeline {
  private static final int ITEMS = 200;
  private static final int ROOM = 4;

  static Actor<Integer> squares(ActorRef<Integer> next) {
    return (mailbox, _) -> {
      for (int number : mailbox) {
        next.send(number * number); // waits while the next stage is full
      }
    };
  }

  static void main() {
    var made = new AtomicInteger();
    // only the last stage uses this list until the system is closed
    List<Integer> arrived = new ArrayList<>();
    var mostUnderWay = new AtomicInteger();

    Actor<Integer> slowStage =
        (mailbox, _) -> {
          for (int item : mailbox) {
            mostUnderWay.accumulateAndGet(made.get() - arrived.size(), Math::max);
            Thread.sleep(2); // the slow work
            arrived.add(item);
          }
        };

    // When the system closes, it stops the stages in the reverse order of their start. Each stage
    // first handles the items in its mailbox, so no item is lost.
    try (var system = ActorSystem.create("pipeline")) {
      ActorRef<Integer> last = system.spawn("slow", slowStage.bounded(ROOM, Overflow.BLOCK));
      ActorRef<Integer> first =
          system.spawn("squares", squares(last).bounded(ROOM, Overflow.BLOCK));
      for (int i = 0; i < ITEMS; i++) {
        first.send(made.incrementAndGet());
      }
    }

    IO.println(arrived.size() + " items arrived");
    IO.println("in order: " + arrived.equals(arrived.stream().sorted().toList()));
    // the limit is the number of items in two full mailboxes, plus three items that the source and
    // the two stages are handling
    IO.println("few items were under way: " + (mostUnderWay.get() <= 2 * ROOM + 3));
  }

  private Pipeline() {}
}

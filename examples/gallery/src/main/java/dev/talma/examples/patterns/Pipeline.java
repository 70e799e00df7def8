package dev.talma.examples.patterns;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Overflow;
import dev.talma.Supervision;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// A pipeline whose slow last stage slows down the source. Each mailbox has room for only a few
/// items, and a sender waits until there is room. So no item is dropped, and no mailbox grows
/// without limit.
///
/// In a cluster: no, keep all stages on one node, because a full mailbox blocks no remote sender.
final class Pipeline {
  private static final int ITEMS = 200;
  static final int ROOM = 4;

  /// The work of a stage for one item.
  interface Step {
    void accept(int item) throws Exception;
  }

  /// The stage resumes after an exception, so a bad item costs no other item.
  static Actor<Integer> stage(Step step) {
    return Actor.handler(Integer.class, () -> (item, _) -> step.accept(item))
        .supervised(Supervision.resume())
        .bounded(ROOM, Overflow.BLOCK);
  }

  static Actor<Integer> squares(ActorRef<Integer> next) {
    return stage(number -> next.send(Math.multiplyExact(number, number))); // waits for room
  }

  /// Stops the stages from the first to the last, and waits until each has handled its items. A
  /// shutdown of the system would kill a slow stage after 5 s.
  static void finish(List<ActorRef<Integer>> stages) {
    for (var stage : stages) {
      stage.stop();
      var _ = stage.onExit().join();
    }
  }

  static void main() {
    var made = new AtomicInteger();
    // only the last stage uses this list until the system is closed
    List<Integer> arrived = new ArrayList<>();
    var mostUnderWay = new AtomicInteger();

    Step slowWork =
        item -> {
          mostUnderWay.accumulateAndGet(made.get() - arrived.size(), Math::max);
          Thread.sleep(2);
          arrived.add(item);
        };

    try (var system = ActorSystem.create("pipeline")) {
      ActorRef<Integer> last = system.spawn("slow", stage(slowWork));
      ActorRef<Integer> first = system.spawn("squares", squares(last));
      for (int i = 0; i < ITEMS; i++) {
        first.send(made.incrementAndGet());
      }
      finish(List.of(first, last));
    }

    IO.println(arrived.size() + " items arrived");
    IO.println("in order: " + arrived.equals(arrived.stream().sorted().toList()));
    // the limit is the number of items in two full mailboxes, plus three items that the source and
    // the two stages are handling
    IO.println("few items were under way: " + (mostUnderWay.get() <= 2 * ROOM + 3));
  }

  private Pipeline() {}
}

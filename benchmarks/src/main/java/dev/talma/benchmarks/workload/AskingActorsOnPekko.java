package dev.talma.benchmarks.workload;

import dev.talma.benchmarks.workload.Ask.Answers;
import dev.talma.benchmarks.workload.AskingActors.Shape;
import dev.talma.benchmarks.workload.AskingActors.Start;
import dev.talma.benchmarks.workload.Big.Tour;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Does the same work as [AskingActors], but with Pekko. Pekko's actors must not block, so requests
/// and replies are plain messages, without a timeout.
public class AskingActorsOnPekko extends PekkoState {

  /// The messages of an asker.
  sealed interface ToAsker permits Start, Got {}

  /// The request.
  record Get(ActorRef<ToAsker> replyTo) {}

  /// The reply.
  record Got(int value) implements ToAsker {}

  @Param public Shape shape = Shape.PARTNERS;

  private final List<ActorRef<ToAsker>> askers = new ArrayList<>();

  @Setup
  public void spawnActors() {
    var all = Stream.generate(() -> spawn(target())).limit(shape.askers).toList();
    for (int i = 0; i < shape.askers; i++) {
      askers.add(spawn(asker(shape.targets(all, i))));
    }
  }

  void run() throws InterruptedException {
    var done = new CountDownLatch(shape.askers);
    for (int i = 0; i < shape.askers; i++) {
      askers.get(i).tell(new Start(i, AskingActors.ASKS / shape.askers, done));
    }
    Latches.await(done);
  }

  private static Behavior<Get> target() {
    return Behaviors.setup(ctx -> {
      var answers = new Answers();
      return Behaviors.receiveMessage(get -> {
        get.replyTo().tell(new Got(answers.next()));
        return Behaviors.same();
      });
    });
  }

  private static Behavior<ToAsker> asker(List<ActorRef<Get>> targets) {
    return Behaviors.setup(ctx -> {
      var self = ctx.getSelf();
      var tour = new Tour();
      return Behaviors.receiveMessage(message -> {
        if (message instanceof Start(int position, int asks, CountDownLatch done)) {
          tour.start(position, asks, done);
        }
        if (tour.goesOn()) {
          tour.pick(targets).tell(new Get(self));
        }
        return Behaviors.same();
      });
    });
  }
}

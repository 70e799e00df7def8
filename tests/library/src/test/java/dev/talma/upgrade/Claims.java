package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Further workflows that are stored from `version-10` on. The journal of "calls" has a crash, a missing
/// reply, and changes of a workflow that is erased by now. The step of "rejected" has been rejected once.
/// The input of a claim chooses its function. Do not rename these types, classes, steps and ids.
final class Claims {
  static final String OUTCOMES = "[crashed with no files, NotAnsweredException, done, done, done]";

  enum Review implements Request<Review, Done> {
    CRASH,
    IGNORE,
    REJECT
  }

  /// The requests that the insurer has handled.
  final List<Review> reviews = new CopyOnWriteArrayList<>();

  /// The attempts of the rejected step.
  final AtomicInteger attempts = new AtomicInteger();

  final ActorType<Review> insurer =
      ActorType.statefulFrom("insurer", Review.class, Integer.class, 0, this::handle).durable();

  final WorkflowType<String, String> claim =
      WorkflowType.resilient("claim", String.class, String.class, this::run)
          .withMessages(String.class);

  private int handle(int state, Review review, Context<Review> ctx) {
    reviews.add(review);
    switch (review) {
      case CRASH -> throw new IllegalStateException("no files");
      case IGNORE -> {}
      case REJECT -> ctx.fail(review, new IllegalArgumentException("not covered"));
    }
    return state;
  }

  private String run(String kind, Workflow flow) {
    return switch (kind) {
      case "calls" -> callOutsideOfSteps(flow);
      case "rejected" -> askInStep(flow);
      default -> flow.receive(String.class) + flow.receive(String.class);
    };
  }

  private String callOutsideOfSteps(Workflow flow) {
    ActorSystem system = flow.system();
    WorkflowHandle<String, String> other = claim.on(system, "erased");
    List<String> outcomes =
        Stream.<Runnable>of(
                () -> system.actor(insurer, "north").askOnce("review", Review.CRASH),
                () -> system.actor(insurer, "south").askOnce("review", Review.IGNORE),
                () -> other.start("wait"),
                () -> other.deliver("1", "photo"),
                other::cancel)
            .map(Claims::outcomeOf)
            .toList();
    String _ = flow.receive(String.class);
    return outcomes.toString();
  }

  private static String outcomeOf(Runnable call) {
    try {
      call.run();
      return "done";
    } catch (TargetStoppedException stopped) {
      return stopped
          .reason()
          .failure()
          .map(it -> "crashed with " + it.getMessage())
          .orElse("stopped");
    } catch (RuntimeException other) {
      return other.getClass().getSimpleName();
    }
  }

  private String askInStep(Workflow flow) {
    try {
      flow.run(
          "review",
          key -> {
            attempts.incrementAndGet();
            flow.system().actor(insurer, "east").askOnce(key, Review.REJECT);
          });
      return "accepted";
    } catch (StepFailedException _) {
      return "rejected";
    }
  }

  void write(Store store) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), insurer, claim.actors())) {
      await(claim.on(system, "calls").start("calls"), Phase.WAITING);
      await(claim.on(system, "erased"), Phase.CANCELLED);
      boolean _ = system.erase(claim.actors(), "erased");
      await(claim.on(system, "rejected").start("rejected"), Phase.WAITING);
    }
  }

  private static void await(WorkflowHandle<?, ?> workflow, Phase phase) {
    Await.until(workflow + " is " + phase, PATIENCE, () -> workflow.status().phase() == phase);
  }
}

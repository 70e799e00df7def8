package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.sharding.NamedRoute;
import dev.talma.cluster.internal.sharding.ShardEnvelope;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a named actor that crashes while its node still delivers the messages that had waited for
/// its start.
class CrashDuringStartTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  sealed interface Job extends Request<Job, Integer> {
    record Crash() implements Job {}

    record Hello() implements Job {}
  }

  private final AtomicInteger runs = new AtomicInteger();
  private final CountDownLatch open = new CountDownLatch(1);
  private final ActorType<Job> type = ActorType.of("job", Job.class, this::job);

  private Actor<Job> job() {
    int run = runs.incrementAndGet();
    Actor<Job> loop =
        (mailbox, ctx) -> {
          open.await();
          for (Job job : mailbox) {
            if (job instanceof Job.Crash) {
              throw new IllegalStateException("crash of run " + run);
            }
            ctx.reply(job, run);
          }
        };
    return loop.bounded(1, Overflow.REJECT);
  }

  /// The asker of the first message knows of the crash when it sends the last message. So the next
  /// actor of the same name must get the last message.
  @Test
  @Tag("C-52")
  void nextActorGetsMessageThatCameAfterCrash() throws Exception {
    try (var node = new OneNode(type)) {
      CompletableFuture<Object> crash = new CompletableFuture<>();
      CompletableFuture<Object> last = new CompletableFuture<>();
      arrive(node, new Job.Crash(), crash::complete);
      arrive(
          node,
          new Job.Hello(),
          // The mailbox is full, so the thread that delivers the messages runs this code.
          refused -> {
            open.countDown();
            assertInstanceOf(AskFailure.Stopped.class, crash.join());
            arrive(node, new Job.Hello(), last::complete);
          });
      node.form();
      assertEquals(2, last.get(20, TimeUnit.SECONDS));
    } finally {
      open.countDown();
    }
  }

  /// Lets a request arrive from another node.
  private void arrive(OneNode node, Job job, Consumer<Object> onOutcome) {
    var outcome =
        new PendingReply.Outcome() {
          @Override
          public void onReply(Object value) {
            onOutcome.accept(value);
          }

          @Override
          public void onFailure(AskFailure failure) {
            onOutcome.accept(failure);
          }
        };
    var envelope =
        node.gateway()
            .request(job, Optional.empty(), false, Map.of(), () -> {}, LONG.toNanos(), outcome);
    NamedRoute to = node.actors().route(new RemoteTarget.Named(type.name(), "a"));
    node.actors()
        .arrived(OneNode.peer(), new ShardEnvelope.OfMessage(to, envelope, OneNode.peer()), false);
  }
}

package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestClusters;
import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A node holds a reference to an actor exactly as long as that reference is watched.
class WatchedReferenceTest {
  record FindWorker() implements Request<FindWorker, ActorRef<String>> {}

  private static final ActorType<FindWorker> JOB =
      ActorType.of(
              "job",
              FindWorker.class,
              () ->
                  Actor.handler(
                      FindWorker.class,
                      () ->
                          (find, ctx) ->
                              ctx.reply(
                                  find,
                                  ctx.spawn(Actor.handler(String.class, () -> (_, _) -> {})))))
          .withConstantInitialState()
          .withRole("host");

  enum Target {
    NAMED,
    SPAWNED
  }

  private record Watch(WeakReference<ActorRef<?>> reference, CompletableFuture<ExitReason> end) {}

  @AutoClose private final DevelopmentCluster cluster = DevelopmentCluster.start(1, JOB);

  private Watch watch(Target target) {
    cluster.add(c -> c.withRoles("host"));
    ActorRef<FindWorker> job = cluster.actor(JOB, "import");
    ActorRef<String> worker = job.ask(new FindWorker());
    ActorRef<?> watched = target == Target.NAMED ? job : worker;
    var watch = new Watch(new WeakReference<>(watched), watched.onExit());
    TestClusters.settle(cluster.nodes());
    return watch;
  }

  private static void awaitReleased(WeakReference<?> reference) {
    Await.until(
        "the reference is garbage collected",
        () -> {
          System.gc();
          return reference.refersTo(null);
        });
  }

  @ParameterizedTest
  @EnumSource
  @Tag("L-6")
  void futureCompletesAlthoughTheProgramHasDroppedTheReference(Target target) {
    Watch watch = watch(target);
    System.gc();
    cluster.node(1).actor(JOB, "import").stop();
    TestClusters.settle(cluster.nodes());
    assertEquals(ExitReason.Shutdown.class, watch.end.resultNow().getClass());
    awaitReleased(watch.reference);
  }

  @ParameterizedTest
  @EnumSource
  void cancelledFutureReleasesTheReference(Target target) {
    Watch watch = watch(target);
    watch.end.cancel(false);
    awaitReleased(watch.reference);
  }
}

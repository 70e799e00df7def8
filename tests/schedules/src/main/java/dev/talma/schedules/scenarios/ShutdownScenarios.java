package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.Actors.recording;
import static dev.talma.schedules.scenarios.Checks.awaitEnd;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.otp.Task;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;

/// A shutdown or a stop comes while accepted work is on its way.
public final class ShutdownScenarios {
  private ShutdownScenarios() {}

  /// The last stage has started last, so it would stop first. The first stage passes each number on
  /// directly, or through background work.
  @Scenario(promises = "CL-6", seeds = 1_500)
  public static void closeWhileAPipelineWorks() throws Exception {
    Queue<Num> seen = log();
    try (var race = new Race()) {
      List<ActorRef<Msg>> last = new ArrayList<>();
      String way = choose("send", "async", "task", "child");
      Actors.Body forward =
          (message, ctx) -> {
            ActorRef<Msg> next = last.getFirst();
            if (message instanceof Note(Object number)) {
              next.send((Num) number);
              return;
            }
            switch (way) {
              case "async" -> ctx.async(() -> message, result -> new Note(result.orThrow()));
              case "task" -> {
                var _ = Task.asyncNolink(ctx.system(), () -> passOn(message, next));
              }
              case "child" ->
                  ctx.spawnMonitored(actor((_, self) -> self.stop()), _ -> new Note(message))
                      .send(message);
              default -> next.send(message);
            }
          };
      ActorRef<Msg> first = race.namedOrSpawned(actor(forward));
      last.add(race.system.spawn(maybeBounded(actor(recording(seen)), 1)));
      first.send(new Num(0, 0));
      first.send(new Num(1, 0));
      jitter();
    }
    check(seen.size() == 2, "close() has cut accepted work", seen);
  }

  /// The first period is over at once, so the shutdown has to find the accepted messages between those of
  /// a feed, while the actors take them. The last stage would stop first.
  @Scenario(promises = "CL-6", seeds = 1_500)
  public static void closeFindsAcceptedWorkBesideAFeed() throws Exception {
    Queue<Num> seen = log();
    Duration stop = Duration.ofNanos(choose(2, 50_000));
    try (var race =
        new Race(s -> s.withStopTimeout(stop).withShutdownTimeout(Duration.ofSeconds(1)))) {
      List<ActorRef<Msg>> last = new ArrayList<>();
      Actors.Body forward =
          (message, _) -> {
            LockSupport.parkNanos(30_000);
            if (message instanceof Num) {
              last.getFirst().send(message);
            }
          };
      ActorRef<Msg> first = race.system.spawn(actor(forward));
      last.add(race.system.spawn(actor(recording(seen))));
      race.fork(() -> {
        for (int i = 0; i < 6; i++) {
          LockSupport.parkNanos(20_000);
          first.send(new Note(i));
        }
      });
      for (int n = 0; n < 3; n++) {
        first.send(new Num(0, n));
      }
      jitter();
      race.system.close();
      race.join();
    }
    check(seen.size() == 3, "close() has missed accepted work", seen);
  }

  private static boolean passOn(Msg message, ActorRef<Msg> next) {
    next.send(message);
    return true;
  }

  /// A loop collects a batch with short polls, while it is stopped, or while its system closes.
  @Scenario(
      promises = {"E-11", "CL-6"},
      seeds = 1_200)
  public static void stopWhileALoopCollectsABatch() throws Exception {
    Queue<Num> written = log();
    try (var race = new Race()) {
      Duration window = Duration.ofNanos(choose(0, 50_000, 5_000_000));
      Actor<Msg> batches =
          (mailbox, _) -> {
            for (Msg first : mailbox) {
              List<Num> rows = new ArrayList<>(List.of((Num) first));
              for (var next = mailbox.poll(window); next.isPresent(); next = mailbox.poll(window)) {
                rows.add((Num) next.get());
              }
              written.addAll(rows);
            }
          };
      ActorRef<Msg> writer = race.system.spawn(maybeBounded(batches, 2));
      race.forkSenders(writer);
      race.join();
      if (maybe("stop")) {
        writer.stop();
        awaitEnd(writer);
      }
    }
    check(written.size() == 6, "the end has cut a batch", written);
    checkOrder(written, true);
  }
}

package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Measures the time of `ctx.askAll` for each key, the heap that an actor needs to follow a stream,
/// and the heap that stays after the end of these calls and of `ctx.async` with a timeout. The
/// calling actors stay alive, so that whatever they keep is counted.
///
/// Prints `sample METRIC N`. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class CooperationProbe {
  private static final int ACTORS = 10_000;
  private static final int KEYS_PER_SAMPLE = 200_000;
  private static final int WARMUPS = 3;
  private static final Duration TIMEOUT = Duration.ofHours(1);

  /// A message that says what its receiver does.
  private interface Task extends Consumer<Context<Task>> {}

  private sealed interface Device {}

  private record Read() implements Device, Request<Device, Integer> {}

  private record Watch(ActorRef<Integer> to) implements Device, Subscribe<Device, Integer> {}

  private record Complete() implements Device {}

  private final ActorSystem system = ActorSystem.create("cooperation");
  private final Semaphore finished = new Semaphore(0);
  private final Task finish;
  private final List<ActorRef<Device>> devices;
  private final List<ActorRef<Task>> callers;

  private CooperationProbe(boolean isLoop) {
    finish = _ -> finished.release();
    Actor<Device> device = Actor.handler(() -> CooperationProbe::serve);
    Actor<Task> loop =
        (mailbox, ctx) -> {
          for (Task task : mailbox) {
            task.accept(ctx);
          }
        };
    Actor<Task> caller = isLoop ? loop : Actor.handler(() -> Task::accept);
    devices = IntStream.range(0, ACTORS).mapToObj(_ -> system.spawn(device)).toList();
    callers = IntStream.range(0, ACTORS).mapToObj(_ -> system.spawn(caller)).toList();
  }

  private static void serve(Device message, Context<Device> ctx) {
    switch (message) {
      case Read read -> ctx.reply(read, 21);
      case Watch watch -> Subscribers.of(ctx, Watch.class).add(watch, 21);
      case Complete _ -> Subscribers.of(ctx, Watch.class).complete();
    }
  }

  /// Runs the measurement for one style of the calling actors.
  ///
  /// @param args the style: `handler` or `loop`; the number of rounds
  public static void main(String... args) throws InterruptedException {
    var probe = new CooperationProbe(args[0].equals("loop"));
    probe.measureAskAll(Integer.parseInt(args[1]));
    probe.measureFollowers();
    probe.measureTimedWork();
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private void measureAskAll(int rounds) throws InterruptedException {
    for (int round = -WARMUPS; round < rounds; round++) {
      for (int keys : List.of(1_000, 10_000)) {
        long begin = System.nanoTime();
        for (int asked = 0; asked < KEYS_PER_SAMPLE; asked += keys) {
          askAll(callers.getFirst(), keys);
        }
        if (round >= 0) {
          print("ask-all-" + keys, (double) (System.nanoTime() - begin) / KEYS_PER_SAMPLE);
        }
      }
    }
    long before = HeapProbe.settledHeap();
    int calls = KEYS_PER_SAMPLE / ACTORS;
    for (int i = 1; i <= calls; i++) {
      askAll(callers.get(i), ACTORS);
    }
    printGrowth("ask-all-left", before, KEYS_PER_SAMPLE);
  }

  private void askAll(ActorRef<Task> caller, int keys) throws InterruptedException {
    List<ActorRef<Device>> some = devices.subList(0, keys);
    caller.send(ctx -> ctx.askAll(some, device -> device, new Read(), TIMEOUT, _ -> finish));
    finished.acquire();
  }

  /// The figure of a follower includes its share of the source. What stays is measured in a second
  /// round, because an actor keeps the empty tables of its first child and its first subscription.
  private void measureFollowers() throws InterruptedException {
    ActorRef<Device> source = devices.getFirst();
    var stream = ActorStream.of(system, source, Watch::new);
    runInEach(finish);
    for (boolean isFirst : List.of(true, false)) {
      long before = HeapProbe.settledHeap();
      runInEach(ctx -> stream.subscribe(ctx, _ -> finish, _ -> finish));
      if (isFirst) {
        printGrowth("follower", before, ACTORS);
      }
      source.send(new Complete());
      finished.acquire(ACTORS);
      if (!isFirst) {
        printGrowth("follower-left", before, ACTORS);
      }
    }
  }

  private void measureTimedWork() throws InterruptedException {
    Task work = ctx -> ctx.async(() -> Done.DONE, TIMEOUT, _ -> finish);
    runInEach(work);
    long before = HeapProbe.settledHeap();
    int rounds = 10;
    for (int i = 0; i < rounds; i++) {
      runInEach(work);
    }
    printGrowth("timed-async-left", before, rounds * ACTORS);
  }

  private void runInEach(Task task) throws InterruptedException {
    callers.forEach(caller -> caller.send(task));
    finished.acquire(ACTORS);
  }

  private static void printGrowth(String metric, long before, int count)
      throws InterruptedException {
    print(metric, Math.max(0, (double) (HeapProbe.settledHeap() - before) / count));
  }

  private static void print(String metric, double value) {
    System.out.println("sample " + metric + " " + value);
  }
}

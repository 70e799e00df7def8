package dev.talma.internal.named;

import dev.talma.internal.ActorCell;
import dev.talma.internal.NamedActorPassivation;
import dev.talma.internal.SignalEnvelope;
import dev.talma.internal.stored.DurableSystemHost;
import dev.talma.internal.support.HeapPressure;
import dev.talma.observation.Problem.Kind;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evicts the least recently used durable actors when the heap is nearly full, as far as the
/// [HeapPressureEvictionRule] allows. Each actor decides itself whether it would lose anything: see
/// [NamedActorPassivation#tryEvict].
///
/// A default idle timeout would also end the actors of programs that fit into their heap. A limit
/// on the number of actors would not work, because states differ in size by a factor of thousands.
/// An actor in the loop style records before each wait whether it must remain in memory, because
/// waking it for that question would allocate a second stack.
///
/// *Threading*: any thread may call [#checkHeap()]; one background thread at a time does the rest.
public final class HeapPressureEviction {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final long CHECK_INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

  /// A round evicts at most one of this many durable actors, rounded up.
  private static final int SHARE = 3;

  /// The end of an actor needs memory, too. So only this many actors are asked at a time.
  private static final int BATCH_SIZE = 200;

  /// How long a round waits for the next answer. An actor that takes longer is busy.
  private static final long ANSWER_MILLIS = 200;

  /// If the heap is still nearly full after this many rounds, something other than idle actors
  /// fills it, and a problem is reported.
  private static final int ROUNDS = 3;

  private final DurableSystemHost host;
  private final HeapPressure heap = new HeapPressure();
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private volatile long lastCheck = System.nanoTime();

  /// Whether the last check has found the heap nearly full.
  private volatile boolean isHigh;

  private int rounds;
  private boolean isLogged;

  /// How many evictable actors have remained after the last round.
  private long remaining = Integer.MAX_VALUE;

  private record Candidate(ActorCell<?> cell, long lastUse) {}

  /// Collects the answers of the actors that were asked together.
  public static final class Answers {
    private final Semaphore given = new Semaphore(0);
    private final AtomicInteger evicted = new AtomicInteger();

    public void add(boolean isEvicted) {
      evicted.addAndGet(isEvicted ? 1 : 0);
      given.release();
    }
  }

  public HeapPressureEviction(DurableSystemHost host) {
    this.host = host;
  }

  /// Starts a check of the heap in the background, if the heap may be nearly full. Never blocks,
  /// and does nothing within 20 ms of the last check. So it can be called regularly, and whenever
  /// the durable actors may need more memory.
  public void checkHeap() {
    long now = System.nanoTime();
    if (now - lastCheck >= CHECK_INTERVAL_NANOS) {
      lastCheck = now;
      if ((isHigh || HeapPressure.mayBeTight()) && isRunning.compareAndSet(false, true)) {
        host.inBackground("talma-memory", this::run);
      }
    }
  }

  private void run() {
    try {
      HeapPressure.State state = heap.look();
      isHigh = state != HeapPressure.State.ROOMY;
      if (!isHigh) {
        rounds = 0;
        host.problems().clear(Kind.LOW_MEMORY, "");
      } else if (state == HeapPressure.State.TIGHT && !host.isClosing()) {
        evict();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      isRunning.set(false);
    }
  }

  /// Runs one round of eviction, the least recently used actors first. Reports the problem
  /// `LOW_MEMORY` if too few actors could be evicted, or if several rounds have not helped.
  private void evict() throws InterruptedException {
    Queue<Candidate> oldest = candidates();
    int all = oldest.size();
    int wanted = Math.ceilDiv(all, SHARE);
    oldest.removeIf(each -> !NamedActorPassivation.isEvictable(each.cell));
    long size = oldest.stream().mapToLong(each -> each.cell.commitHooks().size()).sum();
    var rule =
        new HeapPressureEvictionRule(
            Runtime.getRuntime().maxMemory(),
            heap.used(),
            oldest.size(),
            size,
            oldest.size() > remaining + remaining / 50);
    long unused = rule.unusedFor().map(Duration::toNanos).orElse(Long.MAX_VALUE);
    long now = System.nanoTime();
    oldest.removeIf(each -> now - each.lastUse < unused);
    int evicted = 0;
    while (evicted < wanted && !oldest.isEmpty() && !host.isClosing()) {
      evicted +=
          askToPassivate(oldest, Math.min(Math.min(BATCH_SIZE, oldest.size()), wanted - evicted));
    }
    remaining = (long) rule.actors() - evicted;
    if (evicted > 0 && !isLogged) {
      isLogged = true;
      LOG.info(
          "The heap is {} % full, so {} unused durable actors have left the memory. Their next messages load them again",
          heap.percent(), evicted);
    }
    if (++rounds >= ROUNDS || evicted < Math.max(1, wanted)) {
      String detail =
          "The heap is %d %% full after a collection. Only %d of %d durable actors could leave the memory"
              .formatted(heap.percent(), evicted, all);
      host.problems().report(Kind.LOW_MEMORY, "", detail);
    }
  }

  private Queue<Candidate> candidates() {
    Queue<Candidate> oldest =
        new PriorityQueue<>((one, other) -> Long.signum(one.lastUse - other.lastUse));
    for (ActorCell<?> cell : host.system().registry().running()) {
      cell.commitHooks().lastUse().ifPresent(time -> oldest.add(new Candidate(cell, time)));
    }
    return oldest;
  }

  /// Asks the next candidates to passivate, and waits for their answers. {@return how many of them
  /// are evicted}
  private static int askToPassivate(Queue<Candidate> oldest, int count)
      throws InterruptedException {
    Answers answers = new Answers();
    for (int i = 0; i < count; i++) {
      Candidate next = oldest.remove();
      next.cell.deliver(new SignalEnvelope.MemoryQuestion(answers, next.lastUse));
    }
    int answered = 0;
    while (answered < count && answers.given.tryAcquire(ANSWER_MILLIS, TimeUnit.MILLISECONDS)) {
      answered++;
    }
    return answers.evicted.get();
  }
}

package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.admin.Release;
import dev.talma.durable.Store;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter;
import dev.talma.observer.ActorsSnapshot.Busy;
import dev.talma.observer.Reply.Work;
import dev.talma.observer.tables.ActorTables;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.LiveActor;
import dev.talma.plumbing.LoadRecording;
import dev.talma.plumbing.MessageCounts;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Looks at all actors of a node, and answers a [Question.Pulse]. It records the load until it is closed.
///
/// *Threading*: any thread. Only [#pulse] waits for a look.
final class NodeWatch implements AutoCloseable {
  /// There is at most one look in this time, however many pages are open.
  private static final long PAUSE = Duration.ofMillis(900).toNanos();

  /// A look at very many actors is repeated only after so many times its duration.
  private static final int REST = 3;

  private static final int MAX_LISTED = 20;

  private final ActorSystem system;
  private final RecentFailures failures;
  private final MessageCounts messages;
  private final BusiestActors busiest;

  // The lock of this object guards the use of the fields below. `last` is also read without it.
  private final Rates rates;
  private final SystemDiagnostics diagnostics = new SystemDiagnostics();
  private final TypeCensus types = new TypeCensus();
  private final LargestActors largest = new LargestActors();
  private volatile @Nullable Look last;

  /// @param nextAt the earliest time of the next look
  private record Look(ActorsSnapshot snapshot, ActorTables tables, long nextAt) {}

  NodeWatch(ActorSystem system, RecentFailures failures) {
    this.system = system;
    this.failures = failures;
    this.rates = new Rates(LoadRecording.start(system), now());
    this.messages = MessageCounts.start(system);
    this.busiest = new BusiestActors(system, messages);
  }

  private long now() {
    return system.settings().timeSource().nanoTime();
  }

  private Look recentLook() {
    long now = now();
    Look known = last;
    if (known != null && now - known.nextAt < 0) {
      return known;
    }
    types.beginLook();
    largest.beginLook();
    Map<String, Long> reported = messages.byType();
    ActorsSnapshot snapshot =
        ActorsSnapshot.at(
            new ActorTree(system).top(),
            now,
            known == null ? null : known.snapshot,
            ActorsSnapshot.MAX_COUNTED,
            actor -> {
              types.add(actor);
              largest.add(actor);
            });
    long end = now();
    var tables =
        new ActorTables(
            types.endLook(now, reported),
            types.hasMore(),
            busiest.endLook(
                end,
                snapshot.busy().values().stream()
                    .filter(it -> it.handled().isPresent())
                    .sorted(Comparator.comparingLong(Busy::since))
                    .map(Busy::actor)),
            largest.endLook(now));
    var look = new Look(snapshot, tables, now + Math.max(PAUSE, REST * (end - now)));
    last = look;
    return look;
  }

  /// @param listed see [Question.Pulse#listed()]
  synchronized Reply pulse(List<String> listed) {
    Look look = recentLook();
    ActorsSnapshot snapshot = look.snapshot;
    StepDiagnostics steps = StepDiagnostics.of(system);
    Counters counters = system.counters();
    Map<String, Long> letters = new HashMap<>();
    for (DeadLetter.Reason reason : DeadLetter.Reason.values()) {
      letters.put(reason.name(), counters.deadLetters(reason));
    }
    Runtime runtime = Runtime.getRuntime();
    ProcessHandle.Info process = ProcessHandle.current().info();
    return new Reply.Pulse(
        system.name(),
        Optional.of(Release.CURRENT.toString()),
        System.currentTimeMillis(),
        snapshot.actors(),
        snapshot.running(),
        snapshot.waiting(),
        counters.handled(),
        counters.crashes(),
        counters.restarts(),
        letters,
        counters.rejected(),
        runtime.totalMemory() - runtime.freeMemory(),
        runtime.maxMemory(),
        process.totalCpuDuration().orElse(Duration.ZERO).toMillis(),
        runtime.availableProcessors(),
        diagnostics.after(snapshot, failures, system, steps),
        most(
            snapshot,
            Comparator.comparing((Busy each) -> each.age(snapshot)),
            each -> isLong(each, snapshot) && !each.actor().isAtTalmasOwnWork()),
        most(snapshot, Comparator.comparingInt(Busy::waiting), each -> each.waiting() > 0),
        failures.crashes(system),
        failures.letters(),
        rates.at(snapshot.nanos()),
        system.settings().store().flatMap(Store::admin).isPresent(),
        system.settings().types().stream()
            .filter(ActorType::isDurable)
            .map(ActorType::name)
            .toList(),
        steps.stepsOf(listed),
        TypeBound.in(system),
        process.startInstant(),
        Optional.of(snapshot.isWaitingCut()),
        Optional.of(look.tables),
        Optional.of(failures.since()));
  }

  /// {@return the work of an actor at the last look; empty if it had none, or is in another message now}
  Optional<Work> workOf(LiveActor actor) {
    Look look = last;
    Busy busy = look == null ? null : look.snapshot.busy().get(actor);
    if (look == null || busy == null) {
      return Optional.empty();
    }
    boolean isSame =
        busy.handled().isEmpty()
            || busy.handled().map(Handled::delivery).equals(actor.work().map(Handled::delivery));
    return isSame ? Optional.of(work(busy, look.snapshot)) : Optional.empty();
  }

  private static boolean isLong(Busy actor, ActorsSnapshot snapshot) {
    return actor.age(snapshot).toSeconds() > 0;
  }

  private static List<Work> most(
      ActorsSnapshot snapshot, Comparator<Busy> order, Predicate<Busy> isShown) {
    return snapshot.busy().values().stream()
        .filter(isShown)
        .sorted(order.reversed())
        .limit(MAX_LISTED)
        .map(each -> work(each, snapshot))
        .toList();
  }

  private static Work work(Busy busy, ActorsSnapshot snapshot) {
    return new Work(
        busy.actor().path(),
        busy.handled().map(PageStrings::classOf),
        busy.age(snapshot).toMillis(),
        isLong(busy, snapshot) ? PageStrings.place(busy.actor().stack()) : "",
        busy.awaits().map(ask -> PageStrings.name(ask.target())),
        busy.waiting(),
        busy.growth(),
        Optional.of(busy.isCut()),
        Optional.of(busy.isSkipping()));
  }

  @Override
  public void close() {
    busiest.close();
    messages.close();
    rates.close();
  }
}

package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.actors.paths.TieMessage.Crash;
import dev.talma.actors.paths.TieMessage.Delivered;
import dev.talma.actors.paths.TieMessage.Failed;
import dev.talma.actors.paths.TieMessage.Fire;
import dev.talma.actors.paths.TieMessage.Ping;
import dev.talma.actors.paths.TieMessage.Question;
import dev.talma.actors.paths.TieMessage.Reject;
import dev.talma.actors.paths.TieMessage.SetUp;
import dev.talma.actors.paths.TieMessage.Watch;
import dev.talma.plumbing.SneakyThrow;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// One cell of the table of [TiesTest]: an actor, the ties of all its runs, and what the test has seen.
final class TieCell {
  static final String AWAITED = "awaited";

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  final String name = "cell-" + NUMBERS.incrementAndGet();
  final TieKind kind;
  final TieOrigin origin;
  final TieEvent event;
  final String expected;
  final List<Tie> ties = new CopyOnWriteArrayList<>();

  private final AtomicInteger runs = new AtomicInteger();
  private volatile int lastEndedRun;
  private volatile boolean isRefused;
  private volatile boolean isReported;
  private boolean hasStayed;
  private TieSystems systems;
  private volatile ActorSystem system;
  private CompletableFuture<?> lastAsk = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> keptRequest = CompletableFuture.completedFuture(null);

  TieCell(TieKind kind, TieOrigin origin, TieEvent event, String expected) {
    this.kind = kind;
    this.origin = origin;
    this.event = event;
    this.expected = expected;
  }

  void runOn(TieSystems all, ActorSystem ofClient) {
    systems = all;
    system = ofClient;
  }

  TieSystems systems() {
    return systems;
  }

  ActorSystem system() {
    return system;
  }

  ActorRef<TieMessage> actor() {
    return system.actor(systems.typeOf(this), name);
  }

  // --- the client

  void begin() {
    // If the message started this peer, its call could no longer be refused.
    ActorRef<TieMessage> peer = system.actor(systems.peers, name + "-0");
    if (kind == TieKind.READER) {
      keep(new Watch(peer));
    } else if (kind.keepsRequest()) {
      keep(new SetUp());
    } else if (origin.isMessage()) {
      ask(new SetUp());
    }
    ask(new Ping());
  }

  private void keep(Request<TieMessage, ?> request) {
    keptRequest = actor().askAsync(request).thenRun(() -> ties.getFirst().deliverIf(true));
  }

  void ask(Request<TieMessage, ?> request) {
    lastAsk = actor().askAsync(request);
  }

  boolean hasAnswered() {
    return lastAsk.state() == Future.State.SUCCESS;
  }

  void fireFirstRound() {
    if (origin.hasFirstRound()) {
      ties.getFirst().fire();
    }
  }

  boolean isSetUp() {
    return isRefused
        || switch (origin) {
          case POLL -> ties.size() > 1;
          case ENDED -> subject().hasDelivered();
          default -> true;
        };
  }

  /// {@return the tie that meets the event}
  private Tie subject() {
    return ties.get(origin == TieOrigin.POLL ? 1 : 0);
  }

  /// Whether the run that has set up the tie has not ended.
  boolean isInFirstRun() {
    return lastEndedRun < subject().run;
  }

  /// Called when an event that can wait for a tie has had its chance to end the run.
  void noteWhetherStayed() {
    hasStayed = isInFirstRun();
  }

  /// The newest tie fires first, because each message to an actor on trial ends its run.
  void fire() {
    ties.reversed().forEach(Tie::fire);
  }

  void onReport() {
    isReported = true;
  }

  /// {@return the cell's word, as [TiesTest] explains it}
  String outcome() {
    if (isRefused) {
      return "refused";
    } else if (isReported && event == TieEvent.TRIAL) {
      return "fails";
    }
    return fate() + (isReported ? "!" : "");
  }

  private String fate() {
    Tie subject = subject();
    boolean isRenewed = ties.stream().skip(subject.number + 1L).anyMatch(Tie::hasDelivered);
    if (!keptRequest.isDone()) {
      return "hangs";
    } else if (hasStayed) {
      return subject.hasDelivered() ? AWAITED : "stuck";
    } else if (origin == TieOrigin.ENDED) {
      return "ended";
    } else if (subject.hasDelivered()) {
      return isRenewed ? "doubled" : "kept";
    }
    return isRenewed ? "renewed" : "lost";
  }

  // --- the actor

  void onStart(Context<TieMessage> ctx) {
    lastEndedRun = runs.getAndIncrement();
    if (origin == TieOrigin.RESTORING) {
      ctx.onRestore(Integer.class, (Integer count) -> count);
    }
    if (kind == TieKind.LINK) {
      ctx.trapExits(exit ->
          ties.stream()
              .filter(tie -> tie.isEndOfPeer(exit.reason()))
              .map(Tie::message)
              .findFirst()
              .orElseGet(Failed::new));
    }
    if (origin == TieOrigin.START || origin == TieOrigin.POLL) {
      setUp(new SetUp(), ctx);
    }
  }

  void setUp(TieMessage message, Context<TieMessage> ctx) {
    var tie = new Tie(this, ties.size(), runs.get());
    ties.add(tie);
    try {
      kind.setUp(tie, ctx, message);
    } catch (IllegalStateException e) {
      isRefused = e.getMessage().startsWith("A move of");
      throw e;
    } catch (InterruptedException e) {
      throw SneakyThrow.of(e);
    }
  }

  void onMessage(TieMessage message, Context<TieMessage> ctx) {
    switch (message) {
      case Ping ping -> ctx.reply(ping);
      case SetUp _, Watch _ -> handleSetUp(message, ctx);
      case Crash _ -> throw new PathCase.No();
      case Reject _ -> throw new RejectionCases.Declined(1);
      case Fire(int number) -> ties.get(number).inActor.accept(ctx);
      case Delivered(int number) -> {
        ties.get(number).end.cancel();
        ties.get(number).deliverIf(true);
        if (origin == TieOrigin.POLL && number == 0) {
          setUp(message, ctx);
        }
      }
      case Failed _, Question _ -> {}
    }
  }

  private void handleSetUp(TieMessage message, Context<TieMessage> ctx) {
    setUp(message, ctx);
    if (event == TieEvent.ROLLBACK) {
      throw new RejectionCases.Declined(1);
    }
    if (!kind.keepsRequest()) {
      ctx.reply((SetUp) message);
    }
  }

  void onEnd(ExitReason reason) {
    ties.forEach(tie -> tie.deliverIf(kind == TieKind.FATAL_LINK && tie.isEndOfPeer(reason)));
    lastEndedRun = runs.get();
  }

  @Override
  public String toString() {
    return kind + "/" + origin + "/" + event;
  }
}

package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.Context;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the code of a case has in hand during its actor's start, one message, or the clean-up.
///
/// A call of [#ctx] acts at once. The mutable fields are results, which the [ActorStyle] applies
/// afterwards in its own idiom: a loop calls `ctx.reply`, and a server returns `reply(…)`.
final class Invocation {
  final PathCell cell;
  final Context<Word> ctx;

  /// The context for libraries such as `Stash`, which take no [recording][CallRecorder] proxy.
  final Context<Word> realContext;

  /// Null at the start and in the clean-up.
  final @Nullable Word message;

  Bag state;
  @Nullable Bag reply = Bag.of("ok");
  boolean stops;

  /// The word that is handled next, before all messages.
  @Nullable String next;

  /// The word "idle" comes after this time, unless a message comes first.
  @Nullable Duration idleTimeout;

  /// Each word comes after its time. An empty time cancels the word.
  final Map<String, Optional<Duration>> deadlines = new LinkedHashMap<>();

  private final CallRecorder.Calls calls;

  Invocation(
      PathCell cell,
      Context<Word> ctx,
      @Nullable Word message,
      Bag state,
      CallRecorder.Calls calls) {
    this.cell = cell;
    this.calls = calls;
    this.ctx = calls.of(ctx);
    this.realContext = ctx;
    this.message = message;
    this.state = state;
  }

  void add(@Nullable Object item) {
    state = state.plus(item == null ? null : item.toString());
  }

  void addOnce(String item) {
    if (!has(item)) {
      add(item);
    }
  }

  boolean has(String item) {
    return state.items().contains(item);
  }

  void reply(Object item) {
    reply = Bag.of(item.toString());
  }

  void setDeadline(String word, Duration time) {
    deadlines.put(word, Optional.of(time));
  }

  void cancelDeadline(String word) {
    deadlines.put(word, Optional.empty());
  }

  /// Hands the request to the case, which then answers it through [#ctx], or not at all.
  Word.Ask request() {
    reply = null;
    return (Word.Ask) message;
  }

  ActorRef<Word> self() {
    return calls.of(ctx.self());
  }

  /// {@return a second actor of the same case and path}
  ActorRef<Word> twin() {
    return calls.of(cell.actor(ctx.system(), PathCell.TWIN));
  }

  /// {@return a named actor in memory on the client's node} The client sees all that it gets.
  ActorRef<Word> peer() {
    return calls.of(realPeer());
  }

  /// As [#peer()], for the result of a function, which must be no proxy.
  ActorRef<Word> realPeer() {
    return ctx.system().actor(cell.peers().inMemory, cell.id);
  }

  ActorRef<Word> durablePeer() {
    return calls.of(ctx.system().actor(cell.peers().durable, cell.id));
  }

  /// {@return a target for replies} The client sees them as messages to the peer.
  ActorRef<Bag> replies() {
    return ctx.system().actor(cell.peers().replies, cell.id);
  }

  /// Stands for a database that is away once.
  void failOnce() {
    if (!cell.hasFailed.getAndSet(true)) {
      throw new PathCase.No();
    }
  }
}

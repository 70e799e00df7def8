package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import dev.talma.spi.Tracing.Trace;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The reference that [dev.talma.Context#adapt] returns. An adapter is a child of its owner, so
/// other nodes can find the adapter by its path. An adapter ends when its owner restarts or ends.
///
/// The adapter's own inbox gets only signals. A message to the adapter goes to the owner's inbox,
/// as an [Adapted] envelope. So the bound of the owner's mailbox applies, and messages of one
/// sender stay in order. The owner calls the adapter's function when it takes the message.
public final class Adapter<T> extends HandlerCell<T> {
  private final ActorRuntime<?> actor;

  /// How many times the owner had restarted when it made this adapter.
  private final int run;

  /// Turns an object into a message for the owner. Only the owner uses this field.
  private Function<? super T, ?> function;

  private Adapter(ActorRuntime<?> actor, Function<? super T, ?> function) {
    super(actor.system, actor, null, Blueprint.handler(Adapter::passive), Adapter::passive);
    this.actor = actor;
    this.run = actor.restarts();
    this.function = function;
  }

  /// {@return a handler that never gets a message} All messages to the adapter go to the owner's
  /// inbox instead.
  private static <T> Handler<T> passive() {
    return (message, ctx) -> {};
  }

  /// Returns an actor's adapter for one type of messages. The first call for a type creates the
  /// adapter. Only the actor itself may call this.
  @SuppressWarnings("unchecked") // the key is the class of T
  static <T> ActorRef<T> of(ActorRuntime<?> actor, Class<T> type, Function<? super T, ?> function) {
    if (Ties.get(actor, TieKind.ADAPTER, type) instanceof OfType there && there.isOpen()) {
      var adapter = (Adapter<T>) there.adapter;
      adapter.function = function;
      return adapter;
    }
    Adapter<T> made = new Adapter<>(actor, function);
    actor.children().add(made);
    actor.system.begin(made, _ -> {});
    Ties.of(actor).put(type, new OfType(type, made));
    return made;
  }

  private static final class OfType extends Tie {
    private final Adapter<?> adapter;

    OfType(Class<?> type, Adapter<?> adapter) {
      super(TieKind.ADAPTER, type);
      this.adapter = adapter;
    }

    @Override
    boolean isOpen() {
      return !adapter.isEnding();
    }
  }

  // --- sending

  @Override
  boolean enqueue(Envelope envelope, boolean atOnce) {
    if (!isForOwner(envelope)) {
      return super.enqueue(envelope, atOnce);
    }
    if (isEnding()) {
      return false;
    }
    return actor.enqueue(adapted(envelope), atOnce);
  }

  @Override
  boolean offer(Envelope envelope) {
    if (!isForOwner(envelope) || isEnding()) {
      return super.offer(envelope);
    }
    return actor.offer(adapted(envelope));
  }

  @Override
  boolean leadsToDurable() {
    return actor.leadsToDurable();
  }

  private static boolean isForOwner(Envelope envelope) {
    return !envelope.isSystem()
        && (envelope.isCounted() || envelope instanceof MessageFromRuntime.OfEvent);
  }

  private Envelope adapted(Envelope envelope) {
    return envelope instanceof AskEnvelope ask
        ? new AdaptedRequest(ask, this)
        : new AdaptedMessage(envelope, this);
  }

  /// Returns true for the owner of the adapter: an owner that asks its own adapter would wait for
  /// itself.
  @Override
  boolean isSame(ActorCell<?> cell) {
    return cell == actor;
  }

  // --- receiving

  /// Calls the adapter's function for a message from the owner's mailbox. Only the owner calls
  /// this.
  ///
  /// @return the result of the function; null if there is nothing to handle
  static @Nullable Envelope admit(ActorRuntime<?> cell, Adapted adapted) {
    var envelope = (Envelope) adapted;
    Adapter<?> adapter = adapted.adapter();
    if (adapted.isRefused() || !envelope.isWanted()) {
      return null;
    }
    if (envelope instanceof AskEnvelope ask && ask.pending.isGivenUp()) {
      return cell.discardAbandoned(ask);
    }
    if (adapter.actor != cell || adapter.run != cell.restarts()) {
      MessageRejections.discardOne(
          adapter,
          envelope,
          DeadLetter.Reason.STOPPED,
          new AskFailure.Stopped(adapter, adapter.endReason()));
      return null;
    }
    try {
      return adapter.adapt(adapted.origin());
    } catch (Throwable thrown) {
      MessageRejections.discardOne(
          cell,
          envelope,
          DeadLetter.Reason.CRASHED,
          new AskFailure.Stopped(cell, ExitReason.crashed(thrown)));
      adapted.refuse(); // a later selective receive finds the message again
      throw thrown;
    }
  }

  @SuppressWarnings("unchecked") // the reference takes only messages of type T
  private Envelope adapt(Envelope from) {
    Object made =
        Objects.requireNonNull(
            function.apply((T) from.message), "the message that an adapter makes");
    if (!(from instanceof AskEnvelope ask)) {
      return new Like(made, from);
    }
    if (made instanceof Request<?, ?> request
        && !RequestTypeArguments.of(ask.pending.request)
            .canBeAnsweredAs(RequestTypeArguments.of(request))) {
      throw new IllegalArgumentException(
          "The adapter made "
              + made.getClass().getName()
              + " of "
              + ask.pending.request.getClass().getName()
              + ", and both have different types of reply; let it make a request with the same type"
              + " of reply");
    }
    var adapted = new AskEnvelope(made, from.sender, ask.pending);
    adapted.isLate = ask.isLate;
    return adapted;
  }

  // --- envelopes

  /// A message to an adapter. The message waits in the owner's mailbox, and the adapter's function
  /// has not run yet. If the message is a request, the function must return a request with the same
  /// type of reply, so that the owner can reply.
  sealed interface Adapted {
    Adapter<?> adapter();

    /// {@return the envelope that was sent to the adapter}
    Envelope origin();

    /// Called when the adapter's function has thrown an exception, and the message has become a
    /// dead letter. Marks the envelope, because it may still be in the mailbox, and must not be
    /// counted again.
    void refuse();

    boolean isRefused();
  }

  /// The result of the adapter's function. The sender and the [MessageEventTrail] come from the
  /// original envelope. The counters include this envelope only if they would include the original
  /// envelope.
  private static class Like extends Envelope {
    final Envelope origin;

    Like(Object message, Envelope origin) {
      super(message, origin.sender);
      this.origin = origin;
    }

    @Override
    final @Nullable MessageEventTrail trail() {
      return origin.trail();
    }

    @Override
    public final Trace trace() {
      return origin.trace();
    }

    @Override
    public boolean isCounted() {
      return origin.isCounted();
    }

    @Override
    final boolean isAccepted() {
      return origin.isAccepted();
    }

    @Override
    final boolean isWanted() {
      return origin.isWanted();
    }

    @Override
    public final boolean isExempt() {
      return origin.isExempt();
    }

    @Override
    public final void onTaken() {
      origin.onTaken();
    }
  }

  private static final class AdaptedMessage extends Like implements Adapted {
    private final Adapter<?> adapter;
    private boolean refused;

    AdaptedMessage(Envelope origin, Adapter<?> adapter) {
      super(origin.message, origin);
      this.adapter = adapter;
    }

    @Override
    public Adapter<?> adapter() {
      return adapter;
    }

    @Override
    public Envelope origin() {
      return origin;
    }

    @Override
    public void refuse() {
      refused = true;
    }

    @Override
    public boolean isRefused() {
      return refused;
    }

    @Override
    public boolean isCounted() {
      return !refused && super.isCounted();
    }
  }

  private static final class AdaptedRequest extends AskEnvelope implements Adapted {
    private final Adapter<?> adapter;
    private boolean refused;

    AdaptedRequest(AskEnvelope origin, Adapter<?> adapter) {
      super(origin.message, origin.sender, origin.pending);
      this.isLate = origin.isLate;
      this.adapter = adapter;
    }

    @Override
    public Adapter<?> adapter() {
      return adapter;
    }

    @Override
    public Envelope origin() {
      return this;
    }

    @Override
    public void refuse() {
      refused = true;
    }

    @Override
    public boolean isRefused() {
      return refused;
    }

    @Override
    public boolean isCounted() {
      return !refused;
    }
  }
}

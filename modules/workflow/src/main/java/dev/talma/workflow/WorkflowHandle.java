package dev.talma.workflow;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.NodeLostException;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.durable.ActorId;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Storage;
import dev.talma.durable.Transactions;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueType;
import dev.talma.spi.PlainText;
import java.sql.Connection;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// One workflow, found by its type and name. [WorkflowType#on] makes a handle, whether or not the
/// workflow exists. In a cluster, it works on each node.
///
/// *Failure*: a call returns when its change is stored. It goes on through moves and lost nodes,
/// for up to the [timeout of asks][dev.talma.SystemSettings#askTimeout()]. After an [AskException]
/// or a [dev.talma.durable.StoreException], repeat the call: a repeat changes nothing.
///
/// *Threading*: any thread. All calls block.
///
/// @param <I> the type of the input
/// @param <R> the type of the result
public final class WorkflowHandle<I, R> {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final WorkflowType<I, R> type;
  private final ActorSystem system;
  private final String name;
  private final Codecs codecs;

  /// Whether this handle has put a start into a transaction. The start may still be on its way.
  private volatile boolean expectsStart;

  WorkflowHandle(WorkflowType<I, R> type, ActorSystem system, String name) {
    this.type = type;
    this.system = system;
    this.name = name;
    this.codecs = new Codecs(Storage.of(system), type.actors());
  }

  /// {@return the name of the workflow}
  public String name() {
    return name;
  }

  /// Starts the workflow, unless it was started with an equal input. Does not wait for its end.
  ///
  /// @param input the input
  /// @return this handle
  /// @throws IllegalArgumentException if the input or the type of the result cannot be stored
  /// @throws IllegalStateException if the workflow was started with another input. Its cause is a
  ///   [ReusedIdException]
  public WorkflowHandle<I, R> start(I input) {
    Optional<String> refusal = tryStart(input, Optional.empty());
    if (refusal.isPresent()) {
      throw new IllegalStateException(refusal.get(), new ReusedIdException(refusal.get()));
    }
    return this;
  }

  /// Starts the workflow within a transaction of the program: after the commit, and never after a
  /// rollback. The workflow exists shortly after the commit. If it has another input, the log has
  /// an error.
  ///
  /// @param connection as for [Transactions#send], which also names the exceptions
  /// @param input the input
  /// @return this handle
  public WorkflowHandle<I, R> start(Connection connection, I input) {
    Transactions transactions = codecs.storage().transactions();
    Encoded encoded =
        encodedInput(
            input,
            () -> {
              var _ = transactions.codec(type.actors(), type.result());
              return Codecs.checked(
                  type.input().name(),
                  transactions.codec(type.actors(), type.input()).write(input));
            });
    transactions.send(
        connection, type.keepers(), name, new Command.Launch(encoded, Optional.empty()));
    expectsStart = true;
    return this;
  }

  /// Gives the workflow a message, which waits until the function [receives][Workflow#receive] it.
  ///
  /// @param id names the message, with 1 to 255 characters. The workflow ignores a second message
  ///   with the same id
  /// @param message an object of one of the classes of [WorkflowType#withMessages]
  /// @throws IllegalArgumentException if the message has another class, or cannot be stored
  /// @throws IllegalStateException if the workflow was not started, has ended, has [closed its
  ///   inbox][Workflow#tryCloseInbox()], or has a full journal
  public void deliver(String id, Object message) {
    String _ = Call.checked("The id of a message", Objects.requireNonNull(id, "id"));
    Class<?> declared = type.classOf(Objects.requireNonNull(message, "message"));
    var deliver = new Command.Deliver(id, declared.getSimpleName(), encoded(declared, message));
    require(ask(deliver, "the message \"" + id + "\"").refusal());
  }

  <M> Encoded encoded(Class<M> declared, Object message) {
    return codecs.write(ValueType.of(declared), Codecs.boxed(declared).cast(message));
  }

  /// Cancels the workflow: its present wait or next step throws a [WorkflowCancelledException]. A
  /// running step finishes first. Does nothing if the workflow has ended. [#cancel(Duration)] also
  /// says what has become of the cancellation.
  ///
  /// A stuck workflow runs its undos if its code still makes the calls of its journal. A queued
  /// workflow that has not begun ends at once.
  ///
  /// @throws IllegalStateException if the workflow was not started, or has passed its [point of no
  ///   return][Workflow#pivot], or a child has refused an earlier cancellation
  public void cancel() {
    require(ask(new Command.Cancel(), "the cancellation").refusal());
  }

  /// As [#cancel()], and waits for the end of the workflow. A repeated call gives the present
  /// answer.
  ///
  /// @param timeout the longest wait for the end; zero for no wait
  /// @return what has become of the cancellation
  /// @throws IllegalStateException if the workflow was not started
  public Cancellation cancel(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    Optional<String> refusal = ask(new Command.Cancel(), "the cancellation").refusal();
    if (refusal.isPresent() && status().phase() == WorkflowStatus.Phase.NOT_STARTED) {
      require(refusal);
    }
    if (refusal.isEmpty() && timeout.isPositive()) {
      try {
        End _ = awaitEnd(timeout);
      } catch (AskTimeoutException _) {
        // the answer says where the workflow stands
      }
    }
    return ask(new Command.ShowCancellation(), "the cancellation");
  }

  /// Skips the undo at which the workflow is stuck, so that its other undos run. Call this when the
  /// work of the undo is done by hand, or is not needed. The journal and the final status name the
  /// skipped undo. A repeated call does nothing, unless the workflow is stuck at a further undo
  /// with this name.
  ///
  /// @param undo the name of the undo
  /// @throws IllegalStateException if the workflow is not stuck at an undo with this name
  public void skipUndo(String undo) {
    String _ = Call.checked("The name of an undo", Objects.requireNonNull(undo, "undo"));
    require(ask(new Command.SkipUndo(undo, UUID.randomUUID().toString()), "the skip").refusal());
  }

  /// Lets a stuck workflow try again now. A step that waits for help, or for its next attempt,
  /// makes one attempt. Does nothing if no step has failed.
  ///
  /// @throws IllegalStateException if the workflow was not started, or has ended
  public void retry() {
    require(ask(new Command.RetryNow(), "the retry").refusal());
  }

  /// Runs the workflow again from its beginning, with its input, its messages and its
  /// [id][Workflow#id()]. Its journal is replaced. A step keeps its idempotency key, unless it was
  /// undone or refused. After a timeout, look at the [#status()] before you repeat the call.
  ///
  /// @throws IllegalStateException if the workflow runs, is done, was forked, has passed its point
  ///   of no return, or has not finished its undos. Also if Talma cannot know whether the effect of
  ///   a step stands: the message names these steps, for [#restart(Set, Set)]
  public void restart() {
    require(ask(new Command.RestartNow(UUID.randomUUID().toString()), "the restart").refusal());
  }

  /// As [#restart()], with what you know of the steps. A name means all steps with this name, and
  /// an idempotency key means one step.
  ///
  /// @param undone the steps whose effects were taken back; they get new keys
  /// @param standing the steps whose effects stand; they keep their keys
  /// @throws IllegalStateException as for [#restart()], and if a name means no step
  public void restart(Set<String> undone, Set<String> standing) {
    rerun(Optional.empty(), undone, standing, "the restart");
  }

  private void rerun(
      Optional<Command.ForkAs> fork, Set<String> undone, Set<String> standing, String what) {
    String id = UUID.randomUUID().toString();
    require(ask(new Command.Rerun(id, fork, undone, standing, false), what).refusal());
  }

  /// Lets a new workflow go on in the place of this one. It keeps the results before a step, and
  /// runs the rest again, with the keys of a [#restart()]. If this workflow is open, it is
  /// abandoned, and its starter and parents get the end of the fork.
  ///
  /// @param fork the name of the new workflow
  /// @param step the last step or wait with this name runs again. `#7` means the entry with this
  ///   number
  /// @return the new workflow
  /// @throws IllegalStateException if there is no such step, the name is taken, a kept step was
  ///   undone, or the step is before the point of no return. Also if this workflow runs, has
  ///   another fork, or has not finished its undos, and if Talma cannot know whether the effect of a
  ///   step stands
  public WorkflowHandle<I, R> fork(String fork, String step) {
    WorkflowHandle<I, R> other = type.on(system, fork);
    require(
        ask(new Command.ForkAs(fork, Objects.requireNonNull(step, "step")), "the fork").refusal());
    return other;
  }

  /// As [#fork(String, String)], with what you know of the steps.
  ///
  /// @param fork the name of the new workflow
  /// @param step the first step that runs again
  /// @param undone as for [#restart(Set, Set)]
  /// @param standing as for [#restart(Set, Set)]
  /// @return the new workflow
  public WorkflowHandle<I, R> fork(
      String fork, String step, Set<String> undone, Set<String> standing) {
    WorkflowHandle<I, R> other = type.on(system, fork);
    var request = new Command.ForkAs(fork, Objects.requireNonNull(step, "step"));
    rerun(Optional.of(request), undone, standing, "the fork");
    return other;
  }

  /// {@return the last failure of a step or undo that waits for help or for its next attempt; empty
  /// if there is none}
  public Optional<StepFailedException> cause() {
    return ask(new Command.ShowCause(), "its status")
        .map(it -> new StepFailedException(it.toCall(), it.failure().orElseThrow()));
  }

  /// {@return the last stored [progress][Workflow#progress], also after the end; empty if there is
  /// none}
  ///
  /// @param declared the class of [WorkflowType#withProgress]
  /// @param <P> the type of the progress
  /// @throws IllegalArgumentException if the type has no such progress
  public <P> Optional<P> progress(Class<P> declared) {
    ValueType<?> stored = ValueType.of(type.progressClass(declared));
    return ask(new Command.ShowValue(Optional.empty()), "its progress")
        .map(it -> Codecs.boxed(declared).cast(codecs.read(stored, it)));
  }

  /// Ends the workflow at once, even if it is stuck. A running step is interrupted, and no further
  /// undo runs. The status names the steps that stand. Does nothing if the workflow has ended.
  ///
  /// @throws IllegalStateException if the workflow was not started
  public void abandon() {
    require(ask(new Command.Abandon(), "its end").refusal());
  }

  /// {@return where the workflow stands} A slow step does not delay the answer, also during a move.
  public WorkflowStatus status() {
    return ask(new Command.Show(), "its status");
  }

  /// Waits for the end of the workflow. If this handle has [started][#start(Connection, Object)] it
  /// within a transaction, this method also waits for that start. If a [fork][#fork] has taken the
  /// place of the open workflow, the end is that of the fork.
  ///
  /// @param timeout the longest wait; positive
  /// @return the result
  /// @throws WorkflowFailedException if the workflow has failed, or was cancelled or abandoned
  /// @throws IllegalStateException if the workflow was not started
  /// @throws AskTimeoutException if the workflow has not ended in time; it goes on
  public R result(Duration timeout) {
    End end;
    try {
      end = awaitEnd(timeout);
    } catch (AskTimeoutException late) {
      throw timedOut("has not ended within " + timeout + "; it goes on. See its status()", late);
    }
    if (end.result().isPresent()) {
      return codecs.read(type.result(), end.result().get());
    }
    throw end.status().phase().isEnded()
        ? new WorkflowFailedException(end.explain(this))
        : new IllegalStateException(end.explain(this));
  }

  /// A fork abandons its origin, which passes each later question on. So an abandoned end counts
  /// only when it has come twice.
  private End awaitEnd(Duration timeout) {
    long begin = System.nanoTime();
    Duration left = timeout;
    Optional<End> former = Optional.empty();
    while (true) {
      End end = ask(new Command.AwaitEnd(), left);
      left = timeout.minusNanos(System.nanoTime() - begin).minus(PAUSE);
      WorkflowStatus.Phase phase = end.status().phase();
      if (phase == WorkflowStatus.Phase.ABANDONED && !former.equals(Optional.of(end))) {
        former = Optional.of(end);
        left = left.isPositive() ? left : timeout;
      } else if (expectsStart && phase == WorkflowStatus.Phase.NOT_STARTED && left.isPositive()) {
        LockSupport.parkNanos(PAUSE.toNanos()); // an interrupt ends the next ask
      } else {
        return end;
      }
    }
  }

  /// {@return the name of the type and the name of the workflow, with a colon between them}
  @Override
  public String toString() {
    return type.name() + ":" + PlainText.of(name);
  }

  private static void require(Optional<String> refusal) {
    if (refusal.isPresent()) {
      throw new IllegalStateException(refusal.get());
    }
  }

  <T> T ask(Request<Command, T> request, String what) {
    try {
      return ask(request, system.settings().askTimeout());
    } catch (AskTimeoutException late) {
      throw timedOut(
          "has not confirmed " + what + " in time. Check the store, and repeat the call", late);
    }
  }

  private AskTimeoutException timedOut(String text, AskTimeoutException cause) {
    var explained = new AskTimeoutException("The workflow " + this + " " + text);
    explained.addSuppressed(cause);
    return explained;
  }

  /// Repeats the request if the workflow's actor has ended before its reply.
  private <T> T ask(Request<Command, T> request, Duration timeout) {
    long begin = System.nanoTime();
    Duration left = timeout;
    while (true) {
      try {
        return actor().ask(request, left);
      } catch (AskException failure) {
        left = timeout.minusNanos(System.nanoTime() - begin).minus(PAUSE);
        if (!isWorthAnotherTry(failure) || !left.isPositive() || codecs.storage().isClosing()) {
          throw failure;
        }
        LockSupport.parkNanos(PAUSE.toNanos()); // an interrupt ends the next ask
      }
    }
  }

  private static boolean isWorthAnotherTry(AskException failure) {
    return switch (failure) {
      case NodeLostException _ -> true;
      case TargetStoppedException stopped -> !(stopped.reason() instanceof ExitReason.Crashed);
      case NoProcessException none -> !(none.reason() instanceof ExitReason.Crashed);
      default -> false;
    };
  }

  // --- for the keeper and the runner

  WorkflowType<I, R> type() {
    return type;
  }

  ActorSystem system() {
    return system;
  }

  Codecs codecs() {
    return codecs;
  }

  ActorId id() {
    return new ActorId(type.name(), name);
  }

  /// A handle keeps no reference, because a reference keeps its last actor in memory.
  ActorRef<Command> actor() {
    return system.actor(type.keepers(), name);
  }

  /// {@return the actor of another workflow}
  ///
  /// @param workflow the text of its handle
  @SuppressWarnings("unchecked") // all workflows have this protocol
  ActorRef<Command> actorOf(String workflow) {
    String[] parts = workflow.split(":", 2);
    return (ActorRef<Command>) codecs.storage().references().refer(new ActorId(parts[0], parts[1]));
  }

  /// {@return the refusal}
  ///
  /// @param id see [Command.Start#id()]
  Optional<String> tryStart(I input, Optional<String> id) {
    return ask(new Command.Start(encodedInput(input), id), "its start").refusal();
  }

  Encoded encodedInput(I input) {
    return encodedInput(
        input,
        () -> {
          var _ = codecs.of(type.result()); // before the workflow has an effect
          return codecs.write(type.input(), input);
        });
  }

  private Encoded encodedInput(I input, Supplier<Encoded> encode) {
    Objects.requireNonNull(input, "input");
    try {
      return encode.get();
    } catch (IllegalArgumentException unstorable) {
      throw new IllegalArgumentException(
          "The workflow " + this + " was not started. " + unstorable.getMessage(), unstorable);
    }
  }

  /// Equal inputs can have different texts, for example by the order of a set.
  boolean isSameInput(Encoded first, Encoded second) {
    try {
      return first.equals(second)
          || Objects.deepEquals(
              codecs.read(type.input(), first), codecs.read(type.input(), second));
    } catch (UnreadableStateException _) {
      return false;
    }
  }

  void tell(Recipient recipient, End end) {
    recipient.tell(codecs, type, name, end);
  }

  /// Makes a dead letter of an unread message; of its JSON if the classes cannot read it.
  void discard(Entry message) {
    Object letter = message.value().json();
    Optional<Class<?>> declared = type.messageClass(message.messageClass());
    try {
      if (declared.isPresent()) {
        letter = codecs.read(ValueType.of(declared.get()), message.value());
      }
    } catch (UnreadableStateException | IllegalArgumentException _) {
      // the text stands for the message
    }
    system.<Object>via(toString(), Optional::empty).send(letter);
  }
}

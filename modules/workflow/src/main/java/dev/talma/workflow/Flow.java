package dev.talma.workflow;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Request;
import dev.talma.durable.OwnTransaction;
import dev.talma.durable.Translator;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.sql.DataSource;

/// The calls of one run of the function. Each call takes its result from the [Replay], or gets one
/// and adds it to the journal. Either way, the function sees the result as it is stored.
///
/// *Threading*: the runner.
final class Flow implements Workflow {
  private static final Retry UNDO =
      Retry.forever().withDelays(Backoff.between(Duration.ofSeconds(1), Duration.ofMinutes(5)));

  private final Thread thread = Thread.currentThread();
  private final WorkflowHandle<?, ?> self;
  private final String id;
  private final Replay replay;
  private final Link link;
  private final Codecs codecs;
  private final Attempts attempts;
  private final Deque<Undo> undos = new ArrayDeque<>();

  /// Whether the function has got its cancellation, or has ended.
  private boolean ignoresCancel;

  private record Undo(String name, Action code) {}

  Flow(WorkflowHandle<?, ?> self, String id, Replay replay, Link link, Instruments instruments) {
    this.self = self;
    this.id = id;
    this.replay = replay;
    this.link = link;
    this.codecs = self.codecs();
    this.attempts = new Attempts(this, self.type(), link, instruments);
  }

  @Override
  public String name() {
    return self.name();
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public ActorSystem system() {
    return self.system();
  }

  // --- steps

  @Override
  public <T> T step(String name, ValueType<T> type, Retry retry, Step<T> code) {
    Objects.requireNonNull(retry, "retry");
    Objects.requireNonNull(code, "code");
    Call call = named(Kind.STEP, name);
    ValueCodec<T> _ = link.converted(() -> codecs.of(type)); // before the step has an effect
    Encoded result =
        resultOf(call, () -> attempt(call, retry, code, value -> codecs.write(type, value)));
    if (result.is(Encoded.NOTHING)) {
      throw mismatch("the " + call + " without a result", "one with a " + type);
    }
    return link.converted(() -> codecs.read(type, result));
  }

  @Override
  public <T> T transaction(
      String name, Class<T> type, Retry retry, DataSource source, OwnTransaction.Work<T> code) {
    Objects.requireNonNull(source, "source");
    Objects.requireNonNull(code, "code");
    ValueType<T> result = ValueType.of(type);
    return step(name, result, retry, key -> SqlSteps.once(source, key, codecs.of(result), code));
  }

  @Override
  public void run(String name, Retry retry, Action code) {
    Objects.requireNonNull(retry, "retry");
    perform(named(Kind.STEP, name), retry, Objects.requireNonNull(code, "code"));
  }

  private void perform(Call call, Retry retry, Action code) {
    Step<Encoded> step =
        key -> {
          code.run(key);
          return Encoded.NOTHING;
        };
    Encoded _ = resultOf(call, () -> attempt(call, retry, step, nothing -> nothing));
  }

  @Override
  @SuppressWarnings("unchecked") // the request determines the type of the reply
  public <M, R> R ask(String name, ActorType<M> type, String actor, Request<M, R> request) {
    Objects.requireNonNull(request, "request");
    Call call = named(Kind.ASK, name);
    Translator replies = link.converted(() -> translatorOf(type, actor));
    List<String> names = replies.namesOf(request);
    Encoded reply =
        resultOf(
            call,
            () ->
                attempt(
                    call,
                    Retry.standard(),
                    key -> system().actor(type, actor).askOnce(key, request),
                    value -> Codecs.checked(names.getFirst(), replies.writeReply(request, value))));
    if (!names.contains(reply.type())) {
      throw mismatch("the " + call + " with a " + reply.type(), "a " + names.getFirst());
    }
    return (R) link.converted(() -> replies.readReply(request, reply.json()));
  }

  private Translator translatorOf(ActorType<?> type, String actor) {
    try {
      return codecs.storage().translator(type.name());
    } catch (IllegalStateException unknown) {
      var _ = system().actor(type, actor); // tells the system of the type
      return codecs.storage().translator(type.name());
    }
  }

  @Override
  public <I> void start(WorkflowType<I, ?> type, String name, I input) {
    WorkflowHandle<I, ?> other = type.on(system(), name);
    perform(
        call(Kind.START, other.id().toString()),
        Retry.standard(),
        _ ->
            other
                .tryStart(input)
                .ifPresent(
                    refusal -> {
                      throw new WorkflowFailedException(refusal);
                    }));
  }

  private <T> Encoded attempt(Call call, Retry retry, Step<T> code, Function<T, Encoded> encode) {
    Pending pending = pending(call, Optional.empty());
    while (true) {
      link.flush();
      if (isCancelDue()) {
        return Encoded.CANCELLED;
      }
      if (pending.attempts() >= retry.attempts()) {
        return failed(pending.failure().orElseThrow());
      }
      if (pending.failure().isPresent() && !pending.isDue(attempts.now())) {
        link.await(new Report.Waiting(pending, Optional.empty()));
        continue;
      }
      switch (attempts.make(pending, retry, code)) {
        case Attempts.Result.Returned<T>(T value) -> {
          return link.converted(() -> encode.apply(value));
        }
        case Attempts.Result.Failed<T>(Pending next) -> pending = next;
      }
      if (pending.attempts() >= retry.attempts()) { // even if the workflow was cancelled meanwhile
        return failed(pending.failure().orElseThrow());
      }
      link.await(new Report.Waiting(pending, Optional.empty())); // stores the attempt
    }
  }

  private Encoded failed(Failure failure) {
    return link.converted(() -> codecs.write(failure));
  }

  // --- waits

  @Override
  public void sleep(String name, Duration time) {
    Encoded _ = waitFor(named(Kind.SLEEP, name), Optional.of(time), Optional.empty(), _ -> false);
  }

  @Override
  public <M> Optional<M> receive(Class<M> type, Duration timeout) {
    return receive(type, Optional.of(timeout));
  }

  @Override
  public <M> M receive(Class<M> type) {
    return receive(type, Optional.empty())
        .orElseThrow(
            () -> mismatch("a timeout for " + type.getSimpleName(), "a wait without a timeout"));
  }

  private <M> Optional<M> receive(Class<M> type, Optional<Duration> timeout) {
    Call call = call(Kind.RECEIVE, type.getSimpleName());
    if (!self.type().messageClass(call.name()).equals(Optional.of(type))) {
      throw link.fault(
          new IllegalArgumentException(
              "It receives " + type.getName() + ", which withMessages does not name"));
    }
    Encoded result =
        waitFor(call, timeout, Optional.empty(), _ -> link.inbox.peek(call.name()).isPresent());
    if (result.is(Encoded.TIMED_OUT)) {
      return Optional.empty();
    }
    Encoded message = link.inbox.take(call.name());
    return Optional.of(link.converted(() -> codecs.read(ValueType.of(type), message)));
  }

  @Override
  public <R> R await(WorkflowType<?, R> type, String name) {
    WorkflowHandle<?, R> other = type.on(system(), name);
    Call call = call(Kind.AWAIT, other.id().toString());
    if (call.name().equals(self.id().toString())) {
      throw link.fault(new IllegalArgumentException("It awaits itself, and would wait for ever"));
    }
    var _ = link.converted(() -> translatorOf(type.actors(), name)); // the keeper sends to it
    Function<String, Optional<Encoded>> ends =
        key -> link.inbox.end(key).or(() -> link.inbox.end(Recipient.Parent.keyOfStart(id, call)));
    Encoded _ =
        waitFor(call, Optional.empty(), Optional.of(other), key -> ends.apply(key).isPresent());
    Encoded end = successful(call, ends.apply(replay.keyOf(call)).orElseThrow());
    return link.converted(() -> other.codecs().read(type.result(), end));
  }

  /// @param hasArrived takes the key of the call
  private Encoded waitFor(
      Call call,
      Optional<Duration> timeout,
      Optional<WorkflowHandle<?, ?>> awaited,
      Predicate<String> hasArrived) {
    if (timeout.filter(Duration::isNegative).isPresent()) {
      throw new IllegalArgumentException("The " + call + " has the negative time " + timeout.get());
    }
    return resultOf(
        call,
        () -> {
          Pending pending = pending(call, timeout.map(attempts::after));
          Optional<Encoded> known = outcome(pending, hasArrived);
          while (known.isEmpty()) {
            link.await(new Report.Waiting(pending, awaited));
            known = outcome(pending, hasArrived);
          }
          link.flush(); // brings the messages and the cancellation that came during the last step
          return outcome(pending, hasArrived).orElse(known.get());
        });
  }

  private Optional<Encoded> outcome(Pending pending, Predicate<String> hasArrived) {
    if (isCancelDue()) {
      return Optional.of(Encoded.CANCELLED);
    }
    if (hasArrived.test(pending.key())) {
      return Optional.of(Encoded.NOTHING);
    }
    return Optional.of(Encoded.TIMED_OUT).filter(_ -> pending.isDue(attempts.now()));
  }

  private Pending pending(Call call, Optional<Instant> until) {
    return replay.takePending().orElseGet(() -> Pending.of(call, replay.keyOf(call), until));
  }

  private boolean isCancelDue() {
    return link.isCancelled() && !ignoresCancel;
  }

  // --- undos and changes

  @Override
  public void undo(String name, Action code) {
    Objects.requireNonNull(code, "code");
    Encoded _ = resultOf(named(Kind.ADD_UNDO, name), () -> Encoded.NOTHING);
    undos.push(new Undo(name, code));
  }

  @Override
  public boolean changed(String name) {
    Call call = named(Kind.CHANGED, name);
    if (replay.hasPassedWithout(call)) {
      return false;
    }
    Encoded _ = resultOf(call, () -> Encoded.NOTHING);
    return true;
  }

  /// Called when the function has thrown an exception that ends the workflow. Runs the undos.
  End fail(Phase phase, Failure why) {
    ignoresCancel = true;
    Encoded stored = stored(call(Kind.THROW, phase.name()), () -> failed(why));
    for (Undo undo : undos) {
      perform(call(Kind.UNDO, undo.name), UNDO, undo.code);
    }
    return End.without(phase, link.converted(() -> codecs.failure(stored)).message());
  }

  // --- the journal

  private Call named(Kind kind, String name) {
    return call(kind, Call.checked("The name of a step", Objects.requireNonNull(name, "name")));
  }

  /// Checks that the function may make a call now.
  private Call call(Kind kind, String name) {
    Call call = new Call(kind, name);
    if (Thread.currentThread() != thread) {
      var foreign =
          new IllegalStateException(
              "The %s of the workflow %s is called by another thread than that of its function. For parallel work, start other workflows"
                  .formatted(call, self));
      Link.Unwind _ = link.fault(foreign);
      throw foreign;
    }
    link.requireLive();
    Optional<Call> outer = link.run.step;
    if (outer.isPresent()) {
      throw link.fault(
          new IllegalStateException(
              "The %s is called inside the %s. Steps cannot be nested: call it before or after"
                  .formatted(call, outer.get())));
    }
    return call;
  }

  /// {@return the value of a call} Throws its stored failure or cancellation.
  private Encoded resultOf(Call call, Supplier<Encoded> live) {
    return successful(call, stored(call, live));
  }

  private Encoded stored(Call call, Supplier<Encoded> live) {
    Optional<Encoded> replayed = link.converted(() -> replay.next(call));
    if (replayed.isPresent()) {
      return replayed.get();
    }
    boolean isEnding = call.kind() == Kind.THROW || call.kind() == Kind.UNDO || isCancelDue();
    if (link.size() >= self.type().maxEntries() && !isEnding) {
      throw link.fault(new IllegalStateException(self.type().journalIsFull(self)));
    }
    Encoded result = live.get();
    link.add(new Entry(call, result));
    return result;
  }

  private Encoded successful(Call call, Encoded result) {
    if (result.is(Encoded.CANCELLED)) {
      ignoresCancel = true;
      throw new WorkflowCancelledException(call);
    }
    if (result.type().equals(Encoded.FAILED)) {
      throw new StepFailedException(call, link.converted(() -> codecs.failure(result)));
    }
    return result;
  }

  private Link.Unwind mismatch(String journal, String code) {
    return link.fault(new Replay.MismatchException(journal, code));
  }
}

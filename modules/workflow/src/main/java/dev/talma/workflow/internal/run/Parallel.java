package dev.talma.workflow.internal.run;

import dev.talma.Done;
import dev.talma.workflow.Promise;
import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Inbox;
import dev.talma.workflow.internal.model.JoinCondition;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Report;
import dev.talma.workflow.internal.model.RunNews;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The promises of one execution of the function. The workflow's actor runs the parallel steps.
///
/// The function learns that a promise has ended only through a stored wait. So each replay takes
/// the same way, although it finds more results in its [Inbox].
///
/// *Threading*: the runner.
final class Parallel {
  // The outcomes of a wait that name no promise.
  static final int ALL_ENDED = -1;
  static final int OVERDUE = -2;

  /// What ends a wait.
  enum Join {
    ANY,
    ALL,
    ALL_OR_FAILURE
  }

  private final Calls calls;
  private final RunContext context;
  private final Waits waits;
  final List<Task<?>> steps = new ArrayList<>();
  final List<Task<?>> children = new ArrayList<>();
  private final Map<String, Task<?>> lastChildren = new HashMap<>();

  /// The children of the wait that has begun last, until it has an outcome.
  private List<Children.Child> awaited = List.of();

  Parallel(Calls calls, Waits waits) {
    this.calls = calls;
    this.context = calls.context;
    this.waits = waits;
  }

  abstract class Base<T> implements Promise<T> {
    final Parallel owner = Parallel.this;
    final String name;

    /// Whether a stored wait has shown the end to the function.
    boolean isResolved;

    /// Whether the function has waited for this promise, or has cancelled it.
    boolean isHeeded;

    /// Whether an `all` with this promise has failed.
    boolean isOfFailedAll;

    Optional<Children.Child> child = Optional.empty();

    Base(String name) {
      this.name = name;
    }

    /// {@return the place of its end in the order of arrival; empty if it has not ended}
    abstract Optional<Inbox.Place> place();

    abstract T result();

    boolean hasFailed() {
      return false;
    }

    Optional<Instant> deadline() {
      return Optional.empty();
    }

    boolean isMessage() {
      return false;
    }

    void resolve() {
      isResolved = true;
    }

    @Override
    public final T get() {
      return (isResolved ? this : any(List.<Base<T>>of(this))).result();
    }

    @Override
    public void cancel() {}
  }

  /// A parallel step or a child.
  final class Task<T> extends Base<T> {
    private final Call call;
    final String target;
    private final String end;
    private final Function<Encoded, T> decode;
    boolean isInterruptible;

    /// Whether the function has cancelled it before a wait has shown its end.
    boolean isCancelled;

    /// Present if it has a tied undo.
    Optional<FailedCalls.Tied> tied = Optional.empty();

    /// A parallel step may read a result that the function has waited for, but not the inbox.
    private Encoded value = Encoded.NOTHING;

    private volatile Optional<T> decoded = Optional.empty();

    /// @param target its name in a cancellation
    /// @param end the name of the entry with its result
    Task(Call call, String target, String end, Function<Encoded, T> decode) {
      super(call.name());
      this.call = call;
      this.target = target;
      this.end = end;
      this.decode = decode;
      if (context.isDry()) { // the function may read a stored result only after its present place
        Optional<T> _ = context.inbox().end(end).filter(it -> !it.isMark()).map(decode);
      }
    }

    @Override
    Optional<Inbox.Place> place() {
      return context.inbox().placeOfEnd(end);
    }

    @Override
    boolean hasFailed() {
      return context.inbox().end(end).filter(it -> it.isMark() || isGivenUp()).isPresent();
    }

    /// The undo of a cancelled call will run, so the function must not use its result (law 1).
    boolean isGivenUp() {
      return calls.isStrict && tied.filter(it -> it.isCancelled).isPresent();
    }

    @Override
    void resolve() {
      super.resolve();
      value =
          context
              .inbox()
              .end(end)
              .orElseThrow(
                  () -> calls.mismatch("a wait for other promises", "one for the " + call));
      if (call.kind() == Kind.AWAIT) {
        waits.finished(call);
        child.ifPresent(Children.Child::seen);
        tied.filter(_ -> !calls.isEnding).ifPresent(FailedCalls.Tied::seen);
      }
    }

    @Override
    T result() {
      if (value.is(Encoded.CANCELLED) || (isGivenUp() && !value.isMark())) {
        throw ApiAccess.get().failed(call, Failure.of("it was cancelled"));
      }
      T result = decoded.orElseGet(() -> decode.apply(calls.successful(call, value)));
      decoded = Optional.of(result);
      tied.ifPresent(
          it -> it.isCancelled = false); // the function uses the result, so the call stands
      return result;
    }

    @Override
    public void cancel() {
      cancel(true);
    }

    void cancel(boolean interrupts) {
      calls.requireOwnThread(new Call(Kind.CANCEL, target));
      isHeeded = true;
      if (!isResolved) {
        Encoded _ = calls.stored(calls.call(Kind.CANCEL, target), () -> Encoded.plain(interrupts));
        isCancelled |= !calls.isEnding;
        tied.filter(_ -> !calls.isEnding).ifPresent(it -> it.isCancelled = true);
      }
    }
  }

  /// A parallel step that the function has started.
  ///
  /// @param label the name of the step's end in the journal
  /// @param end empty while the step is open
  /// @param isDiscarded whether the step may have had an effect, although it has failed, or the
  ///   function has cancelled it without using its result
  record Started<T>(
      Promise<T> promise,
      String label,
      Supplier<Optional<Encoded>> end,
      BooleanSupplier isDiscarded) {}

  /// Says that the call behind a promise has a tied undo.
  void tie(Promise<?> promise, FailedCalls.Tied call) {
    var task = (Task<?>) promise;
    task.tied = Optional.of(call);
    call.child = task.child;
  }

  <T> Started<T> step(
      Call call, boolean isInterruptible, RunNews.StepCode code, Function<Encoded, T> decode) {
    // A step that an earlier run has begun needs its undo, so it is cancelled after its start.
    boolean isNew = !context.lineage.effects().containsKey(calls.replay.nextKeyOf(call));
    Encoded _ =
        calls.resultOf(
            call, () -> (isNew && calls.isCancelDue()) ? Encoded.CANCELLED : Encoded.NOTHING);
    String label = Branch.label(steps.size() + 1, call.name());
    var task = new Task<>(call, label, label, decode);
    task.isInterruptible = isInterruptible;
    steps.add(task);
    if (task.place().isEmpty()) {
      context.offer(steps.size(), code);
    }
    Supplier<Optional<Encoded>> end = () -> context.inbox().end(label);
    return new Started<>(
        task,
        label,
        end,
        () ->
            end.get().filter(Encoded::mayHaveHadEffect).isPresent()
                && (task.hasFailed() || (task.isCancelled && task.decoded.isEmpty())));
  }

  /// @param call the wait for a workflow that the function has just started
  <R> Promise<R> child(Call call, Children.Child child, Function<Encoded, R> decode) {
    var task = new Task<>(call, call.name(), child.key, decode);
    task.child = Optional.of(child);
    children.add(task);
    lastChildren.put(call.name(), task);
    return task;
  }

  /// @param isGivenUp whether the undo of the child runs because its promise was cancelled
  record StartedChild(Promise<?> promise, boolean isCompensated, boolean isGivenUp) {}

  /// {@return the last child with this type and name that the function has started}
  Optional<StartedChild> lastChild(String workflow) {
    return Optional.ofNullable(lastChildren.get(workflow))
        .map(it -> new StartedChild(it, it.tied.isPresent(), it.isGivenUp()));
  }

  <M> Promise<M> message(Class<M> type) {
    return new Base<>(waits.receiveCall(type).name()) {
      private Optional<M> message = Optional.empty();
      private Optional<Inbox.Place> taken = Optional.empty();

      @Override
      Optional<Inbox.Place> place() {
        return taken.or(() -> context.inbox().placeOfMessage(name));
      }

      @Override
      void resolve() {
        Optional<Inbox.Place> next = place();
        message = waits.receive(type, Optional.empty());
        taken = next.or(() -> Optional.of(new Inbox.Place(0, 0)));
        super.resolve();
      }

      @Override
      boolean isMessage() {
        return true;
      }

      @Override
      M result() {
        return message.orElseThrow();
      }
    };
  }

  Promise<Done> timer(String name, Instant end) {
    return new Base<>(name) {
      @Override
      Optional<Inbox.Place> place() {
        return Optional.of(new Inbox.Place(end.toEpochMilli(), Integer.MAX_VALUE))
            .filter(_ -> isResolved || !end.isAfter(calls.time.now()));
      }

      @Override
      Optional<Instant> deadline() {
        return Optional.of(end).filter(_ -> place().isEmpty());
      }

      @Override
      Done result() {
        return Done.DONE;
      }
    };
  }

  // --- waits

  <P extends Promise<?>> P any(List<P> promises) {
    List<Base<?>> all =
        calls.argument(
            () -> {
              if (promises.isEmpty()) {
                throw new IllegalArgumentException(
                    "flow.any has got no promise, and would wait for ever");
              }
              return own(promises);
            });
    int winner = join(all, Join.ANY, () -> first(all, _ -> true));
    resolve(List.of(all.get(winner)));
    return promises.get(winner);
  }

  <T> List<T> all(List<? extends Promise<? extends T>> promises) {
    List<Base<?>> all = calls.argument(() -> own(promises));
    int failed =
        all.isEmpty()
            ? ALL_ENDED
            : join(
                all,
                Join.ALL_OR_FAILURE,
                () -> first(all, Base::hasFailed).or(() -> allEnded(all)));
    if (failed >= 0) {
      all.forEach(it -> it.isOfFailedAll = true);
      resolve(List.of(all.get(failed)));
      Object _ = all.get(failed).result(); // throws its failure
    }
    resolve(all);
    return promises.stream().<T>map(Promise::get).toList();
  }

  private List<Base<?>> own(List<? extends Promise<?>> promises) {
    List<Base<?>> all = new ArrayList<>();
    for (Promise<?> each : promises) {
      if (!(each instanceof Base<?> own) || own.owner != this) {
        throw new IllegalArgumentException(
            "A promise is null, or belongs to another workflow or replay. Keep promises in local variables");
      }
      calls.requireOwnThread(new Call(Kind.JOIN, own.name));
      own.isHeeded = true;
      all.add(own);
    }
    return all;
  }

  static void resolve(List<? extends Base<?>> promises) {
    for (Base<?> each : promises) {
      if (!each.isResolved) {
        each.resolve();
      }
    }
  }

  private static Optional<Integer> first(List<Base<?>> promises, Predicate<Base<?>> counts) {
    return IntStream.range(0, promises.size())
        .boxed()
        .filter(i -> counts.test(promises.get(i)) && promises.get(i).place().isPresent())
        .min(Comparator.comparing(i -> promises.get(i).place().orElseThrow(), Inbox.Place.ORDER));
  }

  static Optional<Integer> allEnded(List<? extends Base<?>> promises) {
    return Optional.of(ALL_ENDED)
        .filter(_ -> promises.stream().allMatch(it -> it.place().isPresent()));
  }

  /// {@return the stored outcome of a wait}
  private int join(
      List<? extends Base<?>> promises, Join kind, Supplier<Optional<Integer>> outcome) {
    return join(promises, kind, outcome, () -> true);
  }

  int join(
      List<? extends Base<?>> promises,
      Join kind,
      Supplier<Optional<Integer>> outcome,
      BooleanSupplier isCancellable) {
    Call call = calls.call(Kind.JOIN, joinCall(promises, kind).name());
    markAwaited(promises);
    Encoded stored =
        calls.resultOf(call, () -> await(call, promises, kind, outcome, isCancellable));
    markAwaited(List.of());
    return Integer.parseInt(stored.json());
  }

  static Call joinCall(List<? extends Base<?>> promises, Join kind) {
    return new Call(
        Kind.JOIN,
        Call.nameOfJoin(
            promises.stream().map(it -> it.name).toList(), kind == Join.ANY ? " or " : " and "));
  }

  private void markAwaited(List<? extends Base<?>> promises) {
    if (!calls.isEnding) {
      awaited.forEach(it -> it.isAwaited = false);
      awaited =
          promises.stream()
              .flatMap(it -> it.child.stream())
              .filter(it -> !it.isSeen && !it.isDetached)
              .toList();
      awaited.forEach(it -> it.isAwaited = true);
    }
  }

  private Encoded await(
      Call call,
      List<? extends Base<?>> promises,
      Join kind,
      Supplier<Optional<Integer>> outcome,
      BooleanSupplier isCancellable) {
    Pending pending = calls.pending(call, Optional.empty());
    context.flush();
    while (true) {
      if (!calls.isStrict && calls.isCancelDue() && outcome.get().isEmpty()) {
        cancelAwaited(pending);
      }
      Optional<Instant> until =
          promises.stream().flatMap(it -> it.deadline().stream()).min(Comparator.naturalOrder());
      if (calls.isCancelDue() && isCancellable.getAsBoolean()) {
        return outcome
            .get()
            .filter(it -> hasResultOfChild(promises, it))
            .map(Encoded::plain)
            .orElse(Encoded.CANCELLED);
      }
      Optional<Integer> known = outcome.get();
      if (known.isEmpty()) {
        context.report(
            new Report.Waiting(
                pending.with(until).with(condition(pending, promises, kind)), false));
      } else if (promises.stream().noneMatch(it -> it.isMessage() && it.place().isEmpty())
          || !SqlMessages.fetch(calls, pending)) {
        return Encoded.plain(known.get());
      }
    }
  }

  /// Timers do not count, because their reminder continues the function.
  private JoinCondition condition(Pending wait, List<? extends Base<?>> promises, Join kind) {
    Set<String> ends = new HashSet<>();
    boolean needsMessage = false;
    boolean needsAll = kind != Join.ANY;
    for (Base<?> each : promises) {
      if (each instanceof Task<?> task && task.place().isEmpty()) {
        ends.add(task.end);
        needsAll &= kind == Join.ALL || !task.isGivenUp(); // its result counts as a failure
      }
      needsMessage |= each.isMessage() && each.place().isEmpty();
    }
    return new JoinCondition(
        wait.key(),
        wait.since(),
        context.journal().size() + (needsAll ? ends.size() : 1),
        kind != Join.ALL,
        ends.size() == 1 && !needsMessage ? ends.stream().findFirst() : Optional.empty());
  }

  /// Lets the awaited children finish their running steps, unless the function catches its
  /// cancellation.
  private void cancelAwaited(Pending wait) {
    List<Children.Child> open = awaited.stream().filter(it -> it.end().isEmpty()).toList();
    int place = calls.replay.made();
    if (open.isEmpty() || context.cancelledChildrenAt == place) {
      return;
    }
    if (context.uncaughtAt != place) {
      calls.trial = Optional.of(calls.entry(wait.toCall(), Encoded.CANCELLED));
      Encoded _ = calls.successful(wait.toCall(), Encoded.CANCELLED); // throws the cancellation
    }
    context.cancelledChildrenAt = place;
    context.outsideTransaction(() -> calls.children.awaitResults(open, wait));
  }

  private boolean hasResultOfChild(List<? extends Base<?>> promises, int outcome) {
    return outcome < 0
        ? !awaited.isEmpty()
        : (!promises.get(outcome).hasFailed()
            && promises.get(outcome).child.filter(awaited::contains).isPresent());
  }
}

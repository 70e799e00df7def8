package dev.talma.workflow.internal.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.JournalEntry;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.ExecutionStateParser;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.RunUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Stands for all around one [WorkflowMachine]: its store, its runners, a queue and a limit. An actor
/// starts only for a reason that a real system would have.
final class ModelWorld implements WorkflowTypeRules.Values {
  private static final Command.Deliver MAIL =
      Command.Deliver.of("1", "Mail", Encoded.NOTHING, Optional.empty());

  final List<Call> script;
  final Set<String> waitQueue = new TreeSet<>();
  final Set<String> offers = new HashSet<>();
  Instant now = Instant.EPOCH;

  private final Random random;
  private final WorkflowTypeRules rules;

  /// The actions that a planted fault loses.
  private final Predicate<MachineAction> isLost;

  private final SortedMap<Integer, ModelRun> runs = new TreeMap<>();
  private final List<Command> travelling = new ArrayList<>();
  private Stored stored = new Stored();
  private Optional<WorkflowMachine> actor = Optional.empty();
  private boolean hasFaults = true;

  private static final class Stored {
    Progress state = Progress.NONE;
    final List<Entry> journal = new ArrayList<>();
    final Map<ReminderKind, Instant> reminders = new EnumMap<>(ReminderKind.class);
    boolean hasWork;
    boolean isMarkedAsEnded;

    Stored copy() {
      var copy = new Stored();
      copy.state = state;
      copy.journal.addAll(journal);
      copy.reminders.putAll(reminders);
      copy.hasWork = hasWork;
      copy.isMarkedAsEnded = isMarkedAsEnded;
      return copy;
    }

    void run(MachineAction.OnStore action) {
      switch (action) {
        case MachineAction.Save(Progress next) -> state = next;
        case MachineAction.MarkWork(boolean value) -> hasWork = value;
        case MachineAction.MarkEnded _ -> isMarkedAsEnded = true;
        case MachineAction.Append(Entry entry) ->
            journal.add(Entry.of(new JournalEntry(1, entry.tag(), entry.value().json())));
        case MachineAction.ClearJournal() -> journal.clear();
        case MachineAction.Remind(ReminderKind reminder, Instant due) ->
            reminders.put(reminder, due);
        case MachineAction.CancelReminder(ReminderKind reminder) -> reminders.remove(reminder);
      }
    }
  }

  ModelWorld(long seed, Predicate<MachineAction> isLost) {
    this.random = new Random(seed);
    this.isLost = isLost;
    this.rules =
        new WorkflowTypeRules(
            new ActorId("job", "1"),
            1_000,
            Optional.empty(),
            Duration.ofDays(30),
            Duration.ofSeconds(10),
            this);
    List<Kind> kinds =
        List.of(Kind.STEP, Kind.STEP, Kind.SLEEP, Kind.RECEIVE, Kind.ASYNC, Kind.ASYNC, Kind.JOIN);
    this.script =
        Stream.concat(
                random.ints(random.nextInt(8), 0, kinds.size()).mapToObj(kinds::get),
                Stream.of(Kind.JOIN))
            .map(kind -> new Call(kind, kind == Kind.RECEIVE ? "Mail" : "call " + random.nextInt()))
            .distinct()
            .toList();
  }

  boolean hasFault(int oneIn) {
    return hasFaults && random.nextInt(oneIn) == 0;
  }

  /// Runs the workflow through faults, and then without faults to its end.
  void run() {
    while (stored.state.phase() == Phase.NOT_STARTED) {
      send(
          new MachineEvent.MayBegin(
              new Command.Start(Encoded.NOTHING, Optional.empty(), Optional.empty()),
              "id",
              Map.of()));
    }
    for (int move = 0; stored.state.isOpen(); move++) {
      assertTrue(move < 2_000, () -> "It does not end: " + stored.state);
      hasFaults = move < 150;
      List<Runnable> moves = hasFault(4) ? disturbances() : continuations();
      assertFalse(moves.isEmpty(), () -> "Nothing continues " + stored.state);
      moves.get(random.nextInt(moves.size())).run();
    }
    assertTrue(stored.isMarkedAsEnded);
    assertEquals(Set.of(), stored.reminders.keySet());
    assertFalse(stored.hasWork);
    if (stored.state.phase() == Phase.DONE) {
      assertEquals(
          script,
          stored.journal.stream().map(Entry::call).filter(it -> it.kind().isOfFunction()).toList());
    }
  }

  // --- moves

  private List<Runnable> disturbances() {
    return List.of(
        this::kill,
        this::leave,
        travelling::clear,
        () -> send(new Command.Show()),
        () -> send(new Command.Admit()),
        () -> send(new Command.RetryNow()),
        () -> send(MAIL),
        () -> send(hasFault(8) ? new Command.Cancel() : new Command.FreeThread()));
  }

  private List<Runnable> continuations() {
    List<Runnable> moves = new ArrayList<>();
    runs.forEach((slot, run) -> {
      if (run.hasReport()) {
        moves.add(() -> handle(List.of()));
      } else if (run.isOver) {
        moves.add(() -> handle(List.of(new MachineEvent.RunEnded(slot, run.take()))));
      } else if (run.mayGo) {
        moves.add(run::work);
      }
    });
    travelling.forEach(it -> moves.add(() -> send(travelling.removeFirst())));
    if (actor.isEmpty() && stored.hasWork) {
      moves.add(() -> handle(List.of()));
    }
    moves.addAll(storedContinuations());
    return moves;
  }

  /// {@return what the store has for a workflow without the mark "has work"}
  private List<Runnable> storedContinuations() {
    List<Runnable> moves = new ArrayList<>();
    boolean isQueued = ExecutionStateParser.of(stored.state) instanceof ExecutionState.Queued;
    if (isQueued && stored.state.phase() == Phase.RUNNING) { // the search reads only this label
      moves.add(() -> send(new Command.Admit()));
    }
    stored.reminders.entrySet().stream()
        .filter(it ->
            it.getValue().isBefore(now.plusSeconds(3_600))) // no supported node needs a later one
        .min(Map.Entry.comparingByValue())
        .ifPresent(first -> moves.add(() -> remind(first.getKey(), first.getValue())));
    waitQueue.forEach(ticket -> moves.add(() -> offer(ticket)));
    if (stored.state.pending().filter(it -> it.toCall().kind() == Kind.RECEIVE).isPresent()
        && stored.journal.stream()
            .noneMatch(it -> it.call().kind() == Kind.MESSAGE && !it.isNote())) {
      moves.add(() -> send(MAIL));
    }
    return moves;
  }

  private void remind(ReminderKind reminder, Instant due) {
    now = due.isAfter(now) ? due : now;
    handle(List.of()); // a load or a report may replace the reminder
    if (due.equals(stored.reminders.get(reminder))) {
      send(reminder.message());
    }
  }

  /// The limit repeats its offer until the workflow has taken or refused it.
  private void offer(String ticket) {
    var question = new Command.NeedsPermit(ticket, true, Optional.of(ModelRun.LIMIT));
    for (MachineAction each : send(new MachineEvent.PermitAsked(question, false, false))) {
      if (each.equals(new MachineAction.Reply<>(question, false))) {
        waitQueue.remove(ticket);
      } else if (each instanceof MachineAction.Reply) {
        offers.add(ticket);
      }
    }
  }

  private void kill() {
    actor = Optional.empty();
    runs.clear();
  }

  private void leave() {
    if (actor.isPresent()) {
      SortedMap<Integer, RunUpdate> updates = new TreeMap<>();
      runs.forEach((slot, run) -> updates.put(slot, run.take()));
      var _ =
          commit(
              List.of(
                  new MachineEvent.Leaving(
                      updates,
                      Optional.of("move " + random.nextInt()).filter(_ -> random.nextBoolean()))));
      kill();
    }
  }

  /// Called when an attempt begins.
  void begins(int slot, long callsBefore) {
    if (slot == MachineEvent.FUNCTION) {
      assertEquals(callsBefore, Entry.callsIn(stored.journal), "the stored calls before a step");
      assertFalse(stored.state.saysNotBegun(callsBefore), "the store denies a step that begins");
    }
  }

  // --- the actor

  private void send(Command message) {
    var _ = send(new MachineEvent.Received(message));
  }

  /// {@return the outputs; none if a kill has come before the commit}
  private List<MachineAction> send(MachineEvent event) {
    return deliver(List.of(event));
  }

  private void handle(List<MachineEvent> events) {
    var _ = deliver(events);
  }

  private List<MachineAction> deliver(List<MachineEvent> message) {
    List<MachineEvent> events = new ArrayList<>();
    if (actor.isEmpty()) {
      List<Entry> journal = List.copyOf(stored.journal);
      actor =
          Optional.of(
              new WorkflowMachine(
                  rules,
                  stored.state,
                  new JournalCache(journal.size(), _ -> journal),
                  stored.reminders));
      events.add(new MachineEvent.Loaded());
    }
    SortedMap<Integer, RunUpdate> updates = new TreeMap<>();
    runs.entrySet().stream()
        .filter(it -> it.getValue().hasReport())
        .forEach(it -> updates.put(it.getKey(), it.getValue().take()));
    if (!updates.isEmpty()) {
      events.add(new MachineEvent.Reported(updates));
    }
    events.addAll(message);
    return commit(events);
  }

  /// A kill can come before the commit, or between the commit and its outputs.
  private List<MachineAction> commit(List<MachineEvent> given) {
    Stored next = stored.copy();
    List<MachineAction> outputs = new ArrayList<>();
    for (MachineEvent first : given) {
      if (first instanceof MachineEvent.Received(Command message)) {
        next.reminders
            .entrySet()
            .removeIf(it ->
                it.getKey().message().equals(message)
                    && it.getValue().equals(stored.reminders.get(it.getKey())));
      }
      for (Deque<MachineEvent> events = new ArrayDeque<>(List.of(first)); !events.isEmpty(); ) {
        var environment =
            new MachineEnvironment(now, false, random.nextBoolean(), Optional.empty());
        for (MachineAction action : actor.orElseThrow().on(events.remove(), environment)) {
          if (!isLost.test(action)) {
            run(action, next, events, outputs);
          }
        }
      }
    }
    boolean isKilled = hasFault(8);
    if (!isKilled || random.nextBoolean()) {
      stored = next;
      assertTrue(
          !stored.state.isOpen() || stored.hasWork || !storedContinuations().isEmpty(),
          () -> "Nothing in the store continues " + stored.state);
    }
    if (isKilled) {
      kill();
      return List.of();
    }
    for (MachineAction each : outputs) {
      if (each instanceof MachineAction.Go go && runs.containsKey(go.slot())) {
        runs.get(go.slot()).go(go);
      }
    }
    return outputs;
  }

  private void run(
      MachineAction action, Stored next, Deque<MachineEvent> answers, List<MachineAction> outputs) {
    switch (action) {
      case MachineAction.OnStore change -> next.run(change);
      case MachineAction.AskForRoom _ -> answers.add(new MachineEvent.Room(!hasFault(3)));
      case MachineAction.StartFunction start ->
          start(
              MachineEvent.FUNCTION,
              new ModelRun(
                  this, MachineEvent.FUNCTION, start.state(), start.journal(), start.next()));
      case MachineAction.StartStep start ->
          start(
              start.slot(),
              new ModelRun(this, start.slot(), start.state(), List.of(), start.next()));
      case MachineAction.Signal(int slot, MachineAction.Signal.Kind kind)
          when kind == MachineAction.Signal.Kind.FORGET -> {
        runs.remove(slot);
        outputs.removeIf(it -> it instanceof MachineAction.Go go && go.slot() == slot);
      }
      case MachineAction.HandOff(int slot, String id) -> {
        travelling.add(new Command.StepRuns(id));
        travelling.add(
            new Command.StepEnded(
                id, runs.get(slot).finishElsewhere(), Optional.empty(), Optional.empty()));
      }
      default -> outputs.add(action);
    }
  }

  private void start(int slot, ModelRun run) {
    assertTrue(runs.put(slot, run) == null, "two runs in one slot");
  }

  // --- values

  @Override
  public boolean isSameMessage(Entry stored, Command.Deliver later, boolean ignoresValues) {
    return ignoresValues || stored.value().equals(later.message());
  }

  @Override
  public boolean isExpendable(Entry signal) {
    return false;
  }

  @Override
  public boolean isSameInput(Encoded first, Encoded second) {
    return first.equals(second);
  }

  @Override
  public Encoded write(Failure failure) {
    return new Encoded(Encoded.FAILED, failure.message());
  }

  @Override
  public Failure failure(Encoded value) {
    return Failure.of(value.json());
  }

  @Override
  public Encoded skipped(String request) {
    return new Encoded(Encoded.SKIPPED, request);
  }
}

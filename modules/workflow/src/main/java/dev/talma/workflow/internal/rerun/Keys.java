package dev.talma.workflow.internal.rerun;

import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Forecast;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.rerun.Effect.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides with which idempotency key each step runs again in a restart or a fork. It has no
/// effects.
///
/// A step whose effect may stand keeps its key, so that it cannot pay twice. A step that was taken
/// back gets a new key, because the old one would do nothing. If neither the journal nor the options
/// of a step say which is true, the operator has to.
public final class Keys {
  private static final int MOST_SHOWN = 200;

  private final Fork fork;
  private final Lineage lineage;
  private final Command.Rerun request;
  private final int pivot;
  private final boolean hasUndone;

  /// Whether the undos with each name have all run, or one was skipped.
  private final Map<String, Undone> undos = new HashMap<>();

  /// What has become of the undos without a step. They may have taken back any step.
  private final Set<Undone> freeUndos = new HashSet<>();

  private final List<Choice> choices = new ArrayList<>();

  /// The failures that the new run gets again, by the keys of their steps.
  private final Map<String, Encoded> refusals = new HashMap<>();

  /// How many entries stand before the first step that runs again.
  private final int place;

  private final OldMessages messages;

  enum Key {
    SAME,
    NEW,
    OPEN
  }

  /// @param isTakenBack whether an undo or the operator has dealt with the step
  record Choice(Effect effect, Key key, boolean isTakenBack, String why) {
    @Override
    public String toString() {
      return switch (key) {
        case SAME -> "same key %s: %s %s".formatted(effect.key(), effect.words(), why);
        case NEW -> "new key %s: %s %s".formatted(nextKey(), effect.words(), why);
        case OPEN -> Forecast.OPEN + question();
      };
    }

    Forecast.Question question() {
      return new Forecast.Question(
          effect.key(),
          effect.words() + " " + why,
          !(effect.isStart() && effect.outcome() == Outcome.SUCCEEDED));
    }

    boolean isUndone() {
      return key == Key.NEW && isTakenBack;
    }

    String nextKey() {
      return Call.key(effect.key(), effect.call().orElseGet(() -> new Call(Kind.STEP, "")), 0);
    }
  }

  /// @param hasUndone whether the workflow has run its undos
  public Keys(
      Fork fork,
      int place,
      List<Effect> effects,
      Lineage lineage,
      Command.Rerun request,
      boolean hasUndone) {
    this.place = place;
    this.fork = fork;
    this.lineage = lineage;
    this.request = request;
    this.pivot = fork.pivot();
    this.hasUndone = hasUndone;
    for (Entry entry : fork.journal()) {
      if (entry.call().kind() == Kind.UNDO) {
        undos.merge(entry.call().name(), Undone.of(entry.value()), Undone::and);
      }
    }
    fork.names(Kind.ADD_UNDO).stream()
        .filter(undos::containsKey)
        .map(undos::get)
        .forEach(freeUndos::add);
    Optional<Effect> firstUndone = Optional.empty();
    for (Effect effect : effects) {
      if (effect.place() > pivot) {
        Choice choice = choose(effect, firstUndone);
        choices.add(choice);
        if (firstUndone.isEmpty() && choice.isTakenBack && effect.mayStand()) {
          firstUndone = Optional.of(effect);
        }
      }
    }
    choices.stream()
        .filter(it -> it.key == Key.SAME && it.effect.mayStand())
        .map(Choice::effect)
        .reduce((_, later) -> later)
        .ifPresent(last -> choices.replaceAll(it -> before(last, it)));
    this.messages = new OldMessages(fork, place, firstUndone, lineage.past().isEmpty(), request);
  }

  /// A refused step may succeed with a new key. The function then takes another way, and a standing
  /// step of its fallback would be the second payment.
  private Choice before(Effect standing, Choice choice) {
    Effect effect = choice.effect;
    if (effect.outcome() != Outcome.REFUSED
        || effect.place() < place
        || effect.isAmong(request.undone())
        || fork.journal().indexOf(effect.end().orElseThrow()) > standing.place()) {
      return choice;
    }
    if (effect.isAmong(request.standing()) || lineage.refusal(effect.key()).isPresent()) {
      refusals.put(effect.key(), effect.end().orElseThrow().value());
      return new Choice(effect, Key.SAME, false, "stays refused, as you say");
    }
    return new Choice(
        effect,
        Key.OPEN,
        false,
        "was refused before %s, which may stand. As undone, it is tried again, and the run may take another way. As standing, it stays refused"
            .formatted(standing.words()));
  }

  public Set<Entry> droppedMessages() {
    return messages.dropped();
  }

  private Undone undone(Effect effect) {
    return Optional.ofNullable(lineage.undone().get(effect.key()))
        .or(() -> effect.call().map(it -> undos.get(it.name())))
        .orElse(Undone.UNDECLARED);
  }

  /// @param base the first step before this one that was taken back
  private Choice choose(Effect effect, Optional<Effect> base) {
    Undone undone = undone(effect);
    if (effect.isAmong(request.undone())) {
      return new Choice(effect, Key.NEW, true, "was taken back, as you say");
    } else if (effect.outcome() == Outcome.REFUSED) {
      return new Choice(effect, Key.NEW, undone == Undone.YES, "was refused");
    } else if (effect.isAmong(request.standing())) {
      return new Choice(effect, Key.SAME, false, "stands, as you say");
    } else if (undone == Undone.YES && effect.isStart()) {
      return effect.outcome() == Outcome.SUCCEEDED
          ? new Choice(
              effect,
              Key.OPEN,
              true,
              "was undone, but that workflow keeps its result. Start a new workflow, unless its effects stand")
          : new Choice(effect, Key.SAME, true, "has no result. Restart that workflow first");
    } else if (undone == Undone.YES) {
      return new Choice(effect, Key.NEW, true, "was undone");
    } else if (!effect.mayStand()) {
      return new Choice(effect, Key.SAME, false, "has had no effect");
    } else if (undone == Undone.SKIPPED) {
      return new Choice(effect, Key.OPEN, true, "has an undo that was skipped");
    } else if (undone == Undone.NO) {
      return new Choice(effect, Key.SAME, false, "stands, as its options say");
    }
    return undeclared(effect, base);
  }

  private Choice undeclared(Effect effect, Optional<Effect> base) {
    boolean hasSucceeded = effect.outcome() == Outcome.SUCCEEDED;
    boolean hasUndo = lineage.basis(effect.key()).isPresent();
    boolean isLeft =
        (hasUndone && !effect.isStart())
            || (hasUndo && undos.containsKey(Call.UNDO_OF_EARLIER_RUN.name()));
    if (isLeft && effect.place() == Effect.UNREACHED) {
      return new Choice(effect, Key.OPEN, false, "of an earlier run was left to an operator");
    } else if (!freeUndos.isEmpty() && !effect.isStart()) {
      return hasSucceeded && !freeUndos.contains(Undone.SKIPPED)
          ? new Choice(effect, Key.NEW, true, "counts as undone, because a flow.undo has run")
          : new Choice(
              effect,
              Key.OPEN,
              false,
              "may have had an effect, which a flow.undo may have taken back. So neither its key nor a new one is safe");
    } else if (!freeUndos.isEmpty() && hasSucceeded) {
      return new Choice(
          effect, Key.OPEN, false, "keeps its result, which a flow.undo may have taken back");
    } else if (hasSucceeded && base.isPresent()) {
      String why =
          "has succeeded after " + base.get().words() + ", whose undo may have taken it back, too";
      return new Choice(effect, Key.OPEN, false, why);
    }
    return new Choice(
        effect, Key.SAME, false, hasSucceeded ? "has succeeded" : "may have had an effect");
  }

  /// {@return why the entries before the place cannot be kept, or the other steps cannot run again}
  public Optional<String> refusal() {
    return wrongAnswer().or(() -> keptButUndone()).or(() -> questions());
  }

  private Optional<String> wrongAnswer() {
    Optional<String> unknown =
        Stream.concat(request.undone().stream(), request.standing().stream())
            .filter(name -> !messages.has(name))
            .filter(name -> choices.stream().noneMatch(it -> it.effect.isAmong(Set.of(name))))
            .findFirst()
            .map(name -> "no step \"%s\" of it can run again".formatted(PlainText.of(name)));
    return unknown.or(
        () ->
            choices.stream()
                .map(Choice::effect)
                .filter(it -> it.isAmong(request.undone()))
                .filter(
                    it ->
                        (it.isStart() && it.outcome() == Outcome.SUCCEEDED)
                            || it.isAmong(request.standing()))
                .findFirst()
                .map(
                    it ->
                        it.isStart()
                            ? it.words()
                                + " cannot have its effect again, because the name of that workflow stays. Start a new workflow"
                            : it.words() + " cannot be both undone and standing"));
  }

  private Optional<String> keptButUndone() {
    return choices.stream()
        .filter(it -> it.effect.place() < place && it.isUndone())
        .findFirst()
        .map(
            it ->
                "%s was undone. Fork it from that step (#%d), or restart it"
                    .formatted(it.effect.words(), it.effect.place() + 1));
  }

  /// A kept step needs an answer only if the function will use its result.
  private Stream<Choice> concerned() {
    return choices.stream()
        .filter(
            it ->
                it.effect.place() >= place
                    || (it.key == Key.OPEN && it.effect.outcome() == Outcome.SUCCEEDED));
  }

  /// {@return each open question about a step or a message}
  public List<Forecast.Question> open() {
    return Stream.concat(
            concerned().filter(it -> it.key == Key.OPEN).map(Choice::question),
            messages.questions().stream())
        .toList();
  }

  /// {@return the place of the first step that was taken back} No fork can keep that step.
  public int firstUndone() {
    return choices.stream()
        .filter(Choice::isUndone)
        .mapToInt(it -> it.effect.place())
        .min()
        .orElse(Effect.UNREACHED);
  }

  private Optional<String> questions() {
    List<String> open =
        Stream.concat(
                concerned().filter(it -> it.key == Key.OPEN).map(it -> it.question().text()),
                messages.questions().stream().map(Forecast.Question::toString))
            .toList();
    return Optional.of(
            "Talma cannot know whether the effects of these steps stand: %s. Check that, and name each step as undone or as standing. StepOptions.undoneBy and neverUndone answer this in the code"
                .formatted(open.stream().distinct().limit(20).collect(Collectors.joining("; "))))
        .filter(_ -> !open.isEmpty());
  }

  /// {@return a line with the key for the first steps that run again, and for each open question}
  public List<String> preview() {
    List<Choice> shown = concerned().filter(it -> it.effect.outcome() != Outcome.NONE).toList();
    List<String> lines =
        new ArrayList<>(shown.stream().limit(MOST_SHOWN).map(Choice::toString).toList());
    shown.stream()
        .skip(MOST_SHOWN)
        .filter(it -> it.key == Key.OPEN)
        .forEach(it -> lines.add(it.toString()));
    if (shown.size() > lines.size()) {
      lines.add("and " + (shown.size() - lines.size()) + " more steps");
    }
    messages.questions().forEach(it -> lines.add(Forecast.OPEN + it));
    return lines;
  }

  /// {@return the steps that no tied undo has taken back, in words}
  public List<String> standing() {
    List<String> all =
        choices.stream()
            .map(Choice::effect)
            .filter(it -> it.mayStand() && undone(it) != Undone.YES)
            .map(Effect::words)
            .distinct()
            .toList();
    return all.size() <= 10
        ? all
        : Stream.concat(all.stream().limit(10), Stream.of((all.size() - 10) + " more")).toList();
  }

  /// {@return what makes the lineage of the new run}
  public NextLineage next() {
    return new NextLineage(
        fork, place, lineage, request, hasUndone, choices, refusals, this::undone);
  }
}

package dev.talma.workflows.laws;

import static dev.talma.workflows.laws.Trait.*;

import dev.talma.workflows.laws.History.Action;
import dev.talma.workflows.laws.History.Option;
import dev.talma.workflows.laws.History.Verb;
import dev.talma.workflows.laws.Op.Step;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Draws a history from a seed. Each history uses only some features, and those often (swarm
/// testing), because a fault needs two or three of them at the same place.
final class Histories {
  private static final List<Integer> DELAYS = List.of(0, 0, 1, 2, 4, 8, 15, 45);

  private final RandomGenerator random;
  private final Set<Trait> traits;
  private final List<String> children = new ArrayList<>();
  private final List<Verb> verbs;
  private final boolean hasChildren;
  private boolean hasDeploy;
  private boolean hasLoop;
  private int names;

  private Histories(long seed) {
    this.random = new SplittableRandom(seed);
    this.traits = some(Trait.class, pick(List.of(15, 25, 45)));
    this.verbs = new ArrayList<>(some(Verb.class, 30));
    this.hasChildren = chance(45);
    verbs.add(pick(List.of(Verb.CANCEL, Verb.CANCEL, Verb.FORK)));
    Stream.of(ASYNC, SLOW, LIMITED, DOWN).filter(_ -> chance(30)).forEach(traits::add);
  }

  static History of(long seed) {
    var draw = new Histories(seed);
    List<Op> body = draw.block(draw.random.nextInt(2, 7), 0, new ArrayList<>());
    if (draw.chance(45)) { // so that much is undone, or the operator meets an open workflow
      body.add(draw.pick(List.of(Op.Plain.FAIL, Op.Plain.RECEIVE, Op.sleep(20))));
    }
    return new History(
        body, draw.some(Option.class, 40), draw.actions(body), draw.chance(70) ? seed : 0);
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private <E extends Enum<E>> Set<E> some(Class<E> type, int percent) {
    Set<E> all = EnumSet.allOf(type);
    all.removeIf(_ -> !chance(percent));
    return all;
  }

  // --- programs

  /// @param earlier the steps and children of this workflow so far
  private List<Op> block(int size, int depth, List<Op> earlier) {
    List<Op> ops = new ArrayList<>();
    while (ops.size() < size) {
      Op op = op(depth, earlier);
      ops.add(op);
      earlier.add(op);
      if (!promises(List.of(op)).isEmpty() && chance(60)) {
        ops.add(
            new Op.Join(
                chance(30) ? Op.Way.ANY_OR_TIMER : pick(List.of(Op.Way.values())),
                promises(List.of(op))));
      }
    }
    return ops;
  }

  private Op op(int depth, List<Op> earlier) {
    int dice = random.nextInt(100);
    if (dice < 16 && hasChildren && depth < 2) {
      String name = "c" + ++names;
      children.add(name);
      List<Op> body = block(random.nextInt(1, 4), depth + 1, new ArrayList<>());
      if (chance(50)) {
        body.add(Op.sleep(20));
      }
      if (chance(50)) {
        body.add(random.nextInt(body.size()), Op.pivot("p" + ++names));
      }
      return new Op.Child(name, body);
    } else if (dice < 26 && !promises(earlier).isEmpty()) {
      return new Op.Join(
          pick(List.of(Op.Way.values())),
          promises(earlier).stream().filter(_ -> chance(75)).toList());
    } else if (dice < 55) {
      return step(earlier);
    } else if (dice < 59) {
      return Op.once("o" + ++names);
    } else if (dice < 62) {
      hasLoop = true;
      return new Op.Loop(Stream.generate(() -> step(List.of())).limit(3).toList().reversed());
    } else if (dice < 72) {
      return Op.sleep(pick(List.of(0, 5, 20, 20, Execution.LONG_SLEEP)));
    } else if (dice < 76) {
      return chance(70) ? Op.Plain.RECEIVE : pick(List.of(Op.Plain.SEND, Op.Plain.ERASE));
    } else if (dice < 82) {
      return Op.Plain.FAIL;
    } else if (dice < 86) {
      return Op.pivot(chance(50) ? "p" : "p" + ++names);
    } else if (dice < 93 && depth < 3) {
      return new Op.Catch(chance(50), block(random.nextInt(1, 3), depth + 1, earlier));
    }
    return hasDeploy ? step(earlier) : deploy();
  }

  private static List<String> promises(List<Op> ops) {
    List<String> names = new ArrayList<>();
    for (Op op : ops) {
      if (op instanceof Op.Child child) {
        names.add(child.name());
      } else if (op instanceof Step step && step.is(ASYNC)) {
        names.add(step.name());
      }
    }
    return names;
  }

  private Step step(List<Op> earlier) {
    Set<Trait> own = EnumSet.noneOf(Trait.class);
    traits.stream().filter(_ -> chance(traits.size() > 6 ? 35 : 55)).forEach(own::add);
    keepOne(own, DOWN, LOSES_ANSWER, REFUSED, NESTS, HANGS);
    if (chance(50)) {
      own.add(UNDO);
    }
    keepOne(own, UNDO, UNDO_BEFORE, UNDO_AFTER);
    if (own.contains(ASK)) {
      own.retainAll(Set.of(ASK, UNDO, LIMITED, DECLARED, REFUSED));
    }
    List<String> bases = new ArrayList<>();
    for (Op op : earlier) {
      if (op instanceof Step it && it.hasUndo() && !it.is(ASYNC)) {
        bases.add(it.name());
      }
    }
    var step = new Step("s" + ++names, own, "");
    return step.hasUndo() || step.is(ASK) || bases.isEmpty() || chance(25)
        ? step
        : step.restingOn(pick(bases));
  }

  private void keepOne(Set<Trait> own, Trait... rivals) {
    List<Trait> present = own.stream().filter(List.of(rivals)::contains).toList();
    if (!present.isEmpty()) {
      own.removeAll(present);
      own.add(pick(present));
    }
  }

  private Op deploy() {
    hasDeploy = true;
    Step a = step(List.of());
    Step b = step(List.of());
    Op pivot = Op.pivot("p" + ++names);
    boolean isGuarded = chance(40);
    return switch (random.nextInt(10)) {
      case 0 -> new Op.Deploy(isGuarded, List.of(a), List.of(b, a));
      case 1 -> new Op.Deploy(isGuarded, List.of(a, b), List.of(b));
      case 2 -> new Op.Deploy(isGuarded, List.of(a), List.of(new Step(b.name(), a.traits(), "")));
      case 3 -> new Op.Deploy(isGuarded, List.of(a, b), List.of(b, a));
      case 4 ->
          Op.replaced(List.of(a, pivot, b), pick(List.of(List.of(a, b), List.of(pivot, a, b))));
      case 5 -> Op.replaced(List.of(a, b), List.of(a, pivot, b));
      case 6 -> Op.replaced(List.of(a), List.of(pick(List.of(Op.Plain.SEND, Op.Plain.ERASE)), a));
      case 7 -> {
        Op first = Op.once("o" + ++names);
        Op second = Op.once("o" + ++names);
        yield Op.replaced(List.of(first, a), List.of(second, a, first));
      }
      default ->
          Op.replaced(
              List.of(a),
              List.of(
                  a.toggling(pick(List.of(PATIENT, PATIENT, WAITS_FOR_HELP, LIMITED, NUMBERED)))));
    };
  }

  // --- operators

  private List<Action> actions(List<Op> body) {
    List<Action> actions = new ArrayList<>();
    for (int left = random.nextInt(6); left > 0; left--) {
      String child = children.isEmpty() || chance(80) ? "" : pick(children);
      Verb verb = pick(verbs);
      List<String> steps =
          Op.all(History.order(body.toArray(Op[]::new)).bodyOf(child))
              .map(op -> op instanceof Step step ? step.name() : "#" + random.nextInt(2, 8))
              .toList();
      actions.add(new Action(pick(DELAYS), verb, child, verb == Verb.FORK ? pick(steps) : ""));
      if (verb == Verb.FORK && chance(50)) {
        actions.add(new Action(random.nextInt(3), Verb.CANCEL, child, ""));
      }
    }
    if (hasDeploy || hasLoop || chance(15)) {
      actions.add(
          random.nextInt(actions.size() + 1), new Action(pick(DELAYS), Verb.DEPLOY, "", ""));
    }
    if (chance(35)) {
      actions.add(new Action(pick(DELAYS), Verb.REPAIR, "", ""));
      actions.add(new Action(pick(DELAYS), Verb.FORK, "", "#" + random.nextInt(3, 8)));
    }
    return actions;
  }
}

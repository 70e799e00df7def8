package dev.talma.workflows.laws;

import dev.talma.workflows.laws.History.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Shortens a failing history.
final class Shrinker {
  private Shrinker() {}

  /// {@return a history that fails, and has no smaller neighbour that fails}
  static History shrink(History history, Predicate<History> fails) {
    History shortest = history;
    for (int from = 0; ; ) {
      List<History> smaller = smaller(shortest);
      int start = from; // the neighbours before this place have passed, so they come last
      Optional<Integer> found =
          IntStream.range(0, smaller.size())
              .mapToObj(i -> (start + i) % smaller.size())
              .filter(i -> fails.test(smaller.get(i)))
              .findFirst();
      if (found.isEmpty()) {
        return shortest;
      }
      from = found.get();
      shortest = smaller.get(from);
    }
  }

  private static List<History> smaller(History it) {
    List<History> all = new ArrayList<>();
    if (it.seed() != 0) {
      all.add(it.faults(0));
    }
    for (List<Action> actions : edits(it.actions(), _ -> Stream.of(List.of())).toList()) {
      all.add(new History(it.body(), it.options(), actions, it.seed()));
    }
    edits(it.options().stream().sorted().toList(), _ -> Stream.of(List.of()))
        .forEach(
            fewer -> all.add(new History(it.body(), Set.copyOf(fewer), it.actions(), it.seed())));
    smaller(it.body())
        .forEach(body -> all.add(new History(body, it.options(), it.actions(), it.seed())));
    return all;
  }

  private static Stream<List<Op>> smaller(List<Op> body) {
    return edits(body, op -> Stream.concat(Stream.of(List.of()), replacements(op)));
  }

  private static Stream<List<Op>> replacements(Op op) {
    return switch (op) {
      case Op.Step step ->
          Stream.concat(
                  step.traits().stream().sorted().map(step::toggling),
                  Stream.of(step.restingOn("")).filter(it -> !it.equals(step)))
              .map(List::of);
      case Op.Child child ->
          smaller(child.body()).map(it -> List.of(new Op.Child(child.name(), it)));
      case Op.Catch block ->
          Stream.concat(
              Stream.of(block.body()),
              smaller(block.body()).map(it -> List.of(new Op.Catch(block.isGreedy(), it))));
      case Op.Loop loop -> Stream.of(List.copyOf(loop.steps()));
      case Op.Deploy deploy -> Stream.of(deploy.before(), deploy.after());
      default -> Stream.of();
    };
  }

  /// {@return each list in which one element has given way to one of its replacements}
  private static <T> Stream<List<T>> edits(
      List<T> list, Function<T, Stream<List<T>>> replacements) {
    return IntStream.range(0, list.size())
        .boxed()
        .flatMap(i ->
            replacements
                .apply(list.get(i))
                .map(middle ->
                    Stream.of(list.subList(0, i), middle, list.subList(i + 1, list.size()))
                        .flatMap(List::stream)
                        .toList()));
  }
}

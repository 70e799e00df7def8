package dev.talma.observer.tables;

import dev.talma.codec.KnownAs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The three tables of one node: its types, its busiest actors and its largest actors. The rates are those
/// of about the last ten seconds, and include the messages of timers and stashed messages.
///
/// @param hasMoreTypes whether the node has further types, whose actors are in no row
/// @param busiest the busiest first; empty until a whole period was measured
/// @param largest the largest first
@KnownAs("dev.talma.observer.ActorTables")
public record ActorTables(
    List<OfType> types, boolean hasMoreTypes, Optional<List<Busy>> busiest, List<Large> largest) {

  /// The actors of one type.
  ///
  /// @param handlers the number of actors for each of the first classes of handlers
  /// @param rate the messages per second; empty at the first look
  public record OfType(
      String actorType, int actors, Map<String, Integer> handlers, Optional<Double> rate) {}

  /// An actor with much work.
  ///
  /// @param rate its messages per second
  /// @param inMessage the share of the samples in which it was in a message, from 0 to 1
  /// @param computing the share in which it was also neither waiting nor blocked
  public record Busy(String path, String handler, double rate, double inMessage, double computing) {
    /// {@return how much the actor achieves} A thousand messages a second weigh as much as 10 % of the time.
    public double work() {
      return computing + rate * 1e-4;
    }

    /// {@return the work, and the time in messages}
    public double weight() {
      return inMessage + work();
    }

    /// {@return rows in the order of the table} It takes the next row by weight and the next row by work in
    /// turns, so that blocked actors do not push a hot one out.
    public static <T> List<T> inOrder(List<T> rows, Function<T, Busy> fields) {
      List<T> left = new ArrayList<>(rows);
      List<T> sorted = new ArrayList<>();
      Comparator<Busy> byWeight = Comparator.comparingDouble(Busy::weight);
      Comparator<Busy> byWork = Comparator.comparingDouble(Busy::work).thenComparing(byWeight);
      while (!left.isEmpty()) {
        T next =
            Collections.max(
                left, Comparator.comparing(fields, sorted.size() % 2 == 0 ? byWeight : byWork));
        left.remove(next);
        sorted.add(next);
      }
      return sorted;
    }
  }

  /// A collection of an actor.
  ///
  /// @param field such as `stash`, `history` or `state.items`
  /// @param growth the further elements per second; empty if the previous look has not listed it
  /// @param isShared whether another actor has the same collection
  public record Large(
      String path,
      String handler,
      String field,
      int size,
      Optional<Double> growth,
      boolean isShared) {}
}

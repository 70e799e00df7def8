package dev.talma.examples.demo;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The data that the screen shows at one moment.
///
/// @param at the time since the start
/// @param title the present step of the demonstration
/// @param rows the nodes
/// @param answered how many asks were answered so far
/// @param failed how many asks have failed
/// @param rate how many asks were answered in the last second
/// @param half the median latency: half of all answers came within this time
/// @param nearlyAll the latency within which 99 % of all answers came
/// @param history the rates so far, with one value for each half second
/// @param events the events, the oldest first
record Picture(
    Duration at,
    String title,
    List<Row> rows,
    long answered,
    long failed,
    long rate,
    Duration half,
    Duration nearlyAll,
    List<Long> history,
    List<Event> events) {

  Picture {
    rows = List.copyOf(rows);
    history = List.copyOf(history);
    events = List.copyOf(events);
  }

  /// A node.
  ///
  /// @param name the name of the node
  /// @param pid the id of the node's process
  /// @param status the status of the node
  /// @param share the share of all names that the node owns; empty if the node owns no names
  /// @param counters how many counters are on the node
  /// @param rate how many asks the node has answered in the last second
  record Row(
      String name, long pid, Status status, Optional<Double> share, int counters, long rate) {}

  /// The status of a node.
  enum Status {
    STARTING("starting"),
    UP("up"),
    UNREACHABLE("unreachable"),
    KILLED("killed"),
    LEAVING("leaving"),
    LEFT("left");

    private final String word;

    Status(String word) {
      this.word = word;
    }

    /// {@return the status as one word}
    String word() {
      return word;
    }
  }

  /// An event.
  ///
  /// @param at the time since the start
  /// @param text the event in words
  record Event(Duration at, String text) {}
}

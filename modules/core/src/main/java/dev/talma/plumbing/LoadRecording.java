package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.internal.observe.DiagnosticsRecorder;
import dev.talma.observation.Counters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Counts the messages and measures the asks of a system, for each type of actors. This makes each
/// message a little slower until the recording is closed.
///
/// *Threading*: any thread.
///
/// Programs do not implement this interface.
public interface LoadRecording extends AutoCloseable {

  /// {@return a new recording}
  ///
  /// @param system the system, or a node of a cluster
  static LoadRecording start(ActorSystem system) {
    return DiagnosticsRecorder.recordLoad(system);
  }

  /// {@return the totals for each type, as in [Counters#waiting()]} Recordings of one system share
  /// their totals, so only the [difference][Load#minus] of two results has a meaning.
  Map<String, Load> totals();

  /// {@return the streams that are read on this node now, by the type of the watched actor or topic}
  default Map<String, Streams> streams() {
    return Map.of();
  }

  /// Ends the recording. A second call does nothing.
  @Override
  void close();

  /// The streams of one type of actors.
  ///
  /// @param open the number of open streams
  /// @param slow how many of them have a buffer that has not been empty for a second
  record Streams(int open, int slow) {}

  /// The work of one type of actors.
  ///
  /// @param handled the messages that its actors on this node have handled
  /// @param failedAsks the asks from this node to its actors that got no reply
  /// @param askTimes the numbers of asks from this node, by their time: the asks at the index `i`
  ///   took at most 2<sup>i/4</sup> µs
  record Load(long handled, long failedAsks, List<Long> askTimes) {
    /// Copies the list.
    public Load {
      askTimes = List.copyOf(askTimes);
    }

    /// {@return the number of asks}
    public long asks() {
      return askTimes.stream().mapToLong(Long::longValue).sum();
    }

    /// {@return the work since an earlier result}
    ///
    /// @param earlier the earlier result for the same type
    public Load minus(Load earlier) {
      return new Load(
          handled - earlier.handled,
          failedAsks - earlier.failedAsks,
          IntStream.range(0, askTimes.size())
              .mapToObj(i -> askTimes.get(i) - earlier.askTimes.get(i))
              .toList());
    }

    /// {@return the time in which a share of the asks has ended; empty if there were no asks} The
    /// result is up to 19 % too long.
    ///
    /// @param share from 0 to 1, such as 0.99
    public Optional<Duration> askTime(double share) {
      double wanted = Math.max(1, share * (double) asks());
      long seen = 0;
      for (int i = 0; i < askTimes.size(); i++) {
        seen += askTimes.get(i);
        if (seen >= wanted) {
          return Optional.of(Duration.ofNanos((long) (1_000 * Math.pow(2, i / 4.0))));
        }
      }
      return Optional.empty();
    }
  }
}

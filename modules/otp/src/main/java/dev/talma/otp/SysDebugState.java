package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The traces, the statistics and the log of one server; see [Sys]. A server gets this object only
/// when [Sys] first turns on a trace, the statistics or the log. All other servers need no memory
/// and no time for this object.
final class SysDebugState {
  private final ActorRef<?> server;
  private final TimeSource time;
  private final List<Consumer<? super ServerEvent>> listeners = new ArrayList<>();

  private boolean isCounting;
  private long countingSince;
  private long messagesIn;
  private long messagesOut;

  /// The last events, the oldest first.
  private final Deque<ServerEvent> log = new ArrayDeque<>(0);

  /// The number of events to keep; 0 if the log is off.
  private int logSize;

  SysDebugState(ActorRef<?> server, TimeSource time) {
    this.server = server;
    this.time = time;
  }

  void add(Consumer<? super ServerEvent> listener) {
    listeners.add(listener);
  }

  void remove(Consumer<? super ServerEvent> listener) {
    listeners.remove(listener);
  }

  /// Turns the statistics on or off, and sets all numbers to zero.
  void count(boolean on) {
    isCounting = on;
    countingSince = time.nanoTime();
    messagesIn = 0;
    messagesOut = 0;
  }

  Optional<ServerStatistics> statistics() {
    return isCounting
        ? Optional.of(
            new ServerStatistics(
                Duration.ofNanos(time.nanoTime() - countingSince), messagesIn, messagesOut))
        : Optional.empty();
  }

  /// Sets how many of the last events the log keeps.
  void log(int size) {
    logSize = size;
    trimLog();
  }

  Optional<List<ServerEvent>> log() {
    return logSize > 0 ? Optional.of(List.copyOf(log)) : Optional.empty();
  }

  private void trimLog() {
    while (log.size() > logSize) {
      log.removeFirst();
    }
  }

  void received(ServerEvent.Kind kind, Object message) {
    messagesIn++;
    report(ref -> new ServerEvent.Received(ref, kind, message));
  }

  void replied(Object value) {
    messagesOut++;
    report(ref -> new ServerEvent.Replied(ref, value));
  }

  void newState(Object state) {
    report(ref -> new ServerEvent.NewState(ref, state));
  }

  private void report(Function<ActorRef<?>, ServerEvent> make) {
    if (listeners.isEmpty() && logSize == 0) {
      return;
    }
    ServerEvent event = make.apply(server);
    if (logSize > 0) {
      log.addLast(event);
      trimLog();
    }
    for (Consumer<? super ServerEvent> listener : List.copyOf(listeners)) {
      try {
        listener.accept(event);
      } catch (Exception
          | AssertionError
          | LinkageError
          | StackOverflowError e) { // a listener may throw undeclared exceptions
        ServerLog.traceFailed(server, e);
        listeners.remove(listener);
      }
    }
  }
}

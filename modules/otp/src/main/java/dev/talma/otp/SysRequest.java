package dev.talma.otp;

import dev.talma.plumbing.SystemRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The requests of [Sys] to a server.
///
/// @param <R> the type of the reply
sealed interface SysRequest<R> extends SystemRequest<R> {

  record GetState() implements SysRequest<Object> {}

  record GetStatus() implements SysRequest<ServerStatus> {}

  record ReplaceState(UnaryOperator<Object> change) implements SysRequest<Object> {}

  record Suspend() implements SysRequest<Boolean> {}

  record Resume() implements SysRequest<Boolean> {}

  record Trace(Consumer<? super ServerEvent> listener) implements SysRequest<Boolean> {}

  record NoTrace(Consumer<? super ServerEvent> listener) implements SysRequest<Boolean> {}

  record Statistics(boolean on) implements SysRequest<Boolean> {}

  record GetStatistics() implements SysRequest<ServerStatistics> {}

  /// Turns the log on or off.
  ///
  /// @param size the number of events to keep; 0 turns the log off
  record Log(int size) implements SysRequest<Boolean> {}

  record GetLog() implements SysRequest<List<ServerEvent>> {}
}

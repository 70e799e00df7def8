package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.internal.observe.DiagnosticsRecorder;
import java.time.Instant;
import java.util.List;

/// A crash that a system remembers, for a tool that begins to look later. A system remembers its
/// last 50 crashes, but at most 10 of each second.
///
/// @param path the path of the actor
/// @param time the time of the crash
/// @param messageType the class of the message that the actor was handling, or `none`
/// @param cause the exception
public record RecentCrash(String path, Instant time, String messageType, Throwable cause) {

  /// {@return the crashes that a system remembers, the oldest first}
  ///
  /// @param system the system, or a node of a cluster
  public static List<RecentCrash> of(ActorSystem system) {
    return DiagnosticsRecorder.crashes(system);
  }
}

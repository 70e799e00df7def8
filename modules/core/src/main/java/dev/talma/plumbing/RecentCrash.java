package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.internal.observe.DiagnosticsRecorder;
import dev.talma.observation.HandledMessage;
import java.time.Instant;
import java.util.List;

/// The last one of some crashes that have the same path, class of message and class of exception. A system
/// remembers 100 such groups, so that a tool can begin to look later.
///
/// @param number counts the crashes that the system has remembered, from 1
/// @param type the type of the actor, as in [ActorInspection#type()]
/// @param path the path of the actor
/// @param count the number of crashes in the group
/// @param times the times of its last 100 crashes, the oldest first
/// @param messageType the class of the message that the actor was handling, or `none`
/// @param cause the exception
/// @param history the messages that led to the crash, if the system has recorded them
public record RecentCrash(
    long number,
    String type,
    String path,
    long count,
    List<Instant> times,
    String messageType,
    Throwable cause,
    List<HandledMessage> history) {

  /// {@return the crashes that a system remembers, the oldest first}
  ///
  /// @param system the system, or a node of a cluster
  public static List<RecentCrash> of(ActorSystem system) {
    return DiagnosticsRecorder.crashes(system);
  }
}

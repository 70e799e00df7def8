package dev.talma.durable;

import java.util.Map;

/// The part of a [Store] that keeps what a process was doing when it died. With these marks, the
/// runtime finds work that ends each process, and sets it aside. A mark is a number under a key.
/// Workflows keep a few marks of their own, under the name of their type with `/steps` at its end.
/// Admission control does the same with `/queues`. The pauses and requested runs of cron jobs are under `/jobs`.
///
/// *Threading and failure*: as for [Store].
public interface CrashMarks {
  /// {@return all marks of a type, by their keys}
  ///
  /// @param type the name of an actor type
  Map<String, Long> read(String type);

  /// Changes marks. The changes are on disk when this method returns.
  ///
  /// @param type the name of an actor type
  /// @param marks the new numbers; 0 deletes a mark. A key has at most 1,500 characters of ASCII
  void write(String type, Map<String, Long> marks);
}

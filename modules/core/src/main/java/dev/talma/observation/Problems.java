package dev.talma.observation;

import java.util.List;

/// What is wrong with a system now. The log, the metric `talma.problems`, the health check and the
/// observer all show this one list. Talma reports its own [kinds][Problem.Kind#builtIn()], and a
/// program or a library can report further problems.
///
/// A kind and a subject identify a problem. The log gets one warning when a problem begins, and one
/// line when it ends. So code that checks a condition regularly can call `report` or `clear` after
/// each check. In a cluster, each node has its own list.
///
/// *Threading*: any thread. No method waits.
///
/// Programs do not implement this interface.
///
/// @see dev.talma.ActorSystem#problems()
public interface Problems {

  /// {@return the current problems: outages first, and then the oldest first}
  List<Problem> now();

  /// Reports a problem. If the problem exists already, only its detail changes.
  ///
  /// @param kind what is wrong
  /// @param subject what is affected; empty for the whole system
  /// @param detail the facts, as a sentence that can stand alone in the log
  void report(Problem.Kind kind, String subject, String detail);

  /// As [#report(Problem.Kind, String, String)], for a problem that an exception has shown. The log
  /// gets an error with the first exception of the problem.
  ///
  /// @param kind what is wrong
  /// @param subject what is affected; empty for the whole system
  /// @param detail the facts, as a sentence that can stand alone in the log
  /// @param cause the exception
  void report(Problem.Kind kind, String subject, String detail, Throwable cause);

  /// Ends a problem. Does nothing if there is no such problem.
  ///
  /// @param kind the kind of the problem
  /// @param subject the subject of the problem
  void clear(Problem.Kind kind, String subject);

  /// Sets the value of a gauge. The value stays until the next call, or until the system closes.
  /// Does nothing if the system has no [metrics][dev.talma.SystemSettings#withMetrics].
  ///
  /// @param gauge the gauge
  /// @param subject the value of the gauge's tag. Each subject is a time series, so use the name of
  ///   a type, and never the name of an actor
  /// @param value the current value
  void publish(Gauge gauge, String subject, double value);
}

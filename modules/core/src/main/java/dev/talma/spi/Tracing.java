package dev.talma.spi;

import dev.talma.ActorRef;
import java.util.Map;
import java.util.Optional;

/// Follows the messages of a system, so that a tracing tool can show what a request has caused. To
/// use it, give it to [SystemSettings.withTracing][dev.talma.SystemSettings#withTracing(Tracing)].
///
/// The sender's thread makes a [Trace] for each message. The trace travels with the message, also
/// through timers and to other nodes. While the receiver handles the message, the trace is current
/// on the thread of the receiver. So the messages that the receiver then sends belong to the same
/// trace.
///
/// *Threading*: every thread may call every method, also several threads at the same time. The
/// methods must not block. If a method throws an exception, the system logs the exception and
/// continues.
public interface Tracing {

  /// {@return the trace of the code that runs on the current thread; [Trace#NONE] if there is none}
  /// Called when the thread sends a message, sets a timer or begins background work.
  Trace current();

  /// {@return the trace of a new ask} Called when the current thread asks an actor. The system
  /// calls [Trace#end] when the ask has its outcome. Not called for an ask without a deadline, see
  /// [Metrics.Recorder#asked].
  ///
  /// @param type the type of the asked actor, as in [dev.talma.observation.Counters#waiting()]
  /// @param target the asked actor
  /// @param request the request
  Trace ask(String type, ActorRef<?> target, Object request);

  /// {@return the trace of a message from another node}
  ///
  /// @param fields what [Trace#fields()] has returned on the other node
  Trace read(Map<String, String> fields);

  /// Called when the current thread begins an attempt of a workflow's step. By default, it only
  /// [resumes][Trace#resume()] the trace.
  ///
  /// @param start the [fields][Trace#fields()] of the trace in which the workflow was started
  /// @param type the name of the workflow's type
  /// @param workflow the name of the workflow
  /// @param step the name of the step
  /// @return is ended on the same thread when the attempt has ended
  default Span step(Map<String, String> start, String type, String workflow, String step) {
    return read(start).resume();
  }

  /// Lets the current thread leave its trace, so that a library's own messages make no spans. Does
  /// nothing by default.
  ///
  /// @return is ended on the same thread, which returns to its trace then
  default Span leave() {
    return Span.NONE;
  }

  /// What a tracing tool has to know about a message and its causes.
  interface Trace {
    /// The trace of a message without a trace.
    Trace NONE = new NoTrace();

    /// Called when an actor begins to handle a message with this trace. Makes this trace current on
    /// the current thread.
    ///
    /// @param type the type of the actor, as in [dev.talma.observation.Counters#waiting()]
    /// @param actor the actor
    /// @param message the message
    /// @return is ended on the same thread when the actor has handled the message
    Span handle(String type, ActorRef<?> actor, Object message);

    /// Called when the current thread begins background work that an actor has started with
    /// [Context.async][dev.talma.Context#async]. Makes this trace current on the current thread.
    ///
    /// @return is ended on the same thread when the work is done
    Span resume();

    /// Called when an [ask][Tracing#ask] has its outcome.
    ///
    /// @param outcome the outcome
    void end(Metrics.AskOutcome outcome);

    /// {@return the trace as text, for a message to another node} For example, the field
    /// `traceparent` of the W3C's standard.
    Map<String, String> fields();
  }

  /// A piece of work on one thread.
  interface Span {
    /// The span of a message without a trace.
    Span NONE = _ -> {};

    /// Ends the work, and makes the trace current that was current before.
    ///
    /// @param thrown the exception that the code has thrown; empty if the code has returned
    void end(Optional<Throwable> thrown);
  }
}

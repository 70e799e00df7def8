package dev.talma.spi;

import dev.talma.ActorSystem;
import dev.talma.observation.Gauge;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// Collects the metrics of systems, for example for a monitoring server. To use it, give it to
/// [SystemSettings.withMetrics][dev.talma.SystemSettings#withMetrics(Metrics)]. One object can
/// serve several systems.
@FunctionalInterface
public interface Metrics {

  /// Called once for each system, when the system is ready.
  ///
  /// @param system the system, or the whole node of a cluster. Its
  ///   [counters][ActorSystem#counters()] can be read at every time
  /// @return gets what happens in this system from now on
  Recorder begin(ActorSystem system);

  /// Receives the measurements of one actor system.
  ///
  /// *Threading*: every thread may call every method, also several threads at the same time. The
  /// methods must not block or start an actor. If a method throws an exception, the system logs the
  /// exception and continues.
  interface Recorder {

    /// Called once for each type of actors, when its first actor starts. If an actor has started
    /// before [Metrics#begin(ActorSystem)], this method is called directly after it.
    ///
    /// @param type the type, as in [dev.talma.observation.Counters#waiting()]
    /// @param waiting gives the number of messages that wait in the mailboxes of this type. Every
    ///   thread can call it at every time
    void typeStarted(String type, LongSupplier waiting);

    /// Called when an ask has its outcome. Not called for an ask without a deadline, that is, with
    /// a timeout of 36 years or more: such an ask is a subscription, which may last for months.
    ///
    /// @param type the type of the asked actor, as in [dev.talma.observation.Counters#waiting()]
    /// @param outcome `answered`, or the reason why the ask has failed
    /// @param took the time from the ask to the outcome
    void asked(String type, AskOutcome outcome, Duration took);

    /// Called when the code of an actor has thrown an exception. Does nothing by default.
    ///
    /// @param type the type of the actor, as in [dev.talma.observation.Counters#waiting()]
    default void crashed(String type) {}

    /// Called when an actor has needed more than 10 ms for one message, also if it has thrown an
    /// exception. Does nothing by default.
    ///
    /// @param type the type of the actor, as in [dev.talma.observation.Counters#waiting()]
    /// @param message the simple name of the message's class
    /// @param took the time in the actor's code, without the time in the mailbox
    default void slowMessage(String type, String message, Duration took) {}

    /// Called when the store has handled a commit, which contains the changes of one or more
    /// durable actors.
    ///
    /// @param changes the number of changes
    /// @param succeeded whether the changes are stored; if not, the system tries again
    /// @param took the time that the store needed
    void committed(int changes, boolean succeeded, Duration took);

    /// Called when this system has [parked][dev.talma.durable.ParkedWork] a message or a reminder.
    /// Does nothing by default.
    ///
    /// @param type the name of the type of the actor that has failed to handle the work
    default void parked(String type) {}

    /// Called when a workflow has started or ended on this system, and each time that it is found
    /// stuck. Does nothing by default.
    ///
    /// @param type the name of the workflow's type
    /// @param event `started`, `done`, `failed`, `cancelled`, `abandoned` or `stuck`
    /// @param cause why the workflow is stuck: `changed code`, or the simple name of an exception's
    ///   class; otherwise `none`
    default void workflow(String type, String event, String cause) {}

    /// Called when an attempt of a workflow's step has ended. Does nothing by default.
    ///
    /// @param type the name of the workflow's type
    /// @param succeeded whether the attempt has returned a result
    /// @param took the time of the attempt
    default void stepAttempted(String type, boolean succeeded, Duration took) {}

    /// Called once for each gauge and subject: see [dev.talma.observation.Problems#publish]. Does
    /// nothing by default.
    ///
    /// @param gauge the gauge
    /// @param subject the value of its tag
    /// @param value gives the current value. It lives as long as the system, and every thread can
    ///   call it at every time
    default void gaugeStarted(Gauge gauge, String subject, DoubleSupplier value) {}

    /// Called once, when the system has closed. Other methods can still be called afterwards.
    void end();
  }

  /// How an ask has ended.
  enum AskOutcome {
    /// An actor has replied.
    ANSWERED,
    /// There was no reply in time.
    TIMED_OUT,
    /// The actor waited for a reply of the asker.
    DEADLOCKED,
    /// The actor has [failed][dev.talma.Context#fail] the request.
    FAILED,
    /// The actor has crashed, has stopped or has not run, or its node was lost.
    STOPPED,
    /// The actor has handled the request without a reply.
    NOT_ANSWERED,
    /// The asker was interrupted, or has cancelled the ask.
    CANCELLED,
    /// The request could not be sent, for example because the mailbox was full.
    NOT_SENT
  }
}

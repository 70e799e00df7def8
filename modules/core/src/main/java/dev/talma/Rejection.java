package dev.talma;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks an exception class, and its subclasses, as a "no" of the application. If a handler throws
/// it, the actor does not crash. A durable actor rolls the message back, and the message then fails
/// as after [Context#fail(Request, Throwable)]. If a step of a workflow throws it, the step fails
/// without a retry.
///
/// {@snippet :
/// @Rejection
/// final class SoldOut extends RuntimeException {
///   SoldOut() {
///     super("sold out");
///   }
/// }
/// }
///
/// The asker gets a [RequestFailedException] with this exception as its cause, on each node.
/// [ActorRef#call(Request)] throws the exception itself.
///
/// A durable actor also takes back the timers that the message has set. They stay if the message came from
/// a timer or from background work, or if the timer repeats it, so that a poll continues.
///
/// An actor in memory keeps what it has changed in place or sent, so check first. A loop in memory has
/// to catch the exception, and to pass it to [Context#resume(Throwable)]. A durable [Handler] or loop
/// begins again with its stored state, because Talma cannot reset its variables, so prefer
/// [Context#fail(Request, Throwable)] there.
///
/// The exception is still a crash if it is thrown outside of a message, after a reply has been sent,
/// after a forward, as the cause of another exception, or if it has come out of a `call` of this message.
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Rejection {}

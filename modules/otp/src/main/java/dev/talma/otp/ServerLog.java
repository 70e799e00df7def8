package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Signal;
import dev.talma.plumbing.LogOnce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log messages of servers, registries and streams.
final class ServerLog {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.otp");

  /// The warnings that a class of machines or functions has got.
  private static final ClassValue<LogOnce> WARNED =
      new ClassValue<>() {
        @Override
        protected LogOnce computeValue(Class<?> type) {
          return new LogOnce();
        }
      };

  private ServerLog() {}

  static void entersAtEachLoad(ActorRef<?> server, Class<?> machine) {
    once(
        server,
        machine,
        "{} ({}) is durable, and gets an enter event at each load. Put an effect that must happen once, such as a payment, into the transition");
  }

  static void replacesSavedState(ActorRef<?> server, Class<?> behaviour) {
    once(
        server,
        behaviour,
        "{} ({}) has started with a saved state, and the first event of its init has replaced that state. If the event is only for the first start, call ctx().onRestore in init, which then runs in its place");
  }

  private static void once(ActorRef<?> server, Class<?> machine, String format) {
    if (WARNED.get(machine).isFirst(format)) {
      LOG.warn(format, server, machine.getName());
    }
  }

  static void sourceHoldsResultsBack(Class<?> work) {
    if (WARNED.get(work).isFirst("source")) {
      LOG.warn(
          "An asyncStream in {} has finished results, but its caller has been waiting for the next item for over a second. If the source works in any thread, as a queue does, use ParallelOptions.withItemsReadByCaller(false) to get the results at once. If the source needs the caller's transaction or thread-local values, pass true to avoid this warning",
          work.getNestHost().getName());
    }
  }

  static void unexpectedInfo(ActorRef<?> server, Object message) {
    LOG.warn("{} has no handleInfo and drops {}", server, message.getClass().getName());
  }

  static void unexpectedSignal(ActorRef<?> server, Signal signal) {
    LOG.warn("{} has no handleSignal and drops {}", server, signal);
  }

  static void traceFailed(ActorRef<?> server, Throwable cause) {
    LOG.error("A trace of {} threw an exception and was ended", server, cause);
  }

  static void stoppedAsCrashed(ActorRef<?> server, Throwable cause) {
    LOG.error("{} is stopped with a crash as the exit reason", server, cause);
  }

  static void keyFailed(ActorRef<?> registry, ActorRef<?> member, Throwable cause) {
    LOG.error("A key of {} could not be removed from {}", member, registry, cause);
  }

  static void listenerFailed(ActorRef<?> listener, Throwable cause) {
    LOG.warn("{} did not get an event of a registry", listener, cause);
  }

  static void listenerFull(ActorRef<?> listener, Object message) {
    LOG.warn("The mailbox of {} is full, so it misses {}", listener, message.getClass().getName());
  }
}

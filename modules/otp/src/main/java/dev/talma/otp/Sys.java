package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.plumbing.SystemMessages;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Inspects and controls running servers: the module `sys` of Erlang/OTP. The servers need no code
/// for this. The methods work with every [GenServer], and also with state machines, supervisors and
/// agents.
///
/// Each call is a message, so the server first handles the messages that arrived before the call. A
/// call waits up to 5 s, and fails with the same exceptions as an ask. If the actor is not a
/// server, the call fails with a [dev.talma.RequestFailedException].
///
/// *Threading*: any thread may call these methods, but a server cannot inspect or control itself.
public final class Sys {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int LOG_SIZE = 10;

  private Sys() {}

  /// {@return the state of a server, as its last callback returned it}
  ///
  /// @param server the server
  public static Object getState(ActorRef<?> server) {
    return SystemMessages.ask(server, new SysRequest.GetState(), TIMEOUT);
  }

  /// {@return the state and the class of a server, the number of its waiting messages, and whether
  /// the server is suspended}
  ///
  /// @param server the server
  public static ServerStatus getStatus(ActorRef<?> server) {
    return SystemMessages.ask(server, new SysRequest.GetStatus(), TIMEOUT);
  }

  /// Replaces the state of a server. Use this method only for debugging, or to repair a running
  /// system: the type of the new state is not checked. If the function throws, the state does not
  /// change, and the call fails with this exception as the cause.
  ///
  /// @param server the server
  /// @param change takes the old state and returns the new state; runs in the server
  /// @return the new state
  public static Object replaceState(ActorRef<?> server, UnaryOperator<Object> change) {
    Objects.requireNonNull(change, "change");
    return SystemMessages.ask(server, new SysRequest.ReplaceState(change), TIMEOUT);
  }

  /// Suspends a server. A suspended server handles only the calls of [Sys], and all other messages
  /// wait. If the server is already suspended, the call has no effect.
  ///
  /// @param server the server
  public static void suspend(ActorRef<?> server) {
    Boolean _ = SystemMessages.ask(server, new SysRequest.Suspend(), TIMEOUT);
  }

  /// Resumes a suspended server. After this call, the server handles the waiting messages, in their
  /// order.
  ///
  /// @param server the server
  public static void resume(ActorRef<?> server) {
    Boolean _ = SystemMessages.ask(server, new SysRequest.Resume(), TIMEOUT);
  }

  /// Calls a function for each event of a server from now on. If the function throws, the exception
  /// is logged, and the trace ends.
  ///
  /// @param server the server
  /// @param listener gets the events; runs in the server, so a slow function delays the server
  /// @return an object that ends the trace, without waiting for the server
  public static Cancellable trace(ActorRef<?> server, Consumer<? super ServerEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    Consumer<ServerEvent> own = listener::accept; // a new object, which identifies this trace
    Boolean _ = SystemMessages.ask(server, new SysRequest.Trace(own), TIMEOUT);
    return () -> SystemMessages.send(server, new SysRequest.NoTrace(own));
  }

  /// Turns the log of a server on or off. The log keeps the last 10 events of the server in memory.
  ///
  /// @param server the server
  /// @param on whether to keep events; false also removes the events that the log contains
  public static void log(ActorRef<?> server, boolean on) {
    setLogSize(server, on ? LOG_SIZE : 0);
  }

  /// Turns the log of a server on, and sets the size of the log.
  ///
  /// @param server the server
  /// @param size how many events to keep; positive
  /// @throws IllegalArgumentException if the size is not positive
  public static void log(ActorRef<?> server, int size) {
    if (size < 1) {
      throw new IllegalArgumentException(
          "The size of the log must be positive, but is "
              + size
              + "; to turn the log off, use log(server, false)");
    }
    setLogSize(server, size);
  }

  private static void setLogSize(ActorRef<?> server, int size) {
    Boolean _ = SystemMessages.ask(server, new SysRequest.Log(size), TIMEOUT);
  }

  /// {@return the last events of a server, the oldest first}
  ///
  /// {@snippet :
  /// Sys.log(counter, true);
  /// int one = counter.ask(new Counter.Message.Add(1));
  /// List<ServerEvent> last = Sys.log(counter);
  /// }
  ///
  /// @param server the server
  /// @throws dev.talma.RequestFailedException if the log is off
  public static List<ServerEvent> log(ActorRef<?> server) {
    return SystemMessages.ask(server, new SysRequest.GetLog(), TIMEOUT);
  }

  /// Turns the statistics of a server on or off. The statistics begin at zero.
  ///
  /// @param server the server
  /// @param on whether to count messages
  public static void statistics(ActorRef<?> server, boolean on) {
    Boolean _ = SystemMessages.ask(server, new SysRequest.Statistics(on), TIMEOUT);
  }

  /// {@return how much a server has done since its statistics were turned on}
  ///
  /// @param server the server
  /// @throws dev.talma.RequestFailedException if the statistics are off
  public static ServerStatistics statistics(ActorRef<?> server) {
    return SystemMessages.ask(server, new SysRequest.GetStatistics(), TIMEOUT);
  }

  /// Stops a server and waits until it has ended, however long its `terminate` takes. The server
  /// first handles the messages that were sent before this call. The supervision of the server does
  /// not restart the server. If the server waits for a restart, it ends without this restart. This
  /// method also works with actors that are not servers.
  ///
  /// @param server the server
  /// @param reason the exit reason; [ExitReason.Crashed] is logged as an error
  /// @throws IllegalArgumentException if the reason is [ExitReason.NoProcess] or
  ///   [ExitReason.NoConnection], because no actor can end with these reasons
  /// @throws IllegalStateException if the caller is below the server in the tree, because both
  ///   would wait for each other; nothing is stopped
  /// @throws dev.talma.AskException if the caller is the server itself; nothing is stopped
  /// @throws AskInterruptedException if the waiting thread is interrupted; its interrupt flag is
  ///   set
  /// @throws dev.talma.NoProcessException if the server had already ended
  public static void terminate(ActorRef<?> server, ExitReason reason) {
    Objects.requireNonNull(reason, "reason");
    if (reason instanceof ExitReason.NoProcess || reason instanceof ExitReason.NoConnection) {
      throw new IllegalArgumentException(
          server
              + " cannot end as "
              + reason
              + "; only monitors and references report this reason");
    }
    ActorStopper.of(server, reason);
  }
}

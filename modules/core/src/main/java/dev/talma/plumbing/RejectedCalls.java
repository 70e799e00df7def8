package dev.talma.plumbing;

import dev.talma.Rejection;
import dev.talma.RequestFailedException;
import dev.talma.internal.Rejections;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rejections that have come out of `call` and `callOnce` during one message, one task, one attempt of a step, or
/// one run of a workflow's function. If one of them passes that code, it is a [RequestFailedException] again.
///
/// For example, a teller debits one wallet, and the second wallet throws `Frozen`. If that were the teller's
/// own rejection, its asker would hear "no", and the first wallet's money would be gone.
///
/// *Threading*: the thread that runs that code.
public final class RejectedCalls {
  private static final ScopedValue<RejectedCalls> CURRENT = ScopedValue.newInstance();

  /// The references are weak, because an import may catch a million rejections in one step.
  private final List<Received> all = new ArrayList<>(2);

  private int sizeOfNextPurge = 64;

  private static final class Received extends WeakReference<Throwable> {
    final String failure;

    Received(Throwable rejection, RequestFailedException failure) {
      super(rejection);
      this.failure = String.valueOf(failure.getMessage());
    }
  }

  /// Workflows recognize the failure of their last call by its identity.
  private @Nullable RequestFailedException last;

  /// Begins without a rejection.
  public RejectedCalls() {}

  /// {@return the reply of an ask} Throws an unchecked [Rejection] as itself.
  public static <R> R unwrapping(Supplier<R> ask) {
    try {
      return ask.get();
    } catch (RequestFailedException failed) {
      if (!(failed.getCause() instanceof RuntimeException rejection
          && rejection.getClass().isAnnotationPresent(Rejection.class))) {
        throw failed;
      }
      if (CURRENT.isBound()) {
        CURRENT.get().add(rejection, failed);
        CURRENT.get().last = failed;
      }
      Rejections.ofCurrentMessage().ifPresent(calls -> calls.add(rejection, failed));
      showCaller(rejection);
      throw rejection;
    }
  }

  /// {@return the result of code that is no message} If the rejection of one of its calls passes, this
  /// method throws what an ask would have thrown.
  public static <T extends @Nullable Object, X extends Throwable> T around(
      ScopedValue.CallableOp<T, X> code) throws X {
    var calls = new RejectedCalls();
    try {
      return ScopedValue.where(CURRENT, calls).call(code);
    } catch (RuntimeException thrown) {
      Optional<RequestFailedException> failure = calls.failureOf(thrown);
      throw failure.isPresent() ? failure.get() : thrown;
    }
  }

  /// {@return the failure of the ask that this very exception has come out of; empty if there is none}
  public Optional<RequestFailedException> failureOf(Throwable thrown) {
    if (last != null && last.getCause() == thrown) {
      return Optional.of(last);
    }
    return all.stream()
        .filter(it -> it.refersTo(thrown))
        .findFirst()
        .map(it -> new RequestFailedException(it.failure, thrown))
        .or(() -> failureOnAnyThread(thrown));
  }

  /// As [#failureOf], for a call on another thread, as in a stream with `Gatherers.mapConcurrent`. The
  /// frames of the caller show that call. They prove nothing for a constant, which its own actor throws again.
  public static Optional<RequestFailedException> failureOnAnyThread(Throwable thrown) {
    if (!thrown.getClass().isAnnotationPresent(Rejection.class)) {
      return Optional.empty();
    }
    List<StackTraceElement> frames = List.of(thrown.getStackTrace());
    List<StackTraceElement> ofActor = frames.stream().takeWhile(it -> !isOfCall(it)).toList();
    boolean isMadeForOneRequest =
        ofActor.isEmpty() // a stored answer
            || (ofActor.stream().anyMatch(RejectedCalls::isOfMessage)
                && ofActor.stream().noneMatch(it -> it.getMethodName().endsWith("clinit>")));
    boolean isCopy = frames.stream().anyMatch(RejectedCalls::isOfCopy);
    if (ofActor.size() < frames.size() && isMadeForOneRequest) {
      return Optional.of(
          new RequestFailedException(
              "Another actor has rejected a call. If this actor has thrown its own exception a second time, throw a new one, or keep it in a static field",
              thrown));
    }
    return isCopy && thrown.getCause() != null
        ? failureOnAnyThread(thrown.getCause())
        : Optional.empty();
  }

  /// An exception in a field of a handler has no such frame.
  private static boolean isOfMessage(StackTraceElement frame) {
    return isIn(frame, "dev.talma.internal.HandlerCell", "callHandler")
        || isIn(frame, "dev.talma.internal.LoopCell", "oneRun");
  }

  /// A parallel stream throws a copy of the exception of another thread, with the original as its cause.
  private static boolean isOfCopy(StackTraceElement frame) {
    return isIn(frame, ForkJoinTask.class.getName(), "getException");
  }

  private static boolean isOfCall(StackTraceElement frame) {
    return isIn(frame, RejectedCalls.class.getName(), "unwrapping");
  }

  private static boolean isIn(StackTraceElement frame, String type, String method) {
    return frame.getClassName().equals(type) && frame.getMethodName().equals(method);
  }

  private void add(Throwable rejection, RequestFailedException failure) {
    if (all.size() == sizeOfNextPurge) {
      all.removeIf(it -> it.refersTo(null));
      sizeOfNextPurge = 2 * all.size() + 64;
    }
    all.add(new Received(rejection, failure));
  }

  /// Appends the frames of the caller to those of the actor. They replace the frames of an earlier caller,
  /// because a constant exception has many callers.
  private static void showCaller(Throwable rejection) {
    rejection.setStackTrace(
        Stream.concat(
                Stream.of(rejection.getStackTrace()).takeWhile(frame -> !isOfCall(frame)),
                Stream.of(new Throwable().getStackTrace()).skip(1))
            .toArray(StackTraceElement[]::new));
  }
}

package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import java.util.function.Supplier;

/// Sees each call with which the current thread is about to reach another actor. A workflow's function
/// runs with such a guard, because each replay would repeat these calls.
///
/// Each way to another actor asks [#current()] before it has any effect. If a method of the guard throws,
/// nothing happens. This class allows everything.
///
/// *Threading*: the guarded thread.
public class OutputGuard {
  private static final OutputGuard NONE = new OutputGuard();
  private static final ScopedValue<OutputGuard> CURRENT = ScopedValue.newInstance();

  /// Spares a program without workflows the look-up at each send. Only a thread that has set this field
  /// depends on its value, so it need not be volatile.
  private static boolean isUsed;

  /// Makes a guard that allows everything.
  protected OutputGuard() {}

  /// {@return the guard of the current thread}
  public static OutputGuard current() {
    return isUsed ? CURRENT.orElse(NONE) : NONE;
  }

  /// Whether the current thread has a guard.
  public static boolean isPresent() {
    return current() != NONE;
  }

  /// {@return the result of code that runs on this thread with a guard}
  public static <T, X extends Throwable> T with(
      OutputGuard guard, ScopedValue.CallableOp<T, X> code) throws X {
    isUsed = true;
    return ScopedValue.where(CURRENT, guard).call(code);
  }

  /// {@return the result of Talma's own code, which serves other work than that of the guarded thread}
  public static <T> T without(Supplier<T> code) {
    return isPresent() ? with(NONE, code::get) : code.get();
  }

  /// Whether a message without a reply is sent. If not, the caller returns normally.
  public boolean allowsSend(Object message) {
    return true;
  }

  /// Called before a request whose reply the caller needs.
  public void beforeAsk(Object request) {}

  /// As [#allowsSend], for a call that is no message, and that the caller can do without.
  ///
  /// @param method the public method, such as `ActorSystem.erase`
  public boolean allowsCall(String method) {
    return true;
  }

  /// As [#beforeAsk], for a call that is no message, and whose result the caller needs.
  ///
  /// @param method the public method, such as `ActorOwner.spawn`
  public void beforeCall(String method) {}

  /// Called after the thread has spawned an actor, or has opened a scope.
  public void onSpawned(Object actor) {}

  /// As [#allowsCall], for a call that ends an actor or a scope.
  public boolean allowsStop(String method, Object actor) {
    return true;
  }

  /// {@return the reply to a request that its receiver handles only once}
  ///
  /// @param id tells this request from the others to the same receiver
  /// @param ask makes the call
  public <R> R once(
      ActorSystem system, ActorId receiver, String id, Request<?, R> request, Supplier<R> ask) {
    return ask.get();
  }
}

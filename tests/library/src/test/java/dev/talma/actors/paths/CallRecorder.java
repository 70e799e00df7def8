package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.Context;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records which methods of contexts and references the code of the cases calls.
final class CallRecorder {
  /// The calls of one [Invocation]. The defaults record nothing, and make no proxy.
  interface Calls {
    Calls NONE = new Calls() {};

    default <M> Context<M> of(Context<M> ctx) {
      return ctx;
    }

    default <M> ActorRef<M> of(ActorRef<M> ref) {
      return ref;
    }

    default void onReturned() {}

    default void onThrown() {}
  }

  /// The methods after which the code of a case has returned.
  final Set<Method> beforeReturn = ConcurrentHashMap.newKeySet();

  /// The methods that have returned before the code of a case has thrown.
  final Set<Method> beforeThrow = ConcurrentHashMap.newKeySet();

  Calls newCalls() {
    return new RecordedCalls();
  }

  private final class RecordedCalls implements Calls {
    private final Set<Method> methods = ConcurrentHashMap.newKeySet();

    @Override
    public <M> Context<M> of(Context<M> ctx) {
      return proxy(Context.class, ctx);
    }

    @Override
    public <M> ActorRef<M> of(ActorRef<M> ref) {
      return proxy(ActorRef.class, ref);
    }

    @SuppressWarnings("unchecked") // the proxy has the interface of its target
    <T> T proxy(Class<?> type, T target) {
      return (T)
          Proxy.newProxyInstance(
              type.getClassLoader(), new Class<?>[] {type}, new Recording(this, target));
    }

    @Override
    public void onReturned() {
      beforeReturn.addAll(methods);
    }

    @Override
    public void onThrown() {
      beforeThrow.addAll(methods);
    }
  }

  private record Recording(RecordedCalls calls, Object target) implements InvocationHandler {
    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      try {
        Object result =
            method.invoke(
                target,
                Stream.ofNullable(arguments).flatMap(Stream::of).map(Recording::real).toArray());
        calls.methods.add(method);
        return result instanceof Context.Timers<?>
            ? calls.proxy(Context.Timers.class, result)
            : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    /// Talma takes only its own references.
    private static @Nullable Object real(@Nullable Object argument) {
      return argument instanceof Proxy
              && Proxy.getInvocationHandler(argument) instanceof Recording it
          ? it.target
          : argument;
    }
  }
}

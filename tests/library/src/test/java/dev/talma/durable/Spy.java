package dev.talma.durable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/// Makes stores that let a test see or change each call of another store.
public final class Spy {
  private Spy() {}

  public interface Call {
    Object run() throws Throwable;
  }

  public interface Watcher {
    /// {@return the result of a call}
    Object around(String method, Object[] arguments, Call call) throws Throwable;
  }

  public static Store on(Store store, Watcher watcher) {
    InvocationHandler handler =
        (_, method, arguments) ->
            watcher.around(
                method.getName(),
                arguments,
                () -> {
                  try {
                    return method.invoke(store, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
    return (Store)
        Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
  }

  /// {@return a store that never forgets an actor without a state} A virtual clock can pass a whole
  /// [lease][Store#LEASE] before it is renewed. As after a long outage, the actor would lose its
  /// row, and its handler would run again.
  public static Store withEndlessLeases(Store store) {
    return on(store, (method, _, call) -> method.equals("deleteEmpty") ? false : call.run());
  }
}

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
}

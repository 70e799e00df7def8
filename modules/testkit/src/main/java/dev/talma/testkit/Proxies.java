package dev.talma.testkit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Puts code around the calls of an interface.
final class Proxies {
  private Proxies() {}

  interface Call {
    @Nullable Object run() throws Throwable;
  }

  static <T> T of(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /// Passes a call of a proxy on, and throws what the target throws.
  static @Nullable Object forward(
      Object proxy, Object target, Method method, Object @Nullable [] arguments) throws Throwable {
    if (arguments != null && method.getDeclaringClass() == Object.class) {
      return proxy == arguments[0]; // equals
    }
    try {
      boolean _ = method.trySetAccessible(); // the interface of a test is seldom public
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw Objects.requireNonNull(thrown.getCause());
    }
  }
}

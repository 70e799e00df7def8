package dev.talma.spring;

import dev.talma.spi.ThreadReset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/// Keeps the context of Spring Security from passing from one actor to another. Programs do not use
/// this class.
public final class SecurityReset implements ThreadReset {
  /// A tool may have this jar without any class of Spring.
  private static final boolean HAS_SECURITY =
      SecurityReset.class
              .getClassLoader()
              .getResource("org/springframework/security/core/context/SecurityContextHolder.class")
          != null;

  /// Called by the service loader.
  public SecurityReset() {}

  @Override
  public void reset() {
    if (HAS_SECURITY) {
      Strategies.clearAll();
    }
  }

  /// Collects the beans that method security uses in place of the static holder.
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(SecurityContextHolder.class)
  @Lazy(false)
  static class Strategies implements DisposableBean {
    private static final List<SecurityContextHolderStrategy> ALL = new CopyOnWriteArrayList<>();
    private final List<SecurityContextHolderStrategy> own;

    Strategies(ObjectProvider<SecurityContextHolderStrategy> beans) {
      own = beans.stream().toList();
      ALL.addAll(own);
    }

    static void clearAll() {
      clear(SecurityContextHolder.getContextHolderStrategy());
      ALL.forEach(Strategies::clear);
    }

    /// The global strategy has one login for the whole process, by the choice of the application.
    private static void clear(SecurityContextHolderStrategy strategy) {
      if (!strategy.getClass().getName().endsWith(".GlobalSecurityContextHolderStrategy")) {
        strategy.clearContext();
      }
    }

    @Override
    public void destroy() {
      own.forEach(ALL::remove);
    }
  }
}

package dev.talma.spring;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/// Tells each [TestStoreSharing] whether tests use its context. Spring 6 pauses no context, and
/// Spring 7 does not pause the context around a nested test class.
final class TestStoreSharingListener implements TestExecutionListener, Ordered {
  private static final ThreadLocal<@Nullable TestStoreSharing> ENTERED = new ThreadLocal<>();

  TestStoreSharingListener() {}

  /// {@return an order before each listener that loads a context}
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void beforeTestClass(TestContext test) {
    leave();
    if (sharingOf(test).filter(TestStoreSharing::isStale).isPresent()) {
      test.markApplicationContextDirty(HierarchyMode.CURRENT_LEVEL);
    }
    enter(test);
  }

  @Override
  public void prepareTestInstance(TestContext test) {
    leave();
    // The instance of a nested class may come next, and its context has to find this one paused.
    var _ = test.getApplicationContext();
    enter(test);
  }

  @Override
  public void beforeTestMethod(TestContext test) {
    enter(test);
  }

  @Override
  public void afterTestClass(TestContext test) {
    leave();
    sharingOf(test).ifPresent(TestStoreSharing::leave);
  }

  private static void enter(TestContext test) {
    leave();
    sharingOf(test)
        .ifPresent(sharing -> {
          ENTERED.set(sharing);
          sharing.enter();
        });
  }

  private static void leave() {
    TestStoreSharing last = ENTERED.get();
    ENTERED.remove();
    if (last != null) {
      last.leave();
    }
  }

  private static Optional<TestStoreSharing> sharingOf(TestContext test) {
    try {
      return test.hasApplicationContext()
          ? Optional.ofNullable(
              test.getApplicationContext().getBeanProvider(TestStoreSharing.class).getIfUnique())
          : Optional.empty();
    } catch (IllegalStateException _) {
      return Optional.empty(); // the test has closed its context
    }
  }
}

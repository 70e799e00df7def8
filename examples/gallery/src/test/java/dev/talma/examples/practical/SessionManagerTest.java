package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskException;
import dev.talma.examples.practical.SessionManager.User;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SessionManagerTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private final MemoryStore store = new MemoryStore();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime()
              .withSystem(s -> s.withStore(store).withTypes(SessionManager.USER)));

  @Test
  void visitsKeepASessionOpenThroughMoves(TestSystem system) {
    var ada = system.actor(TestActors.moving(SessionManager.USER), "Ada");
    String phone = ada.ask(new User.LogIn(HOUR));
    String laptop = ada.ask(new User.LogIn(HOUR));
    system.advanceThrough(Duration.ofMinutes(40));
    assertTrue(ada.ask(new User.Visit(phone)));
    system.advanceThrough(Duration.ofMinutes(40));
    assertTrue(ada.ask(new User.Visit(phone)));
    assertFalse(ada.ask(new User.Visit(laptop)));
    assertEquals(1, ada.ask(new User.LogOutEverywhere()));
    assertFalse(ada.ask(new User.Visit(phone)));
  }

  @Test
  void badTokensHarmNoSession(TestSystem system) {
    var ada = system.actor(SessionManager.USER, "Ada");
    String phone = ada.ask(new User.LogIn(HOUR));
    assertFalse(ada.ask(new User.Visit("")));
    assertThrows(AskException.class, () -> ada.ask(new User.Visit(null)));
    system.crashes().expect(ada, NullPointerException.class);
    assertTrue(ada.ask(new User.Visit(phone)));
  }

  @Test
  void sessionExpiresWhileTheServerIsDown(TestSystem system) {
    String phone = system.actor(SessionManager.USER, "Ada").ask(new User.LogIn(HOUR));
    var later = system.time().now().plus(HOUR.multipliedBy(2));
    system.close();
    try (var next =
        TestSystem.create(
            "next",
            t ->
                t.withVirtualTimeAt(later)
                    .withSystem(s -> s.withStore(store).withTypes(SessionManager.USER)))) {
      assertFalse(next.actor(SessionManager.USER, "Ada").ask(new User.Visit(phone)));
    }
  }
}

package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A store in memory rejects the work of unregistered types, as a database does.
class MemoryStoreRefusalsTest {
  enum Call implements Request<Call, String> {
    REMIND,
    SEND,
    NOTHING
  }

  private final MemoryStore store = new MemoryStore();
  private final ActorType<Call> desks =
      ActorType.statefulFrom(
              "desk",
              Call.class,
              Integer.class,
              0,
              (calls, call, ctx) -> {
                switch (call) {
                  case REMIND -> ctx.remind("later", Duration.ofDays(1), Call.NOTHING);
                  case SEND -> ctx.system().actor(this.desks, "other").send(Call.NOTHING);
                  case NOTHING -> {}
                }
                ctx.reply(call, "done");
                return calls + 1;
              })
          .durable();

  private TestSystem open(ActorType<?>... types) {
    return TestSystem.create(
        "app", t -> t.toleratingCrashes().withSystem(s -> s.withStore(store).withTypes(types)));
  }

  private String ask(ActorSystem system, Call call) {
    return system.actor(desks, "1").ask(call);
  }

  @ParameterizedTest
  @EnumSource(names = {"REMIND", "SEND"})
  @Tag("DU-56")
  void workIsRejectedUntilAnySystemHasRegisteredItsType(Call call) {
    try (var job = open()) {
      assertEquals("done", ask(job, Call.NOTHING));
      String why = assertThrows(AskException.class, () -> ask(job, call)).getMessage();
      assertTrue(why.contains("The type \"desk\" is not registered"), why);
    }
    try (var service = open(desks)) {
      assertEquals("done", ask(service, call));
    }
    try (var job = open()) {
      assertEquals("done", ask(job, call));
    }
  }
}

package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorType;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.durable.AtDesk;
import dev.talma.durable.Desk.Job;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Storage;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(names = {"LOOP", "HANDLER_IN_CLUSTER"})
class JournalTest extends AtDesk {
  private static final ActorId ANN = new ActorId("desk", "ann");

  @BeforeEach
  void addJournal() {
    desk.changeType(ActorType::withJournal);
  }

  private List<String> stored() {
    return desk.store.entries(ANN, 0, 99).stream().map(it -> it.number() + it.tag()).toList();
  }

  @Test
  @Tag("DU-40")
  void entriesAreStoredWithTheirStepOrNotAtAll() {
    desk.run("ann", ctx -> ctx.journal().append("a", "1"));
    desk.on(
        "crash",
        ctx -> {
          ctx.journal().clear();
          ctx.journal().append("lost", "2");
          ctx.journal().label(Optional.of("lost"));
          throw new IOException("after the append");
        });
    assertThrows(TalmaException.class, () -> desk.at("ann").ask(new Job.Ask("crash")));
    desk.store.loseNextAnswer();
    desk.run("ann", ctx -> ctx.journal().append("b", "3"));
    desk.restart();
    desk.run(
        "ann",
        ctx -> {
          assertEquals(3, ctx.journal().append("c", "4").number());
          assertEquals(
              List.of(new JournalEntry(2, "b", "3"), new JournalEntry(3, "c", "4")),
              ctx.journal().read(1, 9));
        });
    assertEquals(List.of("1a", "2b", "3c"), stored());
    assertEquals(List.of(), Storage.of(desk.system()).labelled(desk.type(), "lost", "", 9));
  }

  @Test
  @Tag("DU-40")
  void stepsThatShareACommitKeepTheirOrder() {
    desk.run("ann", ctx -> ctx.journal().append("old", "1"));
    desk.on("append", ctx -> ctx.journal().append("new", "2"));
    desk.on("clear", ctx -> ctx.journal().clear());
    desk.store.hold();
    Stream.of("append", "append", "clear", "append", "append")
        .forEach(job -> desk.at("ann").send(new Job.Do(job)));
    Await.until("all steps have ended", () -> desk.attempts("append") == 4);
    desk.store.release();
    desk.run("ann", _ -> {});
    assertEquals(List.of("1new", "2new"), stored());
  }

  @Test
  @Tag("DU-41")
  void markStartsTheActorAfterItsEndAndAfterARestart() {
    AtomicInteger starts = new AtomicInteger();
    desk.atStart = _ -> starts.incrementAndGet();
    desk.run("ann", ctx -> ctx.journal().markWork(true));
    desk.at("ann").kill();
    Await.until("it runs again", () -> starts.get() == 2);
    desk.restart();
    Await.until("it runs again", () -> starts.get() >= 3);
    desk.run("ann", ctx -> ctx.journal().markWork(false));
    assertEquals(List.of(), desk.store.due("desk", Instant.MAX, 9));
  }
}

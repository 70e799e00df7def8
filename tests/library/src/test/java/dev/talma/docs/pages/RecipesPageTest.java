package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.testkit.junit.TolerateCrashes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The code of `docs/manual/recipes.md`.
@ExtendWith(TalmaExtension.class)
class RecipesPageTest {
  interface Server {
    void send(String text) throws IOException;
  }

  record Mail(String text, int attempt) {}

  static Actor<Mail> sender(Server server) {
    return (mailbox, ctx) -> {
      for (var mail : mailbox) {
        try {
          server.send(mail.text());
        } catch (IOException e) {
          Mail again = new Mail(mail.text(), mail.attempt() + 1);
          ctx.schedule(again, Duration.ofSeconds(1L << mail.attempt())); // after 1, 2, 4, 8 … s
        }
      }
    };
  }

  @Test
  @OnVirtualTime
  void failedMailIsSentAgain(TestSystem system, Probe<String> sent) {
    ActorRef<String> target = sent.ref();
    int[] failures = {2};
    ActorRef<Mail> sender =
        system.spawn(
            sender(text -> {
              if (failures[0]-- > 0) {
                throw new IOException("busy");
              }
              target.send(text);
            }));
    sender.send(new Mail("hello", 0));
    system.advance(Duration.ofSeconds(3));
    sent.expect("hello");
  }

  static Actor<String> batches(Consumer<List<String>> insert) {
    return (mailbox, ctx) -> {
      List<String> rows = new ArrayList<>();
      for (var row : mailbox) {
        rows.add(row);
        if (rows.size() == 1_000 || ctx.self().waiting() == 0) {
          insert.accept(List.copyOf(rows));
          rows.clear();
        }
      }
      insert.accept(rows); // the remaining rows, when the actor stops
    };
  }

  @Test
  void rowsAreInsertedTogether(TestSystem system) {
    List<String> inserted = new ArrayList<>();
    ActorRef<String> writer = system.spawn(batches(inserted::addAll));
    for (int i = 0; i < 2_500; i++) {
      writer.send("row " + i);
    }
    writer.stop();
    system.awaitStopped(writer);
    assertEquals(2_500, inserted.size());
    assertEquals("row 2499", inserted.getLast());
  }

  sealed interface Session {
    record Visit(String page) implements Session, Request<Session, Integer> {}
  }

  static Actor<Session> session() {
    return Actor.stateful(
        () -> 0,
        (pages, message, ctx) ->
            switch (message) {
              case Session.Visit visit -> {
                ctx.reply(visit, pages + 1);
                yield pages + 1;
              }
            });
  }

  static final ActorType<Session> SESSION =
      ActorType.of("session", Session.class, () -> session())
          .withIdleTimeout(Duration.ofMinutes(30));

  @Test
  @OnVirtualTime
  void eachUserHasOneSessionThatExpires(TestSystem system) {
    String user = "ada";

    int pages = system.actor(SESSION, user).ask(new Session.Visit("/cart"));

    assertEquals(1, pages);
    assertEquals(2, system.actor(SESSION, user).ask(new Session.Visit("/pay")));
    system.advance(Duration.ofHours(1));
    assertEquals(1, system.actor(SESSION, user).ask(new Session.Visit("/cart")));
  }

  record Resize(String picture) implements Request<Resize, String> {}

  static Actor<Resize> worker() {
    return Actor.handler(() ->
        (job, ctx) -> {
          if (job.picture().isEmpty()) {
            throw new IllegalArgumentException("no picture");
          }
          ctx.reply(job, job.picture() + " 200x200");
        });
  }

  @Test
  @OnVirtualTime
  @TolerateCrashes(IllegalArgumentException.class)
  void poolSharesWork(TestSystem system) {
    ActorRef<Resize> pool =
        system.spawn(
            "resizers",
            Router.pool(8, worker().supervised(Restart.always()), Routing.leastLoaded()));
    String small = pool.ask(new Resize("cat.png")); // one of the 8 workers replies

    assertEquals("cat.png 200x200", small);
    for (int bad = 0; bad < 40; bad++) {
      assertThrows(TargetStoppedException.class, () -> pool.ask(new Resize("")));
      system.advance(Duration.ofSeconds(1));
    }
    assertEquals("dog.png 200x200", pool.ask(new Resize("dog.png")));
  }

  sealed interface Sensor {
    record Reading(int celsius) implements Sensor {}

    record Silent() implements Sensor {}
  }

  static Actor<Sensor> watchdog(Runnable alarm) {
    return (mailbox, ctx) -> {
      for (var msg : mailbox) {
        switch (msg) {
          case Sensor.Reading _ -> // a new timer replaces the timer with the same key
              ctx.timers().start("silent", new Sensor.Silent(), Duration.ofMinutes(5));
          case Sensor.Silent() -> alarm.run();
        }
      }
    };
  }

  @Test
  @OnVirtualTime
  void silentSensorRaisesAlarm(TestSystem system, Probe<String> alarms) {
    ActorRef<String> target = alarms.ref();
    ActorRef<Sensor> watchdog = system.spawn(watchdog(() -> target.send("silent")));
    watchdog.send(new Sensor.Reading(21));
    system.advance(Duration.ofMinutes(4));
    watchdog.send(new Sensor.Reading(22));
    system.advance(Duration.ofMinutes(4));
    alarms.expectNothing();
    system.advance(Duration.ofMinutes(1));
    alarms.expect("silent");
  }
}

package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.support.LoggedErrors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A new node must not reset the counters of loops without a word.
class UnsavedStatesTest {
  record Count() implements Request<Count, Integer> {}

  private static Actor<Count> loop(boolean reads, boolean saves) {
    return (mailbox, ctx) -> {
      int count = reads ? ctx.saved(Integer.class).orElse(0) : 0;
      for (Count request : mailbox) {
        count++;
        if (saves) {
          ctx.save(count);
        }
        ctx.reply(request, count);
      }
    };
  }

  private static ActorType<Count> type(String name, Supplier<Actor<Count>> factory) {
    return ActorType.of(name, Count.class, factory);
  }

  @Test
  @Tag("C-18")
  void eachTypeThatLosesItsStateGetsOneWarning() {
    Supplier<Actor<Count>> handler = () -> Actor.handler(() -> (count, ctx) -> ctx.reply(count, 1));
    List<ActorType<Count>> types =
        List.of(
            type("loop", () -> loop(false, false)),
            type("reading", () -> loop(true, false)).withState(Integer.class),
            type("saving", () -> loop(true, true)).withState(Integer.class),
            type("stateless", handler).withConstantInitialState());
    try (var log = new LoggedErrors(Level.WARN);
        var cluster = DevelopmentCluster.start(1, types.toArray(ActorType<?>[]::new))) {
      countAll(cluster, types);
      Cluster _ = cluster.add();
      countAll(cluster, types);

      List<String> lines = log.messages().stream().filter(it -> it.contains("ctx.saved")).toList();
      assertEquals(2, lines.size(), lines::toString);
      for (String expected : List.of("loop:.* moves without", "reading:.* moves without")) {
        assertTrue(lines.stream().anyMatch(it -> it.matches(".*/" + expected + ".*")), expected);
      }
    }
  }

  @Test
  @Tag("C-79")
  void actorThatDoesNotBeginWithItsStateIsRejectedBeforeItsFirstMessage() {
    Actor<Count> savesFirst =
        (mailbox, ctx) -> {
          ctx.save(0);
          loop(true, true).run(mailbox, ctx);
        };
    List<ActorType<Count>> types =
        Stream.of(
                type("unsaved", () -> loop(false, false)),
                type("unread", () -> loop(false, true)),
                type("overwriting", () -> savesFirst),
                type("handler", () -> Actor.handler(() -> (count, ctx) -> ctx.reply(count, 1))))
            .map(it -> it.withState(Integer.class))
            .toList();
    try (var _ = new LoggedErrors(Level.WARN);
        var cluster = new Deploys(1, types)) {
      for (ActorType<Count> type : types) {
        var counter = cluster.caller().actor(type, "ada");
        String text = assertThrows(AskException.class, () -> counter.ask(new Count())).toString();
        assertTrue(text.contains(type.name() + ":ada") && text.contains("ctx.saved"), text);
      }
    }
  }

  @Test
  @Tag("C-79")
  void rejectedActorKeepsAMovedStateForTheFixedProgram() {
    var fixed = type("counter", () -> loop(true, true)).withState(Integer.class).withRole("worker");
    var unread =
        type("counter", () -> loop(false, true)).withState(Integer.class).withRole("worker");
    try (var log = new LoggedErrors(Level.WARN);
        var cluster = DevelopmentCluster.start(1, c -> c.withRoles("caller").withTypes(fixed))) {
      Cluster before = cluster.add(c -> c.withRoles("worker"));
      var counter = cluster.node(0).actor(fixed, "ada");
      assertEquals(1, counter.ask(new Count()));
      Cluster faulty = cluster.add(c -> c.withRoles("worker").withTypes(unread));
      cluster.leave(before);
      String _ = log.next("crashed outside of any message");
      Cluster _ = cluster.add(c -> c.withRoles("worker"));
      cluster.leave(faulty);
      assertEquals(2, counter.ask(new Count()));
    }
  }

  @Test
  @Tag("C-79")
  void actorWhoseStateCannotMoveNeedsNoRead() {
    var undeclared = type("undeclared", () -> loop(false, true));
    var empty = type("empty", () -> loop(false, false)).withConstantInitialState();
    try (var _ = new LoggedErrors(Level.WARN);
        var cluster = new Deploys(1, List.of(undeclared, empty));
        var system = ActorSystem.create("alone")) {
      assertEquals(1, cluster.caller().actor(undeclared, "ada").ask(new Count()));
      assertEquals(1, cluster.caller().actor(empty, "ada").ask(new Count()));
      assertEquals(1, cluster.caller().spawn(loop(false, true)).ask(new Count()));
      assertEquals(1, system.actor(undeclared.withState(Integer.class), "ada").ask(new Count()));
    }
  }

  @Test
  @Tag("C-80")
  void saveOfAnotherClassFailsAndTheFormerStateMoves() {
    var isMistyped = new AtomicBoolean();
    Actor<Count> code =
        (mailbox, ctx) -> {
          int count = ctx.saved(Integer.class).orElse(0);
          for (Count request : mailbox) {
            count++;
            ctx.save(isMistyped.getAndSet(false) ? "count " + count : count);
            ctx.reply(request, count);
          }
        };
    var type = type("counter", () -> code).withState(Integer.class);
    try (var _ = new LoggedErrors(Level.WARN);
        var cluster = new Deploys(1, List.of(type))) {
      var counter = cluster.caller().actor(type, "ada");
      assertEquals(1, counter.ask(new Count()));
      isMistyped.set(true);
      String text = assertThrows(AskException.class, () -> counter.ask(new Count())).toString();
      assertTrue(text.contains("java.lang.String instead of java.lang.Integer"), text);
      cluster.roll();
      assertEquals(2, counter.ask(new Count()));
    }
  }

  sealed interface Phase {}

  record Odd() implements Phase {}

  record Even() implements Phase {}

  @Test
  @Tag("C-80")
  void eachSubtypeOfTheDeclaredClassMayBeSaved() {
    Actor<Count> code =
        (mailbox, ctx) -> {
          Phase phase = ctx.saved(Phase.class).orElse(new Even());
          for (Count request : mailbox) {
            phase = phase instanceof Even ? new Odd() : new Even();
            ctx.save(phase);
            ctx.reply(request, phase instanceof Odd ? 1 : 0);
          }
        };
    var type = type("parity", () -> code).withState(Phase.class);
    try (var cluster = new Deploys(1, List.of(type))) {
      var parity = cluster.caller().actor(type, "ada");
      assertEquals(1, parity.ask(new Count()));
      assertEquals(0, parity.ask(new Count()));
    }
  }

  private static void countAll(DevelopmentCluster cluster, List<ActorType<Count>> types) {
    for (ActorType<Count> type : types) {
      for (int i = 0; i < 20; i++) {
        cluster.actor(type, "c" + i).ask(new Count(), Duration.ofSeconds(30));
      }
    }
  }
}

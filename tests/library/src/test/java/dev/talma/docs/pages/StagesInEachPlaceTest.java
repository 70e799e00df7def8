package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.docs.pages.Purses.Before;
import dev.talma.docs.pages.Purses.Contracted;
import dev.talma.docs.pages.Purses.Expanded;
import dev.talma.docs.pages.Purses.Switched;
import dev.talma.durable.Rows;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first version of `docs/manual/schema-evolution.md` puts its purse into each place where Talma
/// stores a value.
@Tag("gate")
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
class StagesInEachPlaceTest {
  private static final Duration HOUR = Duration.ofHours(1);

  interface First {
    record Show() implements Request<Show, Before.Purse> {}
  }

  interface Stage1 {
    record Show() implements Request<Show, Expanded.Purse> {}
  }

  interface Stage3 {
    record Show() implements Request<Show, Switched.Purse> {}
  }

  interface Stage4 {
    record Show() implements Request<Show, Contracted.Purse> {}
  }

  /// The coins that a later version has found, by place.
  private final Map<String, Integer> found = new ConcurrentHashMap<>();

  /// One version of the program. Only the first version stores purses.
  private final class Version<Q extends Request<Q, V>, V> {
    final Q show;
    final V initial;
    final ToIntFunction<V> coins;
    final Rows<V> rows;
    final ActorType<V> mail;
    final ActorType<Q> bank;
    final WorkflowType<V, V> loan;

    @SuppressWarnings("unchecked") // a record has no subclass
    Version(Q show, V initial, ToIntFunction<V> coins) {
      Class<V> purse = (Class<V>) initial.getClass();
      this.show = show;
      this.initial = initial;
      this.coins = coins;
      rows = Rows.of("purses", purse);
      mail =
          ActorType.of("mail", purse, () -> Actor.<V>handler(() -> this::deliver))
              .withState(Integer.class)
              .durable();
      bank =
          ActorType.stateful("bank", (Class<Q>) show.getClass(), purse, () -> initial, this::handle)
              .durable()
              .withRows(rows)
              .withEvents(purse);
      loan =
          WorkflowType.resilient(
              "loan",
              purse,
              purse,
              (input, flow) -> {
                V result = flow.step("count", purse, _ -> initial);
                flow.sleep("wait", HOUR);
                flow.run("note", _ -> note("input", input));
                return result;
              });
    }

    boolean isFirst() {
      return initial instanceof Before.Purse;
    }

    void note(String place, V purse) {
      found.put(place, coins.applyAsInt(purse));
    }

    private V handle(V state, Q request, Context<Q> ctx) {
      if (isFirst()) {
        ctx.rows(rows).put("ada", state);
        ctx.emit(state);
        ctx.system().actor(mail, "reminder").send(state);
        ctx.system().actor(mail, "message").send(state);
      } else {
        note("state", state);
        note("row", ctx.rows(rows).get("ada").orElseThrow());
      }
      ctx.reply(request, state);
      return state;
    }

    private void deliver(V purse, Context<V> ctx) {
      String place = ctx.self().name();
      if (isFirst() && place.equals("reminder")) {
        ctx.remind("later", HOUR, purse);
      } else if (initial instanceof Switched.Purse) {
        note(place, purse);
      } else {
        throw new IllegalStateException("the mail server is down");
      }
    }

    ActorType<?>[] types() {
      return new ActorType<?>[] {mail, bank, loan.actors()};
    }
  }

  private static Set<String> breaks(Path file, Version<?, ?> version) {
    return Rehearsal.of(file, version.types()).run().findings().stream()
        .filter(RehearsalReport.Finding::isBreak)
        .map(RehearsalReport.Finding::kind)
        .collect(Collectors.toSet());
  }

  @Test
  @Tag("CC-9")
  void stageThreeReadsEachValueAndTheRehearsalOfStageFourNamesEach(@TempDir Path folder) {
    Path file = folder.resolve("bank.db");
    var first = new Version<>(new First.Show(), new Before.Purse(120), Before.Purse::coins);
    var one = new Version<>(new Stage1.Show(), Expanded.EMPTY, Expanded.Purse::earned);
    var three = new Version<>(new Stage3.Show(), new Switched.Purse(0), Switched.Purse::earned);
    var four = new Version<>(new Stage4.Show(), new Contracted.Purse(0, 0), it -> it.earned());
    try (var deploys = new Deploys(() -> Stores.sqlite(file))) {
      TestSystem before = deploys.deploy(first.types());
      before.actor(first.bank, "north").askOnce("payment", first.show);
      var open = first.loan.on(before, "1").start(first.initial);
      before.await("the loan sleeps", () -> open.status().phase() == Phase.WAITING);
      before.advanceThrough(Duration.ofSeconds(1));
      deploys.deploy(one.types());

      assertEquals(Set.of(), breaks(file, three));
      assertEquals(
          Set.of("states", "rows", "reminders", "messages", "replies", "events", "open workflows"),
          breaks(file, four));

      String report = Rehearsal.of(file, four.types()).run().toString();
      assertTrue(report.contains("north [ada]"), report);

      TestSystem system = deploys.deploy(three.types());
      three.note("reply", system.actor(three.bank, "north").askOnce("payment", three.show));
      system.actor(three.bank, "north").ask(three.show);
      three.note("step", TestWorkflows.finish(system, three.loan.on(system, "1")));
      system.advanceThrough(Duration.ofMinutes(1));
      for (String place :
          List.of("state", "row", "reminder", "message", "reply", "input", "step")) {
        system.await(place + " is read", () -> found.containsKey(place));
        assertEquals(120, found.get(place), place);
      }
    }
  }
}

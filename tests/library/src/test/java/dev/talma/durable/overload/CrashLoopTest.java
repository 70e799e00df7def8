package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.overload.Jobs.Source;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import dev.talma.support.LoggedErrors;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.sqlite.SQLiteDataSource;

/// One item ends each process that runs it.
class CrashLoopTest {
  private final Processes processes = new Processes();
  private final BusyClock clock = processes.clock;
  private final MemoryStore store = processes.store;
  private volatile boolean isPoisoned = true;

  /// A result whose conversion takes a while, as that of a huge one does.
  record Table(String rows) {
    static volatile Callable<String> whileRead;

    @Override
    public String rows() {
      try {
        return whileRead.call();
      } catch (Exception interrupted) {
        throw new IllegalStateException(interrupted);
      }
    }
  }

  private Jobs jobs(Source source) {
    int length = source == Source.MESSAGE ? 60 : 1;
    return new Jobs(
        source,
        false,
        (name, _) -> {
          AtomicBoolean own = processes.isDead;
          clock.pass(Duration.ofSeconds(length + (name.equals("n0") ? 0 : 1)));
          if (name.equals("n0") && isPoisoned) {
            own.set(true);
          }
          if (own.get()) {
            throw new IllegalStateException("The process is dead");
          }
        });
  }

  private ActorSystem start(Jobs jobs) {
    return processes.start(jobs.actors, jobs.workflows.actors());
  }

  private void advanceUntil(String what, BooleanSupplier condition) {
    processes.advanceUntil(what, condition);
  }

  private List<String> setAside() {
    return Stream.concat(
            store.labelled("order", Phase.STUCK.name(), "", 10).stream(),
            store.parkedAfter(Instant.MIN, "", 10).stream().map(each -> each.receiver().name()))
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  @Tag("OV-4")
  void itemThatEndsEachProcessIsSetAsideAndItsNeighboursGoOn(Source source) {
    Jobs jobs = jobs(source);
    for (int deaths = 0; setAside().isEmpty(); deaths++) {
      assertTrue(deaths <= 8, "the item is not set aside");
      try (ActorSystem system = start(jobs)) {
        if (deaths == 0) {
          jobs.submit(system, Jobs.names(5));
        }
        advanceUntil(
            "the process dies or gets through",
            () -> processes.isDead.get() || (jobs.done.size() == 4 && !setAside().isEmpty()));
        processes.closeIfDead(system);
      }
      clock.step(Duration.ofSeconds(5));
    }
    assertEquals(List.of("n0"), setAside());
    assertEquals(Set.of(), jobs.undone);

    try (ActorSystem system = start(jobs)) {
      long later = clock.seconds() + 90;
      advanceUntil("a stuck workflow has had its next try", () -> clock.seconds() > later);
      assertFalse(processes.isDead.get());
      isPoisoned = false;
      system.parkedWork().list(1).forEach(item -> system.parkedWork().retry(item.id()));
      jobs.workflows
          .list(system, Phase.STUCK, "", 1)
          .forEach(name -> jobs.workflows.on(system, name).retry());
      advanceUntil("the retry succeeds", () -> jobs.done.size() == 5);
    }
  }

  record Buy() implements Request<Buy, Done> {}

  /// Ends the current process while the code is poisoned.
  private void fillHeap(AtomicInteger runs) {
    runs.incrementAndGet();
    if (isPoisoned) {
      processes.isDead.set(true);
      throw new IllegalStateException("The process is dead");
    }
  }

  @ParameterizedTest
  @CsvSource({"initialization code of shop:main", "events of"})
  @Tag("long")
  @Tag("OV-4")
  void codeThatEndsEachProcessIsNamedAndSkippedByOneProcess(String named, @TempDir Path folder) {
    var runs = new AtomicInteger();
    boolean isProjection = named.startsWith("events");
    ActorType<Buy> shops =
        ActorType.<Buy, Integer>stateful(
                "shop",
                Buy.class,
                Integer.class,
                () -> {
                  if (!isProjection) {
                    fillHeap(runs);
                  }
                  return 0;
                },
                (sold, buy, ctx) -> {
                  ctx.emit(buy);
                  ctx.reply(buy);
                  return sold + 1;
                })
            .durable()
            .withEvents(Buy.class)
            .withAlwaysRunning("main");
    var tables = new SQLiteDataSource();
    tables.setUrl("jdbc:sqlite:" + folder.resolve("report.db"));
    ActorType<?> report =
        Projection.sql("report", shops, Buy.class, tables, (_, _) -> fillHeap(runs)).actors();
    isPoisoned = false;
    try (ActorSystem system = processes.start(shops)) {
      system.actor(shops, "main").ask(new Buy());
    }
    ActorType<?>[] types =
        isProjection ? new ActorType<?>[] {shops, report} : new ActorType<?>[] {shops};

    isPoisoned = true;
    try (var log = new LoggedErrors(Level.WARN)) {
      BooleanSupplier isNamed = () -> log.events().stream().anyMatch(it -> names(it, named));
      for (int deaths = 0; !isNamed.getAsBoolean(); deaths++) {
        assertTrue(deaths <= 8, "the code is not named");
        try (ActorSystem system = processes.start(types)) {
          advanceUntil(
              "the process dies or names the code",
              () -> processes.isDead.get() || isNamed.getAsBoolean());
          if (!processes.isDead.get()) {
            advanceUntil("the marks are deleted", () -> hasNoMarkOfAnItem(types));
          }
          processes.closeIfDead(system);
        }
        clock.step(Duration.ofSeconds(5));
      }
      assertFalse(processes.isDead.get());
    }

    isPoisoned = false;
    runs.set(0);
    try (var _ = processes.start(types)) {
      advanceUntil("the next process runs the code", () -> runs.get() > 0);
    }
  }

  private static boolean names(ILoggingEvent line, String code) {
    IThrowableProxy cause = line.getThrowableProxy();
    return (line.getFormattedMessage() + (cause == null ? "" : cause.getMessage()))
        .contains("have ended while they ran the " + code);
  }

  private boolean hasNoMarkOfAnItem(ActorType<?>... types) {
    return Stream.of(types)
        .flatMap(it -> store.crashMarks().orElseThrow().read(it.name()).keySet().stream())
        .allMatch(it -> it.startsWith("process/"));
  }

  @ParameterizedTest
  @EnumSource(names = {"REMINDER", "STEP"})
  @Tag("long")
  @Tag("OV-4")
  void deploysSetNothingAside(Source source) {
    var begun = new Semaphore(0);
    var jobs =
        new Jobs(
            source,
            false,
            (_, _) -> {
              begun.release();
              clock.pass(Duration.ofDays(1));
            });
    for (int deploy = 0; deploy < 10; deploy++) {
      try (ActorSystem system = start(jobs)) {
        if (deploy == 0) {
          jobs.submit(system, Jobs.names(1));
        }
        advanceUntil("the work runs again", begun::tryAcquire);
      }
      clock.step(Duration.ofMinutes(5));
    }
    assertEquals(List.of(), setAside());
  }

  @Test
  @Tag("long")
  @Tag("OV-4")
  void stepWhoseResultEndsEachProcessWhileItIsWrittenIsSetAside() {
    Table.whileRead =
        () -> {
          AtomicBoolean own = processes.isDead;
          clock.pass(Duration.ofSeconds(10));
          own.set(true);
          return "rows";
        };
    var reports =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (name, flow) -> {
              Table _ = flow.step("query", Table.class, _ -> new Table(name));
              return name;
            });
    for (int deaths = 0; setAside().isEmpty(); deaths++) {
      assertTrue(deaths <= 8, "the step is not set aside");
      try (ActorSystem system = processes.start(reports.actors())) {
        if (deaths == 0) {
          reports.on(system, "n0").start("all");
        }
        advanceUntil(
            "it dies or gets through", () -> processes.isDead.get() || !setAside().isEmpty());
        processes.closeIfDead(system);
      }
      clock.step(Duration.ofSeconds(5));
    }
    assertEquals(List.of("n0"), setAside());
  }

  @ParameterizedTest
  @EnumSource
  void workThatHasMetNoCrashWritesNoMark(Source source) {
    var jobs = new Jobs(source, false, (_, _) -> {});
    try (ActorSystem system = start(jobs)) {
      jobs.submit(system, Jobs.names(5));
      advanceUntil("all are done", () -> jobs.done.size() == 5);
    }
    assertEquals(0, processes.markWrites.get());
  }
}

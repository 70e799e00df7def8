package dev.talma.docs.pages;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/// The code of `docs/guides/workflow-recipes.md`, and the workflows that the page leaves to its reader.
final class WorkflowRecipes {
  /// Gets the idempotency key and the text of each side effect.
  private final BiConsumer<String, String> service;

  volatile boolean exportsFail;
  volatile boolean isAccountingDown;

  WorkflowRecipes(BiConsumer<String, String> service) {
    this.service = service;
  }

  ActorType<?>[] types() {
    return new ActorType<?>[] {
      exports.actors(), orders.actors(), tickets.actors(), bills.actors(), syncs, desks, meters
    };
  }

  final WorkflowType<String, Done> exports =
      WorkflowType.resilient("export", String.class, Done.class, this::export);
  final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order);
  final WorkflowType<String, Done> tickets =
      WorkflowType.resilient("ticket", String.class, Done.class, this::ticket);

  private Done export(String customer, Workflow flow) {
    flow.run("begin", key -> service.accept(key, "export " + customer));
    flow.sleep("work", Duration.ofMinutes(2));
    if (exportsFail) {
      throw new WorkflowFailedException("bad row");
    }
    return Done.DONE;
  }

  private String order(String item, Workflow flow) {
    flow.sleep("stock", Duration.ofSeconds(30));
    if (flow.name().startsWith("bad")) {
      flow.undo("refund", key -> service.accept(key, "refund"));
      throw new WorkflowFailedException("sold out");
    }
    return item;
  }

  private Done ticket(String text, Workflow flow) {
    flow.run("open", key -> service.accept(key, "ticket " + text));
    return Done.DONE;
  }

  private void invoice(String key, String customer, long cents) throws IOException {
    if (isAccountingDown) {
      throw new IOException("503");
    }
    service.accept(key, "invoice " + customer + " " + cents);
  }

  // --- a debounce

  sealed interface SyncEvent {}

  record Changed() implements SyncEvent, Request<SyncEvent, Done> {}

  record Quiet() implements SyncEvent {}

  record Synced(long run, Outcome<Done> outcome) implements SyncEvent {}

  record Sync(long run, boolean isOpen, boolean isDue) {}

  final SecureRandom random = new SecureRandom();

  Sync debounce(Sync sync, SyncEvent event, Context<SyncEvent> ctx) {
    Sync next =
        switch (event) {
          case Changed changed -> {
            ctx.remind("quiet", Duration.ofSeconds(30), new Quiet()); // replaces the last one
            ctx.reply(changed);
            yield new Sync(sync.run(), sync.isOpen(), false);
          }
          case Quiet() -> new Sync(sync.run(), sync.isOpen(), true);
          case Synced(long run, _) -> run == sync.run() ? new Sync(run, false, sync.isDue()) : sync;
        };
    if (next.isOpen() || !next.isDue()) {
      return next;
    }
    String customer = ctx.self().name();
    long run = random.nextLong(Long.MAX_VALUE); // a counter would begin again after an erasure
    exports.start(ctx, customer + "/" + run, customer, outcome -> new Synced(run, outcome));
    return new Sync(run, true, false);
  }

  final ActorType<SyncEvent> syncs =
      ActorType.stateful(
              "sync", SyncEvent.class, Sync.class, () -> new Sync(0, false, false), this::debounce)
          .withIdleTimeout(Duration.ofMinutes(2))
          .durable();

  // --- a reaction to failures

  sealed interface DeskEvent {}

  record Place(String order, String item) implements DeskEvent, Request<DeskEvent, Done> {}

  record Ended(Outcome<String> outcome) implements DeskEvent {}

  long react(long failures, DeskEvent event, Context<DeskEvent> ctx) {
    return switch (event) {
      case Place place -> {
        orders.start(ctx, place.order(), place.item(), Ended::new);
        ctx.reply(place);
        yield failures;
      }
      case Ended(Outcome<String> outcome) when outcome.status().phase() == Phase.FAILED -> {
        String text = outcome.name() + ": " + outcome.status().detail();
        tickets.start(ctx, ctx.self().name() + "/" + UUID.randomUUID(), text);
        yield failures + 1;
      }
      case Ended _ -> failures;
    };
  }

  final ActorType<DeskEvent> desks =
      ActorType.stateful("desk", DeskEvent.class, Long.class, () -> 0L, this::react).durable();

  // --- endless work

  sealed interface Line {}

  record Item(int cents) implements Line {}

  record End() implements Line {}

  long bill(String customer, Workflow flow) {
    long sum = 0;
    while (true) {
      Line line = flow.receive(Line.class, Duration.ofDays(60)).orElseGet(End::new);
      if (line instanceof Item(int cents)) {
        sum += cents;
      } else if (flow.tryCloseInbox()) {
        break;
      }
    }
    long total = sum;
    flow.run("invoice", key -> invoice(key, customer, total));
    return total;
  }

  final WorkflowType<String, Long> bills =
      WorkflowType.resilient("bill", String.class, Long.class, this::bill).withMessages(Line.class);

  sealed interface MeterEvent {}

  record Use(int cents) implements MeterEvent, Request<MeterEvent, Done> {}

  record MonthEnd() implements MeterEvent {}

  record PartEnded(Outcome<Long> outcome) implements MeterEvent {}

  /// `open` is empty before the first part. `unbilled` has the cents of each part without an outcome.
  record Meter(String open, int items, Map<String, Long> unbilled) {}

  Meter meter(Meter meter, MeterEvent event, Context<MeterEvent> ctx) {
    return switch (event) {
      case Use use -> {
        Meter next =
            meter.open().isEmpty() || meter.items() == 1_000 ? nextPart(meter, ctx) : meter;
        bills.deliver(ctx, next.open(), "item-" + next.items(), new Item(use.cents()));
        var unbilled = new HashMap<>(next.unbilled());
        unbilled.merge(next.open(), (long) use.cents(), Long::sum);
        ctx.reply(use);
        yield new Meter(next.open(), next.items() + 1, Map.copyOf(unbilled));
      }
      case MonthEnd() -> nextPart(meter, ctx);
      case PartEnded(Outcome<Long> outcome) -> partEnded(meter, outcome, ctx);
    };
  }

  Meter nextPart(Meter meter, Context<MeterEvent> ctx) {
    if (!meter.open().isEmpty()) {
      bills.deliver(ctx, meter.open(), "end", new End());
    }
    String customer = ctx.self().name();
    String name = customer + "/" + UUID.randomUUID();
    bills.start(ctx, name, customer, PartEnded::new);
    ctx.remind("month", Duration.ofDays(30), new MonthEnd());
    var unbilled = new HashMap<>(meter.unbilled());
    unbilled.put(name, 0L);
    return new Meter(name, 0, Map.copyOf(unbilled));
  }

  Meter partEnded(Meter meter, Outcome<Long> outcome, Context<MeterEvent> ctx) {
    String part = outcome.name();
    var unbilled = new HashMap<>(meter.unbilled());
    Long cents = unbilled.remove(part);
    if (cents == null) {
      return meter; // the part was forked, or has started over
    }
    if (cents > 0 && outcome.status().phase() != Phase.DONE) {
      tickets.start(ctx, part, cents + " cents of " + ctx.self().name() + " may not be billed");
    }
    return part.equals(meter.open())
        ? nextPart(new Meter("", 0, unbilled), ctx)
        : new Meter(meter.open(), meter.items(), Map.copyOf(unbilled));
  }

  final ActorType<MeterEvent> meters =
      ActorType.statefulFrom(
              "meter", MeterEvent.class, Meter.class, new Meter("", 0, Map.of()), this::meter)
          .withIdleTimeout(Duration.ofMinutes(2))
          .durable();

  // --- a visit of all actors

  record Visited(String last, long count) {}

  static <M> WorkflowType<String, Long> visits(ActorType<M> type, Request<M, Done> visit) {
    return WorkflowType.resilient(
            "visit-" + type.name(),
            String.class,
            Long.class,
            (after, flow) -> {
              Visited visited = new Visited(after, 0);
              while (true) {
                Visited before = visited;
                visited =
                    flow.step(
                        "page from " + before.count(),
                        Visited.class,
                        _ -> visitPage(flow.system(), type, visit, before));
                if (visited.equals(before)) {
                  return visited.count();
                }
                flow.progress(visited);
                flow.sleep("pause", Duration.ofSeconds(1));
              }
            })
        .withProgress(Visited.class);
  }

  static <M> Visited visitPage(
      ActorSystem system, ActorType<M> type, Request<M, Done> visit, Visited before) {
    StoreAdmin store = system.settings().store().flatMap(Store::admin).orElseThrow();
    List<String> names =
        store.actors(type.name(), Optional.empty(), before.last(), 200).stream()
            .map(row -> row.actor().name())
            .toList();
    for (String name : names) {
      system.actor(type, name).ask(visit);
    }
    return names.isEmpty() ? before : new Visited(names.getLast(), before.count() + names.size());
  }
}

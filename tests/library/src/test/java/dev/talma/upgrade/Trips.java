package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.Intervention;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The workflows that are stored from `version-5` on: a child with a tied undo, a step whose key
/// has a limited life, and the record of an operator's action. The stored data have the names of
/// these types, steps and records, so do not rename them.
final class Trips {
  static final Duration KEY_LIFE = Duration.ofDays(1);

  record Go() {}

  /// The calls that have reached the external services.
  final List<String> calls = new CopyOnWriteArrayList<>();

  volatile boolean isBankDown;

  final WorkflowType<String, String> hotel =
      WorkflowType.resilient(
          "hotel",
          String.class,
          String.class,
          (city, flow) -> flow.step("book", String.class, _ -> call("room in " + city)));

  final WorkflowType<String, String> trip =
      WorkflowType.resilient(
              "trip",
              String.class,
              String.class,
              (city, flow) -> {
                StepOptions<String> tied =
                    StepOptions.undo((_, room) -> call("release " + room.orElse("nothing")));
                String room = flow.child(hotel, flow.name(), city, tied).get();
                Go _ = flow.receive(Go.class);
                return room;
              })
          .withMessages(Go.class);

  final WorkflowType<String, String> payout =
      WorkflowType.resilient(
          "payout",
          String.class,
          String.class,
          (payee, flow) ->
              flow.step(
                  "transfer",
                  String.class,
                  _ -> transfer(payee),
                  StepOptions.<String>retry(
                          Retry.upTo(5).withDelays(Backoff.fixed(Duration.ofHours(2))))
                      .withKeyLife(KEY_LIFE)));

  ActorType<?>[] types() {
    return new ActorType<?>[] {hotel.actors(), trip.actors(), payout.actors()};
  }

  private String call(String what) {
    calls.add(what);
    return what;
  }

  private String transfer(String payee) throws IOException {
    String receipt = call("transfer to " + payee);
    if (isBankDown) {
      throw new IOException("the bank is down");
    }
    return receipt;
  }

  /// Leaves one open trip, one that an operator has cancelled, and a payout that waits for a retry.
  void write(Store store) {
    isBankDown = true;
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), types())) {
      await(trip.on(system, "open").start("Oslo"), Phase.WAITING, "Go");
      await(trip.on(system, "called-off").start("Rome"), Phase.WAITING, "Go");
      boolean _ =
          new Intervention(Intervention.Action.CANCEL, "trip", "called-off", "night shift")
              .withReason("ticket 815")
              .carryOut(system);
      await(trip.on(system, "called-off"), Phase.CANCELLED, "");
      await(payout.on(system, "late").start("ada"), Phase.WAITING, "the bank is down");
    }
  }

  private static void await(WorkflowHandle<?, ?> workflow, Phase phase, String detail) {
    Await.until(
        workflow + " is " + phase,
        ReleasedDatabase.PATIENCE,
        () -> workflow.status().phase() == phase && workflow.status().detail().contains(detail));
  }
}

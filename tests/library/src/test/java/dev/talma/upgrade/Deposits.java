package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A workflow that is stored from `version-10` on. Its journal has the outcomes of calls outside of a step,
/// and the bank is erased, so it would reject a repeat. Do not rename these types, classes and ids.
final class Deposits {
  static final String OUTCOMES = "[4711, lacks 4242, Optional[4711], NOT_STARTED]";

  record Hold(int cents) implements Request<Hold, Integer> {}

  static final class NoFunds extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final int missing;

    NoFunds(int missing) {
      super("no funds");
      this.missing = missing;
    }
  }

  /// The requests that have reached the bank.
  final List<Hold> holds = new CopyOnWriteArrayList<>();

  final ActorType<Hold> bank =
      ActorType.<Hold, Integer>stateful(
              "deposit-bank",
              Hold.class,
              Integer.class,
              () -> 0,
              (sum, hold, ctx) -> {
                holds.add(hold);
                if (hold.cents() > 5_000) {
                  ctx.fail(hold, new NoFunds(hold.cents() - 5_000));
                  return sum;
                }
                ctx.reply(hold, sum + hold.cents());
                return sum + hold.cents();
              })
          .durable();

  final WorkflowType<String, String> deposit =
      WorkflowType.resilient("deposit", String.class, String.class, (_, flow) -> hold(flow))
          .withMessages(String.class);

  private String hold(Workflow flow) {
    ActorRef<Hold> account = flow.system().actor(bank, "ada");
    List<Object> outcomes = new ArrayList<>();
    outcomes.add(account.askOnce("room", new Hold(4711)));
    try {
      outcomes.add(account.askOnce("car", new Hold(9242)));
    } catch (RequestFailedException failed) {
      outcomes.add(failed.getCause() instanceof NoFunds it ? "lacks " + it.missing : failed);
    }
    try {
      outcomes.add(account.askOnce("room", new Hold(1)));
    } catch (RequestFailedException failed) {
      outcomes.add(failed.getCause() instanceof ReusedIdException it ? it.firstReply() : failed);
    }
    try {
      deposit.on(flow.system(), "other").deliver("1", "hello");
    } catch (NotDeliveredException rejected) {
      outcomes.add(rejected.reason());
    }
    String _ = flow.receive(String.class);
    return outcomes.toString();
  }

  void write(Store store) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), bank, deposit.actors())) {
      var open = deposit.on(system, "1").start("ada");
      Await.until("the deposit waits", PATIENCE, () -> open.status().phase() == Phase.WAITING);
      boolean _ = system.erase(bank, "ada");
    }
  }
}

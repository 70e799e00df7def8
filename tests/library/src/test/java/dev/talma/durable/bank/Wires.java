package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.TalmaException;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/// The workflow of the bank: it carries the money of a transfer from its payer to a vault.
final class Wires {
  private static final Retry IMPATIENT = Retry.forever().withTimeout(Duration.ofSeconds(3));

  static final Limit SCREENINGS = Limit.of("screenings").withMaxRunning(3).withMaxRunningPerKey(1);

  /// The tokens that the first step of each transfer has returned to later steps.
  private final Map<Integer, Set<String>> tokens = new ConcurrentHashMap<>();

  private final Set<Integer> undone = ConcurrentHashMap.newKeySet();
  private final Set<Integer> hung = ConcurrentHashMap.newKeySet();
  private final Set<String> approvals = ConcurrentHashMap.newKeySet();
  private final Branches branches;

  /// The keys of each transfer's screening, and the transfers that an operator has mended.
  private final Map<Integer, Set<String>> screenings = new ConcurrentHashMap<>();

  private final Set<Integer> mended = ConcurrentHashMap.newKeySet();

  final WorkflowType<Transfer, Done> type =
      WorkflowType.resilient("wire", Transfer.class, Done.class, this::wire)
          .withMaxRunning(4)
          .withProgress(Integer.class)
          .withStopTimeout(Duration.ofMillis(200));

  Wires(Branches branches) {
    this.branches = branches;
  }

  /// One wire in three fails, and its undo pays the money in.
  static boolean fails(Transfer transfer) {
    return transfer.id() % 3 == 0;
  }

  private Done wire(Transfer transfer, Workflow flow) {
    var deposit = new Teller.Deposit(transfer);
    var vaults = branches.typeOf(transfer.to());
    String vault = "vault " + transfer.to();
    flow.progress(transfer.id());
    var options = Retry.upTo(1).thenWaitForHelp().withLimit(SCREENINGS.key(vault));
    flow.all(
        flow.async("screen", Done.class, key -> screen(transfer, key, flow), options),
        flow.async("quote", Done.class, _ -> Done.DONE, options));
    String token =
        flow.step(
            "draw",
            String.class,
            _ -> UUID.randomUUID().toString(),
            StepOptions.undo((_, _) -> {
              undone.add(transfer.id());
              Done _ = flow.ask("deposit", vaults, vault, deposit);
            }));
    approvals.add(flow.step("approve", String.class, IMPATIENT, _ -> approve(transfer)));
    flow.run(
        "check",
        _ -> {
          tokens.computeIfAbsent(transfer.id(), _ -> ConcurrentHashMap.newKeySet()).add(token);
          branches.mayThrow(transfer);
        });
    flow.sleep("clearing", Duration.ofMillis(transfer.id() % 5 * 400L));
    if (fails(transfer)) {
      throw new WorkflowFailedException("an injected failure");
    }
    flow.pivot("cleared");
    return flow.ask("deposit", vaults, vault, deposit);
  }

  /// Every second screening waits for help.
  private Done screen(Transfer transfer, String key, Workflow flow) {
    screenings.computeIfAbsent(transfer.id(), _ -> ConcurrentHashMap.newKeySet()).add(key);
    assertEquals(key, flow.attempt().checkpoint(String.class).orElse(key));
    flow.attempt().checkpoint(String.class, key);
    if (transfer.id() % 2 == 0 && !mended.contains(transfer.id())) {
      throw new IllegalStateException("an injected outage of the screening");
    }
    return Done.DONE;
  }

  /// Retries the wires that wait for help.
  void mend(ActorSystem system) {
    try {
      for (String name : type.list(system, Phase.STUCK, "", 1_000)) {
        var wire = type.on(system, name);
        if (wire.cause().filter(it -> it.step().equals("screen")).isPresent()) {
          int id = wire.progress(Integer.class).orElse(0);
          mended.add(id);
          wire.retry();
        }
      }
    } catch (TalmaException | IllegalStateException _) {
      // a fault has hit the operator, or a step still runs; the next call retries the wire
    }
  }

  /// The first attempt for every second wire hangs, until its time limit, a move or a shutdown
  /// interrupts it. It then hides the interrupt in one of three ways.
  private String approve(Transfer transfer) {
    try {
      if (transfer.id() / 8 % 2 == 0 && hung.add(transfer.id())) {
        new CountDownLatch(1).await();
      }
      return "approved";
    } catch (InterruptedException _) {
      switch ((int) (transfer.amount() % 3)) {
        case 0 -> Thread.currentThread().interrupt();
        case 1 -> throw new WorkflowFailedException("interrupted");
        default -> {}
      }
      return "a fallback";
    }
  }

  /// @param wires the transfers of this way that their payers have booked
  void check(List<Transfer> wires) {
    assertEquals(Set.of("approved"), approvals, "the results that later code has got");
    assertFalse(hung.isEmpty(), "no step has hung");
    assertFalse(mended.isEmpty(), "no wire has waited for help");
    for (Transfer wire : wires) {
      assertEquals(
          1, screenings.get(wire.id()).size(), () -> "the keys of the screening of " + wire);
      assertEquals(
          1, tokens.get(wire.id()).size(), () -> "the results of a stored step of " + wire);
      assertEquals(fails(wire), undone.contains(wire.id()), () -> "the undo of " + wire);
    }
  }
}

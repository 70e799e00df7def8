package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Done;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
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

  /// The tokens that the first step of each transfer has returned to later steps.
  private final Map<Integer, Set<String>> tokens = new ConcurrentHashMap<>();

  private final Set<Integer> undone = ConcurrentHashMap.newKeySet();
  private final Set<Integer> hung = ConcurrentHashMap.newKeySet();
  private final Set<String> approvals = ConcurrentHashMap.newKeySet();
  private final Branches branches;

  final WorkflowType<Transfer, Done> type =
      WorkflowType.of("wire", Transfer.class, Done.class, this::wire)
          .withMaxRunning(4)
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
    String token =
        flow.step(
            "draw",
            String.class,
            _ -> UUID.randomUUID().toString(),
            StepOptions.undo(
                (_, _) -> {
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
    for (Transfer wire : wires) {
      assertEquals(
          1, tokens.get(wire.id()).size(), () -> "the results of a stored step of " + wire);
      assertEquals(fails(wire), undone.contains(wire.id()), () -> "the undo of " + wire);
    }
  }
}

package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Done;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// The workflow of the bank: it carries the money of a transfer from its payer to a vault.
final class Wires {
  /// The tokens that the first step of each transfer has returned to later steps.
  private final Map<Integer, Set<String>> tokens = new ConcurrentHashMap<>();

  private final Set<Integer> undone = ConcurrentHashMap.newKeySet();
  private final Branches branches;

  final WorkflowType<Transfer, Done> type =
      WorkflowType.of("wire", Transfer.class, Done.class, this::wire).withMaxRunning(4);

  Wires(Branches branches) {
    this.branches = branches;
  }

  /// One wire in three fails, and its undo pays the money in.
  static boolean fails(Transfer transfer) {
    return transfer.id() % 3 == 0;
  }

  private Done wire(Transfer transfer, Workflow flow) {
    var deposit = new Teller.Deposit(transfer);
    flow.undo(
        "deposit",
        key -> {
          undone.add(transfer.id());
          branches.vault(flow.system(), transfer.to()).askOnce(key, deposit);
        });
    String token = flow.step("draw", String.class, _ -> UUID.randomUUID().toString());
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
    return flow.ask("deposit", branches.typeOf(transfer.to()), "vault " + transfer.to(), deposit);
  }

  /// @param wires the transfers of this way that their payers have booked
  void check(List<Transfer> wires) {
    for (Transfer wire : wires) {
      assertEquals(
          1, tokens.get(wire.id()).size(), () -> "the results of a stored step of " + wire);
      assertEquals(fails(wire), undone.contains(wire.id()), () -> "the undo of " + wire);
    }
  }
}

package com.example.tickets;

import dev.talma.Done;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;

record Purchase(String show, String order) {
  static WorkflowType<Purchase, Done> type(Bank bank) {
    return WorkflowType.resilient(
        "purchase", Purchase.class, Done.class, (input, flow) -> input.run(flow, bank));
  }

  private Done run(Workflow flow, Bank bank) {
    flow.ask( // fails the workflow if the show rejects it
        "keep",
        Show.TYPE,
        show,
        new Show.Keep(order),
        StepOptions.undo((_, _) -> flow.ask("release", Show.TYPE, show, new Show.Release(order))));
    String payment =
        flow.step(
            "charge",
            String.class,
            key -> {
              if (!bank.charge(key, flow.name())) {
                throw new StepRejectedException("the card was declined"); // no retry
              }
              return key;
            },
            StepOptions.undo((key, _) -> {
              if (!bank.refund(key, flow.attempt().stepKey())) { // the key of the charge
                throw new NothingToUndoException("no such charge"); // looks again ten minutes later
              }
            }));
    flow.pivot("paid"); // from here on, no cancellation and no undo
    if (!flow.ask("sell", Show.TYPE, show, new Show.Sell(order))) {
      flow.run(
          "refund",
          key -> { // after the pivot, a refund is a step
            if (!bank.refund(key, payment)) {
              throw new IllegalStateException("the bank does not show the charge yet");
            }
          });
      throw new WorkflowFailedException("the seat was released during the payment");
    }
    return Done.DONE;
  }
}

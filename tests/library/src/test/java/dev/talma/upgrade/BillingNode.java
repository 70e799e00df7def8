package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.store.Stores;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Makes one of three turns of a billing run that waits in `all`. Release 6 runs this class, too.
final class BillingNode {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final int TURNS = 3;
  private static final int PRICES = 15;

  private static final WorkflowType<Integer, Integer> INVOICE =
      WorkflowType.of(
              "invoice", Integer.class, Integer.class, (_, flow) -> flow.receive(Integer.class))
          .withMessages(Integer.class);

  private static final WorkflowType<Integer, Integer> BILLING =
      WorkflowType.of(
          "billing",
          Integer.class,
          Integer.class,
          (size, flow) ->
              flow.all(
                      IntStream.range(0, size)
                          .mapToObj(i -> flow.child(INVOICE, "" + i, i))
                          .toList())
                  .size());

  /// Each step succeeds in its third attempt, and the result is the sum of all attempts.
  private static final WorkflowType<Integer, Integer> QUOTE =
      WorkflowType.of(
          "quote",
          Integer.class,
          Integer.class,
          (size, flow) ->
              flow
                  .all(
                      IntStream.range(0, size)
                          .mapToObj(
                              _ ->
                                  flow.async(
                                      "price",
                                      Integer.class,
                                      _ -> price(flow),
                                      Retry.upTo(1).thenWaitForHelp()))
                          .toList())
                  .stream()
                  .mapToInt(it -> it)
                  .sum());

  private BillingNode() {}

  private static int price(Workflow flow) throws IOException {
    if (flow.attempt().number() < TURNS) {
      throw new IOException("no price");
    }
    return flow.attempt().number();
  }

  /// Lets one child end, and each step make one attempt. {@return the results after the last turn}
  static String turn(Path file, int turn) {
    var store = Stores.sqlite(file);
    try (var system =
        ActorSystem.create(
            "billing",
            s ->
                s.withStore(store)
                    .withAskTimeout(PATIENCE)
                    .withTypes(INVOICE.actors(), BILLING.actors(), QUOTE.actors()))) {
      var billing = BILLING.on(system, "may").start(TURNS);
      var quote = QUOTE.on(system, "may").start(PRICES);
      await(() -> billing.status().phase() == Phase.WAITING);
      INVOICE.on(system, "" + turn).deliver("payment", 100 + turn);
      if (turn > 0) {
        quote.retry();
      }
      if (turn == TURNS - 1) {
        return billing.result(PATIENCE) + " invoices, " + quote.result(PATIENCE) + " attempts";
      }
      await(
          () ->
              store.entries(new ActorId("billing", "may"), 0, 100).stream()
                  .anyMatch(it -> it.json().equals("" + (100 + turn))));
      await(() -> billing.status().phase() == Phase.WAITING);
      String failed = "\"attempts\":" + (turn + 1);
      await(
          () ->
              store
                      .read(new ActorId("quote", "may"))
                      .orElseThrow()
                      .state()
                      .orElseThrow()
                      .split(failed, -1)
                      .length
                  > PRICES);
      return "open";
    }
  }

  /// The class path of a release has no testkit.
  private static void await(BooleanSupplier condition) {
    long begin = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begin > PATIENCE.toNanos()) {
        throw new AssertionError("The workflows have not come to rest");
      }
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  static void main(String[] args) {
    System.out.println("> " + turn(Path.of(args[0]), Integer.parseInt(args[1])));
  }
}

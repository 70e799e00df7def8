package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import dev.talma.upgrade.GeneratedOrder.Way;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Release 12 stops [generated orders][GeneratedOrder] at random points, and this release finishes them.
/// An operator answers only the questions that the changelog announces, and the ledger is the judge.
@Tag("long")
@Tag("rounds")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GeneratedUpgradeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Pattern QUESTION = Pattern.compile("the undo \"([^\"]+)\" waits for help");

  /// A version of the service before the last one.
  enum Version {
    OLD_CODE,
    CONVERTED_ON_RELEASE_12,
    THIS_RELEASE
  }

  @TempDir Path folder;

  static Stream<Arguments> upgrades() {
    List<List<Version>> ways =
        List.of(
            List.of(Version.OLD_CODE),
            List.of(Version.OLD_CODE, Version.CONVERTED_ON_RELEASE_12),
            List.of(Version.OLD_CODE, Version.THIS_RELEASE, Version.CONVERTED_ON_RELEASE_12));
    long first = Long.getLong("talma.seed", 1) * 1_000;
    return LongStream.range(0, 3L * Integer.getInteger("talma.rounds", 1))
        .mapToObj(i -> Arguments.of(ways.get((int) (i % 3)), first + i));
  }

  @ParameterizedTest
  @MethodSource("upgrades")
  @Tag("WF-33")
  void customerPaysOnceForWhatShips(List<Version> versions, long seed) throws Exception {
    for (int stage = 0; stage < versions.size(); stage++) {
      runUntilKilled(versions.get(stage), seed, stage);
    }
    try (var service = new OrderService(folder, seed, OrderService.LAST, true)) {
      service.resume();
      Await.untilPasses(PATIENCE, () -> assertEquals(List.of(), helpAll(service)));
      List<GeneratedOrder> continued =
          service.orders().stream().filter(it -> isJudged(service, it)).toList();
      assertTrue(continued.size() > OrderService.ORDERS / 3, "the upgrade has found open orders");
      assertEquals(
          List.of(), continued.stream().flatMap(it -> complaint(service, it).stream()).toList());
    }
  }

  private void runUntilKilled(Version version, long seed, int stage)
      throws IOException, InterruptedException {
    String classPath =
        version == Version.THIS_RELEASE
            ? System.getProperty("java.class.path")
            : ReleasedCode.classPath(
                ReleasedCode.RELEASE_12, Files.createTempDirectory(folder, "sources"));
    Path log = folder.resolve("stage-" + stage + ".log");
    Process process =
        new ProcessBuilder(
                JavaProcess.command(
                    classPath,
                    OrderService.class,
                    folder.toString(),
                    Long.toString(seed),
                    Integer.toString(stage),
                    Boolean.toString(version != Version.OLD_CODE)))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      boolean hasEnded = process.waitFor(PATIENCE);
      assertTrue(hasEnded && process.exitValue() == 0, version + ": " + Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
  }

  /// An old order that release 12 has ended may have a fault of the old rules.
  private static boolean isJudged(OrderService service, GeneratedOrder order) {
    return !order.isOld()
        || service.ledger().has("ran " + OrderService.LAST + " " + order.name())
        || service.handle(order.name()).status().phase() == Phase.ABANDONED;
  }

  /// {@return the workflows that are still open}
  private static List<String> helpAll(OrderService service) {
    List<String> open = new ArrayList<>();
    for (GeneratedOrder order : service.orders()) {
      for (String workflow : service.workflowsOf(order)) {
        WorkflowStatus status = service.handle(workflow).status();
        Matcher question = QUESTION.matcher(status.detail());
        if (status.phase() == Phase.STUCK && order.isOld() && question.lookingAt()) {
          answer(service, workflow, question.group(1), status.detail());
        }
        if (status.phase() == Phase.STUCK && hasCancelledItsParcel(order, workflow, status)) {
          service.ledger().payments(order.name() + "/").forEach(service.ledger()::refund);
          service.handle(workflow).abandon();
        }
        if (!status.phase().isEnded()) {
          open.add(workflow + " is " + status + " in " + order + "\n");
        }
      }
    }
    return open;
  }

  /// The old code was cancelling the shipment when the new code made that child its point of no return.
  private static boolean hasCancelledItsParcel(
      GeneratedOrder order, String workflow, WorkflowStatus status) {
    return order.isOld()
        && workflow.equals(order.name())
        && status.detail().matches("(?s).*after the point of no return.*has ended as CANCELLED.*");
  }

  private static void answer(OrderService service, String workflow, String undo, String advice) {
    GeneratedOrder order = GeneratedOrder.of(workflow);
    WorkflowHandle<String, String> handle = service.handle(workflow);
    OrderLedger ledger = service.ledger();
    if (undo.equals("children")) {
      if (service.handle(order.name() + ".9").status().phase().isEnded()) {
        if (ledger.parcels(order) > 0) {
          // An abandoned order runs no undo, and its status names the cards that were not undone.
          ledger.payments(order.name() + "/").stream()
              .filter(it -> it.endsWith("wallet"))
              .forEach(it -> ledger.refund(it.replace("wallet", "card")));
          handle.abandon();
        } else {
          handle.skipUndo(undo);
        }
      }
    } else if (undo.equals("what stands")) {
      String item = workflow.contains(".") ? workflow.split("\\.", -1)[1] + "/" : "";
      ledger.payments(order.name() + "/" + item).forEach(ledger::refund);
      handle.skipUndo(undo);
    } else if (advice.contains("has gained this undo")) {
      handle.skipUndo(undo);
    } else if (advice.contains("skipped this undo before")) {
      ledger.refund(undo);
      handle.skipUndo(undo);
    } else if (advice.contains("before the upgrade")) {
      Way way = order.items().get(Integer.parseInt(undo.split("/", -1)[1])).way();
      if (way != Way.LOOKED_UP) {
        ledger.refund(undo);
      }
      handle.skipUndo(undo);
    }
  }

  private static Optional<String> complaint(OrderService service, GeneratedOrder order) {
    WorkflowStatus status = service.handle(order.name()).status();
    int parcels = service.ledger().parcels(order);
    List<List<String>> paid =
        IntStream.range(0, order.items().size())
            .mapToObj(i -> service.ledger().payments(order.name() + "/" + i + "/"))
            .toList();
    boolean shouldShip =
        status.phase() == Phase.DONE || (status.phase() == Phase.ABANDONED && parcels > 0);
    boolean isRight =
        parcels == (shouldShip ? 1 : 0)
            && paid.stream().allMatch(it -> it.size() == parcels)
            && !service.ledger().hasRefundedTwice(order);
    return isRight
        ? Optional.empty()
        : Optional.of("%s is %s, with %d parcels and %s%n".formatted(order, status, parcels, paid));
  }
}

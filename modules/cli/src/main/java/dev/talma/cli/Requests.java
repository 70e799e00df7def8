package dev.talma.cli;

import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/// Has a running system make changes. Only the system that owns an actor may change its data, so
/// the requests go through the store, and this class watches the store for their effects.
final class Requests {
  private static final Duration PAUSE = Duration.ofMillis(200);

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for the running program; 20 by default.")
  private int seconds = 20;

  /// @param isDone looks for the effect in the store
  record Change(Intervention.Action action, String type, String name, BooleanSupplier isDone) {
    Intervention intervention() {
      return new Intervention(action, type, name, "talma-cli, " + System.getProperty("user.name"));
    }
  }

  /// Waits for the changes, and prints what became of each. A request that no system has taken in
  /// time is withdrawn. {@return the exit code}
  int make(List<Change> changes, StoreAdmin store, Output output) throws InterruptedException {
    if (seconds < 1) {
      throw CommandFailure.wrongUse("--timeout is at least 1 second, and not " + seconds);
    }
    changes.forEach(change -> store.request(change.intervention()));
    List<Change> open = new ArrayList<>(changes);
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    while (!open.isEmpty() && System.nanoTime() - end < 0) {
      Thread.sleep(PAUSE);
      open.removeIf(change -> change.isDone.getAsBoolean());
    }
    List<Fields> results = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (Change change : changes) {
      Intervention wanted = change.intervention();
      boolean isWithdrawn = store.remove(wanted);
      String outcome = !open.contains(change) ? "done" : isWithdrawn ? "withdrawn" : "unknown";
      results.add(
          new Fields().and("type", change.type).and("name", change.name).and("outcome", outcome));
      switch (outcome) {
        case "done" -> lines.add("Done: " + wanted);
        case "withdrawn" ->
            output.remark(
                "Not done: %s. No running program with the type %s has taken the request within %d s, so it is withdrawn."
                    .formatted(wanted, change.type, seconds));
        default ->
            output.remark(
                "Not done yet: %s. The program has taken the request, and its log says what has happened."
                    .formatted(wanted));
      }
    }
    output.result(results, lines);
    return open.isEmpty() ? 0 : 1;
  }
}

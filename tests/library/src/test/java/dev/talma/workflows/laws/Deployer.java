package dev.talma.workflows.laws;

import dev.talma.ActorType;
import dev.talma.store.RehearsalReport;
import dev.talma.support.Release;
import dev.talma.testkit.Deploys;
import dev.talma.workflows.laws.History.Option;
import java.util.Optional;

/// Deploys the second version of a history's program: a shutdown, a rehearsal if the store has a
/// database, and a start. It also deploys after a red report, but then renames no field.
record Deployer(HistoryProgram shop, Database database) {
  private static final String SHOP =
      "public class Shop { public record Receipt(%s) {} public static final Class<?> RECEIPT = Receipt.class; }";

  private static final Release FIRST = new Release(SHOP.formatted("int effect"));
  private static final Release NEW_FIELD = new Release(SHOP.formatted("int effect, long fee"));
  private static final Release RENAMED_FIELD = new Release(SHOP.formatted("int number"));

  /// Initializes this class, which compiles the versions. Inside a workflow, a simulated kill would interrupt
  /// the compiler, and leave this class unusable for all later histories.
  static void compileReleases() {}

  /// {@return the classes of a shop's present version}
  static Release releaseOf(HistoryProgram shop) {
    if (shop.isDeployed && shop.renamesField) {
      return RENAMED_FIELD;
    }
    return shop.isDeployed && shop.history.has(Option.NEW_FIELD) ? NEW_FIELD : FIRST;
  }

  void deploy() {
    if (!shop.isDeployed) {
      Deploys.deploy(shop.trial, this::replaceCode);
    }
  }

  private void replaceCode() {
    var next = new HistoryProgram(shop.history, shop.trial); // its judge does not count
    next.isDeployed = true;
    next.renamesField = shop.history.has(Option.RENAMED_FIELD) && database.rehearsals().isPresent();
    next.repair = shop.repair;
    if (shop.uses(Trait.NUMBERED)) {
      Thread.currentThread().setContextClassLoader(releaseOf(next));
    }
    Optional<RehearsalReport> report =
        database
            .rehearsals()
            .map(it ->
                it.apply(next.types().toArray(ActorType<?>[]::new)).withIgnored("bank").run());
    shop.isGreen = report.filter(it -> it.exitCode() == 0).isPresent();
    shop.renamesField = next.renamesField && shop.isGreen;
    shop.isDeployed = true;
  }
}

package dev.talma.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.talma.postgres.PostgresServer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Tests what the fixtures do in each tier.
class TierTest {
  private static final Set<String> RAN = new TreeSet<>();

  private final String ownTier = System.getProperty("talma.tier", "");

  @FirstSetupIsQuick
  @ParameterizedClass
  @ValueSource(strings = {"first", "second"})
  static class Untagged {
    @Parameter String setup;

    @Test
    void plain() {
      RAN.add("plain " + setup);
    }

    @Test
    @Tag("gate")
    void tagged() {
      RAN.add("tagged " + setup);
    }
  }

  @Tag("gate")
  static class Tagged extends Untagged {}

  @AfterEach
  void restoreTier() {
    System.setProperty("talma.tier", ownTier);
  }

  private static List<String> run(Class<?> tests, String tier, String tags) {
    System.setProperty("talma.tier", tier);
    RAN.clear();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .filters(TagFilter.includeTags(tags))
                .build());
    return List.copyOf(RAN);
  }

  @Test
  void gateRunsExactlyWhatTheQuickTierLeavesOut() {
    assertEquals(List.of("plain first"), run(Untagged.class, "quick", "!gate"));
    assertEquals(
        List.of("plain second", "tagged first", "tagged second"),
        run(Untagged.class, "gate", "gate | setups"));
  }

  @Test
  void classWithTheTagOfTheGateRunsThereInEachSetup() {
    assertEquals(List.of(), run(Tagged.class, "quick", "!gate"));
    assertEquals(4, run(Tagged.class, "gate", "gate | setups").size());
  }

  @Test
  void otherRunsHaveEachSetup() {
    assertEquals(4, run(Untagged.class, "", "!long").size());
  }

  @Test
  void onlyTheQuickTierRejectsProcesses() {
    System.setProperty("talma.tier", "quick");
    assertThrows(IllegalStateException.class, () -> JavaProcess.command("", TierTest.class));
    assertThrows(IllegalStateException.class, PostgresServer::start);
    System.setProperty("talma.tier", "gate");
    assertFalse(JavaProcess.command("", TierTest.class).isEmpty());
  }
}

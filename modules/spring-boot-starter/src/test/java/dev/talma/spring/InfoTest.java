package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorSystem;
import dev.talma.admin.Release;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration;
import org.springframework.boot.actuate.info.InfoEndpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class InfoTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(TalmaAutoConfiguration.class))
          .withPropertyValues(
              "talma.cluster.enabled=false", "management.endpoints.web.exposure.include=info");

  private void assertInfo(Map<String, Object> expected, String... properties) {
    runner
        .withConfiguration(
            AutoConfigurations.of(
                InfoContributorAutoConfiguration.class, InfoEndpointAutoConfiguration.class))
        .withPropertyValues(properties)
        .run(context -> assertThat(context.getBean(InfoEndpoint.class).info()).isEqualTo(expected));
  }

  @Test
  void endpointShowsTheReleaseAndTheCommit() {
    Release release = Release.CURRENT;
    assertInfo(Map.of("talma", Map.of("release", release.number(), "commit", release.commit())));
  }

  @Test
  void propertyRemovesTheEntry() {
    assertInfo(Map.of(), "management.info.talma.enabled=false");
  }

  @Test
  void entryOfTheApplicationStays() {
    assertInfo(Map.of("talma", "ours"), "management.info.env.enabled=true", "info.talma=ours");
  }

  @Test
  void applicationStartsWithoutTheActuator() {
    runner
        .withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate"))
        .run(context ->
            assertThat(context)
                .hasSingleBean(ActorSystem.class)
                .doesNotHaveBean("talmaInfoContributor"));
  }
}

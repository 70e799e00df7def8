package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorType;
import dev.talma.cluster.Certificates;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.cluster.Tls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ClusterNodeTest {
  private static final ActorType<Device> DEVICE = Device.type().withConstantInitialState();

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TalmaAutoConfiguration.class,
                  TalmaHealthAutoConfiguration.class,
                  Boot3HealthAutoConfiguration.class,
                  SslAutoConfiguration.class))
          .withBean("device", ActorType.class, () -> DEVICE);

  @Test
  @Tag("long")
  void applicationJoinsClusterWithTls(@TempDir Path folder) throws Exception {
    Tls tls = Certificates.create(folder, List.of(Certificates.Node.parse("nodes"))).getFirst();
    try (Cluster first =
        Cluster.join(
            c -> c.withNode("first").withTls(tls).withTiming(Timing.local()).withTypes(DEVICE))) {
      runner
          .withPropertyValues(
              "talma.cluster.node=second",
              "talma.cluster.seeds=, " + first.address() + " ,,",
              "talma.cluster.roles=edge,office",
              "talma.cluster.lease=5s",
              "talma.cluster.ssl.bundle=nodes",
              "spring.ssl.bundle.pem.nodes.keystore.certificate=" + tls.certificate(),
              "spring.ssl.bundle.pem.nodes.keystore.private-key=" + tls.key(),
              "spring.ssl.bundle.pem.nodes.truststore.certificate=" + tls.authority())
          .withBean(ClusterSettingsCustomizer.class, () -> settings -> settings.withWeight(7))
          .run(context -> {
            Cluster second = context.getBean(Cluster.class);
            assertThat(second.awaitMembers(2, Duration.ofSeconds(30))).isTrue();
            assertThat(second.isReady()).isTrue();
            assertThat(Device.in(context).get("door").ask(new Device.SwitchOn())).isEqualTo(1);
            assertThat(second.members().getLast().roles()).containsOnly("edge", "office");
            assertThat(context.getBean(HealthIndicator.class).health().getStatus())
                .isEqualTo(Status.UP);
          });
    }
  }

  @Test
  void nodeJoinsOnlyAfterAllBeansExist() {
    List<String> events = new ArrayList<>();
    runner
        .withBean(
            ClusterSettingsCustomizer.class,
            () ->
                settings -> {
                  events.add("the node joins");
                  return settings;
                })
        .withBean(SmartInitializingSingleton.class, () -> () -> events.add("all beans exist"))
        .run(context -> {
          assertThat(context).hasNotFailed();
          assertThat(events).containsExactly("all beans exist", "the node joins");
        });
  }

  @Test
  void engineOfPostgresNeedsItsDatabase() {
    var postgres =
        runner.withPropertyValues("talma.cluster.engine=postgres", "talma.store.enabled=false");
    postgres.run(context ->
        assertThat(context)
            .getFailure()
            .rootCause()
            .hasMessageContaining("talma.cluster.engine")
            .hasMessageContaining("has no DataSource"));
    postgres
        .withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"))
        .run(context ->
            assertThat(context).getFailure().rootCause().hasMessageContaining("leads to H2"));
  }

  @Test
  @Tag("long")
  void clientReachesActorsOfMember() {
    try (Cluster member =
        Cluster.join(c -> c.withNode("member").withTiming(Timing.local()).withTypes(DEVICE))) {
      runner
          .withPropertyValues(
              "talma.cluster.client=yes",
              "talma.cluster.fast-failover=on",
              "talma.cluster.seeds=" + member.address())
          .withBean(
              ClusterSettingsCustomizer.class,
              () ->
                  settings -> {
                    assertThat(settings.hasFastFailover()).isTrue();
                    return settings;
                  })
          .run(context -> {
            assertThat(context.getBean(Cluster.class).awaitReady(Duration.ofSeconds(30))).isTrue();
            assertThat(Device.in(context).get("door").ask(new Device.SwitchOn())).isEqualTo(1);
            assertThat(member.members()).hasSize(1);
          });
    }
  }

  @Test
  @Tag("C-77")
  void insecureMemberWithSeedsNeedsTheNameOfItsCluster() {
    runner
        .withPropertyValues(
            "talma.cluster.insecure=true",
            "talma.cluster.bind=0.0.0.0:0",
            "talma.cluster.seeds=127.0.0.1:1")
        .run(context ->
            assertThat(context).getFailure().hasStackTraceContaining("neither a name nor TLS"));
  }

  @Test
  void wrongAddressNamesItsProperty() {
    runner
        .withPropertyValues("talma.cluster.bind=8001")
        .run(context -> {
          assertThat(context)
              .getFailure()
              .hasStackTraceContaining("to bind properties under 'talma.cluster.bind'")
              .rootCause()
              .hasMessageContaining("An address is host:port");
        });
  }

  @Test
  void wrongSeedNamesItsProperty() {
    runner
        .withPropertyValues("talma.cluster.seeds=127.0.0.1:1, 8001")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("talma.cluster.seeds")
                .hasStackTraceContaining("but this is \"8001\""));
  }

  @Test
  @Tag("long")
  void certificateFileMayContainKey(@TempDir Path folder) throws Exception {
    Tls tls = Certificates.create(folder, List.of(Certificates.Node.parse("nodes"))).getFirst();
    Path both = folder.resolve("both.pem");
    Files.writeString(both, Files.readString(tls.key()) + Files.readString(tls.certificate()));
    runner
        .withPropertyValues(
            "talma.cluster.rejoin-interval=20ms",
            "talma.cluster.ssl.bundle=nodes",
            "spring.ssl.bundle.pem.nodes.keystore.certificate=" + both,
            "spring.ssl.bundle.pem.nodes.truststore.certificate=" + tls.authority())
        .run(context ->
            assertThat(context.getBean(Cluster.class).awaitReady(Duration.ofSeconds(30))).isTrue());
  }

  @Test
  void nodeWithoutClusterIsNotReady() {
    runner
        .withPropertyValues(
            "talma.cluster.seeds=127.0.0.1:1",
            "talma.cluster.ready-timeout=10ms",
            "talma.cluster.leave-timeout=10ms")
        .run(context -> {
          var health = context.getBean(HealthIndicator.class).health();
          assertThat(health.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
          assertThat(health.getDetails()).containsEntry("node", "node");
        });
  }
}

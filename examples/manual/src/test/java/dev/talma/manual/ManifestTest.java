package dev.talma.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.ClusterSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the manual's Kubernetes manifest without a Kubernetes cluster.
class ManifestTest {
  private final String text;
  private final Manifest manifest;

  ManifestTest() throws IOException {
    text = Manifest.text();
    manifest = Manifest.parse(text);
  }

  @Test
  void referenceShowsTheWholeFile() throws IOException {
    assertTrue(Files.readString(Path.of("../../docs/reference/kubernetes.md")).contains(text));
  }

  @ParameterizedTest
  @CsvSource({
    "preStop:, prestop:",
    "minReadySeconds:, minReady:",
    "minReadySeconds:, replicas:",
    "'seconds: 10', 'seconds: 10s'",
    "'maxUnavailable: 1', 'maxSurge: 1'",
    "targetPort:, target:"
  })
  void parserRejectsAMistake(String right, String wrong) {
    assertThrows(IOException.class, () -> Manifest.parse(text.replace(right, wrong)));
  }

  @Test
  void documentsHaveTheKindsAndVersionsOfTheirModels() {
    for (var each :
        List.<HasMetadata>of(manifest.deployment(), manifest.budget(), manifest.service())) {
      assertEquals(HasMetadata.getKind(each.getClass()), each.getKind());
      assertEquals(HasMetadata.getApiVersion(each.getClass()), each.getApiVersion());
    }
  }

  @Test
  void allSelectorsMatchThePods() {
    var spec = manifest.deployment().getSpec();
    var labels = spec.getTemplate().getMetadata().getLabels();
    var spread = manifest.pod().getTopologySpreadConstraints().getFirst();
    assertEquals(labels, spec.getSelector().getMatchLabels());
    assertEquals(labels, spread.getLabelSelector().getMatchLabels());
    assertEquals(labels, manifest.budget().getSpec().getSelector().getMatchLabels());
    assertEquals(labels, manifest.service().getSpec().getSelector());
  }

  @Test
  void podsStopOneAtATimeAndBeforeTheirProxy() {
    var update = manifest.deployment().getSpec().getStrategy().getRollingUpdate();
    assertEquals(1, update.getMaxSurge().getIntVal());
    assertEquals(0, update.getMaxUnavailable().getIntVal());
    assertEquals(1, manifest.budget().getSpec().getMaxUnavailable().getIntVal());
    assertEquals("Always", manifest.pod().getInitContainers().getFirst().getRestartPolicy());
  }

  @Test
  void podsMeetTheLevelRestrictedAndCanWriteTemporaryFiles() {
    var pod = manifest.pod();
    assertTrue(pod.getSecurityContext().getRunAsNonRoot());
    assertEquals("RuntimeDefault", pod.getSecurityContext().getSeccompProfile().getType());
    for (var container : List.of(pod.getInitContainers().getFirst(), manifest.container())) {
      var context = container.getSecurityContext();
      assertEquals(false, context.getAllowPrivilegeEscalation());
      assertEquals(List.of("ALL"), context.getCapabilities().getDrop());
      assertTrue(context.getReadOnlyRootFilesystem());
    }
    List<String> writable =
        pod.getVolumes().stream()
            .filter(it -> it.getEmptyDir() != null)
            .map(Volume::getName)
            .toList();
    assertTrue(
        manifest.container().getVolumeMounts().stream()
            .anyMatch(it -> it.getMountPath().equals("/tmp") && writable.contains(it.getName())));
  }

  @Test
  void gracePeriodCoversTheSleepAndTheShutdown() {
    var defaults = ClusterSettings.defaults();
    long sleep = manifest.container().getLifecycle().getPreStop().getSleep().getSeconds();
    long requests = 5;
    long steps = 10;
    long work = 5;
    long actors = defaults.leaveTimeout().plus(defaults.system().shutdownTimeout()).toSeconds();
    long margin = 5;
    assertTrue(
        manifest.pod().getTerminationGracePeriodSeconds()
            >= sleep + requests + steps + work + actors + margin);
  }
}

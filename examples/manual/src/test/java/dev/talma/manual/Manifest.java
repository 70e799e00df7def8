package dev.talma.manual;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The manual's Kubernetes manifest, in Fabric8's model of the Kubernetes API.
record Manifest(Deployment deployment, PodDisruptionBudget budget, Service service) {
  static String text() throws IOException {
    return Files.readString(Path.of("kubernetes.yaml"));
  }

  /// Rejects unknown and repeated fields, and values of a wrong type.
  static Manifest parse(String text) throws IOException {
    var yaml =
        YAMLMapper.builder()
            .annotationIntrospector(new OnlyKnownFields())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();
    String[] documents = text.split("(?m)^---$");
    if (documents.length != 3) {
      throw new IOException("Expected 3 documents, but found " + documents.length);
    }
    return new Manifest(
        yaml.readValue(documents[0], Deployment.class),
        yaml.readValue(documents[1], PodDisruptionBudget.class),
        yaml.readValue(documents[2], Service.class));
  }

  PodSpec pod() {
    return deployment.getSpec().getTemplate().getSpec();
  }

  Container container() {
    return pod().getContainers().getFirst();
  }

  /// By default, the model collects unknown fields in a map.
  private static final class OnlyKnownFields extends JacksonAnnotationIntrospector {
    @Override
    public Boolean hasAnySetter(Annotated member) {
      return false;
    }
  }
}

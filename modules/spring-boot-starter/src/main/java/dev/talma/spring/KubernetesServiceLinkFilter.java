package dev.talma.spring;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;

/// Keeps Spring from taking the variables of Kubernetes' services for properties of Talma.
///
/// For a service `talma-observer`, each pod of the namespace gets `TALMA_OBSERVER_PORT=tcp://…`,
/// which Spring would bind to `talma.observer.port`. For a service `talma-cluster-seeds`, Spring
/// would reject the variables as elements of the list `talma.cluster.seeds`. So the variables move
/// to a source that cannot be listed. A placeholder such as `${TALMA_DB_SERVICE_HOST}` still works.
final class KubernetesServiceLinkFilter
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
  private static final String VARIABLES =
      StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

  private static final Pattern LINK =
      Pattern.compile(
          "\\w+_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)");
  private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    if (StringUtils.hasText(event.getSpringApplication().getEnvironmentPrefix())) {
      return; // Spring then binds only the variables with that prefix
    }
    MutablePropertySources sources = event.getEnvironment().getPropertySources();
    if (!(sources.get(VARIABLES) instanceof SystemEnvironmentPropertySource variables)) {
      return;
    }
    Map<String, Object> others = new LinkedHashMap<>();
    Map<String, Object> links = new HashMap<>();
    variables
        .getSource()
        .forEach((name, value) -> (isLink(name, value) ? links : others).put(name, value));
    if (!links.isEmpty()) {
      sources.replace(VARIABLES, new SystemEnvironmentPropertySource(VARIABLES, others));
      sources.addAfter(VARIABLES, new Unlisted(links));
    }
  }

  private static boolean isLink(String name, Object value) {
    return name.startsWith("TALMA_")
        && (LINK.matcher(name).matches() || (name.endsWith("_PORT") && isAddress(value)));
  }

  private static boolean isAddress(Object value) {
    return ADDRESS.matcher(String.valueOf(value)).matches();
  }

  /// Runs before Spring Boot wraps the source of the variables, and reads the first property.
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /// Gives a value such as `tcp://…` only for the exact name of its variable.
  private static final class Unlisted extends PropertySource<SystemEnvironmentPropertySource> {
    private static final String NAME = "talmaServiceLinks";

    Unlisted(Map<String, Object> links) {
      super(NAME, new SystemEnvironmentPropertySource(NAME, links));
    }

    @Override
    public @Nullable Object getProperty(String name) {
      Object value = getSource().getProperty(name);
      return value != null && isAddress(value) ? getSource().getSource().get(name) : value;
    }
  }
}

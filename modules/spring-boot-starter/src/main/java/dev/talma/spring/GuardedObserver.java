package dev.talma.spring;

import dev.talma.ActorSystem;
import dev.talma.observer.ObserverPage;
import dev.talma.observer.ObserverPage.Call;
import dev.talma.observer.ObserverPage.Response;
import java.security.Principal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.security.access.hierarchicalroles.NullRoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;

/// The observer's page in the web server of the application. It checks the roles by itself, so a
/// `permitAll()` of the application does not open it.
final class GuardedObserver implements SmartLifecycle {
  /// The order of its handler mapping: before controllers and routes, which may take all paths.
  static final int ORDER = -10;

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.observer");

  private final ActorSystem system;
  private final ObserverProperties properties;
  private final RoleHierarchy hierarchy;
  private final String folder;
  private final String application;
  private volatile @Nullable ObserverPage page;

  GuardedObserver(
      ActorSystem system,
      ObserverProperties properties,
      ObjectProvider<RoleHierarchy> hierarchy,
      Environment environment) {
    properties.rejectUnresolvedPlaceholders(environment);
    this.application = ObserverProperties.application(environment);
    this.system = system;
    this.properties = properties;
    this.hierarchy = hierarchy.getIfUnique(NullRoleHierarchy::new);
    this.folder = properties.folder();
  }

  /// {@return the handler for each pattern of paths}
  ///
  /// @param fixed makes a handler that always gives one response
  <H> Map<String, H> routes(H handler, Function<Response, H> fixed) {
    Map<String, H> routes = new LinkedHashMap<>();
    List.of("/", "/ask", "/*.js", "/*.css", "/*.svg")
        .forEach(it -> routes.put(folder + it, handler));
    if (!folder.isEmpty()) { // relative, because a proxy may have removed a prefix
      String location = "." + folder.substring(folder.lastIndexOf('/')) + "/";
      routes.put(folder, fixed.apply(new Response(302, Map.of("Location", location), "")));
    }
    return routes;
  }

  Response serve(
      Call call, @Nullable Principal principal, String address, Map<String, String> csrf) {
    if (!(principal instanceof Authentication user)
        || !new AuthenticationTrustResolverImpl().isAuthenticated(user)) {
      return refusal(
          403, "The observer needs a login. Let Spring Security authenticate " + folder + "/**");
    }
    boolean isOperator = has(user, properties.controlRole());
    if (!isOperator && !has(user, properties.viewRole())) {
      return refusal(
          403,
          "The observer needs the role "
              + properties.viewRole()
              + " or "
              + properties.controlRole());
    }
    ObserverPage open = page;
    return open == null
        ? refusal(503, "The actor system does not run")
        : open.serve(
            call,
            new ObserverPage.Visitor(
                user.getName(), address, isOperator && properties.control(), csrf));
  }

  private boolean has(Authentication user, String role) {
    return hierarchy.getReachableGrantedAuthorities(user.getAuthorities()).stream()
        .anyMatch(
            it -> role.equals(it.getAuthority()) || ("ROLE_" + role).equals(it.getAuthority()));
  }

  private static Response refusal(int status, String why) {
    return new Response(status, Map.of("Content-Type", "text/plain; charset=utf-8"), why);
  }

  @Override
  public void start() {
    page = ObserverPage.of(system, application);
    LOG.info(
        "The observer of {} is at {}/. The role {} may look, and {} may {}",
        system.name(),
        folder,
        properties.viewRole(),
        properties.controlRole(),
        properties.control() ? "also change" : "only look, because talma.observer.control is off");
  }

  @Override
  public void stop() {
    page = null;
  }

  @Override
  public boolean isRunning() {
    return page != null;
  }

  @Override
  public int getPhase() {
    return SystemLifecycle.PHASE + 1;
  }
}

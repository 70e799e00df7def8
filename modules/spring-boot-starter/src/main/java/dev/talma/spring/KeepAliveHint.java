package dev.talma.spring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/// Explains why a worker without a web server exits at once, although it has cron jobs or other actors
/// that should always run.
final class KeepAliveHint implements ApplicationListener<ApplicationReadyEvent> {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.spring");

  private final ApplicationContext context;
  private final SystemLifecycle system;

  KeepAliveHint(ApplicationContext context, SystemLifecycle system) {
    this.context = context;
    this.system = system;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    if (event.getApplicationContext() == context
        && event.getApplicationContext().isActive() // an earlier listener may have closed it
        && !hasWebServer()
        && !event.getSpringApplication().isKeepAlive()
        && !context.getEnvironment().containsProperty("spring.main.keep-alive")
        && system.hasAlwaysRunningActors()) {
      LOG.info(
          "This application has actors that always run, but no web server, and Talma's threads do not keep the JVM alive. If the application should keep running, set spring.main.keep-alive=true");
    }
  }

  /// Uses no class of a web library, because these libraries are optional.
  private boolean hasWebServer() {
    return context.getEnvironment().containsProperty("local.server.port")
        || context.containsBean("servletContext");
  }
}

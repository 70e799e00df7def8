package dev.talma.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// A test of the actors of a Spring Boot application, without its web server:
///
/// {@snippet :
/// @TalmaTest
/// class DeviceTest {
///   @Autowired ActorRefs<Device> devices;
///   @Autowired TestSystem system;
///   @MockitoBean Alerts alerts;
///
///   @Test
///   void silentDeviceCausesAlert() {
///     devices.get("door").send(new Device.Report(21));
///     system.advance(Duration.ofHours(1));
///     verify(alerts).send(any(), eq("door is silent"));
///   }
/// }
/// }
///
/// The application context contains the configuration classes that declare a bean of the type
/// [dev.talma.ActorType], and the class with `@SpringBootApplication`. Use `@MockitoBean` or
/// `@Import` for the other beans that the actors need.
///
/// If these beans need a `DataSource`, a `JdbcClient` or a repository, they get an embedded
/// database with the application's migrations: H2 if it is on the class path, and otherwise SQLite.
/// The changes of each test are undone. A test can name another database in its own property
/// `spring.datasource.url`. With `talma.test.replace-database=false`, it uses that of the
/// application.
///
/// With `talma.test.crashing=true`, the workflows of each `WorkflowType` bean are
/// [killed and replayed][dev.talma.testkit.TestWorkflows#crashing] at each step.
///
/// See [AutoConfigureTestSystem] for the actor system of the test.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@BootstrapWith(TalmaTestBootstrapper.class)
@ExtendWith(SpringExtension.class)
@OverrideAutoConfiguration(enabled = false)
@AutoConfigureTestSystem
public @interface TalmaTest {

  /// {@return properties for the test, such as `talma.ask-timeout=1s`}
  String[] properties() default {};
}

package dev.talma.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/// Gives a test of a Spring Boot application a [TestSystem][dev.talma.testkit.TestSystem] on
/// virtual time. Use this annotation together with `@SpringBootTest` to test the whole application.
/// [TalmaTest] contains this annotation.
///
/// Each test method has its own system, although the tests share the application context. So the
/// actors of one test are not there in the next test. Durable actors use a
/// [MemoryStore][dev.talma.store.MemoryStore], which is new for each test, too. The system is never
/// a cluster node. If an actor crashes, and the test does not expect the crash, the test fails.
///
/// The test gets the system with `@Autowired TestSystem system`, in a field or in its constructor.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ImportAutoConfiguration
@ExtendWith({FreshSystem.BeforeConstructor.class, FreshSystem.EnclosingInstances.class})
public @interface AutoConfigureTestSystem {}

package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/// A shutdown would wait for an actor of Talma without a role as it waits for the program's actors.
class ActorRolesTest {
  private static final String ROLE = "dev.talma.plumbing.ActorRole$Is";

  /// The actors of these classes work for the program, which is the default role, or never run.
  /// A shutdown recognizes the actor of a workflow by its companion.
  private static final Set<String> OF_PROGRAM =
      Set.of(
          "dev.talma.Actor",
          "dev.talma.ActorType",
          "dev.talma.admin.LogSubject",
          "dev.talma.cron.Cron",
          "dev.talma.internal.Adapter",
          "dev.talma.internal.Blueprint",
          "dev.talma.internal.LocalSystem",
          "dev.talma.internal.observe.Listeners",
          "dev.talma.otp.ChildSpec",
          "dev.talma.otp.RegistryServer",
          "dev.talma.otp.Start",
          "dev.talma.otp.TaskActor",
          "dev.talma.plumbing.BehaviourContext",
          "dev.talma.routing.RouterHandler",
          "dev.talma.spring.ActorHealth",
          "dev.talma.testkit.CrashScript",
          "dev.talma.testkit.ProbeActor",
          "dev.talma.workflow.WorkflowType",
          "dev.talma.workflow.inspect.StoredJson");

  @Test
  void eachActorOfTalmaDeclaresItsRole() {
    Set<String> declared = new TreeSet<>();
    Set<String> undeclared = new TreeSet<>();
    for (JavaClass type : Modules.mainClasses()) {
      if (isOfLibrary(type) && hasCodeOfActor(type)) {
        JavaClass host = type;
        while (host.getEnclosingClass().isPresent()) {
          host = host.getEnclosingClass().get();
        }
        (host.isAnnotatedWith(ROLE) ? declared : undeclared).add(host.getName());
      }
    }
    assertTrue(
        declared.contains("dev.talma.workflow.internal.run.ParallelCode"), "the search fails");
    undeclared.removeAll(OF_PROGRAM);
    assertEquals(Set.of(), undeclared, "add @ActorRole.Is to the top-level class");
  }

  private static boolean isOfLibrary(JavaClass type) {
    Path file = Path.of(type.getSource().orElseThrow().getUri());
    return file.startsWith(Modules.ROOT.resolve("modules"));
  }

  /// The code of a loop is an `Actor`, and that of a handler is its factory.
  private static boolean hasCodeOfActor(JavaClass type) {
    if (!type.isInterface() && type.isAssignableTo("dev.talma.Actor")) {
      return true;
    }
    try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
      var pool = ClassFile.of().parse(in.readAllBytes()).constantPool();
      return StreamSupport.stream(pool.spliterator(), false).anyMatch(ActorRolesTest::createsActor);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean createsActor(PoolEntry entry) {
    return switch (entry) {
      case InvokeDynamicEntry lambda -> lambda.type().stringValue().endsWith(")Ldev/talma/Actor;");
      case MemberRefEntry call ->
          call.name().stringValue().matches("handler|stateful")
              && call.type().stringValue().matches(".*\\)Ldev/talma/(Actor|internal/Blueprint);");
      default -> false;
    };
  }
}

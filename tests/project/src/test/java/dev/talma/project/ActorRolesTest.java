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
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/// A shutdown would wait for an actor of Talma without a role as it waits for the program's actors.
class ActorRolesTest {
  private static final String ROLE = "dev.talma.plumbing.ActorRole$Is";

  /// The actors of these classes work for the program, which is the default role, or never run.
  private static final Set<String> OF_PROGRAM = Set.of();

  @Test
  void eachActorOfTalmaDeclaresItsRole() {
    Set<String> declared = new TreeSet<>();
    Set<String> undeclared = new TreeSet<>();
    for (JavaClass type : Modules.mainClasses()) {
      if (hasCodeOfActor(type)) {
        JavaClass host = type;
        while (host.getEnclosingClass().isPresent()) {
          host = host.getEnclosingClass().get();
        }
        (host.isAnnotatedWith(ROLE) ? declared : undeclared).add(host.getName());
      }
    }
    assertTrue(
        declared.contains("dev.talma.workflow.internal.run.ParallelCode"), "the search fails");
    assertEquals(new TreeSet<>(OF_PROGRAM), undeclared, "add @ActorRole.Is to the top-level class");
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

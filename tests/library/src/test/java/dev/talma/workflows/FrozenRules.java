package dev.talma.workflows;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Gives a test of a [WorkflowTestBase] a workflow type that is not strict. The rules of such types
/// are kept, but get no additions.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@interface FrozenRules {
  /// {@return the frozen rule that the test is about}
  String value();
}

package dev.talma.workflow.internal.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names the lock that a thread must hold to use a field. Error Prone checks each annotation with
/// this simple name.
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.FIELD)
public @interface GuardedBy {
  /// {@return the lock}
  String value();
}

package dev.talma.internal.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names the lock that a thread must hold to use a field or to call a method. Error Prone checks
/// each annotation with this simple name, so core needs no library for it.
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface GuardedBy {
  /// {@return the lock: `this`, a final field, or a class literal}
  String value();
}

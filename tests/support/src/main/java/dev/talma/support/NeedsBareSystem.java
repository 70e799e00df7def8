package dev.talma.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Keeps metrics, tracing and the MDC out of the systems of a test in
/// `./talma test -Dtalma.instruments`. The test still runs.
///
/// Use it only if the test expects that a system has no instruments. Any other test that fails with
/// instruments has found a bug, because instruments must not change what a program does.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface NeedsBareSystem {
  /// {@return the reason: what the test expects that instruments rightly change}
  String value();
}

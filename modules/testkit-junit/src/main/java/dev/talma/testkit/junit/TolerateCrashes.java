package dev.talma.testkit.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// With this annotation, unexpected crashes of actors do not make a test fail. On a class, the
/// annotation applies to all tests of the class. To expect a crash, or to tolerate the crashes of
/// one actor, see [`Crashes`][dev.talma.testkit.Crashes].
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface TolerateCrashes {

  /// {@return the types of the exceptions to tolerate; by default, every type}
  Class<? extends Throwable>[] value() default Throwable.class;
}

package dev.talma.testkit.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Runs the system of the test on [virtual time][dev.talma.testkit.VirtualTime]. The clock moves
/// only when the test calls [`advance`][dev.talma.testkit.TestSystem#advance]. On a class, the
/// annotation applies to all tests of the class. `@OnVirtualTime` also works as a meta-annotation.
///
/// {@snippet :
/// @Test
/// @OnVirtualTime
/// void remindsAfterADay(TestSystem system, Probe<Reminder> customer) {
///   system.spawn("cart", cart(customer.ref()));
///   system.advance(Duration.ofDays(1));
///   customer.expect(new Reminder());
/// }
/// }
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface OnVirtualTime {
  /// {@return the instant at which the clock begins, such as `2026-03-29T00:00:00Z`} By
  /// default, it begins on 1 January 2026.
  String start() default "";
}

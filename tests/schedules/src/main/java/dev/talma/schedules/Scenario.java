package dev.talma.schedules;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a scenario: a public static method without parameters, in a class that [Catalog] lists.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Scenario {
  /// {@return the ids of the promises of the specification that judge the scenario, such as `M-9`}
  String[] promises();

  /// {@return how many seeds the scenario gets in the deep tier, for each number of cores}
  int seeds();
}

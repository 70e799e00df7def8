package dev.talma.workflows;

import java.time.Duration;
import dev.talma.workflow.WorkflowType;
import java.util.Locale;

/// The kind of workflow that a fixture builds. A test class that works with both kinds has
/// `@Tag("rules")`, so that the deep tier runs it again with the frozen rules.
public enum Rules {
  /// The rules that the manual teaches.
  STRICT,
  /// The rules of a type without `strict()`.
  FROZEN;

  /// {@return the rules of this run: strict, unless the property `talma.rules` is `frozen`}
  public static Rules ofThisRun() {
    return valueOf(System.getProperty("talma.rules", "strict").toUpperCase(Locale.ROOT));
  }

  /// {@return the type with these rules}
  public <I, R> WorkflowType<I, R> applyTo(WorkflowType<I, R> type) {
    return this == STRICT ? type.withKeepTrying(Duration.ZERO) : type;
  }
}

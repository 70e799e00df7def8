package dev.talma.support;

import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Skips the set-ups of a class with [FirstSetupIsQuick] that another tier runs.
final class SetupCondition implements ExecutionCondition {
  private static final Pattern FURTHER_SETUP =
      Pattern.compile("\\[class-template-invocation:#(?!1])\\d+]");

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    // A method can have a tag that its class lacks, so the decision is made for each method.
    if (context.getTestMethod().isPresent()) {
      boolean isQuick =
          !FURTHER_SETUP.matcher(context.getUniqueId()).find() && !hasTagOfALaterTier(context);
      if (isQuick ? Tier.isGate() : Tier.isQuick()) {
        return ConditionEvaluationResult.disabled(RunSummary.IN_ANOTHER_TIER);
      }
    }
    return ConditionEvaluationResult.enabled("this tier runs the set-up");
  }

  /// Inside a set-up, the context of a method lacks the tags of its class.
  private static boolean hasTagOfALaterTier(ExtensionContext context) {
    return context.getTags().contains("gate")
        || context.getTags().contains("long")
        || context.getParent().filter(SetupCondition::hasTagOfALaterTier).isPresent();
  }
}

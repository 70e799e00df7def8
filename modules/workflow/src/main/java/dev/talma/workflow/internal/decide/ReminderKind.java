package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Command;
import java.util.Locale;

/// The kinds of a workflow's reminders. Their keys and messages are stored.
public enum ReminderKind {
  /// Ends a pause of the function.
  WAKE,
  /// Ends the first pause of a parallel step.
  PARALLEL,
  DEADLINE,
  /// Repeats a refused message to a recipient.
  TELL,
  /// Deletes an ended workflow for which no sweep does that.
  EXPIRE;

  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Command message() {
    return switch (this) {
      case WAKE -> new Command.Wake();
      case PARALLEL -> new Command.WakeBranches();
      case DEADLINE -> new Command.Overdue();
      case TELL -> new Command.TellAgain();
      case EXPIRE -> new Command.Expire();
    };
  }
}

package dev.talma.workflow.internal.rerun;

import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Forecast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which messages a restart or a fork receives again. A message that came after an undone
/// step may speak of that step, as "paid" does of a refunded payment. It has no effects.
final class OldMessages {
  private final Command.Rerun request;
  private final List<Entry> unread;
  private final List<Forecast.Question> questions = new ArrayList<>();

  /// @param place how many entries stand before the first step that runs again
  /// @param undone the first step that was taken back
  /// @param isFirstRun if not, the journal no longer says when its first messages have come
  OldMessages(
      Fork fork, int place, Optional<Effect> undone, boolean isFirstRun, Command.Rerun request) {
    this.request = request;
    this.unread = fork.unreadAt(place);
    if (undone.isPresent()) {
      int step = undone.get().place() == Effect.UNREACHED ? place : undone.get().place();
      // A message can overtake the entry of the step that has caused it.
      Set<Entry> early =
          Set.copyOf(fork.journal().subList(0, isFirstRun ? fork.callBefore(step) + 1 : 0));
      for (Entry each : fork.unreadAt(Math.max(step, place))) {
        if (!early.contains(each)
            && !isAmong(each, request.undone())
            && !isAmong(each, request.standing())) {
          questions.add(
              new Forecast.Question(
                  each.messageId(),
                  "the message \"%s\" came after %s, which was undone. As undone, it is dropped. As standing, it is received again"
                      .formatted(each.messageClass(), undone.get().words()),
                  true));
        }
      }
    }
  }

  private static boolean isAmong(Entry message, Set<String> names) {
    return names.contains(message.messageId()) || names.contains(message.messageClass());
  }

  /// Whether an operator can mean a message with a name.
  boolean has(String name) {
    return unread.stream().anyMatch(it -> isAmong(it, Set.of(name)));
  }

  /// {@return the dropped messages} An id that is named as standing wins over its class.
  Set<Entry> dropped() {
    return unread.stream()
        .filter(it -> isAmong(it, request.undone()) && !request.standing().contains(it.messageId()))
        .collect(Collectors.toSet());
  }

  List<Forecast.Question> questions() {
    return questions;
  }
}

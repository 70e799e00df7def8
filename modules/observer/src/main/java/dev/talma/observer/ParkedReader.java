package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredFailure;
import dev.talma.observer.StoreReader.Parked;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import dev.talma.workflow.inspect.ParkedSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds parked work by its actor or by a string, and prepares it for the page.
///
/// *Threading*: any thread.
record ParkedReader(ActorSystem system, StoreAdmin store) {
  private static final int OF_ONE_ACTOR = 25;
  private static final int PAGE = 1_000;

  /// A search reads so many items, because only ids and actors have an index. The page knows this number.
  private static final int MAX_SEARCHED = 5_000;

  private static final int LONG = 4_000;

  Reply.ParkedWork at(ActorId actor) {
    return first(store.parkedAt(actor, OF_ONE_ACTOR + 1), OF_ONE_ACTOR, /* isPartial= */ false);
  }

  Reply.ParkedWork search(Question.SearchParked ask) {
    int count = Math.clamp(ask.count(), 1, PAGE);
    String text = ask.text().replaceFirst("^/", "");
    Set<StoredFailure> found = new LinkedHashSet<>();
    store.parked(ask.text()).ifPresent(found::add);
    ActorTree.named("/" + text).ifPresent(it -> found.addAll(store.parkedAt(it, count + 1)));
    String after = "";
    for (int read = 0; read < MAX_SEARCHED && found.size() <= count; read += PAGE) {
      List<StoredFailure> page = store.parkedAfter(after, PAGE);
      page.stream().filter(it -> matches(it, text)).forEach(found::add);
      if (page.size() < PAGE) {
        return first(found, count, /* isPartial= */ false);
      }
      after = page.getLast().id();
    }
    return first(found, count, /* isPartial= */ found.size() <= count);
  }

  private static boolean matches(StoredFailure work, String text) {
    return Stream.of(
                work.id(),
                work.owner().toString(),
                work.receiver().toString(),
                work.reminder().orElse(""),
                work.summary())
            .anyMatch(it -> it.contains(text))
        || ParkedSignal.in(work.message()).filter(it -> it.id().contains(text)).isPresent();
  }

  private Reply.ParkedWork first(Collection<StoredFailure> found, int count, boolean isPartial) {
    return new Reply.ParkedWork(
        found.stream().limit(count).map(this::shown).toList(), found.size() > count, isPartial);
  }

  Parked shown(StoredFailure work) {
    var paths = new WorkflowReader(system);
    Instant now = system.settings().timeSource().now();
    return new Parked(
        work.id(),
        work.owner().type(),
        paths.path(work.receiver()),
        work.reminder().isPresent() ? Optional.empty() : Optional.of(paths.path(work.owner())),
        work.reminder(),
        SafeToString.cut(work.message(), LONG),
        PlainText.of(work.summary()),
        work.attempts(),
        work.status() == StoredFailure.Status.PARTLY_DONE,
        Math.max(0, Duration.between(work.time(), now).toMillis()),
        work.trace(),
        ParkedSignal.in(work.message())
            .map(it ->
                new ParkedSignal(
                    it.messageClass(), it.id(), SafeToString.cut(it.json(), LONG), it.isUnread())),
        Optional.of(ParkedSignal.isCancellation(work.message())));
  }
}

package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.observer.Reply.Alarm;
import dev.talma.observer.Reply.Ask;
import dev.talma.observer.Reply.Row;
import dev.talma.plumbing.ActorInspection;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.LiveActor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Answers a [Question.Details].
///
/// *Threading*: any thread.
record ActorDetails(ActorSystem system, NodeWatch watch, ActorControl control) {
  /// So many waiting messages are sorted by class. The page knows this number.
  private static final int MAX_SORTED = 100_000;

  /// An actor that does not run has details, too: a link may lead to it after its crash, and the
  /// store may have its data.
  Reply of(String path) {
    StoreReader.Found found = new StoreReader(system).stored(path);
    LiveActor actor = LiveActor.find(system, path).orElse(null);
    if (actor == null) {
      return new Reply.Details(
          Optional.empty(),
          Optional.empty(),
          "",
          Optional.empty(),
          List.of(),
          Map.of(),
          List.of(),
          List.of(),
          List.of(),
          found.stored(),
          found.actions(),
          Optional.empty(),
          Optional.empty(),
          found.parked());
    }
    Row row = ActorTree.row(actor);
    Optional<Handled> handled = actor.work();
    List<StackTraceElement> stack = actor.stack();
    List<StackTraceElement> receive = actor.receiveStack();
    Optional<Reply.Work> work = watch.workOf(actor);
    boolean isReceiving = !receive.isEmpty() || work.flatMap(Reply.Work::isSkipping).orElse(false);
    Map<String, Integer> sizes = new HashMap<>();
    actor.sizes((name, size, _) -> sizes.put(name, size));
    return new Reply.Details(
        Optional.of(row),
        work,
        handled.map(each -> PageStrings.of(each.message())).orElse(""),
        handled.flatMap(Handled::sender).map(PageStrings::name),
        (stack.isEmpty() ? receive : stack).stream().map(StackTraceElement::toString).toList(),
        actor.waiting(MAX_SORTED),
        Stream.concat(actor.awaits().stream(), actor.asks().stream())
            .map(ActorDetails::ask)
            .toList(),
        actor.deferred().stream().map(ActorDetails::ask).toList(),
        actor.timers().stream().map(ActorDetails::alarm).toList(),
        found.stored(),
        found.actions(),
        Optional.of(sizes),
        Optional.of(control.effects(actor, handled, isReceiving)),
        found.parked());
  }

  private static Ask ask(ActorInspection.Ask ask) {
    return new Ask(
        PageStrings.name(ask.target()),
        ask.request().getClass().getName(),
        ask.age().toMillis(),
        ask.timeout().toMillis());
  }

  private static Alarm alarm(ActorInspection.PendingTimer timer) {
    return new Alarm(
        timer.key().map(PageStrings::of).orElse(""),
        PageStrings.of(timer.message()),
        timer.left().toMillis(),
        timer.period().map(Duration::toMillis),
        Optional.empty(),
        Optional.empty());
  }
}

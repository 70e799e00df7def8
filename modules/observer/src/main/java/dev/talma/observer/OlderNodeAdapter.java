package dev.talma.observer;

import dev.talma.observation.Problem;
import dev.talma.workflow.inspect.Offers;
import dev.talma.workflow.inspect.Preview;
import dev.talma.workflow.inspect.Remedy;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Keeps older nodes from misreading a question, and gives the replies of nodes of release 4 and earlier
/// the fields that the page needs.
final class OlderNodeAdapter {
  private static final Pattern POSITION =
      Pattern.compile(", at position (\\d{1,18}), and tries again");

  private OlderNodeAdapter() {}

  /// {@return a change that an older node either makes as it is meant, or refuses}
  static Change guarded(Change change) {
    Change.Matches matches =
        switch (change) {
          case Change.Matches it -> it;
          case Change.MatchesByCause it -> it.matches();
          case Change.MatchesByKey it -> it.matches();
          default -> null;
        };
    if (matches != null && matches.filter().position().isPresent()) {
      return new Change.MatchesByPosition(matches);
    }
    if (change instanceof Change.Matches it && !it.filter().keys().isEmpty()) {
      return new Change.MatchesByKey(it);
    }
    return change instanceof Change.Matches it && it.filter().cause().isPresent()
        ? new Change.MatchesByCause(it)
        : change;
  }

  /// {@return a question that an older node either answers as it is meant, or rejects}
  static Object guardedQuestion(Object question) {
    Object plain =
        switch (question) {
          case Question.WorkflowsByKey it -> it.question();
          case Question.CountMatchesByKey it -> it.question();
          default -> question;
        };
    return switch (plain) {
      case Question.Workflows it when it.filter().position().isPresent() ->
          new Question.WorkflowsByPosition(it);
      case Question.CountMatches it when it.filter().position().isPresent() ->
          new Question.CountMatchesByPosition(it);
      default -> question;
    };
  }

  /// {@return what a node of release 11 cannot do with a question; empty if that node knows the question}
  static Optional<String> lackedFeature(Object question) {
    return switch (question) {
      case Question.Summarize _ -> Optional.of("summarize workflows");
      case Question.Mend(Change.Signal _, _, _) -> Optional.of("send a signal");
      case Question.Mend(Change.MatchesByPosition _, _, _),
          Question.WorkflowsByPosition _,
          Question.CountMatchesByPosition _ ->
          Optional.of("filter by call or exception");
      default -> Optional.empty();
    };
  }

  static Reply completed(Object question, Reply reply) {
    return switch (reply) {
      case Reply.Failed(String text)
          when question instanceof Question.Mend(Change.Rerun rerun, _, _)
              && rerun.isPreview()
              && rerun.takesFields() ->
          new Reply.Previewed(Preview.ofText(text));
      case Reply.Workflows it
          when it.phases().isEmpty() && question instanceof Question.Workflows ask ->
          list(it, ask.filter());
      case Reply.Details it ->
          new Reply.Details(
              it.row(),
              it.work(),
              it.message(),
              it.sender(),
              it.stack(),
              it.waiting(),
              it.asks(),
              it.owed(),
              it.timers(),
              it.stored().map(OlderNodeAdapter::stored),
              it.actions());
      case Reply.Pulse it -> pulse(it);
      default -> reply;
    };
  }

  private static Reply list(Reply.Workflows old, WorkflowFilter filter) {
    return filter.cause().isPresent()
        ? new Reply.Failed("This node runs an older Talma, which cannot filter by cause")
        : new Reply.Workflows(
            old.groups(),
            old.entries(),
            old.next(),
            old.limits(),
            false,
            Optional.empty(),
            WorkflowFilter.phases(),
            Remedy.forPhase(filter.phase()),
            List.of());
  }

  private static Reply.Stored stored(Reply.Stored old) {
    return new Reply.Stored(
        old.state(),
        old.revision(),
        old.reminders(),
        old.outbox(),
        old.workflow().map(it -> it.facts().isPresent() ? it : workflow(it)),
        old.failure(),
        old.maps());
  }

  private static Reply.Workflow workflow(Reply.Workflow old) {
    StoredWorkflow.Status status = old.stored().status();
    Offers offers =
        old.timeline().map(it -> Offers.guessed(status.phase(), it)).orElse(Offers.NONE);
    var facts =
        new Reply.Facts(
            status.isOpen(),
            offers,
            Map.of(),
            0,
            List.of(),
            0,
            !old.stored().hasMore(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    return new Reply.Workflow(
        old.actorType(), old.name(), old.stored(), old.timeline(), old.now(), Optional.of(facts));
  }

  private static Reply pulse(Reply.Pulse old) {
    return new Reply.Pulse(
        old.system(),
        old.release(),
        old.time(),
        old.actors(),
        old.busy(),
        old.waiting(),
        old.handled(),
        old.crashes(),
        old.restarts(),
        old.deadLetters(),
        old.rejected(),
        old.heap(),
        old.maxHeap(),
        old.cpu(),
        old.processors(),
        old.troubles().stream().map(OlderNodeAdapter::trouble).toList(),
        old.longest(),
        old.fullest(),
        old.crashed(),
        old.letters(),
        old.loads(),
        old.hasStore(),
        old.durableTypes(),
        old.steps(),
        old.bounds(),
        old.started());
  }

  private static Reply.Trouble trouble(Reply.Trouble old) {
    boolean lacksPosition =
        old.position().isEmpty()
            && old.problem()
                .filter(it -> it.kind().equals(Problem.Kind.LAGGING_PROJECTION.name()))
                .isPresent();
    return lacksPosition
        ? old.at(
            POSITION
                .matcher(old.detail())
                .results()
                .findFirst()
                .map(it -> Long.valueOf(it.group(1))))
        : old;
  }
}

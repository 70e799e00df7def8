package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Storage;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.support.Texts;
import dev.talma.spi.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out an [Intervention].
///
/// The core does not know the classes of workflows. It relies on what they store, which never
/// changes: the labels of their phases, and the names of their requests and answers.
public final class Interventions {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final String WORKFLOWS = "dev.talma.workflow";
  private static final String PROJECTIONS = "dev.talma.store.internal.projection";
  private static final Set<String> OPEN = Set.of("RUNNING", "WAITING", StoreAdmin.STUCK);
  private static final Pattern REFUSAL = Pattern.compile("\"refusal\":\"(.*)\"", Pattern.DOTALL);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");

  private Interventions() {}

  /// See [Intervention#attempt].
  public static Optional<String> attempt(Intervention wanted, ActorSystem system) {
    String by = PlainText.of(wanted.by());
    String what = PlainText.of(wanted.toString());
    try {
      Optional<String> refusal =
          Operation.of(wanted)
              .map(it -> perform(it, wanted.type(), system))
              .orElseGet(() -> perform(wanted, system));
      if (Operation.of(wanted).map(Rerun::of).filter(Rerun::isPreview).isPresent()) {
        return refusal;
      }
      LOG.info(
          "An operator ({}) has asked to {}: {}",
          by,
          what,
          refusal.map(why -> "not possible. " + PlainText.of(why)).orElse("done"));
      return refusal;
    } catch (RuntimeException failure) {
      LOG.warn(
          "An operator ({}) has asked to {}, which has failed: {}", by, what, Texts.of(failure));
      throw failure;
    }
  }

  /// Ends the running step of a workflow that is about to be erased, and tells the actors that wait
  /// for its end.
  static void abandonIfPossible(ActorId actor, ActorSystem system) {
    try {
      Optional<String> _ = askOpen(actor, command("Abandon"), system);
    } catch (IllegalArgumentException | AskException _) {
      // the actor is no workflow, or cannot start; it is erased nevertheless
    }
  }

  private static Optional<String> perform(Intervention wanted, ActorSystem system) {
    String name = wanted.name();
    String notParked = "No work with the id " + name + " is parked";
    return switch (wanted.action()) {
      case RETRY -> unless(system.parkedWork().retry(name), notParked);
      case DISCARD -> unless(system.parkedWork().discard(name), notParked);
      case CANCEL -> askOpen(new ActorId(wanted.type(), name), command("Cancel"), system);
      case ABANDON -> askOpen(new ActorId(wanted.type(), name), command("Abandon"), system);
    };
  }

  private static Optional<String> perform(Operation operation, String type, ActorSystem system) {
    List<String> given = operation.arguments();
    ActorId actor = new ActorId(type, given.getFirst());
    String id = field("id", UUID.randomUUID().toString());
    return switch (operation.verb()) {
      case ERASE -> unless(Erasure.erase(system, actor), "The store has no data of " + actor);
      case RETRY -> askOpen(actor, command("RetryNow"), system);
      case SKIP_UNDO ->
          askOpen(actor, command("SkipUndo", field("undo", given.get(1)), id), system);
      case RESTART -> askWorkflow(actor, command("RestartNow", id), true, system);
      case FORK ->
          askWorkflow(
              actor,
              command("ForkAs", field("name", given.get(1)), field("step", given.get(2))),
              true,
              system);
      case RERUN -> askWorkflow(actor, command(Rerun.of(operation), id), true, system);
      case CHANGE_LIMIT -> {
        String command = command("ChangeLimit", ",\"rules\":" + given.get(1));
        yield ask(
            actor,
            request(system, type, command, WORKFLOWS, "limit that takes these bounds"),
            system);
      }
      case SKIP_EVENT -> {
        String command = command("SkipEvent", ",\"position\":" + Long.parseLong(given.get(1)));
        yield ask(actor, request(system, type, command, PROJECTIONS, "projection"), system);
      }
    };
  }

  private static Optional<String> unless(boolean isDone, String refusal) {
    return isDone ? Optional.empty() : Optional.of(refusal);
  }

  private static String command(String name, String... fields) {
    return "{\"type\":\"" + name + "\"" + String.join("", fields) + "}";
  }

  private static String command(Rerun rerun, String id) {
    boolean isFork = !(rerun.fork() + rerun.step()).isEmpty();
    String fork = "{\"name\":" + quoted(rerun.fork()) + field("step", rerun.step()) + "}";
    return command(
        "Rerun",
        id,
        isFork ? ",\"fork\":" + fork : "",
        field("undone", rerun.undone()),
        field("standing", rerun.standing()),
        ",\"isPreview\":" + rerun.isPreview());
  }

  private static String field(String name, String text) {
    return ",\"" + name + "\":" + quoted(text);
  }

  private static String field(String name, Set<String> texts) {
    return texts.stream()
        .map(Interventions::quoted)
        .collect(Collectors.joining(",", ",\"" + name + "\":[", "]"));
  }

  private static String quoted(String text) {
    return text.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining("", "\"", "\""));
  }

  private static Optional<String> askOpen(ActorId workflow, String command, ActorSystem system) {
    return askWorkflow(workflow, command, false, system);
  }

  /// Reads the label first, so that a wrong name starts no actor.
  private static Optional<String> askWorkflow(
      ActorId workflow, String command, boolean mayHaveEnded, ActorSystem system) {
    Object request = request(system, workflow.type(), command, WORKFLOWS, "workflow");
    Optional<String> phase =
        system.settings().store().orElseThrow().journals(List.of(workflow)).stream()
            .flatMap(head -> head.label().stream())
            .findFirst();
    if (phase.isEmpty()) {
      return Optional.of("The store has no workflow " + workflow);
    }
    return mayHaveEnded || OPEN.contains(phase.get())
        ? ask(workflow, request, system)
        : Optional.of("The workflow " + workflow + " has ended as " + phase.get());
  }

  /// {@return the refusal, which is the only component of the reply}
  @SuppressWarnings("unchecked") // the translator of the actor's type has made the request
  private static Optional<String> ask(ActorId actor, Object message, ActorSystem system) {
    Storage storage = Storage.of(system);
    var request = (Request<Object, Object>) message;
    Object answer = ((ActorRef<Object>) storage.references().refer(actor)).ask(request);
    return REFUSAL
        .matcher(storage.translator(actor.type()).writeReply(request, answer))
        .results()
        .findFirst()
        .map(found -> ESCAPE.matcher(found.group(1)).replaceAll(it -> unescaped(it.group())));
  }

  private static String unescaped(String escape) {
    return Matcher.quoteReplacement(
        switch (escape.charAt(1)) {
          case 'u' -> Character.toString(Integer.parseInt(escape.substring(2), 16));
          case '/' -> "/";
          default -> escape.translateEscapes();
        });
  }

  /// @param home the package of the request; a program may have its own with the same name
  private static Object request(
      ActorSystem system, String type, String command, String home, String kind) {
    String refusal = "The type \"" + PlainText.of(type) + "\" is no " + kind;
    Object request;
    try {
      request = Storage.of(system).translator(type).readMessage(command);
    } catch (UnreadableStateException unknown) {
      throw new IllegalArgumentException(refusal, unknown);
    }
    if (!request.getClass().getPackageName().equals(home)) {
      throw new IllegalArgumentException(refusal);
    }
    return request;
  }
}

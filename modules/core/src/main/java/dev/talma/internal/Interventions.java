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
import java.util.Set;
import java.util.UUID;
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
  private static final Set<String> OPEN = Set.of("RUNNING", "WAITING", StoreAdmin.STUCK);

  private Interventions() {}

  /// See [Intervention#carryOut].
  public static boolean carryOut(Intervention wanted, ActorSystem system) {
    String by = PlainText.of(wanted.by());
    String what = PlainText.of(wanted.toString());
    try {
      boolean isDone =
          switch (wanted.action()) {
            case RETRY -> system.parkedWork().retry(wanted.name());
            case DISCARD ->
                StuckUndo.of(wanted)
                    .map(undo -> askWorkflow(wanted.type(), undo.workflow(), skip(undo), system))
                    .or(() -> Erasure.actorOf(wanted).map(actor -> Erasure.erase(system, actor)))
                    .orElseGet(() -> system.parkedWork().discard(wanted.name()));
            case CANCEL -> askWorkflow(wanted.type(), wanted.name(), command("Cancel"), system);
            case ABANDON -> askWorkflow(wanted.type(), wanted.name(), command("Abandon"), system);
          };
      LOG.info("An operator ({}) has asked to {}: {}", by, what, isDone ? "done" : "not possible");
      return isDone;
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
      boolean _ = askWorkflow(actor.type(), actor.name(), command("Abandon"), system);
    } catch (IllegalArgumentException | AskException _) {
      // the actor is no workflow, or cannot start; it is erased nevertheless
    }
  }

  private static String command(String name) {
    return "{\"type\":\"" + name + "\"}";
  }

  private static String skip(StuckUndo undo) {
    String escaped =
        undo.name().chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
    return "{\"type\":\"SkipUndo\",\"undo\":\"%s\",\"id\":\"%s\"}"
        .formatted(escaped, UUID.randomUUID());
  }

  /// {@return false if the workflow is not open, or refuses}
  ///
  /// @param command the request as JSON
  @SuppressWarnings("unchecked") // the translator of the actor's type has made the request
  private static boolean askWorkflow(String type, String name, String command, ActorSystem system) {
    Storage storage = Storage.of(system);
    var request = (Request<Object, Object>) request(storage, type, command);
    ActorId workflow = new ActorId(type, name);
    boolean isOpen =
        system.settings().store().orElseThrow().journals(List.of(workflow)).stream()
            .anyMatch(head -> head.label().filter(OPEN::contains).isPresent());
    if (!isOpen) {
      return false;
    }
    Object answer = ((ActorRef<Object>) storage.references().refer(workflow)).ask(request);
    return !storage.translator(type).writeReply(request, answer).contains("\"refusal\":\"");
  }

  private static Object request(Storage storage, String type, String command) {
    String refusal = "The type \"" + PlainText.of(type) + "\" is no workflow";
    Object request;
    try {
      request = storage.translator(type).readMessage(command);
    } catch (UnreadableStateException unknown) {
      throw new IllegalArgumentException(refusal, unknown);
    }
    if (!request.getClass().getPackageName().equals(WORKFLOWS)) {
      throw new IllegalArgumentException(refusal);
    }
    return request;
  }
}

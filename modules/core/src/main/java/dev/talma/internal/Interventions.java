package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out an [Intervention].
///
/// The core does not know the classes of workflows. It relies on what they store, which never
/// changes: the labels of their phases, and the names of their requests.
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
            case DISCARD -> system.parkedWork().discard(wanted.name());
            case CANCEL -> askWorkflow(wanted, "Cancel", system);
            case ABANDON -> askWorkflow(wanted, "Abandon", system);
          };
      LOG.info("An operator ({}) has asked to {}: {}", by, what, isDone ? "done" : "there is none");
      return isDone;
    } catch (RuntimeException failure) {
      LOG.warn(
          "An operator ({}) has asked to {}, which has failed: {}", by, what, Texts.of(failure));
      throw failure;
    }
  }

  @SuppressWarnings("unchecked") // the translator of the actor's type has made the request
  private static boolean askWorkflow(Intervention wanted, String command, ActorSystem system) {
    Storage storage = Storage.of(system);
    var request = (Request<Object, Object>) request(storage, wanted.type(), command);
    ActorId workflow = new ActorId(wanted.type(), wanted.name());
    boolean isOpen =
        system.settings().store().orElseThrow().journals(List.of(workflow)).stream()
            .anyMatch(head -> head.label().filter(OPEN::contains).isPresent());
    if (isOpen) {
      Object _ = ((ActorRef<Object>) storage.references().refer(workflow)).ask(request);
    }
    return isOpen;
  }

  private static Object request(Storage storage, String type, String command) {
    String refusal = "The type \"" + PlainText.of(type) + "\" is no workflow";
    Object request;
    try {
      request = storage.translator(type).readMessage("{\"type\":\"" + command + "\"}");
    } catch (UnreadableStateException unknown) {
      throw new IllegalArgumentException(refusal, unknown);
    }
    if (!request.getClass().getPackageName().equals(WORKFLOWS)) {
      throw new IllegalArgumentException(refusal);
    }
    return request;
  }
}

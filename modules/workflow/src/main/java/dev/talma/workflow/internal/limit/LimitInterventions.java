package dev.talma.workflow.internal.limit;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.durable.UnreadableStateException;
import dev.talma.workflow.internal.model.LimitCommand;
import java.util.Optional;
import java.util.function.Function;

/// Lets operators change the bounds of a limit. It is also the factory of the limit's type.
record LimitInterventions(ActorId limit, Actor<LimitCommand> code)
    implements Function<String, Actor<LimitCommand>>, Operable {
  @Override
  public Actor<LimitCommand> apply(String name) {
    return code;
  }

  @Override
  public boolean has(Operation.Verb verb) {
    return verb == Operation.Verb.CHANGE_LIMIT;
  }

  @Override
  public Optional<Before> before(ActorSystem system, String name) {
    return Optional.of(
        new Before("", actor(system).ask(new LimitCommand.ShowLimit()).bounds(), ""));
  }

  /// The operator gives the bounds as JSON, so the type's translator reads them.
  @Override
  public Optional<String> perform(ActorSystem system, Operation operation) {
    Object change;
    try {
      change =
          Storage.of(system)
              .translator(limit.type())
              .readMessage(
                  "{\"type\":\"ChangeLimit\",\"rules\":" + operation.arguments().get(1) + "}");
    } catch (UnreadableStateException wrong) {
      throw new IllegalArgumentException(operation.notFor(limit.type()).getMessage(), wrong);
    }
    return actor(system).ask((LimitCommand.ChangeLimit) change).refusal();
  }

  @SuppressWarnings("unchecked") // this is the factory of that type
  private ActorRef<LimitCommand> actor(ActorSystem system) {
    return (ActorRef<LimitCommand>) Storage.of(system).references().refer(limit);
  }
}

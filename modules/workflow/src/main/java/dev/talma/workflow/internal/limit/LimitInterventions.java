package dev.talma.workflow.internal.limit;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.model.LimitCommand;
import dev.talma.workflow.internal.model.LimitRules;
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

  /// The operator gives the bounds as JSON.
  @Override
  public Optional<String> perform(ActorSystem system, Operation operation) {
    ActorType<LimitCommand> owner = ActorType.of(limit.type(), LimitCommand.class, this);
    ValueCodec<LimitRules> codec =
        JsonTranslator.ofValues(
                owner, ValueType.of(LimitRules.class), Storage.of(system).references())
            .values();
    LimitRules rules;
    try {
      rules = codec.read(operation.arguments().get(1));
    } catch (UnreadableStateException wrong) {
      throw new IllegalArgumentException(operation.notFor(limit.type()).getMessage(), wrong);
    }
    if (actor(system).ask(new LimitCommand.ShowLimit()).bounds().equals(rules.toString())) {
      return Optional.of(
          "The limit %s already has these bounds: %s".formatted(limit.type(), rules));
    }
    return actor(system).ask(new LimitCommand.ChangeLimit(rules)).refusal();
  }

  @SuppressWarnings("unchecked") // this is the factory of that type
  private ActorRef<LimitCommand> actor(ActorSystem system) {
    return (ActorRef<LimitCommand>) Storage.of(system).references().refer(limit);
  }
}

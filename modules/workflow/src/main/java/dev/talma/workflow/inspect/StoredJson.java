package dev.talma.workflow.inspect;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.decide.WorkflowTypeRules;
import dev.talma.workflow.internal.limit.Permits;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Progress;
import java.util.Optional;

/// Reads the engine's records without a running system.
final class StoredJson implements References, WorkflowTypeRules.Values {
  static final StoredJson VALUES = new StoredJson();
  static final ValueCodec<Progress> STATES = codec(Progress.class);
  static final ValueCodec<Permits.State> LIMITS = codec(Permits.State.class);
  private static final ValueCodec<Failure> FAILURES = codec(Failure.class);

  private StoredJson() {}

  private static <T> ValueCodec<T> codec(Class<T> type) {
    ActorType<String> owner =
        ActorType.of("workflow", String.class, () -> (Actor<String>) (_, _) -> {});
    return JsonTranslator.ofValues(owner, ValueType.of(type), VALUES).values();
  }

  /// {@return a value; empty if the text is that of another type, or was changed by hand}
  static <T> Optional<T> read(ValueCodec<T> codec, String json) {
    try {
      return Optional.of(codec.read(json));
    } catch (UnreadableStateException _) {
      return Optional.empty();
    }
  }

  @Override
  public Failure failure(Encoded value) {
    return read(FAILURES, value.json()).orElseGet(() -> Failure.of(value.json()));
  }

  @Override
  public boolean isSameMessage(Entry stored, Command.Deliver later, boolean ignoresValues) {
    return ignoresValues || stored.value().equals(later.message());
  }

  @Override
  public boolean isExpendable(Entry signal) {
    return false;
  }

  @Override
  public boolean isSameInput(Encoded first, Encoded second) {
    return first.equals(second);
  }

  @Override
  public Encoded write(Failure failure) {
    throw new IllegalStateException("A tool writes no entry");
  }

  @Override
  public Encoded skipped(String request) {
    throw new IllegalStateException("A tool writes no entry");
  }

  @Override
  public ActorId identify(ActorRef<?> reference) {
    throw new IllegalArgumentException("These records have no references");
  }

  @Override
  public ActorRef<?> refer(ActorId actor) {
    throw new IllegalArgumentException("These records have no references");
  }
}

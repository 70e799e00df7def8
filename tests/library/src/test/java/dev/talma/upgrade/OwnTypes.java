package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.codec.SchemaFile;
import dev.talma.observer.ObserverProtocol;
import dev.talma.store.Projection;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;

/// The actor types whose messages and states are classes of Talma.
final class OwnTypes {
  private OwnTypes() {}

  /// Checks these types against a file of schemas, and adds them to it.
  ///
  /// @param args the file
  static void main(String... args) {
    ActorType<String> source =
        ActorType.of("source", String.class, () -> (Actor<String>) (_, _) -> {})
            .withState(String.class)
            .durable()
            .withEvents(String.class);
    SchemaFile.check(
        Path.of(args[0]),
        WorkflowType.resilient("workflow", String.class, String.class, (input, _) -> input)
            .actors(),
        Limit.of("limit").actors(),
        new ObserverProtocol().types().getFirst(),
        Projection.sending("events", source, String.class, (_, _) -> {}).actors());
  }
}

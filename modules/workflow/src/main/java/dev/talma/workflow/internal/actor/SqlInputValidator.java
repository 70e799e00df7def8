package dev.talma.workflow.internal.actor;

import dev.talma.durable.ValueType;
import dev.talma.spi.PlainText;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Recipient;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// Checks the values of the starts and messages that come from SQL. SQL uses the same commands as
/// Java, and puts a space before the JSON of their value.
///
/// @param sent when the messages were sent that have waited for this actor, by their ids
record SqlInputValidator<I>(WorkflowRef<I, ?> self, Map<String, Instant> sent) {
  static boolean isFromSql(Command message) {
    return switch (message) {
      case Command.Launch(Encoded input, _, _) -> input.isFromSql();
      case Command.Deliver signal -> signal.message().isFromSql();
      default -> false;
    };
  }

  /// {@return a message from SQL, with a value as Java would have written it}
  ///
  /// @throws UnreadableStateException if the classes cannot read its value
  /// @throws IllegalArgumentException if the type does not take its value
  Command checked(Command message) {
    if (message instanceof Command.Launch(Encoded input, Optional<Recipient> starter, _)) {
      return new Command.Launch(
          self.encodedInput(read(self.type().input(), input)), starter, Optional.empty());
    }
    var deliver = (Command.Deliver) message;
    Class<?> declared =
        self.type()
            .messageClass(deliver.messageClass())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "The workflow %s does not accept %s. Name the class in withMessages"
                        .formatted(self, PlainText.of(deliver.messageClass()))));
    return Command.Deliver.of(
        deliver.id(),
        deliver.messageClass(),
        complete(ValueType.of(declared), deliver.message()),
        Optional.ofNullable(sent.get(deliver.id())).or(deliver::sent));
  }

  /// The journal needs the omitted fields. The space stays, because a fork may get the message.
  private <T> Encoded complete(ValueType<T> type, Encoded value) {
    Encoded whole = self.codecs().write(type, read(type, value));
    return new Encoded(whole.type(), " " + whole.json());
  }

  private <T> T read(ValueType<T> type, Encoded value) {
    return self.codecs()
        .storage()
        .codec(self.codecs().owner(), value.type(), type)
        .readStrictly(value.json());
  }
}

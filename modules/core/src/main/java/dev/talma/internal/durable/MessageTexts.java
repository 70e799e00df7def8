package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.internal.work.UnnamedActorException;
import dev.talma.internal.work.Work;
import dev.talma.spi.PlainText;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/// Writes the messages of a durable actor as text, when the actor sends them. So the `send` itself
/// fails if a message cannot be stored, and the step of the sender stays whole.
final class MessageTexts {
  private MessageTexts() {}

  /// See [Durability#send]. The first message to a type waits for the store.
  static Optional<String> write(Commits sender, ActorId to, ActorType<?> receiver, Object message) {
    Translator writes;
    try {
      writes = sender.answerTo(sender.system.writer.translator(receiver));
    } catch (CompletionException failed) {
      Throwable cause = Objects.requireNonNull(failed.getCause());
      if (cause instanceof IllegalArgumentException && !receiver.isDurable()) {
        sender.system.log.notTranslated(receiver, cause);
        return Optional.empty();
      }
      sender.actor.inHand().forEach(Work::disturb); // the receiver cannot start
      throw cause instanceof RuntimeException known ? known : failed;
    }
    try {
      return Optional.of(writes.writeMessage(message));
    } catch (IllegalArgumentException unwritable) {
      for (Throwable each = unwritable; each != null; each = each.getCause()) {
        if (each instanceof UnnamedActorException) {
          return Optional.empty();
        }
      }
      throw new IllegalArgumentException(
          "%s cannot send %s to %s; nothing was sent. %s"
              .formatted(sender.actor, message.getClass().getName(), to, unwritable.getMessage())
              .transform(PlainText::of),
          unwritable);
    }
  }
}

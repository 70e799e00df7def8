package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a sender that has looked up a named actor, and delivers its message only after this actor
/// has ended for idleness, and the next actor of the name runs.
class LateMessageTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  sealed interface Note {
    record Add(int number) implements Note {}

    record Read() implements Note, Request<Note, List<Integer>> {}
  }

  private static final ActorType<Note> NOTES =
      ActorType.of("notes", Note.class, LateMessageTest::notes);

  private static Actor<Note> notes() {
    return (mailbox, ctx) -> {
      List<Integer> numbers = new ArrayList<>();
      for (Note note : mailbox) {
        switch (note) {
          case Note.Add(int number) -> numbers.add(number);
          case Note.Read read -> ctx.reply(read, List.copyOf(numbers));
        }
      }
    };
  }

  @Test
  @Tag("C-52")
  void nextActorGetsItBeforeLaterMessages() {
    try (OneNode node = new OneNode(NOTES)) {
      node.form();
      var target = new RemoteTarget.Named(NOTES.name(), "a");
      ActorRef<Note> ref = node.actor(NOTES, target.name());
      assertEquals(List.of(), ref.ask(new Note.Read(), LONG));
      ActorRef<?> first = node.actors().here(target).orElseThrow();
      node.actors().idle(first);
      ref.send(new Note.Add(1));
      Await.until(
          "the next actor runs",
          () -> node.actors().here(target).filter(now -> !now.equals(first)).isPresent());

      RoutableEnvelope late =
          node.gateway().message(new Note.Add(2), Optional.empty(), false, Map.of(), () -> {});
      assertTrue(node.gateway().deliver(first, late));
      ref.send(new Note.Add(3));

      assertEquals(List.of(1, 2, 3), ref.ask(new Note.Read(), LONG));
    }
  }
}

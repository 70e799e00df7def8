package dev.talma.examples.otp;

import static java.util.Objects.requireNonNull;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.otp.DuplicateRegistry;
import dev.talma.otp.Registry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Readers subscribe to topics, and an editor publishes. When a reader stops or crashes, the
/// registry removes its subscriptions.
///
/// In a cluster: no, a `Registry` belongs to one node. Use a `TopicType` to reach all nodes.
final class PubSub {
  /// How many news items a reader keeps, and how many can wait in its mailbox.
  static final int MAX_NEWS = 1_000;

  sealed interface Mail {
    record News(String text) implements Mail {
      public News {
        requireNonNull(text, "text"); // fails the editor instead of all readers
      }
    }

    /// Asks a reader for its latest news.
    record Got() implements Mail, Request<Mail, List<String>> {}
  }

  /// A reader understands all messages of type `Mail`, but subscribes only to messages of type
  /// `News`. A reader that is too slow misses the oldest news, and does not delay the editor.
  static Actor<Mail> reader(DuplicateRegistry<String, Mail.News> topics, String... interests) {
    Actor<Mail> reader =
        (mailbox, ctx) -> {
          for (String topic : interests) {
            topics.subscribe(topic, ctx.self());
          }
          Deque<String> got = new ArrayDeque<>();
          for (var mail : mailbox) {
            switch (mail) {
              case Mail.News(String text) when text.contains("scandal") ->
                  throw new IllegalStateException("cannot bear: " + text);
              case Mail.News(String text) -> {
                got.add(text);
                if (got.size() > MAX_NEWS) {
                  got.removeFirst();
                }
              }
              case Mail.Got all -> ctx.reply(all, List.copyOf(got));
            }
          }
        };
    return reader.bounded(MAX_NEWS, Overflow.DROP_OLDEST);
  }

  static void main(String[] args) throws InterruptedException {
    try (var system = ActorSystem.create("press")) {
      DuplicateRegistry<String, Mail.News> topics = Registry.duplicate(system, "topics");
      ActorRef<Mail> anna = system.spawn("anna", reader(topics, "weather", "sports"));
      ActorRef<Mail> berta = system.spawn("berta", reader(topics, "weather"));
      ActorRef<Mail> carla = system.spawn("carla", reader(topics, "sports"));
      for (ActorRef<Mail> each : List.of(anna, berta, carla)) {
        IO.println(
            // a reader replies only after it has subscribed
            each.name() + " begins with " + each.ask(new Mail.Got()));
      }

      publish(topics, "weather", "rain");
      publish(topics, "sports", "a draw");

      IO.println("berta stops reading");
      berta.stop();
      boolean _ = berta.awaitTermination(Duration.ofSeconds(5));
      publish(topics, "weather", "sun");

      IO.println("there is a scandal, and carla crashes over it");
      carla.send(new Mail.News("a scandal"));
      boolean _ = carla.awaitTermination(Duration.ofSeconds(5));
      publish(topics, "sports", "a win");

      IO.println("anna has got " + anna.ask(new Mail.Got()));
      IO.println("topics with readers: " + topics.registered().stream().sorted().toList());
    }
  }

  private static void publish(
      DuplicateRegistry<String, Mail.News> topics, String topic, String text) {
    int readers = topics.send(topic, new Mail.News(text));
    IO.println(topic + ": " + text + ", to " + readers + (readers == 1 ? " reader" : " readers"));
  }

  private PubSub() {}
}

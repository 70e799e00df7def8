package dev.talma.examples.otp;

import static dev.talma.examples.otp.PubSub.MAX_NEWS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.examples.otp.PubSub.Mail;
import dev.talma.otp.DuplicateRegistry;
import dev.talma.otp.Registry;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class PubSubTest {
  private final TestSystem system;
  private final DuplicateRegistry<String, Mail.News> topics;

  PubSubTest(TestSystem system) {
    this.system = system;
    this.topics = Registry.duplicate(system, "topics");
  }

  @Test
  void readersThatEndLeaveNoSubscriptionAndHarmNoOtherReader() {
    var staying = reader("weather");
    var leaving = reader("weather", "chess");
    var crashing = reader("weather", "gossip");
    leaving.stop();
    topics.send("gossip", new Mail.News("a scandal"));
    system.crashes().expect(crashing, IllegalStateException.class);
    system.awaitStopped(leaving, crashing);
    assertThrows(NullPointerException.class, () -> topics.send("weather", new Mail.News(null)));

    assertEquals(1, topics.send("weather", new Mail.News("sun")));
    assertEquals(0, topics.send("chess", new Mail.News("a draw")));
    assertEquals(List.of("sun"), staying.ask(new Mail.Got()));
    assertEquals(List.of("weather"), List.copyOf(topics.registered()));
  }

  @Test
  void floodedReaderKeepsTheLatestNews() {
    var reader = reader("weather");
    List<String> flood = IntStream.range(0, 3 * MAX_NEWS).mapToObj(Integer::toString).toList();
    flood.forEach(text -> topics.send("weather", new Mail.News(text)));
    system.settle();
    assertEquals(flood.subList(2 * MAX_NEWS, flood.size()), reader.ask(new Mail.Got()));
  }

  private ActorRef<Mail> reader(String... interests) {
    var reader = system.spawn(PubSub.reader(topics, interests));
    assertEquals(List.of(), reader.ask(new Mail.Got())); // replies after it has subscribed
    return reader;
  }
}

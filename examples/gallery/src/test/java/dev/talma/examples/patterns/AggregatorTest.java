package dev.talma.examples.patterns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.examples.patterns.Aggregator.Agency;
import dev.talma.examples.patterns.Aggregator.GetPrice;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class AggregatorTest {
  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final Agency.Search SEARCH = new Agency.Search("Lisbon");

  @Test
  void customerGetsAPartialResultAtTheDeadline(
      TestSystem system, Probe<GetPrice> good, Probe<GetPrice> broken, Probe<GetPrice> silent) {
    good.whenAsked(GetPrice.class, _ -> 79);
    var airlines = Map.of("good", good.ref(), "broken", broken.ref(), "silent", silent.ref());
    var answers = system.spawn(Aggregator.agency(airlines, DEADLINE)).askAsync(SEARCH);
    broken.replyTo(broken.receive()).fail(new IOException("no flights"));
    system.advance(DEADLINE);
    assertEquals(
        Map.of(
            "good",
            "79 euros",
            "broken",
            "RequestFailedException",
            "silent",
            "AskTimeoutException"),
        answers.join());
  }

  @Test
  void agencyWithoutAirlinesAnswersAtOnce(TestSystem system) {
    assertEquals(Map.of(), system.spawn(Aggregator.agency(Map.of(), DEADLINE)).ask(SEARCH));
  }

  @Test
  void customerWhoLeavesHarmsNoOtherSearch(TestSystem system, Probe<GetPrice> airline) {
    var agency = system.spawn(Aggregator.agency(Map.of("a", airline.ref()), DEADLINE));
    var abandoned = agency.askAsync(new Agency.Search("Oslo"));
    var wanted = agency.askAsync(SEARCH);
    List<GetPrice> requests = airline.receiveAll(2);
    abandoned.cancel(true);
    requests.forEach(request -> airline.reply(request, 79));
    assertEquals(Map.of("a", "79 euros"), wanted.join());
  }

  @Test
  void moveWaitsForTheOpenSearches(TestSystem system, Probe<GetPrice> airline) {
    var type =
        ActorType.of(
                "agency",
                Agency.class,
                () -> Aggregator.agency(Map.of("a", airline.ref()), DEADLINE))
            .withConstantInitialState(); // the agency has no state
    var agency = system.actor(TestActors.moving(type), "main");
    var searches = IntStream.range(0, 10).mapToObj(_ -> agency.askAsync(SEARCH)).toList();
    airline.receiveAll(10).forEach(request -> airline.reply(request, 79));
    searches.forEach(search -> assertEquals(Map.of("a", "79 euros"), search.join()));
  }
}

package dev.talma.examples.patterns;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ReplyTo;
import dev.talma.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Asks several airlines at the same time and gathers their prices. At the deadline, the customer
/// gets the prices that have arrived so far.
final class Aggregator {
  private static final Duration DEADLINE = Duration.ofMillis(500);

  /// The messages of an airline.
  record GetPrice(String city) implements Request<GetPrice, Integer> {}

  /// The messages of the travel agency. The reply contains the answer of each airline.
  record Search(String city) implements Request<Search, Map<String, String>> {}

  /// The messages to the actor that searches prices for one customer.
  record Answer(String airline, String text) {}

  /// Starts a child for each search, so the agency is free for the next customer at once.
  static Actor<Search> agency(List<ActorRef<GetPrice>> airlines) {
    return (mailbox, ctx) -> {
      for (var search : mailbox) {
        ctx.spawn(gather(airlines, search.city(), ctx.deferReply(search)));
      }
    };
  }

  static Actor<Answer> gather(
      List<ActorRef<GetPrice>> airlines, String city, ReplyTo<Map<String, String>> customer) {
    return (mailbox, ctx) -> {
      for (var airline : airlines) { // scatter
        ctx.ask(
            airline,
            new GetPrice(city),
            DEADLINE,
            price -> new Answer(airline.name(), price + " euros"),
            failure -> new Answer(airline.name(), failure.getClass().getSimpleName()));
      }
      Map<String, String> answers = new TreeMap<>();
      for (var answer : mailbox) { // gather
        answers.put(answer.airline(), answer.text());
        if (answers.size()
            // this condition is true at the deadline at the latest, because each ask has ended by
            // then
            == airlines.size()) {
          customer.reply(answers);
          return;
        }
      }
    };
  }

  static void main() {
    try (var system = ActorSystem.create("travel")) {
      ActorRef<GetPrice> cheap =
          system.spawn("cheap", Actor.handler(() -> (get, ctx) -> ctx.reply(get, 79)));
      ActorRef<GetPrice> fine =
          system.spawn("fine", Actor.handler(() -> (get, ctx) -> ctx.reply(get, 240)));
      ActorRef<GetPrice> slow = // accepts the request, but never replies
          system.spawn("slow", Actor.handler(() -> (get, ctx) -> ctx.deferReply(get)));
      ActorRef<GetPrice> closed =
          system.spawn("closed", Actor.handler(() -> (get, ctx) -> ctx.reply(get, 0)));
      closed.stop();

      ActorRef<Search> agency = system.spawn("agency", agency(List.of(cheap, fine, slow, closed)));
      agency
          .ask(new Search("Lisbon"))
          .forEach((airline, answer) -> IO.println(airline + ": " + answer));
    }
  }

  private Aggregator() {}
}

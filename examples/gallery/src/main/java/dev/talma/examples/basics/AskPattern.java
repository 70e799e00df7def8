package dev.talma.examples.basics;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.Selection;
import dev.talma.TargetStoppedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;

/// Shows all ways to ask, and all ways in which an ask can fail. Each kind of failure has its own
/// exception. The asker gets the exception as soon as the failure is known, not only at the
/// timeout.
final class AskPattern {

  sealed interface Kitchen {
    /// The kitchen replies at once, or refuses the request.
    record Price(String dish) implements Kitchen, Request<Kitchen, Integer> {}

    /// The kitchen replies when the oven is ready.
    record Order(String dish) implements Kitchen, Request<Kitchen, String> {}

    record OvenReady() implements Kitchen {}

    /// The kitchen handles this request, but never replies, because its code has a mistake.
    record Complain(String text) implements Kitchen, Request<Kitchen, String> {}

    /// Crashes the kitchen.
    record Flambe() implements Kitchen, Request<Kitchen, String> {}
  }

  private static final Map<String, Integer> PRICES = Map.of("soup", 4, "pie", 7);

  static Actor<Kitchen> kitchen() {
    return (mailbox, ctx) -> {
      record Waiting(String dish, ReplyTo<String> guest) {}
      List<Waiting> oven = new ArrayList<>();
      for (var msg : mailbox) {
        switch (msg) {
          case Kitchen.Price price when PRICES.containsKey(price.dish()) ->
              ctx.reply(price, PRICES.get(price.dish()));
          case Kitchen.Price price ->
              ctx.deferReply(price)
                  .fail(new NoSuchElementException("no " + price.dish() + " today"));
          case Kitchen.Order order -> // the guest waits, but the kitchen can handle other messages
              oven.add(new Waiting(order.dish(), ctx.deferReply(order)));
          case Kitchen.OvenReady() -> {
            oven.forEach(each -> each.guest().reply("one hot " + each.dish()));
            oven.clear();
          }
          case Kitchen.Complain _ -> {}
          case Kitchen.Flambe _ -> throw new IllegalStateException("the curtains are on fire");
        }
      }
    };
  }

  /// An actor can ask without waiting. The reply or the failure becomes a message to this actor.
  static Actor<String> waiter(ActorRef<Kitchen> kitchen) {
    return (mailbox, ctx) -> {
      List<String> dishes = List.of("soup", "lobster");
      for (String dish : dishes) {
        ctx.ask(
            kitchen,
            new Kitchen.Price(dish),
            price -> dish + " is " + price,
            failure -> dish + " is off");
      }
      for (int i = 0; i < dishes.size(); i++) {
        IO.println("ctx.ask: " + mailbox.receive(Selection::take));
      }
    };
  }

  static void main() {
    try (var system = ActorSystem.create("restaurant")) {
      ActorRef<Kitchen> kitchen = system.spawn("kitchen", kitchen());

      int price = kitchen.ask(new Kitchen.Price("soup")); // blocks only this thread
      IO.println("ask: soup is " + price);

      CompletableFuture<Integer> soup = kitchen.askAsync(new Kitchen.Price("soup"));
      CompletableFuture<Integer> pie = kitchen.askAsync(new Kitchen.Price("pie"));
      IO.println("askAsync: soup and pie are " + soup.thenCombine(pie, Integer::sum).join());

      system.spawn("waiter", waiter(kitchen)).onExit().join();

      CompletableFuture<String> dinner = kitchen.askAsync(new Kitchen.Order("pie"));
      kitchen.send(new Kitchen.OvenReady());
      IO.println("deferred reply: " + dinner.join());

      // this ask times out, because the oven is never ready
      IO.println("timeout: " + failure(kitchen, new Kitchen.Order("pie")));
      IO.println("failing reply: " + failure(kitchen, new Kitchen.Price("lobster")));
      IO.println("no reply: " + failure(kitchen, new Kitchen.Complain("cold!")));
      IO.println("crash: " + failure(kitchen, new Kitchen.Flambe()));
      kitchen.onExit().join();
      IO.println("ended: " + failure(kitchen, new Kitchen.Price("soup")));
    }
  }

  /// Each failure is a subclass of `AskException`.
  private static String failure(ActorRef<Kitchen> kitchen, Request<Kitchen, ?> request) {
    try {
      return "none, but the reply " + kitchen.ask(request, Duration.ofMillis(500));
    } catch (AskException e) {
      return switch (e) {
        case AskTimeoutException _ -> "no reply within 500 ms";
        case RequestFailedException _ -> "the kitchen refused: " + e.getCause();
        case NotAnsweredException _ -> "the kitchen forgot to answer";
        case TargetStoppedException _ -> "the kitchen crashed: " + e.getCause();
        case NoProcessException _ -> "there is no kitchen any more";
        default -> throw e;
      };
    }
  }

  private AskPattern() {}
}

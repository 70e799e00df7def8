package dev.talma.opentelemetry;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;

/// The example of the page about tracing.
final class Shop {
  static final ActorType<Order> ORDER = ActorType.of("order", Order.class, name -> order(name));
  static final ActorType<Stock> STOCK =
      ActorType.of("stock", Stock.class, () -> stock()).withRole("stock");
  static final ActorType<Mail> MAIL = ActorType.of("mail", Mail.class, () -> mail());

  private Shop() {}

  sealed interface Order {
    record Place(String article) implements Order, Request<Order, Done> {}
  }

  sealed interface Stock {
    record Reserve(String article) implements Stock, Request<Stock, Done> {}
  }

  sealed interface Mail {
    record Confirm(String order) implements Mail {}
  }

  static Actor<Order> order(String number) {
    return (mailbox, ctx) -> {
      for (var msg : mailbox) {
        switch (msg) {
          case Order.Place order -> {
            ctx.system().actor(STOCK, order.article()).ask(new Stock.Reserve(order.article()));
            ctx.system().actor(MAIL, "customers").send(new Mail.Confirm(number));
            ctx.reply(order);
          }
        }
      }
    };
  }

  static Actor<Stock> stock() {
    return (mailbox, ctx) -> {
      for (var msg : mailbox) {
        switch (msg) {
          case Stock.Reserve reserve -> ctx.reply(reserve);
        }
      }
    };
  }

  static Actor<Mail> mail() {
    return (mailbox, _) -> {
      for (var msg : mailbox) {
        switch (msg) {
          case Mail.Confirm _ -> {} // writes to the customer
        }
      }
    };
  }
}

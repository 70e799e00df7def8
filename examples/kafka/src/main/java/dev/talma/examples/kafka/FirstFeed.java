package dev.talma.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// The program at the top of `examples/kafka/README.md`.
final class FirstFeed {
  sealed interface Message {}

  record Deposits(Batch<Long> batch) implements Message, Request<Message, Done> {}

  record Balance() implements Message, Request<Message, Long> {}

  record Account(long cents, Offsets offsets) {}

  static final ActorType<Message> ACCOUNT =
      ActorType.stateful(
              "account",
              Message.class,
              Account.class,
              () -> new Account(0, Offsets.NONE),
              FirstFeed::handle)
          .durable();

  private FirstFeed() {}

  static Account handle(Account account, Message message, Context<Message> ctx) {
    return switch (message) {
      case Deposits deposits -> {
        long cents = account.cents();
        for (long amount : account.offsets().unseen(deposits.batch())) {
          cents += amount;
        }
        ctx.reply(deposits, Done.DONE);
        yield new Account(cents, account.offsets().after(deposits.batch()));
      }
      case Balance balance -> {
        ctx.reply(balance, account.cents());
        yield account;
      }
    };
  }

  static void main(String[] args) throws ExecutionException, InterruptedException {
    Map<String, Object> kafka = Map.of("bootstrap.servers", args[0], "group.id", "bank");
    try (var producer =
        new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
      for (String cents : List.of("100", "50", "25")) {
        producer.send(new ProducerRecord<>("first-deposits", "ada", cents)).get();
      }
    }
    var store = Stores.sqlite(Path.of(args[1]));
    try (var system =
            ActorSystem.create("bank", s -> s.withStore(store).withTypes(ACCOUNT, Feed.POSITIONS));
        var _ =
            Feed.start(
                system,
                kafka,
                "first-deposits",
                value -> Long.valueOf(new String(value, UTF_8)),
                (key, batch) -> system.actor(ACCOUNT, key).askAsync(new Deposits(batch)))) {
      var ada = system.actor(ACCOUNT, "ada");
      while (ada.ask(new Balance()) < 175) {
        Thread.sleep(100);
      }
      IO.println("ada has " + ada.ask(new Balance()) + " cents");
    }
  }
}

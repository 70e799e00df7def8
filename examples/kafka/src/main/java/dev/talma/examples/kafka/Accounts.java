package dev.talma.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Event;
import dev.talma.store.Projection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Accounts that take deposits from one topic, and publish their balances to another one.
final class Accounts {
  sealed interface Message {}

  record Deposits(Batch<Long> batch) implements Message, Request<Message, Done> {}

  record Show() implements Message, Request<Message, Account> {}

  record Account(long cents, Offsets offsets) {}

  record Deposited(long balance) {}

  static final ActorType<Message> ACCOUNT =
      ActorType.statefulFrom(
              "account",
              Message.class,
              Account.class,
              new Account(0, Offsets.NONE),
              Accounts::handle)
          .durable()
          .withEvents(Deposited.class);

  private Accounts() {}

  private static Account handle(Account account, Message message, Context<Message> ctx) {
    return switch (message) {
      case Deposits deposits -> {
        long cents = account.cents();
        for (long amount : account.offsets().unseen(deposits.batch())) {
          cents += amount;
          ctx.emit(new Deposited(cents));
        }
        ctx.reply(deposits, Done.DONE);
        yield new Account(cents, account.offsets().after(deposits.batch()));
      }
      case Show show -> {
        ctx.reply(show, account);
        yield account;
      }
    };
  }

  /// @param settings those of Kafka's clients
  static Feed<Long> feed(ActorSystem system, Map<String, Object> settings, String topic) {
    return Feed.start(
        system,
        settings,
        topic,
        value -> Long.valueOf(new String(value, UTF_8)),
        (key, batch) -> system.actor(ACCOUNT, key).askAsync(new Deposits(batch)));
  }

  /// {@return a projection that publishes each new balance, at least once}
  ///
  /// @param database keeps the position of the projection
  static Projection publisher(
      DataSource database, Producer<String, String> producer, String topic) {
    return Projection.sqlBatches(
        "balances",
        ACCOUNT,
        Deposited.class,
        database,
        (events, _) -> {
          List<Future<?>> sent = new ArrayList<>();
          for (Event<Deposited> event : events) {
            var record = new ProducerRecord<>(topic, event.name(), "" + event.value().balance());
            record.headers().add("number", Long.toString(event.number()).getBytes(UTF_8));
            sent.add(producer.send(record));
          }
          for (Future<?> each : sent) {
            var _ = each.get(); // the position moves only when Kafka has all events
          }
        });
  }
}

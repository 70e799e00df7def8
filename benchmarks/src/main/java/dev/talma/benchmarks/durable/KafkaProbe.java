package dev.talma.benchmarks.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.examples.kafka.Batch;
import dev.talma.examples.kafka.Feed;
import dev.talma.examples.kafka.LocalBroker;
import dev.talma.examples.kafka.Offsets;
import dev.talma.postgres.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// Measures how fast the recipe for Kafka applies a backlog on PostgreSQL, in turns with plain
/// changes. The time runs from the first ask to the last stored record, and includes the polls and
/// the commits of offsets between them.
///
/// In each round, prints a rate per second: `sample plain`; `sample single`, where each record is a
/// change of its own; and `sample usual`, with the defaults of the recipe. `sample cost` is the
/// first rate divided by the second.
public final class KafkaProbe {
  private static final int RECORDS = 20 * Accounts.COUNT;

  /// @param batch the reply is the number of its new records
  record Deposits(Batch<Long> batch) implements Request<Deposits, Integer> {}

  record Account(long cents, Offsets offsets) {}

  private static final ActorType<Deposits> FED =
      ActorType.of("fed", Deposits.class, KafkaProbe::account).withState(Account.class).durable();

  private KafkaProbe() {}

  private static Actor<Deposits> account() {
    return Actor.stateful(
        () -> new Account(0, Offsets.NONE),
        (account, deposits, ctx) -> {
          var amounts = account.offsets.unseen(deposits.batch);
          ctx.reply(deposits, amounts.size());
          return new Account(
              account.cents + amounts.stream().mapToLong(Long::longValue).sum(),
              account.offsets.after(deposits.batch));
        });
  }

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    Path folder = Files.createTempDirectory("talma-kafka");
    try (var broker = new LocalBroker(folder, FreePort.find(), FreePort.find());
        var database = new PostgresDatabase();
        var plain = new TalmaAccounts(database.store());
        var system =
            ActorSystem.create(
                "fed",
                s ->
                    s.withStore(database.store())
                        .withTypes(FED)
                        .withAskTimeout(Duration.ofMinutes(1)))) {
      broker.create("single", 1);
      broker.create("usual", 4);
      for (int i = -DurableProbe.WARMUPS / 2; i < Integer.parseInt(args[0]); i++) {
        double changes = Callers.run(plain, DurableProbe.ROUND.multipliedBy(2)).perSecond();
        double single = rate(system, broker, "single", Map.of("max.poll.records", Accounts.COUNT));
        DurableProbe.print(i, "plain", changes);
        DurableProbe.print(i, "single", single);
        DurableProbe.print(i, "cost", changes / single);
        DurableProbe.print(i, "usual", rate(system, broker, "usual", Map.of()));
      }
    } finally {
      try (var files = Files.walk(folder)) {
        for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private static double rate(
      ActorSystem system, LocalBroker broker, String topic, Map<String, Object> further)
      throws InterruptedException {
    Map<String, Object> settings = new HashMap<>(further);
    settings.put("bootstrap.servers", broker.address());
    settings.put("group.id", topic);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        var _ = producer.send(new ProducerRecord<>(topic, topic + i % Accounts.COUNT, "1"));
      }
    }
    var begin = new AtomicLong();
    var open = new CountDownLatch(RECORDS);
    try (var _ =
        Feed.<Long>start(
            system,
            settings,
            topic,
            value -> Long.valueOf(new String(value, UTF_8)),
            (key, batch) -> {
              begin.compareAndSet(0, System.nanoTime());
              return system
                  .actor(FED, key)
                  .askAsync(new Deposits(batch))
                  .thenAccept(count -> {
                    for (int i = 0; i < count; i++) {
                      open.countDown();
                    }
                  });
            })) {
      if (!open.await(1, TimeUnit.MINUTES)) {
        throw new IllegalStateException(open.getCount() + " records were not applied");
      }
      return RECORDS * 1e9 / (System.nanoTime() - begin.get());
    }
  }
}

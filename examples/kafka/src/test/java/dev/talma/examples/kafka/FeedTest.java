package dev.talma.examples.kafka;

import static dev.talma.examples.kafka.Accounts.ACCOUNT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.postgres.FreePort;
import dev.talma.store.MemoryStore;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(600)
class FeedTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /// The size of the test with killed nodes.
  private static final int RECORDS = Integer.getInteger("talma.records", 4_000);

  private static final int KEYS = 200;

  @TempDir static Path folder;
  private static LocalBroker broker;

  @BeforeAll
  static void startBroker() throws Exception {
    broker = new LocalBroker(folder, FreePort.find(), FreePort.find());
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  private static Map<String, Object> settings(String group) {
    return Map.of(
        "bootstrap.servers", broker.address(), "group.id", group, "heartbeat.interval.ms", 100);
  }

  private static KafkaProducer<String, String> producer() {
    return new KafkaProducer<>(settings(""), new StringSerializer(), new StringSerializer());
  }

  private static KafkaConsumer<String, String> reader(String topic) {
    var reader =
        new KafkaConsumer<>(
            Map.<String, Object>of("bootstrap.servers", broker.address()),
            new StringDeserializer(),
            new StringDeserializer());
    reader.assign(List.of(new TopicPartition(topic, 0)));
    reader.seekToBeginning(reader.assignment());
    return reader;
  }

  private static void send(String topic, int partition, String key, String... values)
      throws ExecutionException, InterruptedException {
    try (var producer = producer()) {
      for (String value : values) {
        producer.send(new ProducerRecord<>(topic, partition, key, value)).get();
      }
    }
  }

  private static ActorSystem system() {
    return ActorSystem.create("bank", s -> s.withStore(new MemoryStore()).withTypes(ACCOUNT));
  }

  private static Accounts.Account show(ActorSystem system, String key) {
    return system.actor(ACCOUNT, key).ask(new Accounts.Show());
  }

  private static void awaitCents(ActorSystem system, String key, long cents) {
    Await.untilPasses(PATIENCE, () -> assertEquals(cents, show(system, key).cents()));
  }

  /// {@return the committed offsets of a group, by partition}
  private static Map<Integer, Long> committed(String group, String topic)
      throws ExecutionException, InterruptedException {
    var id =
        broker.admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
    Map<TopicPartition, OffsetAndMetadata> all =
        broker
            .admin()
            .listConsumerGroupOffsets(group + "-" + id)
            .partitionsToOffsetAndMetadata()
            .get();
    Map<Integer, Long> offsets = new HashMap<>();
    all.forEach((partition, offset) -> offsets.put(partition.partition(), offset.offset()));
    return offsets;
  }

  private static String header(ConsumerRecord<?, ?> record, String name) {
    return new String(record.headers().lastHeader(name).value(), UTF_8);
  }

  @Test
  void programOfTheManualPrintsTheBalance(@TempDir Path data) throws Exception {
    broker.create("first-deposits", 1);
    Path output = data.resolve("output");
    Process program =
        new ProcessBuilder(
                JavaProcess.command(
                    System.getProperty("java.class.path"),
                    FirstFeed.class,
                    broker.address(),
                    data.resolve("bank.db").toString()))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertTrue(program.waitFor(PATIENCE), "the program ends");
      List<String> lines = Files.readAllLines(output);
      assertTrue(lines.contains("ada has 175 cents"), () -> String.join("\n", lines));
      assertEquals(0, program.exitValue());
    } finally {
      program.destroyForcibly().waitFor();
    }
  }

  @Test
  void badRecordsGoToTheirOwnTopic() throws Exception {
    broker.create("mixed", 1);
    broker.create("mixed.bad", 1);
    send("mixed", 0, "ada", "1", "ten", null, "2");
    send("mixed", 0, null, "4");
    byte[] binary = {0, (byte) 128};
    Map<String, Object> packing = new HashMap<>(settings(""));
    packing.putAll(Map.of("compression.type", "gzip", "max.request.size", 4_000_000));
    try (var producer =
        new KafkaProducer<>(packing, new ByteArraySerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("mixed", binary, "8")).get();
      for (int size : List.of(600_000, 2_000_000)) {
        producer.send(new ProducerRecord<>("mixed", "ada".getBytes(UTF_8), "x".repeat(size))).get();
      }
    }
    try (var system = system();
        var _ = Accounts.feed(system, settings("bad"), "mixed");
        var reader = reader("mixed.bad")) {
      Await.untilPasses(PATIENCE, () -> assertEquals(Map.of(0, 8L), committed("bad", "mixed")));
      assertEquals(3, show(system, "ada").cents());
      List<ConsumerRecord<String, String>> bad = new ArrayList<>();
      Await.untilPasses(
          PATIENCE,
          () -> {
            reader.poll(Duration.ofMillis(100)).forEach(bad::add);
            assertEquals(6, bad.size());
          });
      assertEquals("ten", bad.getFirst().value());
      assertTrue(header(bad.getFirst(), "source").endsWith("/0/1"));
      assertTrue(header(bad.get(2), "error").contains("The key is no name"));
      assertTrue(header(bad.get(3), "error").contains("not UTF-8"));
      assertEquals(binary.length, bad.get(3).serializedKeySize());
      assertEquals(600_000, bad.get(4).value().length());
      assertTrue(header(bad.getLast(), "source").endsWith("/0/7"));
      assertTrue(header(bad.getLast(), "omitted").contains("too large"));
    }
  }

  @Test
  void failingActorOrMissingTopicHoldsOnlyItsPartitionAndNothingIsSkipped() throws Exception {
    broker.create("held", 3);
    send("held", 2, "joe", "one", "two", "three");
    send("held", 0, "ada", "1");
    send("held", 0, "eve", "2");
    send("held", 1, "bob", "4");
    var fails = new AtomicBoolean(true);
    try (var system = system();
        var _ =
            Feed.<Long>start(
                settings("held"),
                "held",
                value -> Long.valueOf(new String(value, UTF_8)),
                (key, batch) ->
                    key.equals("ada") && fails.get()
                        ? CompletableFuture.failedFuture(new IllegalStateException("a bug"))
                        : system.actor(ACCOUNT, key).askAsync(new Accounts.Deposits(batch)))) {
      awaitCents(system, "eve", 2);
      send("held", 1, "bob", "8");
      Await.untilPasses(
          PATIENCE, () -> assertEquals(Map.of(0, 0L, 1, 2L, 2, 0L), committed("held", "held")));
      fails.set(false);
      broker.create("held.bad", 1);
      Await.untilPasses(
          PATIENCE, () -> assertEquals(Map.of(0, 2L, 1, 2L, 2, 3L), committed("held", "held")));
      assertEquals(
          List.of(1L, 2L, 12L),
          List.of("ada", "eve", "bob").stream().map(key -> show(system, key).cents()).toList());
    }
  }

  @Test
  void recreatedTopicCountsFromItsBeginning() throws Exception {
    broker.create("again", 1);
    send("again", 0, "ada", "1", "2", "4");
    try (var system = system();
        var _ = Accounts.feed(system, settings("again"), "again")) {
      awaitCents(system, "ada", 7);
      broker.admin().deleteTopics(List.of("again")).all().get();
      broker.create("again", 1);
      send("again", 0, "ada", "8", "16");
      awaitCents(system, "ada", 31);
      assertEquals(2, show(system, "ada").offsets().last().size());
    }
  }

  private static void awaitGap(Feed<?> feed, String advice) {
    Await.until("the feed stops", PATIENCE, () -> feed.gap().isPresent());
    assertTrue(feed.gap().orElseThrow().contains(advice), feed.gap()::toString);
  }

  /// Resets the group that has the name of its topic.
  private static void reset(String topic, long offset) throws Exception {
    var id =
        broker.admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
    broker
        .admin()
        .alterConsumerGroupOffsets(
            topic + "-" + id, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  @Test
  void restoredStoreStopsTheFeedUntilAResetButAnErasureDoesNot() throws Exception {
    broker.create("lost", 1);
    send("lost", 0, "ada", "1");
    try (var system = system();
        var _ = Accounts.feed(system, settings("lost"), "lost")) {
      awaitCents(system, "ada", 1);
      assertTrue(system.erase(ACCOUNT, "ada"));
      send("lost", 0, "ada", "2");
      awaitCents(system, "ada", 2);
    }
    send("lost", 0, "ada", "4");
    try (var restored = system()) {
      try (var feed = Accounts.feed(restored, settings("lost"), "lost")) {
        awaitGap(feed, "after a restore");
      }
      reset("lost", 0);
      try (var _ = Accounts.feed(restored, settings("lost"), "lost")) {
        awaitCents(restored, "ada", 7);
      }
    }
  }

  @Test
  void actorRefusesABatchAfterRecordsThatItHasLost() {
    var batch = new Batch<>("t/0", List.of(new Batch.Item<>(9, 1L)), 5);
    assertThrows(IllegalStateException.class, () -> new Offsets(Map.of("t/0", 4L)).unseen(batch));
    assertEquals(List.of(1L), new Offsets(Map.of("t/0", 5L)).unseen(batch));
  }

  @Test
  void settingDecidesOnlyWhereANewFeedBegins() throws Exception {
    Map<String, Object> latest = new HashMap<>(settings("late"));
    latest.put("auto.offset.reset", "latest");
    broker.create("late", 1);
    send("late", 0, "ada", "1");
    try (var system = system()) {
      try (var _ = Accounts.feed(system, latest, "late")) {
        Await.untilPasses(PATIENCE, () -> assertEquals(Map.of(0, 1L), committed("late", "late")));
      }
      broker.admin().createPartitions(Map.of("late", NewPartitions.increaseTo(2))).all().get();
      send("late", 1, "ada", "2");
      try (var _ = Accounts.feed(system, latest, "late")) {
        awaitCents(system, "ada", 2);
      }

      send("late", 0, "ada", "4", "8");
      broker
          .admin()
          .deleteRecords(Map.of(new TopicPartition("late", 0), RecordsToDelete.beforeOffset(2)))
          .all()
          .get();
      try (var feed = Accounts.feed(system, latest, "late")) {
        awaitGap(feed, "no longer has the records");
      }
      reset("late", 2);
      try (var _ = Accounts.feed(system, latest, "late")) {
        awaitCents(system, "ada", 10);
      }

      broker.admin().deleteTopics(List.of("late")).all().get();
      broker.create("late", 1);
      send("late", 0, "ada", "16");
      try (var _ = Accounts.feed(system, latest, "late")) {
        awaitCents(system, "ada", 26);
      }
    }
  }

  /// A second group reads everything again, as a consumer does that has lost its partitions.
  @Test
  void rebalancesAndRivalsApplyNothingTwice() throws Exception {
    broker.create("shared", 2);
    String[] ones = IntStream.range(0, 20).mapToObj(_ -> "1").toArray(String[]::new);
    try (var system = system();
        var _ = Accounts.feed(system, settings("first"), "shared");
        var _ = Accounts.feed(system, settings("rival"), "shared")) {
      send("shared", 0, "ada", ones);
      try (var _ = Accounts.feed(system, settings("first"), "shared")) {
        send("shared", 1, "bob", ones);
        awaitCents(system, "bob", 20);
      }
      send("shared", 0, "ada", ones);
      for (String group : List.of("first", "rival")) {
        Await.untilPasses(
            PATIENCE, () -> assertEquals(Map.of(0, 40L, 1, 20L), committed(group, "shared")));
      }
      assertEquals(40, show(system, "ada").cents());
      assertEquals(20, show(system, "bob").cents());
    }
  }

  /// Each key gets the deposits 1, 2, 3 and so on. So a lost, repeated or overtaken record changes
  /// the sequence of its balances.
  @Test
  void eachRecordCountsOnceWhileTwoNodesAreKilledInTurn() throws Exception {
    broker.create("deposits", 4);
    broker.create("balances", 1);
    String url = TestPostgres.newSchema().getUrl() + "&user=postgres";
    int rounds = RECORDS / KEYS;
    Map<String, List<Long>> balances = new HashMap<>();
    Process[] nodes = {node(0, url), node(1, url)};
    try (var producer = producer();
        var reader = reader("balances")) {
      for (int part = 0; part < 3; part++) {
        for (int round = rounds * part / 3; round < rounds * (part + 1) / 3; round++) {
          for (int key = 0; key < KEYS; key++) {
            var _ = producer.send(new ProducerRecord<>("deposits", "k" + key, "" + (round + 1)));
          }
        }
        producer.flush();
        if (part < 2) {
          awaitBalances(reader, balances, rounds * part / 3 * KEYS + 1);
          nodes[part].destroyForcibly().waitFor();
          nodes[part] = node(part, url);
        }
      }
      Await.untilPasses(
          PATIENCE,
          () ->
              assertEquals(
                  (long) rounds * KEYS,
                  committed("accounts", "deposits").values().stream().mapToLong(it -> it).sum()));
      awaitBalances(reader, balances, rounds * KEYS);
    } finally {
      for (Process each : nodes) {
        each.destroyForcibly().waitFor();
      }
    }
    List<Long> sums = LongStream.rangeClosed(1, rounds).map(n -> n * (n + 1) / 2).boxed().toList();
    assertEquals(KEYS, balances.size());
    balances.forEach((key, all) -> assertEquals(sums, all, key));
  }

  private static Process node(int number, String url) throws IOException {
    return JavaProcess.onDatabase(url, Node.class, "node-" + number, broker.address())
        .redirectErrorStream(true)
        .redirectOutput(
            ProcessBuilder.Redirect.appendTo(Path.of("target", "node-" + number + ".log").toFile()))
        .start();
  }

  /// Reads events as a consumer should: it takes only the next number of each key.
  private static void awaitBalances(
      KafkaConsumer<String, String> reader, Map<String, List<Long>> balances, int count) {
    Await.until(
        count + " balances are published",
        PATIENCE,
        () -> {
          for (var record : reader.poll(Duration.ofMillis(100))) {
            List<Long> known = balances.computeIfAbsent(record.key(), _ -> new ArrayList<>());
            if (Long.parseLong(header(record, "number")) == known.size() + 1) {
              known.add(Long.valueOf(record.value()));
            }
          }
          return balances.values().stream().mapToInt(List::size).sum() >= count;
        });
  }

  /// The test is the feed here, and repeats a batch until its actor has confirmed it.
  @Test
  void offsetsLetEachRecordCountOnceUnderFaults() {
    Simulation.defaults()
        .withSeeds(30)
        .check(trial -> {
          trial.start(new MemoryStore(), ACCOUNT);
          for (int offset = 0; offset < 8; offset++) {
            var batch =
                new Batch<>("t/0", List.of(new Batch.Item<>(offset, 1L << offset)), offset - 1L);
            trial.submit(system -> system.actor(ACCOUNT, "ada").ask(new Accounts.Deposits(batch)));
          }
          assertEquals(255, show(trial.settle(), "ada").cents());
        });
  }
}

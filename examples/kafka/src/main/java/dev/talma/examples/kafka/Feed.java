package dev.talma.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the records of a topic to durable actors, whose names are the keys. Each node runs a feed,
/// and Kafka shares the partitions among them.
///
/// A poll becomes one [Batch] for each key, and all batches run in parallel. The offset of a
/// partition is committed only when all its batches are stored. Otherwise its records come again,
/// and the [Offsets] of each actor leave out those that it knows.
///
/// @param <T> the type of the values
public final class Feed<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("kafka-feed");
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int LONGEST_NAME = 255;
  private static final int LONGEST_ERROR = 1_000;

  private final Map<String, Object> settings;
  private final String topic;
  private final Function<byte[], T> read;
  private final BiFunction<String, Batch<T>, CompletableFuture<?>> ask;
  private final Admin admin;
  private final Producer<byte[], byte[]> badRecords;
  private final Thread thread = Thread.ofPlatform().name("kafka-feed").unstarted(this::run);
  private volatile boolean isClosed;

  /// The work for the records of one partition.
  ///
  /// @param stored completes when the actors have stored all readable records
  /// @param bad the other records, for the topic of bad records
  private record Work(CompletableFuture<?> stored, List<ProducerRecord<byte[], byte[]>> bad) {}

  private Feed(
      Map<String, Object> settings,
      String topic,
      Function<byte[], T> read,
      BiFunction<String, Batch<T>, CompletableFuture<?>> ask) {
    if (!settings.containsKey("group.id")) {
      throw new IllegalArgumentException("The feed of " + topic + " needs the setting group.id");
    }
    this.settings = Map.copyOf(settings);
    this.topic = topic;
    this.read = read;
    this.ask = ask;
    this.admin = Admin.create(settings);
    this.badRecords =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /// {@return a running feed} Close it before its actor system.
  ///
  /// @param settings those of Kafka's clients, at least `bootstrap.servers` and `group.id`
  /// @param topic the topic. Bad records go to the topic with this name and `.bad`
  /// @param read converts a value; an exception makes the record a bad one
  /// @param ask asks the actor of a key to apply a batch
  /// @param <T> the type of the values
  public static <T> Feed<T> start(
      Map<String, Object> settings,
      String topic,
      Function<byte[], T> read,
      BiFunction<String, Batch<T>, CompletableFuture<?>> ask) {
    Feed<T> feed = new Feed<>(settings, topic, read, ask);
    feed.thread.start();
    return feed;
  }

  private void run() {
    while (!isClosed) {
      try {
        consume(topicId());
      } catch (RuntimeException | ExecutionException failure) {
        LOG.warn("The feed of {} begins again at its committed offsets", topic, failure);
        LockSupport.parkNanos(PAUSE.toNanos());
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private String topicId() throws ExecutionException, InterruptedException {
    var topics = admin.describeTopics(List.of(topic)).allTopicNames().get();
    return Objects.requireNonNull(topics.get(topic)).topicId().toString();
  }

  /// Returns when the feed is closed, or the topic was recreated. The name of the group contains the
  /// id of the topic, so a late commit for the former topic cannot skip records of the new one.
  private void consume(String topicId) throws ExecutionException, InterruptedException {
    Map<String, Object> own = new HashMap<>(settings);
    own.put("group.id", settings.get("group.id") + "-" + topicId);
    own.put("enable.auto.commit", false);
    own.put("auto.offset.reset", "earliest");
    own.put("isolation.level", "read_committed");
    own.put("allow.auto.create.topics", false);
    own.putIfAbsent("max.poll.records", 2_000);
    try (var consumer =
        new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of(topic));
      long nextLook = System.nanoTime();
      while (!isClosed) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        boolean looks = System.nanoTime() - nextLook >= 0;
        // A record does not say which topic of this name it is from, so ask after the poll.
        if ((looks || !records.isEmpty()) && !topicId().equals(topicId)) {
          return;
        }
        if (looks) {
          consumer.resume(consumer.paused());
          nextLook = System.nanoTime() + PAUSE.toNanos();
        }
        handle(records, topicId, consumer);
      }
    }
  }

  private void handle(
      ConsumerRecords<byte[], byte[]> records, String topicId, Consumer<byte[], byte[]> consumer)
      throws InterruptedException {
    Map<TopicPartition, Work> all = new HashMap<>();
    for (TopicPartition each : records.partitions()) {
      all.put(each, begin(topicId + "/" + each.partition(), records.records(each)));
    }
    Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>(records.nextOffsets());
    for (var each : all.entrySet()) {
      TopicPartition partition = each.getKey();
      try {
        finish(each.getValue());
      } catch (CompletionException | ExecutionException failure) {
        long first = records.records(partition).getFirst().offset();
        LOG.warn("The records of {} come again from offset {}", partition, first, failure);
        done.remove(partition);
        consumer.seek(partition, first);
        consumer.pause(List.of(partition));
      }
    }
    try {
      consumer.commitSync(done);
    } catch (CommitFailedException | RebalanceInProgressException rebalance) {
      LOG.debug("The next consumer of the partitions repeats some records", rebalance);
    }
  }

  private Work begin(String partition, List<ConsumerRecord<byte[], byte[]>> records) {
    Map<String, List<Batch.Item<T>>> byKey = new HashMap<>();
    List<ProducerRecord<byte[], byte[]>> bad = new ArrayList<>();
    for (ConsumerRecord<byte[], byte[]> record : records) {
      try {
        String name = nameOf(record.key());
        T value = Objects.requireNonNull(read.apply(record.value()), "the value");
        byKey
            .computeIfAbsent(name, _ -> new ArrayList<>())
            .add(new Batch.Item<>(record.offset(), value));
      } catch (RuntimeException unreadable) {
        var copy =
            new ProducerRecord<>(
                topic + ".bad", null, record.key(), record.value(), record.headers());
        copy.headers().add("source", (partition + "/" + record.offset()).getBytes(UTF_8));
        String error = unreadable.toString(); // may quote the whole value
        copy.headers()
            .add(
                "error",
                error.substring(0, Math.min(error.length(), LONGEST_ERROR)).getBytes(UTF_8));
        bad.add(copy);
      }
    }
    CompletableFuture<?>[] replies =
        byKey.entrySet().stream()
            .map(each -> ask.apply(each.getKey(), new Batch<>(partition, each.getValue())))
            .toArray(CompletableFuture<?>[]::new);
    return new Work(CompletableFuture.allOf(replies), bad);
  }

  /// Kafka's `StringDeserializer` replaces bytes that are not UTF-8, and so would give different
  /// keys to one actor.
  private static String nameOf(byte @Nullable [] key) {
    String name;
    try {
      name = key == null ? "" : UTF_8.newDecoder().decode(ByteBuffer.wrap(key)).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("The key is no name, because it is not UTF-8", e);
    }
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new IllegalArgumentException("The key is no name of 1 to 255 characters");
    }
    return name;
  }

  /// The bad records go last, so a partition that waits does not copy them again and again.
  private void finish(Work work) throws ExecutionException, InterruptedException {
    var _ = work.stored.join();
    if (work.bad.isEmpty()) {
      return;
    }
    // This fails at once if the topic is missing. Each send would hold all partitions for a minute.
    var _ = admin.describeTopics(List.of(topic + ".bad")).allTopicNames().get();
    var sent = work.bad.stream().map(badRecords::send).toList();
    for (int i = 0; i < sent.size(); i++) {
      try {
        var _ = sent.get(i).get();
      } catch (ExecutionException failure) {
        if (!(failure.getCause() instanceof RecordTooLargeException)) {
          throw failure;
        }
        var _ = badRecords.send(withoutContent(work.bad.get(i))).get();
      }
    }
    LOG.warn("{} bad records of {} have gone to {}.bad", work.bad.size(), topic, topic);
  }

  /// {@return what stands for a copy that is too large} Its header `source` leads to the original.
  private static ProducerRecord<byte[], byte[]> withoutContent(
      ProducerRecord<byte[], byte[]> copy) {
    var small = new ProducerRecord<byte[], byte[]>(copy.topic(), null);
    small.headers().add(copy.headers().lastHeader("source"));
    small.headers().add(copy.headers().lastHeader("error"));
    small.headers().add("omitted", "The record is too large for a copy".getBytes(UTF_8));
    return small;
  }

  /// Finishes the present poll, and leaves the group.
  @Override
  public void close() {
    isClosed = true;
    try {
      thread.join();
    } catch (InterruptedException _) {
      thread.interrupt();
      Thread.currentThread().interrupt();
    }
    badRecords.close();
    admin.close();
  }
}

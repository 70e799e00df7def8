package dev.talma.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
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
  /// The actors that keep the positions of all feeds. Give this type to `withTypes`.
  public static final ActorType<?> POSITIONS = Positions.TYPE;

  private static final Logger LOG = LoggerFactory.getLogger("kafka-feed");
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int LONGEST_NAME = 255;
  private static final int LONGEST_ERROR = 1_000;

  private final @Nullable ActorSystem system;
  private final Map<String, Object> settings;
  private final String topic;
  private final Function<byte[], T> read;
  private final BiFunction<String, Batch<T>, CompletableFuture<?>> ask;
  private final Admin admin;
  private final Producer<byte[], byte[]> badRecords;
  private final Thread thread = Thread.ofPlatform().name("kafka-feed").unstarted(this::run);
  private volatile boolean isClosed;
  private volatile @Nullable String gap;
  private boolean hasBegun;

  /// The work for the records of one partition.
  ///
  /// @param stored completes when the actors have stored all readable records
  /// @param bad the other records, for the topic of bad records
  /// @param batches the readable records, by key
  private record Work(
      CompletableFuture<?> stored,
      List<ProducerRecord<byte[], byte[]>> bad,
      Map<String, Batch<?>> batches) {}

  private Feed(
      @Nullable ActorSystem system,
      Map<String, Object> settings,
      String topic,
      Function<byte[], T> read,
      BiFunction<String, Batch<T>, CompletableFuture<?>> ask) {
    if (!settings.containsKey("group.id")) {
      throw new IllegalArgumentException("The feed of " + topic + " needs the setting group.id");
    }
    this.settings = Map.copyOf(settings);
    this.topic = topic;
    this.system = system;
    this.read = read;
    this.ask = ask;
    this.admin = Admin.create(settings);
    this.badRecords =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /// {@return a running feed} Close it before its actor system.
  ///
  /// @param system the system of the actors, which knows [#POSITIONS]
  /// @param settings those of Kafka's clients, at least `bootstrap.servers` and `group.id`
  /// @param topic the topic. Bad records go to the topic with this name and `.bad`
  /// @param read converts a value; an exception makes the record a bad one
  /// @param ask asks the actor of a key to apply a batch
  /// @param <T> the type of the values
  public static <T> Feed<T> start(
      ActorSystem system,
      Map<String, Object> settings,
      String topic,
      Function<byte[], T> read,
      BiFunction<String, Batch<T>, CompletableFuture<?>> ask) {
    return new Feed<>(system, settings, topic, read, ask).started();
  }

  /// {@return a feed that keeps no position in the store} It notices a restore only at a key that it
  /// has read since its start, and that is older than the backup. So prefer the method with a system.
  ///
  /// @param settings those of Kafka's clients
  /// @param topic the topic
  /// @param read converts a value
  /// @param ask asks the actor of a key to apply a batch
  /// @param <T> the type of the values
  public static <T> Feed<T> start(
      Map<String, Object> settings,
      String topic,
      Function<byte[], T> read,
      BiFunction<String, Batch<T>, CompletableFuture<?>> ask) {
    return new Feed<>(null, settings, topic, read, ask).started();
  }

  private Feed<T> started() {
    thread.start();
    return this;
  }

  /// {@return why the feed has stopped by itself, and what to do; empty unless it has}
  public Optional<String> gap() {
    return Optional.ofNullable(gap);
  }

  private void run() {
    while (!isClosed) {
      try {
        consume(new Group(String.valueOf(settings.get("group.id")), topic, topicId(), system));
      } catch (Group.Gap found) {
        LOG.error("The feed of {} has stopped. {}", topic, found.getMessage());
        gap = found.getMessage();
        return;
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

  /// Returns when the feed is closed, or the topic was recreated.
  private void consume(Group group) throws ExecutionException, InterruptedException {
    Map<String, Object> own = new HashMap<>(settings);
    own.put("group.id", group.name);
    own.put("enable.auto.commit", false);
    own.put("isolation.level", "read_committed");
    own.put("allow.auto.create.topics", false);
    own.putIfAbsent("max.poll.records", 2_000);
    if (!hasBegun) {
      group.beginIfNew(admin, own);
      hasBegun = true;
    }
    own.put("auto.offset.reset", "none");
    try (var consumer =
        new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(
          List.of(topic),
          new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
              group.assigned(partitions);
            }
          });
      long nextLook = System.nanoTime();
      while (!isClosed) {
        ConsumerRecords<byte[], byte[]> records = poll(consumer, group);
        boolean looks = System.nanoTime() - nextLook >= 0;
        // A record does not say which topic of this name it is from, so ask after the poll.
        if ((looks || !records.isEmpty()) && !topicId().equals(group.topicId)) {
          return;
        }
        if (looks) {
          consumer.resume(consumer.paused());
          nextLook = System.nanoTime() + PAUSE.toNanos();
        }
        handle(
            records,
            looks ? consumer.assignment() : records.nextOffsets().keySet(),
            group,
            consumer);
      }
    } catch (OffsetOutOfRangeException missing) {
      if (topicId().equals(group.topicId)) {
        throw group.deleted(missing);
      }
    }
  }

  private static ConsumerRecords<byte[], byte[]> poll(
      Consumer<byte[], byte[]> consumer, Group group) {
    try {
      return consumer.poll(POLL);
    } catch (NoOffsetForPartitionException fresh) {
      fresh.partitions().forEach(each -> consumer.seek(each, group.beginning(each)));
      return ConsumerRecords.empty();
    }
  }

  /// @param partitions the partitions of the records, and idle ones to check for a gap
  private void handle(
      ConsumerRecords<byte[], byte[]> records,
      Set<TopicPartition> partitions,
      Group group,
      Consumer<byte[], byte[]> consumer)
      throws InterruptedException {
    Map<TopicPartition, Throwable> failures = new HashMap<>();
    Map<TopicPartition, Work> all = new HashMap<>();
    for (var check : group.check(partitions, consumer).entrySet()) {
      TopicPartition each = check.getKey();
      try {
        var _ = check.getValue().get();
        all.put(each, begin(group, group.topicId + "/" + each.partition(), records.records(each)));
      } catch (ExecutionException failure) {
        failures.put(each, failure);
      }
    }
    Map<TopicPartition, CompletableFuture<?>> positions = new HashMap<>();
    for (var each : records.nextOffsets().entrySet()) {
      Work work = all.get(each.getKey());
      try {
        if (work != null) {
          finish(work);
          work.batches.forEach(group::confirmed);
          positions.put(each.getKey(), group.store(each.getKey(), each.getValue().offset()));
        }
      } catch (CompletionException | ExecutionException failure) {
        failures.put(each.getKey(), failure);
      }
    }
    for (var each : positions.entrySet()) {
      try {
        var _ = each.getValue().get();
      } catch (ExecutionException failure) {
        failures.put(each.getKey(), failure);
      }
    }
    failures.forEach((partition, failure) -> {
      var again = records.records(partition);
      long first = again.isEmpty() ? 0 : again.getFirst().offset();
      group.stopAtGap(failure, partition, first, consumer);
      if (!again.isEmpty()) {
        LOG.warn("The records of {} come again from offset {}", partition, first, failure);
        consumer.seek(partition, first);
        consumer.pause(List.of(partition));
      }
    });
    Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>(records.nextOffsets());
    done.keySet().removeAll(failures.keySet());
    done.replaceAll(group::stored);
    try {
      consumer.commitSync(done);
    } catch (CommitFailedException | RebalanceInProgressException rebalance) {
      LOG.debug("The next consumer of the partitions repeats some records", rebalance);
    }
  }

  private Work begin(Group group, String partition, List<ConsumerRecord<byte[], byte[]>> records) {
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
    Map<String, Batch<?>> batches = new HashMap<>();
    List<CompletableFuture<?>> replies = new ArrayList<>();
    byKey.forEach((key, items) -> {
      Batch<T> batch = group.batch(partition, key, items);
      batches.put(key, batch);
      replies.add(ask.apply(key, batch));
    });
    return new Work(
        CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new)), bad, batches);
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

package dev.talma.examples.kafka;

import dev.talma.ActorSystem;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/// The consumer group of a [Feed] for one id of its topic. This class decides where a partition
/// begins, and notices records that the broker or the store has lost.
///
/// *Threading*: the thread of the feed.
final class Group {
  // The metadata of committed offsets. An operator's reset has none, so the feed accepts it.
  private static final String STORED = "stored";
  private static final String STOPPED = "stopped at a gap";

  private static final int MOST_KEYS = 100_000;

  /// Says why the feed must not go on without an operator.
  static final class Gap extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Gap(String advice) {
      super(advice);
    }
  }

  private record Key(String partition, String name) {}

  /// Contains the id of the topic, so a late commit for a former topic cannot skip records.
  final String name;

  final String topicId;
  private final String base;
  private final String topic;
  private final @Nullable ActorSystem system;

  /// The positions that the store has confirmed.
  private final Map<TopicPartition, Long> expected = new HashMap<>();

  /// The last confirmed offsets of the most recent keys.
  private final SequencedMap<Key, Long> confirmed = new LinkedHashMap<>();

  /// @param system keeps the [Positions]; null for none
  Group(String base, String topic, String topicId, @Nullable ActorSystem system) {
    this.name = base + "-" + topicId;
    this.base = base;
    this.topic = topic;
    this.topicId = topicId;
    this.system = system;
  }

  // --- beginnings

  /// Commits the first offsets of a new feed, for all partitions at once. So any partition without an
  /// offset is a later one.
  ///
  /// @param settings those of a consumer, with the user's `auto.offset.reset`
  void beginIfNew(Admin admin, Map<String, Object> settings)
      throws ExecutionException, InterruptedException {
    String feed =
        UUID.nameUUIDFromBytes((base + "/" + topic).getBytes(StandardCharsets.UTF_8)).toString();
    if (admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().isEmpty()
        && (system == null ? !hasFormerGroup(admin) : advance(feed, 0, 0).get() == 0)) {
      Map<String, Object> own = new HashMap<>(settings);
      own.remove("group.instance.id");
      own.putIfAbsent("auto.offset.reset", "earliest");
      try (var first =
          new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
        first.assign(
            first.partitionsFor(topic).stream()
                .map(it -> new TopicPartition(topic, it.partition()))
                .toList());
        first.commitSync(
            first.assignment().stream()
                .collect(
                    Collectors.toMap(it -> it, it -> new OffsetAndMetadata(first.position(it)))));
      } catch (NoOffsetForPartitionException _) {
        throw new Gap(
            "It is new, and auto.offset.reset is none. Set the offsets of the group " + name);
      }
    }
    long _ = advance(feed, 0, 1).get();
  }

  /// Whether the broker still has a group of this feed whose topic is deleted.
  private boolean hasFormerGroup(Admin admin) throws ExecutionException, InterruptedException {
    List<String> present =
        admin.listTopics().listings().get().stream().map(it -> base + "-" + it.topicId()).toList();
    return admin.listGroups().all().get().stream()
        .map(it -> it.groupId())
        .anyMatch(it ->
            it.startsWith(base + "-") && it.length() == name.length() && !present.contains(it));
  }

  /// {@return where a partition without a committed offset begins} Kafka's offsets may have expired.
  long beginning(TopicPartition partition) {
    return advance(nameOf(partition), 0, 0).join();
  }

  /// Called when the consumer gets partitions, which other consumers may have moved on.
  void assigned(Collection<TopicPartition> partitions) {
    partitions.forEach(expected::remove);
  }

  // --- gaps

  /// {@return for each partition, a future that fails with a [Gap] if the store is behind Kafka}
  Map<TopicPartition, CompletableFuture<?>> check(
      Set<TopicPartition> partitions, Consumer<?, ?> consumer) {
    Set<TopicPartition> fresh = new HashSet<>(partitions);
    fresh.removeAll(expected.keySet());
    Map<TopicPartition, OffsetAndMetadata> committed =
        fresh.isEmpty() ? Map.of() : consumer.committed(fresh);
    for (TopicPartition each : fresh) {
      OffsetAndMetadata at = committed.get(each);
      if (at != null && STOPPED.equals(at.metadata())) {
        throw restored(each, "a time before the backup");
      }
      expected.put(each, at != null && STORED.equals(at.metadata()) ? at.offset() : 0);
    }
    return partitions.stream().collect(Collectors.toMap(it -> it, it -> store(it, 0)));
  }

  /// As [#check], and stores that all records before an offset are applied.
  CompletableFuture<?> store(TopicPartition partition, long next) {
    long least = expected.getOrDefault(partition, 0L);
    return advance(nameOf(partition), least, next)
        .thenAccept(position -> {
          if (position < least) {
            throw restored(partition, "a time before the backup (here: offset " + position + ")");
          }
        });
  }

  /// Called when [#store] has succeeded. {@return the offset to commit}
  OffsetAndMetadata stored(TopicPartition partition, OffsetAndMetadata next) {
    expected.put(partition, next.offset());
    return new OffsetAndMetadata(next.offset(), next.leaderEpoch(), system == null ? "" : STORED);
  }

  /// Throws a [Gap] if that is why the records of a partition have failed.
  ///
  /// @param first the offset of the first of these records
  void stopAtGap(Throwable failure, TopicPartition partition, long first, Consumer<?, ?> consumer) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof Gap gap) {
        throw gap;
      }
      if (String.valueOf(each.getMessage()).contains(Offsets.GAP)) {
        // The next consumer of the partition remembers no keys, and would go on.
        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(first, STOPPED)));
        throw restored(partition, "a time before the backup");
      }
    }
  }

  private Gap restored(TopicPartition partition, String target) {
    return new Gap(
        "The store has lost confirmed records of %s, as after a restore. Close all feeds, reset all offsets of the group %s to %s, and start the feeds again"
            .formatted(partition, name, target));
  }

  Gap deleted(OffsetOutOfRangeException failure) {
    return new Gap(
        "The broker no longer has the records at the offsets %s. Produce the missing records again, or accept their loss. Then close all feeds, reset these offsets of the group %s to the earliest, and start the feeds again"
            .formatted(failure.offsetOutOfRangePartitions(), name));
  }

  /// {@return the batch for some records of a key}
  <T> Batch<T> batch(String partition, String key, List<Batch.Item<T>> items) {
    long previous = confirmed.getOrDefault(new Key(partition, key), -1L);
    return new Batch<>(partition, items, previous < items.getFirst().offset() ? previous : -1);
  }

  /// Called when the actor of a key has stored a batch.
  void confirmed(String key, Batch<?> batch) {
    confirmed.putLast(new Key(batch.partition(), key), batch.items().getLast().offset());
    if (confirmed.size() > MOST_KEYS) {
      confirmed.pollFirstEntry();
    }
  }

  private String nameOf(TopicPartition partition) {
    return name + "/" + partition.partition();
  }

  private CompletableFuture<Long> advance(String position, long least, long next) {
    return system == null
        ? CompletableFuture.completedFuture(least)
        : system.actor(Positions.TYPE, position).askAsync(new Positions.Advance(least, next));
  }
}

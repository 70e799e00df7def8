package dev.talma.internal.durable.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.JournalHead;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredMessage;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.work.OutputAwaitingCommit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the decisions of [OutboxChannels] against a model of the store and the receivers, with a
/// tiny budget and a random order of events.
class OutboxChannelsTest {
  private static final ActorId STUCK = new ActorId("t", "0");

  private OutboxChannels.Budget budget = new OutboxChannels.Budget(3, 16, 1_000, new AtomicLong());
  private OutboxChannels channels = new OutboxChannels(budget, (_, _) -> {}, _ -> false);
  private final NavigableMap<Long, StoredMessage> store = new TreeMap<>();
  private final Set<OutboxChannel> known = new LinkedHashSet<>();
  private final Map<ActorId, List<String>> sent = new HashMap<>();
  private final Map<ActorId, List<String>> received = new HashMap<>();
  private final List<Long> undeleted = new ArrayList<>();

  /// A page that the store has read, and that the channels have not got yet.
  private Runnable pending;

  private long number;

  static LongStream seeds() {
    return LongStream.range(0, 200);
  }

  @ParameterizedTest
  @Tag("DU-39")
  @MethodSource("seeds")
  void eachReceiverGetsAllOnceAndInOrderWhileOneIsStuck(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 2_000; i++) {
      boolean isBurst = i / 200 % 2 == 0;
      ActorId to = new ActorId("t", "" + random.nextInt(1 + (int) (seed % 12)));
      switch (random.nextInt(isBurst ? 8 : 20)) {
        case 0, 1, 2 -> send(to);
        case 3 -> ask(to);
        case 4 -> page();
        case 5 -> delete(random.nextInt(10) == 0);
        default -> deliver(channel -> channel.to.equals(to) && !to.equals(STUCK));
      }
      assertTrue(budget.used().get() <= 16 + 3, () -> budget.used() + " messages are in memory");
    }
    drain(channel -> !channel.to.equals(STUCK));
    sent.forEach((to, all) -> assertTrue(to.equals(STUCK) || all.equals(received.get(to))));
    drain(_ -> true);
    assertEquals(sent, received);
    assertTrue(channels.isEmpty());
    assertEquals(Map.of(), store);
    assertEquals(0, budget.used().get());
  }

  @Test
  @Tag("DU-39")
  void stuckReceiverThatHasExceededBudgetHoldsBackNoOther() {
    budget = new OutboxChannels.Budget(1_000, 20_000, 500, new AtomicLong());
    channels = new OutboxChannels(budget, (_, _) -> {}, _ -> false);
    IntStream.range(0, 900).forEach(_ -> send(STUCK));
    ActorId free = new ActorId("t", "free");
    IntStream.range(0, 100).forEach(_ -> send(free));
    ask(free);
    assertEquals(501 + 4, budget.used().get());
    drain(channel -> channel.to.equals(free));
    assertEquals(sent.get(free), received.get(free));
  }

  private void drain(Predicate<OutboxChannel> which) {
    for (int i = 0; i < 2_000; i++) {
      page();
      deliver(which);
      delete(false);
    }
  }

  private static List<String> of(Map<ActorId, List<String>> lists, ActorId to) {
    return lists.computeIfAbsent(to, _ -> new ArrayList<>());
  }

  private void note(OutboxChannel channel) {
    if (channel != null) {
      known.add(channel);
    }
  }

  private void send(ActorId to) {
    number += 2;
    var message = new StoredMessage(number, to, Instant.EPOCH, "message " + number);
    store.put(number, message);
    of(sent, to).add(message.message());
    note(channels.add(new OutboxEntry.Stored(message, null, null)));
  }

  private void ask(ActorId to) {
    String text = "ask " + of(sent, to).size();
    of(sent, to).add(text);
    OutputAwaitingCommit output = () -> of(received, to).add(text);
    OutboxChannel channel = channels.addBehind(to, output);
    note(channel);
    if (channel == null) {
      output.release();
    }
  }

  private void page() {
    if (pending != null) {
      pending.run();
      pending = null;
      return;
    }
    OutboxChannels.Page page = channels.nextPage();
    if (page != null) {
      List<StoredMessage> messages =
          store.tailMap(page.first(), true).values().stream()
              .filter(each -> each.number() <= page.last())
              .filter(each -> page.receiver().map(each.target()::equals).orElse(true))
              .limit(page.limit() - page.first() % 2 * (page.limit() / 2)) // may end early
              .toList();
      pending = () -> known.addAll(channels.read(page, messages, _ -> null));
    }
  }

  /// Stores the confirmations, or lets a new actor load the first messages instead.
  private void delete(boolean restarts) {
    if (restarts) {
      List<StoredMessage> first = store.values().stream().limit(4).toList();
      var loaded = new Loaded(1, 1, Optional.empty(), List.of(), first);
      var data =
          new StoreWriter.Data(
              loaded,
              store.isEmpty() ? 0 : store.lastKey(),
              List.of(),
              JournalHead.empty(),
              Optional.empty(),
              null);
      known.addAll(channels.load(data, _ -> null, new UnitOfWork()));
    } else if (pending == null) { // the store serves one call of an actor at a time
      undeleted.forEach(store::remove);
      undeleted.forEach(channels::deleted);
      undeleted.clear();
    }
  }

  private void deliver(Predicate<OutboxChannel> which) {
    for (OutboxChannel channel : known.stream().filter(which).toList()) {
      switch (channel.next()) {
        case OutboxChannel.Action.Release(OutputAwaitingCommit output) -> output.release();
        case OutboxChannel.Action.Send send -> {
          of(received, channel.to).add(send.entry().stored.message());
          assertTrue(channels.confirm(channel, send.entry()));
          undeleted.add(send.entry().stored.number());
        }
        case OutboxChannel.Action.Probe probe -> throw new AssertionError(probe);
        case null -> known.remove(channel);
      }
      channels.dropIfUnused(channel);
    }
  }
}

package dev.talma.actors.streams.generated;

import dev.talma.actors.streams.Nodes;
import dev.talma.cluster.Outbound;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// All that a seed decides.
///
/// @param outbound the queues between the nodes
/// @param isFrontClient whether the front node is a client, which loses messages with its connection
/// @param lastBurst how many events the sources send directly before their end
record Plan(
    Outbound outbound,
    boolean isFrontClient,
    List<Reading> readings,
    List<Step> steps,
    int lastBurst,
    Source.Then end) {
  private static final int READERS = 12;
  private static final int STEPS = 4;

  enum Origin {
    IN_MEMORY,
    DURABLE,
    TOPIC
  }

  enum Style {
    FOR_EACH,
    FLOW,
    HANDLER,
    LOOP
  }

  enum Policy {
    FAIL,
    MARK,
    LATEST
  }

  enum Pace {
    QUICK,
    SLOW,
    STALLED
  }

  enum Fault {
    NONE,
    SOURCES_RESTART,
    SOURCES_MOVE,
    READERS_RESTART,
    READERS_MOVE,
    LEASES_END,
    CONNECTIONS_BREAK
  }

  /// How one reader reads. An actor subscribes to a topic without a stream, and so without a policy.
  ///
  /// @param role the node of a reader that is an actor; other readers are on the front node
  record Reading(Origin origin, Style style, Policy policy, int buffer, Pace pace, String role) {
    boolean isActor() {
      return style == Style.HANDLER || style == Style.LOOP;
    }

    boolean hasStream() {
      return origin != Origin.TOPIC || !isActor();
    }
  }

  /// A burst of each source, and a fault while its events are on their way.
  ///
  /// @param holdsFollowers whether the followers stand still during the burst
  record Step(int burst, boolean holdsFollowers, Fault fault) {}

  static Plan of(long seed) {
    var random = new SplittableRandom(seed);
    Outbound outbound =
        random.nextInt(3) > 0
            ? Outbound.defaults()
            : Outbound.defaults()
                .withFrames(pick(random, 4, 100, 2_000))
                .withWhenFull(pick(random, Outbound.WhenFull.values()));
    List<Reading> readings = Stream.generate(() -> reading(random)).limit(READERS).toList();
    List<Step> steps =
        Stream.generate(() ->
                new Step(
                    burst(random, readings), random.nextBoolean(), pick(random, Fault.values())))
            .limit(STEPS)
            .toList();
    return new Plan(
        outbound,
        random.nextBoolean(),
        readings,
        steps,
        burst(random, readings),
        pick(random, Source.Then.COMPLETE, Source.Then.END));
  }

  boolean has(Fault fault) {
    return steps.stream().anyMatch(step -> step.fault == fault);
  }

  /// Whether the network may reject or lose a message.
  boolean isLossy() {
    return outbound.frames() < Outbound.defaults().frames()
        || has(Fault.CONNECTIONS_BREAK)
        || has(Fault.LEASES_END);
  }

  private static Reading reading(RandomGenerator random) {
    return new Reading(
        pick(random, Origin.values()),
        pick(random, Style.values()),
        pick(random, Policy.values()),
        pick(random, 1, 10, 1_000, 1_000, 1_200),
        pick(random, Pace.values()),
        pick(random, Nodes.READERS, Nodes.READERS, Nodes.SOURCES));
  }

  /// {@return a size near one of the limits of a reader}
  private static int burst(RandomGenerator random, List<Reading> readings) {
    int buffer = readings.get(random.nextInt(readings.size())).buffer;
    int mailbox = Math.max(buffer, 1_000);
    int limit =
        pick(random, 5, buffer, 2 * buffer, mailbox, mailbox + buffer, mailbox + 2 * buffer);
    return Math.max(1, limit + random.nextInt(-2, 4));
  }

  @SafeVarargs
  static <T> T pick(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}

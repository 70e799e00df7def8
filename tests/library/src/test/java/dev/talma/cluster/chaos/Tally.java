package dev.talma.cluster.chaos;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The messages of the named actors in the chaos tests. Each actor records the messages that it has
/// handled. A *life* of an actor begins when the actor starts without a saved state, and ends when
/// its state is lost. The state of an actor contains the id of its present life.
sealed interface Tally {
  ActorType<Tally> TYPE = ActorType.of("tally", Tally.class, Tally::actor).withState(Books.class);

  /// An actor type with the same actors as [#TYPE], but they run only on nodes with the role
  /// `worker`.
  ActorType<Tally> WORKER =
      ActorType.of("worker", Tally.class, Tally::actor).withState(Books.class).withRole("worker");

  /// A fault: a message was handled twice.
  String AGAIN = "again";

  /// A fault: a message was handled after a message that was sent later.
  String LATE = "late";

  /// The threads of the actors in this JVM that have not ended, with the names of the actors.
  Map<Thread, String> RUNNING = new ConcurrentHashMap<>();

  /// {@return the names of the actors that run in this JVM now} If the lease ends before an actor
  /// has sent its reply, the actor does not end, but waits for the lease. It does not run, either.
  static List<String> running() {
    return RUNNING.entrySet().stream()
        .filter(each -> !waitsForLease(each.getKey().getStackTrace()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static boolean waitsForLease(StackTraceElement[] stack) {
    return Stream.of(stack).anyMatch(frame -> frame.getMethodName().equals("parkNanos"))
        && Stream.of(stack).anyMatch(frame -> frame.getClassName().endsWith(".ClusterLeaseGate"));
  }

  /// A request; the reply confirms that the actor has handled it.
  record Add(String client, long number) implements Tally, Request<Tally, Added> {}

  /// A message without a reply.
  record Note(String client, long number) implements Tally {}

  record Read() implements Tally, Request<Tally, Books> {}

  /// A reply that says which actor has handled the message.
  ///
  /// @param life the life of the actor
  /// @param node the node of the actor
  record Added(String life, String node) {}

  /// The state of an actor, which moves to another node together with the actor.
  ///
  /// @param life the life of the actor
  /// @param node the node of the actor; set only in replies
  /// @param handled the numbers of the handled messages, for each client
  /// @param faults messages that were handled twice or in the wrong order
  record Books(
      String life, String node, Map<String, List<NumberRange>> handled, List<String> faults) {}

  static Actor<Tally> actor() {
    return (mailbox, ctx) -> {
      String name = ctx.self().name().replaceFirst(".*:", "");
      String node = ctx.system().name();
      Books former =
          ctx.saved(Books.class)
              .orElseGet(() -> new Books(UUID.randomUUID().toString(), "", Map.of(), List.of()));
      Map<String, List<NumberRange>> handled = new TreeMap<>();
      former.handled().forEach((client, ranges) -> handled.put(client, new ArrayList<>(ranges)));
      List<String> faults = new ArrayList<>(former.faults());
      RUNNING.put(Thread.currentThread(), name);
      try {
        for (var msg : mailbox) {
          switch (msg) {
            case Note(String client, long number) -> handle(handled, faults, client, number, node);
            case Add(String client, long number) -> {
              handle(handled, faults, client, number, node);
              ctx.reply((Add) msg, new Added(former.life(), node));
            }
            case Read read -> ctx.reply(read, new Books(former.life(), node, handled, faults));
          }
        }
        ctx.save(new Books(former.life(), "", handled, faults));
      } finally {
        RUNNING.remove(Thread.currentThread());
      }
    };
  }

  private static void handle(
      Map<String, List<NumberRange>> handled,
      List<String> faults,
      String client,
      long number,
      String node) {
    List<NumberRange> ranges = handled.computeIfAbsent(client, _ -> new ArrayList<>());
    if (ranges.isEmpty() || ranges.getLast().to() < number) {
      NumberRange.append(ranges, number);
      return;
    }
    boolean again = NumberRange.contain(ranges, number);
    String fault =
        "%s on %s: %d of %s after %d"
            .formatted(again ? AGAIN : LATE, node, number, client, ranges.getLast().to());
    if (!again) {
      handled.put(
          client,
          new ArrayList<>(NumberRange.plus(ranges, List.of(new NumberRange(number, number)))));
    }
    if (faults.size() < 20) {
      faults.add(fault);
    }
  }
}

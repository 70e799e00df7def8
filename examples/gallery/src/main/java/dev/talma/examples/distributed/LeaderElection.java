package dev.talma.examples.distributed;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.examples.cluster.Nodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Several nodes can be the leader, but only one of them leads at a time. The leader writes to a
/// journal. When the leader is killed, another node becomes the leader and goes on. Each leader has
/// a higher token than the leaders before it, so the journal can refuse late messages of a former
/// leader.
///
/// In a cluster: the journal is a named actor on the only node with its role, and begins empty
/// with that node. If several nodes have that role, replace `withConstantInitialState()` by
/// `withState(Log.class)` on all nodes at once, and add `durable()` for a kill.
public final class LeaderElection {
  /// The role of the nodes that can be the leader.
  public static final String CANDIDATE = "candidate";

  static final int MAX_ENTRIES = 10_000;

  /// An entry of the journal.
  public record Entry(long token, String leader) {}

  /// The protocol of the journal.
  public sealed interface Journal {
    /// Writes an entry. The reply is false if the journal has an entry of a later leader.
    record Write(Entry entry) implements Journal, Request<Journal, Boolean> {}

    /// Asks for the entries. The journal keeps the last 10,000.
    record Read() implements Journal, Request<Journal, List<Entry>> {}
  }

  /// The state of the journal. A journal that has lost it would accept a former leader.
  record Log(List<Entry> entries) {
    boolean append(Entry entry) {
      long highest = entries.isEmpty() ? 0 : entries.getLast().token();
      if (entry.token() < highest) {
        return false;
      }
      entries.add(entry);
      if (entries.size() > MAX_ENTRIES) {
        entries.removeFirst();
      }
      return true;
    }
  }

  /// The type of the journal. The example has only one journal, named `work`.
  public static final ActorType<Journal> JOURNAL =
      ActorType.of("journal", Journal.class, () -> journal().supervised(Supervision.resume()))
          .withConstantInitialState()
          .withRole("journal");

  static Actor<Journal> journal() {
    return Actor.stateful(
        () -> new Log(new ArrayList<>()),
        (log, message, ctx) -> {
          switch (message) {
            case Journal.Write write -> ctx.reply(write, log.append(write.entry()));
            case Journal.Read read -> ctx.reply(read, List.copyOf(log.entries()));
          }
          return log;
        });
  }

  /// Makes a node a candidate. Each node with the role [#CANDIDATE] calls this method when it
  /// starts.
  public static void stand(Cluster node) {
    ActorRef<Journal> journal = node.actor(JOURNAL, "work");
    node.lead(
        "work",
        lease -> {
          var entry = new Entry(lease.token(), node.name());
          while (journal.ask(new Journal.Write(entry))) {
            Thread.sleep(50); // interrupted when this node is no longer the leader
          }
          // after an exception, the node remains a candidate; a return would withdraw it
          throw new IllegalStateException("the journal has an entry of a later leader");
        });
  }

  static void main(String[] args) throws Exception {
    try (var nodes = Nodes.start(4, args, LeaderElection::withRole, JOURNAL)) {
      ActorRef<Journal> journal = nodes.here().actor(JOURNAL, "work");
      Entry first = awaitLeader(journal, 0);
      nodes.kill(first.leader());
      Entry second = awaitLeader(journal, first.token());
      boolean accepted = journal.ask(new Journal.Write(first));
      IO.println("a late entry of " + first.leader() + (accepted ? " IS ACCEPTED" : " is refused"));
      nodes.kill(second.leader());
      Entry _ = awaitLeader(journal, second.token());

      IO.println("the journal from its first entry to its last one:");
      List<Entry> entries = journal.ask(new Journal.Read());
      entries.stream()
          .collect(groupingBy(entry -> entry, LinkedHashMap::new, counting()))
          .forEach((entry, count) -> IO.println("  " + count + " entries of " + entry.leader()));
      var byToken = entries.stream().sorted(comparingLong(Entry::token)).toList();
      IO.println(
          entries.equals(byToken) ? "never did two nodes lead at once" : "TWO NODES LED AT ONCE");
    }
  }

  /// The first node has the journal, and the other nodes are candidates.
  private static ClusterSettings withRole(ClusterSettings settings) {
    return settings.withRoles(settings.node().equals("node-1") ? "journal" : CANDIDATE);
  }

  /// Waits until a leader with a higher token has written some entries. {@return the last entry}
  private static Entry awaitLeader(ActorRef<Journal> journal, long formerToken)
      throws InterruptedException {
    List<Entry> entries = List.of();
    while (entries.size() < 5) {
      Thread.sleep(10);
      entries = new ArrayList<>(journal.ask(new Journal.Read()));
      entries.removeIf(entry -> entry.token() <= formerToken);
    }
    Entry last = entries.getLast();
    IO.println(last.leader() + " leads, with the token " + last.token());
    return last;
  }

  private LeaderElection() {}
}

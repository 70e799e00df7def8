package dev.talma.examples.distributed;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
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
public final class LeaderElection {
  /// The role of the nodes that can be the leader.
  public static final String CANDIDATE = "candidate";

  /// An entry of the journal.
  public record Entry(long token, String leader) {}

  /// The protocol of the journal.
  public sealed interface Journal {
    /// Writes an entry. The reply is false if the journal has an entry of a later leader.
    record Write(Entry entry) implements Journal, Request<Journal, Boolean> {}

    /// Asks for all entries.
    record Read() implements Journal, Request<Journal, List<Entry>> {}
  }

  /// The type of the journal. The example has only one journal, named `work`.
  public static final ActorType<Journal> JOURNAL =
      ActorType.of("journal", Journal.class, LeaderElection::journal).withRole("journal");

  static Actor<Journal> journal() {
    return (mailbox, ctx) -> {
      List<Entry> entries = new ArrayList<>();
      long highest = 0;
      for (var msg : mailbox) {
        switch (msg) {
          case Journal.Write write -> {
            boolean accepted = write.entry().token() >= highest;
            if (accepted) {
              highest = write.entry().token();
              entries.add(write.entry());
            }
            ctx.reply(write, accepted);
          }
          case Journal.Read read -> ctx.reply(read, List.copyOf(entries));
        }
      }
    };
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

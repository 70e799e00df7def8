package dev.talma.examples.cluster;

import static java.util.stream.Collectors.joining;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Member;
import dev.talma.cluster.MemberEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/// Runs a node until it is asked to leave.
final class NodeTool {
  /// The line of text that makes an attached node leave the cluster.
  static final String LEAVE = "leave";

  private static final String LISTENS = " listens at ";
  private static final Duration DAY = Duration.ofDays(1);
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

  private NodeTool() {}

  static int run(List<String> arguments) throws Exception {
    NodeOptions options = NodeOptions.parse(arguments);
    if (options.attached()) {
      var _ = Thread.ofPlatform().daemon().name("standard input").start(NodeTool::obey);
    }
    // reports wrong settings before the node joins the cluster
    var made = options.applyTo(ClusterSettings.defaults());
    Cluster node = Cluster.join(_ -> made);
    var leaving = new Thread(() -> leave(node), "leave");
    Runtime.getRuntime().addShutdownHook(leaving);
    ExampleTypes.begin(node);
    var shown = new AtomicReference<>("");
    var _ = node.onMember(MemberEvent.class, event -> tell(node, event, shown));
    String end =
        options.attached()
            ? ""
            : "; Ctrl-C to leave, kill -9 " + ProcessHandle.current().pid() + " to crash it";
    System.out.println(node.name() + LISTENS + node.address() + end);
    while (!node.awaitTermination(DAY)) {
      // until it ends
    }
    if (leaving.getState() != Thread.State.NEW) {
      return 0; // told to leave
    }
    System.err.println("talma node: " + node.name() + " has ended by itself; the log says why");
    return 1;
  }

  /// {@return the address in a line of a node's output; empty if the line has none}
  static Optional<String> addressIn(String line) {
    int at = line.indexOf(LISTENS);
    return at < 0
        ? Optional.empty()
        : Optional.of(line.substring(at + LISTENS.length()).split(";", 2)[0]);
  }

  /// Obeys the process that started this attached node. If this process sends the line [#LEAVE],
  /// the node leaves the cluster. If this process ends, the node ends at once.
  private static void obey() {
    try (var lines =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()))) {
      if (LEAVE.equals(lines.readLine())) {
        System.exit(0);
      }
    } catch (IOException e) {
      // a failed read is treated like the end of the input
    }
    Runtime.getRuntime().halt(1); // no process waits for this node, so it need not leave in order
  }

  private static void leave(Cluster node) {
    if (node.isTerminated()) {
      return; // the node has ended by itself
    }
    say(node.name() + " leaves: its actors move to the other nodes");
    node.close();
    say(node.name() + " has left");
  }

  private static void tell(Cluster node, MemberEvent event, AtomicReference<String> shown) {
    if (!event.member().roles().contains(ExampleTypes.ROLE)) {
      return; // this member is a tool, which only shows members or asks an actor
    }
    String name = event.member().name();
    switch (event) {
      case MemberEvent.Joined(Member member) -> say(name + " has joined, at " + member.address());
      case MemberEvent.Updated _ -> {}
      case MemberEvent.Unreachable _ -> say(name + " cannot be reached");
      case MemberEvent.Reachable _ -> say(name + " is reached again");
      case MemberEvent.Leaving _ -> say(name + " is leaving");
      case MemberEvent.Removed(_, boolean orderly) ->
          say(name + (orderly ? " has left" : " is lost"));
    }
    String shares = shares(node);
    if (!shares.equals(shown.getAndSet(shares)) && !shares.isEmpty()) {
      say("shares: " + shares);
    }
  }

  private static String shares(Cluster node) {
    Map<String, Double> byName = new TreeMap<>();
    Shares.of(node).forEach((id, share) -> byName.put(id.name(), share));
    return byName.entrySet().stream()
        .map(each -> each.getKey() + " " + Shares.percent(each.getValue()))
        .collect(joining(", "));
  }

  private static void say(String what) {
    System.out.println(CLOCK.format(LocalTime.now(ZoneId.systemDefault())) + "  " + what);
  }
}

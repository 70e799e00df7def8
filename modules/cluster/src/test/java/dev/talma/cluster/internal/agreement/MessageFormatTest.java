package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.talma.cluster.NodeId;
import dev.talma.codec.format.MalformedException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Reads valid and broken messages about views. A broken message may only cause a
/// [MalformedException].
class MessageFormatTest {
  private static final NodeId NODE = Views.id("node-0");
  private static final Report REPORT = Report.of(Views.ADDRESS, 1, Set.of(), Map.of("counter", ""));
  private static final List<Integer> VERSIONS = List.of(1, 2);

  private static List<Message> messages() {
    List<AgreedMember> members = Views.members(3);
    members.set(1, Views.member(Views.id("node-1"), 7, "db", "front").asLeaving());
    Origin origin = new Origin(1234, NODE);
    Group own = new Group("db", "counter");
    View view =
        new View(
            origin,
            99,
            List.of(NODE),
            members,
            Views.SHARDS,
            Map.of("counter", own, "other", Group.of("")),
            Map.of(own, Map.of(3, new Move(NODE, Optional.of(members.getLast().id()), 98))),
            Map.of("leader", new Grant(NODE, 4, 17)),
            17);
    Report report =
        Report.of(Views.ADDRESS, 3, Set.of("db"), Map.of("counter", "db", "other", ""))
            .with(Report.Phase.LEAVES)
            .with(Set.of(new Arrived(NODE, 98)))
            .with(Map.of("leader", 4L));
    Ballot ballot = new Ballot(5, NODE);
    return List.of(
        new Message.Renew(-7, report, Optional.of(Message.Known.of(view))),
        new Message.Renewed(8, true, Set.of(NODE), Optional.empty()),
        new Message.Prepare(ballot, view, Set.of(NODE)),
        new Message.Promise(ballot, 99, Optional.of(new Vote(ballot, view)), Set.of()),
        new Message.Accept(ballot, view),
        new Message.Accepted(ballot),
        new Message.Refused(ballot, new Ballot(6, NODE)),
        new Message.Decided(view, true));
  }

  @Test
  void everyMessageComesBackEqual() {
    for (int version : VERSIONS) {
      for (Message message : messages()) {
        byte[] bytes = MessageFormat.bytes(message, version);
        assertEquals(message, MessageFormat.read(bytes, version));
      }
    }
  }

  /// All nodes get each new view, so views should be short. While a node joins, a view contains a
  /// move from each other member to the new member.
  @Test
  void versionTwoWritesShorterViews() {
    View before = Views.view(Views.members(20));
    Map<NodeId, Report> reports = new HashMap<>();
    before.members().forEach(member -> reports.put(member.id(), REPORT));
    reports.put(Views.id("new"), REPORT);
    View joining =
        Plan.next(
                before,
                reports,
                Set.of(),
                Voting.byMembers(Duration.ofSeconds(3), Duration.ZERO),
                new LeaseQueue())
            .orElseThrow();
    Message message = new Message.Decided(joining, true);
    int first = MessageFormat.bytes(message, 1).length;
    int second = MessageFormat.bytes(message, 2).length;
    assertTrue(second < 0.8 * first, () -> first + " and " + second + " bytes");
  }

  @Test
  @Tag("C-28")
  void brokenMessagesGiveOnlyMalformedException() {
    VERSIONS.forEach(MessageFormatTest::readBrokenMessages);
  }

  private static void readBrokenMessages(int version) {
    List<byte[]> all = messages().stream().map(each -> MessageFormat.bytes(each, version)).toList();
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 100_000; i++) {
      byte[] valid = all.get(i % all.size());
      byte[] bytes = Arrays.copyOf(valid, 1 + random.nextInt(valid.length));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      try {
        Message _ = MessageFormat.read(bytes, version);
      } catch (MalformedException e) {
        refused++;
      } catch (RuntimeException | Error e) {
        fail("round " + i + ": " + Arrays.toString(bytes), e);
      }
    }
    assertTrue(refused > 10_000, "only " + refused + " messages were refused");
  }
}

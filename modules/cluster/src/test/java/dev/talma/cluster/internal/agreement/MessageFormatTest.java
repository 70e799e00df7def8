package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import dev.talma.codec.format.types.MalformedException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Reads valid and broken messages about views. A broken message may only cause a
/// [MalformedException].
class MessageFormatTest {
  private static final NodeId NODE = Views.id("node-0");
  private static final NodeId OTHER = Views.id("node-1");
  private static final ClusterIdentity IDENTITY = new ClusterIdentity(1234, NODE);
  private static final ProtocolVersions VERSIONS = new ProtocolVersions(4, 5);

  private static final View VIEW =
      new View(
          IDENTITY,
          99,
          List.of(NODE),
          List.of(
              new AgreedMember(NODE, VERSIONS, Views.ADDRESS, 1, Set.of(), 1, false, 0),
              new AgreedMember(OTHER, VERSIONS, Views.ADDRESS, 7, Set.of("db"), 2, true, 97)),
          Views.SHARDS,
          Map.of(
              "counter",
              new ShardAllocation(
                  "db", List.of(NODE), Map.of(3, new ShardMove(NODE, Optional.of(OTHER), 98)))),
          Map.of("leader", new LeaseGrant(NODE, 4, 17)),
          17);

  private static final NodeReport REPORT =
      new NodeReport(
          new NodeCapabilities(
              VERSIONS,
              Views.ADDRESS,
              3,
              Set.of("db"),
              Map.of("counter", new NodeCapabilities.Type("db", true)),
              Duration.ofSeconds(3)),
          NodeReport.Phase.LEAVES,
          Set.of(new HandoffReceipt(NODE, 98)),
          Map.of("leader", 4L),
          Map.of(OTHER, SuspicionReason.REFUSED),
          false,
          true,
          false,
          16,
          false);

  private static List<AgreementMessage> messages() {
    var voter = new FoundingStatus.Voter(NODE, Optional.of(Views.ADDRESS));
    List<FoundingStatus.Voter> voters =
        List.of(voter, new FoundingStatus.Voter(OTHER, Optional.empty()));
    var renewed = new AgreementMessage.Renewed(8, IDENTITY, true, Optional.of(VIEW));
    return List.of(
        new AgreementMessage.Hello(
            -7,
            new FoundingStatus(
                voter,
                FoundingStatus.State.ADRIFT,
                Optional.of(FoundingStatus.Known.of(VIEW)),
                true,
                List.of(voters),
                List.of(List.of(voter), voters))),
        new AgreementMessage.Alive(-7, IDENTITY, Optional.empty()),
        new AgreementMessage.Renew(9, IDENTITY, new TableCommand.Renew(OTHER, 5, 99, REPORT)),
        new AgreementMessage.Renew(
            9,
            IDENTITY,
            new TableCommand.Renew(
                OTHER, 5, 99, REPORT.with(Set.of(new HandoffReceipt(NODE, 98, Set.of(0, 4095)))))),
        new AgreementMessage.Renew(
            9, IDENTITY, new TableCommand.Renew(OTHER, 5, 99, REPORT.withDrains(true))),
        renewed,
        new AgreementMessage.Return(OTHER, renewed),
        new AgreementMessage.Decided(VIEW),
        new AgreementMessage.Changed(),
        new AgreementMessage.Found(IDENTITY, voters, true),
        new AgreementMessage.OtherEngine());
  }

  @Test
  void everyMessageComesBackEqual() {
    for (AgreementMessage message : messages()) {
      assertEquals(message, MessageFormat.read(MessageFormat.bytes(message)));
    }
  }

  /// These bytes are in the databases of users. They must never change.
  @Test
  void viewAndReportOfFirstStoredFormatAreRead() {
    assertEquals(
        VIEW,
        ViewAndReportCodec.view(
            HexFormat.of()
                .parseHex(
                    "01d209000c6e6f64652d30023163010102010405126c6f63616c686f73740101000100"
                        + "00000c6e6f64652d3102310405126c6f63616c686f7374010701046462020161802001"
                        + "046462010101010102620103010e636f756e746572010c6c656164657201041111")));
    assertEquals(
        REPORT,
        ViewAndReportCodec.report(
            HexFormat.of()
                .parseHex(
                    "010405126c6f63616c686f7374010301046462010e636f756e7465720464620180bcc1"
                        + "960b0101000c6e6f64652d30023162010c6c65616465720401000c6e6f64652d310231"
                        + "0100010010")));
  }

  @Test
  void laterStoredFormatIsRefused() {
    byte[] bytes = ViewAndReportCodec.bytes(VIEW);
    bytes[0] = 2;
    var refusal = assertThrows(MalformedException.class, () -> ViewAndReportCodec.view(bytes));
    assertEquals("it has the format 2, and this release of Talma reads 1", refusal.getMessage());
  }

  /// All nodes get each new view, so it should be short.
  @Test
  void typesWithSameHostsShareTheirBytes() {
    List<String> types = IntStream.range(10, 60).mapToObj(i -> "t" + i).toList();
    int one =
        ViewAndReportCodec.bytes(Views.view(IDENTITY, 1, Views.members(20), List.of("t10"))).length;
    int all = ViewAndReportCodec.bytes(Views.view(IDENTITY, 1, Views.members(20), types)).length;
    assertEquals(49 * 4, all - one);
  }

  @Test
  @Tag("C-28")
  @Tag("long")
  void brokenMessagesGiveOnlyMalformedException() {
    List<byte[]> all = messages().stream().map(MessageFormat::bytes).toList();
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 100_000; i++) {
      byte[] valid = all.get(i % all.size());
      byte[] bytes = Arrays.copyOf(valid, 1 + random.nextInt(valid.length));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      try {
        AgreementMessage _ = MessageFormat.read(bytes);
      } catch (MalformedException e) {
        refused++;
      } catch (RuntimeException | Error e) {
        fail("round " + i + ": " + Arrays.toString(bytes), e);
      }
    }
    assertTrue(refused > 10_000, "only " + refused + " messages were refused");
  }
}

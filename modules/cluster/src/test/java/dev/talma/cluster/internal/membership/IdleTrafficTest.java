package dev.talma.cluster.internal.membership;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.transport.NettyNetwork;
import dev.talma.cluster.internal.transport.Network;
import dev.talma.cluster.internal.transport.NetworkSettings;
import dev.talma.cluster.internal.transport.Session;
import dev.talma.cluster.internal.transport.SessionListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Counts the frames of idle members on real sockets. Each node begins one probe in each interval,
/// so the frames for each probe are the frames for each node and interval.
@Tag("long")
class IdleTrafficTest {
  private final List<NettyNetwork> networks = new CopyOnWriteArrayList<>();
  private final Set<UUID> probes = ConcurrentHashMap.newKeySet();
  private final TestNodes nodes = new TestNodes(this::open, Timing.lan());

  private Network open(NodeId self, Address address, SessionListener membership) {
    try {
      networks.add(
          NettyNetwork.start(
              NetworkSettings.of(address, "test"), self, _ -> new byte[0], counting(membership)));
      return networks.getLast();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SessionListener counting(SessionListener membership) {
    return new SessionListener() {
      @Override
      public void onOpened(Session session) {
        membership.onOpened(session);
      }

      @Override
      public void onFrame(Session session, Session.TrafficClass trafficClass, ByteBuf frame) {
        if (MemoryFabric.decode(ByteBufUtil.getBytes(frame)) instanceof MemberFrame.Probe probe) {
          probes.add(probe.id());
        }
        membership.onFrame(session, trafficClass, frame);
      }

      @Override
      public void onClosed(Session session, String why) {
        membership.onClosed(session, why);
      }
    };
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  /// A probe and its answer are 2 frames. With heartbeats, 12 nodes would need more than 5 frames.
  /// Late answers cost further frames, so the test waits for a quiet time of 3 intervals.
  @ParameterizedTest
  @ValueSource(ints = {3, 12})
  @Tag("C-54")
  void framesOfEachNodeDoNotGrowWithCluster(int size) {
    var _ = nodes.form(size, _ -> 0);
    nodes.await(
        "fewer than 2.5 frames for each probe",
        () -> {
          long frames = frames();
          int before = probes.size();
          nodes.await("probes", () -> probes.size() >= before + 3 * size);
          double each = (double) (frames() - frames) / (probes.size() - before);
          return each > 1.5 && each < 2.5;
        });
  }

  private long frames() {
    return networks.stream().mapToLong(NettyNetwork::controlFrames).sum();
  }
}

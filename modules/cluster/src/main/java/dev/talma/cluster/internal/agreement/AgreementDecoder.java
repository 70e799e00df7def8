package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.MalformedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads what an [AgreementEncoder] has written.
public final class AgreementDecoder {
  /// The index of a phase is its code, which must never change.
  static final List<NodeReport.Phase> PHASES =
      List.of(NodeReport.Phase.STAYS, NodeReport.Phase.LEAVES, NodeReport.Phase.HAS_LEFT);

  private static final int MOST_SHARDS = 1 << 16;
  private static final int MOST_WEIGHT = 100;

  private final ByteInput in;

  /// The nodes that were read so far. The first node has the number 1.
  private final List<NodeId> nodes = new ArrayList<>();

  private AgreementDecoder(byte[] bytes) {
    this.in = ByteInput.of(bytes);
  }

  /// {@return the value that some bytes contain}
  ///
  /// @throws MalformedException if the bytes are malformed
  public static <T> T read(byte[] bytes, Function<AgreementDecoder, T> read) {
    try {
      return read.apply(new AgreementDecoder(bytes));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(String.valueOf(e.getMessage()));
    }
  }

  public static MalformedException unknown(String what, int kind) {
    return new MalformedException("Unknown kind of " + what + ": " + kind);
  }

  // --- small parts

  public int kind() {
    return in.u8();
  }

  public boolean flag() {
    return in.u8() != 0;
  }

  public long number() {
    return in.varlong();
  }

  /// {@return a number from 0 to the given one}
  public int upTo(int most) {
    long number = number();
    if (number < 0 || number > most) {
      throw new MalformedException("The number " + number + " is not from 0 to " + most);
    }
    return (int) number;
  }

  <T> T oneOf(List<T> values) {
    int code = kind();
    if (code >= values.size()) {
      throw unknown("constant", code);
    }
    return values.get(code);
  }

  long time() {
    return in.fixedLong();
  }

  byte[] bytes() {
    return in.bytes();
  }

  public <T> Optional<T> optional(Supplier<T> read) {
    return flag() ? Optional.of(read.get()) : Optional.empty();
  }

  public <T> List<T> all(Supplier<T> read) {
    List<T> values = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      values.add(read.get());
    }
    return values;
  }

  private <K, V> Map<K, V> map(Supplier<K> key, Supplier<V> value) {
    Map<K, V> map = new LinkedHashMap<>();
    for (int left = in.count(); left > 0; left--) {
      map.put(key.get(), value.get());
    }
    return map;
  }

  public NodeId node() {
    int number = upTo(nodes.size());
    if (number > 0) {
      return nodes.get(number - 1);
    }
    NodeId node = new NodeId(in.text(), in.text());
    nodes.add(node);
    return node;
  }

  Address address() {
    return new Address(in.text(), upTo(Integer.MAX_VALUE));
  }

  ClusterIdentity identity() {
    return new ClusterIdentity(number(), node());
  }

  private ProtocolVersions versions() {
    return new ProtocolVersions(upTo(Integer.MAX_VALUE), upTo(Integer.MAX_VALUE));
  }

  // --- reports, commands and tables

  NodeReport report() {
    return new NodeReport(
        new NodeCapabilities(
            versions(),
            address(),
            upTo(MOST_WEIGHT),
            new HashSet<>(all(in::text)),
            map(in::text, () -> new NodeCapabilities.Type(in.text(), flag())),
            Duration.ofNanos(number())),
        oneOf(PHASES),
        new HashSet<>(all(() -> new HandoffReceipt(node(), number()))),
        map(in::text, this::number),
        map(this::node, () -> flag() ? SuspicionReason.REFUSED : SuspicionReason.SILENT),
        flag(),
        flag(),
        flag(),
        number(),
        false);
  }

  /// {@return a report with what [AgreementEncoder#extension] has written behind it}
  NodeReport withExtension(NodeReport report) {
    if (in.remaining() == 0) {
      return report;
    }
    Set<HandoffReceipt> receipts = new HashSet<>(report.receipts());
    receipts.addAll(
        all(() -> new HandoffReceipt(node(), number(), new HashSet<>(all(() -> (int) number())))));
    return report.with(receipts).withDrains(flag());
  }

  /// {@return a renewal at the end of a frame}
  TableCommand.Renew lastRenewal() {
    return new TableCommand.Renew(node(), number(), number(), withExtension(report()));
  }

  TableCommand.Renew renewal() {
    return new TableCommand.Renew(node(), number(), number(), report());
  }

  public TableCommand command() {
    int kind = kind();
    return switch (kind) {
      case 1 -> renewal();
      case 2 -> new TableCommand.Revoke(node(), number(), number());
      case 3 -> new TableCommand.Replace(view());
      case 4 -> new TableCommand.Forget(node(), number());
      default -> throw unknown("command", kind);
    };
  }

  public MembershipTable table() {
    return new MembershipTable(
        view(), map(this::node, () -> new MemberRow(number(), number(), number(), report())));
  }

  // --- views

  View view() {
    ClusterIdentity identity = identity();
    long number = number();
    List<NodeId> voters = all(this::node);
    List<AgreedMember> members = all(this::member);
    int shards = upTo(MOST_SHARDS);
    if (shards == 0) {
      throw new MalformedException("A view has no shards");
    }
    Map<String, ShardAllocation> types = new HashMap<>();
    map(() -> allocation(shards), () -> all(in::text))
        .forEach((allocation, names) -> names.forEach(name -> types.put(name, allocation)));
    Map<String, LeaseGrant> leases =
        map(in::text, () -> new LeaseGrant(node(), number(), number()));
    return new View(identity, number, voters, members, shards, types, leases, number());
  }

  private AgreedMember member() {
    return new AgreedMember(
        node(),
        versions(),
        address(),
        upTo(MOST_WEIGHT),
        new HashSet<>(all(in::text)),
        number(),
        flag(),
        number());
  }

  private ShardAllocation allocation(int shards) {
    String role = in.text();
    List<NodeId> hosts = all(this::node);
    Map<Integer, ShardMove> moves = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      ShardMove move = new ShardMove(node(), optional(this::node), number());
      int shard = 0;
      for (int more = in.count(); more > 0; more--) {
        shard += upTo(shards - 1 - shard);
        moves.put(shard, move);
      }
    }
    return new ShardAllocation(role, hosts, moves);
  }
}

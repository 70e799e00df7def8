package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import dev.talma.codec.format.types.ByteOutput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Writes views, reports and commands as bytes. [AgreementDecoder] reads the fields in the same
/// order. The name of each node occurs only once; where the node occurs again, a number stands for
/// it.
///
/// PostgreSQL keeps views and reports in this format, so a change needs a new [ViewAndReportCodec].
public final class AgreementEncoder {
  private static final int LIMIT = 16 << 20;

  private final ByteOutput out = new ByteOutput(LIMIT);
  private final Map<NodeId, Integer> numbers = new HashMap<>();

  public byte[] toBytes() {
    return out.toBytes();
  }

  // --- small parts

  public AgreementEncoder kind(int kind) {
    out.u8(kind);
    return this;
  }

  public AgreementEncoder flag(boolean value) {
    return kind(value ? 1 : 0);
  }

  public AgreementEncoder number(long value) {
    out.varlong(value);
    return this;
  }

  AgreementEncoder time(long value) {
    out.fixed(value);
    return this;
  }

  AgreementEncoder text(String value) {
    out.text(value);
    return this;
  }

  AgreementEncoder bytes(byte[] value) {
    out.bytes(value);
    return this;
  }

  public <T> AgreementEncoder optional(Optional<T> value, Consumer<T> write) {
    flag(value.isPresent());
    value.ifPresent(write);
    return this;
  }

  public <T> AgreementEncoder all(Collection<? extends T> values, Consumer<T> write) {
    out.varint(values.size());
    values.forEach(write);
    return this;
  }

  private <K, V> AgreementEncoder map(Map<K, V> map, Consumer<K> key, Consumer<V> value) {
    out.varint(map.size());
    map.forEach((one, other) -> {
      key.accept(one);
      value.accept(other);
    });
    return this;
  }

  public AgreementEncoder node(NodeId node) {
    Integer number = numbers.putIfAbsent(node, numbers.size() + 1);
    return number == null ? number(0).text(node.name()).text(node.incarnation()) : number(number);
  }

  AgreementEncoder address(Address address) {
    return text(address.host()).number(address.port());
  }

  AgreementEncoder identity(ClusterIdentity identity) {
    return number(identity.founded()).node(identity.founder());
  }

  private AgreementEncoder versions(ProtocolVersions versions) {
    return number(versions.oldest()).number(versions.newest());
  }

  // --- reports, commands and tables

  AgreementEncoder report(NodeReport report) {
    NodeCapabilities capabilities = report.capabilities();
    return versions(capabilities.versions())
        .address(capabilities.address())
        .number(capabilities.weight())
        .all(capabilities.roles(), this::text)
        .map(capabilities.types(), this::text, type -> text(type.role()).flag(type.isFenced()))
        .number(capabilities.lease().toNanos())
        .kind(AgreementDecoder.PHASES.indexOf(report.phase()))
        .all(
            report.receipts().stream().filter(HandoffReceipt::isComplete).toList(),
            (HandoffReceipt each) -> node(each.from()).number(each.since()))
        .map(report.leases(), this::text, this::number)
        .map(report.suspects(), this::node, why -> flag(why == SuspicionReason.REFUSED))
        .flag(report.isMember())
        .flag(report.isSeed())
        .flag(report.storeFails())
        .number(report.lastToken());
  }

  AgreementEncoder renewal(TableCommand.Renew renew) {
    return node(renew.node()).number(renew.beat()).number(renew.follows()).report(renew.report());
  }

  public AgreementEncoder command(TableCommand command) {
    return switch (command) {
      case TableCommand.Renew renew -> kind(1).renewal(renew);
      case TableCommand.Revoke(NodeId node, long beat, long since) ->
          kind(2).node(node).number(beat).number(since);
      case TableCommand.Replace(View next) -> kind(3).view(next);
      case TableCommand.Forget(NodeId node, long beat) -> kind(4).node(node).number(beat);
    };
  }

  public AgreementEncoder table(MembershipTable table) {
    return view(table.view())
        .map(
            table.rows(),
            this::node,
            row ->
                number(row.beat())
                    .number(row.follows())
                    .number(row.revoked())
                    .report(row.report()));
  }

  // --- views

  /// Writes equal allocations only once.
  AgreementEncoder view(View view) {
    Map<ShardAllocation, List<String>> types = new HashMap<>();
    view.types()
        .forEach((type, where) -> types.computeIfAbsent(where, _ -> new ArrayList<>()).add(type));
    return identity(view.identity())
        .number(view.number())
        .all(view.voters(), this::node)
        .all(view.members(), this::member)
        .number(view.shards())
        .map(types, this::allocation, names -> all(names, this::text))
        .map(
            view.leases(),
            this::text,
            grant -> node(grant.holder()).number(grant.ticket()).number(grant.token()))
        .number(view.lastToken());
  }

  private void member(AgreedMember member) {
    node(member.id())
        .versions(member.versions())
        .address(member.address())
        .number(member.weight())
        .all(member.roles(), this::text)
        .number(member.since())
        .flag(member.leaving())
        .number(member.suspected());
  }

  /// Writes each move once, with all its shards.
  private void allocation(ShardAllocation allocation) {
    Map<ShardMove, List<Integer>> shards = new HashMap<>();
    new TreeMap<>(allocation.moves())
        .forEach((shard, move) -> shards.computeIfAbsent(move, _ -> new ArrayList<>()).add(shard));
    text(allocation.role())
        .all(allocation.hosts(), this::node)
        .map(
            shards,
            move -> node(move.owner()).optional(move.from(), this::node).number(move.since()),
            this::differences);
  }

  /// Writes for each shard only the difference from the shard before, which is a small number.
  private void differences(List<Integer> shards) {
    out.varint(shards.size());
    int last = 0;
    for (int shard : shards) {
      number(shard - last);
      last = shard;
    }
  }

  /// Writes the optional parts of a report, if it has any: the
  /// [receipts with missing shards][HandoffReceipt#missing()], and whether the node drains. They
  /// come last in a frame or a row, where the last release expects them, too. A Raft group does not
  /// replicate them, because only its leader plans, and each renewal repeats them.
  AgreementEncoder extension(NodeReport report) {
    List<HandoffReceipt> partly =
        report.receipts().stream().filter(it -> !it.isComplete()).toList();
    return partly.isEmpty() && !report.drains()
        ? this
        : all(
                partly,
                (HandoffReceipt each) ->
                    node(each.from())
                        .number(each.since())
                        .all(each.missing(), (Integer shard) -> number(shard)))
            .flag(report.drains());
  }
}

package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Versions;
import dev.talma.codec.format.Input;
import dev.talma.codec.format.MalformedException;
import dev.talma.codec.format.Output;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Converts the messages of an [Agreement] to bytes and back. The first byte is the kind of the
/// message. The fields follow in the order in which this class writes them. Both nodes use the same
/// version of the protocol, so a new version can change the whole format.
public final class MessageFormat {
  /// The phases of a node. The index of a phase is its code on the wire, which must never change.
  private static final List<Report.Phase> PHASES =
      List.of(Report.Phase.STAYS, Report.Phase.LEAVES, Report.Phase.HAS_LEFT);

  private static final int LIMIT = 16 << 20;
  private static final int MOST_SHARDS = 1 << 16;

  private static final int RENEW = 1;
  private static final int RENEWED = 2;
  private static final int PREPARE = 3;
  private static final int PROMISE = 4;
  private static final int ACCEPT = 5;
  private static final int ACCEPTED = 6;
  private static final int REFUSED = 7;
  private static final int DECIDED = 8;

  /// From this version on, a message contains the name of each node only once. Where the same node
  /// occurs again, the message contains only a number for the node.
  private static final int NUMBERS_NODES = 2;

  private final int version;

  /// The nodes that were written so far, and their numbers.
  private final Map<NodeId, Integer> numbers = new HashMap<>();

  /// The nodes that were read so far. The first node has the number 1.
  private final List<NodeId> nodes = new ArrayList<>();

  private MessageFormat(int version) {
    this.version = version;
  }

  /// {@return the bytes of a message}
  ///
  /// @param message the message
  /// @param version the version of the protocol
  public static byte[] bytes(Message message, int version) {
    return new MessageFormat(version).bytes(message);
  }

  private byte[] bytes(Message message) {
    Output out = new Output(LIMIT);
    switch (message) {
      case Message.Renew(long time, Report report, Optional<Message.Known> known) -> {
        out.u8(RENEW);
        out.fixed(time);
        report(report, out);
        optional(known, this::known, out);
      }
      case Message.Renewed(long time, boolean granted, Set<NodeId> silent, var known) -> {
        out.u8(RENEWED);
        out.fixed(time);
        flag(granted, out);
        all(silent, this::node, out);
        optional(known, this::known, out);
      }
      case Message.Prepare(Ballot ballot, View base, Set<NodeId> silent) -> {
        out.u8(PREPARE);
        ballot(ballot, out);
        view(base, out);
        all(silent, this::node, out);
      }
      case Message.Promise(Ballot ballot, long number, Optional<Vote> vote, Set<NodeId> silent) -> {
        out.u8(PROMISE);
        ballot(ballot, out);
        out.varlong(number);
        optional(vote, this::vote, out);
        all(silent, this::node, out);
      }
      case Message.Accept(Ballot ballot, View next) -> {
        out.u8(ACCEPT);
        ballot(ballot, out);
        view(next, out);
      }
      case Message.Accepted(Ballot ballot) -> {
        out.u8(ACCEPTED);
        ballot(ballot, out);
      }
      case Message.Refused(Ballot ballot, Ballot later) -> {
        out.u8(REFUSED);
        ballot(ballot, out);
        ballot(later, out);
      }
      case Message.Decided(View view, boolean alive) -> {
        out.u8(DECIDED);
        view(view, out);
        flag(alive, out);
      }
    }
    return out.toBytes();
  }

  /// {@return the message that some bytes contain}
  ///
  /// @param bytes the bytes
  /// @param version the version of the protocol
  /// @throws MalformedException if the bytes are malformed
  public static Message read(byte[] bytes, int version) {
    return new MessageFormat(version).read(Input.of(bytes));
  }

  private Message read(Input in) {
    int kind = in.u8();
    try {
      return switch (kind) {
        case RENEW -> new Message.Renew(in.fixedLong(), report(in), optional(this::known, in));
        case RENEWED ->
            new Message.Renewed(in.fixedLong(), flag(in), nodes(in), optional(this::known, in));
        case PREPARE -> new Message.Prepare(ballot(in), view(in), nodes(in));
        case PROMISE ->
            new Message.Promise(ballot(in), in.varlong(), optional(this::vote, in), nodes(in));
        case ACCEPT -> new Message.Accept(ballot(in), view(in));
        case ACCEPTED -> new Message.Accepted(ballot(in));
        case REFUSED -> new Message.Refused(ballot(in), ballot(in));
        case DECIDED -> new Message.Decided(view(in), flag(in));
        default -> throw new MalformedException("Unknown kind of message about views: " + kind);
      };
    } catch (IllegalArgumentException e) {
      throw new MalformedException(String.valueOf(e.getMessage()));
    }
  }

  // --- small parts

  private void flag(boolean value, Output out) {
    out.u8(value ? 1 : 0);
  }

  private boolean flag(Input in) {
    return in.u8() != 0;
  }

  private <T> void optional(Optional<T> value, BiConsumer<T, Output> write, Output out) {
    flag(value.isPresent(), out);
    value.ifPresent(each -> write.accept(each, out));
  }

  private <T> Optional<T> optional(Function<Input, T> read, Input in) {
    return flag(in) ? Optional.of(read.apply(in)) : Optional.empty();
  }

  private <T> void all(Collection<? extends T> values, BiConsumer<T, Output> write, Output out) {
    out.varint(values.size());
    values.forEach(each -> write.accept(each, out));
  }

  private <T> List<T> all(Function<Input, T> read, Input in) {
    List<T> values = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      values.add(read.apply(in));
    }
    return values;
  }

  private Set<NodeId> nodes(Input in) {
    return new HashSet<>(all(this::node, in));
  }

  private void node(NodeId node, Output out) {
    if (version >= NUMBERS_NODES) {
      Integer number = numbers.putIfAbsent(node, numbers.size() + 1);
      out.varint(number == null ? 0 : number);
      if (number != null) {
        return;
      }
    }
    out.text(node.name());
    out.text(node.incarnation());
  }

  private NodeId node(Input in) {
    int number = version >= NUMBERS_NODES ? in.varint() : 0;
    if (number < 0 || number > nodes.size()) {
      throw new MalformedException("A message about views has no node " + number);
    }
    if (number > 0) {
      return nodes.get(number - 1);
    }
    NodeId node = new NodeId(in.text(), in.text());
    nodes.add(node);
    return node;
  }

  private void texts(Map<String, String> texts, Output out) {
    out.varint(texts.size());
    new TreeMap<>(texts)
        .forEach(
            (key, value) -> {
              out.text(key);
              out.text(value);
            });
  }

  private Map<String, String> texts(Input in) {
    Map<String, String> texts = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      texts.put(in.text(), in.text());
    }
    return texts;
  }

  private void address(Address address, Output out) {
    out.text(address.host());
    out.varint(address.port());
  }

  private Address address(Input in) {
    return new Address(in.text(), in.varint());
  }

  private void origin(Origin origin, Output out) {
    out.varlong(origin.founded());
    node(origin.founder(), out);
  }

  private Origin origin(Input in) {
    return new Origin(in.varlong(), node(in));
  }

  private void known(Message.Known known, Output out) {
    origin(known.origin(), out);
    out.varlong(known.number());
  }

  private Message.Known known(Input in) {
    return new Message.Known(origin(in), in.varlong());
  }

  private void ballot(Ballot ballot, Output out) {
    out.varlong(ballot.round());
    node(ballot.proposer(), out);
  }

  private Ballot ballot(Input in) {
    return new Ballot(in.varlong(), node(in));
  }

  private void vote(Vote vote, Output out) {
    ballot(vote.ballot(), out);
    view(vote.next(), out);
  }

  private Vote vote(Input in) {
    return new Vote(ballot(in), view(in));
  }

  private void versions(Versions versions, Output out) {
    out.varint(versions.oldest());
    out.varint(versions.newest());
  }

  private Versions versions(Input in) {
    return new Versions(in.varint(), in.varint());
  }

  // --- reports

  private void report(Report report, Output out) {
    versions(report.versions(), out);
    address(report.address(), out);
    out.varint(report.weight());
    all(new TreeSet<>(report.roles()), (role, to) -> to.text(role), out);
    texts(report.types(), out);
    out.u8(PHASES.indexOf(report.phase()));
    all(
        report.arrived(),
        (each, to) -> {
          node(each.from(), to);
          to.varlong(each.since());
        },
        out);
    out.varint(report.leases().size());
    report
        .leases()
        .forEach(
            (name, ticket) -> {
              out.text(name);
              out.varlong(ticket);
            });
  }

  private Report report(Input in) {
    Versions versions = versions(in);
    Address address = address(in);
    int weight = in.varint();
    Set<String> roles = new HashSet<>(all(Input::text, in));
    Map<String, String> types = texts(in);
    int phase = in.u8();
    if (phase >= PHASES.size()) {
      throw new MalformedException("Unknown phase of a node: " + phase);
    }
    Set<Arrived> arrived = new HashSet<>(all(from -> new Arrived(node(from), from.varlong()), in));
    Map<String, Long> leases = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      leases.put(in.text(), in.varlong());
    }
    return new Report(versions, address, weight, roles, types, PHASES.get(phase), arrived, leases);
  }

  // --- views

  private void view(View view, Output out) {
    origin(view.origin(), out);
    out.varlong(view.number());
    all(view.voters(), this::node, out);
    all(view.members(), this::member, out);
    out.varint(view.shards());
    out.varint(view.types().size());
    new TreeMap<>(view.types())
        .forEach(
            (type, group) -> {
              out.text(type);
              group(group, out);
            });
    out.varint(view.moves().size());
    view.moves()
        .forEach(
            (group, moves) -> {
              group(group, out);
              moves(moves, out);
            });
    out.varint(view.leases().size());
    view.leases()
        .forEach(
            (name, grant) -> {
              out.text(name);
              node(grant.holder(), out);
              out.varlong(grant.ticket());
              out.varlong(grant.token());
            });
    out.varlong(view.lastToken());
  }

  private View view(Input in) {
    Origin origin = origin(in);
    long number = in.varlong();
    List<NodeId> voters = all(this::node, in);
    List<AgreedMember> members = all(this::member, in);
    int shards = in.varint();
    if (shards < 1 || shards > MOST_SHARDS) {
      throw new MalformedException("A view has " + shards + " shards");
    }
    Map<String, Group> types = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      types.put(in.text(), group(in));
    }
    Map<Group, Map<Integer, Move>> moves = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      moves.put(group(in), moves(in, shards));
    }
    Map<String, Grant> leases = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      leases.put(in.text(), new Grant(node(in), in.varlong(), in.varlong()));
    }
    return new View(origin, number, voters, members, shards, types, moves, leases, in.varlong());
  }

  private void member(AgreedMember member, Output out) {
    node(member.id(), out);
    versions(member.versions(), out);
    address(member.address(), out);
    out.varint(member.weight());
    all(new TreeSet<>(member.roles()), (role, to) -> to.text(role), out);
    out.varlong(member.since());
    flag(member.leaving(), out);
  }

  private AgreedMember member(Input in) {
    return new AgreedMember(
        node(in),
        versions(in),
        address(in),
        in.varint(),
        new HashSet<>(all(Input::text, in)),
        in.varlong(),
        flag(in));
  }

  private void group(Group group, Output out) {
    out.text(group.role());
    out.text(group.type());
  }

  private Group group(Input in) {
    return new Group(in.text(), in.text());
  }

  /// Writes each move once, with all its shards. For each shard, this method writes only the
  /// difference from the shard before, which is a small number.
  private void moves(Map<Integer, Move> moves, Output out) {
    Map<Move, List<Integer>> shards = new HashMap<>();
    new TreeMap<>(moves)
        .forEach((shard, move) -> shards.computeIfAbsent(move, _ -> new ArrayList<>()).add(shard));
    out.varint(shards.size());
    shards.forEach(
        (move, all) -> {
          node(move.owner(), out);
          optional(move.from(), this::node, out);
          out.varlong(move.since());
          out.varint(all.size());
          int last = 0;
          for (int shard : all) {
            out.varint(shard - last);
            last = shard;
          }
        });
  }

  private Map<Integer, Move> moves(Input in, int shards) {
    Map<Integer, Move> moves = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      Move move = new Move(node(in), optional(this::node, in), in.varlong());
      int shard = 0;
      for (int more = in.count(); more > 0; more--) {
        shard += in.varint();
        if (shard < 0 || shard >= shards) {
          throw new MalformedException("There is no shard " + shard);
        }
        moves.put(shard, move);
      }
    }
    return moves;
  }
}

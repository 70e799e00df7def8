package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Votes for views, and renews the leases of members.
///
/// *One view for each number.* The votes follow Paxos (L. Lamport, "The Part-Time Parliament",
/// 1998), with one instance for each view. The voters of a view decide the next view.
///
/// *No member is removed before its lease has ended.* A member may run named actors only while its
/// lease is valid, and only a majority of the voters can renew it. A voter does not vote for the
/// removal of a member until the length of a lease has passed since this voter last renewed the
/// lease of that member. After this vote, the voter does not renew the lease any more. Two
/// majorities always have a voter in common. So the lease has ended when the removal is decided.
/// Two rules keep this true when the voters change:
///
/// - A voter that has voted for a view with other voters renews no leases until it knows the
///   decision.
/// - When a voter learns that the voters have changed, it treats all leases as just renewed.
///
/// *Threading*: only one thread at a time may call the methods.
public final class Voter {
  private final NodeId self;
  private final long lease;
  private Optional<View> view = Optional.empty();
  private Ballot promised = Ballot.NONE;
  private Optional<Vote> vote = Optional.empty();

  /// For each member: when this voter last renewed its lease.
  private final Map<NodeId, Long> renewed = new HashMap<>();

  /// For each member: when it last asked this voter to renew its lease.
  private final Map<NodeId, Long> asked = new HashMap<>();

  /// The members that an attempt wants to remove although their leases have not ended. For each
  /// member, the value is the time until which this voter does not renew the lease. Another voter
  /// may already have voted for the removal. So the removal must succeed when the lease has ended.
  private final Map<NodeId, Long> refused = new HashMap<>();

  /// The members that have said that they run no named actors any more.
  private final Set<NodeId> left = new HashSet<>();

  /// Creates a voter without a view.
  ///
  /// @param self the identity of the voter
  /// @param lease the length of a lease, in nanoseconds
  public Voter(NodeId self, long lease) {
    this.self = Objects.requireNonNull(self, "self");
    this.lease = lease;
  }

  /// {@return the newest view that this voter knows; empty if it knows none}
  public Optional<View> view() {
    return view;
  }

  /// Replaces the view.
  ///
  /// @param next the new view
  /// @param now the present time, in nanoseconds
  void follow(View next, long now) {
    boolean others =
        view.filter(
                former ->
                    former.origin().equals(next.origin()) && former.voters().equals(next.voters()))
            .isEmpty();
    if (others) {
      renewed.clear();
      asked.clear();
    }
    if (view.filter(former -> former.origin().equals(next.origin())).isEmpty()) {
      promised = Ballot.NONE;
    }
    view = Optional.of(next);
    vote = Optional.empty();
    refused.clear();
    Set<NodeId> members = new HashSet<>();
    for (AgreedMember member : next.members()) {
      members.add(member.id());
      renewed.putIfAbsent(member.id(), now);
    }
    renewed.keySet().retainAll(members);
    asked.keySet().retainAll(members);
    left.retainAll(members);
  }

  /// Marks a member as ended, so that it can be removed at once. The caller must know for certain
  /// that the node runs no more.
  ///
  /// @param member the node
  public void ended(NodeId member) {
    left.add(member);
  }

  /// Called after this process has stood still for a while. The members may have sent requests that
  /// this voter has not handled yet. So this voter must not regard the members as silent.
  ///
  /// @param now the present time, in nanoseconds
  void stoodStill(long now) {
    renewed.keySet().forEach(member -> asked.put(member, now));
  }

  /// {@return the answers of the only voter of a cluster} This voter is no member. Its vote is the
  /// decision, so it follows each view for which it votes. Until the first view is decided, this
  /// voter votes for the view of every node that creates a cluster, because such a node can give up
  /// before it gets the answer.
  ///
  /// @param from the sender
  /// @param message the message
  /// @param now the present time, in nanoseconds
  public List<Message> decide(NodeId from, Message message, long now) {
    if (view.filter(known -> known.number() > 0).isEmpty()) {
      switch (message) {
        case Message.Prepare prepare -> follow(prepare.base(), now);
        case Message.Accept(_, View next) ->
            follow(View.founding(next.origin(), next.voters(), next.shards()), now);
        default -> {}
      }
    }
    List<Message> answers = answer(from, message, now);
    vote.ifPresent(decided -> follow(decided.next(), now));
    return answers.stream()
        .map(
            each ->
                each instanceof Message.Decided(View known, _)
                    ? new Message.Decided(known, true) // so that nodes without a cluster follow it
                    : each)
        .toList();
  }

  /// {@return whether this voter has voted for a view, and does not know the decision yet}
  boolean hasVoted() {
    return vote.isPresent();
  }

  /// {@return the answers to a message}
  ///
  /// @param from the sender
  /// @param message a message to a voter; other messages have no effect
  /// @param now the present time, in nanoseconds
  public List<Message> answer(NodeId from, Message message, long now) {
    return switch (message) {
      case Message.Renew renew -> renew(from, renew, now);
      case Message.Prepare(Ballot ballot, View base, Set<NodeId> silent) ->
          isPresent(base) ? List.of(promise(ballot, silent, now)) : decided();
      case Message.Accept(Ballot ballot, View next) ->
          isNext(next) ? List.of(accept(ballot, next, now)) : decided();
      default -> List.of();
    };
  }

  private boolean isPresent(View base) {
    return view.filter(
            known -> known.number() == base.number() && known.origin().equals(base.origin()))
        .isPresent();
  }

  private boolean isNext(View next) {
    return view.filter(
            known -> known.number() + 1 == next.number() && known.origin().equals(next.origin()))
        .isPresent();
  }

  private List<Message> decided() {
    return view.filter(known -> known.number() > 0)
        .map(known -> List.<Message>of(new Message.Decided(known, false)))
        .orElse(List.of());
  }

  // --- leases

  private List<Message> renew(NodeId from, Message.Renew renew, long now) {
    if (renew.report().phase() == Report.Phase.HAS_LEFT) {
      left.add(from);
    }
    boolean follows =
        renew.known().map(Message.Known::origin).equals(view.map(View::origin)) && view.isPresent();
    boolean granted = follows && renews(from, renew.known().orElseThrow().number(), now);
    if (granted) {
      renewed.put(from, now);
    }
    if (follows) {
      asked.put(from, now);
    }
    List<Message> answers = new ArrayList<>();
    answers.add(
        new Message.Renewed(renew.time(), granted, silent(now), view.map(Message.Known::of)));
    if (view.isPresent() && isBehind(renew.known(), view.get())) {
      answers.addAll(decided());
    }
    return answers;
  }

  private static boolean isBehind(Optional<Message.Known> known, View view) {
    return known
        .filter(each -> each.origin().equals(view.origin()) && each.number() >= view.number())
        .isEmpty();
  }

  /// Returns whether a member gets a lease. If the member was removed and has joined again, it
  /// first has to follow the view with which it has joined. Otherwise, it would go on with its
  /// former actors.
  ///
  /// @param number the number of the view that the member follows
  private boolean renews(NodeId member, long number, long now) {
    return view.isPresent()
        && view.get().voters().contains(self)
        && view.get().find(member).filter(each -> each.since() <= number).isPresent()
        && !left.contains(member)
        && now - refused.getOrDefault(member, now) >= 0
        && vote.filter(each -> removes(each.next(), member)).isEmpty();
  }

  private boolean removes(View next, NodeId member) {
    return !next.keeps(view.orElseThrow(), member)
        || !next.voters().equals(view.orElseThrow().voters());
  }

  /// {@return the members that have not renewed their lease with this voter in time}
  ///
  /// @param now the present time, in nanoseconds
  Set<NodeId> silent(long now) {
    Set<NodeId> silent = new HashSet<>();
    if (view.filter(known -> known.voters().contains(self)).isEmpty()) {
      return silent; // the members do not renew their leases here
    }
    for (var each : renewed.entrySet()) {
      long last = Math.max(each.getValue(), asked.getOrDefault(each.getKey(), each.getValue()));
      if (left.contains(each.getKey()) || now - last >= lease) {
        silent.add(each.getKey());
      }
    }
    return silent;
  }

  // --- votes

  private Message promise(Ballot ballot, Set<NodeId> silent, long now) {
    if (ballot.compareTo(promised) < 0) {
      return new Message.Refused(ballot, promised);
    }
    promised = ballot;
    Set<NodeId> also = silent(now);
    also.retainAll(silent);
    return new Message.Promise(ballot, view.orElseThrow().number(), vote, also);
  }

  private Message accept(Ballot ballot, View next, long now) {
    if (ballot.compareTo(promised) < 0) {
      return new Message.Refused(ballot, promised);
    }
    promised = ballot;
    boolean valid = false;
    View present = view.orElseThrow();
    for (AgreedMember member : present.members()) {
      NodeId id = member.id();
      if (!next.keeps(present, id)
          && !left.contains(id)
          && now - renewed.getOrDefault(id, now) < lease) {
        refused.put(id, now + 2 * lease);
        valid = true;
      }
    }
    if (valid) {
      return new Message.Refused(ballot, ballot);
    }
    vote = Optional.of(new Vote(ballot, next));
    return new Message.Accepted(ballot);
  }
}

package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// What each [Agreement] knows about its own node: its report, the view that it follows, and its
/// lease.
public final class LocalMemberState {
  /// For a member, its lease ends an eighth earlier than for the [ViewPlanner]. So the clocks of
  /// the nodes may run at slightly different speeds.
  private static final int MARGIN = 8;

  private final NodeId self;
  private final long lease;
  private final Agreement.Port port;
  private NodeReport report;
  private Optional<View> view = Optional.empty();
  private long beat;
  private long validUntil;

  /// When this node asked for the last renewal that the engine has stored.
  private long storedAt;

  public LocalMemberState(
      NodeId self,
      NodeReport report,
      AgreementSettings agreementSettings,
      Agreement.Port port,
      long now) {
    this.self = self;
    this.report = report;
    this.lease = agreementSettings.lease().toNanos();
    this.port = port;
    this.validUntil = now;
    this.storedAt = now - lease;
  }

  public NodeReport report() {
    return report;
  }

  /// {@return whether the report has changed}
  public boolean updateReport(UnaryOperator<NodeReport> change) {
    NodeReport former = report;
    report = change.apply(former);
    return !report.equals(former);
  }

  /// {@return the next renewal}
  ///
  /// @param identity the cluster that gets the renewal; empty for the cluster of the present view
  public TableCommand.Renew renewal(Optional<ClusterIdentity> identity) {
    long number =
        view.filter(known -> identity.orElse(known.identity()).equals(known.identity()))
            .map(View::number)
            .orElse(0L);
    // A move of another cluster can have the same number as a move of the former cluster.
    NodeReport said =
        number == 0 ? report.with(Set.of()).withMember(false).withLastToken(lastToken()) : report;
    return new TableCommand.Renew(self, ++beat, number, said);
  }

  /// A cluster that has granted no lease has no token that a merge must exceed.
  private long lastToken() {
    return Math.max(
        report.lastToken(),
        view.filter(it -> it.lastToken() > it.identity().founded())
            .map(View::lastToken)
            .orElse(0L));
  }

  public Optional<View> view() {
    return view;
  }

  public boolean isMember() {
    return view.filter(known -> known.contains(self)).isPresent();
  }

  /// Returns whether this node is a member with a valid lease.
  public boolean hasLease(long now) {
    return isMember() && validUntil - now > 0;
  }

  /// {@return how long ago this node asked for the last renewal that the engine has stored}
  public long sinceStored(long now) {
    return now - storedAt;
  }

  /// Follows a view, unless this node has followed the same view or a later one.
  ///
  /// @return whether the view is new
  public boolean follow(View next, long now) {
    boolean isSameCluster =
        view.filter(known -> known.identity().equals(next.identity())).isPresent();
    if (next.number() <= (isSameCluster ? view.orElseThrow().number() : 0)) {
      return false;
    }
    if (view.isPresent() && !isSameCluster) {
      endLease(now);
      report = report.with(Set.of()).withLastToken(lastToken());
    }
    view = Optional.of(next);
    report = report.withMember(next.contains(self));
    port.onViewChanged(next);
    return true;
  }

  /// Called when the engine has stored a renewal. Before this call, this node has to follow the
  /// view of the answer. Otherwise a node that was removed, and has joined again, would go on with
  /// its former actors.
  ///
  /// @param asked when this node made the renewal
  /// @param granted whether the engine has renewed the lease
  public void onRenewalStored(long asked, boolean granted) {
    if (asked - storedAt > 0) {
      storedAt = asked;
    }
    long until = asked + lease - lease / MARGIN;
    if (granted && until - validUntil > 0) {
      validUntil = until;
      port.onLeaseExpiryChanged(until);
    }
  }

  /// Tells the members of a new view. Call this method before [#follow], which ends the sessions
  /// with removed members.
  public void announce(View next) {
    Stream.concat(view.stream(), Stream.of(next))
        .flatMap(each -> each.members().stream())
        .map(AgreedMember::id)
        .distinct()
        .filter(id -> !id.equals(self))
        .forEach(id -> port.send(id, new AgreementMessage.Decided(next)));
  }

  /// Answers a node that looks for a running cluster.
  public void onHello(NodeId from, AgreementMessage.Hello hello, long now) {
    if (hasLease(now)) {
      View present = view.orElseThrow();
      boolean isKnown =
          hello
              .foundingStatus()
              .known()
              .filter(
                  k -> k.identity().equals(present.identity()) && k.number() >= present.number())
              .isPresent();
      port.send(
          from,
          new AgreementMessage.Alive(hello.time(), present.identity(), view.filter(_ -> !isKnown)));
    }
  }

  /// Ends the lease now.
  public void endLease(long now) {
    validUntil = now;
    port.onLeaseExpiryChanged(now);
  }
}

package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.ViewStore;
import dev.talma.cluster.internal.postgres.LostCommitDetector;
import dev.talma.cluster.internal.postgres.PostgresViewStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// The backend, or *engine*, in which a node keeps the view of its cluster.
///
/// @param agreementSettings the settings of the agreement
/// @param store the store that this node calls; empty if it has only seeds
public record MembershipBackend(AgreementSettings agreementSettings, Optional<ViewStore> store) {
  /// Seeds create a cluster only after this many rejoin intervals. Before that, the members of a
  /// running cluster can connect with them.
  private static final int LISTENING = 4;

  private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(5);

  /// {@return the engine that some settings choose}
  ///
  /// @param memory the engine of a development cluster; null for other clusters
  /// @param onLoss gets a sentence when the database has lost commits
  /// @throws IllegalArgumentException if a client could never find a cluster
  public static MembershipBackend of(
      ClusterSettings settings,
      NodeId self,
      @Nullable MemoryViewStore memory,
      Consumer<String> onLoss) {
    Timing timing = settings.timing();
    AgreementSettings agreementSettings =
        new AgreementSettings(
            timing.lease(),
            timing.rejoinInterval().multipliedBy(LISTENING),
            AgreementSettings.SHARDS,
            settings.hasFastFailover());
    Optional<ViewStore> store =
        settings
            .postgres()
            .<ViewStore>map(source -> postgres(source, settings, self, onLoss))
            .or(() -> Optional.ofNullable(memory));
    if (settings.isClient() && store.isEmpty() && settings.seeds().isEmpty()) {
      throw new IllegalArgumentException(
          "The client %s cannot find a cluster. Give it withSeeds(…) or withPostgres(…)"
              .formatted(settings.node()));
    }
    return new MembershipBackend(agreementSettings, store);
  }

  private static ViewStore postgres(
      DataSource source, ClusterSettings settings, NodeId self, Consumer<String> onLoss) {
    View empty =
        View.founding(
            new ClusterIdentity(System.currentTimeMillis(), self),
            List.of(),
            AgreementSettings.SHARDS);
    long timeout =
        Math.clamp(
            settings.timing().lease().toNanos() / 2,
            SHORTEST_TIMEOUT.toNanos(),
            LONGEST_TIMEOUT.toNanos());
    return new PostgresViewStore(
        source,
        settings.clusterName(),
        empty,
        Duration.ofNanos(timeout),
        new LostCommitDetector(self, onLoss));
  }

  /// {@return what a node has to reach to renew its lease, in words}
  public String shown(View view) {
    if (store.isPresent()) {
      return "the database of its cluster";
    }
    return view.voters().isEmpty()
        ? "a member of its cluster"
        : "a majority of the nodes that vote, " + view.voters().stream().map(NodeId::name).toList();
  }
}

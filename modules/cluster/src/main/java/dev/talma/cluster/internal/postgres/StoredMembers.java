package dev.talma.cluster.internal.postgres;

import dev.talma.cluster.Address;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.ViewAndReportCodec;
import dev.talma.durable.StoreException;
import dev.talma.spi.PlainText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;

/// Reads the members of a cluster from its database, and writes nothing.
public final class StoredMembers {
  private static final String NO_SUCH_TABLE = "42P01";

  private StoredMembers() {}

  /// See [dev.talma.cluster.Cluster#addressesIn].
  public static List<Address> addresses(DataSource source, String cluster) {
    Map<String, byte[]> views = views(source);
    byte[] view = views.get(cluster);
    if (view == null) {
      throw new IllegalArgumentException(
          PlainText.of(
              "The database has no cluster with the name \"%s\". %s"
                  .formatted(
                      cluster,
                      views.isEmpty() ? "It has none at all" : "It has " + views.keySet())));
    }
    return ViewAndReportCodec.view(view).members().stream()
        .filter(member -> !member.isClient())
        .map(AgreedMember::address)
        .toList();
  }

  private static Map<String, byte[]> views(DataSource source) {
    Map<String, byte[]> views = new TreeMap<>();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select cluster, view from talma_cluster")) {
      while (row.next()) {
        views.put(row.getString(1), row.getBytes(2));
      }
    } catch (SQLException e) {
      if (!NO_SUCH_TABLE.equals(e.getSQLState())) {
        throw new StoreException("The members of the cluster cannot be read: " + e.getMessage(), e);
      }
    }
    return views;
  }
}

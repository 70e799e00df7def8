package dev.talma.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/// Warns if a URL lists several PostgreSQL servers, but does not find the new primary after each kind
/// of failure.
///
/// Since pgjdbc 42.7.11, all servers share one `connectTimeout`, so a silent first server makes the
/// second one fail, too. In random order, each attempt has a chance of one half. With
/// `connectTimeout=0`, a silent server would take about two minutes on Linux.
///
/// The check only warns. Talma does not change the URL, because the program's own SQL has to fail
/// over, too. A socket factory of Talma would compete with those of cloud databases, and the
/// driver's class loader would have to see it.
///
/// *Threading*: any thread.
final class FailoverCheck {
  private static final String PREFIX = "jdbc:postgresql://";
  private static final String ADVICE =
      "targetServerType=primary&loadBalanceHosts=true&hostRecheckSeconds=3600&connectTimeout=2&socketTimeout=20";

  private FailoverCheck() {}

  /// Checks the URL of a connection. Sends nothing to the server.
  ///
  /// @param connection has the timeout with which the data source has given it
  /// @param ofPool the options that a pool gives to the driver besides the URL
  static void warn(Connection connection, Map<String, String> ofPool) throws SQLException {
    DatabaseMetaData about = connection.getMetaData();
    String[] url = String.valueOf(about.getURL()).split("\\?", 2);
    if (!url[0].startsWith(PREFIX) || !url[0].substring(PREFIX.length()).matches("[^/]*,.*")) {
      return;
    }
    Map<String, String> options = new HashMap<>(ofPool);
    for (String option : url.length > 1 ? url[1].split("&", -1) : new String[0]) {
      String[] parts = option.split("=", 2);
      options.put(parts[0], parts.length > 1 ? parts[1] : "");
    }
    List<String> flaws =
        flaws(options, about.getDriverVersion(), connection.getNetworkTimeout() > 0);
    if (!flaws.isEmpty()) {
      // Not the options of the URL: they may contain the password.
      LoggerFactory.getLogger("dev.talma")
          .warn(
              "The URL {} cannot fail over to another of its servers in each case: {}. Give it the options {}",
              url[0],
              String.join("; ", flaws),
              ADVICE);
    }
  }

  private static List<String> flaws(
      Map<String, String> options, String driver, boolean hasTimeout) {
    List<String> flaws = new ArrayList<>();
    if (!options.getOrDefault("targetServerType", "").matches("primary|master|preferPrimary")) {
      flaws.add("without targetServerType=primary, the driver connects to a standby, too");
    }
    if (sharesConnectTimeout(driver)
        && !Boolean.parseBoolean(options.get("loadBalanceHosts"))
        && !"0".equals(options.get("connectTimeout"))) {
      flaws.add(
          "without loadBalanceHosts=true, a silent first server uses up the connectTimeout of all servers at each attempt");
    }
    if (!hasTimeout) {
      flaws.add("without socketTimeout, the login to a frozen server never ends");
    }
    return flaws;
  }

  /// Before version 42.7.11, each server had a `connectTimeout` of its own.
  private static boolean sharesConnectTimeout(String driver) {
    return !driver.matches("42\\.([0-6]\\..*|7\\.(\\d|10)(\\D.*)?)");
  }
}

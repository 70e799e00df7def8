package dev.talma.examples.practical.devices;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/// A sink in PostgreSQL. Its primary key drops a repeated reading.
final class ReadingsTable implements Sink {
  private static final String CREATE =
      """
      select pg_advisory_xact_lock(hashtext('device_readings')); -- one node at a time
      create table if not exists device_readings (
        device text, time bigint, value double precision, primary key (device, time, value))
      """;
  private static final String INSERT =
      "insert into device_readings values (?, ?, ?) on conflict do nothing";

  private final DataSource database;
  private volatile boolean exists; // the first batch creates it, so a node can start in an outage

  ReadingsTable(DataSource database) {
    this.database = database;
  }

  @Override
  public void write(List<Reading> readings) throws SQLException {
    try (var connection = database.getConnection();
        var create = connection.prepareStatement(CREATE);
        var insert = connection.prepareStatement(INSERT)) {
      connection.setAutoCommit(false);
      if (!exists) {
        create.execute();
      }
      // Ends a wait for a lock. Behind a pool, the role also needs
      // client_connection_check_interval.
      insert.setQueryTimeout(8);
      for (Reading reading : readings) {
        insert.setString(1, reading.device());
        insert.setLong(2, reading.time());
        insert.setDouble(3, reading.value());
        insert.addBatch();
      }
      insert.executeBatch();
      connection.commit();
      exists = true;
    }
  }
}

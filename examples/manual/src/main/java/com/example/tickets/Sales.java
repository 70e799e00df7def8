package com.example.tickets;

import dev.talma.store.Projection;
import java.sql.PreparedStatement;
import javax.sql.DataSource;

final class Sales {
  static Projection projection(DataSource database) {
    return Projection.sql(
        "sales",
        Show.TYPE,
        Show.Sold.class,
        database,
        (event, connection) -> {
          try (PreparedStatement insert =
              connection.prepareStatement("insert into sales values (?, ?)")) {
            insert.setString(1, event.name()); // the name of the actor
            insert.setString(2, event.value().order());
            insert.executeUpdate();
          }
        });
  }

  private Sales() {}
}

package dev.talma.store;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates the tables of a store.
final class Tables {
  /// The version of the tables that this class creates.
  private static final int VERSION = 1;

  /// The statements that create the tables. The first statement takes a lock, so that two processes
  /// do not create the tables at the same time.
  private static final String CREATE =
      """
      $lock;
      create table if not exists talma_state (
        type $name not null,
        name $name not null,
        epoch bigint not null,
        revision bigint not null,
        wake $instant,
        expires $instant,
        changed $instant not null,
        body $json,
        primary key (type, name)
      )$hot;
      create index if not exists talma_state_wake on talma_state (type, wake) where wake is not null;
      create index if not exists talma_state_expires on talma_state (expires)
        where expires is not null;
      create table if not exists talma_timer (
        type $name not null,
        name $name not null,
        key $name not null,
        due $instant not null,
        period $name,
        message $json not null,
        primary key (type, name, key)
      );
      create table if not exists talma_message (
        type $name not null,
        name $name not null,
        number bigint not null,
        target_type $name not null,
        target_name $name not null,
        sent $instant not null,
        message $json not null,
        primary key (type, name, number)
      );
      create table if not exists talma_reply (
        type $name not null,
        name $name not null,
        request $name not null,
        at $instant not null,
        reply $json,
        sender_type $name,
        sender_name $name,
        message bigint,
        primary key (type, name, request)
      );
      create index if not exists talma_reply_at on talma_reply (at) where message is null;
      create index if not exists talma_reply_message_at on talma_reply (at)
        where message is not null;
      create table if not exists talma_schema (
        type $name not null,
        number bigint not null,
        since $instant not null,
        body $json not null,
        primary key (type, number)
      );
      $epochs;
      create table if not exists talma_version (version bigint not null);
      insert into talma_version select $version where not exists (select 1 from talma_version)\
      """;

  private Tables() {}

  /// {@return the statements that create the tables}
  static String statements(Database database) {
    return Session.translated(database, CREATE.replace("$version", "" + VERSION), null);
  }

  /// Creates the tables if they do not exist.
  ///
  /// @throws IllegalStateException if a later version of Talma has created the tables
  static void prepare(Session session, Database database) throws SQLException {
    AtomicInteger version = new AtomicInteger();
    session.read("$exists", _ -> version.set(VERSION));
    if (version.get() == 0) {
      session.connection.setAutoCommit(false);
      try (Statement statement = session.connection.createStatement()) {
        for (String each : statements(database).split(";\n")) {
          statement.execute(each);
        }
      }
      session.connection.commit();
      session.connection.setAutoCommit(true);
    }
    session.read("select version from talma_version", row -> version.set(row.getInt(1)));
    if (version.get() > VERSION) {
      throw new IllegalStateException(
          "The store %s has tables of version %d, but this version of Talma knows only %d. Use a later version of Talma"
              .formatted(database.name(), version.get(), VERSION));
    }
  }
}

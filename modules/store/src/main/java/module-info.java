/// Keeps the state of durable actors in SQLite or PostgreSQL.
module dev.talma.store {
  requires transitive dev.talma;
  requires dev.talma.codec;
  requires transitive java.sql;
  requires org.slf4j;
  requires org.xerial.sqlitejdbc;
  requires static org.jspecify;

  exports dev.talma.store;

  opens dev.talma.store to
      dev.talma.codec; // which writes the messages of projections
}

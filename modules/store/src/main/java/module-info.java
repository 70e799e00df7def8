/// Keeps the state of durable actors in SQLite or PostgreSQL.
module dev.talma.store {
  requires transitive dev.talma;
  requires dev.talma.codec;
  requires transitive java.sql;
  requires org.slf4j;
  requires org.xerial.sqlitejdbc;
  requires tools.jackson.core;
  requires static org.jspecify;

  exports dev.talma.store;

  // The codec writes the messages of projections.
  opens dev.talma.store.internal.projection to
      dev.talma.codec;

  provides dev.talma.jdbc.WarmUp.StoreSource with
      dev.talma.store.internal.memory.WarmUpStores;
}

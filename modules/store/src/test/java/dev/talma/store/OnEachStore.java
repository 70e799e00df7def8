package dev.talma.store;

import dev.talma.durable.Store;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.support.TestPostgres;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The base of tests that all three stores have to pass. Together, they test each sentence of the
/// javadoc of [Store].
@ParameterizedClass
@EnumSource
@FirstSetupIsQuick
abstract class OnEachStore extends StoreFixture {
  enum Kind {
    MEMORY,
    SQLITE,
    POSTGRES
  }

  @Parameter Kind kind;
  @TempDir Path folder;
  private final MemoryStore memory = new MemoryStore();
  private PGSimpleDataSource source;

  @Override
  final Store open() {
    return switch (kind) {
      case MEMORY -> memory;
      case SQLITE -> Stores.sqlite(folder.resolve("store.db"));
      case POSTGRES -> Stores.postgres(source());
    };
  }

  private PGSimpleDataSource source() {
    try {
      source = source == null ? TestPostgres.newSchema() : source;
      return source;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}

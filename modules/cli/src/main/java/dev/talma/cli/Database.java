package dev.talma.cli;

import dev.talma.durable.StoreAdmin;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;
import picocli.CommandLine.Option;

/// The options that lead to the store of a program.
final class Database {
  static final String URL_VARIABLE = "TALMA_DATABASE_URL";
  private static final String EXAMPLE = "jdbc:postgresql://HOST/DATABASE?user=NAME";

  @Option(
      names = "--postgres",
      paramLabel = "URL",
      description = {
        "The database, as " + EXAMPLE + ".",
        "By default, the variable " + URL_VARIABLE + ". PGPASSWORD may have the password."
      })
  private @Nullable String postgres;

  @Option(names = "--sqlite", paramLabel = "FILE", description = "The file of an SQLite store.")
  private @Nullable Path sqlite;

  StoreAdmin open() {
    if (sqlite != null && postgres != null) {
      throw CommandFailure.wrongUse("Use either --postgres or --sqlite");
    }
    if (sqlite != null) {
      return Stores.admin(sqlite);
    }
    return Stores.admin(
        postgres(postgres)
            .orElseThrow(
                () -> CommandFailure.wrongUse("Name the store: --postgres URL or --sqlite FILE")));
  }

  /// {@return the database of an option, or else of the environment; empty if neither has one}
  static Optional<DataSource> postgres(@Nullable String option) {
    return Optional.ofNullable(option)
        .or(() -> Optional.ofNullable(System.getenv(URL_VARIABLE)).filter(it -> !it.isBlank()))
        .map(Database::source);
  }

  private static DataSource source(String url) {
    var source = new PGSimpleDataSource();
    try {
      source.setUrl(url);
    } catch (IllegalArgumentException _) { // its text would show the password
      throw CommandFailure.wrongUse("--postgres needs a URL like " + EXAMPLE);
    }
    if (source.getPassword() == null) {
      source.setPassword(System.getenv("PGPASSWORD"));
    }
    return source;
  }
}

package dev.talma.spring.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.FileSystemUtils;

/// The embedded database of a [TalmaTest]: H2 in memory, or else a temporary file of SQLite.
final class TestDatabase implements DisposableBean {
  static final String URL = "spring.datasource.url";
  static final boolean HAS_H2 = ClassUtils.isPresent("org.h2.Driver", null);

  private final boolean isH2;
  private final Path folder;
  private final String url;

  /// Replaces each property that leads to the database of the application.
  TestDatabase(ConfigurableEnvironment environment, boolean isH2) {
    this.isH2 = isH2;
    if (!isH2 && !ClassUtils.isPresent("org.sqlite.JDBC", null)) {
      throw needsH2();
    }
    try {
      folder = Files.createTempDirectory("talma-test");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    url =
        isH2
            ? "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE%s"
                .formatted(folder.getFileName(), modeOf(urlOf(environment)))
            : "jdbc:sqlite:%s?transaction_mode=IMMEDIATE&busy_timeout=30000&synchronous=OFF"
                .formatted(folder.resolve("test.db"));
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("talmaTestDatabase", properties(environment)));
    environment
        .getPropertySources()
        .addLast(
            new MapPropertySource("talmaTestDefaults", Map.of("spring.sql.init.mode", "always")));
  }

  static IllegalStateException needsH2() {
    return new IllegalStateException(
        "The beans of this @TalmaTest need a database. Add the test dependency com.h2database:h2, give the test its own spring.datasource.url, or set talma.test.replace-database=false");
  }

  /// The URL may have placeholders that only production fills.
  static String urlOf(Environment environment) {
    return environment.resolvePlaceholders("${" + URL + ":}");
  }

  private static String modeOf(String replaced) {
    boolean isMaria = replaced.startsWith("jdbc:mariadb:") || replaced.startsWith("jdbc:mysql:");
    return ";DATABASE_TO_LOWER=TRUE;MODE=" + (isMaria ? "MariaDB" : "PostgreSQL");
  }

  private Map<String, Object> properties(Environment environment) {
    Map<String, Object> all = new HashMap<>();
    for (String tool :
        List.of("datasource", "datasource.hikari", "flyway", "liquibase", "sql.init")) {
      Map.of(
              "url",
              url,
              "jdbc-url",
              url,
              "user",
              "sa",
              "username",
              "sa",
              "password",
              "",
              "driver-class-name",
              isH2 ? "org.h2.Driver" : "org.sqlite.JDBC")
          .forEach((key, value) -> all.put("spring." + tool + "." + key, value));
    }
    all.put("spring.jpa.database-platform", "org.hibernate.dialect.H2Dialect");
    all.put("spring.jpa.properties.hibernate.dialect", "org.hibernate.dialect.H2Dialect");
    if (!isH2) { // otherwise, each connection of the pool would want the write lock
      all.put("spring.datasource.hikari.auto-commit", true);
    }
    all.keySet().removeIf(key -> !environment.containsProperty(key));
    all.put(URL, url);
    all.put("spring.datasource.username", "sa");
    return all;
  }

  /// Called before a test.
  void save() throws SQLException {
    run(List.of((isH2 ? "script to " : "backup to ") + copy()));
  }

  /// Undoes the changes of a test. Sequences go on, because JPA keeps some of their values in
  /// memory.
  void restore() throws SQLException {
    if (!Files.exists(folder.resolve("copy"))) {
      return; // the test has replaced its context
    }
    if (!isH2) {
      run(List.of("restore from " + copy()));
      return;
    }
    List<String> script = new ArrayList<>(List.of("drop all objects", "runscript from " + copy()));
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "select sequence_schema, sequence_name, base_value from information_schema.sequences")) {
      while (row.next()) {
        script.add(
            "alter sequence if exists \"%s\".\"%s\" restart with %d"
                .formatted(row.getString(1), row.getString(2), row.getLong(3)));
      }
    }
    run(script);
  }

  private String copy() {
    return "'" + folder.resolve("copy") + "'";
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(url, "sa", "");
  }

  private void run(List<String> script) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String sql : script) {
        statement.execute(sql);
      }
    }
  }

  @Override
  public void destroy() throws SQLException {
    if (isH2) {
      run(List.of("set db_close_delay 0"));
    }
    boolean _ = FileSystemUtils.deleteRecursively(folder.toFile());
  }
}

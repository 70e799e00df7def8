package dev.talma.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.env.MockEnvironment;

class TestDatabaseTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changesAreUndoneAndRowsOfMigrationsStay(boolean isH2) throws SQLException {
    var environment = new MockEnvironment().withProperty("spring.flyway.url", "jdbc:of-production");
    var database = new TestDatabase(environment, isH2);
    var sql =
        new JdbcTemplate(
            new DriverManagerDataSource(environment.getProperty("spring.flyway.url"), "sa", ""));
    sql.batchUpdate("create table item (name text)", "insert into item values ('tea')");

    database.save();
    sql.batchUpdate("delete from item", "insert into item values ('milk')");
    database.restore();

    assertThat(sql.queryForList("select name from item", String.class)).containsExactly("tea");
    database.destroy();
  }
}

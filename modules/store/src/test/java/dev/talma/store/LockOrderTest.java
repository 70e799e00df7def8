package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Store;
import dev.talma.support.TestPostgres;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// The JVM sorts the changes of a commit, and the server sorts the rows of all other calls. With two
/// orders, a commit and a load could wait for each other.
@Tag("gate")
class LockOrderTest extends StoreFixture {
  private final PGSimpleDataSource source;

  LockOrderTest() throws SQLException {
    source = TestPostgres.newSchema();
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  @Test
  void commitLocksStatesInTheOrderOfTheServer() throws SQLException {
    List<ActorId> actors =
        Stream.of("\uD83D\uDE00", "\uFFFD", "b", "\0", "\uD83D", "\\", "]", "B", "ä", "a", "ab")
            .flatMap(name -> Stream.of(new ActorId("cart", name), new ActorId("account", name)))
            .toList();
    List<Change> changes =
        actors.stream().map(it -> Draft.after(it, load(it), 1).state("1").change()).toList();
    Sql.run(
        source,
        """
        create table seen (place serial, type text, name text);
        create function see() returns trigger language plpgsql as
          'begin insert into seen (type, name) values (new.type, new.name); return new; end';
        create trigger see before update on talma_state for each row execute function see()\
        """);

    assertEquals(Collections.nCopies(actors.size(), STORED), commitAll(store, changes));

    String sorted =
        "select type || name from talma_state order by type collate \"C\", name collate \"C\"";
    assertEquals(
        Sql.run(source, sorted), Sql.run(source, "select type || name from seen order by place"));
  }
}

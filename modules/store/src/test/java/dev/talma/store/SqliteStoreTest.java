package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class SqliteStoreTest extends DatabaseContract {
  @TempDir Path folder;

  private Path file() {
    return folder.resolve("the bank's 100% safe? file#1.db");
  }

  @Override
  Store open() {
    return Stores.sqlite(file());
  }

  @Override
  Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + file().toUri());
  }

  @Override
  String refuseBadStates() {
    return """
    create trigger no_bad_states before update on talma_state when new.body = '"bad"'
    begin select raise(abort, 'this state is bad'); end\
    """;
  }

  private static String refusal(Path file) {
    return assertThrows(StoreException.class, () -> Stores.sqlite(file)).getMessage();
  }

  @Test
  void systemThatDoesNotStartClosesItsStore() {
    Path file = folder.resolve("other.db");
    assertThrows(
        IllegalArgumentException.class,
        () -> ActorSystem.create("not/legal", s -> s.withStore(Stores.sqlite(file))));
    Stores.sqlite(file).close();
  }

  @Test
  void aSecondSystemOfThisProcessIsRefused() {
    String refusal = refusal(file());
    assertTrue(refusal.contains("in use by another system of this process"), refusal);
    Loaded loaded = load(ANN);
    assertEquals(new Store.Outcome.Stored(), commit(Draft.after(ANN, loaded, 1).state("1")));
  }

  @Test
  void aSecondProcessIsRefused() throws IOException {
    refusal(file()); // this refused call must not free the lock
    try (StoreProcess other = StoreProcess.start(file())) {
      String line = other.nextLine();
      assertTrue(line.contains("in use by another process " + ProcessHandle.current().pid()), line);
    }
  }

  @Test
  void storedStateSurvivesKillOfProcess() throws IOException {
    store.close();
    int last;
    try (StoreProcess other = StoreProcess.start(file())) {
      do {
        last = Integer.parseInt(other.nextLine());
      } while (last < 20);
    }
    store = open();
    for (Loaded loaded : store.load(StoreProcess.ACTORS, NOW, ALL_MESSAGES)) {
      assertTrue(loaded.revision() >= last, loaded.revision() + " after " + last);
      assertEquals(Optional.of("" + loaded.revision()), loaded.state());
    }
  }

  /// If a commit has failed, its changes can be in the log of SQLite without being on disk.
  @Test
  void changesInLogOfKilledProcessAreInDatabaseFileOnceStoreIsOpen() throws IOException {
    assertEquals(new Store.Outcome.Stored(), commit(Draft.after(ANN, load(ANN), 1).state("1")));
    Path killed = folder.resolve("killed.db");
    Files.copy(file(), killed);
    Files.copy(folder.resolve(file().getFileName() + "-wal"), folder.resolve("killed.db-wal"));
    Path withoutLog = folder.resolve("without-log.db");
    try (Store _ = Stores.sqlite(killed)) {
      Files.copy(killed, withoutLog);
    }
    try (Store copy = Stores.sqlite(withoutLog)) {
      assertEquals(Optional.of("1"), copy.load(List.of(ANN), NOW, ALL_MESSAGES).getFirst().state());
    }
  }

  @Test
  void nodesOfOneMachineShareAFile() {
    Path shared = folder.resolve("shared.db");
    List<CompletableFuture<Store>> opened =
        IntStream.range(0, 8)
            .mapToObj(_ -> CompletableFuture.supplyAsync(() -> Stores.sharedSqlite(shared)))
            .toList();
    List<Store> nodes = opened.stream().map(CompletableFuture::join).toList();
    List<CompletableFuture<Store.Outcome>> changes =
        IntStream.range(0, 8).mapToObj(i -> changeOften(nodes.get(i), "node " + i)).toList();
    changes.forEach(change -> assertEquals(new Store.Outcome.Stored(), change.join()));
    Loaded former = nodes.get(0).load(List.of(ANN), NOW, ALL_MESSAGES).getFirst();
    Loaded present = nodes.get(1).load(List.of(ANN), NOW, ALL_MESSAGES).getFirst();
    assertEquals(
        new Store.Outcome.NotOwner(),
        commitAll(nodes.get(0), List.of(Draft.after(ANN, former, 1).state("1").change()))
            .getFirst());
    assertEquals(
        new Store.Outcome.Stored(),
        commitAll(nodes.get(1), List.of(Draft.after(ANN, present, 1).state("1").change()))
            .getFirst());
    nodes.forEach(Store::close);
  }

  private static CompletableFuture<Store.Outcome> changeOften(Store node, String name) {
    return CompletableFuture.supplyAsync(() -> {
      ActorId actor = new ActorId("t", name);
      Loaded loaded = node.load(List.of(actor), NOW, ALL_MESSAGES).getFirst();
      Store.Outcome outcome = new Store.Outcome.Stored();
      for (int i = 1; i <= 50 && outcome instanceof Store.Outcome.Stored; i++) {
        Draft change = Draft.after(actor, loaded, i).state("" + i);
        outcome = commitAll(node, List.of(change.change())).getFirst();
      }
      return outcome;
    });
  }

  @Test
  void aFileThatCannotBeOpenedSaysWhatToDo() throws IOException {
    String noFolder = refusal(folder.resolve("missing").resolve("bank.db"));
    assertTrue(noFolder.contains("there is no such folder. Create it"), noFolder);
    Path text = Files.writeString(folder.resolve("notes.txt"), "This is no database. ".repeat(99));
    String noDatabase = refusal(text);
    assertTrue(noDatabase.contains("Choose another file"), noDatabase);
    Files.delete(text);
    Stores.sqlite(text).close();
  }

  @Override
  Store openShared() {
    return Stores.sharedSqlite(file());
  }
}

package dev.talma.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which file a store opens, who can read it, and what an erasure leaves in it.
class SqliteFileTest {
  /// The reply is the former address.
  record MoveTo(String address) implements Request<MoveTo, String> {}

  private static final ActorType<MoveTo> CUSTOMER =
      ActorType.statefulFrom(
              "customer",
              MoveTo.class,
              String.class,
              "nowhere",
              (address, move, ctx) -> {
                ctx.reply(move, address);
                return move.address();
              })
          .durable();

  @TempDir Path folder;

  private ActorSystem open(String file) {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(folder.resolve(file)))
                .withTypes(CUSTOMER)
                .withAskTimeout(Duration.ofSeconds(30)));
  }

  private String move(String file, String address) {
    try (ActorSystem system = open(file)) {
      return system.actor(CUSTOMER, "ada").ask(new MoveTo(address));
    }
  }

  private String mode(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
  }

  private boolean filesHave(String text) throws IOException {
    return (Files.readString(folder.resolve("shop.db"), ISO_8859_1)
            + Files.readString(folder.resolve("shop.db-wal"), ISO_8859_1))
        .contains(text);
  }

  @Test
  @Tag("DA-31")
  void newFilesArePrivateAndAnExistingFileKeepsItsMode() throws IOException {
    try (ActorSystem system = open("shop.db")) {
      system.actor(CUSTOMER, "ada").ask(new MoveTo("Mill Lane"));
      for (String file : List.of("shop.db", "shop.db-wal", "shop.db-shm")) {
        assertEquals("rw-------", mode(file), file);
      }
    }
    Files.setPosixFilePermissions(
        folder.resolve("shop.db"), PosixFilePermissions.fromString("rw-r-----"));
    assertEquals("Mill Lane", move("shop.db", "High Street"));
    assertEquals("rw-r-----", mode("shop.db"));
  }

  @Test
  @Tag("DA-31")
  void newFileBehindASymbolicLinkIsPrivate() throws IOException {
    Files.createSymbolicLink(folder.resolve("shop.db"), Path.of("volume.db"));
    assertEquals("nowhere", move("shop.db", "Mill Lane"));
    assertEquals("rw-------", mode("volume.db"));
  }

  @Test
  @Tag("DA-32")
  void erasureLeavesNoVersionOfAStateInTheFiles() throws IOException {
    try (ActorSystem system = open("shop.db")) {
      system.actor(CUSTOMER, "bob").ask(new MoveTo("Kept Street"));
      system.actor(CUSTOMER, "ada").ask(new MoveTo("Erased Lane 1, ".repeat(1_000)));
      system.actor(CUSTOMER, "ada").ask(new MoveTo("Erased Lane 2"));
      assertTrue(system.erase(CUSTOMER, "ada"));
      assertFalse(filesHave("Erased Lane"));
      assertTrue(filesHave("Kept Street"));
    }
  }

  @Test
  @Tag("DA-32")
  void erasureEndsWhileABackupReadsAndTheNextOneEmptiesTheLog() throws IOException, SQLException {
    try (ActorSystem system = open("shop.db");
        var backup = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("shop.db"));
        var reader = backup.createStatement()) {
      system.actor(CUSTOMER, "ada").ask(new MoveTo("Erased Lane"));
      try (var row = reader.executeQuery("select body from talma_state")) {
        assertTrue(system.erase(CUSTOMER, "ada"));
        assertEquals("\"Erased Lane\"", row.getString(1));
      }
      assertFalse(system.erase(CUSTOMER, "ada"));
      assertFalse(filesHave("Erased Lane"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "\t", "\r\n"})
  @Tag("DA-33")
  void blankAfterTheNameOfTheFileLosesNoData(String blank) throws IOException {
    assertEquals("nowhere", move("shop.db" + blank, "Mill Lane"));
    assertEquals("Mill Lane", move("shop.db", "High Street"));
    assertEquals("High Street", move("shop.db" + blank, "Park Road"));

    Files.move(folder.resolve("shop.db"), folder.resolve("shop.db" + blank));
    assertEquals("Park Road", move("shop.db" + blank, "Last Lane"));

    Files.createFile(folder.resolve("shop.db"));
    String both =
        assertThrows(IllegalArgumentException.class, () -> open("shop.db" + blank)).getMessage();
    assertTrue(both.contains("both that file and \"" + folder.resolve("shop.db")), both);
  }
}

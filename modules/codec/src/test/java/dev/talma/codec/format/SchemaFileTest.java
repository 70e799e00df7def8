package dev.talma.codec.format;

import static dev.talma.codec.format.Versions.assertFails;
import static dev.talma.codec.format.Versions.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.codec.KnownAs;
import dev.talma.codec.Removed;
import dev.talma.codec.SchemaFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the check that programs run in their own tests.
@SuppressWarnings("SameNameButDifferent") // the versions of one protocol have the same names
class SchemaFileTest {
  private static final String NAME = "shop.Account";

  @KnownAs(NAME)
  record First(int balance) {}

  @KnownAs(NAME)
  record Grown(int balance, Optional<String> note) {}

  @KnownAs(NAME)
  record Renamed(int cents) {}

  @KnownAs(NAME)
  record Wide(long balance) {}

  @KnownAs("shop.Get")
  record Get() implements Request<Get, Integer> {}

  @KnownAs("shop.Get")
  record GetText() implements Request<GetText, String> {}

  interface Full {
    sealed interface Plan {}

    enum Level {
      BASIC,
      GOLD
    }

    record Upgrade(Level level) implements Plan {}

    record Survey() implements Plan {}
  }

  interface LessClass {
    sealed interface Plan {}

    record Upgrade(Full.Level level) implements Plan {}
  }

  interface LessConstant {
    sealed interface Plan {}

    enum Level {
      BASIC
    }

    record Upgrade(Level level) implements Plan {}

    record Survey() implements Plan {}
  }

  interface Declared {
    @Removed("Survey")
    sealed interface Plan {}

    @Removed("GOLD")
    enum Level {
      BASIC
    }

    record Upgrade(Level level) implements Plan {}
  }

  private final Path file;

  SchemaFileTest(@TempDir Path folder) {
    this.file = folder.resolve("new/schemas.json");
  }

  private static <M> ActorType<M> type(String name, Class<M> messages) {
    return ActorType.of(name, messages, () -> (_, _) -> {});
  }

  private static ActorType<Get> account(Class<?> state) {
    return type("account", Get.class).withState(state).durable();
  }

  @Test
  @Tag("CC-7")
  void harmlessChangeIsAddedOnce() throws IOException {
    SchemaFile.check(file, account(First.class), type("other", String.class));
    assertFalse(Files.readString(file).contains("note"));
    SchemaFile.check(file, account(Grown.class));
    String text = Files.readString(file);
    assertSays("\"note\"", text);
    assertSays("\"other\"", text);
    SchemaFile.check(file, account(Grown.class));
    SchemaFile.checkStore(file, account(First.class));
    assertEquals(text, Files.readString(file));
  }

  @Test
  @Tag("CC-7")
  void changeThatTheStoreRefusesFailsAndLeavesTheFile() throws IOException {
    SchemaFile.checkStore(file, account(First.class));
    String text = Files.readString(file);
    assertFails(
        AssertionError.class,
        "Actor type \"account\": a store with data of version 1 would refuse the classes. Account has"
            + " lost the field balance",
        () ->
            SchemaFile.checkStore(
                file,
                type("other", Get.class).withState(Long.class).durable(),
                account(Renamed.class)));
    assertEquals(text, Files.readString(file));
  }

  @Test
  @Tag("CC-7")
  void changeThatAnOlderNodeRefusesFails() {
    SchemaFile.check(file, account(First.class), type("plain", Get.class));
    assertFails(
        AssertionError.class,
        "Field balance of shop.Account is of type long on a new node and int on an old node",
        () -> SchemaFile.check(file, account(Wide.class)));
    assertFails(
        AssertionError.class,
        "The reply to shop.Get is String on a new node",
        () -> SchemaFile.check(file, type("plain", GetText.class)));
    assertFails(
        AssertionError.class,
        "The protocol was shop.Get and is shop.Account now",
        () -> SchemaFile.check(file, type("plain", First.class)));
    SchemaFile.checkStore(file, account(Wide.class));
  }

  private static ActorType<?> plan(Class<?> protocol) {
    return type("plan", protocol).withState(Long.class).durable();
  }

  @Test
  @Tag("CC-7")
  void removalFromTheMessagesOfADurableTypeMustBeDeclared() {
    SchemaFile.checkStore(file, plan(Full.Plan.class));
    assertFails(
        AssertionError.class,
        "write @Removed(\"Survey\") before Plan",
        () -> SchemaFile.checkStore(file, plan(LessClass.Plan.class)));
    assertFails(
        AssertionError.class,
        "write @Removed(\"GOLD\") before Level",
        () -> SchemaFile.checkStore(file, plan(LessConstant.Plan.class)));
    SchemaFile.checkStore(file, plan(Declared.Plan.class));
  }

  @Test
  @Tag("CC-7")
  void classesThatTheFileHasPassAlthoughAnotherVersionHasMoreMessages() {
    SchemaFile.checkStore(file, plan(LessClass.Plan.class));
    SchemaFile.checkStore(file, plan(Full.Plan.class));
    SchemaFile.checkStore(file, plan(LessClass.Plan.class));
  }

  @Test
  void damagedFileIsNamed() throws IOException {
    SchemaFile.check(file, account(First.class));
    for (String text :
        List.of("<<<<<<<", "[]", "{\"account\":5}", "{\"account\":[{\"nodes\":{}}]}")) {
      Files.writeString(file, text);
      assertFails(
          AssertionError.class,
          file + " is no file of schemas",
          () -> SchemaFile.check(file, account(First.class)));
    }
  }
}

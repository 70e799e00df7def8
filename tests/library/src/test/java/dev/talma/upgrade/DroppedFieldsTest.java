package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.codec.KnownAs;
import dev.talma.codec.Removed;
import dev.talma.cron.Cron;
import dev.talma.durable.Rows;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The warning of a rehearsal about the stored values that new classes would drop.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
class DroppedFieldsTest {
  @TempDir Path folder;

  interface Old {
    record Contact(String name, Optional<String> fax, List<String> tags) {}

    record Book(List<Contact> contacts) {}

    record Add(String name, int priority) implements Request<Add, Done> {}
  }

  interface Reduced {
    @Removed("fax")
    record Contact(String name) {}

    record Book(List<Contact> contacts) {}

    record Add(String name) implements Request<Add, Done> {}
  }

  interface Renamed {
    record Contact(String name, @KnownAs("fax") Optional<String> telefax, List<String> tags) {}

    record Book(List<Contact> contacts) {}
  }

  interface Extended {
    record Book(List<Old.Contact> contacts, int visits) {}
  }

  private static final Rows<Old.Contact> ROWS = Rows.of("archive", Old.Contact.class);

  /// Two contacts of each book have a fax, unless the book's name begins with "modern".
  private static final ActorType<Old.Add> OLD =
      ActorType.stateful(
              "book",
              Old.Add.class,
              Old.Book.class,
              () -> new Old.Book(List.of()),
              (_, add, ctx) -> {
                var fax = Optional.of("123").filter(_ -> !add.name().startsWith("modern"));
                var contact = new Old.Contact(add.name(), fax, List.of());
                if (add.priority() > 0) {
                  ctx.rows(ROWS).put("first", contact);
                  ctx.remindOn("again", Cron.of("0 0 1 6 *", ZoneOffset.UTC), add);
                }
                ctx.reply(add);
                return new Old.Book(List.of(contact, contact));
              })
          .durable()
          .withRows(ROWS);

  private static <M, S> ActorType<M> version(Class<M> protocol, Class<S> state, Class<?> rows) {
    return ActorType.stateful(
            "book",
            protocol,
            state,
            () -> {
              throw new AssertionError("a rehearsal starts no actor");
            },
            (book, _, _) -> book)
        .durable()
        .withRows(Rows.of("archive", rows));
  }

  private void add(ActorType<Old.Add> type, int priority, String... names) {
    var store = Stores.sqlite(folder.resolve("books.db"));
    try (var system =
        TestSystem.create(
            "books",
            t -> t.withVirtualTime().withSystem(s -> s.withStore(store).withTypes(type)))) {
      for (String name : names) {
        system.actor(type, name).ask(new Old.Add(name, priority));
      }
    }
  }

  private Set<String> warningsFor(ActorType<?> type) {
    RehearsalReport report = Rehearsal.of(folder.resolve("books.db"), type).run();
    assertEquals(0, report.exitCode(), report::toString);
    return report.findings().stream()
        .map(it -> "%s %s %s: %s".formatted(it.count(), it.kind(), it.examples(), it.cause()))
        .collect(Collectors.toSet());
  }

  @Test
  @Tag("CC-10")
  void rehearsalCountsTheStatesRowsAndMessagesThatLoseAValue() {
    add(OLD, 1, "a");
    add(OLD, 0, "b", "c", "d", "e", "f", "modern");
    String cause = ": The new classes drop the stored values of the field ";
    assertEquals(
        Set.of(
            "6 states [a, b, c, d, e]" + cause + "Contact.fax",
            "1 rows [a]" + cause + "Contact.fax",
            "1 reminders [a]" + cause + "Add.priority"),
        warningsFor(version(Reduced.Add.class, Reduced.Book.class, Reduced.Contact.class)));
  }

  @Test
  @Tag("CC-10")
  void renameAndRollbackDropNothing() {
    add(OLD, 1, "a");
    assertEquals(
        Set.of(), warningsFor(version(Old.Add.class, Renamed.Book.class, Renamed.Contact.class)));

    var extended =
        ActorType.stateful(
                "book",
                Old.Add.class,
                Extended.Book.class,
                () -> new Extended.Book(List.of(), 0),
                (book, add, ctx) -> {
                  ctx.reply(add);
                  return new Extended.Book(book.contacts(), 7);
                })
            .durable()
            .withRows(ROWS);
    add(extended, 0, "a");
    assertEquals(Set.of(), warningsFor(OLD));
  }

  interface First {
    record Card(int limit) {}
  }

  interface Blocking {
    record Card(int limit, boolean blocked) {}
  }

  interface Unblocking {
    @Removed("blocked")
    record Card(int limit, int level) {}
  }

  interface Deriving {
    record Card(int limit, boolean blocked, int level) {
      public Card {
        blocked = level < 0;
      }
    }
  }

  interface Supplying {
    record Card(int limit, boolean blocked) {
      Card(int limit) {
        this(limit, true);
      }
    }
  }

  private Set<String> rollBack(Class<?> version, Object... states) {
    var deploys = new StateDeploys(() -> Stores.sqlite(folder.resolve("books.db")));
    for (Object each : states) {
      deploys.overwrite(each);
    }
    return warningsFor(StateDeploys.type(version));
  }

  @Test
  @Tag("CC-12")
  void rehearsalOfARollbackNamesTheFieldThatWouldBeFalse() {
    assertEquals(
        Set.of(
            "1 states [ada]: Another version has erased the field Card.blocked, and these classes read it as zero, false or empty"),
        rollBack(Blocking.Card.class, new Blocking.Card(5, true), new Unblocking.Card(5, 1)));
  }

  @Test
  @Tag("CC-12")
  void fieldThatIsNewerThanTheDataIsNotErased() {
    assertEquals(Set.of(), rollBack(Blocking.Card.class, new First.Card(5)));
  }

  @Test
  @Tag("CC-12")
  void fieldThatTheOlderClassesDeriveIsNotNamed() {
    assertEquals(
        Set.of(),
        rollBack(Deriving.Card.class, new Deriving.Card(5, true, -1), new Unblocking.Card(5, -1)));
  }

  @Test
  @Tag("CC-12")
  void fieldThatAConstructorSuppliesIsNotNamed() {
    assertEquals(
        Set.of(),
        rollBack(Supplying.Card.class, new Supplying.Card(5, true), new Unblocking.Card(5, 1)));
  }
}

package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.RowStore;
import dev.talma.durable.Storage;
import dev.talma.durable.Store;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.plumbing.Companion;
import dev.talma.plumbing.ConfiguredPath;
import dev.talma.spi.PlainText;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.LongStream;

/// A workflow or a parked message from production, as `talma-cli workflows export` or `talma-cli
/// parked export` has written it. A test runs it with the current code, for example in a debugger.
///
/// The system of the test needs an empty store, such as a `MemoryStore`, and the type of the work
/// in `withTypes`. The file has one actor, so other actors begin with their initial states.
public final class ExportedWork {
  private final Path file;
  private final Properties fields;

  private ExportedWork(Path file, Properties fields) {
    this.file = file;
    this.fields = fields;
  }

  /// {@return the work in a file}
  ///
  /// @param file the file
  /// @throws UncheckedIOException if the file cannot be read
  /// @throws IllegalArgumentException if the file is no export
  public static ExportedWork read(Path file) {
    var fields = new Properties();
    try {
      // An editor may have put a byte order mark in front, and blanks at the ends of lines.
      fields.load(
          new StringReader(
              Files.readString(ConfiguredPath.of(file))
                  .replaceAll("(?md)\\A\\uFEFF|[ \\t\\r]++$", "")));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the export " + file.toAbsolutePath(), e);
    }
    if (!"1".equals(fields.getProperty("talma-export"))) {
      throw new IllegalArgumentException(
          "The file " + file + " is no export of this version of talma-cli");
    }
    return new ExportedWork(file, fields);
  }

  /// {@return the name of the workflow, or of the message's receiver}
  public String name() {
    return field("name");
  }

  /// {@return the time of the export} Give it to [TestSettings#withVirtualTimeAt].
  public Instant time() {
    return Instant.parse(field("time"));
  }

  /// Repeats the work, and returns if it does not fail.
  ///
  /// A workflow is replayed in the calling thread, up to its stored place. No step runs, and
  /// nothing is stored. A parked message goes once to its receiver, which has the state of the
  /// export. The receiver's reminders are left out, because they could change that state first.
  ///
  /// @param system the system of the test
  /// @throws AssertionError if the work fails; its cause is the exception of the program
  /// @throws IllegalStateException as for [#restore]
  public void run(TestSystem system) {
    ActorType<?> type = typeIn(system);
    Storage storage = Storage.of(system);
    if (fields.containsKey("message")) {
      deliver(system, type, storage.readReminder(type.name(), field("message")));
      return;
    }
    try {
      Object state = storage.translator(type.name()).readState(field("state"));
      Companion.of(storage, type.name()).rehearse(name(), state, journal());
    } catch (Exception failure) {
      throw failed(failure);
    }
  }

  private <M> void deliver(TestSystem system, ActorType<M> type, Object message) {
    store(system, type, List.of());
    system.settle();
    int earlier = system.crashes().all().size();
    ActorRef<M> receiver = system.actor(type, name());
    receiver.send(type.protocol().cast(message));
    system.settle();
    var crash = system.crashes().all().stream().skip(earlier).findFirst();
    if (crash.isPresent()) {
      system.crashes().tolerate(crash.get().ref()); // or the close would report it again
      throw failed(crash.get().cause());
    }
  }

  /// Puts the actor into the store with its state, rows, reminders and journal, and starts it. A parked
  /// message is not sent. A workflow continues, and *runs its further steps*, so give it fake
  /// services. If it is stuck, call `retry()` on its handle.
  ///
  /// @param system the system of the test
  /// @throws IllegalStateException if the system lacks a store or the type, or has used this actor
  public void restore(TestSystem system) {
    ActorType<?> type = typeIn(system);
    List<StoredTimer> timers = new ArrayList<>();
    for (int i = 1; fields.containsKey("reminder." + i + ".key"); i++) {
      String prefix = "reminder." + i;
      timers.add(
          new StoredTimer(
              field(prefix + ".key"),
              Instant.parse(field(prefix + ".due")),
              optional(prefix + ".period").map(Duration::parse),
              field(prefix + ".message")));
    }
    store(system, type, timers);
    var _ = system.actor(type, name());
  }

  private void store(TestSystem system, ActorType<?> type, List<StoredTimer> timers) {
    Translator _ = Storage.of(system).translator(type.name()); // prepares the store for the type
    Store store = system.settings().store().orElseThrow();
    var actor = new ActorId(type.name(), name());
    if (store.read(actor).isPresent()) {
      throw new IllegalStateException(
          "The store has %s already. Run the export first, and on an empty store"
              .formatted(PlainText.of(actor.toString())));
    }
    List<RowStore.Update> rows = rows(type);
    Loaded empty = store.load(List.of(actor), system.settings().timeSource().now(), 1).getFirst();
    var change =
        new Change(
            actor,
            empty.epoch(),
            empty.revision() + 1,
            optional("state")
                .<Change.StateChange>map(Change.StateChange.Replaced::new)
                .orElseGet(Change.StateChange.Kept::new),
            timers.stream().map(StoredTimer::due).min(Comparator.naturalOrder()),
            Optional.empty(),
            timers,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    var journal =
        Optional.of(new JournalChange(false, journal(), optional("label"), false))
            .filter(_ -> type.hasJournal());
    var remarks = List.of(new Remarks(List.of(), List.of(), Map.of(), journal));
    Store.Outcome outcome =
        store
            .commit(List.of(change), remarks, List.of(Attachments.none().withRows(rows)))
            .getFirst();
    if (!(outcome instanceof Store.Outcome.Stored)) {
      throw new IllegalStateException("The store has refused the export " + file + ": " + outcome);
    }
  }

  private ActorType<?> typeIn(TestSystem system) {
    String type = field("type");
    return system.settings().types().stream()
        .filter(it -> it.name().equals(type))
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "The export %s needs the type \"%s\". Name it in withTypes"
                    .formatted(file, PlainText.of(type))));
  }

  private List<RowStore.Update> rows(ActorType<?> type) {
    Map<String, Map<String, String>> maps = new HashMap<>();
    for (String line : fields.stringPropertyNames()) {
      if (line.startsWith("row.") && line.endsWith(".map")) {
        String prefix = line.substring(0, line.length() - "map".length());
        maps.computeIfAbsent(field(line), _ -> new HashMap<>())
            .put(field(prefix + "key"), field(prefix + "value"));
      }
    }
    for (String map : maps.keySet()) {
      if (type.rows().stream().noneMatch(it -> it.name().equals(map))) {
        throw new IllegalStateException(
            "The export %s has the rows \"%s\". Give them to withRows on the type \"%s\""
                .formatted(file, PlainText.of(map), type.name()));
      }
    }
    return maps.entrySet().stream()
        .map(it -> new RowStore.Update(it.getKey(), false, it.getValue(), Set.of()))
        .toList();
  }

  private List<JournalEntry> journal() {
    long size = fields.stringPropertyNames().stream().filter(it -> it.endsWith(".tag")).count();
    return LongStream.rangeClosed(1, size)
        .mapToObj(
            i -> new JournalEntry(i, field("entry." + i + ".tag"), field("entry." + i + ".value")))
        .toList();
  }

  private AssertionError failed(Throwable cause) {
    return new AssertionError("The work in " + file + " fails: " + cause, cause);
  }

  private Optional<String> optional(String key) {
    return Optional.ofNullable(fields.getProperty(key));
  }

  private String field(String key) {
    return optional(key)
        .orElseThrow(
            () -> new IllegalArgumentException("The export " + file + " lacks the line " + key));
  }
}

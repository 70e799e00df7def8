package dev.talma.docs.pages;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// One taught program in one of the deploys of [SecondMonthTest]. Only files outlast a deploy: the
/// database, the virtual clock, and the ledger of an external service that acts once for each key.
public final class Story implements AutoCloseable {
  public static final int DEPLOYS = 4;

  /// From 1 to [#DEPLOYS]. The even deploys run the second version, so deploy 3 is a rollback.
  public final int deploy;

  public final Path folder;
  private TestSystem system;

  /// The code of one deploy.
  public interface Script {
    void play(Story story) throws Exception;
  }

  Story(Path folder, int deploy) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.deploy = deploy;
  }

  public boolean isLast() {
    return deploy == DEPLOYS;
  }

  /// {@return the system, at the time when the last deploy has ended}
  public TestSystem start(ActorType<?>... types) throws IOException {
    Path clock = folder.resolve("clock");
    Instant now = Instant.parse(deploy == 1 ? "2030-01-01T00:00:00Z" : Files.readString(clock));
    var store = Stores.sqlite(folder.resolve("store.db"));
    system =
        TestSystem.create(
            "shop",
            test ->
                test.withVirtualTimeAt(now)
                    .withPatience(Duration.ofSeconds(40))
                    .toleratingCrashes() // a rollback leaves the workflows of newer code stuck
                    .withSystem(s -> s.withStore(store).withTypes(types)));
    return system;
  }

  public void passMinutes(int minutes) {
    system.advanceThrough(Duration.ofMinutes(minutes));
  }

  public void passDays(int days) {
    system.settle();
    system.advance(Duration.ofDays(days));
    passMinutes(2);
  }

  @Override
  public void close() throws IOException {
    if (system != null) {
      try (TestSystem ending = system) {
        ending.settle();
        assertEquals(List.of(), ending.parkedWork().list(10));
        Files.writeString(folder.resolve("clock"), ending.time().now().toString());
      }
    }
  }

  // --- the ledger

  public synchronized void record(String key, String text) {
    assertDoesNotThrow(() ->
        Files.writeString(folder.resolve("ledger"), key + "\t" + text + "\n", CREATE, APPEND));
  }

  /// {@return the first text of each key}
  public synchronized Map<String, String> ledger() {
    Map<String, String> texts = new LinkedHashMap<>();
    Path file = folder.resolve("ledger");
    if (Files.exists(file)) {
      for (String line : assertDoesNotThrow(() -> Files.readAllLines(file))) {
        texts.putIfAbsent(line.split("\t")[0], line.split("\t")[1]);
      }
    }
    return texts;
  }

  /// {@return the texts with a beginning, sorted}
  public List<String> effects(String beginning) {
    return ledger().values().stream().filter(it -> it.startsWith(beginning)).sorted().toList();
  }

  // --- Java code cannot name the classes of a compact source file, or those of the template.

  /// Calls the constructor that takes so many arguments.
  static Object construct(String type, Object... arguments) throws ReflectiveOperationException {
    return open(Stream.of(Class.forName(type).getDeclaredConstructors())
            .filter(it -> it.getParameterCount() == arguments.length)
            .min(Comparator.comparing(Object::toString))
            .orElseThrow())
        .newInstance(arguments);
  }

  /// @param owner an object, or the class of a static field
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller knows the program
  static <T> T field(Object owner, String name) throws ReflectiveOperationException {
    Class<?> type = owner instanceof Class<?> given ? given : owner.getClass();
    return (T) open(type.getDeclaredField(name)).get(owner);
  }

  @SuppressWarnings("unchecked") // the request comes from the same program
  static Object ask(ActorRef<Object> actor, String request, Object... arguments)
      throws ReflectiveOperationException {
    return actor.ask((Request<Object, ?>) construct(request, arguments));
  }

  static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}

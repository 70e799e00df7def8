package dev.talma.store;

import static dev.talma.store.StoreFixture.ALL_MESSAGES;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.support.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A process that opens an SQLite file, and stores changes of ten actors until the test kills it.
/// After each commit, the process prints the number of the change. If the process cannot open the
/// file, it prints the reason.
final class StoreProcess implements AutoCloseable {
  static final List<ActorId> ACTORS =
      IntStream.range(0, 10).mapToObj(i -> new ActorId("t", "n" + i)).toList();

  private final Process process;
  private final BufferedReader output;

  private StoreProcess(Process process) {
    this.process = process;
    this.output = process.inputReader();
  }

  static StoreProcess start(Path file) throws IOException {
    return new StoreProcess(
        JavaProcess.start(StoreProcess.class, ProcessBuilder.Redirect.DISCARD, file.toString()));
  }

  String nextLine() throws IOException {
    return output.readLine();
  }

  /// Kills the process at once, so that it cannot clean up.
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /// Stores changes until the process is killed.
  ///
  /// @param args the file
  public static void main(String... args) {
    try (Store store = Stores.sqlite(Path.of(args[0]))) {
      List<Loaded> loaded = store.load(ACTORS, StoreFixture.NOW, ALL_MESSAGES);
      for (int changeNumber = 1; ; changeNumber++) {
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < ACTORS.size(); i++) {
          changes.add(
              Draft.after(ACTORS.get(i), loaded.get(i), changeNumber)
                  .state("" + changeNumber)
                  .change());
        }
        List<Store.Outcome> _ = StoreFixture.commitAll(store, changes);
        System.out.println(changeNumber);
      }
    } catch (StoreException e) {
      System.out.println(e.getMessage());
    }
  }
}

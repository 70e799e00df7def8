package dev.talma.durable.data;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The values that actors have put into rows do not stay in the heap.
@Tag("DA-25")
@Tag("gate")
class RowHeapTest {
  record Upload() implements Request<Upload, Done> {}

  private static final Rows<byte[]> FILES = Rows.of("files", byte[].class);

  @Test
  void manyActorsKeepOnlyAFewOfTheirValues() {
    List<WeakReference<byte[]>> uploads = new CopyOnWriteArrayList<>();
    Actor<Upload> folder =
        Actor.handler(() ->
            (upload, ctx) -> {
              byte[] file = new byte[100_000];
              uploads.add(new WeakReference<>(file));
              ctx.rows(FILES).put("file", file);
              ctx.reply(upload);
            });
    var folders =
        ActorType.of("folder", Upload.class, () -> folder)
            .withState(Integer.class)
            .durable()
            .withRows(FILES);
    try (var system = ActorSystem.create("files", s -> s.withStore(new MemoryStore()))) {
      for (int i = 0; i < 100; i++) {
        system.actor(folders, "f" + i).ask(new Upload());
      }
      Await.until(
          "at most 10 of 100 values are in the heap",
          Duration.ofSeconds(15),
          () -> {
            System.gc();
            return uploads.stream().filter(it -> !it.refersTo(null)).count() <= 10;
          });
    }
  }
}

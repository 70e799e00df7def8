package dev.talma.examples.practical.devices;

import dev.talma.Actor;
import dev.talma.Done;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.TaskResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Writes the readings of one node to the [Sink], one batch at a time, and replies afterwards.
sealed interface Batcher {
  int MAX_BATCH = 1_000;
  Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

  record Write(Sink.Reading reading) implements Batcher, Request<Batcher, Boolean> {}

  record Written(TaskResult<Done> result) implements Batcher {}

  record Entry(Sink.Reading reading, ReplyTo<Boolean> isStored) {}

  static Actor<Batcher> actor(Sink sink) {
    return (mailbox, ctx) -> {
      List<Entry> waiting = new ArrayList<>();
      List<Entry> batch = List.of();
      for (Batcher message : mailbox) {
        switch (message) {
          case Write write -> waiting.add(new Entry(write.reading(), ctx.deferReply(write)));
          case Written(TaskResult<Done> result) -> {
            if (result instanceof TaskResult.Failure<Done> failure) {
              LoggerFactory.getLogger("devices").warn("A batch has failed", failure.cause());
            }
            batch.forEach(entry -> entry.isStored().reply(result instanceof TaskResult.Success));
            batch = List.of();
            waiting.removeIf(entry -> !entry.isStored().isOpen()); // the asker has left
          }
        }
        if (batch.isEmpty() && !waiting.isEmpty()) {
          batch = waiting.stream().limit(MAX_BATCH).toList();
          waiting.subList(0, batch.size()).clear();
          List<Sink.Reading> readings = batch.stream().map(Entry::reading).toList();
          ctx.<Done>async(() -> write(sink, readings), WRITE_TIMEOUT, Written::new);
        }
      }
    };
  }

  private static Done write(Sink sink, List<Sink.Reading> readings) throws Exception {
    sink.write(readings);
    return Done.DONE;
  }
}

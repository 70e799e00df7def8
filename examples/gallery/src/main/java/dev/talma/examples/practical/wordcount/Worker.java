package dev.talma.examples.practical.wordcount;

import dev.talma.Actor;
import dev.talma.Backoff;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.examples.practical.wordcount.Chaos.Moment;
import java.time.Duration;

/// Counts the lines and words of chunks. A worker knows nothing about files, other workers or
/// totals.
final class Worker {

  /// Asks for the counts of a chunk.
  ///
  /// @param chunk the chunk
  /// @param attempt the number of the attempt to count this chunk; more than 1 if a worker has
  ///   crashed with this chunk
  record Count(Chunk chunk, int attempt) implements Request<Count, Tally> {}

  static Actor<Count> worker(Alphabet alphabet, Chaos chaos) {
    Actor<Count> worker =
        Actor.handler(() ->
            (count, ctx) -> {
              long id = count.chunk().id();
              chaos.strike(Moment.BEFORE_COUNTING, id, count.attempt());
              Tally tally = WordScanner.count(count.chunk(), alphabet);
              chaos.strike(Moment.BEFORE_ANSWERING, id, count.attempt());
              ctx.reply(count, tally);
              chaos.strike(Moment.AFTER_ANSWERING, id, count.attempt());
            });
    return worker.supervised(
        Restart.always().backoff(Backoff.between(Duration.ofMillis(1), Duration.ofMillis(20))));
  }

  private Worker() {}
}

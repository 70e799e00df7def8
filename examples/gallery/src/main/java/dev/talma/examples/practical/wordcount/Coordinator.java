package dev.talma.examples.practical.wordcount;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.examples.practical.wordcount.Reader.Demand;
import dev.talma.examples.practical.wordcount.Worker.Count;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import java.time.Duration;
import java.util.Optional;

/// Runs the job: owns the reader and the workers, passes chunks from the reader to the workers, and
/// adds up the results.
///
/// *Nothing is counted twice, and nothing is forgotten*, even though workers crash. The coordinator
/// asks a worker to count each chunk, and each ask has exactly one outcome. After a reply, the
/// coordinator adds the count. After a failure, the coordinator asks again. When a worker crashes,
/// the ask that it was handling fails at once, and the asks in its mailbox wait until the worker
/// has restarted. A late reply to a failed ask is dropped.
///
/// *Memory is bounded*, because the reader delivers chunks only on demand: first a few chunks for
/// each worker, then one new chunk for each counted chunk.
final class Coordinator {

  /// The messages of the coordinator.
  sealed interface Message {}

  /// The reader sends a chunk.
  record Deliver(Chunk chunk) implements Message {}

  /// The reader could not read a file.
  record Unreadable(String name, String why) implements Message {}

  /// The reader has no more chunks.
  record EndOfInput() implements Message {}

  /// A worker has counted a chunk.
  private record Counted(Tally tally) implements Message {}

  /// An ask has failed, because the worker has crashed.
  private record Lost(Count count, Throwable why) implements Message {}

  /// Asks for the result. The coordinator replies when all chunks are counted.
  record Finish() implements Message, Request<Message, Totals> {}

  private static final int CHUNKS_PER_WORKER = 2;
  private static final int ATTEMPTS = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  static Actor<Message> coordinator(Options options, ActorRef<Screen.Message> screen) {
    return (mailbox, ctx) -> {
      Actor<Count> worker = Worker.worker(options.alphabet(), options.chaos());
      Actor<Count> pool = Router.pool(options.workers(), worker, Routing.leastLoaded());
      // if the reader or the router of the workers crashes, this actor crashes, too, because the
      // job cannot continue
      ActorRef<Count> workers = ctx.spawn("workers", pool.supervised(Supervision.escalate()));
      ActorRef<Demand> reader =
          ctx.spawn(
              "reader", Reader.reader(options, ctx.self()).supervised(Supervision.escalate()));
      for (int i = 0; i < options.workers() * CHUNKS_PER_WORKER; i++) {
        reader.send(new Demand());
      }

      var sum = new Totals.Sum();
      int underWay = 0;
      boolean allDelivered = false;
      Optional<ReplyTo<Totals>> result = Optional.empty();
      for (var msg : mailbox) {
        switch (msg) {
          case Deliver(Chunk chunk) -> {
            underWay++;
            count(new Count(chunk, /* attempt= */ 1), workers, ctx);
          }
          case Counted(Tally tally) -> {
            underWay--;
            sum.add(tally);
            reader.send(new Demand());
            screen.send(new Screen.Done(tally.bytes()));
          }
          case Lost(Count lost, Throwable why) -> {
            sum.addRecounted();
            count(next(lost, why), workers, ctx);
          }
          case Unreadable(String name, String why) -> {
            sum.addUnreadable();
            screen.send(new Screen.Complain(Complaint.line(name, why)));
          }
          case EndOfInput() -> allDelivered = true;
          case Finish finish -> result = Optional.of(ctx.deferReply(finish));
        }
        if (allDelivered && underWay == 0) {
          result.ifPresent(asker -> asker.reply(sum.totals(options.top())));
        }
      }
    };
  }

  /// Asks the workers to count a chunk. The reply or the failure becomes a message to this actor.
  private static void count(Count count, ActorRef<Count> workers, Context<Message> ctx) {
    ctx.ask(workers, count, PATIENCE, Counted::new, failure -> new Lost(count, failure));
  }

  /// {@return the next attempt to count a chunk} Throws an exception if all attempts have failed,
  /// because the reason must then be a mistake in the program, and not the chaos.
  private static Count next(Count lost, Throwable why) {
    if (lost.attempt() == ATTEMPTS) {
      throw new IllegalStateException("chunk " + lost.chunk().id() + " cannot be counted", why);
    }
    return new Count(lost.chunk(), lost.attempt() + 1);
  }

  private Coordinator() {}
}

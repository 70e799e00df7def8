package dev.talma.actors.cooperation;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.TaskResult;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Sources that send numbers, first a 0 to each new subscriber, and readers that follow them.
final class Feeds {
  sealed interface Source {}

  record Watch(ActorRef<Integer> to) implements Source, Subscribe<Source, Integer> {}

  /// The reply is the number of subscribers.
  record Emit(int from, int count) implements Source, Request<Source, Integer> {}

  enum Do implements Source {
    CRASH,
    COMPLETE
  }

  sealed interface Reader {}

  record Seen(int number) implements Reader {}

  record Ended(TaskResult<Done> how) implements Reader {}

  record Ping() implements Reader, Request<Reader, Done> {}

  record Crash() implements Reader {}

  final ActorType<Source> source;

  /// A reader follows the source whose name is the reader's name up to the first `/`.
  final ActorType<Reader> reader;

  private final Map<String, List<Object>> seen = new ConcurrentHashMap<>();

  Feeds(Variant variant) {
    source = variant.type("source", Source.class, _ -> {}, Feeds::emit);
    reader = variant.type("reader", Reader.class, this::follow, this::read);
  }

  private static void emit(Source message, Context<Source> ctx) {
    var all = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch -> all.add(watch, 0);
      case Emit emit -> {
        ctx.save(emit.from());
        for (int i = 0; i < emit.count(); i++) {
          all.send(emit.from() + i);
        }
        ctx.reply(emit, all.count());
      }
      case Do.CRASH -> throw new IllegalStateException("planned");
      case Do.COMPLETE -> all.complete();
    }
  }

  void follow(Context<Reader> ctx) {
    String name = ctx.self().name().replaceFirst("/.*", "");
    ActorStream.of(ctx.system(), source, name, Watch::new).subscribe(ctx, Seen::new, Ended::new);
  }

  void read(Reader message, Context<Reader> ctx) {
    switch (message) {
      case Seen(int number) -> {
        ctx.save(number);
        seenBy(ctx.self()).add(number);
      }
      case Ended(TaskResult.Failure<Done> failure) ->
          seenBy(ctx.self()).add(failure.cause().getClass().getSimpleName());
      case Ended _ -> seenBy(ctx.self()).add("end");
      case Ping ping -> ctx.reply(ping);
      case Crash _ -> throw new IllegalStateException("planned");
    }
  }

  /// {@return the numbers that a reader received, and `end` or the class of the stream's failure}
  List<Object> seenBy(ActorRef<?> actor) {
    return seen.computeIfAbsent(actor.path(), _ -> new CopyOnWriteArrayList<>());
  }
}

package dev.talma.actors.cooperation;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskResults;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.plumbing.BehaviourContext;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// Groups that ask their devices with `askAll`. The name of a device says what it does: `ok` replies
/// 21, `bad` fails, and `slow` waits for [#release], and `mute` never replies.
final class Groups {
  record Read() implements Request<Read, Integer> {}

  sealed interface Group {}

  record Query(List<String> devices, int seconds) implements Group, Request<Group, String> {}

  record Answered(AskResults<String, Integer> all) implements Group {}

  record Crash() implements Group {}

  final AtomicInteger reads = new AtomicInteger();
  final Queue<AskResults<String, Integer>> results = new ConcurrentLinkedQueue<>();
  final Queue<ReplyTo<Integer>> waiting = new ConcurrentLinkedQueue<>();

  final ActorType<Read> device =
      ActorType.of("device", Read.class, () -> Actor.<Read>handler(() -> this::read))
          .withConstantInitialState();

  private void read(Read read, Context<Read> ctx) {
    BehaviourContext.of(ctx).managesMoves(); // so its deferred replies cause no warning
    ReplyTo<Integer> asker = ctx.deferReply(read);
    if (ctx.self().name().startsWith("ok")) {
      asker.reply(21);
    } else if (ctx.self().name().startsWith("bad")) {
      asker.fail(new IllegalStateException("planned"));
    } else if (ctx.self().name().startsWith("slow")) {
      waiting.add(asker);
    }
    reads.incrementAndGet();
  }

  /// Lets the devices that wait now reply 22.
  void release() {
    for (int left = waiting.size(); left > 0; left--) {
      waiting.remove().reply(22);
    }
  }

  ActorType<Group> group(Variant variant) {
    return variant.type("group", Group.class, _ -> {}, this::handle);
  }

  private void handle(Group message, Context<Group> ctx) {
    switch (message) {
      case Query query -> {
        ReplyTo<String> asker = ctx.deferReply(query);
        ctx.save(query.seconds());
        ctx.askAll(
            query.devices(),
            name -> ctx.system().actor(device, name),
            new Read(),
            Duration.ofSeconds(query.seconds()),
            all -> {
              asker.reply(describe(all));
              return new Answered(all);
            });
      }
      case Answered(var all) -> results.add(all);
      case Crash _ -> throw new IllegalStateException("planned");
    }
  }

  private static String describe(AskResults<String, Integer> all) {
    return all.replies().values()
        + " "
        + all.failures().values().stream().map(each -> each.getClass().getSimpleName()).toList();
  }

  /// {@return the replies and the failures of the devices; or the failure of the query itself}
  static CompletableFuture<String> query(ActorRef<Group> group, int seconds, String... devices) {
    return group
        .askAsync(new Query(List.of(devices), seconds), Duration.ofSeconds(40))
        .exceptionally(failure -> failure.getClass().getSimpleName())
        .orTimeout(45, SECONDS);
  }
}

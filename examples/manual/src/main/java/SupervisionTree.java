import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

record Add(String number) implements Request<Add, Integer> {}

Actor<Add> adder() {
  return Actor.stateful(
      () -> 0,
      (sum, add, ctx) -> {
        int next = sum + Integer.parseInt(add.number());
        ctx.reply(add, next);
        return next;
      });
}

Actor<Add> loopingAdder() {
  return (mailbox, ctx) -> {
    int sum = 0;
    for (Add add : mailbox) {
      try {
        sum += Integer.parseInt(add.number());
        ctx.reply(add, sum);
      } catch (Exception e) {
        ctx.resume(e); // the last statement for this message
      }
    }
  };
}

static void write(String key, List<String> rows) {
  IO.println(key + ": " + rows);
}

record Pending(long batch, List<String> rows) {}

final class Exporter extends GenServer<String, Pending> {
  @Override
  protected InitResult<Pending> init() {
    return ok(new Pending(1, List.of()));
  }

  @Override
  protected CastResult<Pending> handleCast(String row, Pending pending) {
    var rows = Stream.concat(pending.rows().stream(), Stream.of(row)).toList();
    return noReply(new Pending(pending.batch(), rows));
  }

  @Override
  protected void terminate(ExitReason reason, Pending pending) {
    if (!(reason instanceof ExitReason.Crashed) && !pending.rows().isEmpty()) {
      write(self().path() + "/" + pending.batch(), pending.rows()); // your call, with its key
      ctx().save(new Pending(pending.batch() + 1, List.of()));
    }
  }
}

record Ended(ExitReason reason) {}

Actor<Ended> watcher(ActorRef<Add> adder) {
  return (mailbox, ctx) -> {
    ctx.monitor(adder, down -> new Ended(down.reason()));
    Ended ended = mailbox.take(); // waits for the next message
    IO.println("The adder has ended: " + ended.reason());
  };
}

void main() {
  Backoff backoff = Backoff.between(Duration.ofMillis(10), Duration.ofSeconds(30));
  Actor<Add> tolerant =
      adder()
          .supervised(cause ->
              switch (cause) {
                case NumberFormatException _ -> Supervision.resume();
                case IOException _ -> Restart.always().backoff(backoff);
                default -> Supervision.stop();
              });

  Actor<Void> office =
      Actor.parent(
              ctx -> {
                ctx.spawn("tips", adder().supervised(Restart.always()));
                ctx.spawn("invoices", adder().supervised(Supervision.escalate()));
              })
          .supervised(Restart.upTo(3));

  try (var system = ActorSystem.create("calculator")) {
    system.spawn("office", office);
    ActorRef<Add> adder = system.spawn(tolerant);
    adder.send(new Add("5"));
    adder.send(new Add("five"));
    IO.println("Sum: " + adder.ask(new Add("2")));
    adder.stop();
    adder.onExit().join();
    system.spawn(watcher(adder)).onExit().join();
  }
}

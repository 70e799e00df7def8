import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;

sealed interface Count {
  record Add(int n) implements Count, Request<Count, Integer> {}

  record Reset() implements Count {}
}

final class Counter extends GenServer<Count, Integer> {
  @Override
  protected InitResult<Integer> init() {
    return ok(0);
  }

  @Override
  protected CallResult<Integer> handleCall(Request<Count, ?> request, Integer count) {
    return switch (request) {
      case Count.Add add -> {
        int sum = Math.addExact(count, add.n()); // throws if the sum is too large
        yield reply(add, sum, sum); // reply, next state
      }
      default -> unexpected(request);
    };
  }

  @Override
  protected CastResult<Integer> handleCast(Count message, Integer count) {
    return switch (message) {
      case Count.Reset() -> noReply(0); // next state
      default -> unexpected(message);
    };
  }
}

ActorRef<Count> startCounter(ActorSystem system) {
  ChildSpec<Count> spec =
      ChildSpec.server("counter", Counter::new)
          .withActor(actor -> actor.supervised(Supervision.resume())); // survives a bad request
  var top = Supervisor.start(system, "top", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(spec));
  return Supervisor.child(system, top, spec);
}

void main() {
  try (var system = ActorSystem.create("app")) {
    ActorRef<Count> counter = startCounter(system);
    IO.println(GenServer.call(counter, new Count.Add(5)));
    GenServer.cast(counter, new Count.Reset());
    IO.println(GenServer.call(counter, new Count.Add(2)));
  }
}

package dev.talma.examples.otp;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;

/// A counter that is a `GenServer`. Each callback takes a message and the state, and returns the
/// next state.
///
/// In a cluster: yes, the counter can be a named actor, whose type has `withState(Integer.class)`.
final class GenServerCounter {

  static final class Counter extends GenServer<Counter.Message, Integer> {
    sealed interface Message {
      record Get() implements Message, Request<Message, Integer> {}

      record Add(int n) implements Message, Request<Message, Integer> {}

      record Reset() implements Message {}
    }

    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Message, ?> request, Integer count) {
      return switch (request) {
        case Message.Get get -> reply(get, count, count);
        case Message.Add add -> {
          int sum = Math.addExact(count, add.n());
          yield reply(add, sum, sum);
        }
        default -> unexpected(request);
      };
    }

    @Override
    protected CastResult<Integer> handleCast(Message message, Integer count) {
      return switch (message) {
        case Message.Reset() -> noReply(0);
        default -> unexpected(message);
      };
    }
  }

  /// The server resumes after an exception, so a bad request fails alone, and the count stays.
  static Actor<Counter.Message> counter() {
    return GenServer.actor(Counter::new).supervised(Supervision.resume());
  }

  static void main() {
    try (var system = ActorSystem.create("demo")) {
      var counter = system.spawn("counter", counter());
      int five = GenServer.call(counter, new Counter.Message.Add(5));
      IO.println(five);
      GenServer.cast(counter, new Counter.Message.Reset());
      int zero = GenServer.call(counter, new Counter.Message.Get());
      IO.println(zero);
    }
  }

  private GenServerCounter() {}
}

package dev.talma.docs.badday;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The README's counter, or the same counter as a [SavingLoop].
final class TaughtCounter extends TaughtActor {
  static final Class<?> TOUR = load("dev.talma.examples.basics.Tour");
  static final ActorType<?> README = (ActorType<?>) field(TOUR, "COUNTER");

  private final ActorType<?> type;

  TaughtCounter(ActorType<?> type) {
    this.type = type;
  }

  private Object get() {
    return create(type.protocol().getName() + "$Get");
  }

  @SuppressWarnings("unchecked") // the message comes from the same program
  private ActorRef<?> increment(ActorSystem system, int number, int amount) {
    var counter = (ActorRef<Object>) system.actor(type, name(number));
    counter.send(create(type.protocol().getName() + "$Increment", amount));
    return counter;
  }

  @Override
  List<ActorType<?>> types() {
    return List.of(type);
  }

  @Override
  CompletableFuture<?> request(ActorSystem system, int number, Duration timeout) {
    return ask(increment(system, number, 1), get(), timeout);
  }

  @Override
  void badRequest(ActorSystem system, int number) {
    var _ = increment(system, number, Integer.MAX_VALUE); // the count overflows
  }

  @Override
  void judge(ActorSystem system, List<Integer> handled) {
    countByName(handled)
        .forEach(
            (name, count) -> assertEquals(count, number(system.actor(type, name), get()), name));
  }
}

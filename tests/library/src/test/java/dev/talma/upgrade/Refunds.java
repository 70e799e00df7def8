package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.durable.Store;
import dev.talma.testkit.VirtualTime;
import java.util.List;
import java.util.Map;

/// A rejection as it is stored from `version-11` on: with the classes of its values, and without its
/// ignored field. Do not rename these types, classes and ids.
final class Refunds {
  record Refund(String item) implements Request<Refund, Done> {}

  /// The protocol of a later version.
  sealed interface Desk {
    record Refund(String item) implements Desk, Request<Desk, Done> {}

    record Count() implements Desk, Request<Desk, Integer> {}
  }

  interface ErrorCode {}

  enum Reason implements ErrorCode {
    TOO_LATE
  }

  @Rejection
  @SuppressWarnings("serial") // it is never serialized
  static final class Denied extends RuntimeException {
    final ErrorCode code = Reason.TOO_LATE;
    final Object[] arguments = {7L, null, new Refund("tea")};
    final Map<String, Object> details = Map.of("days", List.of(30));
    @JsonIgnore final String card = String.valueOf(4711);
  }

  /// Only the writer rejects, so a later rejection comes from the store.
  private volatile boolean isLate;

  final ActorType<Refund> type =
      ActorType.statefulFrom("refund", Refund.class, Integer.class, 0, this::handle).durable();

  private int handle(int count, Refund refund, Context<Refund> ctx) {
    if (isLate) {
      throw new Denied();
    }
    ctx.reply(refund, Done.DONE);
    return count + 1;
  }

  Throwable failureOfRefund(ActorSystem system) {
    return assertThrows(
            RequestFailedException.class,
            () -> system.actor(type, "ada").askOnce("refund", new Refund("tea")))
        .getCause();
  }

  void write(Store store) {
    isLate = true;
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), type)) {
      Throwable _ = failureOfRefund(system);
    }
  }
}

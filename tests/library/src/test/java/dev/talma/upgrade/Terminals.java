package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.durable.Store;
import dev.talma.testkit.VirtualTime;
import java.io.IOException;
import java.util.Optional;

/// The exceptions that are stored as the answers to requests from `version-10` on. Do not rename this
/// type, these classes and their fields.
final class Terminals {
  /// Each request has its name as its id.
  enum Payment implements Request<Payment, Done> {
    DECLINED,
    OFFLINE,
    EXPIRED,
    OVER_DAILY_LIMIT
  }

  static final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final String code;

    @SuppressWarnings("serial") // Talma stores the field as JSON
    final Optional<String> advice;

    Declined(String code, Optional<String> advice) {
      this.code = code;
      this.advice = advice;
    }
  }

  static final class Offline extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final IOException reason;

    Offline(IOException reason) {
      super("offline", reason);
      this.reason = reason;
    }
  }

  static final class Expired extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final int year;

    Expired(int year) {
      super("expired");
      this.year = year;
    }

    @Override
    public String getMessage() {
      return super.getMessage() + " in " + year;
    }
  }

  static class OverLimit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int limit;

    OverLimit(int limit) {
      this.limit = limit;
    }

    int limit() {
      return limit;
    }
  }

  /// Its field has the same name as that of its superclass.
  static final class OverDailyLimit extends OverLimit {
    private static final long serialVersionUID = 1L;

    private final int limit;

    OverDailyLimit(int total, int daily) {
      super(total);
      this.limit = daily;
    }

    int dailyLimit() {
      return limit;
    }
  }

  /// Only the stored attempts have failed.
  private boolean fails;

  final ActorType<Payment> type =
      ActorType.<Payment, Integer>stateful(
              "terminal",
              Payment.class,
              Integer.class,
              () -> 0,
              (payments, payment, ctx) -> {
                if (fails) {
                  ctx.fail(payment, failureOf(payment));
                  return payments;
                }
                ctx.reply(payment);
                return payments + 1;
              })
          .durable();

  private static RuntimeException failureOf(Payment payment) {
    return switch (payment) {
      case DECLINED -> new Declined(null, Optional.empty());
      case OFFLINE -> new Offline(new IOException("no line"));
      case EXPIRED -> new Expired(2025);
      case OVER_DAILY_LIMIT -> new OverDailyLimit(900, 50);
    };
  }

  /// {@return the exception with which the terminal answers}
  Throwable answerTo(Payment payment, ActorSystem system) {
    return assertThrows(
            RequestFailedException.class,
            () -> system.actor(type, "1").askOnce(payment.name(), payment))
        .getCause();
  }

  void write(Store store) {
    fails = true;
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), type)) {
      for (Payment each : Payment.values()) {
        Throwable _ = answerTo(each, system);
      }
    }
  }
}

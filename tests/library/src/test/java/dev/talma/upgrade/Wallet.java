package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.spi.TimeSource;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The durable actor whose data are in `src/test/resources/released`. The stored data have the
/// names of these records and of their fields, so do not rename them.
sealed interface Wallet {
  /// Adds an entry, and replies with the new balance.
  record Deposit(String text, int amount) implements Wallet, Request<Wallet, Integer> {}

  /// Sends a [Credit] to another wallet, and replies with the new balance.
  record Transfer(String text, int amount, ActorRef<Wallet> to)
      implements Wallet, Request<Wallet, Integer> {}

  record Credit(String text, int amount) implements Wallet {}

  /// Sets a reminder with a [Credit], and replies with the balance.
  record Plan(String text, int amount, Duration delay, boolean periodic)
      implements Wallet, Request<Wallet, Integer> {}

  /// Replaces the profile, and replies with the balance.
  record Describe(Profile profile) implements Wallet, Request<Wallet, Integer> {}

  record Read() implements Wallet, Request<Wallet, State> {}

  /// The texts of all entries, in the order in which the wallet has handled them, and their sum.
  record State(List<String> entries, int balance, Optional<Profile> profile) {
    State with(String text, int amount) {
      return new State(
          Stream.concat(entries.stream(), Stream.of(text)).toList(), balance + amount, profile);
    }
  }

  /// Has fields of many types, whose JSON must stay readable.
  record Profile(
      String note,
      Level level,
      Instant since,
      long number,
      Map<String, BigDecimal> limits,
      ActorRef<Wallet> partner) {}

  enum Level {
    BASIC,
    GOLD
  }

  /// A name with characters that SQL and JSON have to escape.
  String ODD_NAME = "Zoë O'Neill/\"東京\" 🙂";

  /// The time after which the store deletes the state of a [#GUEST].
  Duration GUEST_EXPIRY = Duration.ofDays(2);

  ActorType<Wallet> TYPE = type("wallet");
  ActorType<Wallet> GUEST = type("guest").withStateExpiry(GUEST_EXPIRY);

  private static ActorType<Wallet> type(String name) {
    return ActorType.of(
            name,
            Wallet.class,
            () -> Actor.stateful(() -> new State(List.of(), 0, Optional.empty()), Wallet::handle))
        .withState(State.class)
        .durable();
  }

  static ActorSystem system(Store store, TimeSource time, ActorType<?>... otherTypes) {
    ActorType<?>[] types =
        Stream.concat(Stream.of(TYPE, GUEST), Stream.of(otherTypes)).toArray(ActorType<?>[]::new);
    return ActorSystem.create(
        "wallets", settings -> settings.withStore(store).withTimeSource(time).withTypes(types));
  }

  static Profile profile(ActorRef<Wallet> partner) {
    return new Profile(
        "two\nlines \\ " + ODD_NAME,
        Level.GOLD,
        Instant.parse("2020-02-29T12:00:00.123456789Z"),
        Long.MAX_VALUE,
        Map.of("day", new BigDecimal("100.50")),
        partner);
  }

  private static State handle(State state, Wallet message, Context<Wallet> ctx) {
    return switch (message) {
      case Deposit deposit -> {
        ctx.reply(deposit, state.balance + deposit.amount);
        yield state.with(deposit.text, deposit.amount);
      }
      case Transfer transfer -> {
        transfer.to.send(new Credit(transfer.text, transfer.amount));
        ctx.reply(transfer, state.balance - transfer.amount);
        yield state.with(transfer.text, -transfer.amount);
      }
      case Credit(String text, int amount) -> state.with(text, amount);
      case Plan plan -> {
        if (plan.periodic) {
          ctx.remindEvery(plan.text, plan.delay, new Credit(plan.text, plan.amount));
        } else {
          ctx.remind(plan.text, plan.delay, new Credit(plan.text, plan.amount));
        }
        ctx.reply(plan, state.balance);
        yield state;
      }
      case Describe describe -> {
        ctx.reply(describe, state.balance);
        yield new State(state.entries, state.balance, Optional.of(describe.profile));
      }
      case Read read -> {
        ctx.reply(read, state);
        yield state;
      }
    };
  }
}

package dev.talma.benchmarks.durable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/// Accounts as persistent actors of Pekko Persistence Typed, with its JDBC plugin.
public final class PekkoAccounts implements Accounts {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// Adds 1. The reply is the number of changes.
  record Deposit(ActorRef<Long> replyTo) {}

  /// The stored event. This class is public because Jackson can only use public classes.
  public record Deposited(long amount) {}

  /// The state of an account. This class is public because Jackson can only use public classes.
  public record Account(String owner, long balance, long changes) {
    static final Account EMPTY = new Account("somebody", 0, 0);

    Account plus(long amount) {
      return new Account(owner, balance + amount, changes + 1);
    }
  }

  /// Stores each new state, as a durable actor of Talma does. The plugin uses a separate commit for
  /// each state.
  private static final class StateBehavior extends DurableStateBehavior<Deposit, Account> {
    StateBehavior(int account) {
      super(PersistenceId.ofUniqueId("account-" + account));
    }

    @Override
    public Account emptyState() {
      return Account.EMPTY;
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Deposit, Account>
        commandHandler() {
      return (account, deposit) ->
          Effect().persist(account.plus(1)).thenReply(deposit.replyTo, Account::changes);
    }
  }

  /// Stores each event. The plugin writes the events of many actors with one commit.
  private static final class EventBehavior
      extends EventSourcedBehavior<Deposit, Deposited, Account> {
    EventBehavior(String id) {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public Account emptyState() {
      return Account.EMPTY;
    }

    @Override
    public CommandHandler<Deposit, Deposited, Account> commandHandler() {
      return (_, deposit) ->
          Effect().persist(new Deposited(1)).thenReply(deposit.replyTo, Account::changes);
    }

    @Override
    public EventHandler<Account, Deposited> eventHandler() {
      return (account, event) -> account.plus(event.amount);
    }
  }

  private final ActorSystem<Void> system;
  private final List<ActorRef<Deposit>> accounts;

  /// {@return accounts that store their states}
  ///
  /// @param url the address of the database
  static PekkoAccounts ofStates(String url) {
    return new PekkoAccounts("states", config(url, "application"), StateBehavior::new);
  }

  /// {@return accounts that store events}
  ///
  /// @param url the address of the database
  static PekkoAccounts ofEvents(String url) {
    return new PekkoAccounts(
        "events", config(url, "application"), i -> new EventBehavior("account-" + i));
  }

  /// {@return further accounts that store events, with the settings of `tuned/durable.conf`}
  ///
  /// @param url the address of the database
  static PekkoAccounts ofEventsTuned(String url) {
    return new PekkoAccounts(
        "tuned", config(url, "tuned/durable"), i -> new EventBehavior("tuned-" + i));
  }

  private PekkoAccounts(String name, Config config, IntFunction<Behavior<Deposit>> account) {
    system = ActorSystem.create(Behaviors.empty(), name, config);
    SchemaUtils.createIfNotExists(system.classicSystem()).toCompletableFuture().join();
    accounts =
        IntStream.range(0, COUNT)
            .mapToObj(i -> system.systemActorOf(account.apply(i), "account-" + i, Props.empty()))
            .toList();
  }

  /// {@return the settings of a resource, with one pool of connections for the journal}
  private static Config config(String url, String resource) {
    return ConfigFactory.parseString(
            """
            pekko {
              actor.serialization-bindings { "%s" = jackson-cbor, "%s" = jackson-cbor }
              persistence.journal.plugin = jdbc-journal
              persistence.state.plugin = jdbc-durable-state-store
            }
            database {
              profile = "slick.jdbc.PostgresProfile$"
              db { url = "%s", driver = org.postgresql.Driver }
            }
            jdbc-journal.slick = ${database}
            jdbc-durable-state-store.slick = ${database}
            """
                .formatted(Deposited.class.getName(), Account.class.getName(), url))
        .withFallback(ConfigFactory.load(resource))
        .resolve();
  }

  @Override
  public long change(int account) {
    return AskPattern.<Deposit, Long>ask(
            accounts.get(account), Deposit::new, TIMEOUT, system.scheduler())
        .toCompletableFuture()
        .join();
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}

package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.jdbc.TransactionRunner;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The options of types and of settings that only Talma's own modules use. Java has no visibility between
/// "package" and "public", so the package `dev.talma` installs an object that calls these options.
public abstract class HiddenOptions {
  private static volatile @Nullable HiddenOptions installed;

  protected HiddenOptions() {}

  /// Called when the class [SystemSettings] is initialized.
  public static void install(HiddenOptions options) {
    installed = options;
  }

  /// {@return the one object of this class}
  public static HiddenOptions get() {
    if (installed == null) {
      var _ = SystemSettings.defaults();
    }
    return Objects.requireNonNull(installed);
  }

  /// {@return a copy of a durable type for which each system keeps a [Companion]}
  ///
  /// @param factory makes the companion when a system gets to know the type; it must not wait
  public abstract <M> ActorType<M> withCompanion(
      ActorType<M> type, Function<ActorSystem, Companion> factory);

  /// {@return a copy of a type with code that can prevent the start of a system} The code runs before
  /// the first actor, if the settings name the type.
  ///
  /// @param check throws an exception if these actors can never work
  public abstract <M> ActorType<M> withStartCheck(ActorType<M> type, Runnable check);

  /// {@return the code of [#withStartCheck]; empty by default}
  public abstract Optional<Runnable> startCheck(ActorType<?> type);

  /// {@return a copy of a durable type that accepts exactly these calls from SQL} They replace the
  /// messages of [ActorType#withSqlMessages].
  public abstract <M> ActorType<M> withSqlCalls(ActorType<M> type, List<SqlCall> calls);

  /// {@return what a type accepts from SQL; nothing by default}
  public abstract List<SqlCall> sqlCalls(ActorType<?> type);

  /// {@return a copy of a type whose actors move after each message, on the same machine} A test calls
  /// `TestActors.moving`, which has the rules.
  ///
  /// @throws IllegalStateException if the type has a state, and the artifact `talma-codec` is missing
  public abstract <M> ActorType<M> withTrialMoves(ActorType<M> type);

  /// {@return whether a type comes from [#withTrialMoves]}
  public abstract boolean hasTrialMoves(ActorType<?> type);

  /// {@return settings with a framework that runs the transactions of projections and of
  /// `flow.transaction`} The starter for Spring Boot sets this value.
  public abstract SystemSettings withTransactionManager(
      SystemSettings settings, TransactionRunner.Manager manager);

  /// {@return the value of [#withTransactionManager]; empty for plain JDBC}
  public abstract Optional<TransactionRunner.Manager> transactionManager(SystemSettings settings);
}

package dev.talma;

import dev.talma.jdbc.TransactionRunner;
import dev.talma.plumbing.Companion;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.plumbing.SqlCall;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Gives Talma's modules the options of this package that are no API.
final class PackageOptions extends HiddenOptions {

  @Override
  public <M> ActorType<M> withCompanion(
      ActorType<M> type, Function<ActorSystem, Companion> factory) {
    return type.withCompanion(factory);
  }

  @Override
  public <M> ActorType<M> withStartCheck(ActorType<M> type, Runnable check) {
    return type.withStartCheck(check);
  }

  @Override
  public Optional<Runnable> startCheck(ActorType<?> type) {
    return type.startCheck();
  }

  @Override
  public <M> ActorType<M> withSqlCalls(ActorType<M> type, List<SqlCall> calls) {
    return type.withSqlCalls(calls);
  }

  @Override
  public List<SqlCall> sqlCalls(ActorType<?> type) {
    return type.sqlCalls();
  }

  @Override
  public <M> ActorType<M> withTrialMoves(ActorType<M> type) {
    return type.withTrialMoves();
  }

  @Override
  public boolean hasTrialMoves(ActorType<?> type) {
    return type.hasTrialMoves();
  }

  @Override
  public SystemSettings withTransactionManager(
      SystemSettings settings, TransactionRunner.Manager manager) {
    return settings.withTransactionManager(manager);
  }

  @Override
  public Optional<TransactionRunner.Manager> transactionManager(SystemSettings settings) {
    return settings.transactionManager();
  }
}

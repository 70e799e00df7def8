package dev.talma.internal.durable.io;

import dev.talma.ActorType;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.Index;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMessage;
import dev.talma.jdbc.DirectReads;
import dev.talma.jdbc.SqlCatalog;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.jdbc.StoreFeatures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Resolves the [format][Store#format()] and the [features][Store#feature] of a store. No other class
/// knows the number of a format.
///
/// *Threading*: any thread.
public final class StoreCapabilities {
  private static final int WITH_FAILURES = 2;
  private static final int WITH_JOURNALS = 3;
  private static final int WITH_DATA = 4;

  private final int format;
  private final Store store;
  private final Optional<StoreDatabase> database;
  private final Optional<DirectReads> directReads;
  private final Optional<SqlCatalog> catalog;

  public StoreCapabilities(Store given) {
    this.format = given.format();
    this.store = isFirst() ? new LegacyStoreAdapter(given) : given;
    this.database = StoreFeatures.of(store, StoreDatabase.class);
    this.directReads = DirectReads.of(store);
    this.catalog = StoreFeatures.of(store, SqlCatalog.class);
  }

  public Optional<StoreDatabase> database() {
    return database;
  }

  Optional<DirectReads> directReads() {
    return directReads;
  }

  /// {@return the catalog of the SQL functions, if the store has them} A wrapper that is older than
  /// [Store#feature] forwards only the inbox, which leads to the catalog, too.
  public Optional<SqlCatalog> sqlCatalog() {
    if (!hasInbox()) {
      return Optional.empty();
    }
    return catalog
        .or(() -> store.inbox() instanceof SqlCatalog it ? Optional.of(it) : Optional.empty())
        .filter(SqlCatalog::hasFunctions);
  }

  private boolean isFirst() {
    return format < WITH_FAILURES;
  }

  /// {@return a store that can load and commit with failures, whatever its format}
  public Store store() {
    return store;
  }

  // --- what a lower format refuses

  /// Refuses a type with settings that the store cannot keep.
  public void require(ActorType<?> type) {
    require(type, type.retries().isPresent(), WITH_FAILURES, "has withRetries");
    require(type, type.comparesRequests(), WITH_FAILURES, "has withRequestComparison");
    require(type, type.hasJournal(), WITH_JOURNALS, "is a workflow or has a journal");
    require(
        type,
        !type.indexes().isEmpty() || type.events().isPresent(),
        WITH_DATA,
        "has an index or events");
    if (!type.rows().isEmpty() && store.rows().isEmpty()) {
      throw new IllegalStateException(
          "The type \"%s\" has rows, and the store %s keeps none. Use a store of Talma, or implement Store.rows()"
              .formatted(type.name(), store));
    }
  }

  private void require(ActorType<?> type, boolean uses, int needed, String setting) {
    if (uses && format < needed) {
      require(needed, "The type \"%s\" %s, which".formatted(type.name(), setting));
    }
  }

  private void require(int needed, String feature) {
    if (format < needed) {
      throw new IllegalStateException(
          "%s needs a store of format %d, and the store %s has format %d. Implement the methods that Store.format() names"
              .formatted(feature, needed, store, format));
    }
  }

  public void requireParkedWork() {
    require(WITH_FAILURES, "Parked work");
  }

  /// Refuses a feature that needs indexes, events or the inbox, if the store has none.
  public void requireData(String feature) {
    require(WITH_DATA, feature);
  }

  // --- what a lower format does without

  public boolean hasInbox() {
    return format >= WITH_DATA;
  }

  /// {@return the indexes over the input of a workflow type; none if the store cannot keep them}
  public List<Index<?>> inputIndexes(ActorType<?> type) {
    List<Index<?>> declared = InputIndexes.declaredBy(type);
    return declared.isEmpty()
            || (format >= WITH_DATA && store.admin().flatMap(InputIndexes::of).isPresent())
        ? declared
        : List.of();
  }

  /// Whether a load can leave messages in the store, for later pages.
  public boolean readsPages() {
    return !isFirst();
  }

  /// Whether parked work outlives the system.
  public boolean keepsParkedWork() {
    return !isFirst();
  }

  /// {@return how long the store keeps an actor without a state; empty if it needs no lease}
  public Optional<Duration> lease() {
    return isFirst() ? Optional.empty() : Optional.of(Store.LEASE);
  }

  /// Whether the id of a handled message is deleted after the retention, even if its sender still
  /// has the message.
  public boolean forgetsIdOf(StoredMessage message) {
    return isFirst() || message.number() < MessageIdGenerator.FIRST;
  }
}

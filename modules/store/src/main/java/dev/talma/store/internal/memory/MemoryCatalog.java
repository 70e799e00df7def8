package dev.talma.store.internal.memory;

import dev.talma.ActorType;
import dev.talma.jdbc.SqlCatalog;
import java.sql.Connection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers the registered types as a database without the SQL functions does. So a test rejects the
/// work that production would never resume.
///
/// *Threading*: any thread.
public final class MemoryCatalog implements SqlCatalog {
  private final Set<String> registered = ConcurrentHashMap.newKeySet();

  @Override
  public boolean hasFunctions() {
    return false;
  }

  @Override
  public boolean isInMemory() {
    return true;
  }

  @Override
  public boolean hasCalls(String type) {
    return false;
  }

  @Override
  public void publish(ActorType<?> type) {
    registered.add(type.name());
  }

  @Override
  public boolean register(String type) {
    registered.add(type);
    return true;
  }

  @Override
  public boolean isRegistered(String type) {
    return registered.contains(type);
  }

  @Override
  public boolean isRegistered(Connection connection, String type) {
    return isRegistered(type);
  }

  @Override
  public void offer(ActorType<?> type) {}
}

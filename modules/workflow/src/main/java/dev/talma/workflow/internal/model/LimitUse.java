package dev.talma.workflow.internal.model;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// A `Limit`, as one step or workflow uses it.
///
/// @param rules the bounds that this use expects
public record LimitUse(String name, LimitRules rules, String key, int priority) {
  /// {@return what a user of this limit waits for}
  public Permit.Wanted wanted() {
    UUID hash = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    return new Permit.Wanted(name, hash.getLeastSignificantBits());
  }
}

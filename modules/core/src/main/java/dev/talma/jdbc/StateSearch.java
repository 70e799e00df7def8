package dev.talma.jdbc;

import dev.talma.durable.ActorId;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;

/// A store in a database that can also hold the table [RecordTable#STEP].
public interface StateSearch {
  /// A text that the state of an actor may contain.
  ///
  /// @param actor the actor
  /// @param text letters, digits and dashes
  record Mention(ActorId actor, String text) {}

  /// {@return the mentions that the stored states have}
  ///
  /// @param wanted at most 1,000 mentions
  Set<Mention> present(Collection<Mention> wanted);

  /// {@return the data source that the program has given to the store}
  Optional<DataSource> dataSource();
}

package dev.talma.jdbc;

/// A store whose inbox other programs may fill, without a word to this process.
public interface CalledFromSql {
  /// {@return whether the database has `talma_send` and the other functions}
  boolean hasFunctions();
}

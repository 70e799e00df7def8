package dev.talma.benchmarks;

import java.util.Locale;

/// The systems that the benchmarks compare: actor systems, and a database without actors.
enum Side {
  PEKKO("Pekko"),
  /// Pekko Persistence that stores events. If a row has this system, [#PEKKO] stores states
  /// instead.
  PEKKO_EVENTS("Pekko events"),
  /// Pekko in its [best set-up][Tuning] for the row. With Pekko Persistence, it stores events.
  PEKKO_TUNED("Pekko, tuned"),
  /// DBOS Transact, with its default of 10 connections.
  DBOS("DBOS"),
  /// DBOS Transact, with 25 connections.
  DBOS_25("DBOS, 25 connections"),
  /// DBOS Transact, with 50 connections.
  DBOS_50("DBOS, 50 connections"),
  /// A sink of Reactor behind Spring MVC, without actors.
  SINK("Reactor sink"),
  /// Another version or set-up of Talma, such as the last release, or a system without instruments.
  BASELINE("Talma baseline"),
  HANDLER("Talma handler"),
  LOOP("Talma loop"),
  BEAM("BEAM"),
  /// The BEAM with its [best flags][Tuning] for the row.
  BEAM_TUNED("BEAM, tuned"),
  /// Writes many changes in each commit, by plain JDBC without actors.
  GROUPS("JDBC groups"),
  /// Writes one change in each commit, by plain JDBC without actors.
  SINGLE("JDBC single");

  private final String title;

  Side(String title) {
    this.title = title;
  }

  /// {@return the title of the system's column}
  String title() {
    return title;
  }

  /// {@return the system's name on the command line and in files}
  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// {@return the same peer with its default settings} Any other system returns itself.
  Side untuned() {
    return switch (this) {
      case PEKKO_EVENTS, PEKKO_TUNED -> PEKKO;
      case DBOS_25, DBOS_50 -> DBOS;
      case BEAM_TUNED -> BEAM;
      default -> this;
    };
  }

  /// {@return whether this system is one of the two styles of Talma}
  boolean isTalma() {
    return this == HANDLER || this == LOOP;
  }
}

package dev.talma.actors.paths;

/// The code that sets up a tie.
enum TieOrigin {
  /// The initialization code, in each run.
  START,
  /// The first event of a server, in each run.
  FIRST_EVENT,
  /// A poll: the initialization code sets up a tie, whose message sets up the next one.
  POLL,
  MESSAGE,
  /// A message of an actor that has called `onRestore`. The function sets up nothing, so that the cell
  /// shows the fate of the message's own tie.
  RESTORING,
  /// A message, but the tie has delivered and ended before the event.
  ENDED;

  boolean isMessage() {
    return this == MESSAGE || this == RESTORING || this == ENDED;
  }

  /// Whether the first tie fires before the event.
  boolean hasFirstRound() {
    return this == POLL || this == ENDED;
  }
}

package dev.talma.actors.streams.generated;

/// What a reader gets. A source numbers its events from 1, through all its runs.
sealed interface Event {
  /// Begins a subscription, with the number of the source's latest event.
  record First(int number) implements Event {}

  record Next(int number) implements Event {}

  record Gap(long lost) implements Event {}
}

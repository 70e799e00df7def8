package dev.talma.examples.practical.devices;

import java.util.List;

/// Keeps the history of all readings, for example in a time-series database.
interface Sink {
  record Reading(String device, long time, double value) {}

  /// Returns when the readings are stored. A device repeats each reading that was not confirmed, so
  /// a reading can come twice.
  void write(List<Reading> readings) throws Exception;
}

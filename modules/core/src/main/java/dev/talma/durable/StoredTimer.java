package dev.talma.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A timer that survives a crash.
///
/// @param key unique among the timers of an actor
/// @param due when the actor gets the message
/// @param period the time between two messages; empty if the timer sends only one message
/// @param message the message, as text
public record StoredTimer(String key, Instant due, Optional<Duration> period, String message) {}

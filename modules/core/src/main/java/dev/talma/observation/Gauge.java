package dev.talma.observation;

import java.util.Objects;

/// A metric whose value is set with [Problems#publish]. It has one value for each subject.
///
/// @param name the name of the metric: lower-case words with dots between them
/// @param tag the name of the tag that has the subject, such as `type`
/// @param description what the value means
public record Gauge(String name, String tag, String description) {
  /// How far a projection is behind: the age of its oldest unhandled event, in seconds.
  public static final Gauge PROJECTION_LAG =
      new Gauge(
          "talma.projection.lag.seconds",
          "projection",
          "Age of the oldest event that a projection has not handled");

  /// How long the work of a type has been behind.
  public static final Gauge BEHIND =
      new Gauge("talma.behind.seconds", "type", "How long the work of a type has been behind");

  /// The age of the oldest call that waits in the inbox for a type.
  public static final Gauge INBOX_AGE =
      new Gauge(
          "talma.inbox.age.seconds",
          "type",
          "How long calls from transactions and SQL have waited");

  /// Rejects names that a monitoring server would reject.
  public Gauge {
    if (!name.matches("[a-z][a-z0-9]*(\\.[a-z0-9]+)*")) {
      throw new IllegalArgumentException(
          "The name of a gauge has lower-case words with dots between them, as in shop.open.orders");
    }
    if (!tag.matches("[a-z][a-z0-9]*") || tag.equals("system")) {
      throw new IllegalArgumentException(
          "The tag of the gauge " + name + " is one lower-case word, and not \"system\"");
    }
    Objects.requireNonNull(description, "description");
  }
}

package dev.talma.internal.support;

import dev.talma.observation.Gauge;

/// The gauges that show how far the work of a type is behind.
public final class OverloadGauges {
  public static final Gauge BEHIND =
      new Gauge("talma.behind.seconds", "type", "How long the work of a type has been behind");
  public static final Gauge INBOX_AGE =
      new Gauge(
          "talma.inbox.age.seconds",
          "type",
          "How long calls from transactions and SQL have waited");

  private OverloadGauges() {}
}

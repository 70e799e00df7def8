package dev.talma.sample;

import dev.talma.Actor;
import dev.talma.Request;
import dev.talma.cron.Cron;
import dev.talma.streams.TopicType;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// The messages and the code of the list of alerts.
sealed interface Alerts {
  /// When the log gets a summary.
  Cron NIGHTLY = Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin"));

  /// The reminder for the summary.
  record Summarize() implements Alerts {}

  /// A device has sent no reading since this time.
  record Raise(String device, Instant silentSince) implements Alerts {}

  /// Asks for the list.
  record Show() implements Alerts, Request<Alerts, Log> {}

  /// The number of all alerts, and the latest 100 of them, the newest first.
  record Log(int total, List<Raise> latest) {
    private static final int LENGTH = 100;

    static final Log EMPTY = new Log(0, List.of());

    Log with(Raise alert) {
      return new Log(
          total + 1, Stream.concat(Stream.of(alert), latest.stream()).limit(LENGTH).toList());
    }
  }

  /// {@return the code of the list}
  ///
  /// @param news gets each alert, when it is stored
  static Actor<Alerts> actor(TopicType<Raise> news) {
    return Actor.stateful(
        Alerts.class,
        ctx -> {
          ctx.remindOn("summary", NIGHTLY, new Summarize());
          return Log.EMPTY;
        },
        (log, message, ctx) ->
            switch (message) {
              case Raise alert -> {
                news.on(ctx.system(), "all").publish(alert);
                yield log.with(alert);
              }
              case Summarize _ -> {
                LoggerFactory.getLogger("sample").info("{} alerts so far", log.total());
                yield log;
              }
              case Show show -> {
                ctx.reply(show, log);
                yield log;
              }
            });
  }
}

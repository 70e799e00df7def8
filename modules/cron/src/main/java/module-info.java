/// Cron expressions for calendar reminders.
@SuppressWarnings("requires-automatic") // cron-utils has a module name, but no descriptor
module dev.talma.cron {
  requires transitive dev.talma;
  requires com.cronutils;
  requires static org.jspecify;

  exports dev.talma.cron;

  provides dev.talma.spi.Schedule.Reader with
      dev.talma.cron.internal.CronReader;
}

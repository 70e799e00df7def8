package dev.talma.workflow.internal.run;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.spi.CallerBoundaryAware;
import org.slf4j.spi.LoggingEventBuilder;

/// The logger of a workflow's function, which is silent during a replay. See docs/adr/0080.
///
/// *Threading*: any thread.
final class ReplayLogger extends AbstractLogger {
  private static final long serialVersionUID = 1L;

  private final transient CallRecorder calls;
  private final transient Logger target;

  ReplayLogger(CallRecorder calls) {
    this.calls = calls;
    this.name = "workflow." + calls.self.type().name();
    this.target = LoggerFactory.getLogger(name);
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return AbstractLogger.class.getName();
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level,
      @Nullable Marker marker,
      String pattern,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    LoggingEventBuilder line = target.makeLoggingEventBuilder(level).setCause(thrown);
    if (line
        instanceof
        CallerBoundaryAware located) { // so the log shows the line number of the function
      located.setCallerBoundary(getFullyQualifiedCallerName());
    }
    (marker == null ? line : line.addMarker(marker))
        .log(pattern, arguments == null ? new Object[0] : arguments);
  }

  @Override
  public LoggingEventBuilder makeLoggingEventBuilder(Level level) {
    return target.makeLoggingEventBuilder(level);
  }

  @Override
  public boolean isTraceEnabled() {
    return target.isTraceEnabled() && !calls.isLogSilent();
  }

  @Override
  public boolean isTraceEnabled(Marker marker) {
    return target.isTraceEnabled(marker) && !calls.isLogSilent();
  }

  @Override
  public boolean isDebugEnabled() {
    return target.isDebugEnabled() && !calls.isLogSilent();
  }

  @Override
  public boolean isDebugEnabled(Marker marker) {
    return target.isDebugEnabled(marker) && !calls.isLogSilent();
  }

  @Override
  public boolean isInfoEnabled() {
    return target.isInfoEnabled() && !calls.isLogSilent();
  }

  @Override
  public boolean isInfoEnabled(Marker marker) {
    return target.isInfoEnabled(marker) && !calls.isLogSilent();
  }

  @Override
  public boolean isWarnEnabled() {
    return target.isWarnEnabled() && !calls.isLogSilent();
  }

  @Override
  public boolean isWarnEnabled(Marker marker) {
    return target.isWarnEnabled(marker) && !calls.isLogSilent();
  }

  @Override
  public boolean isErrorEnabled() {
    return target.isErrorEnabled() && !calls.isLogSilent();
  }

  @Override
  public boolean isErrorEnabled(Marker marker) {
    return target.isErrorEnabled(marker) && !calls.isLogSilent();
  }
}

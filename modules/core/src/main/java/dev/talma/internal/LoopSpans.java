package dev.talma.internal;

import dev.talma.spi.Tracing.Span;
import org.jspecify.annotations.Nullable;

/// The open spans of an actor of the loop style. The loop can handle two messages at a time: the
/// message that it has taken last, and the message of a selective receive inside the loop. The span
/// of a message ends when the actor waits for the next message. The same calls begin and end the
/// time of a message in a [LoopCellWithMetrics].
///
/// The methods do nothing if the system has neither metrics nor tracing. Only the thread of the
/// actor calls them.
final class LoopSpans {
  private Span ofLoop = Span.NONE;
  private Span ofReceive = Span.NONE;

  /// Called when the actor begins a run. The code before the first message belongs to the trace of
  /// the code that has started the actor.
  static void beginRun(ActorRuntime<?> cell) {
    Telemetry telemetry = cell.system.telemetry;
    if (telemetry != null) {
      keep(cell, telemetry.start(cell), false);
      if (cell instanceof LoopCellWithMetrics<?> timed) {
        timed.beginTimingOfInitialization();
      }
    }
  }

  /// Called when the actor has taken a message.
  ///
  /// @param isReceived whether a selective receive has taken the message
  static void begin(ActorRuntime<?> cell, Envelope envelope, boolean isReceived) {
    Telemetry telemetry = cell.system.telemetry;
    if (telemetry != null) {
      keep(cell, telemetry.handle(cell, envelope), isReceived);
      beginTiming(cell, envelope);
    }
  }

  /// Called when a receive has found no message in time.
  static void onTimeout(ActorRuntime<?> cell) {
    beginTiming(cell, cell.current);
  }

  private static void beginTiming(ActorRuntime<?> cell, @Nullable Envelope inHand) {
    if (cell instanceof LoopCellWithMetrics<?> timed) {
      timed.beginTiming(inHand);
    }
  }

  private static void endTiming(ActorRuntime<?> cell) {
    if (cell instanceof LoopCellWithMetrics<?> timed) {
      timed.endTiming();
    }
  }

  private static void keep(ActorRuntime<?> cell, Span span, boolean isReceived) {
    if (span == Span.NONE) {
      return;
    }
    ActorResources has = cell.resources();
    LoopSpans spans = has.spans == null ? new LoopSpans() : has.spans;
    has.spans = spans;
    if (isReceived) {
      spans.ofReceive = span;
    } else {
      spans.ofLoop = span;
    }
  }

  /// Called when the actor has handled the message of its last selective receive.
  static void endReceived(ActorRuntime<?> cell) {
    if (cell.current == null) {
      end(cell, null); // the actor has no loop around the selective receive
      return;
    }
    endTiming(cell);
    LoopSpans spans = of(cell);
    if (spans != null) {
      spans.endReceived(cell, null);
    }
  }

  /// Called when the actor has handled all its messages, or its run has ended.
  ///
  /// @param thrown the exception that has crashed the actor; null if there is none
  static void end(ActorRuntime<?> cell, @Nullable Throwable thrown) {
    endTiming(cell);
    LoopSpans spans = of(cell);
    if (spans != null) {
      spans.endReceived(cell, thrown); // first, because this span began last
      Span span = spans.ofLoop;
      spans.ofLoop = Span.NONE;
      end(cell, span, thrown);
    }
  }

  private void endReceived(ActorRuntime<?> cell, @Nullable Throwable thrown) {
    Span span = ofReceive;
    ofReceive = Span.NONE;
    end(cell, span, thrown);
  }

  private static void end(ActorRuntime<?> cell, Span span, @Nullable Throwable thrown) {
    Telemetry telemetry = cell.system.telemetry;
    if (telemetry != null) {
      telemetry.end(span, thrown);
    }
  }

  private static @Nullable LoopSpans of(ActorRuntime<?> cell) {
    ActorResources has = cell.system.telemetry == null ? null : cell.resourcesIfAny();
    return has == null ? null : has.spans;
  }
}

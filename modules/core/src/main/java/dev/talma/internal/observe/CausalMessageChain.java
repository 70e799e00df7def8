package dev.talma.internal.observe;

import dev.talma.ActorRef;
import dev.talma.internal.ActorRuntime;
import dev.talma.internal.ActorThreadLookup;
import dev.talma.internal.Envelope;
import dev.talma.observation.HandledMessage;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.spi.Metrics;
import dev.talma.spi.Tracing.Span;
import dev.talma.spi.Tracing.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// The messages that led to a message. While a system records histories, each message that an actor
/// sends has the history of the message that the actor was handling, and one more entry for this
/// message.
///
/// A history travels in the same way as a [Trace]: through asks, timers and to other nodes. So it
/// is a trace that contains the trace of the user.
///
/// *Memory*: a history contains only the names of classes, and no messages. Otherwise, a full
/// mailbox would keep many old messages in memory. Messages with the same cause share their
/// histories.
public sealed class CausalMessageChain implements Trace {
  /// A history has between `SHORTEST` and `2 * SHORTEST` entries if there were so many messages.
  private static final int SHORTEST = 8;

  private final Trace traced;

  /// The actor that has handled the message: an `ActorCell`, or the text of an actor on another
  /// node.
  private final Object actor;

  /// The class of the message, or the name of this class.
  private final Object message;

  private final @Nullable CausalMessageChain before;
  private final int length;

  /// The lines of this history for other nodes; null until a message that it has caused needs them.
  /// Two threads may both compute the same string.
  private @Nullable String lines;

  /// The history of a message from another node. Most histories are never read, so this one is parsed
  /// only when its message causes another message, or a crash.
  private static final class Received extends CausalMessageChain {
    private final String text;
    private @Nullable CausalMessageChain parsed;

    Received(Trace traced, String text) {
      super(traced, "", "", null);
      this.text = text;
    }

    @Nullable CausalMessageChain parsed() {
      CausalMessageChain history = parsed;
      if (history == null) {
        String[] parts = text.split("\n", 4 * SHORTEST + 1);
        for (int i = Math.min(parts.length, 4 * SHORTEST) / 2 * 2 - 2; i >= 0; i -= 2) {
          history = new CausalMessageChain(NONE, parts[i], parts[i + 1], history);
        }
        parsed = history;
      }
      return history;
    }
  }

  private CausalMessageChain(
      Trace traced, Object actor, Object message, @Nullable CausalMessageChain before) {
    this.traced = traced;
    this.actor = actor;
    this.message = message;
    this.before =
        before != null && before.length == 2 * SHORTEST - 1 ? before.last(SHORTEST - 1) : before;
    this.length = this.before == null ? 1 : this.before.length + 1;
  }

  private @Nullable CausalMessageChain last(int count) {
    return count == 0
        ? null
        : new CausalMessageChain(
            NONE, actor, message, before == null ? null : before.last(count - 1));
  }

  /// {@return the history of a message that the current thread sends now} If the thread handles no
  /// message, the result is the given trace.
  ///
  /// @param traced the trace of the message
  public static Trace onward(Trace traced) {
    if (!(ActorThreadLookup.currentCell() instanceof ActorRuntime<?> cell)) {
      return traced;
    }
    Envelope cause = cell.latest();
    return cause == null
        ? traced
        : new CausalMessageChain(traced, cell, cause.messageClass(), of(cause.trace()));
  }

  /// {@return a trace without its history}
  public static Trace traced(Trace trace) {
    return trace instanceof CausalMessageChain history ? history.traced : trace;
  }

  private static @Nullable CausalMessageChain of(Trace trace) {
    return switch (trace) {
      case Received received -> received.parsed();
      case CausalMessageChain history -> history;
      default -> null;
    };
  }

  /// {@return the messages that led to a message, the first message first}
  public static List<HandledMessage> before(@Nullable Envelope envelope) {
    List<HandledMessage> entries = new ArrayList<>();
    CausalMessageChain each = envelope == null ? null : of(envelope.trace());
    for (; each != null; each = each.before) {
      entries.add(new HandledMessage(each.actor.toString(), each.messageType()));
    }
    return List.copyOf(entries.reversed());
  }

  private String messageType() {
    return message instanceof Class<?> type ? type.getName() : message.toString();
  }

  // --- to other nodes

  /// {@return the fields of the user's trace, and the field of this history}
  public Map<String, String> write(Map<String, String> ofTrace) {
    String text = this instanceof Received received ? received.text : text();
    if (ofTrace.isEmpty()) {
      return Map.of(RoutableEnvelope.HISTORY, text);
    }
    Map<String, String> fields = new HashMap<>(ofTrace);
    fields.put(RoutableEnvelope.HISTORY, text);
    return fields;
  }

  /// {@return two lines for each of the last [#SHORTEST] entries, the newest first} The texts of actors and classes have only one
  /// line.
  private String text() {
    if (before == null) {
      return actor + "\n" + messageType();
    }
    String earlier = before.lines;
    if (earlier == null) { // all messages with the same cause share these lines
      var joined = new StringJoiner("\n");
      CausalMessageChain each = before;
      for (int entries = 1; each != null && entries < SHORTEST; entries++, each = each.before) {
        joined.add(each.actor.toString()).add(each.messageType());
      }
      earlier = joined.toString();
      before.lines = earlier;
    }
    return actor + "\n" + messageType() + "\n" + earlier;
  }

  /// {@return the history of a message from another node; the given trace if there is none}
  public static Trace read(Trace traced, Map<String, String> fields) {
    String text = fields.get(RoutableEnvelope.HISTORY);
    return text == null ? traced : new Received(traced, text);
  }

  // --- the trace of the user

  @Override
  public Map<String, String> fields() {
    return traced.fields();
  }

  @Override
  public Span handle(String type, ActorRef<?> handler, Object handled) {
    return traced.handle(type, handler, handled);
  }

  @Override
  public Span resume() {
    return traced.resume();
  }

  @Override
  public void end(Metrics.AskOutcome outcome) {
    traced.end(outcome);
  }
}

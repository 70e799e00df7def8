package dev.talma.agent;

import dev.talma.ActorRef;
import dev.talma.agent.Session.Draft;
import dev.talma.agent.Session.Entry;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Streaming that resumes. Each [Draft] has the whole text so far, so a lost or repeated draft does
/// no harm. Each reader compares a draft with its own position, and sends only the difference.
interface TokenFeed {

  /// Publishes the tokens of one attempt of a step.
  final class Writer {
    @SuppressWarnings("JdkObsolete") // several threads use it
    private final StringBuffer text = new StringBuffer();

    private final ActorRef<Session> session;
    private final int entries;

    Writer(ActorRef<Session> session, int entries) {
      this.session = session;
      this.entries = entries;
    }

    /// Any thread may call this method. It does not wait.
    void append(String token) {
      text.append(token);
    }

    /// Waits for the result on the thread of the step, and publishes new text every 50 ms. It
    /// repeats the draft each second, because a session that moves forgets it.
    <T> T publishUntil(Future<T> result) throws Exception {
      String attempt = UUID.randomUUID().toString(); // Attempt.number() can repeat after a crash
      try {
        for (int tick = 0, sent = 0; ; tick++) {
          String now = text.toString();
          if (now.length() > sent || tick % 20 == 0) {
            session.send(new Draft(entries, attempt, now));
            sent = now.length();
          }
          try {
            return result.get(50, TimeUnit.MILLISECONDS);
          } catch (TimeoutException _) {
            // the model still writes
          }
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof Exception cause ? cause : e;
      } finally {
        result.cancel(false); // tells the callback that the step was interrupted
      }
    }
  }

  /// What a browser has received, and the id of its last event. `7:a1:20` means seven entries, and
  /// 20 characters of the attempt `a1`.
  record Position(int entries, String attempt, int length) {
    static final String FORMAT = "\\d{1,9}:[\\w-]*:\\d{1,9}";

    static Position parse(String id) {
      String[] parts = id.split(":");
      return new Position(Integer.parseInt(parts[0]), parts[1], Integer.parseInt(parts[2]));
    }

    /// Sends the events that lead from this position to the draft. {@return the new position}
    Position advance(Draft draft, ActorRef<Session> session, SseEmitter out) throws IOException {
      Position at = this;
      while (at.entries < draft.entries()) {
        for (Entry next : session.ask(new Session.Read(at.entries, 100))) {
          at = new Position(at.entries + 1, "", 0).send(out, next.kind(), next.id(), next.text());
        }
      }
      if (at.entries > draft.entries() || draft.attempt().isEmpty()) {
        return at; // the draft is outdated, or the session has moved and awaits the next one
      }
      if (at.length > 0 && !at.attempt.equals(draft.attempt())) {
        at = new Position(at.entries, "", 0).send(out, "void", "", "");
      }
      if (at.length < draft.text().length()) {
        var end = new Position(at.entries, draft.attempt(), draft.text().length());
        at = end.send(out, "tokens", "", draft.text().substring(at.length));
      }
      return at;
    }

    private Position send(SseEmitter out, String kind, String id, String text) throws IOException {
      var event = SseEmitter.event().id(entries + ":" + attempt + ":" + length);
      out.send(event.data(Map.of("kind", kind, "id", id, "text", text)));
      return this;
    }
  }
}

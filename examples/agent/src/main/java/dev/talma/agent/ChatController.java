package dev.talma.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.http.HttpStatus.BAD_REQUEST;
import static org.springframework.http.HttpStatus.CONFLICT;
import static org.springframework.http.HttpStatus.SERVICE_UNAVAILABLE;

import dev.talma.Done;
import dev.talma.TalmaException;
import dev.talma.agent.TokenFeed.Position;
import dev.talma.durable.ReusedIdException;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.WorkflowRefs;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// The routes of the page. Each request is idempotent, and may go to any replica.
@RestController
@RequestMapping("/sessions/{name:[\\w-]{1,64}}")
record ChatController(ActorRefs<Session> sessions, WorkflowRefs<Turn.Input, Done> turns) {

  @PutMapping("/turns/{turn}")
  void say(@PathVariable String name, @PathVariable UUID turn, InputStream body)
      throws IOException {
    String text = new String(body.readNBytes(80_000), UTF_8); // a char has at most 3 bytes
    require(!text.isBlank() && text.length() <= 20_000, BAD_REQUEST, "Send 1 to 20,000 characters");
    boolean hasStarted = sessions.get(name).askOnce(turn.toString(), new Session.Say(turn, text));
    String advice = "Wait for its end or stop it, and then send the question with a new turn id";
    require(hasStarted, CONFLICT, "Another turn was open. " + advice); // askOnce repeats its reply
  }

  @PutMapping("/turns/{turn}/approval")
  void approve(@PathVariable String name, @PathVariable UUID turn, @RequestBody Turn.Approval it) {
    require(it.call() != null && it.call().matches("[\\w-]{1,64}"), BAD_REQUEST, "Name the call");
    try {
      turns.get(name + "/" + turn).deliver(it.call(), it); // the first decision for a call counts
    } catch (NotDeliveredException e) {
      throw new ResponseStatusException(CONFLICT, "The turn is not open", e);
    } catch (IllegalStateException e) {
      if (!(e.getCause() instanceof ReusedIdException)) {
        throw e;
      }
      throw new ResponseStatusException(CONFLICT, "The call has another decision", e);
    }
  }

  /// Succeeds when the turn has ended, so no tool runs afterwards.
  @PutMapping("/turns/{turn}/stop")
  void stop(@PathVariable String name, @PathVariable UUID turn) {
    var workflow = turns.get(name + "/" + turn);
    require(workflow.status().phase() != Phase.NOT_STARTED, SERVICE_UNAVAILABLE, "Not started yet");
    Cancellation result = workflow.cancel(Duration.ofSeconds(10));
    require(result != Cancellation.PENDING, SERVICE_UNAVAILABLE, "A tool is still running");
  }

  @GetMapping("/events")
  SseEmitter events(
      @PathVariable String name,
      @RequestHeader(name = "Last-Event-ID", defaultValue = "0::0") String id) {
    require(id.matches(Position.FORMAT), BAD_REQUEST, "Last-Event-ID is no id of an event");
    Position start = Position.parse(id);
    var last = new Session.Read(start.entries() - 1, 1);
    boolean exists = start.entries() == 0 || !sessions.get(name).ask(last).isEmpty();
    require(exists, BAD_REQUEST, "The session has no such event");
    var out = new SseEmitter(0L);
    Thread.startVirtualThread(() -> follow(name, new AtomicReference<>(start), out));
    return out;
  }

  private void follow(String name, AtomicReference<Position> at, SseEmitter out) {
    var drafts = sessions.stream(name, Session.Watch::new).withBuffer(10);
    try {
      out.send(SseEmitter.event().reconnectTime(500));
      drafts
          .droppingOldest(_ -> new Session.Draft(0, "", "")) // the newest draft is enough
          .forEach(
              Duration.ofSeconds(15),
              draft -> {
                if (draft.isPresent()) {
                  at.set(at.get().advance(draft.get(), sessions.get(name), out));
                } else {
                  out.send(SseEmitter.event().comment("")); // fails if the browser has left
                }
              });
      out.complete();
    } catch (TalmaException _) {
      out.complete(); // the browser connects again, with its last id
    } catch (IOException | IllegalStateException _) {
      // the connection has ended
    }
  }

  private static void require(boolean condition, HttpStatus status, String reason) {
    if (!condition) {
      throw new ResponseStatusException(status, reason);
    }
  }
}

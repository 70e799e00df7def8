package dev.talma.spring;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter.DataWithMediaType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Writes one stream as Server-Sent Events, with a heartbeat while no event comes. A servlet container
/// notices a closed connection only when a write fails.
///
/// *Threading*: the stream's own virtual thread writes the events, and a second one the heartbeats.
/// So a client that does not read blocks no shared thread. The emitter keeps the writes apart. Nothing is
/// written until the thread of the request has [left its filters][FilterExit].
final class StreamWriter implements Flow.Subscriber<Object> {
  /// No empty line follows, because Spring's `WebClient` would take it for an event without data.
  private static final Set<DataWithMediaType> HEARTBEAT =
      Set.of(new DataWithMediaType(":\n", MediaType.TEXT_PLAIN));

  private static final boolean PROPAGATES_CONTEXT =
      ClassUtils.isPresent(
          "io.micrometer.context.ContextSnapshot", StreamWriter.class.getClassLoader());

  private final SseEmitter emitter;
  private final long heartbeatNanos;
  private final CompletableFuture<?> filterExit;
  private final CountDownLatch ended = new CountDownLatch(1);

  /// Writes [#event]. As in Spring, serializers see the propagated thread-locals of the request.
  private final Runnable writeInContext;

  private Set<DataWithMediaType> event = Set.of();
  private volatile Flow.@Nullable Subscription subscription;
  private volatile long wroteAt = System.nanoTime();

  /// Called on the thread of the request, before Spring gets the emitter.
  StreamWriter(SseEmitter emitter, Duration heartbeat, CompletableFuture<?> filterExit) {
    this.emitter = emitter;
    this.filterExit = filterExit;
    this.heartbeatNanos = TimeUnit.NANOSECONDS.convert(heartbeat);
    Runnable write = () -> write(event);
    this.writeInContext =
        PROPAGATES_CONTEXT ? new ContextPropagatingTaskDecorator().decorate(write) : write;
    emitter.onCompletion(this::end);
    emitter.onTimeout(this::onComplete);
    emitter.onError(this::onError);
  }

  @Override
  public void onSubscribe(Flow.Subscription made) {
    subscription = made;
    if (ended.getCount() == 0) {
      made.cancel();
      return;
    }
    if (heartbeatNanos > 0) {
      Thread _ =
          Thread.ofVirtual()
              .name("talma-heartbeat")
              .inheritInheritableThreadLocals(false)
              .start(this::sendHeartbeats);
    }
    made.request(Long.MAX_VALUE); // during a blocked write, events wait in the stream's buffer
  }

  @Override
  public void onNext(Object next) {
    try {
      event = partsOf(next);
      writeInContext.run();
    } catch (RuntimeException | Error failure) {
      onError(failure); // or the heartbeats would keep a dead stream open
    } finally {
      event = Set.of();
    }
  }

  private static Set<DataWithMediaType> partsOf(Object event) {
    var parts = SseEmitter.event();
    if (!(event instanceof ServerSentEvent<?> it)) {
      return parts.data(event, MediaType.APPLICATION_JSON).build();
    }
    Optional.ofNullable(it.id()).ifPresent(parts::id);
    Optional.ofNullable(it.event()).ifPresent(parts::name);
    Optional.ofNullable(it.data()).ifPresent(parts::data);
    Optional.ofNullable(it.retry()).map(Duration::toMillis).ifPresent(parts::reconnectTime);
    Optional.ofNullable(it.comment()).ifPresent(parts::comment);
    return parts.build();
  }

  private void sendHeartbeats() {
    try {
      while (!ended.await(nanosUntilHeartbeat(), TimeUnit.NANOSECONDS)) {
        if (nanosUntilHeartbeat() <= 0) {
          write(HEARTBEAT);
        }
      }
    } catch (InterruptedException interrupted) {
      onError(interrupted);
    }
  }

  private long nanosUntilHeartbeat() {
    long last = wroteAt;
    return heartbeatNanos - (System.nanoTime() - last);
  }

  private void write(Set<DataWithMediaType> parts) {
    try {
      var _ = filterExit.join();
      emitter.send(parts);
      wroteAt = System.nanoTime();
    } catch (IOException | RuntimeException failure) {
      onError(failure);
    }
  }

  @Override
  public void onError(Throwable failure) {
    if (ended.getCount() == 0) {
      return; // for example, a heartbeat has come just after the last event
    }
    finish(() -> emitter.completeWithError(failure));
  }

  @Override
  public void onComplete() {
    finish(emitter::complete);
  }

  /// Does not wait for the filters, because the thread of the request may be the caller. The last call
  /// throws only if the server has already ended the request, so its exception is ignored.
  private void finish(Runnable lastCall) {
    end();
    var _ = filterExit.thenRun(lastCall);
  }

  private void end() {
    ended.countDown();
    Flow.Subscription current = subscription;
    if (current != null) {
      current.cancel();
    }
  }
}

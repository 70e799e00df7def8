package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import ch.qos.logback.classic.Level;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Selection;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Style;
import dev.talma.spi.Metrics;
import dev.talma.spi.Tracing;
import dev.talma.support.LoggedErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.slf4j.MDC;

/// Tests which code belongs to the trace of a message.
@BothStyles
class TracingTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration SOON = Duration.ofMillis(1);

  /// A trace that is a text. The text contains the names of all actors and asks on the way.
  private static final class Texts implements Tracing {
    private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();
    final LinkedBlockingQueue<String> ended = new LinkedBlockingQueue<>();

    @Override
    public Trace current() {
      String text = CURRENT.get();
      return text == null ? Trace.NONE : new TextTrace(text);
    }

    @Override
    public Trace ask(String type, ActorRef<?> target, Object request) {
      String text = CURRENT.get();
      return text == null ? Trace.NONE : new TextTrace(text + " ask");
    }

    @Override
    public Trace read(Map<String, String> fields) {
      throw new IllegalStateException("there is only one node");
    }

    private Span enter(String text) {
      String before = CURRENT.get();
      CURRENT.set(text);
      MDC.put("trace", text);
      return thrown -> {
        ended.add(text + thrown.map(t -> " failed: " + t.getMessage()).orElse(""));
        CURRENT.set(before);
        MDC.put("trace", before);
      };
    }

    private final class TextTrace implements Trace {
      private final String text;

      TextTrace(String text) {
        this.text = text;
      }

      @Override
      public Span handle(String type, ActorRef<?> actor, Object message) {
        return enter(text + " " + actor.name());
      }

      @Override
      public Span resume() {
        return enter(text);
      }

      @Override
      public void end(Metrics.AskOutcome outcome) {
        ended.add(text + " " + outcome);
      }

      @Override
      public Map<String, String> fields() {
        return Map.of();
      }
    }
  }

  private sealed interface Step {
    record Say() implements Step {}

    record Then(java.util.function.Consumer<Context<Step>> code) implements Step {}

    record Question() implements Step, Request<Step, String> {}
  }

  @Parameter Style style;
  private final Texts texts = new Texts();
  private final LinkedBlockingQueue<String> said = new LinkedBlockingQueue<>();
  private ActorSystem system;

  @BeforeEach
  void createSystem() {
    system = ActorSystem.create("shop", s -> s.withTracing(texts));
  }

  @AfterEach
  void closeSystem() {
    system.close();
  }

  private ActorRef<Step> start(String name) {
    return system.spawn(name, style.of(this::handle));
  }

  private void handle(Step step, Context<Step> ctx) {
    switch (step) {
      case Step.Say _ -> say();
      case Step.Then(var code) -> code.accept(ctx);
      case Step.Question request -> ctx.reply(request, here());
    }
  }

  private void say() {
    said.add(here());
  }

  private static String here() {
    return String.valueOf(Texts.CURRENT.get());
  }

  private void assertSaid(String expected) throws InterruptedException {
    assertEquals(expected, said.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  /// Waits until a span ends as expected. Spans of other actors may end before it.
  private void assertEnded(String expected) throws InterruptedException {
    List<String> seen = new ArrayList<>();
    while (!seen.contains(expected)) {
      String ended = texts.ended.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertNotNull(ended, () -> "no span ended as \"" + expected + "\", only " + seen);
      seen.add(ended);
    }
  }

  /// Sends a message that belongs to the trace `web`.
  private static void sendTraced(ActorRef<Step> actor, Step step) {
    Texts.CURRENT.set("web");
    try {
      actor.send(step);
    } finally {
      Texts.CURRENT.remove();
    }
  }

  @Test
  @Tag("V-13")
  void messagesOfHandlingActorBelongToTraceOfItsMessage() throws InterruptedException {
    ActorRef<Step> a = start("a");
    ActorRef<Step> b = start("b");
    sendTraced(a, new Step.Then(_ -> b.send(new Step.Say())));
    assertSaid("web a b");
    assertEnded("web a");
    a.send(new Step.Say());
    assertSaid("null");
    a.send(new Step.Then(_ -> b.send(new Step.Say())));
    assertSaid("null");
  }

  @Test
  @Tag("V-13")
  void askHasTraceOfItsOwnThatEndsWithOutcome() throws InterruptedException {
    ActorRef<Step> a = start("a");
    ActorRef<Step> b = start("b");
    sendTraced(
        a,
        new Step.Then(_ -> {
          said.add(b.ask(new Step.Question()));
          say();
        }));
    assertSaid("web a ask b");
    assertSaid("web a");
  }

  @Test
  @Tag("V-13")
  void replyOfContextAskBelongsToTraceOfAsker() throws InterruptedException {
    ActorRef<Step> a = start("a");
    ActorRef<Step> b = start("b");
    sendTraced(
        a,
        new Step.Then(ctx ->
            ctx.ask(b, new Step.Question(), PATIENCE, _ -> new Step.Say(), _ -> new Step.Say())));
    assertSaid("web a a");
  }

  @Test
  @Tag("V-13")
  void codeAfterAsyncAskBelongsToTraceOfAsker() throws InterruptedException {
    ActorRef<Step> a = start("a");
    ActorRef<Step> b = start("b");
    sendTraced(a, new Step.Then(_ -> b.askAsync(new Step.Question()).thenAccept(_ -> say())));
    assertSaid("web a");
  }

  @Test
  @Tag("V-13")
  void singleTimerKeepsTraceAndPeriodicTimerDoesNot() throws InterruptedException {
    ActorRef<Step> a = start("a");
    sendTraced(a, new Step.Then(ctx -> ctx.schedule(new Step.Say(), SOON)));
    assertSaid("web a a");
    sendTraced(a, new Step.Then(ctx -> ctx.scheduleEvery(new Step.Say(), SOON)));
    assertSaid("null");
  }

  @Test
  @Tag("V-13")
  void backgroundWorkAndItsResultBelongToTrace() throws InterruptedException {
    ActorRef<Step> a = start("a");
    sendTraced(
        a,
        new Step.Then(ctx ->
            ctx.async(
                () -> {
                  say();
                  return "done";
                },
                _ -> new Step.Say())));
    assertSaid("web a");
    assertSaid("web a a");
  }

  @Test
  @Tag("V-13")
  void crashEndsSpanAsFailed() throws InterruptedException {
    ActorRef<Step> a = start("a");
    sendTraced(
        a,
        new Step.Then(_ -> {
          throw new IllegalStateException("on purpose");
        }));
    assertEnded("web a failed: on purpose");
  }

  @Test
  @Tag("V-13")
  void crashIsLoggedWithinTraceOfItsMessage() {
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      sendTraced(
          start("a"),
          new Step.Then(_ -> {
            throw new IllegalStateException("on purpose");
          }));
      log.awaitLine("ERROR shop:/a crashed");
      assertEquals(
          List.of("web"),
          log.events().stream()
              .filter(event -> event.getLevel() == Level.ERROR)
              .map(event -> event.getMDCPropertyMap().get("trace"))
              .toList());
    }
  }

  @Test
  @Tag("V-13")
  void selectiveReceiveBelongsToTraceOfReceivedMessage() throws InterruptedException {
    ActorRef<Step> a =
        system.spawn(
            "a",
            (mailbox, _) -> {
              for (int i = 0; i < 3; i++) {
                mailbox.receive(Selection::take);
                say();
              }
            });
    sendTraced(a, new Step.Say());
    assertSaid("web a");
    a.send(new Step.Say());
    assertSaid("null");
    sendTraced(a, new Step.Say());
    assertSaid("web a");
  }
}

package dev.talma.actors.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Down;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// The common parts of the contract tests: a system on virtual time, a [Journal], and [Puppet]
/// actors.
public abstract class Contract {
  public static final Duration PATIENCE = Journal.PATIENCE;

  /// A timeout that never passes in a test, because only the test moves the virtual clock.
  public static final Duration AGES = Duration.ofDays(1);

  public TestSystem system;
  public Journal journal;

  /// The style of the [Puppet] actors.
  public abstract Style style();

  @BeforeEach
  public void createSystem() {
    journal = new Journal();
    system =
        TestSystem.create(
            "contract", s -> s.withVirtualTime().withPatience(PATIENCE).toleratingCrashes());
  }

  @AfterEach
  void closeSystem() {
    system.close();
  }

  // --- puppets

  public Actor<Cue> puppet(String name) {
    return style().actor(() -> new Puppet(name, journal));
  }

  /// Starts a [Puppet], and waits until it has handled its first message.
  public ActorRef<Cue> start(String name) {
    return start(name, puppet(name));
  }

  public ActorRef<Cue> start(String name, Actor<Cue> actor) {
    ActorRef<Cue> ref = system.spawn(name, actor);
    settled(ref);
    return ref;
  }

  /// Starts a [Puppet] as the child of another actor.
  public ActorRef<Cue> startChild(ActorRef<Cue> parent, String name) {
    return startChild(parent, name, puppet(name));
  }

  public ActorRef<Cue> startChild(ActorRef<Cue> parent, String name, Actor<Cue> actor) {
    ActorRef<Cue> child = in(parent, ctx -> ctx.spawn(name, actor));
    settled(child);
    return child;
  }

  /// Waits until an actor has handled all messages that are in its mailbox now.
  public static void settled(ActorRef<Cue> ref) {
    assertEquals("settled", ref.ask(Cue.echo("settled"), AGES));
  }

  /// Makes an actor run a function.
  ///
  /// @return the result
  public static <T> T in(ActorRef<Cue> ref, Function<? super Context<Cue>, ? extends T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    ref.send(
        Cue.act(ctx -> {
          try {
            result.complete(work.apply(ctx));
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          }
        }));
    return value(result);
  }

  /// Makes an actor run an action, and waits until the action has ended.
  public static void tell(ActorRef<Cue> ref, Consumer<? super Context<Cue>> work) {
    boolean _ =
        in(
            ref,
            ctx -> {
              work.accept(ctx);
              return true;
            });
  }

  /// Makes an actor wait at a gate while it handles a message.
  public Gate hold(ActorRef<Cue> ref) {
    Gate gate = system.gate("hold " + ref.name());
    ref.send(Cue.act("held", _ -> gate.pass()));
    gate.awaitArrival();
    return gate;
  }

  public void awaitEnd(ActorRef<?> ref) {
    try {
      assertTrue(ref.awaitTermination(PATIENCE), () -> ref + " has not ended\n" + system.tree());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  /// {@return a future that completes with the signal about an actor's end} Earlier monitors of the
  /// actor get their signals first.
  public CompletableFuture<Down> witness(ActorRef<?> ref) {
    CompletableFuture<Down> notice = new CompletableFuture<>();
    ActorRef<Cue> witness = start("witness-of-" + ref.name());
    tell(witness, ctx -> ctx.monitor(ref, down -> Cue.act(_ -> notice.complete(down))));
    return notice;
  }

  /// Expects that the name of an actor is free as soon as the actor has crashed. Sends a request
  /// that makes the actor crash. When this ask fails, a new actor must get the same name.
  public void assertSuccessorOf(ActorRef<Cue> actor) {
    assertInstanceOf(
        ActorRef.class,
        value(
            actor
                .askAsync(
                    Cue.question((_, _) -> {
                      throw new IllegalStateException("on purpose");
                    }),
                    AGES)
                .handle((_, _) -> system.spawn(actor.name(), puppet("next")))));
  }

  // --- futures

  /// Waits for a future.
  ///
  /// @return its value
  public static <T> T value(Future<T> future) {
    try {
      return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    } catch (TimeoutException e) {
      throw new AssertionError("no outcome within " + PATIENCE, e);
    }
  }

  /// Waits until a future fails.
  ///
  /// @return the exception
  public static <E extends Throwable> E failure(Class<E> type, Future<?> future) {
    return assertInstanceOf(type, assertThrows(type, () -> value(future)));
  }

  /// Expects that the message of an exception contains all given texts.
  public static void assertSays(Throwable failure, Object... parts) {
    for (Object part : parts) {
      assertTrue(
          String.valueOf(failure.getMessage()).contains(part.toString()),
          () -> "\"" + failure.getMessage() + "\" does not say \"" + part + "\"");
    }
  }

  // --- counters and dead letters

  /// Waits until a counter of the system has the expected value.
  public <T> void awaitCount(T expected, Function<? super Counters, ? extends T> figure) {
    Await.untilPasses(PATIENCE, () -> assertEquals(expected, figure.apply(system.counters())));
  }

  /// {@return the messages that have become dead letters for the given reason}
  public List<Object> deadLetters(DeadLetter.Reason reason) {
    Await.until(
        "the test system has recorded all dead letters",
        PATIENCE,
        () -> system.deadLetters().all().size() >= system.counters().deadLettersTotal());
    return system.deadLetters().all().stream()
        .filter(letter -> letter.reason() == reason)
        .map(DeadLetter::message)
        .toList();
  }
}

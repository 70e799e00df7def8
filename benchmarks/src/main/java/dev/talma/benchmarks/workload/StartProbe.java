package dev.talma.benchmarks.workload;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.Request;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// A program that starts an actor, asks it one question, and ends. It measures the time from the
/// start of the process to the reply.
///
/// Prints `sample start MS`. [dev.talma.benchmarks.Main] runs this program in a new JVM, and sets
/// the property [#LAUNCHED].
public final class StartProbe {
  /// The system property with the time at which the process was started, as
  /// [System#currentTimeMillis] returns it.
  public static final String LAUNCHED = "talma.benchmarks.launched";

  private StartProbe() {}

  /// The request to Talma's actor.
  record Get() implements Request<Get, Integer> {}

  /// Runs the measurement for one of the compared systems.
  ///
  /// @param args the system to measure: `pekko`, `handler` or `loop`
  public static void main(String... args) {
    int reply =
        switch (args[0]) {
          case "pekko" -> OnPekko.ask();
          case "handler" -> ask(Actor.handler(() -> (get, ctx) -> ctx.reply(get, 1)));
          case "loop" ->
              ask((mailbox, ctx) -> {
                for (var get : mailbox) {
                  ctx.reply(get, 1);
                }
              });
          default -> throw new IllegalArgumentException(args[0]);
        };
    long millis = System.currentTimeMillis() - Long.getLong(LAUNCHED);
    System.out.println("sample start " + reply * millis);
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static int ask(Actor<Get> actor) {
    return ActorSystem.create("start").spawn(actor).ask(new Get());
  }

  /// The same program with Pekko. It is a class of its own, so that the JVM does not load Pekko's
  /// classes for Talma.
  private static final class OnPekko {
    /// The request to Pekko's actor.
    record Question(ActorRef<Integer> replyTo) {}

    static int ask() {
      var system =
          org.apache.pekko.actor.typed.ActorSystem.create(
              Behaviors.<Question>receiveMessage(question -> {
                question.replyTo().tell(1);
                return Behaviors.same();
              }),
              "start");
      return AskPattern.<Question, Integer>ask(
              system, Question::new, Duration.ofSeconds(5), system.scheduler())
          .toCompletableFuture()
          .join();
    }
  }
}

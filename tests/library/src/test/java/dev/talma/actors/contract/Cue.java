package dev.talma.actors.contract;

import dev.talma.Context;
import dev.talma.Request;

/// The messages of a [Puppet]. Each message contains the code that the puppet runs when it gets the
/// message. This makes the tests easy to read, because they contain the code of their actors in the
/// order in which it runs.
public sealed interface Cue {

  /// Makes the actor add a line to the journal.
  record Note(String text) implements Cue {
    @Override
    public String toString() {
      return text;
    }
  }

  /// Runs an action.
  record Act(String name, Deed deed) implements Cue {
    @Override
    public String toString() {
      return name;
    }
  }

  /// A request that contains the code to handle it.
  record Question(String name, Treatment treatment) implements Cue, Request<Cue, String> {
    @Override
    public String toString() {
      return name;
    }
  }

  /// The code of an action.
  @FunctionalInterface
  interface Deed {
    void in(Context<Cue> ctx) throws Exception;
  }

  /// The code that handles a request.
  @FunctionalInterface
  interface Treatment {
    void of(Question question, Context<Cue> ctx) throws Exception;
  }

  static Cue note(String text) {
    return new Note(text);
  }

  static Cue act(Deed deed) {
    return new Act("act", deed);
  }

  static Cue act(String name, Deed deed) {
    return new Act(name, deed);
  }

  /// {@return a message that makes its receiver crash}
  static Cue crash(String message) {
    return new Act(
        "crash",
        ctx -> {
          throw new IllegalStateException(message);
        });
  }

  static Question question(Treatment treatment) {
    return new Question("question", treatment);
  }

  static Question question(String name, Treatment treatment) {
    return new Question(name, treatment);
  }

  /// {@return a request that gets the given reply}
  static Question echo(String answer) {
    return new Question("echo " + answer, (question, ctx) -> ctx.reply(question, answer));
  }
}

package dev.talma.actors.contract;

import dev.talma.Context;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemRequest;

/// System messages with code that the receiver runs. System messages do not belong to the actor's
/// protocol, but a [Cue] does.
public sealed interface Whisper extends SystemMessage {

  /// Runs an action.
  record Act(String name, Deed deed) implements Whisper {
    @Override
    public String toString() {
      return name;
    }
  }

  /// A request that contains the code to handle it.
  record Question(String name, Treatment treatment) implements Whisper, SystemRequest<String> {
    @Override
    public String toString() {
      return name;
    }
  }

  /// A system request that no actor in these tests handles.
  record Gibberish() implements SystemRequest<String> {}

  /// The code of an action.
  @FunctionalInterface
  interface Deed {
    void in(Context<?> ctx) throws Exception;
  }

  /// The code that handles a request.
  @FunctionalInterface
  interface Treatment {
    void of(Question question, Context<?> ctx) throws Exception;
  }

  static Act act(Deed deed) {
    return new Act("whisper", deed);
  }

  static Act note(Journal journal, String text) {
    return new Act(text, _ -> journal.add(text));
  }

  static Question question(Treatment treatment) {
    return new Question("whispered question", treatment);
  }

  /// {@return a request that gets the given reply}
  static Question echo(String answer) {
    return question((question, ctx) -> BehaviourContext.of(ctx).replySystem(question, answer));
  }

  /// Makes an actor handle [Whisper] messages until it ends or restarts.
  static void heed(Context<?> ctx) {
    BehaviourContext.of(ctx).onSystemMessage(message -> understood(message, ctx));
  }

  private static boolean understood(SystemMessage message, Context<?> ctx) {
    try {
      switch (message) {
        case Act(_, Deed deed) -> deed.in(ctx);
        case Question question -> question.treatment().of(question, ctx);
        default -> {
          return false;
        }
      }
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    return true;
  }
}

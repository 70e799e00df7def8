package dev.talma.examples.basics;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;

/// A theatre. The stage is the parent of its crew, and each child has its own supervision: a crash
/// restarts the child, ends the child, or crashes the parent, too. Before a parent stops, all its
/// children stop, in the reverse order of their start.
final class ParentChild {

  sealed interface Member {
    /// Gives a cue to a member of the crew. The reply is the number of cues since the member
    /// started.
    record Cue() implements Member, Request<Member, Integer> {}

    record Trip(String over) implements Member {}
  }

  record Crew(ActorRef<Member> lights, ActorRef<Member> sound, ActorRef<Member> curtain) {}

  /// The messages of the stage.
  record GetCrew() implements Request<GetCrew, Crew> {}

  static Actor<Member> member(String name) {
    return (mailbox, ctx) -> {
      int cues = 0; // a restart begins at zero again
      for (var msg : mailbox) {
        switch (msg) {
          case Member.Cue cue -> ctx.reply(cue, ++cues);
          case Member.Trip(String over) -> throw new IllegalStateException("tripped over " + over);
        }
      }
      IO.println("  " + name + ": off"); // the clean-up code, after the loop
    };
  }

  static Actor<GetCrew> stage() {
    return (mailbox, ctx) -> {
      var crew =
          new Crew(
              ctx.spawn("lights", member("lights").supervised(Restart.upTo(3))),
              // this child is not supervised, so a crash ends it
              ctx.spawn("sound", member("sound")),
              ctx.spawn("curtain", member("curtain").supervised(Supervision.escalate())));
      IO.println("  stage: open");
      for (var get : mailbox) {
        ctx.reply(get, crew);
      }
      IO.println("  stage: closed"); // the children have ended earlier
    };
  }

  static void main() {
    try (var system = ActorSystem.create("theatre")) {
      ActorRef<GetCrew> stage = system.spawn("stage", stage().supervised(Restart.upTo(1)));
      Crew crew = stage.ask(new GetCrew());
      IO.println("cues for the lights: " + crew.lights().ask(new Member.Cue()));
      IO.println("cues for the lights: " + crew.lights().ask(new Member.Cue()));

      IO.println("the lights trip and restart: the same reference, fresh state");
      crew.lights().send(new Member.Trip("a cable"));
      IO.println("cues for the lights: " + crew.lights().ask(new Member.Cue()));

      IO.println("the sound trips and ends; the others go on");
      crew.sound().send(new Member.Trip("a cello"));
      IO.println("  the sound has " + crew.sound().onExit().join());
      IO.println("cues for the lights: " + crew.lights().ask(new Member.Cue()));

      IO.println("the curtain trips and escalates: the stage restarts with a new crew");
      crew.curtain().send(new Member.Trip("itself"));
      crew.lights().onExit().join();
      Crew newCrew = stage.ask(new GetCrew());
      IO.println("cues for the new lights: " + newCrew.lights().ask(new Member.Cue()));

      IO.println("the show is over: the last one in is the first one out");
    }
  }

  private ParentChild() {}
}

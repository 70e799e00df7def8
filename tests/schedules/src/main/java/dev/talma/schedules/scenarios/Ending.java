package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Choices.choose;

import dev.talma.ActorRef;
import dev.talma.schedules.scenarios.Msg.Crash;
import dev.talma.schedules.scenarios.Msg.Quit;

/// The ways in which a scenario ends an actor.
enum Ending {
  NONE,
  STOP,
  KILL,
  CRASH,
  QUIT,
  STOP_AND_KILL,
  CRASH_AND_STOP,
  CRASH_AND_KILL;

  static Ending any() {
    return choose(STOP, KILL, CRASH, QUIT, STOP_AND_KILL, CRASH_AND_STOP, CRASH_AND_KILL);
  }

  void applyTo(ActorRef<Msg> actor) {
    applyTo(actor, new Crash(), new Quit());
  }

  <M> void applyTo(ActorRef<M> actor, M crash, M quit) {
    if (this == QUIT) {
      actor.send(quit);
    }
    if (crashes()) {
      actor.send(crash);
    }
    if (this == STOP || this == STOP_AND_KILL || this == CRASH_AND_STOP) {
      actor.stop();
    }
    if (kills()) {
      actor.kill();
    }
  }

  boolean crashes() {
    return this == CRASH || this == CRASH_AND_STOP || this == CRASH_AND_KILL;
  }

  boolean kills() {
    return this == KILL || this == STOP_AND_KILL || this == CRASH_AND_KILL;
  }

  boolean isOrderly() {
    return !crashes() && !kills();
  }
}

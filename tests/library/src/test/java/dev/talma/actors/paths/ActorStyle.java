package dev.talma.actors.paths;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Supervision;
import dev.talma.otp.GenServer;
import dev.talma.otp.StateAndData;

/// The ways to write an actor. Each runs the code of a case as a user of that style would write it.
enum ActorStyle {
  LOOP,
  HANDLER,
  STATEFUL,
  SERVER,
  MACHINE;

  Actor<Word> actor(PathCell cell) {
    Actor<Word> actor =
        switch (this) {
          case LOOP -> PlainStyles.loop(cell);
          case HANDLER -> PlainStyles.handler(cell);
          case STATEFUL -> PlainStyles.stateful(cell);
          case SERVER -> GenServer.actor(() -> new CaseServer(cell));
          case MACHINE -> GenServer.actor(() -> new CaseMachine(cell));
        };
    Supervision supervision = cell.pathCase.supervision;
    // A loop resumes by its own catch block.
    return this == LOOP && supervision == Supervision.resume()
        ? actor
        : actor.supervised(supervision);
  }

  ActorType<Word> withState(ActorType<Word> type) {
    return this == MACHINE
        ? type.withGenericState(StateAndData.class, CaseMachine.Phase.class, Bag.class)
        : type.withState(Bag.class);
  }

  void send(ActorRef<Word> actor, Word message) {
    if (this == SERVER || this == MACHINE) {
      GenServer.cast(actor, message);
    } else {
      actor.send(message);
    }
  }
}

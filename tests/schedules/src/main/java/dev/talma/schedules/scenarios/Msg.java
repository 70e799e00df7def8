package dev.talma.schedules.scenarios;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.streams.Subscribe;

/// The protocol of the actors in the scenarios. Each actor of [Actors] obeys [Crash], [Quit] and [Do].
public sealed interface Msg {
  /// The message with the number `n` from one sender.
  record Num(int sender, int n) implements Msg {}

  record Get(int id) implements Msg, Request<Msg, Integer> {}

  record Crash() implements Msg {}

  record Quit() implements Msg {}

  record Note(Object content) implements Msg {}

  /// Runs code inside of the receiver.
  record Do(Step step) implements Msg {}

  record Watch(ActorRef<Integer> to) implements Msg, Subscribe<Msg, Integer> {}

  interface Step {
    void run(Context<Msg> ctx) throws Exception;
  }
}

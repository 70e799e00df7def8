package dev.talma.examples.basics;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;

/// Two actors that play table tennis. Each ball contains a reference to the player who sent the
/// ball, so the other player can send the ball back.
final class PingPong {
  private static final int RALLIES = 3;

  record Ball(int rally, ActorRef<Ball> from) {}

  static Actor<Ball> player(String call) {
    return (mailbox, ctx) -> {
      for (var ball : mailbox) {
        if (ball.rally() > RALLIES) {
          return; // the actor ends by itself
        }
        IO.println(call + " " + ball.rally());
        int next = call.equals("pong") ? ball.rally() + 1 : ball.rally();
        ball.from().send(new Ball(next, ctx.self()));
      }
    };
  }

  static void main() {
    try (var system = ActorSystem.create("table-tennis")) {
      ActorRef<Ball> ping = system.spawn("ping", player("ping"));
      ActorRef<Ball> pong = system.spawn("pong", player("pong"));
      ping.send(new Ball(1, pong));
      ping.onExit().join();
      IO.println("game over");
    }
  }

  private PingPong() {}
}

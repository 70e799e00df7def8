package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveDuringBackoffTest {
  record Crash() implements Request<Crash, Done> {}

  @ParameterizedTest(name = "as a loop: {0}")
  @ValueSource(booleans = {false, true})
  void actorThatAwaitsItsRestartStartsOnItsNewNode(boolean isLoop) {
    Set<String> hosts = ConcurrentHashMap.newKeySet();
    Actor<Crash> loop =
        (mailbox, ctx) -> {
          hosts.add(ctx.system().name());
          throw new IllegalStateException("planned at " + mailbox.take());
        };
    Actor<Crash> handler =
        Actor.handler(() ->
            new Handler<Crash>() {
              @Override
              public void init(Context<Crash> ctx) {
                hosts.add(ctx.system().name());
              }

              @Override
              public void handle(Crash crash, Context<Crash> ctx) {
                throw new IllegalStateException("planned");
              }
            });
    var restart = Restart.always().backoff(Backoff.fixed(Duration.ofSeconds(10)));
    ActorType<Crash> type =
        ActorType.of("follower", Crash.class, () -> (isLoop ? loop : handler).supervised(restart))
            .withConstantInitialState();
    try (var cluster = new Deploys(1, List.of(type))) {
      assertThrows(
          TargetStoppedException.class, () -> cluster.caller().actor(type, "a").ask(new Crash()));
      cluster.roll();
      Await.until("the start on the new node", () -> hosts.contains(cluster.oldest().name()));
    }
  }
}

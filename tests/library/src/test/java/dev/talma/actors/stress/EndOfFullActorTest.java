package dev.talma.actors.stress;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Overflow;
import dev.talma.Request;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests a named actor that ends again and again while asks wait for room in its mailbox.
class EndOfFullActorTest {
  record Count() implements Request<Count, Integer> {}

  @ParameterizedTest
  @EnumSource
  void allAsksGetTheirReply(ActorStyle style) throws InterruptedException {
    ActorType<Count> type =
        ActorType.of(
            "importer",
            Count.class,
            () ->
                style
                    .<Count>of((count, ctx) -> {
                      ctx.reply(count, 1);
                      ctx.stopNow();
                    })
                    .bounded(1, Overflow.BLOCK));
    ActorSystem system = ActorSystem.create("shop", s -> s.withAskTimeout(Duration.ofHours(1)));
    ActorRef<Count> importer = system.actor(type, "a");
    List<ActorRef<Void>> askers =
        Stream.generate(() ->
                system.<Void>spawn((_, _) -> {
                  for (int i = 0; i < 2_000; i++) {
                    int _ = importer.ask(new Count());
                  }
                }))
            .limit(8)
            .toList();
    for (ActorRef<Void> asker : askers) {
      assertTrue(asker.awaitTermination(Duration.ofSeconds(30)), "The system is deadlocked");
      assertTrue(asker.exitReason().orElseThrow().failure().isEmpty(), asker::toString);
    }
    system.close(); // not after a failure, because it would hang
  }
}

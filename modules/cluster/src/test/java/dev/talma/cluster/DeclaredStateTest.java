package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.streams.TopicType;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which nodes accept a type whose actors keep their data in a local variable.
class DeclaredStateTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  record Count() implements Request<Count, Integer> {}

  private static ActorType<Count> counter(String name) {
    return ActorType.of(
        name,
        Count.class,
        () ->
            (mailbox, ctx) -> {
              int count = 0;
              for (Count request : mailbox) {
                ctx.reply(request, ++count);
              }
            });
  }

  private static Cluster join(String name, UnaryOperator<ClusterSettings> more) {
    return Cluster.join(s -> more.apply(s.withNode(name).withTiming(Timing.local())));
  }

  @Test
  @Tag("C-72")
  void nodeWithSeedsOrPostgresNamesEachUndeclaredTypeAndBothRemedies() {
    var unused =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (_, method, _) -> {
                  throw new AssertionError("The node has called " + method);
                });
    ActorType<?>[] types = {
      counter("cart"), counter("kept").withState(Integer.class), counter("tab")
    };
    for (var engine :
        List.<UnaryOperator<ClusterSettings>>of(
            s -> s.withSeeds("127.0.0.1:1"), s -> s.withPostgres(unused))) {
      String message =
          assertThrows(
                  IllegalArgumentException.class,
                  () -> join("shop", s -> engine.apply(s.withTypes(types))))
              .toString();
      for (String part :
          List.of(
              "\"cart\"",
              "\"tab\"",
              "withState(",
              "withConstantInitialState()",
              "If an actor may lose its variables and fields at each deploy")) {
        assertTrue(message.contains(part), message);
      }
      assertFalse(message.contains("kept"), message);
    }
  }

  @Test
  @Tag("C-72")
  void declaredTypesJoinAndAClientNeedsNoDeclaration() {
    ActorType<Count> plain = counter("counter");
    ActorType<?>[] declared = {
      plain.withConstantInitialState(), TopicType.of("news", String.class).actors()
    };
    try (var first = join("first", s -> s.withTypes(plain));
        var second =
            join("second", s -> s.withSeeds(first.address().toString()).withTypes(declared));
        var client =
            join(
                "client",
                s -> s.withClient().withSeeds(first.address().toString()).withTypes(plain))) {
      assertEquals(1, second.actor(plain, "a").ask(new Count(), LONG));
      assertEquals(1, client.actor(plain, "b").ask(new Count(), LONG));
    }
  }

  @Test
  @Tag("C-72")
  void developmentClusterAcceptsAnUndeclaredTypeEvenWithSeeds() {
    ActorType<Count> plain = counter("counter");
    try (var cluster =
        DevelopmentCluster.start(1, s -> s.withSeeds("127.0.0.1:1").withTypes(plain))) {
      assertEquals(1, cluster.actor(plain, "a").ask(new Count(), LONG));
    }
  }
}

package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Tests that a node refuses types that cannot be sent, and that the exception names the setting.
class SettingsRefusalTest {

  interface Open {}

  sealed interface Shop {
    record Buy(List<Object> items) implements Shop {}
  }

  record State(StringBuilder text) {}

  private static <M> ActorType<M> type(Class<M> protocol) {
    return ActorType.of("shop", protocol, () -> Actor.handler(() -> (_, _) -> {}));
  }

  private static String refusal(UnaryOperator<ClusterSettings> settings) {
    var thrown =
        assertThrows(
            IllegalArgumentException.class,
            () -> Cluster.join(s -> settings.apply(s.withNode("refused"))));
    assertEquals(IllegalArgumentException.class, thrown.getClass()); // no internal exception
    return String.valueOf(thrown.getMessage());
  }

  private static void assertParts(String sentence, String start, String end) {
    assertTrue(sentence.startsWith(start), sentence);
    assertTrue(sentence.endsWith(end), sentence);
  }

  @Test
  void errorNamesProtocolByItsActorType() {
    assertParts(
        refusal(s -> s.withTypes(type(Open.class))),
        "The protocol of the actor type \"shop\" is of type " + Open.class.getName() + ", which",
        "name a record, or call Converters.register");
  }

  @Test
  void errorNamesFieldWithItsRecordAndActorType() {
    assertParts(
        refusal(s -> s.withTypes(type(Shop.class))),
        "An element of field items of " + Shop.Buy.class.getName() + " is of type java.lang.Object",
        ". It was found in the protocol of the actor type \"shop\"");
  }

  @Test
  void errorTellsWhetherClassIsStateOrFurtherMessage() {
    assertParts(
        refusal(s -> s.withTypes(type(Integer.class).withState(State.class))),
        "Field text of " + State.class.getName() + " is of type java.lang.StringBuilder",
        ". It was found in the state of the actor type \"shop\"");
    assertParts(
        refusal(s -> s.withMessages(Shop.class)),
        "An element of field items of " + Shop.Buy.class.getName(),
        ". It was found in the class " + Shop.class.getName() + " of messages(…)");
  }

  @Test
  void errorTellsWhyNodeCannotListenAndWhatToDo() {
    var elsewhere =
        assertThrows(
            UncheckedIOException.class,
            () -> Cluster.join(s -> s.withNode("four").withInsecure().withBind("203.0.113.9", 0)));
    String why = String.valueOf(elsewhere.getMessage());
    assertTrue(why.startsWith("The node four cannot start: Cannot listen on 203.0.113.9:0"), why);
    assertTrue(why.contains("It is no address of this machine"), why);
    try (var first = Cluster.join(s -> s.withNode("one"))) {
      var taken =
          assertThrows(
              UncheckedIOException.class,
              () ->
                  Cluster.join(
                      s -> s.withNode("two").withBind("127.0.0.1", first.address().port())));
      assertTrue(
          taken.getMessage().contains("Another process may have the port"), taken::getMessage);
    }
    var port = assertThrows(IllegalArgumentException.class, () -> Address.parse("a:65536"));
    assertEquals("A port is from 0 to 65535, but this is 65536, in \"a:65536\"", port.getMessage());
  }

  @Test
  void errorNamesWrongTiming() {
    assertTiming("lease", timing -> timing.withLease(Duration.ZERO));
    assertTiming("rejoinInterval", timing -> timing.withRejoinInterval(Duration.ofHours(2)));
  }

  private static void assertTiming(String name, UnaryOperator<Timing> change) {
    var refused = assertThrows(IllegalArgumentException.class, () -> change.apply(Timing.lan()));
    assertParts(String.valueOf(refused.getMessage()), "The " + name, "");
  }

  @Test
  void aWeightIsFrom1To100() {
    assertEquals(100, ClusterSettings.defaults().withWeight(100).weight());
    for (int weight : new int[] {0, 101}) {
      var refused =
          assertThrows(
              IllegalArgumentException.class, () -> ClusterSettings.defaults().withWeight(weight));
      assertEquals("weight must be from 1 to 100, but is " + weight, refused.getMessage());
    }
  }

  @Test
  void blankAroundTheNameOfAClusterIsRejected() {
    for (String name : List.of("shop ", " shop", "shop\n")) {
      var refusal =
          assertThrows(
              IllegalArgumentException.class,
              () -> ClusterSettings.defaults().withClusterName(name));
      assertTrue(refusal.getMessage().contains("begins or ends with a blank"), refusal::getMessage);
    }
  }
}

package dev.talma.cluster.internal.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.NodeId;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.codec.format.wire.SerializableTypeRegistry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the log lines of two nodes whose actor types differ.
class TypeCompatibilityCheckTest {
  private static final NodeId HERE = new NodeId("here", "1");
  private static final NodeId THERE = new NodeId("there", "1");

  sealed interface Account {
    record Deposit(long amount) implements Account {}
  }

  sealed interface Other {
    record Take(long amount) implements Other {}
  }

  /// Two versions of one record. The names of the two versions have the same length, so a test can
  /// replace one name by the other.
  record State1(long balance) {}

  record State2(long balance, State1 former) {}

  private final List<TypeCompatibilityCheck.Mismatch> said = new ArrayList<>();

  private static <M> ActorType<M> type(Class<M> protocol) {
    return ActorType.of("account", protocol, () -> Actor.handler(() -> (_, _) -> {}));
  }

  private static ClusterSettings with(ActorType<?> type, String... roles) {
    return ClusterSettings.defaults().withTypes(type).withRoles(roles);
  }

  private static SerializableTypeRegistry schema(ClusterSettings settings) {
    return SerializableTypeRegistry.ofRoots(
        SerializableRoots.of(settings, new SystemMessageTypes(List.of())));
  }

  private static PeerTypeCatalog greeting(ClusterSettings settings) {
    return PeerTypeCatalog.of(settings, schema(settings).table());
  }

  private TypeCompatibilityCheck misfits(ClusterSettings settings) {
    ActorType<?> type = settings.types().getFirst();
    return new TypeCompatibilityCheck(
        HERE, Map.of(type.name(), type), greeting(settings), said::add);
  }

  /// Connects the two nodes.
  private void meet(ClusterSettings here, PeerTypeCatalog there) {
    meet(misfits(here), THERE, here, there);
  }

  private static void meet(
      TypeCompatibilityCheck misfits, NodeId peer, ClusterSettings here, PeerTypeCatalog there) {
    misfits.log(peer, misfits.compare(peer, there, schema(here).peer(there.table(), "there")));
  }

  /// @param here whether the node `here` cannot join a cluster of the other node
  /// @param there whether the other node cannot join a cluster of the node `here`
  private String sentence(boolean here, boolean there) {
    assertEquals(1, said.size(), said::toString);
    TypeCompatibilityCheck.Mismatch misfit = said.removeFirst();
    assertEquals(here, misfit.here());
    assertEquals(there, misfit.there());
    return misfit.why();
  }

  /// {@return the data of a node that has the first version of the record under the name of the
  /// second version}
  private static PeerTypeCatalog older() {
    PeerTypeCatalog first = greeting(with(type(Account.class).withState(State1.class)));
    String name = TypeCompatibilityCheckTest.class.getName() + "$State";
    String text = new String(first.table(), StandardCharsets.ISO_8859_1);
    byte[] renamed = text.replace(name + 1, name + 2).getBytes(StandardCharsets.ISO_8859_1);
    return new PeerTypeCatalog(
        greeting(with(type(Account.class).withState(State2.class))).kinds(), renamed);
  }

  @Test
  void matchingActorTypesAreNotLogged() {
    var settings = with(type(Account.class).withState(State2.class).withRole("back"), "back");
    meet(settings, greeting(settings));
    meet(settings, greeting(ClusterSettings.defaults()));
    assertEquals(List.of(), said);
  }

  @Test
  @Tag("C-32")
  void differentProtocolsAreLoggedOncePerRunOfOtherNode() {
    ClusterSettings here = with(type(Account.class));
    PeerTypeCatalog there = greeting(with(type(Other.class)));
    TypeCompatibilityCheck misfits = misfits(here);
    for (int i = 0; i < 3; i++) {
      meet(misfits, THERE, here, there);
    }
    String sentence = sentence(true, true);
    assertTrue(
        sentence.startsWith(
            "The protocol of the actor type \"account\" is "
                + Account.class.getName()
                + " on this node, here, and "
                + Other.class.getName()
                + " on there. "),
        sentence);
    meet(misfits, new NodeId("there", "2"), here, there);
    assertEquals(sentence, sentence(true, true));
  }

  @Test
  @Tag("C-32")
  void unreadableStateIsLoggedWithRecordAndComponent() {
    meet(with(type(Account.class).withState(State2.class)), older());
    String sentence = sentence(true, false);
    String state = State2.class.getName();
    assertTrue(
        sentence.startsWith(
            "The state of the actor type \"account\", "
                + state
                + ", cannot be handed over from there to this node, here: "
                + state
                + " on this node needs the field former, which there does not have. Give the"),
        sentence);
  }

  @Test
  void differentStateIsNotLoggedWhenActorsCannotMove() {
    ActorType<Account> type = type(Account.class).withRole("back");
    meet(with(type.withState(State2.class)), greeting(with(type, "back")));
    assertEquals(List.of(), said);
  }

  @Test
  @Tag("C-32")
  void differentStateAndRoleAreLogged() {
    ActorType<Account> plain = type(Account.class);
    meet(with(plain.withState(State1.class)), greeting(with(plain)));
    String state = sentence(false, true);
    assertTrue(
        state.startsWith(
            "The state of the actor type \"account\" is "
                + State1.class.getName()
                + " on this node, here, and none on there. "),
        state);
    meet(with(plain), greeting(with(plain.withRole("back"), "back")));
    String role = sentence(false, false);
    assertTrue(
        role.startsWith(
            "The role of the actor type \"account\" is none on this node, here, and back on there."),
        role);
  }

  @Test
  void greetingComesBackEqualAndBrokenGreetingIsRefused() {
    PeerTypeCatalog said =
        greeting(with(type(Account.class).withState(State1.class).withRole("a"), "a"));
    PeerTypeCatalog read = PeerTypeCatalog.read(said.bytes());
    assertEquals(said.kinds(), read.kinds());
    assertArrayEquals(said.table(), read.table());
    byte[] bytes = said.bytes();
    for (int length = 0; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThrows(MalformedException.class, () -> PeerTypeCatalog.read(part));
    }
    assertThrows(
        MalformedException.class,
        () -> PeerTypeCatalog.read(Arrays.copyOf(bytes, bytes.length + 1)));
  }
}

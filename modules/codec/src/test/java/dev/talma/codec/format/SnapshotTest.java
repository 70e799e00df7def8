package dev.talma.codec.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.Translator.Snapshot;
import dev.talma.durable.UnreadableStateException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SnapshotTest {
  record Plain(String name, long cents, Optional<Currency> currency) {}

  record Node(String name, List<Node> children) {
    Node {
      if (children.size() > 2) {
        throw new IllegalArgumentException("too many children");
      }
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Node that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }
  }

  private static JsonTranslator translator(Class<?> state) {
    var type = ActorType.<String>of("t", String.class, () -> (_, _) -> {}).withState(state);
    return JsonTranslator.of(type, new NamedActors()).withHistory(List.of());
  }

  private static Snapshot snapshotOf(Node state) {
    return translator(Node.class).snapshot(state, false).orElseThrow();
  }

  @Test
  void immutableStateIsNotCopied() {
    assertEquals(
        Optional.empty(),
        translator(Plain.class).snapshot(new Plain("a", 1, Optional.empty()), false));
    Node tree = new Node("a", List.of(new Node("b", Stream.<Node>of().toList())));
    assertSame(tree, snapshotOf(tree).copy());
  }

  @Test
  void changeIsSeenBehindViewAndDespiteEquals() {
    List<Node> children = new ArrayList<>(List.of(new Node("b", List.of())));
    Snapshot snapshot = snapshotOf(new Node("a", Collections.unmodifiableList(children)));
    assertFalse(snapshot.hasChanged());
    children.set(0, new Node("b", List.copyOf(children)));
    assertTrue(snapshot.hasChanged());
  }

  @Test
  void changeThatCouldNotBeLoadedIsRefused() {
    Node tree = new Node("a", new ArrayList<>());
    Snapshot snapshot = snapshotOf(tree);
    tree.children.addAll(Collections.nCopies(3, new Node("b", List.of())));
    assertTrue(
        assertThrows(IllegalArgumentException.class, () -> snapshot.next(tree))
            .getMessage()
            .contains("too many children"));
    tree.children.set(0, tree);
    assertTrue(
        assertThrows(IllegalArgumentException.class, () -> snapshot.next(tree))
            .getMessage()
            .contains("contains itself"));
  }

  @Test
  @Tag("CC-5")
  void recordThatMovesInPlaceKeepsItsUnknownFields() {
    String leaf = "{'name':'b','children':[],'newer':1}".replace('\'', '"');
    String branch = "{'name':'b','children':[%s],'newer':2}".formatted(leaf).replace('\'', '"');
    String tree = "{'name':'a','children':[%s,%s]}".replace('\'', '"');
    JsonTranslator translator = translator(Node.class);
    var loaded = translator.loadState(tree.formatted(leaf, branch));
    Snapshot snapshot = translator.snapshot(loaded.state(), true).orElseThrow();
    Collections.reverse(((Node) snapshot.state()).children);
    assertEquals(
        tree.formatted(branch, leaf),
        loaded.writer().write(snapshot.next(snapshot.state()).copy()).text());
  }

  @Test
  @Tag("CC-3")
  void textWithMisspeltFieldIsRefused() {
    JsonTranslator translator = translator(Plain.class);
    String why =
        assertThrows(
                UnreadableStateException.class,
                () -> translator.loadState("{\"name\":\"a\",\"cnets\":7}"))
            .getMessage();
    assertTrue(why.contains("lacks the field cents, and has the field cnets"), why);
    assertEquals(
        new Plain("a", 0, Optional.empty()), translator.loadState("{\"name\":\"a\"}").state());
  }

  record History(List<String> lines) {
    History {
      lines.add("created");
    }
  }

  record Roles(List<String> names) {
    static final List<String> DEFAULTS = new ArrayList<>(List.of("guest"));

    Roles {
      names = names.isEmpty() ? DEFAULTS : names;
    }
  }

  @Test
  void copyDoesNotRepeatWhatItsConstructorAdds() {
    Snapshot snapshot =
        translator(History.class).snapshot(new History(new ArrayList<>()), false).orElseThrow();
    assertFalse(snapshot.hasChanged());
    assertEquals(List.of("created"), ((History) snapshot.restored().state()).lines);
  }

  @Test
  void sharedDefaultsOfAConstructorStay() {
    var roles = new Roles(new ArrayList<>(List.of("admin")));
    roles.names.clear();
    Snapshot snapshot = translator(Roles.class).snapshot(roles, false).orElseThrow();
    assertEquals(List.of("guest"), ((Roles) snapshot.copy()).names);
  }
}

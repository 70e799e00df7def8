package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.codec.Removed;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests [Store#translator].
class TranslatorContractTest extends OnEachStore {
  record Ask() {}

  /// The state of the type `account` in three versions of a program.
  interface Versions {
    record First(int balance) {}

    @Removed("balance")
    record Second(Optional<String> owner) {}

    record Third(Optional<String> owner, Optional<List<Integer>> balance) {}
  }

  private Translator translator(Class<?> state) {
    ActorType<Ask> type =
        ActorType.of("account", Ask.class, () -> Actor.handler(() -> (_, _) -> {}))
            .withState(state)
            .durable();
    References references =
        new References() {
          @Override
          public ActorId identify(ActorRef<?> reference) {
            throw new IllegalArgumentException();
          }

          @Override
          public ActorRef<?> refer(ActorId actor) {
            throw new IllegalArgumentException();
          }
        };
    return store.translator(type, references);
  }

  private void save(Object state) {
    String text = translator(state.getClass()).writeState(state);
    assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1).state(text)));
  }

  @Test
  void aStateBecomesTextAndBack() {
    save(new Versions.First(5));
    String text = load(ANN).state().orElseThrow();
    assertEquals(new Versions.First(5), translator(Versions.First.class).readState(text));
  }

  @Test
  void aTypeThatCannotReadItsStatesIsRefused() {
    save(new Versions.First(5));
    store.close();
    store = open();
    UnreadableStateException refusal =
        assertThrows(UnreadableStateException.class, () -> translator(Versions.Third.class));
    assertTrue(refusal.getMessage().contains("account"), refusal.getMessage());
    assertTrue(refusal.getMessage().contains("balance"), refusal.getMessage());
    assertEquals(
        new Versions.First(5), translator(Versions.First.class).readState("{\"balance\":5}"));
  }

  /// A program must be able to read the data of all its former versions, not only of the last
  /// version.
  @Test
  void aTypeIsComparedWithAllItsFormerVersions() {
    save(new Versions.First(5));
    Translator _ = translator(Versions.Second.class);
    store.close();
    store = open();
    assertThrows(UnreadableStateException.class, () -> translator(Versions.Third.class));
  }

  @Test
  void typeWithoutStoredValuesMayChangeFreely() {
    Translator _ = translator(Versions.First.class);
    long _ = load(ANN).epoch();
    Translator _ = translator(Versions.Third.class);
    save(new Versions.Third(Optional.of("ann"), Optional.of(List.of(1))));
    assertThrows(UnreadableStateException.class, () -> translator(Versions.First.class));
  }
}

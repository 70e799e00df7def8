package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.codec.Converters;
import dev.talma.codec.format.types.JacksonSwitch;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The reply to a plain ask is a copy with the `transient` fields of its original.
class TransientReplyTest {
  static final class Account {
    public final String name;
    final transient boolean isBlocked;
    transient List<String> warnings = new ArrayList<>();
    transient Runnable service;
    transient Account partner;
    transient Map<String, Account> index;
    transient Limit limit;
    transient Link history;
    final transient Map<String, Integer> cache = new ConcurrentHashMap<>();

    @JsonCreator
    Account(@JsonProperty("name") String name) {
      this(name, false);
    }

    Account(String name, boolean isBlocked) {
      this.name = name;
      this.isBlocked = isBlocked;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Account it && it.name.equals(name);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }
  }

  record Link(Link before) {}

  record Limit(int cents, List<String> shops) {}

  record Page(
      List<Account> list, Set<Account> set, Map<String, Account> map, Optional<Account> first) {
    Stream<Account> all() {
      return Stream.of(list.stream(), set.stream(), map.values().stream(), first.stream())
          .flatMap(it -> it);
    }
  }

  sealed interface Bank {}

  record Show() implements Bank, Request<Bank, Page> {}

  /// Asks another bank whether its first account is blocked.
  record Check() implements Bank, Request<Bank, Boolean> {}

  private final Account ada = new Account("ada", true);
  private final Account bob = new Account("bob", false);
  private final ActorType<Bank> banks =
      ActorType.statefulFrom("bank", Bank.class, Integer.class, 0, this::handle).durable();
  private TestSystem system;
  private ActorRef<Bank> bank;

  private int handle(int state, Bank message, Context<Bank> ctx) {
    switch (message) {
      case Show show ->
          ctx.reply(
              show,
              new Page(
                  List.of(ada, bob),
                  Set.of(ada, bob),
                  Map.of("a", ada, "b", bob),
                  Optional.of(ada)));
      case Check check ->
          ctx.reply(
              check, ctx.system().actor(banks, "other").ask(new Show()).list.getFirst().isBlocked);
    }
    return state;
  }

  @BeforeEach
  void start() {
    Converters.useJackson();
    system =
        TestSystem.create(
            "bank", t -> t.withSystem(s -> s.withStore(new MemoryStore()).withTypes(banks)));
    bank = system.actor(banks, "main");
  }

  @AfterEach
  void close() {
    system.close();
    JacksonSwitch.turnOff();
  }

  @Test
  @Tag("DU-65")
  void beanInEachContainerGetsItsOwnField() {
    List<Account> all = bank.ask(new Show()).all().toList();

    assertEquals(7, all.size());
    all.forEach(it -> assertEquals(it.name.equals("ada"), it.isBlocked, it.name));
    all.forEach(it -> assertNotSame(ada, it));
  }

  @Test
  @Tag("DU-65")
  void chainThatIsTooLongForACopyDoesNotFailTheAsk() {
    for (int i = 0; i < 100_000; i++) {
      bob.history = new Link(bob.history);
    }

    assertTrue(bank.ask(new Show()).list.getFirst().isBlocked);
  }

  @Test
  @Tag("DU-65")
  void listIsCopiedAndReferenceStaysWithinTheReply() {
    ada.warnings.add("overdrawn");
    ada.partner = bob;

    Page page = bank.ask(new Show());
    ada.warnings.clear();

    Account copy = page.list.getFirst();
    assertEquals(List.of("overdrawn"), copy.warnings);
    assertSame(page.list.getLast(), copy.partner);
  }

  @Test
  @Tag("DU-65")
  void indexLeadsToThePartsOfTheReplyAndConcurrentCacheIsACopy() {
    ada.index = new HashMap<>(Map.of("bob", bob));
    ada.limit = new Limit(500, List.of("bakery"));
    ada.cache.put("tea", 1);

    Page page = bank.ask(new Show());

    Account copy = page.list.getFirst();
    assertSame(page.list.getLast(), copy.index.get("bob"));
    assertEquals(500, copy.limit.cents());
    assertEquals(Map.of("tea", 1), copy.cache);
    copy.cache.clear();
    assertEquals(Map.of("tea", 1), bank.ask(new Show()).list.getFirst().cache);
  }

  @Test
  @Tag("DU-65")
  void serviceIsLeftOut() {
    ada.service = () -> {};

    assertNull(bank.ask(new Show()).list.getFirst().service);
  }

  @Test
  @Tag("DU-65")
  void flagDoesNotArriveWithoutTheIndexThatItMayDescribe() {
    ada.index = new TreeMap<>(Map.of("bob", bob));

    Account copy = bank.ask(new Show()).list.getFirst();

    assertNull(copy.index);
    assertFalse(copy.isBlocked);
  }

  @Test
  @Tag("DU-65")
  void indexOfAnObjectOutsideOfTheReplyIsLeftOut() {
    ada.index = Map.of("bob", bob, "eve", new Account("eve"));

    assertNull(bank.ask(new Show()).list.getFirst().index);
  }

  @Test
  @Tag("DU-65")
  void firstReplyToAskOnceEqualsItsRepetition() {
    assertFalse(bank.askOnce("1", new Show()).list.getFirst().isBlocked);
    assertFalse(bank.askOnce("1", new Show()).list.getFirst().isBlocked);
  }

  @Test
  @Tag("DU-65")
  void plainAskOfWorkThatMayBeRetriedGetsTheField() {
    assertTrue(bank.askOnce("1", new Check()));
  }
}

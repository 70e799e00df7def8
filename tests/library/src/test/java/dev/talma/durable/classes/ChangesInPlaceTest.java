package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.codec.Converters;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// States whose lists, maps, arrays and beans the program changes in place.
@ParameterizedClass
@EnumSource
@FirstSetupIsQuick
class ChangesInPlaceTest {
  static {
    Converters.register(Tally.class, Integer.class, tally -> tally.count, Tally::new);
  }

  enum Style {
    LOOP,
    STATEFUL,
    SERVER
  }

  static final class Tally {
    int count;

    Tally(int count) {
      this.count = count;
    }
  }

  /// Hides that it can change.
  record Notes(List<String> all) {
    @Override
    public List<String> all() {
      return List.copyOf(all);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // the habit under test
  record Cart(
      List<String> items,
      Map<String, SortedSet<Integer>> sizes,
      long[] cents,
      Optional<List<Notes>> notes,
      Tally tally) {
    static Cart empty() {
      return new Cart(
          new ArrayList<>(),
          new HashMap<>(),
          new long[1],
          Optional.of(List.of(new Notes(new ArrayList<>()))),
          new Tally(0));
    }

    @Override
    public String toString() {
      return "%s %s %d %s %d"
          .formatted(items, sizes, cents[0], notes.orElseThrow().getFirst().all(), tally.count);
    }
  }

  /// Adds the items, and runs the code with this number.
  record Use(int code, List<String> items) implements Request<Use, Cart> {}

  private static final List<Consumer<Cart>> CHANGES =
      List.of(
          cart -> cart.items.add("tea"),
          cart -> {
            SortedSet<Integer> sizes = cart.sizes.computeIfAbsent("hat", _ -> new TreeSet<>());
            sizes.add(sizes.size());
          },
          cart -> cart.cents[0]++,
          cart -> cart.notes.orElseThrow().getFirst().all.add("gift"),
          cart -> cart.tally.count++);

  @Parameter Style style;
  private final MemoryStore store = new MemoryStore();
  private final List<BiConsumer<Cart, Context<Use>>> codes =
      new CopyOnWriteArrayList<>(List.of((_, _) -> {}));
  private volatile Supervision supervision = Supervision.stop();
  private final ActorType<Use> type =
      ActorType.of("cart", Use.class, () -> actor().supervised(supervision))
          .withState(Cart.class)
          .durable();
  private ActorSystem system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(type));

  private Actor<Use> actor() {
    return switch (style) {
      case LOOP ->
          (mailbox, ctx) -> {
            Cart cart = ctx.saved(Cart.class).orElseGet(Cart::empty);
            ctx.save(cart);
            mailbox.forEach(use -> handle(cart, use, ctx));
          };
      case STATEFUL -> Actor.<Use, Cart>stateful(Cart::empty, this::handle);
      case SERVER -> GenServer.actor(Server::new);
    };
  }

  private final class Server extends GenServer<Use, Cart> {
    @Override
    protected InitResult<Cart> init() {
      return ok(Cart.empty());
    }

    @Override
    protected CallResult<Cart> handleCall(Request<Use, ?> request, Cart cart) {
      return noReply(handle(cart, (Use) request, ctx()));
    }

    @Override
    protected CastResult<Cart> handleInfo(Use use, Cart cart) {
      return noReply(handle(cart, use, ctx()));
    }

    @Override
    protected void terminate(ExitReason reason, Cart cart) {
      if (reason instanceof ExitReason.Crashed) {
        cart.items.clear();
      }
    }
  }

  private Cart handle(Cart cart, Use use, Context<Use> ctx) {
    cart.items.addAll(use.items);
    codes.get(use.code).accept(cart, ctx);
    ctx.reply(use, cart);
    return cart;
  }

  private CompletableFuture<Cart> run(BiConsumer<Cart, Context<Use>> code) {
    codes.add(code);
    return system
        .actor(type, "ada")
        .askAsync(new Use(codes.size() - 1, List.of()), Duration.ofSeconds(30));
  }

  private Cart add(String name, String... items) {
    return system.actor(type, name).ask(new Use(0, List.of(items)), Duration.ofSeconds(30));
  }

  private void crashAfter(BiConsumer<Cart, Context<Use>> code) {
    var crash =
        run(
            code.andThen((_, _) -> {
              throw new IllegalStateException("on purpose");
            }));
    assertInstanceOf(
        TargetStoppedException.class,
        assertThrows(CompletionException.class, crash::join).getCause());
  }

  private void restart() {
    close();
    system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(type));
  }

  @AfterEach
  void close() {
    store.release();
    system.close();
  }

  @Test
  @Tag("DU-1")
  void eachChangeIsStoredAndLoadedStateCanChangeAgain() {
    for (Consumer<Cart> change : CHANGES) {
      add("ada");
      run((cart, _) -> change.accept(cart)).join();
      run((cart, _) -> change.accept(cart)).join();
      restart();
    }
    assertEquals("[tea, tea] {hat=[0, 1]} 2 [gift, gift] 2", add("ada").toString());
  }

  @Test
  @Tag("DU-3")
  void crashTakesBackAllChangesOfItsStepAlsoAfterAnAsk() {
    add("ada", "milk");
    var all = List.of(Supervision.stop(), Restart.always(), Supervision.resume());
    for (Supervision each : style == Style.LOOP ? all.subList(0, 2) : all) { // a loop cannot resume
      supervision = each;
      restart();
      crashAfter((cart, _) -> {
        CHANGES.forEach(change -> change.accept(cart));
        add("bob");
      });
      assertEquals("[milk] {} 0 [] 0", add("ada").toString(), each::toString);
    }
    add("ada", "rye");
    restart();
    assertEquals("[milk, rye] {} 0 [] 0", add("ada").toString());
  }

  @Test
  @Tag("DU-7")
  void callOfStoredKeepsTheChangesBeforeIt() {
    crashAfter((cart, ctx) -> {
      cart.items.add("kept");
      ctx.stored();
      cart.items.add("dropped");
    });
    assertEquals(List.of("kept"), add("ada").items);
  }

  @Test
  @Tag("DU-2")
  void waitingCommitsRepliesAndMessagesShowNoLaterStep() {
    add("ada", "a");
    store.hold();
    var first = run((cart, _) -> cart.items.add("b"));
    var second =
        run((cart, _) -> {
          system.actor(type, "bob").send(new Use(0, cart.items));
          cart.items.set(0, "c");
        });
    var spoiled = new CompletableFuture<Boolean>();
    var crash =
        run((cart, _) -> {
          spoiled.complete(cart.items.add("never"));
          throw new IllegalStateException("on purpose");
        });
    assertTrue(spoiled.join());
    store.release();
    assertEquals(List.of("a", "b"), first.join().items);
    assertEquals(List.of("c", "b"), second.join().items);
    assertThrows(CompletionException.class, crash::join);
    Await.untilPasses(() -> assertEquals(List.of("a", "b"), add("bob").items));
    restart();
    assertEquals(List.of("c", "b"), add("ada").items);
  }

  @Test
  @Tag("DU-1")
  void readingWritesNothing() {
    run((cart, _) -> CHANGES.forEach(change -> change.accept(cart))).join();
    int commits = store.commits();
    assertEquals(List.of("tea"), add("ada").items);
    assertEquals(commits, store.commits());
  }

  @Test
  @Tag("DU-1")
  void eachActorBeginsWithACopyOfASharedInitialState() {
    Cart shared = Cart.empty();
    var careless =
        ActorType.of(
                "careless", Use.class, () -> Actor.<Use, Cart>stateful(() -> shared, this::handle))
            .withState(Cart.class)
            .durable();
    var tea = new Use(0, List.of("tea"));
    assertEquals(List.of("tea"), system.actor(careless, "ada").ask(tea).items);
    assertEquals(List.of("tea"), system.actor(careless, "bob").ask(tea).items);
    assertEquals(List.of(), shared.items);
  }
}

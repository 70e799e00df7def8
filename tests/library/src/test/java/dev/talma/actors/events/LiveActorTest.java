package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.Stash;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.plumbing.LiveActor;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what the observer reads from running actors, and its interrupt.
class LiveActorTest {
  private static final Actor<String> IDLE = Actor.handler(() -> (_, _) -> {});

  private final TestSystem system =
      TestSystem.create(
          "shop",
          t ->
              t.withVirtualTime()
                  .toleratingCrashes()
                  .withSystem(s -> s.withStore(new MemoryStore())));

  @AfterEach
  void close() {
    system.close();
  }

  private LiveActor find(String path) {
    return LiveActor.find(system, path).orElseThrow();
  }

  @Test
  @Tag("V-22")
  void walkVisitsEachSurvivorOnceWhileActorsEndAndStart() {
    List<ActorRef<String>> all =
        IntStream.range(0, 1_000).mapToObj(i -> system.spawn("a" + i, IDLE)).toList();
    List<String> visited = new ArrayList<>();
    find("/")
        .walk(actor -> {
          if (visited.isEmpty()) { // the whole next chunk and the last actors end
            all.subList(200, 600).forEach(ActorRef::kill);
            all.subList(990, 1_000).forEach(ActorRef::kill);
            system.settle();
          }
          system.spawn(IDLE);
          return visited.add(actor.path());
        });

    visited.removeIf(path -> LiveActor.find(system, path).isEmpty());
    assertEquals(all.stream().filter(ActorRef::isAlive).map(ActorRef::path).toList(), visited);
    assertEquals(590, visited.size());
  }

  private static Actor<Void> chain(int depth) {
    return Actor.parent(ctx -> {
      if (depth > 1) {
        ctx.spawn(chain(depth - 1));
      }
    });
  }

  @Test
  @Tag("V-22")
  void walkReachesTheEndOfADeepTree() {
    system.spawn(chain(10_000));
    system.settle();
    var count = new AtomicInteger();
    find("/").walk(_ -> count.incrementAndGet() > 0);
    assertEquals(10_000, count.get());
  }

  private Map<String, Integer> sizes(ActorRef<String> actor) {
    actor.send("start");
    system.settle();
    Map<String, Integer> sizes = new HashMap<>();
    find(actor.path()).sizes((name, size, _) -> sizes.put(name, size));
    return sizes;
  }

  record Cart(List<String> items) {}

  private static final class Trap extends ArrayList<String> {
    private static final long serialVersionUID = 1;

    @Override
    public int size() {
      throw new AssertionError("a look has run code of the program");
    }
  }

  @SuppressWarnings("unused") // a look reads the fields
  private static final class Room implements Handler<String> {
    private final List<String> history = new ArrayList<>(List.of("a", "b"));
    private final Optional<Cart> cart = Optional.of(new Cart(List.of("x", "y", "z")));
    private final List<String> subclass = new Trap();
    private final List<String> wrapper = Collections.unmodifiableList(subclass);
    private final List<String> locked = Collections.synchronizedList(history);
    private final List<String> view = history.subList(0, 1);
    private final Set<String> subset = new TreeSet<>(history).headSet("z");

    @Override
    public void handle(String line, Context<String> ctx) {}
  }

  @Test
  @Tag("V-22")
  void sizesAreOnlyThoseOfPlainCollections() {
    assertEquals(
        Map.of("history", 2, "cart.items", 3),
        sizes(system.spawn("room", Actor.handler(Room::new))));
    assertEquals(Room.class.getName(), find("/room").handlerClass());
    assertEquals(LiveActorTest.class.getName(), find("/room").type());
  }

  @Test
  @Tag("V-22")
  void sizesIncludeEachKindOfStateAndTheStash() {
    Cart two = new Cart(List.of("tea", "cup"));
    ActorType<String> stateful =
        ActorType.stateful("cart", String.class, Cart.class, () -> two, (cart, _, _) -> cart);
    assertEquals(Map.of("state.items", 2), sizes(system.actor(stateful, "ada")));

    Actor<String> saving =
        (mailbox, ctx) -> {
          var _ = ctx.saved(Cart.class);
          mailbox.forEach(_ -> ctx.save(new Cart(List.of("tea"))));
        };
    ActorType<String> loop = ActorType.of("loop", String.class, () -> saving).withState(Cart.class);
    assertEquals(Map.of("state.items", 1), sizes(system.actor(loop, "ada")));
    ActorType<String> durable =
        ActorType.of("durable", String.class, () -> saving).withState(Cart.class).durable();
    assertEquals(Map.of("state.items", 1), sizes(system.actor(durable, "ada")));

    Actor<String> stashing =
        (mailbox, ctx) -> {
          Stash<String> stash = Stash.of(ctx, 10);
          mailbox.forEach(_ -> stash.stash());
        };
    assertEquals(Map.of("stash", 1), sizes(system.spawn(stashing)));
  }

  private static final class Names extends GenServer<String, List<String>> {
    @Override
    protected InitResult<List<String>> init() {
      return ok(List.of("ada", "bob"));
    }
  }

  @Test
  @Tag("V-22")
  void serverShowsItsOwnClassAndItsState() {
    var server = GenServer.start(system, "names", Names::new);
    Map<String, Integer> sizes = new HashMap<>();
    find(server.path()).sizes((name, size, _) -> sizes.put(name, size));
    assertEquals(Map.of("state", 2), sizes);
    assertEquals(Names.class.getName(), find(server.path()).handlerClass());
  }

  private static Actor<String> styled(boolean isLoop, Handler<String> code) {
    Actor<String> handler = Actor.handler(() -> code);
    return isLoop ? (mailbox, ctx) -> handler.run(mailbox, ctx) : handler;
  }

  private Object awaitDelivery(String path, String message) {
    Await.until(
        "the actor is in " + message,
        () ->
            find(path).isInMessage()
                && find(path).handling().filter(it -> it.message().equals(message)).isPresent());
    return find(path).handling().orElseThrow().delivery();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-24")
  void interruptFreesASocketReadAndTheRestartKeepsTheWaitingMessages(boolean isLoop)
      throws IOException {
    List<String> handled = new CopyOnWriteArrayList<>();
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Handler<String> gateway =
          (message, _) -> {
            if (message.equals("hangs")) {
              try (var socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
                int _ = socket.getInputStream().read();
              }
            }
            handled.add(message);
          };
      ActorRef<String> sms =
          system.spawn("sms", styled(isLoop, gateway).supervised(Restart.always()));
      List.of("hangs", "second", "third").forEach(sms::send);

      assertTrue(find("/sms").interrupt(awaitDelivery("/sms", "hangs")));
      system.advance(Duration.ofMinutes(1));

      assertEquals(List.of("second", "third"), handled);
      assertEquals(1, find("/sms").restarts());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("V-24")
  void interruptReachesNoLaterMessage(boolean isLoop) {
    var permits = new Semaphore(0);
    List<String> seen = new CopyOnWriteArrayList<>();
    Handler<String> ignoring =
        (message, _) -> {
          permits.acquireUninterruptibly();
          seen.add(message + " " + Thread.currentThread().isInterrupted());
        };
    ActorRef<String> actor = system.spawn("actor", styled(isLoop, ignoring));
    List.of("first", "second").forEach(actor::send);
    Object first = awaitDelivery("/actor", "first");

    assertTrue(find("/actor").interrupt(first));
    permits.release();
    Object _ = awaitDelivery("/actor", "second");
    assertFalse(find("/actor").interrupt(first));
    permits.release();
    system.settle();

    assertEquals(List.of("first true", "second false"), seen);
  }

  @Test
  @Tag("V-24")
  void interruptDoesNotReachTheMessageOfASelectiveReceive() {
    var permits = new Semaphore(0);
    List<Boolean> seen = new CopyOnWriteArrayList<>();
    Actor<String> loop =
        (mailbox, _) -> {
          for (String _ : mailbox) {
            permits.acquireUninterruptibly();
            String _ = mailbox.take();
            seen.add(Thread.currentThread().isInterrupted());
          }
        };
    ActorRef<String> actor = system.spawn("actor", loop);
    List.of("outer", "inner").forEach(actor::send);

    assertTrue(find("/actor").interrupt(awaitDelivery("/actor", "outer")));
    permits.release();
    system.settle();

    assertEquals(List.of(false), seen);
  }
}

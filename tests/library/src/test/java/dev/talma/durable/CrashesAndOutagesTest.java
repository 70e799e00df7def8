package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests durable actors at unusual moments: crashes, late replies, and changes that the store
/// refuses.
class CrashesAndOutagesTest {
  /// The messages of a book, an actor that keeps its pages in the order in which it gets them.
  sealed interface Book {
    record Write(int page) implements Book {}

    /// Makes the book send the given pages to another book.
    record Copy(ActorRef<Book> to, List<Integer> pages) implements Book, Request<Book, Integer> {}

    /// Writes a page. Another thread replies.
    record WriteLater(int page) implements Book, Request<Book, Integer> {}

    /// Writes a page, and prints it when it is stored.
    record Print(int page) implements Book, Request<Book, Integer> {}

    record Read() implements Book, Request<Book, Pages> {}
  }

  record Pages(List<Integer> numbers) {
    Pages and(int page) {
      return new Pages(Stream.concat(numbers.stream(), Stream.of(page)).toList());
    }
  }

  private static final Pages NONE = new Pages(List.of());

  private final MemoryStore store = MarkedStores.knowing("book", "restarted", "brief");
  private final VirtualTime time = new VirtualTime();
  private final LinkedBlockingQueue<ReplyTo<Integer>> deferred = new LinkedBlockingQueue<>();
  private final Queue<Integer> printed = new ConcurrentLinkedQueue<>();
  private ActorSystem system;

  private final ActorType<Book> book =
      ActorType.of("book", Book.class, this::writer).withState(Pages.class).durable();

  private final ActorType<Book> restarted =
      ActorType.of("restarted", Book.class, () -> writer().supervised(Restart.always()))
          .withState(Pages.class)
          .durable();

  private Actor<Book> writer() {
    return Actor.<Book, Pages>stateful(
        () -> new Pages(List.of()),
        (pages, message, ctx) ->
            switch (message) {
              case Book.Write(int page) -> pages.and(page);
              case Book.Copy copy -> {
                copy.pages.forEach(page -> copy.to.send(new Book.Write(page)));
                ctx.reply(copy, copy.pages.size());
                yield pages;
              }
              case Book.WriteLater write -> {
                deferred.add(ctx.deferReply(write));
                yield pages.and(write.page);
              }
              case Book.Print print -> {
                ctx.save(pages.and(print.page));
                ctx.stored();
                printed.add(print.page);
                ctx.reply(print, print.page);
                yield pages.and(print.page);
              }
              case Book.Read read -> {
                ctx.reply(read, pages);
                yield pages;
              }
            });
  }

  @BeforeEach
  void start() {
    system =
        ActorSystem.create("books", settings -> settings.withStore(store).withTimeSource(time));
  }

  @AfterEach
  void close() {
    store.reconnect();
    store.release();
    system.close();
  }

  private ActorRef<Book> book(String name) {
    return system.actor(book, name);
  }

  private void awaitPages(ActorType<Book> type, List<Integer> expected) {
    new ClockDriver(time)
        .jumpUntil(
            Duration.ofSeconds(1),
            () -> { // until the messages are sent again
              Pages pages =
                  system.actor(type, "b").askAsync(new Book.Read()).exceptionally(_ -> NONE).join();
              assertEquals(expected, pages.numbers());
            });
  }

  @Test
  @Tag("DU-14")
  void restartedReceiverGetsMessagesWhoseEffectWasRefusedAgain() {
    ActorRef<Book> receiver = system.actor(restarted, "b");
    receiver.ask(new Book.Read());
    store.rejectNext(new ActorId("restarted", "b"));
    book("a").ask(new Book.Copy(receiver, List.of(1)));
    awaitPages(restarted, List.of(1));
  }

  @Test
  @Tag("DU-7")
  void storedDoesNotReturnIfStoreRefusesChange() {
    ActorId id = new ActorId("book", "a");
    book("a").ask(new Book.Read());
    store.rejectNext(id);
    assertThrows(AskException.class, () -> book("a").ask(new Book.Print(1)));
    book("a").ask(new Book.Read());
    store.takeOver(id);
    assertThrows(AskException.class, () -> book("a").ask(new Book.Print(2)));
    assertEquals(List.of(), List.copyOf(printed));
    assertEquals(3, book("a").ask(new Book.Print(3)));
    assertEquals(List.of(3), book("a").ask(new Book.Read()).numbers());
  }

  @Test
  @Tag("DU-14")
  void messagesOfReceiverThatHasEndedComeAgainInTheirOrder() {
    List<Integer> pages = IntStream.range(0, 50).boxed().toList();
    book("b").ask(new Book.Read());
    store.rejectNext(new ActorId("book", "b"));
    book("a").ask(new Book.Copy(book("b"), pages));
    awaitPages(book, pages);
  }

  @Test
  @Tag("DU-14")
  void messagesComeAgainInTheirOrderAfterRestartOfProcess() {
    List<Integer> pages = IntStream.range(0, 50).boxed().toList();
    book("b").ask(new Book.Read());
    store.rejectNext(new ActorId("book", "b"));
    book("a").ask(new Book.Copy(book("b"), pages));
    Await.until("the sender waits to send again", () -> time.pending() > 0);
    system.close();
    start();
    book("a").ask(new Book.Read());
    awaitPages(book, pages);
  }

  @Test
  @Tag("DU-14")
  void messageThatEndsItsReceiverDoesNotComeAgain() {
    ActorType<Book> brief =
        ActorType.of("brief", Book.class, () -> CrashesAndOutagesTest.readsOne())
            .withState(Pages.class)
            .durable();
    ActorRef<Book> receiver = system.actor(brief, "b");
    book("a").ask(new Book.Copy(receiver, List.of(1)));
    Await.until("the receiver has ended", () -> !receiver.isAlive());
    system.close();
    assertEquals(
        List.of(),
        store.load(List.of(new ActorId("book", "a")), time.now(), 100).getFirst().outbox());
  }

  private static Actor<Book> readsOne() {
    return (mailbox, ctx) -> {
      for (Book _ : mailbox) {
        return;
      }
    };
  }

  @Test
  @Tag("DU-15")
  void deferredReplyOfOtherThreadWaitsForStore() throws Exception {
    book("a").ask(new Book.Read());
    store.hold();
    CompletableFuture<Integer> reply = book("a").askAsync(new Book.WriteLater(1));
    deferred.take().reply(7);
    Await.until("a call waits", () -> store.waiting() == 1);
    assertFalse(reply.isDone());
    store.release();
    assertEquals(7, reply.join());
    assertEquals(Optional.of("{\"numbers\":[1]}"), store.state(new ActorId("book", "a")));
  }

  /// Four threads call the store at the same time, and the call of each thread fails.
  @Test
  @Tag("DU-6")
  void outageOfStoreIsLoggedOnce() {
    int lanes = 4;
    Map<Thread, Integer> failures = new ConcurrentHashMap<>();
    try (LoggedErrors errors = new LoggedErrors();
        ActorSystem parallel =
            ActorSystem.create("parallel", s -> s.withStore(withLanes(lanes, failures)))) {
      List<ActorRef<Book>> books =
          IntStream.range(0, 20).mapToObj(i -> parallel.actor(book, "b" + i)).toList();
      books.forEach(each -> each.ask(new Book.Read()));
      store.hold();
      for (int i = 0; i < books.size(); i++) {
        books.get(i).send(new Book.Write(1));
        int busy = Math.min(i + 1, lanes);
        Await.until("a free thread calls the store", () -> store.waiting() >= busy);
      }
      store.disconnect();
      store.release();
      Await.until(
          "each thread has tried again",
          () -> failures.size() == lanes && failures.values().stream().allMatch(n -> n > 1));
      store.reconnect();
      books.forEach(each -> assertEquals(List.of(1), each.ask(new Book.Read()).numbers()));
      assertEquals(1, errors.messages().size(), () -> errors.messages().toString());
    }
  }

  private Store withLanes(int lanes, Map<Thread, Integer> failures) {
    return Spy.on(
        store,
        (method, _, call) -> {
          try {
            return method.equals("lanes") ? lanes : call.run();
          } catch (Throwable failure) {
            int _ = failures.merge(Thread.currentThread(), 1, Integer::sum);
            throw failure;
          }
        });
  }

  @Test
  @Tag("DU-16")
  void idleActorEndsAndGoesOnFromItsState() {
    ActorType<Book> brief =
        ActorType.of("brief", Book.class, this::writer)
            .withState(Pages.class)
            .withIdleTimeout(Duration.ofMinutes(1))
            .durable();
    ActorRef<Book> first = system.actor(brief, "a");
    first.send(new Book.Write(1));
    first.ask(new Book.Read());
    new ClockDriver(time)
        .jumpUntil(
            Duration.ofMinutes(1), () -> assertFalse(first.isAlive(), "the actor has ended"));
    assertTrue(store.state(new ActorId("brief", "a")).isPresent());
    assertEquals(List.of(1), system.actor(brief, "a").ask(new Book.Read()).numbers());
  }
}

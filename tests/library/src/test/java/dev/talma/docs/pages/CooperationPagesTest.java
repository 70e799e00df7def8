package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Rejection;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.Stash;
import dev.talma.TaskResult;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.codec.Converters;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the manual's code for `askAll`, followers, registered exceptions and urgent messages.
class CooperationPagesTest {
  record Reading(int celsius) {}

  sealed interface Device {
    record Read() implements Device, Request<Device, Integer> {}

    record Watch(ActorRef<Reading> to) implements Device, Subscribe<Device, Reading> {}
  }

  private final ActorType<Device> devices =
      ActorType.of("device", Device.class, () -> Actor.<Device>handler(() -> this::device));

  private void device(Device message, Context<Device> ctx) {
    switch (message) {
      case Device.Read read when ctx.self().name().equals("cellar") -> {
        var _ = ctx.deferReply(read); // never replies
      }
      case Device.Read read -> ctx.reply(read, 21);
      case Device.Watch watch -> {
        var readings = Subscribers.of(ctx, Device.Watch.class);
        readings.add(watch, new Reading(21));
        readings.complete();
      }
    }
  }

  // --- ask many actors

  sealed interface House {
    record ReadAll(List<String> rooms) implements House, Request<House, Map<String, Integer>> {}

    record Answered() implements House {}
  }

  Handler<House> house() {
    return (message, ctx) -> {
      if (message instanceof House.ReadAll query) {
        ReplyTo<Map<String, Integer>> asker = ctx.deferReply(query);
        ctx.askAll(
            query.rooms(),
            room -> ctx.system().actor(devices, room),
            new Device.Read(),
            Duration.ofSeconds(2), // shorter than the 5 s of the asker
            all -> {
              asker.reply(all.replies());
              return new House.Answered();
            });
      }
    };
  }

  @Test
  void houseRepliesWithTheRoomsThatHaveAnswered() {
    try (var system = TestSystem.create("home", settings -> settings.withVirtualTime())) {
      var house = system.spawn(Actor.handler(this::house));
      var answer = house.askAsync(new House.ReadAll(List.of("kitchen", "cellar")));
      system.advance(Duration.ofSeconds(2));
      assertEquals(Map.of("kitchen", 21), answer.join());
    }
  }

  // --- follow another actor

  sealed interface Session {
    record Seen(Reading reading) implements Session {}

    record Ended(TaskResult<Done> how) implements Session {}
  }

  Actor<Session> session(String room, Consumer<String> socket) {
    return (mailbox, ctx) -> {
      ActorStream.of(ctx.system(), devices, room, Device.Watch::new)
          .subscribe(ctx, Session.Seen::new, Session.Ended::new);
      for (Session message : mailbox) {
        switch (message) {
          case Session.Seen(Reading reading) -> socket.accept(reading.toString());
          case Session.Ended _ -> ctx.stopNow();
        }
      }
    };
  }

  @Test
  void sessionWritesTheReadingsAndEndsWithTheStream() {
    try (var system = TestSystem.create("home")) {
      List<String> written = new CopyOnWriteArrayList<>();
      system.awaitStopped(system.spawn(session("kitchen", written::add)));
      assertEquals(List.of("Reading[celsius=21]"), written);
    }
  }

  // --- exceptions

  @SuppressWarnings("serial") // it is never serialized
  @Rejection
  static final class NoFunds extends RuntimeException {
    final long missing;

    NoFunds(long missing) {
      super(missing + " cents are missing");
      this.missing = missing;
    }
  }

  record Pay(long cents) implements Request<Pay, Done> {}

  private static String pay(ActorRef<Pay> account) {
    try {
      account.ask(new Pay(500));
      return "paid";
    } catch (RequestFailedException failed) {
      if (failed.getCause() instanceof NoFunds no) {
        return "add " + no.missing;
      }
      throw failed;
    }
  }

  private static <M> ActorRef<M> actorOnSecondNode(DevelopmentCluster cluster, ActorType<M> type) {
    var second = cluster.node(1);
    return IntStream.range(0, 1_000)
        .mapToObj(Integer::toString)
        .filter(name -> second.owner(type, name).orElseThrow().id().equals(second.id()))
        .findFirst()
        .map(name -> cluster.node(0).actor(type, name))
        .orElseThrow();
  }

  @Test
  @Tag("gate")
  void callerOnAnotherNodeRecognisesTheException() {
    Converters.registerException(UnknownHostException.class, UnknownHostException::new);
    Handler<Pay> empty =
        (pay, _) -> {
          throw new NoFunds(pay.cents());
        };
    var accounts =
        ActorType.of("account", Pay.class, () -> Actor.handler(() -> empty))
            .withConstantInitialState();
    try (var cluster = DevelopmentCluster.start(2, accounts)) {
      assertEquals("add 500", pay(actorOnSecondNode(cluster, accounts)));
    }
  }

  // --- urgent messages

  sealed interface Printer {
    record Print(String file) implements Printer {}

    record Printed(TaskResult<Done> result) implements Printer {}

    record CountWaiting() implements Printer, Request<Printer, Integer> {}
  }

  Actor<Printer> printer() {
    return (mailbox, ctx) -> {
      Stash<Printer> backlog = Stash.of(ctx, 10_000);
      boolean busy = false;
      for (Printer message : mailbox) {
        switch (message) {
          case Printer.Print(String file) -> {
            if (!busy) {
              busy = true;
              ctx.<Done>async(() -> print(file), Duration.ofMinutes(1), Printer.Printed::new);
            } else if (backlog.isFull()) {
              IO.println("No room for " + file);
            } else {
              backlog.stash();
            }
          }
          case Printer.Printed(TaskResult<Done> result) -> {
            if (result instanceof TaskResult.Failure<Done> failure) {
              IO.println("Failed: " + failure.cause());
            }
            busy = false;
            backlog.unstash(1); // the oldest job comes next
          }
          case Printer.CountWaiting request -> ctx.reply(request, backlog.size());
        }
      }
    };
  }

  private final Gate paper = Gate.closed("paper");
  private final List<String> printed = new CopyOnWriteArrayList<>();

  private Done print(String file) throws InterruptedException {
    paper.pass();
    printed.add(file);
    return Done.DONE;
  }

  private List<String> sendBacklog(ActorRef<Printer> printer) {
    List<String> files = IntStream.range(0, 50).mapToObj(number -> number + ".pdf").toList();
    files.forEach(file -> printer.send(new Printer.Print(file)));
    assertEquals(49, printer.ask(new Printer.CountWaiting()));
    return files;
  }

  @Test
  void requestOvertakesTheBacklogWhichKeepsItsOrder() {
    try (var system = TestSystem.create("office")) {
      List<String> files = sendBacklog(system.spawn(printer()));
      paper.open();
      Await.untilPasses(() -> assertEquals(files, printed));
    }
  }

  @Test
  @Tag("gate")
  void eachJobIsDoneOnceAcrossAMove() {
    var printers = ActorType.of("printer", Printer.class, this::printer).withConstantInitialState();
    try (var cluster = DevelopmentCluster.start(2, printers)) {
      List<String> files = sendBacklog(actorOnSecondNode(cluster, printers));
      paper.open();
      cluster.leave(cluster.node(1));
      Await.untilPasses(() -> assertEquals(files.size(), printed.size()));
      assertEquals(Set.copyOf(files), Set.copyOf(printed));
    }
  }
}

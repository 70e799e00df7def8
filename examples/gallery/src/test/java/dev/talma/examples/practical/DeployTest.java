package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.examples.practical.AgentLoop.Approved;
import dev.talma.examples.practical.ChatRoom.Room;
import dev.talma.examples.practical.Checkout.Order;
import dev.talma.examples.practical.HttpGateway.GetPrice;
import dev.talma.examples.practical.JobQueue.Report;
import dev.talma.examples.practical.LivePage.Device;
import dev.talma.examples.practical.LivePage.Reading;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Probe;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replaces the node of the examples, as a deploy does. Unlike `TestActors.moving`, a
/// cluster also serializes the messages and the exceptions, and moves workflows.
@Tag("long")
class DeployTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private final MemoryStore store = new MemoryStore();

  @Test
  void workflowsFinishOnTheNextNode() {
    var shop = new CheckoutTest.FakeShop();
    var orders = Checkout.type(shop);
    var agents = AgentLoop.type(AgentLoopTest::bookOnce, (_, _) -> "done");
    try (var cluster =
        DevelopmentCluster.start(
            1,
            c ->
                c.withTypes(orders.actors(), agents.actors(), AgentLoop.MODEL.actors())
                    .withSystem(s -> s.withStore(store)))) {
      var old = cluster.node(0);
      shop.isDown = true; // keeps the order open
      orders.on(old, "1").start(new Order("Ada", 4_200));
      agents.on(old, "1").start("plan a trip");

      var next = cluster.add();
      cluster.leave(old);

      shop.isDown = false;
      agents.on(next, "1").deliver("click", new Approved("Ada"));
      assertEquals("answer: booked", agents.on(next, "1").result(PATIENCE));
      assertEquals("parcel", orders.on(next, "1").result(PATIENCE));
      assertEquals(1, shop.charges.size());
    }
  }

  @Test
  void actorsContinueOnTheNextNode() {
    var rooms = ChatRoom.ROOM.withRole("host");
    var devices = LivePage.DEVICE.withRole("host");
    var reports = JobQueue.REPORT.withRole("host");
    var prices = ActorType.of("prices", GetPrice.class, HttpGateway::prices).withRole("host");
    try (var cluster =
        DevelopmentCluster.start(
            1,
            c ->
                c.withTypes(
                        rooms,
                        devices,
                        reports,
                        prices,
                        JobQueue.JOB,
                        Cqrs.ITEM,
                        SessionManager.USER,
                        DurableCounter.COUNTER)
                    .withSystem(s -> s.withStore(store)))) {
      var web = cluster.node(0);
      var old = cluster.add(c -> c.withRoles("host"));
      Probe<String> ada = Probe.in(web, "ada");
      var browser =
          Probe.in(web, "browser", ActorStream.of(web, devices, "kitchen", Device.Watch::new));
      web.actor(rooms, "lobby").send(new Room.Join("Ada", ada.ref()));
      web.actor(devices, "kitchen").send(new Device.Heat(1));
      web.actor(reports, "today").send(new Report.Ended("mail"));
      ada.expect("Ada joins");
      browser.fishFor("21 degrees", new Reading(21)::equals);

      cluster.add(c -> c.withRoles("host"));
      cluster.leave(old);

      web.actor(rooms, "lobby").send(new Room.Join("Ada", ada.ref()));
      web.actor(rooms, "lobby").send(new Room.Say("Bob", "hello"));
      ada.expect("Bob: hello");
      web.actor(devices, "kitchen").send(new Device.Heat(1));
      browser.fishFor("22 degrees", new Reading(22)::equals);
      assertEquals(List.of("mail"), web.actor(reports, "today").ask(new Report.Read()).all());
      var failure =
          assertThrows(
              AskException.class, () -> web.actor(prices, "all").ask(new GetPrice("coal")));
      assertEquals(404, HttpGateway.status(failure));
    }
  }
}

package dev.talma.auction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.auction.Lot.Bid;
import dev.talma.auction.Lot.Offer;
import dev.talma.auction.Lot.Phase;
import dev.talma.auction.Lot.View;
import dev.talma.auction.Lot.Watch;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests one lot on virtual time.
class AuctioneerTest {
  @Test
  void lateBidExtendsTheAuctionAndWins() {
    var application = new AuctionApplication();
    var settlements = application.settlements();
    var lots = application.lot(Duration.ofSeconds(60), settlements);
    try (var system =
        TestSystem.create(
            "auction",
            test ->
                test.withVirtualTime()
                    .withSystem(it ->
                        it.withStore(new MemoryStore()).withTypes(lots, settlements.actors())))) {
      ActorRef<Lot> vase = system.actor(lots, "vase");
      ActorStream<View> views = ActorStream.of(system, lots, "vase", to -> new Watch("Heron", to));
      Probe<View> viewer = system.probe(views);
      assertEquals(List.of("Heron"), viewer.receive().names());
      system.advanceThrough(Duration.ofSeconds(4));
      assertTrue(viewer.drain().getLast().isCounting());
      system.advanceThrough(Duration.ofSeconds(2));
      assertFalse(viewer.drain().getLast().isCounting());
      system.advanceThrough(Duration.ofSeconds(51));
      assertTrue(vase.ask(new Bid(1, "Lynx", 100)));
      assertFalse(vase.ask(new Bid(1, "Otter", 100)));
      system.advanceThrough(Duration.ofSeconds(9));
      assertTrue(vase.ask(new Bid(1, "Otter", 120)));
      system.advanceThrough(Duration.ofSeconds(10));
      assertFalse(vase.ask(new Bid(1, "Lynx", 200)));
      system.advanceThrough(Duration.ofSeconds(1));
      View sold = viewer.fishFor("the sale", it -> it.auction().phase() == Phase.SOLD);
      assertEquals(new Offer("Otter", 120), sold.auction().offers().getFirst());
      system.advanceThrough(Duration.ofSeconds(10));
      assertFalse(vase.ask(new Bid(1, "Lynx", 200)));
      assertTrue(vase.ask(new Bid(2, "Lynx", 5)));
    }
  }
}

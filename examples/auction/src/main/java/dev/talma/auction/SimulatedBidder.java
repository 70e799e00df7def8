package dev.talma.auction;

import dev.talma.SystemClosedException;
import dev.talma.auction.Lot.Auction;
import dev.talma.auction.Lot.Bid;
import dev.talma.auction.Lot.Phase;
import dev.talma.auction.Lot.View;
import dev.talma.auction.Lot.Watch;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.ActorStream;
import java.util.concurrent.ThreadLocalRandom;

/// Watches a lot, and outbids the others after a pause, up to a budget.
final class SimulatedBidder implements Runnable {
  private static final int BUDGET = 600;

  private final ActorRefs<Lot> lots;
  private final String lot;
  private final String name;

  SimulatedBidder(ActorRefs<Lot> lots, String lot, String name) {
    this.lots = lots;
    this.lot = lot;
    this.name = name;
  }

  @Override
  public void run() {
    ActorStream<View> views = lots.stream(lot, to -> new Watch(name, to));
    try {
      views.latestOnly().forEach(view -> consider(view.auction()));
    } catch (InterruptedException | SystemClosedException _) {
      // the service ends
    }
  }

  private void consider(Auction auction) throws InterruptedException {
    var random = ThreadLocalRandom.current();
    boolean leads = auction.price() > 0 && auction.offers().getFirst().bidder().equals(name);
    if (auction.phase() == Phase.OPEN && !leads && auction.price() < BUDGET) {
      Thread.sleep(random.nextInt(500, 7_000));
      // the next view shows the outcome
      var _ =
          lots.get(lot)
              .askAsync(new Bid(auction.round(), name, auction.price() + 5 * random.nextInt(1, 7)));
    }
  }
}

package dev.talma.auction;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.auction.Lot.Auction;
import dev.talma.auction.Lot.Bid;
import dev.talma.auction.Lot.Close;
import dev.talma.auction.Lot.Left;
import dev.talma.auction.Lot.Offer;
import dev.talma.auction.Lot.Phase;
import dev.talma.auction.Lot.Publish;
import dev.talma.auction.Lot.Reopen;
import dev.talma.auction.Lot.Settled;
import dev.talma.auction.Lot.View;
import dev.talma.auction.Lot.Watch;
import dev.talma.streams.Subscribers;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/// The durable actor of one [Lot]. It takes the bids, informs the viewers, and starts the settlement.
final class Auctioneer implements Handler<Lot> {
  /// After each bid, the others have at least this time to answer.
  private static final Duration LAST_CALL = Duration.ofSeconds(10);

  /// After a restart or a move, the viewers have this time to subscribe again.
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Duration BREAK = Duration.ofSeconds(10);
  private static final int SHOWN = 8;

  private final String name;
  private final Duration length;
  private final WorkflowType<Offer, Done> settlements;

  /// Not stored: after a restart or a move, the remaining viewers subscribe again.
  private final Map<ActorRef<View>, String> online = new LinkedHashMap<>();

  Auctioneer(String name, Duration length, WorkflowType<Offer, Done> settlements) {
    this.name = name;
    this.length = length;
    this.settlements = settlements;
  }

  @Override
  public void init(Context<Lot> ctx) {
    ctx.timers().start("grace", new Publish(), GRACE);
  }

  @Override
  public void handle(Lot message, Context<Lot> ctx) {
    Auction auction = ctx.saved(Auction.class).orElseGet(() -> open(1, ctx));
    Subscribers<View> viewers = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch -> {
        online.put(watch.to(), watch.user());
        viewers.addMonitored(watch, new Left(watch.to()), view(auction, ctx));
      }
      case Left(ActorRef<View> viewer) -> online.remove(viewer);
      case Publish _ -> viewers.send(view(auction, ctx));
      case Bid bid -> ctx.reply(bid, accept(bid, auction, ctx));
      case Close _ when auction.offers().isEmpty() -> finish(auction.with(Phase.UNSOLD), ctx);
      case Close _ -> {
        // The rounds of an erased lot begin again, so the round alone could name an ended workflow.
        String settlement = name + "/" + auction.round() + "/" + UUID.randomUUID();
        settlements.start(ctx, settlement, auction.offers().getFirst(), Settled::new);
        ctx.save(auction.with(Phase.SETTLING));
      }
      case Settled(Outcome<Done> outcome) ->
          finish(auction.with(outcome.result().isPresent() ? Phase.SOLD : Phase.UNSOLD), ctx);
      case Reopen _ -> open(auction.round() + 1, ctx);
    }
    // One view for all changes of 100 ms. Otherwise, 10,000 arrivals would cause 50 million events.
    if (!(message instanceof Publish) && !ctx.timers().isActive("publish")) {
      ctx.timers().start("publish", new Publish(), Duration.ofMillis(100));
    }
  }

  private Auction open(int round, Context<Lot> ctx) {
    var auction = new Auction(round, Phase.OPEN, ctx.now().plus(length), List.of());
    ctx.save(auction);
    ctx.remind("close", length, new Close());
    return auction;
  }

  /// A bid at 12:00:57 moves an end of 12:01:00 to 12:01:07. A bid at 12:01:00 is too late.
  private static boolean accept(Bid bid, Auction auction, Context<Lot> ctx) {
    Instant now = ctx.now();
    Instant end = auction.end();
    boolean isOpen = auction.phase() == Phase.OPEN && now.isBefore(end);
    if (!isOpen || bid.round() != auction.round() || bid.euros() <= auction.price()) {
      return false;
    }
    if (now.plus(LAST_CALL).isAfter(end)) {
      end = now.plus(LAST_CALL);
      ctx.remind("close", LAST_CALL, new Close());
    }
    var offers =
        Stream.concat(Stream.of(new Offer(bid.bidder(), bid.euros())), auction.offers().stream());
    ctx.save(new Auction(auction.round(), Phase.OPEN, end, offers.limit(SHOWN).toList()));
    return true;
  }

  private static void finish(Auction ended, Context<Lot> ctx) {
    ctx.save(ended);
    ctx.remind("reopen", BREAK, new Reopen());
  }

  private View view(Auction auction, Context<Lot> ctx) {
    return new View(
        auction,
        ctx.now(),
        online.size(),
        online.values().stream().limit(SHOWN).toList(),
        ctx.timers().isActive("grace"));
  }
}

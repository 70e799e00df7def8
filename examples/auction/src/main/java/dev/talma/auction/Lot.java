package dev.talma.auction;

import dev.talma.ActorRef;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.streams.Subscribe;
import dev.talma.workflow.Outcome;
import java.time.Instant;
import java.util.List;

/// The messages and the data of one item. The example sells each item again and again, in rounds.
sealed interface Lot {
  List<String> NAMES = List.of("vase", "clock", "painting");

  enum Phase {
    OPEN,
    SETTLING,
    SOLD,
    UNSOLD
  }

  record Offer(String bidder, int euros) {}

  /// The stored state.
  ///
  /// @param offers the last accepted bids, the highest first
  record Auction(int round, Phase phase, Instant end, List<Offer> offers) {
    int price() {
      return offers.isEmpty() ? 0 : offers.getFirst().euros();
    }

    Auction with(Phase next) {
      return new Auction(round, next, end, offers);
    }
  }

  /// All that a page shows, so that a viewer can miss any earlier view.
  ///
  /// @param now the time of the server, because the clock of a browser may be wrong
  /// @param names some of the viewers
  /// @param isCounting whether viewers may be missing because the lot has just started or moved
  record View(Auction auction, Instant now, int viewers, List<String> names, boolean isCounting) {}

  /// The reply is false if the bid is too low or too late.
  record Bid(int round, String bidder, int euros) implements Lot, Request<Lot, Boolean> {}

  record Watch(String user, ActorRef<View> to) implements Lot, Subscribe<Lot, View> {}

  record Left(ActorRef<View> viewer) implements Lot {}

  record Publish() implements Lot {}

  record Close() implements Lot {}

  record Settled(Outcome<Done> outcome) implements Lot {}

  record Reopen() implements Lot {}
}

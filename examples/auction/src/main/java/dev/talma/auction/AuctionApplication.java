package dev.talma.auction;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.auction.Lot.Auction;
import dev.talma.auction.Lot.Offer;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/// Declares the lots, and the workflow that settles a sale.
@SpringBootApplication
public class AuctionApplication {
  /// Stands in for the bank and the carrier, which act once for each key.
  private static final Logger LOG = LoggerFactory.getLogger("auction");

  public static void main(String[] args) {
    SpringApplication.run(AuctionApplication.class, args);
  }

  @Bean
  ActorType<Lot> lot(
      @Value("${auction.length:60s}") Duration length, WorkflowType<Offer, Done> settlements) {
    return ActorType.of(
            "lot",
            Lot.class,
            name -> Actor.handler(() -> new Auctioneer(name, length, settlements)))
        .withState(Auction.class)
        .durable();
  }

  @Bean
  WorkflowType<Offer, Done> settlements() {
    return WorkflowType.resilient(
        "settlement", Offer.class, Done.class, AuctionApplication::settle);
  }

  private static Done settle(Offer winner, Workflow flow) {
    flow.run(
        "charge",
        key -> LOG.info("Charging {} EUR for {}, key {}", winner.euros(), flow.name(), key),
        StepOptions.undo(
            (key, _) -> LOG.info("Refunding any charge for {}, key {}", flow.name(), key)));
    flow.run(
        "ship",
        key -> LOG.info("Shipping {} to {}, key {}", flow.name(), winner.bidder(), key),
        StepOptions.undo(
            (key, _) -> LOG.info("Cancelling any shipment of {}, key {}", flow.name(), key)));
    return Done.DONE;
  }
}

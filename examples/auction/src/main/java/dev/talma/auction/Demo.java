package dev.talma.auction;

import dev.talma.auction.Lot.Bid;
import dev.talma.auction.Lot.Phase;
import dev.talma.auction.Lot.View;
import dev.talma.auction.Lot.Watch;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.ActorStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.FileSystemUtils;
import reactor.adapter.JdkFlowAdapter;

/// The program of `./talma run auction`: the service, with simulated bidders.
final class Demo {
  private static final String USAGE =
      """
      usage: ./talma run auction [--once] [--PROPERTY=VALUE...]

      Serves live auctions at http://127.0.0.1:8080 until Ctrl-C, on SQLite and with simulated bidders.

        --once                 sells one lot in a temporary database, and ends
        --auction.length=TIME  the time of an auction without late bids; 60s by default
        --server.port=PORT     serves at another port

      examples/auction/README.md explains the code, and how to run two replicas on PostgreSQL.\
      """;

  private Demo() {}

  static void main(String[] args) throws IOException {
    if (List.of(args).contains("--help") || List.of(args).contains("-h")) {
      IO.println(USAGE);
      return;
    }
    var application = new SpringApplication(AuctionApplication.class);
    application.setDefaultProperties(
        Map.of(
            "spring.main.banner-mode",
            "off",
            "logging.level.root",
            "warn",
            "logging.level.auction",
            "info"));
    if (!List.of(args).contains("--once")) {
      serve(application.run(args));
      return;
    }
    Path folder = Files.createTempDirectory("talma-auction");
    System.setProperty("spring.datasource.url", "jdbc:sqlite:" + folder.resolve("auction.db"));
    System.setProperty("server.port", "0");
    System.setProperty("auction.length", "5s");
    try (var service = application.run(args)) {
      sell(lots(service));
    } finally {
      FileSystemUtils.deleteRecursively(folder);
    }
  }

  private static void serve(ConfigurableApplicationContext service) {
    for (String lot : Lot.NAMES) {
      for (String name : List.of("Heron", "Lynx", "Otter", "Magpie")) {
        Thread _ = Thread.startVirtualThread(new SimulatedBidder(lots(service), lot, name));
      }
    }
    String port = service.getEnvironment().getProperty("local.server.port");
    IO.println("Open http://127.0.0.1:" + port + ". Ctrl-C ends the service.");
  }

  private static void sell(ActorRefs<Lot> lots) {
    IO.println("Bid accepted: " + lots.get("vase").ask(new Bid(1, "Otter", 120)));
    ActorStream<View> views = lots.stream("vase", to -> new Watch("Heron", to));
    JdkFlowAdapter.flowPublisherToFlux(views)
        .takeUntil(it -> it.auction().phase() == Phase.SOLD)
        .map(it ->
            it.auction().phase() + " at " + it.auction().price() + " EUR, watched by " + it.names())
        .distinctUntilChanged()
        .toIterable()
        .forEach(IO::println);
  }

  private static ActorRefs<Lot> lots(ConfigurableApplicationContext service) {
    return service
        .<ActorRefs<Lot>>getBeanProvider(
            ResolvableType.forClassWithGenerics(ActorRefs.class, Lot.class))
        .getObject();
  }
}

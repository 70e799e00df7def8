package dev.talma.auction;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.postgres.FreePort;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.Browsers;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;

/// Tests the service as two processes on PostgreSQL, which Chromium and 200 plain clients watch.
/// The logs and a screenshot are in `target/auction`.
@Tag("long")
class AuctionTest {
  private static final Path OUTPUT = Path.of("target/auction");
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final List<Replica> started = new ArrayList<>();
  private final List<Viewer> viewers = new ArrayList<>();
  private final Balancer balancer = new Balancer();
  private final Bidders bidders = new Bidders(balancer);
  private PostgresServer postgres;
  private ChromeDriver browser;

  private record Replica(Process process, int port) {}

  AuctionTest() throws IOException {
    Files.createDirectories(OUTPUT);
  }

  @AfterEach
  void close() throws IOException {
    try (var _ = postgres;
        balancer;
        bidders) {
      viewers.forEach(Viewer::close);
      started.forEach(it -> it.process.destroyForcibly().onExit().join());
      if (browser != null) {
        browser.quit();
      }
    }
  }

  @Test
  @Timeout(value = 6, unit = TimeUnit.MINUTES)
  void viewersEndWithTheTruePriceAndCount() throws Throwable {
    postgres = TestPostgres.start();
    List<Replica> old = List.of(start(), start());
    browser = Browsers.browser();
    old.forEach(this::admit);
    browser.manage().window().setSize(new Dimension(960, 900));
    browser.get(balancer.uri("/").toString());
    for (int i = 0; i < 200; i++) {
      viewers.add(new Viewer(balancer, Lot.NAMES.get(i % Lot.NAMES.size()), i));
    }
    awaitNewBids(viewers);
    awaitCounts();

    for (Replica replica : old) {
      during(() -> replace(replica));
    }
    during(this::rejectAllConnections);
    during(postgres::restartAfterKill);
    during(() -> {
      started.getLast().process.destroyForcibly().onExit().join();
      balancer.replicas.removeLast();
    });

    bidders.finish();
    awaitText("#price", "€" + bidders.price("vase"));
    browser.findElement(By.id("bid")).click();
    awaitText("#answer", "Your bid was accepted.");
    awaitText("#price", "€" + (bidders.price("vase") + 25));
    for (Viewer viewer : viewers) {
      int price = bidders.price(viewer.lot) + (viewer.lot.equals("vase") ? 25 : 0);
      awaitView(viewer, "the price " + price, it -> it.auction().price() == price);
    }
    vanish(); // without bids, only heartbeats can reveal that
    awaitCounts();
    Files.write(OUTPUT.resolve("auction.png"), browser.getScreenshotAs(OutputType.BYTES));
  }

  /// Lets 20 viewers stall and 5 vanish during a fault. Afterwards, all others must follow the bids.
  private void during(Executable fault) throws Throwable {
    viewers.subList(0, 20).forEach(Viewer::stall);
    vanish();
    fault.execute();
    awaitNewBids(viewers.subList(20, viewers.size()));
    viewers.forEach(Viewer::resume);
    awaitNewBids(viewers);
    awaitCounts();
  }

  private void vanish() {
    IntStream.range(0, 5).forEach(_ -> viewers.removeLast().close());
  }

  private void replace(Replica old) throws IOException {
    admit(start());
    balancer.replicas.removeIf(port -> port == old.port);
    old.process.destroy();
    Await.until("the old replica has ended", PATIENCE, () -> !old.process.isAlive());
  }

  /// A plain `EventSource` would give up here.
  private void rejectAllConnections() throws IOException {
    List<Integer> ports = List.copyOf(balancer.replicas);
    balancer.replicas.clear();
    balancer.dropConnections();
    Await.until(
        "the page has got a 503",
        PATIENCE,
        () -> balancer.rejected.stream().anyMatch(it -> it.contains("user=Guest")));
    awaitText("#connection", "Reconnecting");
    balancer.replicas.addAll(ports);
  }

  private void awaitNewBids(List<Viewer> readers) {
    int price = bidders.price("vase") + 1; // this bid may already be stored
    readers.forEach(
        each -> awaitView(each, "a price above " + price, it -> it.auction().price() > price));
  }

  private void awaitCounts() {
    awaitText("#connection", "Live");
    awaitText("#viewers", String.valueOf(count("vase")));
    for (Viewer viewer : viewers) {
      long count = count(viewer.lot);
      awaitView(viewer, count + " viewers", it -> it.viewers() == count);
    }
  }

  private long count(String lot) {
    return viewers.stream().filter(it -> it.lot.equals(lot)).count() + (lot.equals("vase") ? 1 : 0);
  }

  private static void awaitView(Viewer viewer, String what, Predicate<Lot.View> fits) {
    Await.value(
        viewer.lot + " has " + what, PATIENCE, viewer::view, it -> it.filter(fits).isPresent());
  }

  private void awaitText(String selector, String text) {
    Await.value(
        selector + " shows " + text,
        PATIENCE,
        () -> Browsers.text(browser, selector),
        text::equals);
  }

  private Replica start() throws IOException {
    String name = "replica-" + (started.size() + 1);
    int port = FreePort.find();
    List<String> command =
        JavaProcess.command(
            System.getProperty("java.class.path"),
            AuctionApplication.class,
            "--spring.profiles.active=replica",
            "--spring.datasource.url=" + postgres.url(),
            "--server.port=" + port,
            "--talma.cluster.node=" + name,
            "--talma.cluster.lease=5s", // this machine may be busy
            "--talma.streams.heartbeat=1s",
            "--auction.length=15m");
    command.removeIf(it -> it.startsWith("-Dlogback"));
    var process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(OUTPUT.resolve(name + ".log").toFile());
    started.add(new Replica(process.start(), port));
    return started.getLast();
  }

  private void admit(Replica replica) {
    Await.until(
        "the replica listens", PATIENCE, () -> listens(replica) || !replica.process.isAlive());
    assertTrue(replica.process.isAlive(), "the replica has ended, see " + OUTPUT);
    balancer.replicas.add(replica.port);
  }

  private static boolean listens(Replica replica) {
    try (var _ = new Socket(InetAddress.ofLiteral("127.0.0.1"), replica.port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}

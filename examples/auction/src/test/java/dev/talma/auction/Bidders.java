package dev.talma.auction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Done;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/// Raises the price of each lot in turn by one euro, and repeats each bid until it has an answer.
final class Bidders implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, Integer> confirmed = new ConcurrentHashMap<>();
  private final Balancer balancer;
  private final FutureTask<Done> task = new FutureTask<>(this::run);
  private volatile boolean isFinishing;

  Bidders(Balancer balancer) {
    this.balancer = balancer;
    Thread.startVirtualThread(task);
  }

  /// {@return the highest confirmed bid}
  int price(String lot) {
    if (task.state() == Future.State.FAILED) {
      throw new IllegalStateException(task.exceptionNow());
    }
    return confirmed.getOrDefault(lot, 0);
  }

  private Done run() throws InterruptedException {
    while (!isFinishing) {
      for (String lot : Lot.NAMES) {
        int euros = price(lot) + 1;
        String bid =
            "{\"round\": 1, \"bidder\": \"%s\", \"euros\": %d}"
                .formatted(euros % 2 == 0 ? "Lynx" : "Otter", euros);
        assertEquals("true", put("/lots/" + lot + "/bids/" + UUID.randomUUID(), bid), bid);
        confirmed.put(lot, euros);
      }
    }
    return Done.DONE;
  }

  private String put(String path, String body) throws InterruptedException {
    var request =
        HttpRequest.newBuilder(balancer.uri(path))
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(body))
            .build();
    while (true) {
      LockSupport.parkNanos(100_000_000); // limits the load
      try {
        var response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() < 500) {
          return response.body();
        }
      } catch (IOException _) {
        // the replica has ended
      }
    }
  }

  /// Waits until the last bid is confirmed.
  void finish() throws Exception {
    isFinishing = true;
    task.get();
  }

  @Override
  public void close() {
    task.cancel(true);
    http.shutdownNow();
  }
}

package dev.talma.examples.practical;

import dev.failsafe.Bulkhead;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.RateLimiter;
import dev.failsafe.RetryPolicy;
import dev.failsafe.Timeout;
import dev.failsafe.TimeoutExceededException;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.TaskResult;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A crawler that fetches the pages of a site, and passes them to an asynchronous writer. The actor
/// remembers the known pages, and owns the running work. The rate limit, the concurrency limit and
/// the retries come from the library Failsafe, which blocks only the threads of `ctx.async`.
///
/// In a cluster: no, the crawl and its limits are in the memory of one process.
final class Crawler {
  private static final Pattern LINK = Pattern.compile("href=\"(/[\\w-]+)\"");

  record Page(URI uri, String html) {}

  sealed interface Event {
    record Fetched(URI uri, TaskResult<HttpResponse<String>> result) implements Event {}

    record Written(TaskResult<Done> result) implements Event {}
  }

  /// The first policy is the outermost one. So each retry counts against both limits, and a fetch
  /// that pauses before its retry leaves its place to another fetch.
  private static FailsafeExecutor<HttpResponse<String>> limits() {
    return Failsafe.with(
        RetryPolicy.<HttpResponse<String>>builder()
            .handle(List.of(IOException.class, TimeoutExceededException.class)) // not an interrupt
            .handleResultIf(it -> it.statusCode() >= 500 || it.statusCode() == 429)
            .withMaxAttempts(3)
            .withBackoff(Duration.ofMillis(100), Duration.ofSeconds(1))
            .build(),
        Bulkhead.<HttpResponse<String>>builder(4).withMaxWaitTime(Duration.ofDays(1)).build(),
        RateLimiter.<HttpResponse<String>>smoothBuilder(20, Duration.ofSeconds(1))
            .withMaxWaitTime(Duration.ofDays(1))
            .build(),
        Timeout.<HttpResponse<String>>builder(Duration.ofSeconds(10)).withInterrupt().build());
  }

  /// {@return an actor that ends when all pages are written, or crashes when a write fails} The end
  /// of the actor interrupts all fetches, including those that wait for a limit or for a retry.
  static Actor<Event> crawler(
      HttpClient http, URI start, Function<Page, CompletableFuture<Void>> writer) {
    return (mailbox, ctx) -> {
      var limits = limits();
      Set<URI> known = new HashSet<>();
      Set<URI> fetching = new HashSet<>();
      Deque<Page> unwritten = new ArrayDeque<>();
      boolean isWriting = false; // one write at a time, so that none begins after a failure
      Consumer<URI> visit =
          uri -> {
            if (known.add(uri) && fetching.add(uri)) {
              var request = HttpRequest.newBuilder(uri).build();
              ctx.async(
                  () -> limits.get(() -> http.send(request, BodyHandlers.ofString())),
                  result -> new Event.Fetched(uri, result));
            }
          };
      visit.accept(start);
      for (Event event : mailbox) {
        switch (event) {
          case Event.Fetched(URI uri, var result) -> {
            fetching.remove(uri);
            if (result instanceof TaskResult.Success(var page) && page.statusCode() == 200) {
              unwritten.add(new Page(uri, page.body()));
              LINK.matcher(page.body())
                  .results()
                  .forEach(it -> visit.accept(uri.resolve(it.group(1))));
            } else {
              IO.println("gave up on " + uri.getPath());
            }
          }
          case Event.Written(var result) -> {
            result.orThrow();
            isWriting = false;
          }
        }
        if (!isWriting && !unwritten.isEmpty()) {
          isWriting = true;
          // A future becomes a message. Its result must not be null, so Done replaces Void.
          var write = writer.apply(unwritten.remove()).thenApply(_ -> Done.DONE);
          ctx.async(write::get, Event.Written::new);
        } else if (!isWriting && fetching.isEmpty()) {
          return;
        }
      }
    };
  }

  static void main() throws Exception {
    System.setProperty("talma.log", "off"); // the second crawler crashes on purpose
    try (var http = HttpClient.newHttpClient();
        var system = ActorSystem.create("crawl")) {
      try (var site = new CrawledSite()) {
        List<Page> disk = new CopyOnWriteArrayList<>();
        var crawler =
            crawler(http, site.home(), it -> CompletableFuture.runAsync(() -> disk.add(it)));
        system.spawn(crawler).onExit().join();
        IO.println("pages written: " + disk.size());
        site.printWhatItHasSeen();
      }
      try (var site = new CrawledSite()) {
        List<Page> attempts = new CopyOnWriteArrayList<>();
        Function<Page, CompletableFuture<Void>> smallDisk =
            page -> {
              attempts.add(page);
              return attempts.size() < 3
                  ? CompletableFuture.completedFuture(null)
                  : CompletableFuture.failedFuture(new IOException("the disk is full"));
            };
        var reason = system.spawn(crawler(http, site.home(), smallDisk)).onExit().join();
        int requests = site.requests();
        IO.println("the second crawl has stopped: " + reason.failure().orElseThrow().getCause());
        Thread.sleep(Duration.ofSeconds(1)); // enough for 20 more requests, if the crawl continued
        IO.println("writes begun: " + attempts.size());
        IO.println("requests that arrived after the stop: " + (site.requests() - requests));
      }
    }
  }

  private Crawler() {}
}

package dev.talma.auction;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Flow;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/// The server of `./talma bench viewers`, which sends a price through an actor or a Reactor sink. It
/// is here so that Spring and the starter stay off the class path of all other benchmarks.
@Profile("viewers")
@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
@RestController
class ViewersServer {
  sealed interface Ticker {}

  record Price(int euros) implements Ticker {}

  record Watch(ActorRef<Price> to) implements Ticker, Subscribe<Ticker, Price> {}

  private final Sinks.Many<Price> sink = Sinks.many().replay().latestOrDefault(new Price(0));
  private final ActorRefs<Ticker> tickers;

  ViewersServer(ActorRefs<Ticker> tickers) {
    this.tickers = tickers;
  }

  static void main(String[] args) throws IOException {
    Thread.currentThread().setContextClassLoader(ViewersServer.class.getClassLoader());
    var server = SpringApplication.run(ViewersServer.class, args);
    IO.println("port " + server.getEnvironment().getProperty("local.server.port"));
    int _ = System.in.read(); // returns when the benchmark has ended, also by a crash
    Runtime.getRuntime().halt(0);
  }

  @Bean
  static ActorType<Ticker> ticker() {
    return ActorType.of("ticker", Ticker.class, () -> Actor.handler(() -> ViewersServer::handle))
        .withConstantInitialState();
  }

  private static void handle(Ticker message, Context<Ticker> ctx) {
    switch (message) {
      case Watch watch -> Subscribers.of(ctx, Watch.class).add(watch, new Price(0));
      case Price price -> Subscribers.of(ctx, Watch.class).send(price);
    }
  }

  @GetMapping(path = "/actor", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  Flow.Publisher<Price> watchActor() {
    return tickers.stream("gold", Watch::new).latestOnly();
  }

  @PostMapping("/actor/{euros}")
  void sendToActor(@PathVariable("euros") int euros) {
    tickers.get("gold").send(new Price(euros));
  }

  @GetMapping(path = "/sink", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  Flux<Price> watchSink() {
    return sink.asFlux();
  }

  @PostMapping("/sink/{euros}")
  void sendToSink(@PathVariable("euros") int euros) {
    sink.tryEmitNext(new Price(euros)).orThrow();
  }

  @PostMapping("/heap")
  long heap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}

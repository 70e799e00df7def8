package dev.talma.sample;

import dev.talma.ActorSystem;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.Topic;
import dev.talma.streams.TopicType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// The alerts on the web.
@RestController
class AlertController {
  private final ActorRefs<Alerts> alerts;
  private final Topic<Alerts.Raise> news;

  AlertController(ActorRefs<Alerts> alerts, TopicType<Alerts.Raise> news, ActorSystem system) {
    this.alerts = alerts;
    this.news = news.on(system, "all");
  }

  @GetMapping("/alerts")
  CompletableFuture<Alerts.Log> show() {
    return alerts.get("all").askAsync(new Alerts.Show());
  }

  /// Sends each new alert. An alert reaches this instance once, however many browsers watch.
  @GetMapping(path = "/alerts/live", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  ResponseEntity<Flow.Publisher<Alerts.Raise>> live() {
    return ResponseEntity.ok().header("X-Accel-Buffering", "no").body(news.stream());
  }
}

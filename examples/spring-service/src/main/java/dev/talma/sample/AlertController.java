package dev.talma.sample;

import dev.talma.spring.ActorRefs;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// The alerts on the web.
@RestController
class AlertController {
  private final ActorRefs<Alerts> alerts;

  AlertController(ActorRefs<Alerts> alerts) {
    this.alerts = alerts;
  }

  @GetMapping("/alerts")
  CompletableFuture<Alerts.Log> show() {
    return alerts.get("all").askAsync(new Alerts.Show());
  }
}

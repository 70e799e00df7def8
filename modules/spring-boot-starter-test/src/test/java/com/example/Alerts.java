package com.example;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

@Component
class Alerts {
  private static final Logger LOG = LoggerFactory.getLogger(Alerts.class);

  void send(String key, String text) {
    LOG.warn("Alert {}: {}", key, text);
  }
}

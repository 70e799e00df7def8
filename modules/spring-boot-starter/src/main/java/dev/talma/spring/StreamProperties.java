package dev.talma.spring;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/// The properties of the streams that controllers of Spring MVC return.
///
/// @param heartbeat Time without an event after which a stream of Server-Sent Events gets a comment,
///   so that the server notices a closed connection; 0 turns the comments off.
@ConfigurationProperties("talma.streams")
record StreamProperties(@DefaultValue("15s") Duration heartbeat) {
  StreamProperties {
    if (heartbeat.isNegative()) {
      throw new InvalidConfigurationPropertyValueException(
          "talma.streams.heartbeat", heartbeat, "Write a time such as 15s, or 0 for no heartbeats");
    }
  }
}

package dev.talma.sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Starts an instance of the service.
@SpringBootApplication
class SampleApplication {

  static void main(String[] args) {
    SpringApplication.run(SampleApplication.class, args);
  }
}

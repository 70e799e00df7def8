/// Interfaces that connect a system to its surroundings. Most programs only pass implementations
/// from other modules to Talma:
///
/// - [TimeSource] is the clock of a system. The testkit has a clock that a test can move.
/// - [Schedule] gives the due times of a calendar reminder. `talma-cron` implements it.
/// - [Metrics] and [Tracing] connect a system to monitoring. `talma-micrometer` and
///   `talma-opentelemetry` implement them.
/// - [ThreadReset] clears thread-locals between actors. The Spring Boot starter implements it.
@NullMarked
package dev.talma.spi;

import org.jspecify.annotations.NullMarked;

/// A Java agent that adds Prometheus, a sampled trace and the MDC to each system of a test, so that
/// the library needs no switch for that. `./talma test -Dtalma.instruments` uses it.
@NullMarked
package dev.talma.instruments;

import org.jspecify.annotations.NullMarked;

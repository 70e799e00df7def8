/// Metrics for Micrometer: see [dev.talma.micrometer.TalmaMetrics].
@NullMarked
package dev.talma.micrometer;

import org.jspecify.annotations.NullMarked;

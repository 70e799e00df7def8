/// Traces the messages of actors with OpenTelemetry, see [dev.talma.opentelemetry.TalmaTracing].
@NullMarked
package dev.talma.opentelemetry;

import org.jspecify.annotations.NullMarked;

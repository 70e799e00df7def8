/// A recipe for Kafka. Copy [dev.talma.examples.kafka.Feed], [dev.talma.examples.kafka.Batch] and
/// [dev.talma.examples.kafka.Offsets] into your program; the other classes show how to use them.
@NullMarked
package dev.talma.examples.kafka;

import org.jspecify.annotations.NullMarked;

/// The events of an actor as a live stream, for example for a page in a browser.
///
/// An actor sends its events with [dev.talma.streams.Subscribers]. A program reads the events as a
/// [java.util.concurrent.Flow.Publisher], which [dev.talma.streams.ActorStream] makes.
///
/// A [dev.talma.streams.Topic] brings messages to actors and streams on all nodes.
@NullMarked
package dev.talma.streams;

import org.jspecify.annotations.NullMarked;

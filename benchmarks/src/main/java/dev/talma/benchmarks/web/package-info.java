/// Measures a web server that sends the events of an actor to many connections.
@NullMarked
package dev.talma.benchmarks.web;

import org.jspecify.annotations.NullMarked;

/// The base classes and helpers for the tests of the promises for one machine. Those tests use only the
/// public API, and have the ids of their promises as tags.
///
/// Nearly all tests use virtual time, which passes only when a test moves the clock. With virtual
/// time, a slow machine cannot change the result of a test.
@NullMarked
package dev.talma.actors.contract;

import org.jspecify.annotations.NullMarked;

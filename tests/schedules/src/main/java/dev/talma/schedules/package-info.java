/// Explores the interleavings of Talma's threads. A controlled scheduler runs small scenarios on the
/// unchanged classes of the library, and a seed decides the order of all steps.
///
/// [Exploration] starts a patched JVM for each number of cores, and [Explorer] runs the scenarios in
/// that JVM. `docs/contributors/testing.md` shows how to run them, and how to add one.
@NullMarked
package dev.talma.schedules;

import org.jspecify.annotations.NullMarked;

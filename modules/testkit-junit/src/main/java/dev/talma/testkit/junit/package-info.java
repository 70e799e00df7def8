/// Talma's testkit as a JUnit extension. A test declares a system, probes, gates and a clock as
/// parameters. The [extension][dev.talma.testkit.junit.TalmaExtension] creates these objects for
/// each test, and closes the system after the test. The test fails if an actor crashed
/// unexpectedly.
///
/// [OnVirtualTime][dev.talma.testkit.junit.OnVirtualTime] gives the test a clock that it can move.
/// [TolerateCrashes][dev.talma.testkit.junit.TolerateCrashes] tolerates crashes that the test did
/// not expect.
@NullMarked
package dev.talma.testkit.junit;

import org.jspecify.annotations.NullMarked;

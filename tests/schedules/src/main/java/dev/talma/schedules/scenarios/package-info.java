/// Small races through the public API. These classes are woven as Talma's own classes are, and they
/// sleep only on the virtual clock.
///
/// Besides the checks of a scenario, each schedule fails at a hang, a lost wake-up, an uncaught or
/// unexpected logged exception, and a thread that outlives its system.
@NullMarked
package dev.talma.schedules.scenarios;

import org.jspecify.annotations.NullMarked;

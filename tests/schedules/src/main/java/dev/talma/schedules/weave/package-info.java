/// Rewrites the bytecode of Talma, of the scenarios and of a few JDK classes, so that they call the
/// controlled scheduler. The files of the library and of the JDK stay unchanged.
@NullMarked
package dev.talma.schedules.weave;

import org.jspecify.annotations.NullMarked;

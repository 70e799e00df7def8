/// The parts of [dev.talma.store.MemoryStore], whose lock guards their data.
@NullMarked
package dev.talma.store.internal.memory;

import org.jspecify.annotations.NullMarked;

/// Stores for durable actors. [dev.talma.store.Stores] creates stores in databases, and
/// [dev.talma.store.MemoryStore] is for tests.
@NullMarked
package dev.talma.store;

import org.jspecify.annotations.NullMarked;

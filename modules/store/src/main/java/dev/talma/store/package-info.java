/// Stores for durable actors and workflows. All types of this package are API for programs.
///
/// - [Stores] creates a store in PostgreSQL or SQLite.
/// - [MemoryStore] is a store for tests.
/// - [Projection] applies the events of actors to the program's own tables.
/// - [Rehearsal] checks, before a deploy, that new code fits the stored data, and returns a
///   [RehearsalReport].
@NullMarked
package dev.talma.store;

import org.jspecify.annotations.NullMarked;

/// Starts a PostgreSQL server for tests and benchmarks.
@NullMarked
package dev.talma.postgres;

import org.jspecify.annotations.NullMarked;

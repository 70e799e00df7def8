/// The engine that keeps the table of a cluster in PostgreSQL.
@NullMarked
package dev.talma.cluster.internal.postgres;

import org.jspecify.annotations.NullMarked;

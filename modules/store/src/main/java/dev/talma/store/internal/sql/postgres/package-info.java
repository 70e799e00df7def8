/// The dialect, the round trips and the SQL functions of PostgreSQL. Begin at `PostgresSession`.
/// This package may use `jdbc`.
@NullMarked
package dev.talma.store.internal.sql.postgres;

import org.jspecify.annotations.NullMarked;

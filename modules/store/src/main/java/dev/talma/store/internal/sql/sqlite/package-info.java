/// The dialect and the file of SQLite. Begin at `SqliteDialect`. This package may use `jdbc`.
@NullMarked
package dev.talma.store.internal.sql.sqlite;

import org.jspecify.annotations.NullMarked;

/// The store on SQLite and PostgreSQL: connections, tables and statements. Begin at `JdbcStore`.
@NullMarked
package dev.talma.store.internal.sql;

import org.jspecify.annotations.NullMarked;

/// The store on SQLite and PostgreSQL. Begin at `JdbcStore`, which connects the packages below this one.
@NullMarked
package dev.talma.store.internal.sql;

import org.jspecify.annotations.NullMarked;

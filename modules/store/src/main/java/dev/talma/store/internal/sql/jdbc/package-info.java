/// Connections, transactions and the parameters of statements, for both databases. Begin at `Sessions`.
/// This package uses no other package of the store.
@NullMarked
package dev.talma.store.internal.sql.jdbc;

import org.jspecify.annotations.NullMarked;

/// The tables, their migrations, and the statements that read and write them. Begin at
/// `CommitWriter`. This package may use `jdbc`, `sqlite` and `postgres`.
@NullMarked
package dev.talma.store.internal.sql.tables;

import org.jspecify.annotations.NullMarked;

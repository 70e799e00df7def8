/// What the store and the cluster share about their database; no other module uses it.
@NullMarked
package dev.talma.jdbc;

import org.jspecify.annotations.NullMarked;

/// Plumbing: the JDBC code and the facts about a database that core, the stores, the cluster and
/// workflows share. This is no API for programs.
@NullMarked
package dev.talma.jdbc;

import org.jspecify.annotations.NullMarked;

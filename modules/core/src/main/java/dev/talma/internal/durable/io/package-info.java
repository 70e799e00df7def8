/// Calls the store; not exported.
///
/// A [Committer] runs the commands for one actor. The [StoreWriter] has the threads that call the
/// store, [StoreQueue] forms their groups, and [StoreBatchExecutor] splits a group that fails.
@NullMarked
package dev.talma.internal.durable.io;

import org.jspecify.annotations.NullMarked;

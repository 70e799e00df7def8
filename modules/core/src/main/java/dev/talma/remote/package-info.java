/// The interface between the core and the cluster; no other module uses it. The interface contains
/// references to actors on other nodes, the delivery of messages from other nodes, and moves of
/// actors to other nodes.
@NullMarked
package dev.talma.remote;

import org.jspecify.annotations.NullMarked;

/// Routers: actors that pass each message on to one of several actors, or to all of them.
@NullMarked
package dev.talma.routing;

import org.jspecify.annotations.NullMarked;

/// The interface between durable actors and the [store][dev.talma.durable.Store] that keeps their
/// state. Users choose a store and give it to [dev.talma.SystemSettings#withStore]; they also meet
/// [dev.talma.durable.Retries] and [dev.talma.durable.ParkedWork]. Only authors of stores need the
/// other types of this package.
@NullMarked
package dev.talma.durable;

import org.jspecify.annotations.NullMarked;

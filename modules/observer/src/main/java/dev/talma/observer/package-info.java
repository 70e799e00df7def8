/// A live web page that shows the actors of a running system or cluster. Begin with
/// [dev.talma.observer.Observer].
@NullMarked
package dev.talma.observer;

import org.jspecify.annotations.NullMarked;

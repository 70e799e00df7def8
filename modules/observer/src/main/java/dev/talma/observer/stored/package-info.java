/// Reads stored maps and finds stored actors, for the page and `talma-cli`. This is no API.
@NullMarked
package dev.talma.observer.stored;

import org.jspecify.annotations.NullMarked;

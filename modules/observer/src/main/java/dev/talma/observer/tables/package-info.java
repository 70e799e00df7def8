/// The tables of the view _Actors_, for the page and `talma-cli`. This is no API.
@NullMarked
package dev.talma.observer.tables;

import org.jspecify.annotations.NullMarked;

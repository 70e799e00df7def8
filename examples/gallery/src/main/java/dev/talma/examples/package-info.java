/// The examples. `Main` starts them by name. Each folder holds the examples of one kind.
@NullMarked
package dev.talma.examples;

import org.jspecify.annotations.NullMarked;

/// Takes the data classes and value classes of Kotlin apart, without Kotlin's library for reflection.
/// Begin at `KotlinDeconstructor`. This package may use `types`.
@NullMarked
package dev.talma.codec.format.kotlin;

import org.jspecify.annotations.NullMarked;

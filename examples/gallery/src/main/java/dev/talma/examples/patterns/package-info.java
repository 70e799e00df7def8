/// Common patterns, each with a few actors.
@NullMarked
package dev.talma.examples.patterns;

import org.jspecify.annotations.NullMarked;

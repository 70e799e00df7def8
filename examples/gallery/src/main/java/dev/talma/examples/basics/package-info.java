/// The first examples to read: messages, asks, children and states.
@NullMarked
package dev.talma.examples.basics;

import org.jspecify.annotations.NullMarked;

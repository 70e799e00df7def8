/// Lets an exception keep its class and its fields on another node, and as a stored answer.
@NullMarked
package dev.talma.codec.format.exceptions;

import org.jspecify.annotations.NullMarked;

/// The SQL of steps, and a transaction of Spring around the function.
@NullMarked
package dev.talma.workflow.internal.tx;

import org.jspecify.annotations.NullMarked;

/// The admission control of a system, as workflows use it. Only their module gets this package.
@NullMarked
package dev.talma.admission;

import org.jspecify.annotations.NullMarked;

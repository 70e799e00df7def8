/// Examples of small services, as real programs contain them.
@NullMarked
package dev.talma.examples.practical;

import org.jspecify.annotations.NullMarked;

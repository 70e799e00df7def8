/// Copies values, and notices changes in place. `Copiers` copies the values of a declared type, such as a
/// state, as a load would. `ExactCopier` copies any other value, such as a message to a child, and shares
/// each part whose copy would behave differently. This package may use `types`.
@NullMarked
package dev.talma.codec.format.copy;

import org.jspecify.annotations.NullMarked;

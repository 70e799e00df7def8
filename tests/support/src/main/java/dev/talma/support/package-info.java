/// Fixtures that the tests of several modules share.
@NullMarked
package dev.talma.support;

import org.jspecify.annotations.NullMarked;

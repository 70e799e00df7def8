/// Checks that the databases of released versions open whole and go on.
@NullMarked
package dev.talma.upgrade;

import org.jspecify.annotations.NullMarked;

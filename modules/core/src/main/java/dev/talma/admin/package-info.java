/// The changes that operators make, for the modules that carry them out. This is no API.
@NullMarked
package dev.talma.admin;

import org.jspecify.annotations.NullMarked;

/// What operators see and change, for the modules that serve them. This is no API.
@NullMarked
package dev.talma.admin;

import org.jspecify.annotations.NullMarked;

/// Checks that the published modules keep the API of each release.
@NullMarked
package dev.talma.api;

import org.jspecify.annotations.NullMarked;

/// A service that watches devices: `docs/manual/sample.md` explains its code.
@NullMarked
package dev.talma.sample;

import org.jspecify.annotations.NullMarked;

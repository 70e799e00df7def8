/// A service that watches devices: `examples/spring-service/README.md` explains its code.
@NullMarked
package dev.talma.sample;

import org.jspecify.annotations.NullMarked;

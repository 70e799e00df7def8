/// Reads stored workflows and limits for the observer, `talma-cli` and the testkit, without the
/// classes of a program. Begin at `Inspection`. This is no API.
@NullMarked
package dev.talma.workflow.inspect;

import org.jspecify.annotations.NullMarked;

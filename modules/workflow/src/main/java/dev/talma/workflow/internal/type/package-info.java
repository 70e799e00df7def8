/// A workflow type and one of its workflows, as the engine sees them, and their codecs.
@NullMarked
package dev.talma.workflow.internal.type;

import org.jspecify.annotations.NullMarked;

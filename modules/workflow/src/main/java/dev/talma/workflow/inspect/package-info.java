/// What the testkit reads in stored states. Exported to the testkit only.
@NullMarked
package dev.talma.workflow.inspect;

import org.jspecify.annotations.NullMarked;

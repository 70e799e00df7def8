/// The command line for operators: see [dev.talma.cli.TalmaCli].
@NullMarked
package dev.talma.cli;

import org.jspecify.annotations.NullMarked;

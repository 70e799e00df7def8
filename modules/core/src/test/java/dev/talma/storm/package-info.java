/// Tests with errors of the JVM at random places: a full heap, stack overflows, missing classes,
/// interrupts. The program [dev.talma.storm.Storm] causes the errors.
/// [dev.talma.storm.ErrorStormTest] runs the program in new JVMs.
@NullMarked
package dev.talma.storm;

import org.jspecify.annotations.NullMarked;

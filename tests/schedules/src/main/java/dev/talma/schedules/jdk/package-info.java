/// The only class that is added to `java.base`. It can use nothing but the JDK.
@NullMarked
package dev.talma.schedules.jdk;

import org.jspecify.annotations.NullMarked;

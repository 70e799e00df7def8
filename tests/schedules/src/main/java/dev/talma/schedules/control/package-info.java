/// The controlled scheduler. All classes of this package run on one carrier thread, so they need no
/// locks. Woven code calls [Hooks], and scenarios call [Schedule].
@NullMarked
package dev.talma.schedules.control;

import org.jspecify.annotations.NullMarked;

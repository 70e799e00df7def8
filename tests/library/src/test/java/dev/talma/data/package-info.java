/// Tests of indexes, transactions, events, projections, topics and calendar reminders.
@NullMarked
package dev.talma.data;

import org.jspecify.annotations.NullMarked;

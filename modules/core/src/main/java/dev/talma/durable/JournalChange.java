package dev.talma.durable;

import java.util.List;
import java.util.Optional;

/// The effect of a [Change] on the [Journal] of its actor.
///
/// @param clears whether the stored entries are deleted, before the new ones are added
/// @param entries the new entries, in their order
/// @param label replaces the stored label
/// @param hasWork replaces the stored mark
public record JournalChange(
    boolean clears, List<JournalEntry> entries, Optional<String> label, boolean hasWork) {}

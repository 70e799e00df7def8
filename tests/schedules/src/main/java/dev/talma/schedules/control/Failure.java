package dev.talma.schedules.control;

import java.util.List;

/// The first violation in a schedule, with the state at that moment.
///
/// @param choices the variants of the scenario that the seed has chosen
/// @param stacks the stack of the violation, and those of all threads
/// @param switches the last steps at which a thread gave way to another one
/// @param steps the steps up to the violation; only the last ones of a very long schedule
public record Failure(
    String violation,
    List<String> choices,
    List<String> stacks,
    List<String> switches,
    List<String> steps) {}

package dev.talma.workflow.internal.type;

/// A signal that an operator may send.
///
/// @param name the simple name of its class
/// @param receivedAs the simple name of the class that the function passes to `receive`
/// @param example a value as JSON, on one line
public record SignalForm(String name, String receivedAs, String example) {}

package dev.talma.plumbing;

/// Marks a protocol whose messages run only Talma's code, such as that of a workflow's actor. Such a
/// message is not reported as a slow message of the program.
public interface InternalCommand {}

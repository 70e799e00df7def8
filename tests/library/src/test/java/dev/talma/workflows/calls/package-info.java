/// Checks that a workflow's function repeats no effect through any public method. [ReachingMethods] finds
/// the methods, and [PublicCallsTest] calls each one with the [Samples].
package dev.talma.workflows.calls;

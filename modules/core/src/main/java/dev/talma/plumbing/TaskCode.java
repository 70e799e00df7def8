package dev.talma.plumbing;

import dev.talma.Actor;

/// The code of a task: a loop actor that has its work from its start, and reads no mailbox. A shutdown
/// waits for a task, although its stop timeout is zero.
public interface TaskCode extends Actor<Object> {}

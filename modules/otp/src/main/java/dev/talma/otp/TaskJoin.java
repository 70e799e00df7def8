package dev.talma.otp;

import dev.talma.plumbing.Poll;
import dev.talma.plumbing.SystemRequest;

/// Asks a task to reply when its work has ended.
record TaskJoin() implements SystemRequest<Boolean>, Poll {
  static final TaskJoin INSTANCE = new TaskJoin();
}

package dev.talma.otp;

import dev.talma.spi.Poll;
import dev.talma.spi.SystemRequest;

/// Asks a task to reply when its work has ended.
record TaskJoin() implements SystemRequest<Boolean>, Poll {
  static final TaskJoin INSTANCE = new TaskJoin();
}

package dev.talma.storm;

import dev.talma.Request;

/// A message that is also a request. The methods of a message are user code, so they may overflow
/// the stack.
///
/// @param dice a random number; decides how the receiver behaves
record Job(int dice) implements Request<Job, String> {
  @SuppressWarnings("InfiniteRecursion") // shall overflow the stack
  private static void fall(int level) {
    fall(level + 1);
  }

  private void mayFall() {
    if (dice % 16 == 0) {
      fall(0);
    }
  }

  @Override
  public String toString() {
    mayFall();
    return "job " + dice;
  }

  @Override
  public int hashCode() {
    mayFall();
    return dice;
  }

  @Override
  public boolean equals(Object other) {
    mayFall();
    return other instanceof Job(int others) && others == dice;
  }
}

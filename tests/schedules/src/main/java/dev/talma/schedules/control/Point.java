package dev.talma.schedules.control;

/// A place in woven code at which the scheduler may switch threads, just before an action that
/// another thread can see.
///
/// @param type the class, such as `dev.talma.internal.mailbox.BoundedInbox`
/// @param action the method, the line and the action, such as `push:97 writes tail`
/// @param synchronises true for a lock, a volatile field, an atomic or a call of `Thread`; false for
///     a plain field or a collection that is not thread-safe
public record Point(String type, String action, boolean synchronises) {
  @Override
  public String toString() {
    return type.replace("dev.talma.", "") + "." + action;
  }
}

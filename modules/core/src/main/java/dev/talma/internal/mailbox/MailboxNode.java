package dev.talma.internal.mailbox;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node of the intrusive linked list in which a message waits: one *entry* of a mailbox. An entry
/// is in one list at a time: first the inbox, then the receiver's own list.
///
/// @param <E> the class of all entries of the list
public abstract class MailboxNode<E extends MailboxNode<E>> {
  /// The next entry of the list. The sender writes this field before the push; the receiver writes
  /// it after the take. The push and the take publish these writes, see [UnboundedInbox].
  public @Nullable E next;

  /// Whether the system counts this message while it waits, and when it is handled or becomes a
  /// dead letter. False for signals and timer messages.
  public boolean isCounted() {
    return true;
  }

  /// Whether even a full mailbox accepts this entry.
  public boolean isExempt() {
    return false;
  }

  /// {@return the last entry of a list; null if the list is empty}
  public static <E extends MailboxNode<E>> @Nullable E endOf(@Nullable E list) {
    E last = list;
    while (last != null && last.next != null) {
      last = last.next;
    }
    return last;
  }

  /// Takes a list apart, and gives each entry to an action, in order. The entry is in no list then,
  /// so the action may add it to another list.
  public static <E extends MailboxNode<E>> void drain(
      @Nullable E list, Consumer<? super E> action) {
    for (E entry = list; entry != null; ) {
      E following = entry.next;
      entry.next = null;
      action.accept(entry);
      entry = following;
    }
  }
}

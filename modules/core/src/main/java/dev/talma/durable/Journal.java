package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The appended rows of one durable actor. A commit writes only the new entries, whereas it writes
/// a state as a whole. An actor whose type is [declared so][dev.talma.ActorType#withJournal()] gets
/// its journal from [dev.talma.Context#journal()]. Workflows are built on it.
///
/// Each change is a part of the actor's commit: it is stored together with the state and the
/// output of the current message, or not at all. The journal stays when the state is deleted or
/// expires.
///
/// *Threading*: only the actor itself may call these methods.
///
/// Programs do not implement this interface.
public interface Journal {

  /// Appends an entry. The entries of an actor have the numbers 1, 2, 3, and so on.
  ///
  /// @param tag says what the entry is; 1 to 2,000 characters
  /// @param json the content, for example from a [ValueCodec]
  /// @return the entry, with its number
  /// @throws IllegalArgumentException if the tag is empty or too long
  JournalEntry append(String tag, String json);

  /// {@return the number of entries, with those of the current message}
  long size();

  /// {@return a page of the entries, in their order} Waits for the store, and does not commit the
  /// changes of the current message.
  ///
  /// @param after the page begins after the entry with this number; 0 for the first page
  /// @param limit the greatest number of entries; positive
  /// @throws IllegalArgumentException if `after` is negative, or the limit is not positive
  List<JournalEntry> read(long after, int limit);

  /// Deletes all entries. The next entry has the number 1.
  void clear();

  /// Sets or removes the label by which [Storage#labelled] finds this actor.
  ///
  /// @param label 1 to 255 characters; empty for no label
  /// @throws IllegalArgumentException if the label is an empty or too long text
  void label(Optional<String> label);

  /// Sets or removes the stored mark *has work*. While it is set, the actor is not idle, and the
  /// system starts it again after its end: at once after a move, a stop or a kill, and within 5 s
  /// of the time when a crashed node's actors can run elsewhere.
  ///
  /// @param hasWork whether the actor has to run even if it gets no message
  void markWork(boolean hasWork);

  /// Marks this actor as ended, so that the store deletes its state and its journal after the
  /// retention of the type. If a later message changes the label, that
  /// cancels the deletion.
  ///
  /// @param time when the work of this actor has ended
  void markEnded(Instant time);
}

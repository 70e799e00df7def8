package dev.talma.durable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A store, as an operator sees it. No method needs the classes of the program, starts an actor, or
/// takes an actor from its owner. Only the methods for interventions write.
///
/// *Threading*: any thread. Each method waits for the store.
///
/// *Failure*: each method throws a [StoreException] if the store cannot be reached.
///
/// @see Store#admin()
public interface StoreAdmin extends AutoCloseable {
  /// The [label][Journal#label] of stuck workflows.
  String STUCK = "STUCK";

  /// {@return how many actors have data, by type and label, sorted}
  ///
  /// @param most where the count of one group stops; counting a large group takes long
  List<Group> groups(int most);

  /// {@return a page of the actors that have data, sorted by name} Replies and parked messages alone
  /// do not count as data.
  ///
  /// @param type the name of the type
  /// @param label the label; empty for all actors of the type
  /// @param after the page begins after this name; the empty string for the first page
  /// @param limit the greatest number of actors
  List<Row> actors(String type, Optional<String> label, String after, int limit);

  /// As [#actors], for a type of workflows. The page may leave out those that have ended before a
  /// time, so that a store need not read them. By default, it leaves out none.
  ///
  /// @param type the name of the type
  /// @param label the label; empty for all workflows of the type
  /// @param since the time
  /// @param after the page begins after this name
  /// @param limit the greatest number of workflows
  /// @return the page
  default List<Row> recent(
      String type, Optional<String> label, Instant since, String after, int limit) {
    return actors(type, label, after, limit);
  }

  /// {@return a page of workflows, the last change first, and then by name} It is empty if the store
  /// keeps no times, as by default. The end of a workflow may count as its last change.
  ///
  /// @param search selects the workflows
  /// @param limit the greatest number of workflows
  default Optional<List<Row>> newest(Search search, int limit) {
    return Optional.empty();
  }

  /// {@return the data of an actor; empty if the store does not know the actor}
  ///
  /// @param actor the actor
  Optional<Loaded> read(ActorId actor);

  /// {@return whether [Store#erase] would delete anything} By default, only the state counts.
  ///
  /// @param actor the actor
  default boolean hasData(ActorId actor) {
    return read(actor).flatMap(Loaded::state).isPresent();
  }

  /// {@return a page of the journal of an actor}
  ///
  /// @param actor the actor
  /// @param after the page begins after the entry with this number
  /// @param limit the greatest number of entries
  List<JournalEntry> entries(ActorId actor, long after, int limit);

  /// {@return a page of the [rows][StoredMap] of an actor, sorted by map and key} By default, there
  /// are none.
  ///
  /// @param after the actor; the page begins after this map and key, which may be empty strings
  /// @param limit the greatest number of rows
  default List<RowStore.Row> rows(RowStore.Key after, int limit) {
    return List.of();
  }

  /// {@return the reminders of the actors that have to run first, sorted by their due times}
  ///
  /// @param limit the greatest number of reminders
  List<Reminder> reminders(int limit);

  /// {@return a page of the parked work, in the order of parking}
  ///
  /// @param after the id of the last item of the page before; the empty string, or an id that is no
  ///   longer parked, for the first page
  /// @param limit the greatest number of items
  List<StoredFailure> parkedAfter(String after, int limit);

  /// {@return the parked work that one actor owns, such as the messages that it has sent} By default,
  /// this method reads all parked work.
  ///
  /// @param owner the actor
  default List<StoredFailure> parkedOf(ActorId owner) {
    return parkedAfter("", Integer.MAX_VALUE).stream()
        .filter(it -> it.owner().equals(owner))
        .toList();
  }

  /// {@return the parked work that an actor owns or has to handle, in the order of parking} By default,
  /// this method reads all parked work.
  ///
  /// @param actor the actor
  /// @param limit the greatest number of items
  default List<StoredFailure> parkedAt(ActorId actor, int limit) {
    return parkedAfter("", Integer.MAX_VALUE).stream()
        .filter(it -> it.owner().equals(actor) || it.receiver().equals(actor))
        .limit(limit)
        .toList();
  }

  /// {@return the parked work with an id; empty if there is none}
  ///
  /// @param id the id
  Optional<StoredFailure> parked(String id);

  /// {@return the work of some types that needs attention} A count of reminders or workflows may
  /// stop at 10,000.
  ///
  /// @param types the names of the types that own the work
  /// @param overdue a reminder is overdue if it was due before this time, and does not wait for its
  ///   next attempt
  Backlog backlog(Set<String> types, Instant overdue);

  /// Leaves an intervention in the store. Each running system looks for the interventions of its
  /// types every 5 s, [removes][#remove] them, and carries them out.
  ///
  /// @param intervention the change
  void request(Intervention intervention);

  /// {@return the interventions that no system has taken yet, the oldest first}
  List<Intervention> requested();

  /// Removes an intervention, to carry it out or to withdraw it.
  ///
  /// @param intervention the change
  /// @return false if another caller has removed it
  boolean remove(Intervention intervention);

  /// Keeps the result of an intervention for the tool that has requested it, for at least an hour.
  /// A new [#request] for the same change deletes it. By default, does nothing.
  ///
  /// @param intervention the change
  /// @param refusal why it is not done; the empty string if it is
  default void answer(Intervention intervention, String refusal) {}

  /// {@return the text of [#answer], which this call deletes; empty if there is none yet}
  ///
  /// @param intervention the change
  default Optional<String> takeAnswer(Intervention intervention) {
    return Optional.empty();
  }

  /// {@return the record of interventions; empty if the store keeps none, as by default}
  default Optional<ActionLog> actions() {
    return Optional.empty();
  }

  /// Closes the connections of a tool. Does nothing if this object belongs to a [Store].
  @Override
  void close();

  /// The actors of one type with one label.
  ///
  /// @param type the name of the type
  /// @param label the label, such as the phase of workflows; empty for the actors without one
  /// @param count the number of actors
  record Group(String type, Optional<String> label, long count) {}

  /// An actor in a list.
  ///
  /// @param actor the actor
  /// @param label its label; empty if it has none
  /// @param state its state as JSON, cut after 2,000 characters; empty if it has none
  /// @param changed the time of its last change, or of the end of a workflow; empty if the store does not keep it
  record Row(
      ActorId actor, Optional<String> label, Optional<String> state, Optional<Instant> changed) {}

  /// Selects the rows of [#newest]. The three texts have only printable ASCII, without backslashes;
  /// only Talma's own stores get any prefix. The texts save reading: a store may also return rows that
  /// lack them.
  ///
  /// @param type the name of the type
  /// @param label the label
  /// @param prefix the beginning of the name
  /// @param inName a part of the name after that beginning
  /// @param inState a part of the state, in lower case
  /// @param until the latest time of the last change
  /// @param after at exactly that time, only the names after this one count
  record Search(
      String type,
      String label,
      String prefix,
      String inName,
      String inState,
      Instant until,
      String after) {}

  /// A reminder with its actor.
  ///
  /// @param actor the actor
  /// @param timer the reminder
  record Reminder(ActorId actor, StoredTimer timer) {}

  /// The amounts of work that needs attention. A type without such work may be missing.
  ///
  /// @param parked the parked messages and reminders, by the type of their receivers
  /// @param overdue the overdue reminders, by type
  /// @param stuck the actors with the label [#STUCK], by type
  record Backlog(Map<String, Long> parked, Map<String, Long> overdue, Map<String, Long> stuck) {}
}

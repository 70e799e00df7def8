package dev.talma.admin;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.IndexStore;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.internal.stored.StoreQueries;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The part of a [StoreAdmin] that finds workflows by the keys of their inputs. The input is the
/// first entry of a journal, and its time is the *start*. A key counts only for the start with
/// which it was stored. The retention of format 6 deletes a workflow without its keys, so a
/// database can have keys of an earlier workflow with the same name.
///
/// A *pair* is the name of an index and a key, as in `tenant=acme`.
///
/// *Threading and failure*: as for [StoreAdmin].
public interface InputIndexes {
  /// Stands between the parts of a pair. In [dev.talma.durable.Remarks#keys()], it ends the name of
  /// an index over the input.
  String SEPARATOR = "=";

  /// The times from `since` on, and before `before`.
  record Period(Instant since, Instant before) {
    public static Period always() {
      return new Period(Instant.MIN, Instant.MAX);
    }

    public boolean contains(Instant time) {
      return !time.isBefore(since) && time.isBefore(before);
    }
  }

  /// Selects the workflows of a type that have all pairs.
  ///
  /// @param pairs at least one; the search follows the index of the first
  /// @param labels empty for all phases
  /// @param prefix the beginning of the name
  record Selection(
      String type, List<String> pairs, Set<String> labels, String prefix, Period changed) {}

  /// A selected workflow.
  record Match(Row row, Instant started) {}

  /// The whole state and the input of a workflow at one moment.
  record Contents(String state, JournalEntry input) {}

  /// The whole state of a workflow, and the tag of its last journal entry, at one moment.
  record Head(String state, String lastTag) {}

  /// {@return the indexes of a store; empty for a custom [StoreAdmin]}
  static Optional<InputIndexes> of(StoreAdmin store) {
    return store instanceof Source source ? Optional.of(source.inputIndexes()) : Optional.empty();
  }

  /// A [StoreAdmin] of Talma's own stores.
  interface Source {
    InputIndexes inputIndexes();
  }

  /// {@return the indexes that a type declares over its input}
  static List<Index<?>> declaredBy(ActorType<?> type) {
    return Operable.of(type).map(Operable::indexes).orElse(List.of());
  }

  /// Registers a type, and waits until its existing workflows have their keys in some indexes.
  static void prepareQuery(ActorSystem system, ActorType<?> type, List<Index<?>> indexes) {
    StoreQueries.of(system).prepare(type, indexes);
  }

  /// {@return an input as the text of an [IndexStore.Stale]}
  static String textOf(JournalEntry input) {
    return input.tag() + "\n" + input.json();
  }

  /// {@return the input in a text of [#textOf]}
  static JournalEntry inputIn(String text) {
    String[] parts = text.split("\n", 2);
    return new JournalEntry(1, parts[0], parts[1]);
  }

  /// {@return the calls that fill and check the keys} They have inputs in the place of states.
  IndexStore forFilling();

  /// {@return the names of a type's indexes that were filled}
  Set<String> filled(String type);

  /// {@return a page, sorted by start and then by name, both descending}
  ///
  /// @param below at exactly the end of `started`, the names before this name count, too
  List<Match> newest(Selection selection, Period started, String below, int limit);

  /// {@return a page, sorted by name}
  List<Row> byName(Selection selection, String after, int limit);

  /// {@return the pages of [StoreAdmin#newest] for several phases of one type, in the order of the searches} A
  /// workflow that changes its phase or ends meanwhile is not missed. The store in memory takes the
  /// times from the journals.
  List<Row> lastChanged(List<StoreAdmin.Search> searches, int limit);

  /// {@return the contents of those workflows that exist}
  Map<ActorId, Contents> contents(List<ActorId> workflows);

  /// {@return the heads of those workflows that exist} Reads no value of a journal.
  Map<ActorId, Head> heads(List<ActorId> workflows);

  /// {@return the pairs of a workflow, sorted}
  List<String> pairsOf(ActorId workflow);
}

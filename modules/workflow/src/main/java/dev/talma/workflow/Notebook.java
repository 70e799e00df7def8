package dev.talma.workflow;

import dev.talma.durable.Journal;
import dev.talma.durable.JournalEntry;
import dev.talma.spi.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The journal of a workflow in memory. It is read from the store at its first use, so a question
/// for the status reads no entries.
///
/// *Threading*: the keeper.
final class Notebook {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final int PAGE = 1_000;
  private static final int WARN_AT = 10_000;

  private final Object workflow;
  private final Journal journal;
  private final TimeSource time;

  /// The first entries of the journal.
  private final List<Entry> entries = new ArrayList<>();

  private final Set<String> messageIds = new HashSet<>();
  private final Map<Call, Integer> starts = new HashMap<>();

  /// The name of the first note with each mark.
  private final Map<Encoded, String> notes = new HashMap<>();

  private long calls;
  private int cancellations;
  private boolean hasEnding;

  Notebook(Object workflow, Journal journal, TimeSource time) {
    this.time = time;
    this.workflow = workflow;
    this.journal = journal;
  }

  long size() {
    return journal.size();
  }

  /// {@return all entries; the list changes with the journal}
  List<Entry> entries() {
    while (entries.size() < journal.size()) {
      List<JournalEntry> page = journal.read(entries.size(), PAGE);
      if (page.isEmpty() || page.getLast().number() != entries.size() + page.size()) {
        throw new IllegalStateException(
            "The journal of the workflow %s lacks entries after number %d. Restore its rows in talma_entry"
                .formatted(workflow, entries.size()));
      }
      page.forEach(stored -> remember(Entry.of(stored)));
    }
    return entries;
  }

  private void remember(Entry entry) {
    entries.add(entry);
    if (entry.call().kind() == Call.Kind.MESSAGE) {
      messageIds.add(entry.messageId());
    } else if (entry.isNote()) {
      notes.putIfAbsent(entry.value(), entry.call().name());
    } else if (entry.isStart()) {
      starts.merge(entry.call(), 1, Integer::sum);
    }
    if (entry.call().kind().isOfFunction()) {
      calls++;
      cancellations += entry.value().is(Encoded.CANCELLED) ? 1 : 0;
      hasEnding |= entry.call().kind() == Call.Kind.THROW;
    }
  }

  /// {@return how many cancellations the function has got}
  int cancellations() {
    List<Entry> _ = entries();
    return cancellations;
  }

  /// Whether the function has thrown an exception that ends the workflow.
  boolean hasEnding() {
    List<Entry> _ = entries();
    return hasEnding;
  }

  /// {@return the number of the function's calls}
  long calls() {
    List<Entry> _ = entries();
    return calls;
  }

  /// {@return how often the function has started another workflow}
  int starts(Call start) {
    List<Entry> _ = entries();
    return starts.getOrDefault(start, 0);
  }

  /// {@return the name of the [note][Entry#note] with a mark}
  Optional<String> note(Encoded mark) {
    List<Entry> _ = entries();
    return Optional.ofNullable(notes.get(mark));
  }

  boolean hasMessage(String id) {
    List<Entry> _ = entries();
    return messageIds.contains(id);
  }

  void append(Entry given) {
    Entry entry = given.at(time.now());
    long number = journal.append(entry.tag(), entry.value().json()).number();
    if (number == entries.size() + 1) {
      remember(entry);
    }
    if (number == WARN_AT) {
      LOG.warn(
          "The journal of the workflow {} has {} entries, and each replay reads them all. Let an actor do endless work, and start a workflow for each part",
          workflow,
          number);
    }
  }

  void clear() {
    journal.clear();
    entries.clear();
    messageIds.clear();
    starts.clear();
    notes.clear();
    calls = 0;
    cancellations = 0;
    hasEnding = false;
  }
}

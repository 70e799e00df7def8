package dev.talma.internal.durable.io;

import dev.talma.durable.ActorId;
import dev.talma.durable.BlockedActorsException;
import dev.talma.durable.JournalEntry;
import dev.talma.jdbc.DirectReads;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the short journals of several actors in one round trip. Every other journal is left to a call
/// of its own, so that a huge or unreadable journal delays or fails only its own actor.
///
/// *Threading*: any thread.
final class JournalBatchReader {
  /// With [#MAX_BYTES], this limits one call to 16 MB.
  static final int MAX_JOURNALS = 250;

  private static final int MAX_ENTRIES = 200;
  private static final int MAX_BYTES = 64_000;

  private final Optional<DirectReads> direct;
  private final StoreOutageRetry outage;

  JournalBatchReader(StoreCapabilities capabilities, StoreOutageRetry outage) {
    this.direct = capabilities.directReads().filter(DirectReads::readsJournalsTogether);
    this.outage = outage;
  }

  /// Whether a page with this number of entries may share its call.
  boolean mayShare(int entries) {
    return direct.isPresent() && entries <= MAX_ENTRIES;
  }

  /// Completes the tasks, unless the call is blocked, or fails for several actors. The caller then
  /// splits the group, and sets each blocked actor aside.
  void read(List<StoreTask.ReadJournal> reads) {
    List<DirectReads.Page> pages = reads.stream().map(StoreTask.ReadJournal::page).toList();
    Map<ActorId, List<JournalEntry>> found;
    try {
      found = outage.insistUnlessBlocked(() -> direct.orElseThrow().entries(pages, MAX_BYTES));
    } catch (RuntimeException failure) {
      if (reads.size() > 1 || failure instanceof BlockedActorsException) {
        throw failure;
      }
      found = Map.of(); // the actor's own call reports the failure
    }
    for (StoreTask.ReadJournal each : reads) {
      each.result().complete(Optional.ofNullable(found.get(each.actor())));
    }
  }
}

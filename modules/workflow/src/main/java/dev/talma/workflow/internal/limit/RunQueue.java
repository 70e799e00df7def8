package dev.talma.workflow.internal.limit;

import dev.talma.admission.WorkGate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.IntPredicate;

/// Limits the running functions of one type in one system, by its setting and by the free memory.
///
/// A queued workflow is a row of the store with the phase `RUNNING`, and no actor. This class
/// remembers the first names in their order of arrival. A *search* of the store finds the other
/// names, in their alphabetical order. When there is room, the queue reserves it for the next name,
/// and lets [Effects#admit] wake that workflow.
///
/// *Threading*: any thread. The effects run outside of the lock.
public final class RunQueue implements WorkGate.FunctionQueue {
  /// The size of a page of the search. At most so many workflows are being woken, too.
  public static final int PAGE = 1_000;

  private final int most;
  private final IntPredicate fits;
  private final int mostRemembered;
  private final Effects effects;

  // The lock of this object guards these fields.
  private final SequencedSet<String> waiting = new LinkedHashSet<>();
  private final Set<String> reserved = new HashSet<>();

  /// How many permits each name has. A step can still finish when its workflow has come back.
  private final Map<String, Integer> holders = new HashMap<>();

  private int permits;

  /// The name after which the search goes on; empty if there is no search.
  private Optional<String> cursor = Optional.empty();

  private boolean needsSearch;
  private boolean isReading;

  /// Whether the store has more names than the memory. Then a newcomer waits for the search, too,
  /// so that it cannot overtake them for ever.
  private boolean overflows;

  /// What the queue needs. No method may wait.
  public interface Effects {
    /// Lets a workflow [enter][#enter], and then calls [#admitted].
    void admit(String workflow);

    /// Reads a page of the running workflows, and then calls [#found] or [#notFound].
    void read(String after);
  }

  /// The room for one function.
  public final class Room {
    private final String workflow;

    private Room(String workflow) {
      this.workflow = workflow;
    }

    /// Call this once.
    public void release() {
      change(() -> {
        permits--;
        holders.computeIfPresent(workflow, (_, count) -> count == 1 ? null : count - 1);
      });
    }
  }

  /// @param fits whether the memory has room for one more than a number of functions
  /// @param mostRemembered how many names wait in memory before the others wait only in the store
  public RunQueue(int most, IntPredicate fits, int mostRemembered, Effects effects) {
    this.fits = fits;
    this.most = most;
    this.mostRemembered = mostRemembered;
    this.effects = effects;
  }

  /// {@return room; empty if the workflow has to wait}
  ///
  /// @param isUrgent whether the workflow waits at the front
  public synchronized Optional<Room> enter(String workflow, boolean isUrgent) {
    if (reserved.remove(workflow) || hasRoom()) {
      waiting.remove(workflow);
      permits++;
      holders.merge(workflow, 1, Integer::sum);
      return Optional.of(new Room(workflow));
    }
    if (isUrgent) {
      putFirst(workflow);
    } else if (!overflows && waiting.size() < mostRemembered) {
      waiting.add(workflow);
    } else if (!waiting.contains(workflow)) {
      overflow();
    }
    return Optional.empty();
  }

  private void putFirst(String workflow) {
    waiting.addFirst(workflow);
    if (waiting.size() > mostRemembered + PAGE) {
      String _ = waiting.removeLast();
      overflow();
    }
  }

  private void overflow() {
    overflows = true;
    needsSearch = true;
  }

  private boolean hasRoom() {
    return fits.test(permits + reserved.size()) && permits + reserved.size() < most;
  }

  @Override
  public synchronized int running() {
    return permits + reserved.size();
  }

  @Override
  public synchronized int waiting() {
    return waiting.size();
  }

  /// Admits queued workflows if the free heap now allows more.
  public void refill() {
    change(() -> {});
  }

  /// Lets a queued workflow go ahead, if only the memory holds it back.
  ///
  /// @param isNeeded whether running work may wait for it. It then needs no free memory
  public void hurry(String workflow, boolean isNeeded) {
    synchronized (this) {
      if (permits + reserved.size() >= most
          || reserved.contains(workflow)
          || holders.containsKey(workflow)) {
        return;
      }
      if (!isNeeded) {
        putFirst(workflow);
        return;
      }
      waiting.remove(workflow);
      reserved.add(workflow);
    }
    effects.admit(workflow);
  }

  /// Frees the room that a workflow has not taken.
  public void admitted(String workflow) {
    change(() -> reserved.remove(workflow));
  }

  /// Whether there is room, and no known workflow for it.
  public synchronized boolean isIdle() {
    return hasRoom() && waiting.isEmpty() && cursor.isEmpty();
  }

  /// Searches the whole store, as soon as few names are left in memory.
  public void search() {
    change(() -> needsSearch = true);
  }

  /// Takes a page of the search.
  ///
  /// @param own the workflows of the page that belong to this system
  /// @param last the last name of the page; empty if no page follows
  public void found(List<String> own, Optional<String> last) {
    change(() -> {
      own.stream()
          .filter(name -> !holders.containsKey(name) && !reserved.contains(name))
          .forEach(waiting::add);
      isReading = false;
      cursor = last;
      overflows = last.isPresent() || (overflows && needsSearch);
    });
  }

  /// Gives up a search that has failed. The next call of [#search()] begins a new one.
  public synchronized void notFound() {
    isReading = false;
    cursor = Optional.empty();
    needsSearch = false;
  }

  private void change(Runnable change) {
    List<String> woken = new ArrayList<>();
    Optional<String> page = Optional.empty();
    synchronized (this) {
      change.run();
      while (hasRoom() && !waiting.isEmpty() && reserved.size() < PAGE) {
        woken.add(waiting.removeFirst());
        reserved.add(woken.getLast());
      }
      if (!isReading && waiting.size() < PAGE && (needsSearch || cursor.isPresent())) {
        if (cursor.isEmpty()) {
          cursor = Optional.of("");
          needsSearch = false;
        }
        isReading = true;
        page = cursor;
      }
    }
    woken.forEach(effects::admit);
    page.ifPresent(effects::read);
  }
}

package dev.talma.workflow.internal.limit;

import dev.talma.codec.KnownAs;
import dev.talma.workflow.internal.model.LimitCommand.Ticket;
import dev.talma.workflow.internal.model.LimitRules;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The permits of one limit, and the decision whether there is room for one more. It has no
/// effects.
///
/// A permit is first *offered* to a waiting workflow, or *taken* at once. An offer reserves room in
/// each bound. A rate counts the permit when it is taken, because the work begins only then.
@KnownAs("dev.talma.workflow.Permits")
public final class Permits {
  LimitRules rules;
  private final LimitRules declared;
  private final Map<String, Holder> holders = new LinkedHashMap<>();
  private final Map<Long, RateWindow> windows;
  private RateWindow window;
  private long serial;

  // These follow from the holders.
  private final Map<Long, Integer> heldByKey = new HashMap<>();
  private final Map<Long, Integer> offersByKey = new HashMap<>();
  private int offers;

  /// A permit that is offered or taken.
  ///
  /// @param since when the permit was offered or taken
  /// @param until when the time limit of its attempt is over
  public record Holder(
      Ticket ticket, long serial, boolean isOffer, Instant since, Optional<Instant> until) {}

  /// The stored state of a limit.
  ///
  /// @param declared the bounds in the code
  /// @param waiting the length of the wait queue, for tools
  public record State(
      LimitRules rules,
      LimitRules declared,
      long waiting,
      long serial,
      List<Holder> holders,
      RateWindow window,
      Map<Long, RateWindow> windows) {
    static State of(LimitRules rules) {
      return new State(rules, rules, 0, 0, List.of(), RateWindow.EMPTY, Map.of());
    }
  }

  Permits(State stored, LimitRules declared) {
    this.declared = declared;
    this.rules = stored.declared.equals(declared) ? stored.rules : declared;
    this.serial = stored.serial;
    this.window = stored.window;
    this.windows = new HashMap<>(stored.windows);
    stored.holders.forEach(this::add);
  }

  State state(long waiting) {
    return new State(rules, declared, waiting, serial, all(), window, Map.copyOf(windows));
  }

  List<Holder> all() {
    return List.copyOf(holders.values());
  }

  int offers() {
    return offers;
  }

  Optional<Holder> of(String ticket) {
    return Optional.ofNullable(holders.get(ticket));
  }

  boolean hasRoom(Instant now) {
    return holders.size() < rules.running().orElse(Integer.MAX_VALUE)
        && hasRoom(rules.rate(), window, offers, now);
  }

  boolean hasRoomFor(long key, Instant now) {
    return heldByKey.getOrDefault(key, 0) < rules.runningPerKey().orElse(Integer.MAX_VALUE)
        && hasRoom(
            rules.ratePerKey(),
            windows.getOrDefault(key, RateWindow.EMPTY),
            offersByKey.getOrDefault(key, 0),
            now);
  }

  private static boolean hasRoom(
      Optional<LimitRules.Rate> rate, RateWindow begun, int offered, Instant now) {
    return rate.isEmpty() || begun.count(rate.get(), now) + offered < rate.get().count();
  }

  /// {@return see `LimitCommand.ShowHolders`}
  List<String> keeping(long key) {
    boolean isKeyFull =
        heldByKey.getOrDefault(key, 0) >= rules.runningPerKey().orElse(Integer.MAX_VALUE);
    boolean isFull = holders.size() >= rules.running().orElse(Integer.MAX_VALUE);
    boolean isPaused = rules.running().orElse(1) == 0 || rules.runningPerKey().orElse(1) == 0;
    List<Holder> keeping =
        holders.values().stream()
            .filter(it -> isKeyFull ? it.ticket.key() == key : isFull)
            .toList();
    return isPaused || keeping.stream().anyMatch(it -> it.isOffer || it.until.isPresent())
        ? List.of()
        : keeping.stream().map(it -> it.ticket.workflow().toString()).toList();
  }

  Holder offer(Ticket ticket, Instant now) {
    var holder = new Holder(ticket, ++serial, true, now, Optional.empty());
    add(holder);
    return holder;
  }

  /// {@return the serial number of a permit whose work begins now}
  long take(Ticket ticket, Instant now, Optional<Instant> until) {
    add(new Holder(ticket, ++serial, false, now, until));
    rules.rate().ifPresent(rate -> window = window.and(rate, now));
    rules
        .ratePerKey()
        .ifPresent(rate ->
            windows.put(
                ticket.key(), windows.getOrDefault(ticket.key(), RateWindow.EMPTY).and(rate, now)));
    return serial;
  }

  private void add(Holder holder) {
    holders.put(holder.ticket.name(), holder);
    count(holder, 1);
  }

  void remove(Holder holder) {
    holders.remove(holder.ticket.name());
    count(holder, -1);
  }

  private void count(Holder holder, int change) {
    heldByKey.merge(holder.ticket.key(), change, Integer::sum);
    heldByKey.remove(holder.ticket.key(), 0);
    if (holder.isOffer) {
      offers += change;
      offersByKey.merge(holder.ticket.key(), change, Integer::sum);
      offersByKey.remove(holder.ticket.key(), 0);
    }
  }

  /// {@return when a rate has more room}
  Optional<Instant> nextRoom(Instant now) {
    Stream<Instant> ofKeys =
        rules.ratePerKey().stream()
            .flatMap(
                rate -> windows.values().stream().flatMap(it -> it.nextFall(rate, now).stream()));
    return Stream.concat(rules.rate().flatMap(rate -> window.nextFall(rate, now)).stream(), ofKeys)
        .min(Comparator.naturalOrder());
  }

  /// Forgets the keys whose begins no longer count.
  void forgetIdleKeys(Instant now) {
    windows
        .values()
        .removeIf(it -> rules.ratePerKey().filter(rate -> it.count(rate, now) > 0).isEmpty());
  }
}

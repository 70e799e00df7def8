package dev.talma.docs.badday;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A bank, a warehouse, a carrier, a mail service and an archive. They honour keys, reject the refund
/// of an unknown payment, and cache that answer under its key. They share no code with Talma. [Source]
/// calls them by their methods' names.
///
/// *Threading*: any thread.
final class Services {
  private static final Pattern CUSTOMER = Pattern.compile("customer-\\d+");

  static final class UnknownPaymentException extends Exception {
    private static final long serialVersionUID = 1L;
  }

  record Payment(String id, boolean isRefunded) {}

  private record Effect(String customer, String state) {}

  private final Map<String, Effect> byKey = new HashMap<>();
  private final Set<String> declined = new HashSet<>();
  private final Set<String> refundKeys = new HashSet<>();
  private final Set<String> cached404s = new HashSet<>();

  /// For each customer, the key whose first answer was lost.
  private final Map<String, String> lostKeys = new HashMap<>();

  private final Event event;
  private int unknownRefunds;
  private int rejections;

  Services(Event event) {
    this.event = event;
  }

  /// @param subject names a customer, or is the key of an earlier call
  synchronized String customerOf(Object subject) {
    var name = CUSTOMER.matcher(subject.toString());
    return name.find()
        ? name.group()
        : Objects.requireNonNull(byKey.get(subject.toString())).customer;
  }

  private String add(String key, Object subject, String state) {
    byKey.putIfAbsent(key, new Effect(customerOf(subject), state));
    return key;
  }

  private void change(String key, String from, String to) {
    byKey.computeIfPresent(
        key, (_, it) -> it.state.equals(from) ? new Effect(it.customer, to) : it);
  }

  private boolean decide(String payment, String accepted) {
    boolean isDeclined = event == Event.DECLINE && declined.add(customerOf(payment));
    change(payment, "NEW", isDeclined ? "DECLINED" : accepted);
    return !state(payment).equals("DECLINED")
        && !(event == Event.DECLINE_AFTER_LOST_ANSWER && rejectsRepeat(payment));
  }

  /// Loses the first answer for a customer. {@return whether a request repeats the key of that answer}
  private boolean rejectsRepeat(String key) {
    String lost = lostKeys.putIfAbsent(customerOf(key), key);
    if (lost == null) {
      throw new IllegalStateException("the answer is lost");
    }
    rejections += lost.equals(key) ? 1 : 0;
    return lost.equals(key);
  }

  synchronized Optional<Payment> findPayment(String reference) {
    if (!byKey.containsKey(reference) || state(reference).equals("DECLINED")) {
      unknownRefunds++;
      return Optional.empty();
    }
    return Optional.of(new Payment(reference, state(reference).equals("REFUNDED")));
  }

  synchronized Optional<String> charge(String key, Object order) {
    return decide(add(key, order, "NEW"), "PAID") ? Optional.of(key) : Optional.empty();
  }

  synchronized boolean authorize(String key, String customer) {
    return decide(add(key, customer, "NEW"), "AUTHORIZED");
  }

  synchronized void capture(String key, String payment) {
    change(payment, "AUTHORIZED", "PAID");
  }

  synchronized String create(String key, String order) {
    return add(key, order, "NEW");
  }

  synchronized void confirm(String key, String payment) {
    boolean _ = decide(payment, "PAID");
  }

  synchronized String state(String payment) {
    return Objects.requireNonNull(byKey.get(payment)).state;
  }

  synchronized void cancel(String payment) {
    change(payment, "NEW", "CANCELLED");
  }

  synchronized void refund(String key, String payment) throws UnknownPaymentException {
    if (cached404s.contains(key) || findPayment(payment).isEmpty()) {
      cached404s.add(key);
      throw new UnknownPaymentException();
    }
    if (refundKeys.add(key)) {
      change(payment, "REFUNDED", "REFUNDED TWICE");
    }
    change(payment, "PAID", "REFUNDED");
    change(payment, "AUTHORIZED", "CANCELLED");
  }

  /// Refunds all payments of the order with a name.
  synchronized void refundOrder(String key, String order) throws UnknownPaymentException {
    if (byKey.values().stream()
        .noneMatch(it -> it.customer.equals(customerOf(order)) && !it.state.equals("DECLINED"))) {
      throw new UnknownPaymentException();
    }
    byKey.replaceAll((_, it) ->
        it.equals(new Effect(customerOf(order), "PAID"))
            ? new Effect(it.customer, "REFUNDED")
            : it);
  }

  static boolean isSoldOut(String customer) {
    return customer.endsWith("7");
  }

  synchronized Optional<String> reserve(String key, String customer) {
    return isSoldOut(customer) ? Optional.empty() : Optional.of(add(key, customer, "RESERVED"));
  }

  synchronized boolean wasReserved(String reservation) {
    return byKey.containsKey(reservation);
  }

  synchronized void release(String key, String reservation) {
    change(reservation, "RESERVED", "CANCELLED");
    change(reservation, "AUTHORIZED", "CANCELLED");
  }

  synchronized Optional<String> ship(String key, String subject) {
    if (event == Event.REJECTED_PARCEL) {
      rejections++;
      return Optional.empty();
    }
    String parcel = add(key, subject, "SHIPPED");
    return event.rejectsParcels() && rejectsRepeat(parcel) ? Optional.empty() : Optional.of(parcel);
  }

  synchronized Optional<String> findParcel(String payment) {
    var shipped = new Effect(customerOf(payment), "SHIPPED");
    return byKey.keySet().stream().filter(it -> shipped.equals(byKey.get(it))).findAny();
  }

  synchronized void mail(String key, String text) {
    String _ = add(key, text, "MAILED");
  }

  /// The report of the nth night counts as that of the nth customer.
  synchronized void write(Instant due) {
    String _ = add(due.toString(), Day.customer(byKey.size()), "WRITTEN");
  }

  /// {@return the side effects for a customer that were not reversed, sorted}
  synchronized List<String> standing(String customer) {
    return byKey.values().stream()
        .filter(it -> it.customer.equals(customer))
        .map(Effect::state)
        .filter(it -> !Set.of("NEW", "DECLINED", "CANCELLED", "REFUNDED").contains(it))
        .sorted()
        .toList();
  }

  synchronized int unknownRefunds() {
    return unknownRefunds;
  }

  synchronized int rejections() {
    return rejections;
  }
}

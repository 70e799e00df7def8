package dev.talma.docs.badday;

import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The programs that users copy, and what each does for a customer.
enum Program {
  CHECKOUT("MAILED PAID SHIPPED"),
  PAYMENT_GUIDE("PAID"),
  FALLBACK("PAID"),
  FALLBACK_AFTER_CAPTURE("PAID"),
  SECOND_CARD("PAID"),
  PARENT_WITH_CHILDREN("PAID RESERVED SHIPPED"),
  CRON_JOB("WRITTEN"),
  REMINDERS("MAILED"),
  // The controls, which the judge has to reject.
  CHECKOUT_OF_RELEASE_6("MAILED PAID SHIPPED"),
  REFUND_WITHOUT_WAIT("PAID"),
  REFUND_WITHOUT_LOOK_UP("PAID");

  private static final String README = "dev.talma.examples.practical.Checkout";

  private final String effects;

  Program(String effects) {
    this.effects = effects;
  }

  List<String> effects() {
    return List.of(effects.split(" ", -1));
  }

  boolean isWorkflow() {
    return this != CRON_JOB && this != REMINDERS;
  }

  boolean isControl() {
    return compareTo(CHECKOUT_OF_RELEASE_6) >= 0;
  }

  /// Whether a cancellation may be too late once a request has begun. Only a pivot lets a request
  /// without an answer have that effect.
  boolean commitsWith(String request, boolean isAnswered) {
    return request.equals("ship")
        || (isAnswered
            && switch (this) {
              case PAYMENT_GUIDE -> request.equals("confirm");
              case FALLBACK_AFTER_CAPTURE -> request.equals("capture") || request.equals("charge");
              case SECOND_CARD -> request.equals("charge");
              case PARENT_WITH_CHILDREN -> request.equals("reserve");
              default -> false;
            });
  }

  /// {@return the longest wait that the manual announces after an event}
  Duration lagAfter(Event event) {
    if (this == CRON_JOB) { // the longest delay between two attempts, with its jitter
      return event.length.toHours() > 0 ? Duration.ofMinutes(72) : Duration.ZERO;
    }
    // An order that is sold out after a failed attempt looks for its reservation again.
    boolean undoesFailedStep = (fallsBack() || this == PARENT_WITH_CHILDREN) && event != Event.NONE;
    boolean looksAgain = undoesFailedStep || event.cancels() || event.rejectsParcels();
    return looksAgain && this != PAYMENT_GUIDE ? Duration.ofMinutes(10) : Duration.ZERO;
  }

  private boolean fallsBack() {
    return this == FALLBACK || this == FALLBACK_AFTER_CAPTURE;
  }

  boolean meets(Event event) {
    if (event == Event.SLOW_BANK) {
      return fallsBack(); // for the others, it is like lost answers, unless the customer cancels
    }
    if (event.rejectsParcels()) {
      return this == CHECKOUT;
    }
    if (event == Event.DECLINE_AFTER_LOST_ANSWER && this == PAYMENT_GUIDE) {
      return false; // it reads the state of its payment, and not the answer
    }
    return isWorkflow()
        || !(event.cancels()
            || event.declines()
            || (this == CRON_JOB && event == Event.BURST_AT_POOL));
  }

  /// {@return the workflow types, actor types and limits} Customers use the first of them.
  List<Object> load(Source source) throws ReflectiveOperationException {
    return switch (this) {
      case CHECKOUT -> List.of(source.call(README, "type"));
      case PAYMENT_GUIDE ->
          List.of(
              source.call("TakePayment", "payments"),
              Source.field(Class.forName("TakePayment"), "PROVIDER"));
      case FALLBACK -> List.of(source.call("Fallbacks", "bookings"));
      case FALLBACK_AFTER_CAPTURE -> List.of(source.call("Fallbacks", "captures"));
      case SECOND_CARD -> List.of(source.call("Fallbacks", "cardPayments"));
      case PARENT_WITH_CHILDREN -> {
        Object shop = source.client(Class.forName("ChildWorkflows$Shop"));
        Object app = Source.create("ChildWorkflows$Orders", shop);
        yield List.of(
            Source.field(app, "orders"),
            Source.field(app, "payments"),
            Source.field(app, "shipments"));
      }
      case CRON_JOB -> List.of(source.call("RepeatingReminders", "report"));
      case REMINDERS -> List.of(source.call("TrialReminder", "trials"));
      case CHECKOUT_OF_RELEASE_6 -> List.of(oldCheckout(source.client(OldShop.class)));
      case REFUND_WITHOUT_WAIT, REFUND_WITHOUT_LOOK_UP ->
          List.of(hastyPayment(source.client(OldShop.class)));
    };
  }

  /// {@return the input of a customer's workflow, or the first request to the customer's actor}
  Object input(String customer) throws ReflectiveOperationException {
    return switch (this) {
      case CHECKOUT -> Source.create(README + "$Order", customer, 4_200L);
      case PAYMENT_GUIDE -> 4_200L;
      case REMINDERS -> Source.create("TrialReminder$Trial$Start");
      default -> customer;
    };
  }

  interface OldShop {
    Optional<String> charge(String key, String order) throws IOException;

    void refund(String key, String chargeKey) throws IOException, Services.UnknownPaymentException;

    void refundOrder(String key, String order) throws IOException;

    String ship(String key, String payment) throws IOException;

    void mail(String key, String parcel) throws IOException;
  }

  private static WorkflowType<String, String> oldCheckout(OldShop shop) {
    Workflow.Body<String, String> checkout =
        (order, flow) -> {
          String payment =
              flow.step(
                  "charge",
                  String.class,
                  key ->
                      shop.charge(key, order)
                          .orElseThrow(() -> new WorkflowFailedException("declined")),
                  StepOptions.undo((key, _) -> shop.refundOrder(key, flow.name())));
          flow.sleep("time to cancel", Duration.ofSeconds(1));
          flow.pivot("shipping");
          String parcel = flow.step("ship", String.class, key -> shop.ship(key, payment));
          flow.run("mail", key -> shop.mail(key, parcel));
          return parcel;
        };
    return WorkflowType.resilient("checkout", String.class, String.class, checkout)
        .withKeepTrying(Duration.ZERO);
  }

  private WorkflowType<String, String> hastyPayment(OldShop shop) {
    return WorkflowType.resilient(
        "payment",
        String.class,
        String.class,
        (order, flow) -> {
          Workflow.Undo<Object> refund =
              (key, _) -> {
                try {
                  shop.refund(key, flow.attempt().stepKey());
                } catch (Services.UnknownPaymentException _) {
                  if (this == REFUND_WITHOUT_LOOK_UP) {
                    throw new NothingToUndoException("no such payment");
                  }
                }
              };
          flow.run("charge", key -> shop.charge(key, order), StepOptions.undo(refund));
          flow.sleep("time to cancel", Duration.ofMinutes(1));
          return "paid";
        });
  }
}

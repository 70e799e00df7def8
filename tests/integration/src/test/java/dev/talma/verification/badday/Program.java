package dev.talma.verification.badday;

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
  /// The control, which the judge has to reject.
  CHECKOUT_OF_RELEASE_6("MAILED PAID SHIPPED");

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

  boolean meets(Event event) {
    return isWorkflow()
        || !(event.cancels()
            || event == Event.DECLINE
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
    return WorkflowType.of("checkout", String.class, String.class, checkout).strict();
  }
}

package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.ValueType;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The workflows that a released version begins, and that the present version goes on with. The
/// stored data have the names of these records, constants and steps, so do not change them.
/// Released code runs this class, too, so it must use only released API.
final class Jobs {
  static final Duration SLEEP = Duration.ofDays(1);
  static final Retry RETRY = Retry.upTo(3).withDelays(Backoff.fixed(Duration.ofHours(1)));

  /// What a workflow does between its steps `first` and `last`.
  enum Plan {
    NOTHING,
    SLEEP,
    /// Receives an [Approved].
    APPROVAL,
    /// Receives an [Approved], and then a [Note].
    APPROVAL_AND_NOTE,
    /// Runs two steps with the same name, which the service sees as `part-1` and `part-2`.
    WORK,
    /// Runs three steps with undos, and then receives an [Approved].
    BOOK,
    /// Runs three steps with undos, and then fails.
    BOOK_AND_FAIL,
    /// Asks its [till][#tillOf], catches a failed step, lets a wait time out, and then receives an
    /// [Approved].
    PAY,
    /// Starts a child with [#APPROVAL], and awaits it.
    PARENT,
    /// Starts a child with [#NOTHING], receives an [Approved], and then awaits the child.
    LATE_PARENT,
    /// Has one more step since the deploy, and then receives an [Approved].
    CHANGE,
    /// Throws an exception outside of a step, until the deploy.
    BUG
  }

  record Approved(String by) {}

  record Note(String text) {}

  /// The result of a step.
  record Receipt(String step, String by) {}

  /// A durable actor that starts a workflow with [Plan#APPROVAL].
  sealed interface Client {
    record Order(String workflow) implements Client, Request<Client, Done> {}

    record Ended(Outcome<List<String>> outcome) implements Client {}

    record Read() implements Client, Request<Client, Outcomes> {}
  }

  /// The outcomes that a client has got, as texts.
  record Outcomes(List<String> all) {}

  /// An attempt of a step or an undo.
  record Attempt(String workflow, String step, String key) {
    static Attempt parse(String line) {
      String[] words = line.split(" ");
      return new Attempt(words[0], words[1], words[2]);
    }

    @Override
    public String toString() {
      return workflow + " " + step + " " + key;
    }
  }

  /// The other service, which each step and undo calls.
  interface Service {
    /// {@return the name of the process that has made the call}
    String call(Attempt attempt) throws Exception;
  }

  private final Service service;

  /// The result has a line for each step and message.
  final WorkflowType<Plan, List<String>> type = type("job");

  final WorkflowType<Plan, List<String>> limited = type("limited-job").withMaxRunning(1);

  /// The type of the workflows whose system has closed in an orderly way.
  final WorkflowType<Plan, List<String>> closed = type("closed-job");

  final ActorType<Client> clients =
      ActorType.of(
              "client",
              Client.class,
              () -> Actor.stateful(() -> new Outcomes(List.of()), this::handle))
          .withState(Outcomes.class)
          .durable();

  /// Whether the function has the code of a later deploy.
  volatile boolean isDeployed = true;

  Jobs(Service service) {
    this.service = service;
  }

  private WorkflowType<Plan, List<String>> type(String name) {
    return WorkflowType.resilient(
            name, ValueType.of(Plan.class), ValueType.listOf(String.class), this::run)
        .withMessages(Approved.class, Note.class)
        .withStopTimeout(Duration.ofMillis(200));
  }

  static String childOf(String parent) {
    return parent + "/child";
  }

  /// {@return the name of the [Wallet] that a workflow pays into}
  static String tillOf(String workflow) {
    return workflow + "/till";
  }

  private List<String> run(Plan plan, Workflow flow) {
    List<String> lines = new ArrayList<>();
    lines.add(step(flow, "first", "first"));
    lines.addAll(middle(plan, flow));
    lines.add(step(flow, "last", "last"));
    return lines;
  }

  private List<String> middle(Plan plan, Workflow flow) {
    return switch (plan) {
      case NOTHING -> List.of();
      case SLEEP -> {
        flow.sleep("pause", SLEEP);
        yield List.of();
      }
      case APPROVAL -> List.of(approval(flow));
      case APPROVAL_AND_NOTE -> List.of(approval(flow), flow.receive(Note.class).text());
      case WORK -> List.of(step(flow, "part", "part-1"), step(flow, "part", "part-2"));
      case BOOK -> {
        book(flow);
        yield List.of(approval(flow));
      }
      case BOOK_AND_FAIL -> {
        book(flow);
        throw new WorkflowFailedException("no visa");
      }
      case PAY -> List.of(pay(flow), tip(flow), noteOrNone(flow), approval(flow));
      case PARENT -> {
        flow.start(type, childOf(flow.name()), Plan.APPROVAL);
        yield List.of("child " + flow.await(type, childOf(flow.name())));
      }
      case LATE_PARENT -> {
        flow.start(type, childOf(flow.name()), Plan.NOTHING);
        yield List.of(approval(flow), "child " + flow.await(type, childOf(flow.name())));
      }
      case CHANGE ->
          isDeployed && flow.changed("check")
              ? List.of(step(flow, "check", "check"), approval(flow))
              : List.of(approval(flow));
      case BUG -> {
        if (!isDeployed) {
          throw new IllegalStateException("a bug");
        }
        yield List.of();
      }
    };
  }

  private void book(Workflow flow) {
    for (String thing : List.of("flight", "hotel", "car")) {
      flow.undo(thing, key -> service.call(new Attempt(flow.name(), "undo-" + thing, key)));
      flow.run(thing, key -> service.call(new Attempt(flow.name(), thing, key)));
    }
  }

  private static String pay(Workflow flow) {
    var deposit = new Wallet.Deposit("payment", 5);
    return "balance " + flow.ask("pay", Wallet.TYPE, tillOf(flow.name()), deposit);
  }

  private String tip(Workflow flow) {
    try {
      return flow.step(
          "tip",
          String.class,
          key -> {
            String by = service.call(new Attempt(flow.name(), "tip", key));
            throw new WorkflowFailedException("declined by " + by);
          });
    } catch (StepFailedException failed) {
      return failed.getMessage().replaceAll(".*(declined by \\w+).*", "$1");
    }
  }

  private static String noteOrNone(Workflow flow) {
    return flow.receive(Note.class, Duration.ZERO).map(Note::text).orElse("no note");
  }

  private static String approval(Workflow flow) {
    return "approved by " + flow.receive(Approved.class).by();
  }

  private String step(Workflow flow, String name, String shown) {
    Receipt receipt =
        flow.step(
            name,
            Receipt.class,
            key -> new Receipt(shown, service.call(new Attempt(flow.name(), shown, key))),
            RETRY.thenFail());
    return receipt.step + " by " + receipt.by;
  }

  private Outcomes handle(Outcomes state, Client message, Context<Client> ctx) {
    switch (message) {
      case Client.Order order -> {
        type.start(ctx, order.workflow, Plan.APPROVAL, Client.Ended::new);
        ctx.reply(order);
      }
      case Client.Ended(Outcome<List<String>> outcome) -> {
        String text = outcome.name() + " " + outcome.result().orElse(List.of("no result"));
        return new Outcomes(Stream.concat(state.all.stream(), Stream.of(text)).toList());
      }
      case Client.Read read -> ctx.reply(read, state);
    }
    return state;
  }
}

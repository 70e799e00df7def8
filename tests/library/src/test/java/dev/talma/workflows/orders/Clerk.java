package dev.talma.workflows.orders;

import dev.talma.ActorSystem;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The customer, the operator and the judge of one order. The operator gives only three kinds of
/// help, and any other `STUCK` is a fault:
///
/// - a retry, if a step or an undo has used up its attempts at an external service, and its type does not
///   keep trying;
/// - a refund by hand, if a compensated child has failed past its own pivot;
/// - a deploy that catches the failure of a step after a pivot.
final class Clerk {
  private static final Pattern OUTAGE =
      Pattern.compile(
          "the (step|undo) \"[^\"]+\" (waits for help|keeps failing): java\\.[\\w.]+(IO|Timeout|Connect|Socket)Exception");
  private static final Pattern CHILD =
      Pattern.compile("the undo \"part:([^\"]+)\" waits for help: This child has failed past");
  private static final Duration LOOK = Duration.ofSeconds(10);
  private static final int MAX_LOOKS = 400;

  final Order order;
  final Books books = new Books();
  final List<String> faults = new CopyOnWriteArrayList<>();

  private final Market market;

  /// Whether a cancellation was confirmed while the order still had a wait before its pivot.
  private boolean isCancelledInTime;

  private final List<String> seen = new CopyOnWriteArrayList<>();

  Clerk(Market market, Order order) {
    this.market = market;
    this.order = order;
  }

  /// Returns when the order, its children and its new start have ended.
  void work() {
    String name = order.name();
    ask(name, "start", it -> it.start(0));
    for (Order.Action action : order.actions()) {
      market.trial.sleep(Duration.ofSeconds(action.delay()));
      act(action);
    }
    if (finish(name) != Phase.DONE && order.startsOver() && faults.isEmpty()) {
      startOver(name, name + "+");
    }
  }

  private void act(Order.Action action) {
    String name = order.name();
    switch (action.verb()) {
      case CANCEL ->
          isCancelledInTime |=
              ask(name, "cancel", WorkflowHandle::cancel)
                  && !books.rested.contains(name)
                  && order.pivotAt() > order.items().size();
      case RETRY -> ask(name, "retry", WorkflowHandle::retry);
      case START_AGAIN -> ask(name, "start", it -> it.start(0));
      case FORK ->
          require(
              !ask(name, "fork", it -> it.fork(name + "+", "#3")), "Forked without an override");
    }
  }

  private void startOver(String name, String next) {
    boolean isClean = books.isEmpty();
    boolean hasBegun = ask(name, "start over", it -> it.startOver(next, false));
    require(isClean || !hasBegun, "Started over beside an effect, without a confirmation");
    if (isClean) {
      require(
          hasBegun || ask(name, "confirm", it -> it.startOver(next, true)), "Did not start over");
      require(
          !ask(name, "start over again", it -> it.startOver(next + "+", true)),
          "Started over twice");
      Phase _ = finish(next);
    }
  }

  /// Helps the order and its children until all have ended, and then judges the order.
  private Phase finish(String name) {
    for (int looks = 0; looks < MAX_LOOKS && faults.isEmpty(); looks++) {
      market.trial.sleep(LOOK);
      WorkflowStatus status = help(name);
      List<String> children = List.copyOf(books.children);
      long open =
          children.stream()
              .map(it -> help(it).phase())
              .filter(it -> !it.isEnded() && it != Phase.NOT_STARTED)
              .count();
      if (status.phase().isEnded() && open == 0 && children.size() == books.children.size()) {
        judge(name, status);
        return status.phase();
      }
    }
    require(!faults.isEmpty(), "Does not end: " + help(name));
    return Phase.STUCK;
  }

  /// {@return the status before the help}
  private WorkflowStatus help(String workflow) {
    WorkflowStatus status = market.trial.request(it -> handle(it, workflow).status());
    if (status.phase() != Phase.STUCK) {
      return status;
    }
    Matcher child = CHILD.matcher(status.detail());
    if (OUTAGE.matcher(status.detail()).lookingAt()) {
      books.isRepaired |= status.detail().contains("\"stock\"");
      if (!market.keepsTrying) {
        ask(workflow, "retry", WorkflowHandle::retry);
      }
    } else if (child.lookingAt() && books.failedPastPivot.contains(child.group(1))) {
      books.refundByHand(child.group(1));
      ask(workflow, "skip " + child.group(1), it -> it.skipUndo("part:" + child.group(1)));
    } else if (status.detail().contains("has failed after the point of no return")
        && (order.hasBadAddress() || order.stock() == Order.Stock.SOLD_OUT)) {
      books.catchesFailures = true;
      ask(workflow, "retry", WorkflowHandle::retry);
    } else {
      require(false, workflow + " is needlessly " + status);
    }
    return status;
  }

  private void judge(String name, WorkflowStatus status) {
    Phase phase = status.phase();
    boolean isSoldOut = order.stock() == Order.Stock.SOLD_OUT && name.equals(order.name());
    boolean isShipped = phase != Phase.CANCELLED && !isSoldOut;
    List<Long> paid =
        IntStream.range(0, order.items().size())
            .mapToObj(
                i -> isShipped || (phase == Phase.FAILED && standsBehindPivot(name, i)) ? 1L : 0L)
            .toList();
    Books.Balance balance = books.balance(paid.size());
    require(
        balance.equals(new Books.Balance(paid, isShipped ? 1 : 0)),
        "%s is %s with %s".formatted(name, status, balance));
    require(
        phase != Phase.FAILED || books.catchesFailures || !paid.contains(1L),
        name + " has failed with a payment, and without an operator: " + status);
    require(books.faults.isEmpty(), books.faults.toString());
    require(
        phase == Phase.CANCELLED || !isCancelledInTime || !name.equals(order.name()),
        name + " has ignored its cancellation: " + status);
    Phase uncancelled = isSoldOut || order.hasBadAddress() ? Phase.FAILED : Phase.DONE;
    boolean isCancelled =
        name.equals(order.name())
            && order.actions().stream().anyMatch(it -> it.verb() == Order.Verb.CANCEL);
    require(
        phase == Phase.CANCELLED
            ? isCancelled
            : phase == uncancelled && !books.swallowed.contains(name),
        name + " has the wrong phase " + status);
  }

  /// A step that nobody awaits may still be without an answer when its order fails. It is then cut off
  /// and compensated, because a pivot protects only what has succeeded.
  private boolean standsBehindPivot(String name, int item) {
    boolean isCutOff =
        order.items().get(item).use() == Order.Use.NEVER_AWAITED
            && books.unanswered.contains(name + " card " + item);
    return order.pivotAt() <= order.items().size()
        && !isCutOff
        && !books.paidAfterPivot.contains(name + " " + item);
  }

  private void require(boolean isRight, String fault) {
    if (!isRight) {
      faults.add(fault + ", for " + order + ", after " + seen.stream().limit(20).toList());
    }
  }

  private WorkflowHandle<Integer, String> handle(ActorSystem system, String workflow) {
    return (workflow.contains(".") ? market.parts : market.orders).on(system, workflow);
  }

  /// {@return false if the workflow has rejected the request}
  private boolean ask(
      String workflow, String what, Consumer<WorkflowHandle<Integer, String>> request) {
    Optional<String> rejection = send(workflow, request);
    seen.add(workflow + rejection.map(why -> " rejects " + what + ": " + why).orElse(" " + what));
    return rejection.isEmpty();
  }

  /// {@return why the workflow has rejected the request}
  private Optional<String> send(
      String workflow, Consumer<WorkflowHandle<Integer, String>> request) {
    return market.trial.request(system -> {
      try {
        request.accept(handle(system, workflow));
        return Optional.empty();
      } catch (IllegalStateException rejected) {
        String why = String.valueOf(rejected.getMessage());
        if (why.startsWith("The workflow ")) {
          return Optional.of(why);
        }
        throw rejected;
      }
    });
  }
}

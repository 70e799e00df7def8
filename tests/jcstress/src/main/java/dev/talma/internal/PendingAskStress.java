package dev.talma.internal;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.talma.AskTimeoutException;
import dev.talma.ExitReason;
import dev.talma.SystemSettings;
import dev.talma.remote.AskFailure;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LII_Result;
import org.openjdk.jcstress.infra.results.LI_Result;
import org.openjdk.jcstress.infra.results.L_Result;

/// Tests races between events that end an ask, such as a reply and a timeout. Each ask must have
/// exactly one outcome.
public final class PendingAskStress {
  private static final LocalSystem SYSTEM = system();
  private static final long HOUR = TimeUnit.HOURS.toNanos(1);
  private static final AskFailure TIMED_OUT = new AskFailure.TimedOut();
  private static final AskFailure CANCELLED = new AskFailure.Cancelled();
  private static final AskFailure DIED =
      new AskFailure.Stopped("the target", ExitReason.shutdown());
  private static final AskFailure NOT_ANSWERED = new AskFailure.NotAnswered("the target");

  private PendingAskStress() {}

  private static LocalSystem system() {
    return LocalSystem.start("stress", SystemSettings.defaults());
  }

  /// An ask that counts its completions.
  private static final class Ask extends PendingAsk {
    private final AtomicInteger completions = new AtomicInteger();

    Ask(LocalSystem system) {
      super(system, null, "request", "target", HOUR);
    }

    @Override
    void onCompleted() {
      completions.incrementAndGet();
    }

    /// {@return the outcome of the ask in one or two words}
    String told() {
      return switch (outcome()) {
        case AskFailure.TimedOut _ -> "timeout";
        case AskFailure.Cancelled _ -> "cancelled";
        case AskFailure.Stopped _ -> "died";
        case AskFailure.NotAnswered _ -> "not answered";
        case String answer -> answer;
        case null, default -> "nothing";
      };
    }

    int late() {
      return Math.toIntExact(system.counters().lateReplies());
    }
  }

  /// Each instance of this test has its own actor system, so that the counter of late replies
  /// belongs to this instance alone.
  @JCStressTest
  @State
  @Description("A reply arrives while the ask times out.")
  @Outcome(id = "answer, 1, 0", expect = ACCEPTABLE, desc = "The reply was in time.")
  @Outcome(
      id = "timeout, 1, 1",
      expect = ACCEPTABLE,
      desc = "The reply was too late, and was counted as late.")
  @Outcome(id = ".*, [02-9], .*", expect = FORBIDDEN, desc = "The asker got two outcomes, or none.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "A late reply was not counted as late, or a timely reply was.")
  public static class AnswerAndTimeout {
    private final Ask ask = new Ask(system());

    @Actor
    public void target() {
      ask.answer("answer");
    }

    @Actor
    public void timer() {
      ask.complete(TIMED_OUT);
    }

    @Arbiter
    public void rest(LII_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
      r.r3 = ask.late();
    }
  }

  /// Each instance of this test has its own actor system, so that the counter of late replies
  /// belongs to this instance alone.
  @JCStressTest
  @State
  @Description("Two threads use the right to send a deferred reply.")
  @Outcome(
      id = {"one, 1, 1", "other, 1, 1"},
      expect = ACCEPTABLE,
      desc = "The first reply counts, and the second one is late.")
  @Outcome(id = ".*, [02-9], .*", expect = FORBIDDEN, desc = "The asker got two outcomes, or none.")
  @Outcome(expect = FORBIDDEN, desc = "The late reply was not counted exactly once.")
  public static class TwoAnswers {
    private final Ask ask = new Ask(system());

    @Actor
    public void one() {
      new AskReplyToHandle<String>(ask).reply("one");
    }

    @Actor
    public void other() {
      new AskReplyToHandle<String>(ask).reply("other");
    }

    @Arbiter
    public void rest(LII_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
      r.r3 = ask.late();
    }
  }

  @JCStressTest
  @State
  @Description("The target dies while another thread sends the deferred reply.")
  @Outcome(
      id = {"answer, 1", "died, 1"},
      expect = ACCEPTABLE,
      desc = "The first of the two is the outcome.")
  @Outcome(expect = FORBIDDEN, desc = "The asker got no outcome, or two.")
  public static class DeferredAnswerAndDeath {
    private final Ask ask = new Ask(SYSTEM);

    @Actor
    public void helper() {
      new AskReplyToHandle<String>(ask).reply("answer");
    }

    @Actor
    public void target() {
      ask.release(DIED);
    }

    @Arbiter
    public void rest(LI_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
    }
  }

  @JCStressTest
  @State
  @Description("A reply arrives while the asker cancels the ask.")
  @Outcome(
      id = {"answer, 1", "cancelled, 1"},
      expect = ACCEPTABLE,
      desc = "The first of the two is the outcome.")
  @Outcome(expect = FORBIDDEN, desc = "The asker got no outcome, or two.")
  public static class AnswerAndCancel {
    private final Ask ask = new Ask(SYSTEM);

    @Actor
    public void target() {
      ask.answer("answer");
    }

    @Actor
    public void asker() {
      ask.complete(CANCELLED);
    }

    @Arbiter
    public void rest(LI_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
    }
  }

  @JCStressTest
  @State
  @Description("The ask times out while the target dies.")
  @Outcome(
      id = {"timeout, 1", "died, 1"},
      expect = ACCEPTABLE,
      desc = "The first of the two is the outcome.")
  @Outcome(expect = FORBIDDEN, desc = "The asker got no outcome, or two.")
  public static class TimeoutAndDeath {
    private final Ask ask = new Ask(SYSTEM);

    @Actor
    public void timer() {
      ask.complete(TIMED_OUT);
    }

    @Actor
    public void target() {
      ask.release(DIED);
    }

    @Arbiter
    public void rest(LI_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
    }
  }

  @JCStressTest
  @State
  @Description("Two actors hold the request, and both give it up.")
  @Outcome(
      id = {"died, 1", "not answered, 1"},
      expect = ACCEPTABLE,
      desc = "The outcome is the reason of one of the two actors.")
  @Outcome(
      id = "nothing, 0",
      expect = FORBIDDEN,
      desc = "Neither actor completed the ask, so the asker waits for ever.")
  @Outcome(expect = FORBIDDEN, desc = "The asker got two outcomes.")
  public static class BothGiveUp {
    private final Ask ask = new Ask(SYSTEM);

    public BothGiveUp() {
      ask.addResponsibleActor();
    }

    @Actor
    public void one() {
      ask.release(DIED);
    }

    @Actor
    public void other() {
      ask.release(NOT_ANSWERED);
    }

    @Arbiter
    public void rest(LI_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
    }
  }

  @JCStressTest
  @State
  @Description("An actor that has forwarded a request gives it up, while the next receiver dies.")
  @Outcome(
      id = "died, 1",
      expect = ACCEPTABLE,
      desc = "The ask fails with the reason of the receiver's death.")
  @Outcome(
      id = "nothing, 0",
      expect = FORBIDDEN,
      desc = "Neither actor completed the ask, so the asker waits for ever.")
  @Outcome(expect = FORBIDDEN, desc = "The asker got two outcomes, or a wrong one.")
  public static class LeaveToOneWhoDies {
    private final Ask ask = new Ask(SYSTEM);

    public LeaveToOneWhoDies() {
      ask.addResponsibleActor();
    }

    @Actor
    public void between() {
      ask.releaseAfterForward();
    }

    @Actor
    public void receiver() {
      ask.release(DIED);
    }

    @Arbiter
    public void rest(LI_Result r) {
      r.r1 = ask.told();
      r.r2 = ask.completions.get();
    }
  }

  @JCStressTest
  @State
  @Description("A reply arrives while the asker's thread begins to wait.")
  @Outcome(id = "answer", expect = ACCEPTABLE, desc = "The asker has got the reply.")
  @Outcome(
      id = "stuck",
      expect = FORBIDDEN,
      desc = "The reply had arrived, but the asker was not woken.")
  @Outcome(expect = FORBIDDEN, desc = "The asker got another outcome.")
  public static class AnswerAndWait {
    /// The timeout of each ask, in nanoseconds. After the first ask that times out, the timeout is
    /// only 1 ms, so that a failing test ends soon.
    private static volatile long patience = TimeUnit.SECONDS.toNanos(4);

    private volatile @Nullable PendingAsk asked;

    @Actor
    public void asker(L_Result r) {
      long nanos = patience;
      BlockingAsk ask = new BlockingAsk(SYSTEM, null, "request", "target", nanos);
      asked = ask;
      try {
        r.r1 = ask.await();
      } catch (AskTimeoutException e) {
        r.r1 = "timeout";
      }
      if (ask.nanosLeft() == 0) {
        patience = TimeUnit.MILLISECONDS.toNanos(1);
        r.r1 = "stuck";
      }
    }

    @Actor
    public void target() {
      PendingAsk ask = asked;
      while (ask == null) {
        Thread.onSpinWait();
        ask = asked;
      }
      ask.answer("answer");
    }
  }
}

package dev.talma.internal.mailbox;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.util.List;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressMeta;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LLL_Result;
import org.openjdk.jcstress.infra.results.LL_Result;
import org.openjdk.jcstress.infra.results.L_Result;

/// Tests races on the [UnboundedInbox].
public final class UnboundedInboxStress {
  private UnboundedInboxStress() {}

  /// The receiver is also the second sender, so this test needs only two cores.
  @JCStressTest
  @State
  @Description(
      "A sender sends two messages, while the receiver sends itself two messages and takes messages.")
  @Outcome(
      id = "(?=.*a1.*a2)(?=.*b1.*b2)\\w\\d \\w\\d \\w\\d \\w\\d",
      expect = ACCEPTABLE,
      desc = "Each message arrived once, and the messages of one sender are in order.")
  @Outcome(
      id = "(.*a2.*a1.*|.*b2.*b1.*)",
      expect = FORBIDDEN,
      desc = "A later message of a sender overtook an earlier one.")
  @Outcome(expect = FORBIDDEN, desc = "A message was lost or delivered twice.")
  public static class PushesAndTakes {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a1 = new Message("a1");
    private final Message a2 = new Message("a2");
    private final Message b1 = new Message("b1");
    private final Message b2 = new Message("b2");
    private String taken = "-";

    @Actor
    public void sender() {
      inbox.push(a1);
      inbox.push(a2);
    }

    @Actor
    public void receiver() {
      inbox.push(b1);
      taken = Seen.list(inbox.take());
      inbox.push(b2);
      taken = Seen.both(taken, Seen.list(inbox.take()));
    }

    @Arbiter
    public void rest(L_Result r) {
      r.r1 = Seen.both(taken, Seen.list(inbox.take()));
    }
  }

  /// Needs three cores. jcstress skips the test on smaller machines.
  @JCStressTest
  @State
  @Description("Two senders send two messages each while the receiver takes messages.")
  @Outcome(
      id = "(?=.*a1.*a2)(?=.*b1.*b2)\\w\\d \\w\\d \\w\\d \\w\\d",
      expect = ACCEPTABLE,
      desc = "Each message arrived once, and the messages of one sender are in order.")
  @Outcome(
      id = "(.*a2.*a1.*|.*b2.*b1.*)",
      expect = FORBIDDEN,
      desc = "A later message of a sender overtook an earlier one.")
  @Outcome(expect = FORBIDDEN, desc = "A message was lost or delivered twice.")
  public static class TwoPushersAndATaker {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a1 = new Message("a1");
    private final Message a2 = new Message("a2");
    private final Message b1 = new Message("b1");
    private final Message b2 = new Message("b2");
    private String taken = "-";

    @Actor
    public void one() {
      inbox.push(a1);
      inbox.push(a2);
    }

    @Actor
    public void other() {
      inbox.push(b1);
      inbox.push(b2);
    }

    @Actor
    public void receiver() {
      taken = Seen.list(inbox.take());
      taken = Seen.both(taken, Seen.list(inbox.take()));
    }

    @Arbiter
    public void rest(L_Result r) {
      r.r1 = Seen.both(taken, Seen.list(inbox.take()));
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.PushAndSleep.class)
  public static class PushAndSleep {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");

    @Actor
    public void sender(LLL_Result r) {
      r.r1 = inbox.push(a);
    }

    @Actor
    public void receiver(LLL_Result r) {
      r.r2 = Seen.sleep(inbox.sleep());
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = Seen.list(inbox.take());
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.TwoPushesToASleeper.class)
  public static class TwoPushesToASleeper {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");
    private final Message b = new Message("b");

    public TwoPushesToASleeper() {
      inbox.sleep();
    }

    @Actor
    public void one(LLL_Result r) {
      r.r1 = inbox.push(a);
    }

    @Actor
    public void other(LLL_Result r) {
      r.r2 = inbox.push(b);
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = Seen.list(inbox.take());
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.PushAndWakeBySelf.class)
  public static class PushAndWakeBySelf {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");

    public PushAndWakeBySelf() {
      inbox.sleep();
    }

    @Actor
    public void sender(LLL_Result r) {
      r.r1 = inbox.push(a);
    }

    @Actor
    public void receiver(LLL_Result r) {
      r.r2 = Seen.sleep(!inbox.wakeBySelf());
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = Seen.list(inbox.take());
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.PushesAndClose.class)
  public static class PushesAndClose {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");
    private final Message b = new Message("b");
    private final Message late = new Message("late");

    @Actor
    public void sender(LLL_Result r) {
      r.r1 = inbox.push(a) + " " + inbox.push(b);
    }

    @Actor
    public void closer(LLL_Result r) {
      r.r2 = Seen.list(inbox.close());
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = inbox.push(late) + " " + Seen.list(inbox.take());
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.PushesAndClose.class)
  public static class PushesToASleeperAndClose {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");
    private final Message b = new Message("b");
    private final Message late = new Message("late");

    public PushesToASleeperAndClose() {
      inbox.sleep();
    }

    @Actor
    public void sender(LLL_Result r) {
      r.r1 = inbox.push(a) + " " + inbox.push(b);
    }

    @Actor
    public void closer(LLL_Result r) {
      r.r2 = Seen.list(inbox.close());
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = inbox.push(late) + " " + Seen.list(inbox.take());
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.TakeAndClose.class)
  public static class TakeAndClose {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message late = new Message("late");

    public TakeAndClose() {
      inbox.push(new Message("a"));
      inbox.push(new Message("b"));
    }

    @Actor
    public void receiver(LLL_Result r) {
      r.r1 = Seen.list(inbox.take());
    }

    @Actor
    public void closer(LLL_Result r) {
      r.r2 = Seen.list(inbox.close());
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = inbox.push(late);
    }
  }

  @JCStressTest
  @State
  @JCStressMeta(InboxRules.SleepAndClose.class)
  public static class SleepAndClose {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message late = new Message("late");

    @Actor
    public void receiver(LLL_Result r) {
      r.r1 = Seen.sleep(inbox.sleep());
    }

    @Actor
    public void closer() {
      inbox.close();
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r2 = inbox.push(late);
      r.r3 = Seen.sleep(inbox.isAsleep());
    }
  }

  @JCStressTest
  @State
  @Description("A thread removes two messages, while the receiver sends one and takes messages.")
  @Outcome(
      id = {"a b c, x y", "a x b y c, -", "a b y c, x"},
      expect = ACCEPTABLE,
      desc = "Each message is taken or removed, in order.")
  @Outcome(expect = FORBIDDEN, desc = "A message was lost, or was both taken and removed.")
  public static class RemovesAndTakes {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);

    public RemovesAndTakes() {
      List.of("a", "x", "b", "y").forEach(text -> inbox.push(new Message(text)));
    }

    @Actor
    public void receiver(LL_Result r) {
      inbox.push(new Message("c"));
      r.r1 = Seen.list(inbox.take());
    }

    @Actor
    public void remover(LL_Result r) {
      r.r2 = Seen.list(inbox.removeIf(each -> "xy".contains(each.text)));
    }
  }
}

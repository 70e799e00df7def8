package dev.talma.internal.mailbox;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.talma.Overflow;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LLLL_Result;
import org.openjdk.jcstress.infra.results.LLL_Result;
import org.openjdk.jcstress.infra.results.LL_Result;

/// Tests races for free places in a [BoundedInbox], for each overflow policy.
public final class BoundedInboxStress {
  private BoundedInboxStress() {}

  private static BoundedInbox<Message> ofOne(Overflow overflow) {
    return new BoundedInbox<>(1, overflow, evicted -> {});
  }

  private static void takeOne(Inbox<Message> inbox) {
    Message taken = inbox.take();
    if (taken != null) {
      inbox.releaseSlot(taken);
    }
  }

  /// Waits for a free place in the inbox, and then adds a message, as a sender does if the inbox is
  /// full.
  private static String pushWhenThereIsRoom(
      BoundedInbox<Message> inbox, Message message, Guard guard) {
    Inbox.Push push;
    do {
      try {
        inbox.awaitRoom(() -> guard.over);
      } catch (InterruptedException e) {
        throw new AssertionError("no other thread interrupts this one", e);
      }
      push = inbox.push(message);
    } while (push == Inbox.Push.REJECTED && !guard.over);
    guard.done = true;
    return guard.over ? "stuck" : push.toString();
  }

  /// Wakes a sender that the inbox has failed to wake, so that the test fails instead of waiting
  /// for ever. The test allows the inbox 4 s to wake the sender. After the first failure, it allows
  /// only 1 ms.
  private static final class Guard {
    private static volatile long patience = TimeUnit.SECONDS.toNanos(4);

    private volatile boolean done;
    private volatile boolean over;

    void watch(BoundedInbox<Message> inbox, Runnable meanwhile) {
      long begin = System.nanoTime();
      while (!done) {
        if (System.nanoTime() - begin > patience) {
          patience = TimeUnit.MILLISECONDS.toNanos(1);
          over = true;
          inbox.recheckWaiters();
          return;
        }
        meanwhile.run();
        Thread.onSpinWait();
      }
    }
  }

  @JCStressTest
  @State
  @Description("Two messages arrive at an inbox with room for one, which rejects messages.")
  @Outcome(
      id = {"ACCEPTED, REJECTED, a", "REJECTED, ACCEPTED, b"},
      expect = ACCEPTABLE,
      desc =
          "The first message is in the inbox, and the sender of the second one knows that it was"
              + " rejected.")
  @Outcome(
      id = "ACCEPTED, ACCEPTED, .*",
      expect = FORBIDDEN,
      desc = "The inbox holds more messages than its capacity.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "The inbox had room and refused a message, or a message was lost.")
  public static class TwoPushesWhereOneIsRejected {
    private final Inbox<Message> inbox = ofOne(Overflow.REJECT);
    private final Message a = new Message("a");
    private final Message b = new Message("b");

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
      r.r3 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description("Two messages arrive at an inbox with room for one, which drops the newest message.")
  @Outcome(
      id = {"ACCEPTED, DROPPED, a", "DROPPED, ACCEPTED, b"},
      expect = ACCEPTABLE,
      desc = "The first message is in the inbox, and the second one was dropped.")
  @Outcome(
      id = "ACCEPTED, ACCEPTED, .*",
      expect = FORBIDDEN,
      desc = "The inbox holds more messages than its capacity.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "The inbox had room and refused a message, or a message was lost.")
  public static class TwoPushesWhereTheNewestIsDropped {
    private final Inbox<Message> inbox = ofOne(Overflow.DROP_NEWEST);
    private final Message a = new Message("a");
    private final Message b = new Message("b");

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
      r.r3 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description("Two messages arrive at an inbox with room for one, which drops the oldest message.")
  @Outcome(
      id = {"ACCEPTED, ACCEPTED, \\[a\\], b", "ACCEPTED, ACCEPTED, \\[b\\], a"},
      expect = ACCEPTABLE,
      desc = "Both messages got in, and the first one was dropped to make room.")
  @Outcome(
      id = "ACCEPTED, ACCEPTED, \\[\\], .*",
      expect = FORBIDDEN,
      desc =
          "The inbox holds more messages than its capacity, or a message disappeared without a dead"
              + " letter.")
  @Outcome(expect = FORBIDDEN, desc = "A message was lost, or dropped twice.")
  public static class TwoPushesWhereTheOldestIsDropped {
    private final ConcurrentLinkedQueue<Object> evicted = new ConcurrentLinkedQueue<>();
    private final Inbox<Message> inbox =
        new BoundedInbox<>(1, Overflow.DROP_OLDEST, out -> evicted.add(out.text));
    private final Message a = new Message("a");
    private final Message b = new Message("b");

    @Actor
    public void one(LLLL_Result r) {
      r.r1 = inbox.push(a);
    }

    @Actor
    public void other(LLLL_Result r) {
      r.r2 = inbox.push(b);
    }

    @Arbiter
    public void rest(LLLL_Result r) {
      r.r3 = evicted.toString();
      r.r4 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description(
      "The receiver takes the only message, while a new message arrives and drops the oldest one.")
  @Outcome(
      id = {"ACCEPTED, a, \\[\\], b", "ACCEPTED, b, \\[a\\], -"},
      expect = ACCEPTABLE,
      desc = "The old message was taken or dropped, and the new one is in the inbox or was taken.")
  @Outcome(
      id = "DROPPED, a, \\[\\], -",
      expect = ACCEPTABLE,
      desc =
          "The receiver had the old message, but its room was not free yet, so the new message was"
              + " dropped.")
  @Outcome(
      id = "ACCEPTED, a, \\[a\\], .*",
      expect = FORBIDDEN,
      desc = "The old message was both taken and dropped.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "A message was lost, or the inbox holds more messages than its capacity.")
  public static class PushAndTakeOfTheOldest {
    private final ConcurrentLinkedQueue<Object> evicted = new ConcurrentLinkedQueue<>();
    private final Inbox<Message> inbox =
        new BoundedInbox<>(1, Overflow.DROP_OLDEST, out -> evicted.add(out.text));
    private final Message b = new Message("b");

    public PushAndTakeOfTheOldest() {
      inbox.push(new Message("a"));
    }

    @Actor
    public void sender(LLLL_Result r) {
      r.r1 = inbox.push(b);
    }

    @Actor
    public void receiver(LLLL_Result r) {
      Message taken = inbox.take();
      r.r2 = Seen.list(taken);
      if (taken != null) {
        inbox.releaseSlot(taken);
      }
    }

    @Arbiter
    public void rest(LLLL_Result r) {
      r.r3 = evicted.toString();
      r.r4 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description(
      "A sender sends a message while the receiver takes the only waiting one. Then one more"
          + " message arrives.")
  @Outcome(
      id = "ACCEPTED, REJECTED, b",
      expect = ACCEPTABLE,
      desc = "The message got the free room, and the inbox is full again.")
  @Outcome(
      id = "REJECTED, ACCEPTED, late",
      expect = ACCEPTABLE,
      desc = "The message arrived too early, and the room is still free.")
  @Outcome(
      id = "ACCEPTED, ACCEPTED, .*",
      expect = FORBIDDEN,
      desc = "The inbox holds more messages than its capacity.")
  @Outcome(id = "REJECTED, REJECTED, .*", expect = FORBIDDEN, desc = "Room was lost.")
  @Outcome(expect = FORBIDDEN, desc = "A message was lost.")
  public static class PushAndLeave {
    private final Inbox<Message> inbox = ofOne(Overflow.REJECT);
    private final Message b = new Message("b");
    private final Message late = new Message("late");

    public PushAndLeave() {
      inbox.push(new Message("a"));
    }

    @Actor
    public void sender(LLL_Result r) {
      r.r1 = inbox.push(b);
    }

    @Actor
    public void receiver() {
      takeOne(inbox);
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r2 = inbox.push(late);
      r.r3 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description("A sender waits for room while the only message leaves.")
  @Outcome(
      id = "ACCEPTED, b",
      expect = ACCEPTABLE,
      desc = "The waiting sender was woken, and its message got in.")
  @Outcome(id = "stuck, .*", expect = FORBIDDEN, desc = "The waiting thread was not woken.")
  @Outcome(expect = FORBIDDEN, desc = "The sender got in without room, or its message was lost.")
  public static class AwaitRoomAndLeave {
    private final BoundedInbox<Message> inbox = ofOne(Overflow.BLOCK);
    private final Guard guard = new Guard();
    private final Message b = new Message("b");

    public AwaitRoomAndLeave() {
      inbox.push(new Message("a"));
    }

    @Actor
    public void sender(LL_Result r) {
      r.r1 = pushWhenThereIsRoom(inbox, b, guard);
    }

    @Actor
    public void receiver() {
      takeOne(inbox);
      guard.watch(inbox, () -> {});
    }

    @Arbiter
    public void rest(LL_Result r) {
      r.r2 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description("A sender waits for room, while another sender may take that room first.")
  @Outcome(
      id = {"ACCEPTED, ACCEPTED, -", "ACCEPTED, REJECTED, -"},
      expect = ACCEPTABLE,
      desc = "The message got in after a wait.")
  @Outcome(
      id = {"ACCEPTED, ACCEPTED, b", "ACCEPTED, REJECTED, b"},
      expect = ACCEPTABLE,
      desc = "The message got in after a wait, and is in the inbox.")
  @Outcome(id = "stuck, .*", expect = FORBIDDEN, desc = "The waiting thread was not woken.")
  @Outcome(expect = FORBIDDEN, desc = "The sender got in without room, or its message was lost.")
  public static class AwaitRoomThatIsContested {
    private final BoundedInbox<Message> inbox = ofOne(Overflow.BLOCK);
    private final Guard guard = new Guard();
    private final Message b = new Message("b");
    private final Message c = new Message("c");

    public AwaitRoomThatIsContested() {
      inbox.push(new Message("a"));
    }

    @Actor
    public void sender(LLL_Result r) {
      r.r1 = pushWhenThereIsRoom(inbox, b, guard);
    }

    @Actor
    public void receiver(LLL_Result r) {
      takeOne(inbox);
      r.r2 = inbox.push(c);
      guard.watch(inbox, () -> takeOne(inbox));
    }

    @Arbiter
    public void rest(LLL_Result r) {
      r.r3 = Seen.list(inbox.takeAll());
    }
  }

  @JCStressTest
  @State
  @Description("A sender waits for room while the inbox is closed.")
  @Outcome(
      id = "CLOSED, a",
      expect = ACCEPTABLE,
      desc = "The waiting sender was woken, and knows that the inbox is closed.")
  @Outcome(id = "stuck, .*", expect = FORBIDDEN, desc = "The waiting thread was not woken.")
  @Outcome(expect = FORBIDDEN, desc = "A closed inbox accepted a message, or a message was lost.")
  public static class AwaitRoomAndClose {
    private final BoundedInbox<Message> inbox = ofOne(Overflow.BLOCK);
    private final Guard guard = new Guard();
    private final Message b = new Message("b");

    public AwaitRoomAndClose() {
      inbox.push(new Message("a"));
    }

    @Actor
    public void sender(LL_Result r) {
      r.r1 = pushWhenThereIsRoom(inbox, b, guard);
    }

    @Actor
    public void closer(LL_Result r) {
      r.r2 = Seen.list(inbox.close());
      guard.watch(inbox, () -> {});
    }
  }
}

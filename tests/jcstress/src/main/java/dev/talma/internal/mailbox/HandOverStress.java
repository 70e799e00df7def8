package dev.talma.internal.mailbox;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.I_Result;
import org.openjdk.jcstress.infra.results.LI_Result;

/// Tests that the [UnboundedInbox] makes writes to fields visible to other threads. The receiver
/// must see what the sender has written before it sent the message. If another thread becomes the
/// receiver, it must see what the former receiver has written. The fields in these tests are not
/// volatile, so only the inbox can make the writes visible.
public final class HandOverStress {
  private HandOverStress() {}

  @JCStressTest
  @State
  @Description("A sender writes to plain fields and sends; the receiver takes and reads them.")
  @Outcome(id = "-1, -1", expect = ACCEPTABLE, desc = "No message had arrived yet.")
  @Outcome(id = "1, 2", expect = ACCEPTABLE, desc = "The receiver sees the writes before the send.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "The receiver has the message, but does not see the writes before the send.")
  public static class SenderToReceiver {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");
    private int x;
    private int y;

    @Actor
    public void sender() {
      x = 1;
      y = 2;
      inbox.push(a);
    }

    @Actor
    public void receiver(II_Result r) {
      boolean there = inbox.take() != null;
      r.r1 = there ? x : -1;
      r.r2 = there ? y : -1;
    }
  }

  @JCStressTest
  @State
  @Description(
      "A receiver writes to its plain state and falls asleep; the sender that wakes it reads.")
  @Outcome(
      id = "slept, 1",
      expect = ACCEPTABLE,
      desc = "The next thread that acts as the receiver sees the writes of the former one.")
  @Outcome(
      id = "stayed, -1",
      expect = ACCEPTABLE,
      desc = "The first thread continues to act as the receiver.")
  @Outcome(
      id = "slept, 0",
      expect = FORBIDDEN,
      desc = "The next thread that acts as the receiver does not see the writes of the former one.")
  @Outcome(expect = FORBIDDEN, desc = "No thread acts as the next receiver, or two threads do.")
  public static class ReceiverToNext {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a = new Message("a");
    private int state;

    @Actor
    public void first(LI_Result r) {
      state = 1;
      r.r1 = inbox.sleep() ? "slept" : "stayed";
    }

    @Actor
    public void sender(LI_Result r) {
      r.r2 = inbox.push(a) == Inbox.Push.WAKE ? state : -1;
    }
  }

  /// The receiver takes all messages, and then falls asleep.
  @JCStressTest
  @State
  @Description(
      "Two threads send two messages each. The thread that wakes the receiver acts as the receiver, and counts the messages.")
  @Outcome(id = "4", expect = ACCEPTABLE, desc = "Each message was counted once.")
  @Outcome(
      id = {"0", "1", "2", "3"},
      expect = FORBIDDEN,
      desc =
          "A message waits for ever, two counted at the same time, or one did not see the other's"
              + " count.")
  @Outcome(expect = FORBIDDEN, desc = "A message was delivered twice.")
  public static class TurnsOfTwo {
    private final Inbox<Message> inbox = new UnboundedInbox<>(false);
    private final Message a1 = new Message("a1");
    private final Message a2 = new Message("a2");
    private final Message b1 = new Message("b1");
    private final Message b2 = new Message("b2");
    private int count;

    public TurnsOfTwo() {
      inbox.sleep();
    }

    private void send(Message message) {
      if (inbox.push(message) == Inbox.Push.WAKE) {
        do {
          for (Message e = inbox.take(); e != null; e = e.next) {
            count++;
          }
        } while (!inbox.sleep());
      }
    }

    @Actor
    public void one() {
      send(a1);
      send(a2);
    }

    @Actor
    public void other() {
      send(b1);
      send(b2);
    }

    @Arbiter
    public void rest(I_Result r) {
      r.r1 = count;
    }
  }
}

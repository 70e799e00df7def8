package dev.talma.cluster.internal.transport;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.talma.cluster.internal.transport.NetworkSettings.Room;
import dev.talma.cluster.internal.transport.Session.Frame;
import dev.talma.cluster.internal.transport.Session.Offer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LL_Result;
import org.openjdk.jcstress.infra.results.L_Result;

/// Tests races on the [SendQueue], the queue of frames that wait to be sent.
public final class SendQueueStress {
  private SendQueueStress() {}

  /// A frame with a name of one character.
  private record Named(char name) implements Frame {
    @Override
    public byte[] bytes() {
      return new byte[] {1};
    }

    @Override
    public void lost() {}
  }

  private static Frame frame(char name) {
    return new Named(name);
  }

  /// Takes all waiting frames out of the outbox, so that it has room for new frames.
  private static String taken(SendQueue box) {
    StringBuilder names = new StringBuilder();
    for (Frame frame = box.next(); frame != null; frame = box.next()) {
      boolean _ = box.release(1, frame.bytes().length);
      names.append(((Named) frame).name);
    }
    return names.toString();
  }

  /// The event loop is also the second sender, so this test needs only two cores.
  @JCStressTest
  @State
  @Description("A sender adds two frames, while the event loop adds two frames and takes frames.")
  @Outcome(
      id = "(?=.*a.*b)(?=.*x.*y)\\w{4}, 0",
      expect = ACCEPTABLE,
      desc =
          "Each frame was sent once, the frames of one sender are in order, and the room is free again.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "A frame was lost, was sent twice or out of order, or still takes up room.")
  public static class PutsAndTakes {
    private final SendQueue box = new SendQueue(new Room(100, 100));
    private String taken = "";

    @Actor
    public void sender() {
      Offer _ = box.put(frame('a'));
      Offer _ = box.put(frame('b'));
    }

    @Actor
    public void loop() {
      Offer _ = box.put(frame('x'));
      taken = taken(box);
      Offer _ = box.put(frame('y'));
      taken += taken(box);
    }

    @Arbiter
    public void rest(LL_Result r) {
      r.r1 = taken + taken(box);
      r.r2 = box.frames();
    }
  }

  /// The sender of a refused frame waits until the event loop says that there is room.
  @JCStressTest
  @State
  @Description("A sender adds a frame to a full outbox, while the event loop makes room.")
  @Outcome(id = "ACCEPTED, (true|false)", expect = ACCEPTABLE, desc = "There was room in time.")
  @Outcome(id = "FULL, true", expect = ACCEPTABLE, desc = "The sender hears that there is room.")
  @Outcome(expect = FORBIDDEN, desc = "The sender waits for ever.")
  public static class RefusedIsTold {
    private final SendQueue box = new SendQueue(new Room(1, 100));

    /// Fills the outbox.
    public RefusedIsTold() {
      Offer _ = box.put(frame('a'));
    }

    @Actor
    public void sender(LL_Result r) {
      r.r1 = box.put(frame('b'));
    }

    @Actor
    public void loop(LL_Result r) {
      r.r2 = box.release(1, 1);
    }
  }

  @JCStressTest
  @State
  @Description("A sender adds two frames while the event loop closes the outbox.")
  @Outcome(id = "ab", expect = ACCEPTABLE, desc = "Both frames got in, and the close returns them.")
  @Outcome(
      id = "aB",
      expect = ACCEPTABLE,
      desc = "The first frame got in, the second one was refused.")
  @Outcome(id = "AB", expect = ACCEPTABLE, desc = "Both frames were refused.")
  @Outcome(expect = FORBIDDEN, desc = "A frame was neither sent nor reported as lost, or both.")
  public static class PutOrClose {
    private final SendQueue box = new SendQueue(new Room(100, 100));
    private String refused = "";
    private String given = "";

    @Actor
    public void sender() {
      for (char name : new char[] {'a', 'b'}) {
        if (box.put(frame(name)) == Offer.CLOSED) {
          refused += Character.toUpperCase(name);
        }
      }
    }

    @Actor
    public void loop() {
      box.close();
      given = taken(box);
    }

    @Arbiter
    public void all(L_Result r) {
      r.r1 = given + refused;
    }
  }

  @JCStressTest
  @State
  @Description("Two senders add one frame each to an outbox with room for one.")
  @Outcome(
      id = "(ACCEPTED, FULL|FULL, ACCEPTED)",
      expect = ACCEPTABLE,
      desc = "One frame got in, and the other one found no room.")
  @Outcome(expect = FORBIDDEN, desc = "The outbox accepted both frames, or none.")
  public static class RoomForOne {
    private final SendQueue box = new SendQueue(new Room(1, 100));

    @Actor
    public void one(LL_Result r) {
      r.r1 = box.put(frame('a'));
    }

    @Actor
    public void two(LL_Result r) {
      r.r2 = box.put(frame('b'));
    }
  }
}

package dev.talma.internal.durable;

import dev.talma.durable.ActorId;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A message in a mailbox that may come again: a stored message, a due reminder, or a request with
/// an id.
///
/// *Threading*: only the actor that has the work in its mailbox, unless a comment says otherwise.
public abstract sealed class Work {
  /// Whether a failure of Talma itself has hit this attempt.
  private boolean isDisturbed;

  private int asks;

  /// Whether a step of this attempt has stored effects, and so has marked the work as begun.
  boolean isBegun;

  /// Whether a step has completed the work, or its attempt has failed.
  boolean isFinished;

  private Work() {}

  /// {@return a text that is the same if the work comes again}
  abstract String id();

  /// Whether the actor may have handled this work before.
  abstract boolean isRepeated();

  /// Called if Talma itself has failed a call of the handler. If the handler then throws an
  /// exception, the attempt does not count.
  public final void disturb() {
    isDisturbed = true;
  }

  /// See [#disturb()].
  public final boolean isDisturbed() {
    return isDisturbed;
  }

  /// Called before the handler gets the work: for the first time, or after it was on hold.
  final void begin() {
    asks = 0;
    isDisturbed = false;
  }

  /// {@return the id for the next ask that an actor makes while it handles this work} If the work
  /// comes again, its asks get the same ids, as long as their order is the same.
  public final AskId nextAsk(ActorId asker) {
    String sender = asker.toString();
    // the length shows where `sender` ends, because `sender` and the id may contain slashes
    String unique = sender.length() + "/" + sender + "/" + id() + "/" + asks++;
    return new AskId(hash(unique), isRepeated());
  }

  static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /// The id of an ask.
  ///
  /// @param text the id
  /// @param isRepeated whether the asked actor may know the id
  public record AskId(String text, boolean isRepeated) {}

  /// A stored message. Its sender gets one answer:
  ///
  /// | answer | meaning |
  /// |---|---|
  /// | `Done` | the effects are stored |
  /// | `Failed` | the program has thrown an exception |
  /// | `HandledBefore` | the message is partly done; the target's text says what has happened |
  /// | any other failure | the message has had no effect, through no fault of its own |
  public static final class Message extends Work {
    private final Courier.Header header;
    private final String id;
    private final PendingReply sender;
    private volatile boolean isOver;

    /// Whether an actor has admitted this copy. The next actor of the name may get the same copy.
    boolean wasAdmitted;

    /// Whether the store has, or is about to get, an entry for the id.
    boolean isRecorded;

    /// @param sender gets the answer
    public Message(Courier.Header header, PendingReply sender) {
      this.header = header;
      this.id = header.id().toString();
      this.sender = sender;
    }

    Courier.Header header() {
      return header;
    }

    @Override
    String id() {
      return id;
    }

    @Override
    public boolean isRepeated() {
      return header.repeated() || wasAdmitted;
    }

    /// Whether the answer is decided.
    boolean isOver() {
      return isOver;
    }

    /// {@return an output that gives the answer} Later answers are ignored.
    Output decide(Object answer) {
      isOver = true;
      return new Answer(sender, answer);
    }

    /// Tells the sender that the receiver cannot handle a message of this kind.
    public void reject(RuntimeException why) {
      decide(new AskFailure.Failed(why)).release();
    }

    /// Tells the sender that the message has had no effect. Any thread may call this.
    ///
    /// @param why the reason, in words
    public void giveBack(Object receiver, String why) {
      if (!isOver) {
        decide(new AskFailure.NotSent(receiver, why)).release();
      }
    }
  }

  /// The answer to a stored message or a repeated request.
  record Answer(PendingReply to, Object value) implements Output {
    @Override
    public void release() {
      to.answer(value);
    }

    @Override
    public void discard(AskFailure failure) {
      to.fail(failure);
    }
  }

  /// A request with an id.
  public static final class Request extends Work {
    private final String id;
    private final boolean isRepeated;
    final boolean isNested;
    final dev.talma.Request<?, ?> request;
    final PendingReply asker;

    /// Whether an actor has admitted this copy. The next actor of the name may get the same copy.
    boolean wasAdmitted;

    /// Whether the actor has passed the request on to another actor.
    boolean isForwarded;

    /// Null unless the request goes on to exactly one named actor.
    public @Nullable Forward forward;

    /// Whether the target of `forward` has certainly not taken the request.
    boolean isReturned;

    /// Whether the request needs no reply from this actor any more.
    volatile boolean isClosed;

    /// @param isNested whether Talma has made the id, for an ask of a durable actor
    public Request(
        AskId id, boolean isNested, dev.talma.Request<?, ?> request, PendingReply asker) {
      this.id = id.text();
      this.isRepeated = id.isRepeated();
      this.isNested = isNested;
      this.request = request;
      this.asker = asker;
    }

    @Override
    String id() {
      return id;
    }

    /// {@return the id in the store} The ids of messages begin with a type and a colon.
    String key() {
      return "ask/" + id;
    }

    @Override
    public boolean isRepeated() {
      return isRepeated || wasAdmitted;
    }

    /// Whether a reply would still be stored, even if the first asker has stopped waiting. Any
    /// thread may call this.
    public boolean wantsReply() {
      return !isClosed;
    }
  }

  /// The message of a due reminder.
  public static final class Reminder extends Work {
    final ReminderEntry entry;

    Reminder(ReminderEntry entry) {
      this.entry = entry;
    }

    public Object message() {
      return entry.message();
    }

    public Instant due() {
      return entry.timer().due();
    }

    @Override
    String id() {
      return entry.occurrence();
    }

    @Override
    boolean isRepeated() {
      return true;
    }
  }
}

package dev.talma.remote;

import dev.talma.AskDeadlockException;
import dev.talma.AskException;
import dev.talma.AskInterruptedException;
import dev.talma.AskTimeoutException;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.NoProcessException;
import dev.talma.NodeLostException;
import dev.talma.NotAnsweredException;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.TalmaException;
import dev.talma.TargetStoppedException;
import dev.talma.durable.ReusedIdException;
import dev.talma.internal.work.FinalRefusal;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The reason why an ask has no reply. The asker's thread converts this reason to an exception, so
/// that the exception has the stack trace of the asker.
public sealed interface AskFailure {

  /// The timeout of the ask is over.
  record TimedOut() implements AskFailure {}

  /// The asking thread was interrupted.
  record Interrupted() implements AskFailure {}

  /// The asker does not wait any more, because it has cancelled the future of the ask, or has
  /// restarted or ended.
  record Cancelled() implements AskFailure {}

  /// The target waits for the asker, so none of them can reply.
  ///
  /// @param actors the actors that wait for each other, as texts. Each actor has asked the next
  ///   one; the first and the last actor are the same
  record Deadlock(List<String> actors) implements AskFailure {
    /// Copies the list.
    public Deadlock {
      actors = List.copyOf(actors);
    }
  }

  /// The target had ended before it got the request.
  ///
  /// @param target the target or a reference to it, for the text of the exception
  /// @param reason why the target had ended
  record NoProcess(Object target, ExitReason reason) implements AskFailure {}

  /// The target stopped or crashed before it replied.
  ///
  /// @param target the target or a reference to it, for the text of the exception
  /// @param reason why the target ended
  record Stopped(Object target, ExitReason reason) implements AskFailure {}

  /// The target has handled the request without a reply.
  ///
  /// @param target the actor, for the text of the exception
  record NotAnswered(Object target) implements AskFailure {}

  /// The target has already handled a request with this id, but the reply is not known: the target
  /// has not replied yet, or the reply was lost when the process crashed.
  ///
  /// @param target the actor, for the text of the exception
  record HandledBefore(Object target) implements AskFailure {}

  /// The behaviour of the target does not understand this system request.
  ///
  /// @param target the actor, for the text of the exception
  record NotUnderstood(Object target) implements AskFailure {}

  /// The target has called `ReplyTo.fail`, or the request could not be delivered because of an
  /// exception.
  ///
  /// @param cause the cause of the failure
  record Failed(Throwable cause) implements AskFailure {
    /// {@return the failure for an exception of another node whose class has not arrived with it} A
    /// permanent rejection of a stored message keeps its meaning, so that the sender does not retry.
    /// A [ReusedIdException] keeps its class.
    ///
    /// @param type the name of the exception's class on the other node
    /// @param standIn the exception that has arrived
    public static Failed ofOtherNode(String type, Throwable standIn) {
      if (type.equals(ReusedIdException.class.getName())) {
        return new Failed(
            new ReusedIdException(
                String.valueOf(standIn.getMessage()),
                Optional.empty(),
                Optional.ofNullable(standIn.getCause())));
      }
      return type.equals(FinalRefusal.class.getName())
              && standIn.getCause() instanceof RuntimeException reason
          ? new Failed(new FinalRefusal(reason))
          : new Failed(standIn);
    }
  }

  /// The target's mailbox was full, and the request was dropped.
  ///
  /// @param target the actor, for the text of the exception
  record Full(Object target) implements AskFailure {}

  /// The node of the target was lost after the request was sent. The target may have handled the
  /// request.
  ///
  /// @param target the reference, for the text of the exception
  /// @param why what is known about the loss
  record NodeLost(Object target, String why) implements AskFailure {}

  /// The request was not sent, because there is no connection to the node of the target.
  ///
  /// @param target the reference, for the text of the exception
  /// @param why the reason for the missing connection
  record NotSent(Object target, String why) implements AskFailure {}

  /// The request was not sent, or was refused on the way.
  ///
  /// @param why the exception for the asker. Its stack trace is replaced by the stack trace of the
  ///   asker
  record Refused(TalmaException why) implements AskFailure {}

  /// {@return the exception for the asker}
  ///
  /// @param request the request
  /// @param asked the asked actor, for the text
  /// @param timeout the timeout of the ask
  default AskException exception(Object request, String asked, Duration timeout) {
    String what = request.getClass().getName();
    return switch (this) {
      case TimedOut() ->
          new AskTimeoutException(
              asked
                  + " did not reply to "
                  + what
                  + " within "
                  + SafeToString.of(timeout)
                  + ". If the actor needs longer, ask with a longer timeout. If it waits for the"
                  + " asker at the same time, let one of them send instead of ask");
      case Interrupted() ->
          new AskInterruptedException(
              "The thread was interrupted while it waited for " + asked + " to reply to " + what);
      case Cancelled() -> new AskInterruptedException("The ask of " + what + " was cancelled");
      case Deadlock(List<String> actors) ->
          new AskDeadlockException(
              asked
                  + " cannot reply to "
                  + what
                  + ", because these actors wait for each other: "
                  + String.join(" has asked ", actors)
                  + ". The request is not handled. Let one of the actors use ctx.ask, which does not"
                  + " block, or send instead of ask");
      case NoProcess(Object target, ExitReason reason) ->
          new NoProcessException(
              target
                  + " had ended before "
                  + what
                  + " was sent; the request was not handled. Why it ended: "
                  + SafeToString.why(reason),
              reason);
      case Stopped(Object target, ExitReason reason) ->
          new TargetStoppedException(
              target
                  + (reason instanceof ExitReason.Crashed ? " crashed" : " stopped")
                  + " before it replied to "
                  + what
                  + ": "
                  + SafeToString.why(reason),
              reason);
      case NotAnswered(Object target) ->
          new NotAnsweredException(
              target
                  + " handled "
                  + what
                  + " and did not reply. It has to call "
                  + (request instanceof Request
                      ? "ctx.reply, or ctx.deferReply"
                      : "ctx.replySystem, or ctx.deferSystemReply")
                  + " to reply later, before it goes on to the next message");
      case HandledBefore(Object target) ->
          new NotAnsweredException(
              target
                  + " has handled "
                  + what
                  + " with this id before, and its reply is not known: the actor has not replied yet,"
                  + " has failed or forwarded the request, or crashed before it replied. The request was not handled again");
      case NotUnderstood(Object target) -> {
        var cause =
            new UnsupportedOperationException(
                target + " is not built on a behaviour that understands " + what);
        yield new RequestFailedException(cause.getMessage() + "; it was not handled", cause);
      }
      case Failed(Throwable cause) ->
          new RequestFailedException(
              asked + " failed to reply to " + what + ": " + SafeToString.of(cause), cause);
      case Full(Object target) ->
          new MailboxFullException(
              "The mailbox of " + target + " is full; " + what + " was dropped and is not handled");
      case NodeLost(Object target, String why) ->
          new NodeLostException(
              "The node of "
                  + target
                  + " was lost before "
                  + what
                  + " had a reply: "
                  + why
                  + ". Whether the request was handled is not known");
      case NotSent(Object target, String why) ->
          new NodeLostException(
              what
                  + " did not reach the node of "
                  + target
                  + ": "
                  + why
                  + ". The request was not sent there");
      case Refused(TalmaException why) -> {
        AskException failure = AskException.of(why);
        failure.setStackTrace(new Throwable().getStackTrace());
        yield failure;
      }
    };
  }
}

package dev.talma.workflow;

import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a [Keeper] that ends its workflow, tells callers and other actors of the end, and
/// deletes the workflow after its retention.
///
/// *Threading*: the keeper.
final class Ending {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final String TELL = "tell";
  private static final String EXPIRE = "expire";
  private static final String DEADLINE = "deadline";
  private static final Duration TELL_AGAIN = Duration.ofMinutes(1);

  private final Context<Command> ctx;
  private final WorkflowState state;
  private final WorkflowHandle<?, ?> self;
  private final List<ReplyTo<End>> askers = new ArrayList<>(1);

  Ending(Context<Command> ctx, WorkflowState state) {
    this.ctx = ctx;
    this.state = state;
    this.self = state.self;
  }

  private Progress progress() {
    return state.progress();
  }

  /// Called at the start, the restart or the fork.
  void begin() {
    ctx.cancelReminder(EXPIRE);
    self.type().deadline().ifPresent(time -> ctx.remind(DEADLINE, time, new Command.Overdue()));
  }

  void await(Command.AwaitEnd request) {
    if (progress().isOpen()) {
      askers.removeIf(asker -> !asker.isOpen());
      askers.add(ctx.deferReply(request));
    } else {
      ctx.reply(request, progress().end());
    }
  }

  /// Asks a workflow that this one has started for its end. It may be deleted before it is awaited.
  /// Or cancels that workflow.
  ///
  /// @param entry the last entry of the journal
  void tellChild(Entry entry) {
    if (entry.call().kind() == Call.Kind.CANCEL && !Branch.isLabel(entry.call().name())) {
      self.actorOf(entry.call().name()).send(new Command.Cancel());
    } else if (entry.isStart()) {
      Call start = entry.call();
      String key =
          Recipient.Parent.keyOfStart(progress().id(), start, state.notebook.starts(start));
      self.actorOf(start.name()).send(new Command.Watch(new Recipient.Parent(self.id(), key)));
    }
  }

  void finish(End reached) {
    End end = explained(reached);
    state.save(progress().ended(end));
    Extras extras = state.extras();
    extras.permit().ifPresent(permit -> permit.release(self));
    state.save(Extras.NONE.withPublished(extras.published()).withLineage(extras.lineage()));
    ctx.cancelReminder(DEADLINE);
    ctx.remind(EXPIRE, self.type().retention(), new Command.Expire());
    if (extras.lineage().fork().isEmpty()) {
      Inbox.unread(state.notebook.entries()).forEach(self::discard);
    }
    askers.forEach(asker -> asker.reply(end));
    askers.clear();
    tellRecipients();
    state.count(end.status().phase().name().toLowerCase(Locale.ROOT), "none");
  }

  /// {@return the end, with the reason why a cancelled workflow is done}
  private End explained(End end) {
    if (end.status().phase() == Phase.CANCELLED
        && state.notebook.note(Encoded.OVERDUE).isPresent()) {
      return End.without(Phase.CANCELLED, "Its deadline has passed. " + end.status().detail());
    }
    if (end.status().phase() != Phase.DONE || !progress().isCancelled()) {
      return end;
    }
    String why =
        Cancellation.of(Phase.DONE, state.notebook.entries()) == Cancellation.SWALLOWED
            ? "the function has caught its cancellation"
            : "the cancellation came too late";
    return new End(WorkflowStatus.of(Phase.DONE, why), end.result());
  }

  void addRecipient(Recipient recipient) {
    List<Recipient> known = progress().recipients();
    if (state.phase() == Phase.NOT_STARTED) {
      self.tell(recipient, progress().end());
    } else if (!known.contains(recipient)) {
      state.save(progress().with(Stream.concat(known.stream(), Stream.of(recipient)).toList()));
      tellRecipients();
    }
  }

  void tellRecipients() {
    if (progress().recipients().isEmpty()) {
      return;
    }
    List<Recipient> left = new ArrayList<>();
    for (Recipient recipient : progress().recipients()) {
      if (progress().isOpen() && !(wantsPivot(recipient) && state.isPastPivot())) {
        left.add(recipient);
        continue;
      }
      try {
        self.tell(recipient, progress().end());
      } catch (RuntimeException refused) {
        LOG.error(
            "The outcome of the workflow {} cannot be sent to {}, and is tried again each minute",
            self,
            PlainText.of(recipient.actor().toString()),
            refused);
        left.add(recipient);
        ctx.remind(TELL, TELL_AGAIN, new Command.TellAgain());
      }
    }
    state.save(progress().with(List.copyOf(left)));
  }

  private static boolean wantsPivot(Recipient recipient) {
    return recipient instanceof Recipient.Parent parent && Recipient.Parent.isOfPivot(parent.key());
  }

  /// Answers a parent: see [Children].
  Command.Standing standing(Optional<Recipient.Parent> parent) {
    boolean isPastPivot = state.phase() != Phase.ABANDONED && state.isPastPivot();
    if (!progress().isOpen() || isPastPivot) {
      return new Command.Standing(progress().isOpen(), isPastPivot, List.of());
    }
    parent.ifPresent(this::addRecipient);
    return new Command.Standing(true, false, parent.isPresent() ? List.of() : state.openChildren());
  }

  void expire() {
    if (progress().recipients().isEmpty()) {
      state.delete();
    } else {
      ctx.remind(EXPIRE, Duration.ofDays(1), new Command.Expire());
    }
  }
}

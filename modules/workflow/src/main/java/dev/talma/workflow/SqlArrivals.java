package dev.talma.workflow;

import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.durable.Journal;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueType;
import dev.talma.spi.BehaviourContext;
import dev.talma.spi.PlainText;
import java.util.List;
import java.util.Optional;

/// Stands before a keeper, and parks the starts and messages from SQL that it cannot take. Their
/// transaction has ended, so no caller would hear a refusal. The keeper does not crash, so a running
/// step goes on.
///
/// SQL uses the commands that all releases know, and puts a space before the JSON of their value.
///
/// *Threading*: the keeper.
record SqlArrivals(WorkflowType<?, ?> type, String name, Handler<Command> keeper)
    implements Handler<Command> {
  private static final int PAGE = 500;

  @Override
  public void init(Context<Command> ctx) throws Exception {
    keeper.init(ctx);
  }

  @Override
  public void terminate(ExitReason reason, Context<Command> ctx) throws Exception {
    keeper.terminate(reason, ctx);
  }

  @Override
  public void handle(Command command, Context<Command> ctx) throws Exception {
    Optional<RuntimeException> refusal = Optional.empty();
    switch (command) {
      case Command.Launch(Encoded input, _) when isFromSql(input) ->
          refusal = start(type.on(ctx.system(), name), input, ctx);
      case Command.Deliver deliver when isFromSql(deliver.message()) ->
          refusal = deliver(type.on(ctx.system(), name), deliver, ctx);
      default -> keeper.handle(command, ctx);
    }
    refusal.ifPresent(cause -> BehaviourContext.of(ctx).reject(cause));
  }

  private static boolean isFromSql(Encoded value) {
    return value.json().startsWith(" ");
  }

  private <I> Optional<RuntimeException> start(
      WorkflowHandle<I, ?> self, Encoded given, Context<Command> ctx) throws Exception {
    Encoded input;
    try {
      input = self.encodedInput(self.codecs().read(self.type().input(), given));
    } catch (UnreadableStateException | IllegalArgumentException unreadable) {
      return Optional.of(unreadable);
    }
    if (ctx.journal().size() == 0) {
      keeper.handle(new Command.Launch(input, Optional.empty()), ctx);
      return ctx.journal().size() > 0
          ? Optional.empty()
          : refused("The name of the workflow %s is reserved for a fork", self);
    }
    return self.isSameInput(Entry.of(ctx.journal().read(0, 1).getFirst()).value(), input)
        ? Optional.empty()
        : refused("The workflow %s was started with another input. Use another name", self);
  }

  private Optional<RuntimeException> deliver(
      WorkflowHandle<?, ?> self, Command.Deliver deliver, Context<Command> ctx) throws Exception {
    Optional<Class<?>> declared = type.messageClass(deliver.messageClass());
    if (declared.isEmpty()) {
      return refused(
          "The workflow %s receives no %s. Name the class in withMessages",
          self, deliver.messageClass());
    }
    try {
      Object _ = self.codecs().read(ValueType.of(declared.get()), deliver.message());
    } catch (UnreadableStateException | IllegalArgumentException unreadable) {
      return Optional.of(unreadable);
    }
    long before = ctx.journal().size();
    keeper.handle(deliver, ctx);
    Progress progress = ctx.saved(Progress.class).orElse(Progress.NONE);
    boolean isPassedOn = progress.extras().flatMap(it -> it.lineage().fork()).isPresent();
    if (isPassedOn
        || has(ctx.journal(), before, deliver.id())
        || has(ctx.journal(), 0, deliver.id())) {
      return Optional.empty();
    }
    return refused(
        "The message \"%s\" was not delivered. %s",
        deliver.id(),
        progress.isOpen()
            ? "The workflow " + self + " has closed its inbox, or its journal is full"
            : progress.end().explain(self));
  }

  /// Whether the journal has a message with an id, after the entry with a number.
  private static boolean has(Journal journal, long after, String id) {
    for (long read = after; read < journal.size(); read += PAGE) {
      List<JournalEntry> page = journal.read(read, PAGE);
      if (page.stream()
          .map(Entry::of)
          .anyMatch(it -> it.call().kind() == Call.Kind.MESSAGE && it.messageId().equals(id))) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("AnnotateFormatMethod") // this module does not have the annotation
  private static Optional<RuntimeException> refused(String format, Object... values) {
    return Optional.of(new IllegalStateException(PlainText.of(format.formatted(values))));
  }
}

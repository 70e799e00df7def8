package dev.talma.agent;

import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.spring.WorkflowRefs;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.workflow.Outcome;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One conversation: a durable actor that keeps the transcript, and runs one turn at a time.
sealed interface Session {
  Rows<Entry> ENTRIES = Rows.of("entries", Entry.class);

  /// A line of the transcript. The page shows the text, and the model gets the message.
  ///
  /// @param kind `user`, `assistant`, `tool`, `approval` or `end`
  /// @param id names the turn of a `user` entry, or the tool call of an `approval`
  record Entry(String kind, String id, String text, @Nullable ChatMessage message) {}

  record State(int entries, boolean hasOpenTurn) {}

  /// Starts a turn. The reply is false if another turn is open.
  record Say(UUID turn, String text) implements Session, Request<Session, Boolean> {}

  record Append(Entry entry) implements Session, Request<Session, Done> {}

  /// Asks for a page of entries. The first entry has the position 0.
  record Read(int from, int limit) implements Session, Request<Session, List<Entry>> {}

  record Ended(Outcome<Done> outcome) implements Session {}

  /// The end of the transcript: the number of entries, and the text that an attempt of a model call
  /// has written after them. It is never stored.
  record Draft(int entries, String attempt, String text) implements Session {}

  record Watch(ActorRef<Draft> to) implements Session, Subscribe<Session, Draft> {}

  static Actor<Session> actor(String name, WorkflowRefs<Turn.Input, Done> turns) {
    return (mailbox, ctx) -> {
      var draft = new Draft(state(ctx).entries(), "", "");
      var readers = Subscribers.of(ctx, Watch.class);
      for (Session message : mailbox) {
        State state = state(ctx);
        switch (message) {
          case Say say when state.hasOpenTurn() -> ctx.reply(say, false);
          case Say say -> {
            var input = new Turn.Input(name, state.entries());
            turns.start(ctx, name + "/" + say.turn(), input, Ended::new);
            var question = UserMessage.from(say.text());
            add(ctx, new Entry("user", say.turn().toString(), say.text(), question));
            ctx.reply(say, true);
          }
          case Append late when !state.hasOpenTurn() -> ctx.reply(late); // its step has timed out
          case Append append -> {
            add(ctx, append.entry());
            ctx.reply(append);
          }
          case Ended(var end) -> add(ctx, new Entry("end", "", end.status().toString(), null));
          case Read read -> {
            var page = ctx.rows(ENTRIES).after(key(read.from()), read.limit());
            ctx.reply(read, List.copyOf(page.values()));
          }
          case Draft late when late.entries() != state.entries() -> {} // its step has ended
          case Draft next -> {
            draft = next;
            readers.send(draft);
          }
          case Watch watch -> readers.add(watch, draft);
        }
        if (draft.entries() != state(ctx).entries()) {
          draft = new Draft(state(ctx).entries(), "", "");
          readers.send(draft);
        }
      }
    };
  }

  private static State state(Context<Session> ctx) {
    return ctx.saved(State.class).orElse(new State(0, false));
  }

  private static void add(Context<Session> ctx, Entry entry) {
    var next = new State(state(ctx).entries() + 1, !entry.kind().equals("end"));
    ctx.rows(ENTRIES).put(key(next.entries()), entry);
    ctx.save(next);
  }

  private static String key(int number) {
    return String.valueOf(10_000_000_000L + number); // keys are sorted as texts
  }
}

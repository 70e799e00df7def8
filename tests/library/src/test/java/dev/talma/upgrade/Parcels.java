package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cron.Cron;
import dev.talma.durable.Index;
import dev.talma.durable.Retries;
import dev.talma.store.Projection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Durable actors with events, projections, an index, a calendar reminder and parked work. The
/// stored data have the names of these records and of their fields, so do not rename them.
final class Parcels {
  static final String CREATE_TABLE = "create table seen (line text)";

  static final Index<State> PLACE = Index.of("place", State.class, state -> Set.of(state.place));

  private static final Cron NIGHTLY = Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin"));

  sealed interface Parcel {
    /// Changes the place, and emits a [Moved].
    record Move(String place) implements Parcel, Request<Parcel, Done> {}

    record Note(String text) implements Parcel {}

    /// Sends a [Note] to another parcel.
    record Tell(String text, ActorRef<Parcel> to) implements Parcel, Request<Parcel, Done> {}

    /// Sets a reminder with a [Note], which is due at once.
    record Remind(String text) implements Parcel, Request<Parcel, Done> {}

    /// Sets a calendar reminder with a [Count], for 2:30 in Berlin.
    record Plan() implements Parcel, Request<Parcel, Done> {}

    /// Adds a note with the date.
    record Count() implements Parcel {}

    record Read() implements Parcel, Request<Parcel, State> {}
  }

  record Moved(String place) {}

  record State(String place, List<String> notes) {
    State with(String note) {
      return new State(place, Stream.concat(notes.stream(), Stream.of(note)).toList());
    }
  }

  final ActorType<Parcel> type =
      ActorType.of(
              "parcel",
              Parcel.class,
              () -> Actor.stateful(() -> new State("nowhere", List.of()), this::handle))
          .withState(State.class)
          .durable()
          .withIndex(PLACE)
          .withEvents(Moved.class)
          .withRetries(new Retries(1, Backoff.standard()));

  /// Sends a note for each event to the parcel `log`.
  final Projection log =
      Projection.sending(
          "log",
          type,
          Moved.class,
          (event, ctx) ->
              ctx.system()
                  .actor(type, "log")
                  .send(new Parcel.Note(event.name() + " " + event.value().place)));

  /// Whether each [Parcel.Note] throws an exception, so that it is parked.
  volatile boolean refusesNotes;

  /// {@return a projection that adds a row for each event to the table `seen`}
  Projection seen(DataSource source) {
    return Projection.sql(
        "seen",
        type,
        Moved.class,
        source,
        (event, connection) -> {
          try (PreparedStatement insert =
              connection.prepareStatement("insert into seen values (?)")) {
            insert.setString(1, event.name() + " " + event.value().place);
            insert.executeUpdate();
          }
        });
  }

  private State handle(State state, Parcel message, Context<Parcel> ctx) {
    switch (message) {
      case Parcel.Move move -> {
        ctx.emit(new Moved(move.place));
        ctx.reply(move);
        return new State(move.place, state.notes);
      }
      case Parcel.Note(String text) when refusesNotes ->
          throw new IllegalStateException("refused " + text);
      case Parcel.Note(String text) -> {
        return state.with(text);
      }
      case Parcel.Tell tell -> {
        tell.to.send(new Parcel.Note(tell.text));
        ctx.reply(tell);
      }
      case Parcel.Remind remind -> {
        ctx.remind("note", Duration.ZERO, new Parcel.Note(remind.text));
        ctx.reply(remind);
      }
      case Parcel.Plan plan -> {
        ctx.remindOn("nightly", NIGHTLY, new Parcel.Count());
        ctx.reply(plan);
      }
      case Parcel.Count _ -> {
        return state.with("counted on " + ctx.now().atZone(ZoneId.of("UTC")).toLocalDate());
      }
      case Parcel.Read read -> ctx.reply(read, state);
    }
    return state;
  }
}

package dev.talma.actors.streams.generated;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TaskResult;
import dev.talma.streams.ActorStream;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Flow;

/// Reads in one style and at one pace. Each run of an actor has its own transcript.
final class Reader {
  static final String NAME = "only";
  static final TopicType<Event> TOPIC = TopicType.of("numbers", Event.class);

  /// How many events a slow reader takes in each step.
  private static final int RATION = 700;

  sealed interface Message {}

  /// @param run the run that has subscribed. The messages of a topic stay in the mailbox after it
  record Seen(int run, Event event) implements Message {}

  record Ended() implements Message {}

  record Ping() implements Message, Request<Message, Done> {}

  record Crash() implements Message {}

  final Plan.Reading reading;
  final ActorType<Message> type;
  final List<Transcript> transcripts = new CopyOnWriteArrayList<>();
  final Set<ActorRef<?>> followers = ConcurrentHashMap.newKeySet();

  private final Map<Plan.Origin, ActorType<Source>> sources;
  private final Gate pace = Gate.closed("reader", Duration.ofMinutes(1));

  Reader(String name, Plan.Reading reading, Map<Plan.Origin, ActorType<Source>> sources) {
    this.reading = reading;
    this.sources = sources;
    this.type = ActorType.of(name, Message.class, this::actor).withRole(reading.role());
    pace.open();
  }

  /// Lets the reader take what its pace allows in one step.
  void ration() {
    if (reading.pace() != Plan.Pace.QUICK) {
      pace.shut();
    }
    if (reading.pace() == Plan.Pace.SLOW) {
      pace.letPass(RATION);
    }
  }

  void hurry() {
    pace.open();
  }

  /// Subscribes a reader that is no actor.
  void start(ActorSystem front, ExecutorService threads) {
    Transcript transcript = newTranscript();
    ActorStream<Event> stream = stream(front, transcript);
    if (reading.style() == Plan.Style.FLOW) {
      stream.subscribe(new Subscriber(transcript));
      return;
    }
    threads.execute(() -> {
      try {
        stream.forEach(event -> take(event, transcript));
        transcript.complete();
      } catch (RuntimeException failure) {
        transcript.fail(failure);
      }
    });
  }

  private Transcript newTranscript() {
    var transcript = new Transcript(reading);
    transcripts.add(transcript);
    return transcript;
  }

  private ActorStream<Event> stream(ActorSystem system, Transcript transcript) {
    ActorStream<Event> all;
    if (reading.origin() == Plan.Origin.TOPIC) {
      transcript.subscribes();
      all = TOPIC.on(system, NAME).stream(new Event.First(0));
    } else {
      all =
          ActorStream.of(
              system,
              sources.get(reading.origin()),
              NAME,
              to -> {
                followers.add(to);
                transcript.subscribes();
                return new Source.Watch(to);
              });
    }
    ActorStream<Event> chosen =
        switch (reading.policy()) {
          case FAIL -> all;
          case MARK -> all.droppingOldest(Event.Gap::new);
          case LATEST -> all.latestOnly();
        };
    return chosen.withBuffer(reading.buffer());
  }

  private void take(Event event, Transcript transcript) {
    transcript.add(event);
    try {
      pace.pass();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Actor<Message> actor() {
    Actor<Message> handler = Actor.handler(Following::new);
    Actor<Message> loop = (mailbox, ctx) -> handler.run(mailbox, ctx);
    return (reading.style() == Plan.Style.LOOP ? loop : handler).supervised(Restart.always());
  }

  private final class Following implements Handler<Message> {
    private final Transcript transcript = newTranscript();
    private final int run = transcripts.indexOf(transcript);

    @Override
    public void init(Context<Message> ctx) {
      if (reading.hasStream()) {
        stream(ctx.system(), transcript).subscribe(ctx, event -> new Seen(run, event), this::ended);
      } else {
        Cancellable _ = TOPIC.on(ctx.system(), NAME).subscribe(ctx, event -> new Seen(run, event));
        transcript.add(new Event.First(0));
      }
    }

    private Ended ended(TaskResult<Done> how) {
      if (how instanceof TaskResult.Failure<Done> failure) {
        transcript.fail(failure.cause());
      } else {
        transcript.complete();
      }
      return new Ended();
    }

    @Override
    public void handle(Message message, Context<Message> ctx) {
      switch (message) {
        case Seen seen ->
            take(seen.event, reading.hasStream() ? transcript : transcripts.get(seen.run));
        case Ended _ -> {}
        case Ping ping -> ctx.reply(ping);
        case Crash _ -> throw new IllegalStateException("planned");
      }
    }
  }

  private final class Subscriber implements Flow.Subscriber<Event> {
    private final Transcript transcript;

    Subscriber(Transcript transcript) {
      this.transcript = transcript;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Event event) {
      take(event, transcript);
    }

    @Override
    public void onError(Throwable cause) {
      transcript.fail(cause);
    }

    @Override
    public void onComplete() {
      transcript.complete();
    }
  }
}

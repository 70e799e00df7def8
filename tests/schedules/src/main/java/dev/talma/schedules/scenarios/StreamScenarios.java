package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.onNote;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.checkOrder;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.moment;

import dev.talma.Actor;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Crash;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import dev.talma.schedules.scenarios.Msg.Note;
import dev.talma.schedules.scenarios.Msg.Num;
import dev.talma.schedules.scenarios.Msg.Quit;
import dev.talma.schedules.scenarios.Msg.Step;
import dev.talma.schedules.scenarios.Msg.Watch;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribers;
import dev.talma.streams.TopicType;
import java.util.List;

/// Subscribers race with the events and the end of their source.
public final class StreamScenarios {
  private static final int FIRST_EVENT = -1;
  private static final int EVENT_AFTER_RESTART = 9;
  private static final List<Integer> ALL_EVENTS = List.of(FIRST_EVENT, 0, 1, 2);

  private StreamScenarios() {}

  private enum Finish {
    STOP,
    QUIT,
    COMPLETE,
    KILL,
    CRASH,
    RESTART,
    SHUTDOWN,
    CANCEL
  }

  /// A subscription meets events, demand, and each way in which a stream can end.
  @Scenario(
      promises = {"ST-2", "ST-4", "ST-5", "ST-7", "ST-9"},
      seeds = 900)
  public static void streamDuringEnd() throws Exception {
    try (var race = new Race()) {
      Finish finish = choose(Finish.values());
      boolean isSubscribed = finish == Finish.COMPLETE || maybe("subscribed first");
      var source =
          race.system.spawn(finish == Finish.RESTART ? source().supervised(RESTART) : source());
      var subscriber = new CheckedSubscriber();
      race.fork(() -> {
        ActorStream.of(race.system, source, Watch::new).subscribe(subscriber);
        for (int demand : List.of(1, 1, 100)) {
          subscriber.request(demand);
          jitter();
        }
      });
      if (isSubscribed) {
        await(() -> !subscriber.events.isEmpty());
      }
      for (int n = 0; n < 3; n++) {
        source.send(new Num(0, n));
      }
      switch (finish) {
        case STOP -> source.stop();
        case QUIT -> source.send(new Quit());
        case COMPLETE -> source.send(new Do(ctx -> Subscribers.of(ctx, Watch.class).complete()));
        case KILL -> source.kill();
        case CRASH, RESTART -> source.send(new Crash());
        case SHUTDOWN -> race.system.close();
        case CANCEL -> subscriber.cancel();
      }
      race.join();
      switch (finish) {
        case CANCEL -> await(() -> source.ask(new Get(0)) == 0);
        case RESTART ->
            await(() -> {
              source.send(new Num(0, EVENT_AFTER_RESTART));
              return subscriber.events.contains(EVENT_AFTER_RESTART);
            });
        default -> await(() -> !subscriber.ends.isEmpty());
      }

      List<Integer> events = List.copyOf(subscriber.events);
      checkOrder(
          events.stream()
              .filter(n -> n != FIRST_EVENT && n != EVENT_AFTER_RESTART)
              .map(n -> new Num(0, n))
              .toList(),
          false);
      if (finish == Finish.STOP || finish == Finish.QUIT || finish == Finish.COMPLETE) {
        check(subscriber.ends.contains(CheckedSubscriber.COMPLETE), "an orderly end is an error");
        check(!isSubscribed || events.equals(ALL_EVENTS), "an event is lost", events);
      }
    }
  }

  /// The last subscriber of a source or a topic leaves, while another one comes.
  @Scenario(
      promises = {"ST-1", "ST-9", "ST-20"},
      seeds = 400)
  public static void subscribeWhileLastOneLeaves() throws Exception {
    try (var race = new Race()) {
      boolean isTopic = maybe("topic");
      var topic = TopicType.of("news", Integer.class).on(race.system, "a");
      var source = race.system.spawn(source());
      ActorStream<Integer> stream =
          isTopic ? topic.stream(FIRST_EVENT) : ActorStream.of(race.system, source, Watch::new);
      var leaving = new CheckedSubscriber();
      var coming = new CheckedSubscriber();
      stream.subscribe(leaving);
      leaving.request(100);
      await(() -> !leaving.events.isEmpty());
      race.fork(() -> {
        jitter();
        leaving.cancel();
      });
      Body recordEvents =
          onNote(it -> {
            if (it instanceof Integer event) {
              coming.events.add(event);
            } else {
              coming.ends.add(it);
            }
          });
      if (maybe("plain subscriber")) {
        jitter();
        stream.subscribe(coming);
        coming.request(100);
      } else if (isTopic && maybe("topic.subscribe")) {
        Step subscribe =
            ctx -> {
              topic.subscribe(ctx, Note::new);
              coming.events.add(FIRST_EVENT);
            };
        race.system.spawn(actor(subscribe, recordEvents));
      } else {
        race.system.spawn(actor(ctx -> stream.subscribe(ctx, Note::new, Note::new), recordEvents));
      }
      while (coming.events.isEmpty()) {
        Thread.sleep(moment()); // await() would let the cancellation finish first
      }
      for (int n = 0; n < 3; n++) {
        if (isTopic) {
          topic.publish(n);
        } else {
          source.send(new Num(0, n));
        }
        jitter();
      }
      race.join();
      await(() -> coming.events.size() >= ALL_EVENTS.size());
      check(List.copyOf(coming.events).equals(ALL_EVENTS), "an event is lost", coming.events);
      check(coming.ends.isEmpty(), "the stream of the new subscriber has ended", coming.ends);
    }
  }

  /// {@return an actor that publishes each [Num], and replies with the number of its subscribers}
  private static Actor<Msg> source() {
    return actor((message, ctx) -> {
      var subscribers = Subscribers.of(ctx, Watch.class);
      switch (message) {
        case Watch watch -> subscribers.add(watch, FIRST_EVENT);
        case Num num -> subscribers.send(num.n());
        case Get get -> ctx.reply(get, subscribers.count());
        default -> {}
      }
    });
  }
}

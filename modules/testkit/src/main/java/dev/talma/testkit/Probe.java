package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Down;
import dev.talma.Exit;
import dev.talma.ReplyTo;
import dev.talma.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Predicate;

/// An actor that the test controls. The test gives the probe's reference to the actors under test,
/// and then calls an `expect…` method for each message that the probe should get.
///
/// {@snippet :
/// Probe<Receipt> customer = system.probe("customer");
/// shop.send(new Buy("book", customer.ref()));
/// customer.expect(new Receipt("book"));
/// customer.expectNothing();
/// }
///
/// A probe keeps all messages that it gets, in order. Each `expect…` method takes the next message.
/// If the next message is not the expected message, or if no message arrives in time, the method
/// throws an [ExpectationError]. The error shows the message that arrived, the other waiting
/// messages, and the state of all actors.
///
/// A probe can also answer requests. [#reply(Request, Object)] answers a request that the test has
/// received. [#whenAsked(Class, Function)] answers each request of a type as soon as it arrives,
/// even while the test's thread waits for something else.
///
/// A probe can [watch][#watch(ActorRef)] other actors and [link][#link(ActorRef)] to them.
/// [#expectDown(ActorRef)] and [#expectExit(ActorRef)] wait for the signals that report the end of
/// these actors. The probe keeps signals apart from messages. The probe does not end when a linked
/// actor ends.
///
/// *Threading*: any thread except the threads of actors may call every method. Methods that wait
/// block the caller. If the caller is interrupted while it waits, it gets an [ExpectationError],
/// and the interrupt flag stays set.
///
/// *Defaults*: an expectation waits at most 3 s of real time, also under virtual time.
/// [#withPatience(Duration)], [TestSettings] and the system property `talma.patience` change this
/// time.
///
/// @param <M> the type of the messages that the probe understands
public final class Probe<M> {
  private final TestContext context;
  private final ActorRef<Object> self;
  private final ProbeActor actor;
  private final ProbeReader reader;

  private Probe(TestContext context, ActorRef<Object> self, ProbeActor actor) {
    this.context = context;
    this.self = self;
    this.actor = actor;
    this.reader = new ProbeReader(context, self, actor);
  }

  static <M> Probe<M> start(TestContext context, String name) {
    ProbeActor actor = new ProbeActor();
    return new Probe<>(context, context.system().spawn(name, actor.actor()), actor);
  }

  /// {@return a new probe in the given actor system, for tests without a [TestSystem]}
  ///
  /// @param system the system of the probe
  /// @param name the name of the probe, which is an actor at the top of the system
  /// @param <M> the type of the messages that the probe understands
  public static <M> Probe<M> in(ActorSystem system, String name) {
    return system instanceof TestSystem testSystem
        ? testSystem.probe(name)
        : start(new TestContext(system, WaitDeadline.DEFAULT), name);
  }

  /// {@return a new probe that gets the events of a stream} See [TestSystem#probe(Flow.Publisher)].
  ///
  /// @param system any system, or a node of a cluster
  /// @param name the name of the probe
  /// @param stream the stream
  /// @param <M> the type of the events
  public static <M> Probe<M> in(ActorSystem system, String name, Flow.Publisher<M> stream) {
    Probe<M> probe = in(system, name);
    stream.subscribe(new ProbeSubscriber(probe.self));
    return probe;
  }

  /// {@return a view of this probe that sets how long an expectation waits, in real time} The old
  /// and the new probe object share the received messages. The default is the [patience of the
  /// test][TestSettings#withPatience]. A second call replaces the first.
  ///
  /// @param patience the longest wait of an expectation
  public Probe<M> withPatience(Duration patience) {
    return new Probe<>(context.with(patience), self, actor);
  }

  /// {@return the reference of the probe, to give to the actors under test}
  @SuppressWarnings("unchecked") // the probe's actor takes every message
  public ActorRef<M> ref() {
    return (ActorRef<M>) (ActorRef<?>) self;
  }

  // --- messages

  /// Expects that the next message equals the given message.
  ///
  /// @param message the expected message
  /// @param <T> its type
  /// @return the message that arrived
  @SuppressWarnings("unchecked") // a message that equals a T is used as a T
  public <T extends M> T expect(T message) {
    WaitDeadline deadline = context.deadline();
    Optional<ReceivedMessage> next = reader.next(deadline);
    if (next.isPresent() && next.get().message().equals(message)) {
      return (T) next.get().message();
    }
    String hint = next.map(got -> ValueFormatter.sameTextHint(message, got.message())).orElse("");
    throw reader.notAsExpected(ValueFormatter.of(message), next, deadline, hint);
  }

  /// Expects that the next message is of the given type.
  ///
  /// @param type the expected type
  /// @param <T> the type
  /// @return the message
  public <T extends M> T expectType(Class<T> type) {
    WaitDeadline deadline = context.deadline();
    Optional<ReceivedMessage> next = reader.next(deadline);
    if (next.isPresent() && type.isInstance(next.get().message())) {
      return type.cast(next.get().message());
    }
    throw reader.notAsExpected("a " + type.getSimpleName(), next, deadline, "");
  }

  /// Expects that the next message matches a condition.
  ///
  /// @param description completes the sentence "expected: …"
  /// @param fits whether a message matches
  /// @return the message
  public M expectMatching(String description, Predicate<? super M> fits) {
    WaitDeadline deadline = context.deadline();
    Optional<ReceivedMessage> next = reader.next(deadline);
    if (next.isPresent() && fits.test(message(next.get()))) {
      return message(next.get());
    }
    throw reader.notAsExpected(description, next, deadline, "");
  }

  /// Expects that the next messages are the given messages, in any order. Use this method if the
  /// messages come from several senders.
  ///
  /// @param messages the expected messages; a message that is in the collection twice is expected
  ///   twice
  /// @return the messages, in the order of their arrival
  public List<M> expectInAnyOrder(Collection<? extends M> messages) {
    WaitDeadline deadline = context.deadline();
    List<M> missing = new ArrayList<>(messages);
    List<M> came = new ArrayList<>();
    while (!missing.isEmpty()) {
      Optional<ReceivedMessage> next = reader.next(deadline);
      if (next.isEmpty() || !missing.remove(message(next.get()))) {
        String expected = missing.size() == 1 ? "" : "one of ";
        throw reader.notAsExpected(
            expected + missing, next, deadline, ValueFormatter.line("came before", came));
      }
      came.add(message(next.get()));
    }
    return came;
  }

  /// {@return the next message, whatever it is}
  public M receive() {
    WaitDeadline deadline = context.deadline();
    return message(
        reader
            .next(deadline)
            .orElseThrow(() -> reader.notAsExpected("a message", Optional.empty(), deadline, "")));
  }

  /// {@return the next messages, whatever they are} All these messages together must arrive within
  /// the patience of the probe.
  ///
  /// @param count the number of messages
  public List<M> receiveAll(int count) {
    WaitDeadline deadline = context.deadline();
    List<M> came = new ArrayList<>();
    while (came.size() < count) {
      Optional<ReceivedMessage> next = reader.next(deadline);
      if (next.isEmpty()) {
        throw reader.notAsExpected(
            count + " messages, but got only " + came.size(),
            next,
            deadline,
            ValueFormatter.line("came", came));
      }
      came.add(message(next.get()));
    }
    return came;
  }

  /// Waits for a message of a type, and drops all messages that arrived before it.
  ///
  /// @param type the type to look for
  /// @param <T> the type
  /// @return the first message of this type
  public <T extends M> T fishFor(Class<T> type) {
    return type.cast(fishFor("a " + type.getSimpleName(), type::isInstance));
  }

  /// Waits for a message that matches a condition, and drops all messages that arrived before it.
  ///
  /// @param description completes the sentence "expected: …"
  /// @param fits whether a message matches
  /// @return the first message that matches
  public M fishFor(String description, Predicate<? super M> fits) {
    WaitDeadline deadline = context.deadline();
    List<ReceivedMessage> skipped = new ArrayList<>();
    while (true) {
      Optional<ReceivedMessage> next = reader.next(deadline);
      if (next.isEmpty()) {
        throw reader.notAsExpected(
            description, next, deadline, ValueFormatter.line("skipped", skipped));
      }
      if (fits.test(message(next.get()))) {
        return message(next.get());
      }
      skipped.add(next.get());
    }
  }

  /// Expects that the probe has no waiting message, and gets no further message. The method waits
  /// until all actors of the system are idle, as [TestSystem#settle] does, and then checks the
  /// messages of the probe. The check takes only as long as the actors work, and also finds a
  /// message that an actor was about to send.
  ///
  /// The method does not wait for messages from other threads or from timers. To find messages of
  /// timers under virtual time, first move the clock.
  ///
  /// @param busy actors that need not be idle, because the test knows that they are blocked. Actors
  ///   at a [Gate] of the system count as idle
  public void expectNothing(ActorRef<?>... busy) {
    context.settle(busy);
    requireNothing("when all actors were idle");
  }

  /// Expects that no message arrives within the given duration of real time. Use this method only
  /// for messages from outside of the system. For messages from actors,
  /// [#expectNothing(ActorRef...)] is faster and misses no message.
  ///
  /// @param duration how long to wait
  public void expectNothingFor(Duration duration) {
    WaitDeadline deadline = WaitDeadline.atMost(duration);
    reader
        .next(deadline)
        .ifPresent(got -> {
          throw reader.failure("expected nothing, but got " + got + " after " + deadline.soFar());
        });
  }

  private void requireNothing(String when) {
    List<ReceivedMessage> waiting = actor.received.items();
    if (!waiting.isEmpty()) {
      throw reader.failure(
          "expected nothing, but "
              + when
              + " it had got"
              + ValueFormatter.line("messages", waiting));
    }
  }

  /// Takes all messages that have arrived, and does not wait for more.
  ///
  /// @return the messages
  public List<M> drain() {
    return actor.received.drain().stream().map(this::message).toList();
  }

  /// {@return the sender of the message that the test has taken last; empty if the sender is not an
  /// actor}
  public Optional<ActorRef<?>> lastSender() {
    return reader.last().flatMap(ReceivedMessage::sender);
  }

  /// Sends a message to an actor, with this probe as the sender.
  ///
  /// @param target the receiver
  /// @param message the message
  /// @param <T> its type
  public <T> void send(ActorRef<T> target, T message) {
    reader.call("send to " + target.path(), ctx -> target.send(message));
  }

  // --- requests

  /// Answers a request that this probe has received.
  ///
  /// @param request the received request, or an object that equals this request
  /// @param value the answer
  /// @param <R> its type
  /// @throws IllegalStateException if the probe has not received such a request, or the request has
  ///   been answered
  public <R> void reply(Request<M, R> request, R value) {
    replyTo(request).reply(value);
  }

  /// {@return the right to answer or to fail a request that this probe has received} After a call
  /// of this method, [#reply(Request, Object)] can no longer answer the request.
  ///
  /// @param request the received request, or an object that equals this request
  /// @param <R> the type of the answer
  /// @throws IllegalStateException if the probe has not received such a request, or the request has
  ///   been answered
  @SuppressWarnings("unchecked") // the request fixes the type of the reply
  public <R> ReplyTo<R> replyTo(Request<M, R> request) {
    return (ReplyTo<R>)
        actor
            .replyTo(request)
            .orElseThrow(() ->
                new IllegalStateException(
                    "Probe \"%s\" has no unanswered request %s"
                        .formatted(self.name(), ValueFormatter.of(request))));
  }

  /// From now on, the probe answers each request of a type as soon as the request arrives. The test
  /// can still expect these requests. If the function throws, the ask fails with the same
  /// exception.
  ///
  /// {@snippet :
  /// prices.whenAsked(PriceOf.class, ask -> ask.item().length());
  /// int total = shop.ask(new Total());       // asks the probe for prices
  /// }
  ///
  /// @param type the type of the requests to answer
  /// @param answer makes the answer; runs in the probe's actor
  /// @param <R> the type of the answer
  /// @param <Q> the type of the requests
  public <R, Q extends Request<M, R>> void whenAsked(
      Class<Q> type, Function<? super Q, ? extends R> answer) {
    actor.answer(type, answer);
  }

  // --- watching other actors, and the end of this probe

  /// Watches an actor. The probe watches the actor as soon as this method returns.
  ///
  /// @param target the actor to watch
  public void watch(ActorRef<?> target) {
    reader.call("watch " + target.path(), ctx -> ctx.monitor(target));
  }

  /// Watches an actor. When the watched actor ends, this probe gets a message of its own protocol.
  /// This message comes after all messages that the actor has sent to the probe.
  ///
  /// @param target the actor to watch
  /// @param onDown makes the message
  public void watch(ActorRef<?> target, Function<? super Down, ? extends M> onDown) {
    reader.call("watch " + target.path(), ctx -> ctx.monitor(target, onDown));
  }

  /// Waits for the signal that a watched actor has ended.
  ///
  /// @param target the actor
  /// @return the signal
  public Down expectDown(ActorRef<?> target) {
    return reader.signal(Down.class, target, "watch");
  }

  /// Links this probe to an actor. The link exists as soon as this method returns.
  ///
  /// @param target the actor
  public void link(ActorRef<?> target) {
    reader.call("link to " + target.path(), ctx -> ctx.link(target));
  }

  /// Waits for the signal that a linked actor has ended.
  ///
  /// @param target the actor
  /// @return the signal
  public Exit expectExit(ActorRef<?> target) {
    return reader.signal(Exit.class, target, "link");
  }

  /// Stops the probe's actor, and waits for its end.
  public void stop() {
    self.stop();
    reader.awaitEnd();
  }

  /// Makes the probe's actor crash, and waits for its end.
  ///
  /// @param cause the exception that the actor throws. If it is a [ScriptedCrash], the test need
  ///   not expect the crash
  public void crash(Exception cause) {
    ProbeActor.crash(self, cause);
    reader.awaitEnd();
  }

  /// {@return the path and the waiting messages}
  @Override
  public String toString() {
    return "probe " + self.path() + " " + actor.received.items();
  }

  @SuppressWarnings("unchecked") // the type of the reference allows only messages of type M
  private M message(ReceivedMessage received) {
    return (M) received.message();
  }
}

package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.mailbox.MailboxNode;
import dev.talma.internal.named.NamedActorRegistry;
import dev.talma.internal.stored.DurableSystemHost;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.jdbc.Instances;
import dev.talma.jdbc.Instances.RelayEnvelope;
import dev.talma.observation.DeadLetter;
import dev.talma.plumbing.Poll;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries messages through the store to the [instance][Instances] that holds their actor, and the
/// answers back. A request without an answer goes to its name again, and so finds the present holder.
///
/// *Threading*: any thread calls [#add] and [#start()]. One thread does all else, and runs only while
/// there are other instances. All times are real times.
public final class InstanceRelay {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final long SHORTEST_PAUSE = Duration.ofMillis(2).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofMillis(50).toNanos();

  /// How long a relayed envelope waits for its answer.
  private static final Duration LIFE = Duration.ofSeconds(20);

  /// A poll can wait for long, and its actor may leave a closing instance meanwhile.
  private static final Duration LIFE_OF_POLL = Duration.ofSeconds(3);

  private record AddressedEnvelope(ActorId to, Envelope envelope) {}

  private record Sent(
      AddressedEnvelope addressed, InstanceRelayMessage.Kind kind, long holder, long until) {}

  private final LocalSystem system;
  private final SystemStorage storage;
  private final Instances instances;
  private final Queue<AddressedEnvelope> waiting = new ConcurrentLinkedQueue<>();
  private final Queue<Supplier<RelayEnvelope>> answers = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private volatile @Nullable Thread thread;
  private final Map<Long, Sent> sent = new LinkedHashMap<>();
  private Set<Long> living = Set.of();
  private long numbers;

  InstanceRelay(LocalSystem system, SystemStorage storage, Instances instances) {
    this.system = system;
    this.storage = storage;
    this.instances = instances;
  }

  /// Takes the messages of an actor whose load was refused. Never waits.
  public void add(ActorId to, @Nullable Envelope messages) {
    MailboxNode.drain(messages, each -> waiting.add(new AddressedEnvelope(to, each)));
    start();
    LockSupport.unpark(thread);
  }

  /// Takes a request for a type that only another instance may know, as when a limit makes an offer
  /// to a workflow of a new type. {@return false if no instance can get it}
  boolean takesUnknown(ActorId to, Envelope envelope) {
    boolean takes =
        envelope instanceof AskEnvelope
            && !system.isClosing()
            && !instances.others().isEmpty()
            && system.registry().typeFor(envelope.message).isPresent();
    if (takes) {
      waiting.add(new AddressedEnvelope(to, envelope));
      start();
    }
    return takes;
  }

  private Translator translator(AddressedEnvelope addressed) {
    NamedActorRegistry actors = system.registry();
    return storage.translator(
        actors.type(addressed.to.type()) != null
            ? addressed.to.type()
            : actors.typeFor(addressed.envelope.message).orElseThrow().name());
  }

  void start() {
    if (isRunning.compareAndSet(false, true)) {
      new DurableSystemHost(system).inBackground("talma-store-relay", this::run);
    }
  }

  private void run() {
    thread = Thread.currentThread();
    try {
      long pause = SHORTEST_PAUSE;
      while (!system.isClosing()
          && !(waiting.isEmpty() && sent.isEmpty() && instances.others().isEmpty())) {
        pause = exchange() ? SHORTEST_PAUSE : Math.min(pause + SHORTEST_PAUSE, LONGEST_PAUSE);
        LockSupport.parkNanos(pause);
      }
      takeBack(_ -> true);
      drained(waiting).forEach(this::deliver);
    } finally {
      isRunning.set(false);
    }
    if (!waiting.isEmpty()) {
      start();
    }
  }

  private static <T> List<T> drained(Queue<T> queue) {
    return Stream.generate(queue::poll).limit(1_000).takeWhile(Objects::nonNull).toList();
  }

  /// {@return whether an envelope was sent or received}
  private boolean exchange() {
    Set<Long> before = living;
    living = instances.others().stream().map(Instances.Other::id).collect(Collectors.toSet());
    long now = System.nanoTime();
    takeBack(
        it -> now - it.until > 0 || (before.contains(it.holder) && !living.contains(it.holder)));
    List<AddressedEnvelope> batch = drained(waiting);
    List<RelayEnvelope> replies = new ArrayList<>();
    try {
      List<RelayEnvelope> outgoing = new ArrayList<>();
      Map<ActorId, Long> holders =
          batch.isEmpty()
              ? Map.of()
              : instances.holders(batch.stream().map(AddressedEnvelope::to).distinct().toList());
      for (AddressedEnvelope addressed : batch) {
        Long holder = holders.get(addressed.to);
        if (holder == null) {
          deliver(addressed);
        } else {
          relayEnvelopeOf(addressed, holder).ifPresent(outgoing::add);
        }
      }
      batch = List.of();
      drained(answers).forEach(it -> replies.add(it.get()));
      outgoing.addAll(replies);
      List<RelayEnvelope> incoming = instances.exchange(outgoing);
      incoming.forEach(this::take);
      return !outgoing.isEmpty() || !incoming.isEmpty();
    } catch (RuntimeException failure) { // the searches report an outage
      LOG.debug("The messages between two instances have to wait", failure);
      takeBack(_ -> true);
      batch.forEach(this::deliver);
      replies.forEach(it -> answers.add(() -> it));
      LockSupport.parkNanos(4 * LONGEST_PAUSE);
      return false;
    }
  }

  private void deliver(AddressedEnvelope addressed) {
    if (system.registry().type(addressed.to.type()) == null) {
      addressed
          .envelope
          .ask()
          .ifPresent(
              it -> it.fail(new AskFailure.Failed(system.registry().unknownType(addressed.to))));
    } else {
      AbstractActorRef<?> target = AbstractActorRef.of(system.registry().refer(addressed.to));
      try {
        target.deliver(addressed.envelope);
      } catch (TalmaException refused) {
        // A closing node throws. Another instance then repeats its request, and takes over.
        MessageRejections.discardOne(
            target, addressed.envelope, DeadLetter.Reason.STOPPED, new AskFailure.Refused(refused));
      }
    }
  }

  // --- questions of this instance

  private Optional<RelayEnvelope> relayEnvelopeOf(AddressedEnvelope addressed, long holder) {
    Optional<PendingReply> ask = addressed.envelope.ask();
    long longest = (addressed.envelope.message instanceof Poll ? LIFE_OF_POLL : LIFE).toNanos();
    long life = Math.min(longest, ask.map(it -> it.isOpen() ? it.nanosLeft() : 0).orElse(longest));
    if (life == 0) {
      return Optional.empty();
    }
    Optional<InstanceRelayMessage> question;
    try {
      question =
          InstanceRelayMessage.question(
              ++numbers, addressed.to, addressed.envelope, translator(addressed));
    } catch (IllegalArgumentException unwritable) {
      ask.ifPresent(it -> it.fail(new AskFailure.Failed(unwritable)));
      return Optional.empty();
    }
    if (question.isEmpty()) {
      ask.ifPresent(it ->
          it.fail(
              new AskFailure.NotSent(addressed.to, "another instance runs it, without a cluster")));
    } else if (ask.isPresent()) {
      sent.put(
          numbers, new Sent(addressed, question.get().kind(), holder, System.nanoTime() + life));
    }
    return question.map(it -> new RelayEnvelope(holder, Duration.ofNanos(life), it.text()));
  }

  private void takeBack(Predicate<Sent> isLost) {
    List<Sent> lost = sent.values().stream().filter(isLost).toList();
    sent.values().removeIf(isLost);
    lost.forEach(this::repeat);
  }

  /// The outbox of a stored message repeats it itself, in the right order.
  private void repeat(Sent lost) {
    PendingReply ask = lost.addressed.envelope.ask().orElseThrow();
    if (lost.kind != InstanceRelayMessage.Kind.REQUEST) {
      ask.fail(
          new AskFailure.NodeLost(lost.addressed.to, "the instance that runs it has not answered"));
    } else if (ask.isOpen()) {
      deliver(lost.addressed);
    }
  }

  private void take(RelayEnvelope relayEnvelope) {
    InstanceRelayMessage message = InstanceRelayMessage.parse(relayEnvelope.text());
    if (!message.isAnswer()) {
      serve(message, relayEnvelope);
      return;
    }
    Sent question = sent.remove(message.number());
    if (question != null && message.kind() == InstanceRelayMessage.Kind.LOST) {
      repeat(question);
    } else if (question != null) {
      complete(question, message);
    }
  }

  private void complete(Sent question, InstanceRelayMessage answer) {
    Envelope envelope = question.addressed.envelope;
    Object outcome;
    try {
      outcome = answer.outcome(question.kind, envelope.message, translator(question.addressed));
    } catch (UnreadableStateException unreadable) {
      outcome = new AskFailure.Failed(unreadable);
    }
    envelope.ask().orElseThrow().answer(outcome);
  }

  // --- questions of other instances

  private void serve(InstanceRelayMessage question, RelayEnvelope relayEnvelope) {
    try {
      Translator translator = storage.translator(question.receiver().type());
      Envelope envelope =
          question.envelope(
              translator, request -> new Served(request, question, relayEnvelope, translator));
      if (envelope.ask().orElse(null) instanceof Served served) {
        served.timer =
            TimeSource.system()
                .schedule(relayEnvelope.life(), () -> served.complete(new AskFailure.Cancelled()));
      }
      deliver(new AddressedEnvelope(question.receiver(), envelope));
    } catch (RuntimeException unreadable) {
      answers.add(
          () -> new RelayEnvelope(relayEnvelope.other(), LIFE, question.failed(unreadable).text()));
    }
  }

  /// The ask of another instance.
  private final class Served extends PendingAsk {
    private final InstanceRelayMessage question;
    private final long asker;
    private final Translator translator;
    private volatile @Nullable Cancellable timer;

    Served(
        Object request,
        InstanceRelayMessage question,
        RelayEnvelope relayEnvelope,
        Translator translator) {
      super(
          InstanceRelay.this.system,
          null,
          request,
          question.receiver(),
          question.kind() == InstanceRelayMessage.Kind.REQUEST
              ? relayEnvelope.life().toNanos()
              : Long.MAX_VALUE);
      this.question = question;
      this.asker = relayEnvelope.other();
      this.translator = translator;
    }

    @Override
    void onCompleted() {
      Optional.ofNullable(timer).ifPresent(Cancellable::cancel);
      Object outcome = Objects.requireNonNull(outcome());
      if (!(outcome instanceof AskFailure.Cancelled)) {
        answers.add(() ->
            new RelayEnvelope(asker, LIFE, question.answer(request, outcome, translator).text()));
        LockSupport.unpark(thread);
      }
    }
  }
}

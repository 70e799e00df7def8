package dev.talma.internal;

import dev.talma.internal.support.FullHeap;
import org.jspecify.annotations.Nullable;

/// Initialises all classes of this module that have static initialisers, before the first system
/// begins.
///
/// The JVM initialises each class only once. If a `StackOverflowError` ends the initialisation,
/// every later use of the class throws a `NoClassDefFoundError`. So no class may be used for the
/// first time while a stack is almost full. For the same reason, a new thread with an empty stack
/// does this work, and this class has no static initialiser of its own.
final class ClassInitializer implements Runnable {
  static final String PACKAGE = "dev.talma.";

  /// The names of the classes, without the package `dev.talma`.
  static final String CLASSES =
      """
      Done
      Overflow
      Reasons
      Selection$Skip
      Supervision$Plain
      SystemSettings
      admin.Bound$Reason
      admin.Operation$Verb
      admin.Release
      admission.RetryGate$Running
      admission.WorkGate$Demand
      admission.WorkGate$Past
      durable.ActionLog
      durable.ActionLog$Outcome
      durable.Attachments
      durable.Intervention$Action
      durable.OwnTransaction$Manager
      durable.RetryLanes
      durable.RowStore
      durable.SqlCall$Kind
      durable.Store
      durable.StoredFailure$Status
      internal.AbstractActorRef
      internal.ActorCell
      internal.ActorCell$1
      internal.AskAll
      internal.AskEnvelope
      internal.AskEnvelope$Duty
      internal.AskWait
      internal.AwaitedChildren
      internal.BlockingAsk
      internal.Blueprint
      internal.Children
      internal.Companions
      internal.Conveyors
      internal.Ending
      internal.Ending$Step
      internal.ExitCallers
      internal.HandlerCell
      internal.HandlerCell$Phase
      internal.InstanceRelay
      internal.Instruments
      internal.KillEnforcer
      internal.LastCall
      internal.LastRestarts
      internal.Life
      internal.Life$Order$Kill
      internal.Life$Stage
      internal.LinksAndMonitors
      internal.Loss
      internal.MoveChecks
      internal.OpenSystems
      internal.Pace
      internal.Passivation
      internal.PendingAsk
      internal.Protocols
      internal.RelayedText$Kind
      internal.RequestShape
      internal.Siblings
      internal.StartChecks
      internal.StopChildren
      internal.StreamOutlet$Room
      internal.SystemShutdown
      internal.SystemSignal$1
      internal.Timer$Origin
      internal.Timer$Repeat
      internal.TopicDelivery
      internal.TreeNode
      internal.TrialMoves
      internal.Undeliverable$1
      internal.dispatch.CarrierQueues$Admission
      internal.dispatch.Dispatcher
      internal.dispatch.LaneMonitor
      internal.dispatch.LoopSpin
      internal.dispatch.LoopSpin$Result
      internal.dispatch.RetryQueue
      internal.dispatch.RunOrder
      internal.dispatch.TaskSlot
      internal.dispatch.Worker
      internal.durable.actor.ReminderProblems
      internal.durable.actor.Reminders
      internal.durable.admission.BoundGauges
      internal.durable.admission.Isolation
      internal.durable.admission.Isolation$Place
      internal.durable.admission.LaneQueue
      internal.durable.commit.CommitState$1
      internal.durable.commit.CommitState$Phase
      internal.durable.commit.Step
      internal.durable.delivery.Outbox
      internal.durable.delivery.RetryDecision$Cause
      internal.durable.io.Committer
      internal.durable.io.Crowd
      internal.durable.io.DurableLog
      internal.durable.io.MessageNumbers
      internal.durable.io.StoreHealth
      internal.durable.io.StoreOutage
      internal.durable.io.StoreQueue
      internal.durable.io.StoreWriter
      internal.durable.io.WakeUpTimes
      internal.durable.jobs.CleanUp
      internal.durable.jobs.DueSearch
      internal.durable.jobs.EndedSweep
      internal.durable.jobs.InboxPoll
      internal.durable.jobs.IndexFiller
      internal.durable.jobs.JobScheduler
      internal.durable.jobs.StoreMonitor
      internal.mailbox.Inbox$Push
      internal.mailbox.UnboundedInbox
      internal.named.AlwaysRunning
      internal.named.Eviction
      internal.named.SharedHandlers
      internal.observe.CrashLog
      internal.observe.LogContext
      internal.observe.OpenStreams
      internal.observe.ProblemBoard
      internal.observe.RejectedCommits
      internal.observe.RuntimeLog
      internal.stored.Erasure
      internal.stored.Interventions
      internal.stored.Queries
      internal.stored.RepeatingAsk
      internal.support.Deadline
      internal.support.HeapWatch$State
      internal.support.LogQueue
      internal.support.Nanos
      internal.support.RuntimeTimers
      internal.support.SafeLog
      internal.support.Spinner
      internal.support.StackReserve
      internal.support.StateCheck
      internal.support.SystemTime
      internal.support.Texts
      internal.work.Need
      internal.work.Steps
      jdbc.DatabaseCalls
      jdbc.Instances
      jdbc.PoolBypass
      jdbc.RecordTable
      jdbc.SetupAdvice
      jdbc.Standby
      jdbc.StoreFeatures
      jdbc.WarmUp
      jdbc.WriteLimit
      observation.ActorSnapshot$State
      observation.ActorSnapshot$Style
      observation.DeadLetter$Reason
      observation.Gauge
      observation.Problem$Kind
      observation.Problem$Severity
      remote.Gateway
      remote.Parcel$Kind
      remote.RoomClaim
      routing.RouterHandler
      spi.Metrics$AskOutcome
      spi.Tracing$Span
      spi.Tracing$Trace
      streams.Delivery
      streams.Follower
      streams.Follower$Cue
      streams.Hub
      streams.Relay
      streams.Relay$Cue
      streams.Subscribe$End
      streams.TopicActor
      streams.TopicSubscriber$Cue
      streams.TopicType
      """;

  private static volatile boolean initialized;

  private ClassInitializer() {}

  /// Initialises the classes, unless they are already initialised.
  static void initialize() {
    if (initialized) {
      return;
    }
    Thread thread = new Thread(null, new ClassInitializer(), "talma-start", 0, false);
    // the new thread may initialise the logging library, which needs the class loader of the
    // application
    @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
    thread.setContextClassLoader(loader);
    thread.start();
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void run() {
    for (String name : CLASSES.split("\n", -1)) {
      try {
        if (!name.isEmpty()) {
          Class<?> _ = Class.forName(PACKAGE + name);
        }
      } catch (ClassNotFoundException _) {
        // A tool such as shade's minimizeJar has removed a class that the program never uses.
      }
    }
    // load ActorResources, too: otherwise the JIT compiler does not inline the methods that return
    // it
    Class<?> _ = ActorResources.class;
    Class<?> _ = FullHeap.class; // a full heap has no room to load it
    initialized = true;
  }
}

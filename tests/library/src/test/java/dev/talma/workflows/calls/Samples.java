package dev.talma.workflows.calls;

import dev.talma.Actor;
import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.ExitReason;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.TaskResult;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Member;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.Intervention;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Transactions;
import dev.talma.durable.ValueType;
import dev.talma.otp.Agent;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.DuplicateRegistry;
import dev.talma.otp.DynamicSupervisor;
import dev.talma.otp.DynamicSupervisorSpec;
import dev.talma.otp.ParallelOptions;
import dev.talma.otp.Registry;
import dev.talma.otp.RegistryLock;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.otp.SupervisorSpec;
import dev.talma.otp.Task;
import dev.talma.otp.TaskSupervisor;
import dev.talma.otp.UniqueRegistry;
import dev.talma.store.Projection;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Topic;
import dev.talma.streams.TopicType;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// An object for each class that a public method needs. Each reference leads to one witness.
final class Samples {
  /// The name of the witness, and each other string.
  static final String NAME = "witness";

  record Ping() implements Request<Ping, Done> {}

  /// What the witness has received.
  final List<Ping> received = new CopyOnWriteArrayList<>();

  final ActorType<Ping> witnesses =
      ActorType.<Ping, Integer>stateful(
              NAME,
              Ping.class,
              Integer.class,
              () -> 0,
              (count, ping, ctx) -> {
                received.add(ping);
                ctx.reply(ping);
                return count + 1;
              })
          .durable()
          .withEvents(Ping.class);

  private final WorkflowType<Ping, Done> others =
      WorkflowType.resilient("other", Ping.class, Done.class, (_, _) -> Done.DONE)
          .withMessages(Ping.class);
  private final TopicType<Ping> topics = TopicType.of("topic", Ping.class);
  private final Limit limit = Limit.of("bank").withMaxRunning(1);
  private final Projection projection =
      Projection.sending("view", witnesses, Ping.class, (_, _) -> {});
  private final Map<Class<?>, Object> objects = new HashMap<>();

  List<ActorType<?>> types() {
    return List.of(
        witnesses, others.actors(), topics.actors(), limit.actors(), projection.actors());
  }

  /// Makes the objects, outside of any workflow.
  void create(DevelopmentCluster cluster) {
    Cluster node = cluster.node(0);
    Actor<Object> idle = (mailbox, _) -> mailbox.forEach(_ -> {});
    UniqueRegistry<Object, Ping> registry = Registry.unique(node, "unique");
    DuplicateRegistry<Object, Ping> groups = Registry.duplicate(node, "duplicate");
    groups.register(new Ping(), node.spawn(idle));
    Stream.of(ActorOwner.class, ActorSystem.class, Cluster.class)
        .forEach(it -> objects.put(it, node));
    Stream.<Class<?>>of(Registry.class, UniqueRegistry.class)
        .forEach(it -> objects.put(it, registry));
    Stream.of(Object.class, Request.class).forEach(it -> objects.put(it, new Ping()));
    objects.put(DuplicateRegistry.class, groups);
    objects.put(RegistryLock.class, registry.lock("held"));
    objects.put(DevelopmentCluster.class, cluster);
    objects.put(Member.class, node.members().getFirst());
    objects.put(ActorRef.class, node.actor(witnesses, NAME));
    objects.put(ActorType.class, witnesses);
    objects.put(Actor.class, idle);
    objects.put(ActorScope.class, node.scope());
    objects.put(ReplyTo.class, openReply(node));
    objects.put(ParkedWork.class, node.parkedWork());
    objects.put(Transactions.class, Transactions.of(node));
    objects.put(Intervention.class, Intervention.erase(new ActorId(NAME, NAME), "ada"));
    objects.put(TopicType.class, topics);
    objects.put(Topic.class, topics.on(node, NAME));
    objects.put(ActorStream.class, topics.on(node, NAME).stream());
    objects.put(Agent.class, Agent.start(node, () -> 0));
    objects.put(Task.class, Task.async(node, () -> new CountDownLatch(1).await(1, TimeUnit.HOURS)));
    objects.put(TaskSupervisor.class, TaskSupervisor.start(node, "tasks"));
    objects.put(ChildSpec.class, ChildSpec.actor("child", idle));
    objects.put(Projection.class, projection);
    objects.put(Limit.class, limit);
    objects.put(WorkflowType.class, others);
    objects.put(WorkflowHandle.class, others.on(node, "other").start(new Ping()));
    createValues();
  }

  private void createValues() {
    objects.put(String.class, NAME);
    objects.put(int.class, 1);
    objects.put(long.class, 1L);
    objects.put(boolean.class, true);
    objects.put(Class.class, Ping.class);
    objects.put(Throwable.class, new IllegalStateException());
    objects.put(Duration.class, Duration.ofSeconds(10));
    objects.put(Iterable.class, List.of(1));
    objects.put(ExitReason.class, ExitReason.shutdown());
    objects.put(TaskResult.class, new TaskResult.Success<>(Done.DONE));
    objects.put(Supervision.class, Supervision.stop());
    objects.put(SupervisorSpec.class, Supervisor.spec(Strategy.ONE_FOR_ONE));
    objects.put(DynamicSupervisorSpec.class, DynamicSupervisor.spec());
    objects.put(ParallelOptions.class, ParallelOptions.limit(1));
    objects.put(ValueType.class, ValueType.of(Ping.class));
    objects.put(Phase.class, Phase.DONE);
    objects.put(WorkflowQuery.class, WorkflowQuery.all());
    objects.put(Index.class, Index.of("count", Integer.class, _ -> List.of()));
    var witness = new ActorId(NAME, NAME);
    objects.put(
        ParkedWork.Item.class,
        new ParkedWork.Item(
            "1", witness, Optional.empty(), Optional.empty(), "", "", 1, false, Instant.EPOCH));
  }

  private static ReplyTo<Done> openReply(ActorSystem system) {
    var deferred = new CompletableFuture<ReplyTo<Done>>();
    ActorRef<Ping> server =
        system.spawn(
            Actor.handler(
                Ping.class, () -> (ping, ctx) -> deferred.complete(ctx.deferReply(ping))));
    var _ = server.askAsync(new Ping(), Duration.ofHours(1));
    return deferred.join();
  }

  /// {@return a call of a method} It throws what the method throws, and consumes a lazy result.
  Call callOf(Method method) {
    Object target =
        Modifier.isStatic(method.getModifiers()) ? null : of(method.getDeclaringClass(), method);
    Object[] arguments = Stream.of(method.getParameterTypes()).map(it -> of(it, method)).toArray();
    return () -> {
      try {
        if (method.invoke(target, arguments) instanceof Stream<?> lazy) {
          lazy.forEach(_ -> {});
        }
      } catch (InvocationTargetException thrown) {
        if (thrown.getCause() instanceof Error error) {
          throw error;
        }
        throw (Exception) thrown.getCause();
      }
    };
  }

  interface Call {
    void run() throws Exception;
  }

  private Object of(Class<?> type, Method method) {
    if (type == Collection.class) {
      return List.of(
          objects.get(method.getDeclaringClass() == Task.class ? Task.class : ActorRef.class));
    } else if (type == Duration.class && method.getName().startsWith("await")) {
      return Duration.ofMillis(1);
    } else if (objects.containsKey(type)) {
      return objects.get(type);
    } else if (type.isInterface() && !type.isSealed() && type != method.getDeclaringClass()) {
      return Proxy.newProxyInstance(
          getClass().getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null);
    }
    throw new AssertionError("Add a sample of %s for %s".formatted(type, method));
  }
}

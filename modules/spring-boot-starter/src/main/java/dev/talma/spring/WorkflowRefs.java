package dev.talma.spring;

import dev.talma.Context;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowPage;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.util.List;
import java.util.function.Function;
import org.springframework.beans.factory.BeanFactory;

/// Gives the workflows of one type. For each bean `WorkflowType<I, R>`, there is a bean
/// `WorkflowRefs<I, R>`. It looks up the type at its first use, so an actor can start a workflow
/// that asks this actor.
///
/// If several types have the same input and result, `@Qualifier` with the name of the type's bean
/// selects one.
///
/// *Threading*: every thread may call every method.
///
/// @param <I> the type of the input
/// @param <R> the type of the result
public final class WorkflowRefs<I, R> {
  private final LazyTypeLookup<WorkflowType<I, R>> lookup;

  WorkflowRefs(String type, BeanFactory beans) {
    this.lookup = new LazyTypeLookup<>(type, beans);
  }

  /// {@return the handle of a workflow} Nothing starts.
  ///
  /// @param name the name of the workflow: any string of 1 to 255 characters
  public WorkflowHandle<I, R> get(String name) {
    return type().on(lookup.system(), name);
  }

  /// Starts a workflow with the commit of a durable actor: see [WorkflowType#start(Context, String,
  /// Object)].
  ///
  /// @param ctx the context of the actor
  /// @param name the name of the workflow
  /// @param input the input
  public void start(Context<?> ctx, String name, I input) {
    type().start(ctx, name, input);
  }

  /// As [#start(Context, String, Object)], and the actor gets the outcome as a stored message.
  ///
  /// @param ctx the context of the actor
  /// @param name the name of the workflow
  /// @param input the input
  /// @param toMessage puts the outcome into a message; it must not look into the outcome
  /// @param <M> the type of the actor's messages
  public <M> void start(
      Context<M> ctx, String name, I input, Function<Outcome<R>, ? extends M> toMessage) {
    type().start(ctx, name, input, toMessage);
  }

  /// Sends a message to a workflow with the commit of a durable actor: see [WorkflowType#deliver].
  ///
  /// @param ctx the context of the actor
  /// @param name the name of the workflow
  /// @param id names the message. The workflow ignores a second message with the same id
  /// @param message the message
  public void deliver(Context<?> ctx, String name, String id, Object message) {
    type().deliver(ctx, name, id, message);
  }

  /// Cancels a workflow with the commit of a durable actor: see [WorkflowType#cancel].
  ///
  /// @param ctx the context of the actor
  /// @param name the name of the workflow
  public void cancel(Context<?> ctx, String name) {
    type().cancel(ctx, name);
  }

  /// Starts a workflow after the commit of the current `@Transactional` method, and never after a
  /// rollback.
  ///
  /// @param name the name of the workflow
  /// @param input the input
  /// @return the handle. Wait for its result only after the commit
  /// @throws IllegalStateException if no transaction is active on the data source of the store
  public WorkflowHandle<I, R> startInTransaction(String name, I input) {
    return get(name).start(lookup.connection(), input);
  }

  /// {@return a page of the names of the workflows in a phase, sorted}
  ///
  /// @param phase the phase
  /// @param after the page begins after this name; the empty string for the first page
  /// @param limit the greatest number of names
  public List<String> list(Phase phase, String after, int limit) {
    return type().list(lookup.system(), phase, after, limit);
  }

  /// {@return a page of the workflows that match a query, the newest first} See [WorkflowType#find].
  ///
  /// @param query selects the workflows
  public WorkflowPage<I, R> find(WorkflowQuery query) {
    return type().find(lookup.system(), query);
  }

  /// {@return the type of these workflows, as for `flow.child`} See [ActorRefs#type()].
  public WorkflowType<I, R> type() {
    return lookup.type();
  }
}

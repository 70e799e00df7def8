package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.internal.support.ActorNames;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A reference that looks up its actor at each use.
public final class ActorLookupRef<M> implements ActorRef<M> {
  private static final int MAX_LOOKUPS = 100_000;

  final LocalSystem system;
  private final String name;
  private final Supplier<? extends Optional<? extends ActorRef<M>>> lookup;

  ActorLookupRef(
      LocalSystem system, String name, Supplier<? extends Optional<? extends ActorRef<M>>> lookup) {
    this.system = system;
    this.name = Objects.requireNonNull(name, "name");
    this.lookup = Objects.requireNonNull(lookup, "lookup");
  }

  public LocalSystem system() {
    return system;
  }

  /// {@return the actor that the lookup finds now; an ended actor if it finds none} The lookup may
  /// find another [ActorLookupRef], which is then looked up, too.
  ///
  /// @throws IllegalStateException after 100,000 lookups, because the references then lead to each
  ///   other in a circle
  ActorRef<M> target() {
    ActorLookupRef<M> lookupRef = this;
    for (int lookups = 0; lookups < MAX_LOOKUPS; lookups++) {
      Optional<? extends ActorRef<M>> found = lookupRef.found();
      if (found.isEmpty()) {
        return system.deadRef(lookupRef.name);
      }
      if (!(found.get() instanceof ActorLookupRef<M> next)) {
        return found.get();
      }
      lookupRef = next;
    }
    throw new IllegalStateException(
        this + " finds only other references by lookup, which lead back to it; nothing was done");
  }

  private Optional<? extends ActorRef<M>> found() {
    return Objects.requireNonNull(lookup.get(), () -> "the result of the lookup of " + this);
  }

  @Override
  public void send(M message) {
    target().send(message);
  }

  @Override
  public <R> void send(Request<M, R> request, ActorRef<? super R> replies) {
    target().send(request, replies);
  }

  @Override
  public boolean trySend(M message) {
    return target().trySend(message);
  }

  @Override
  public <R> R ask(Request<M, R> request) {
    return target().ask(request);
  }

  @Override
  public <R> R ask(Request<M, R> request, Duration timeout) {
    return target().ask(request, timeout);
  }

  @Override
  public <R> R askOnce(String requestId, Request<M, R> request) {
    return target().askOnce(requestId, request);
  }

  @Override
  public <R> R askOnce(String requestId, Request<M, R> request, Duration timeout) {
    return target().askOnce(requestId, request, timeout);
  }

  @Override
  public <R> CompletableFuture<R> askAsync(Request<M, R> request) {
    return target().askAsync(request);
  }

  @Override
  public <R> CompletableFuture<R> askAsync(Request<M, R> request, Duration timeout) {
    return target().askAsync(request, timeout);
  }

  @Override
  public void stop(ExitReason reason) {
    target().stop(reason);
  }

  @Override
  public void kill() {
    target().kill();
  }

  @Override
  public boolean isAlive() {
    return target().isAlive();
  }

  @Override
  public boolean isEnding() {
    return target().isEnding();
  }

  @Override
  public Optional<ExitReason> exitReason() {
    return target().exitReason();
  }

  @Override
  public CompletableFuture<ExitReason> onExit() {
    return target().onExit();
  }

  @Override
  public boolean awaitTermination(Duration timeout) throws InterruptedException {
    return target().awaitTermination(timeout);
  }

  @Override
  public String name() {
    return found().map(ActorRef::name).orElse(name);
  }

  @Override
  public String path() {
    return found().map(ActorRef::path).orElse("/" + ActorNames.segment(name));
  }

  @Override
  public int waiting() {
    return found().map(ActorRef::waiting).orElse(0);
  }

  @Override
  public String toString() {
    return system.name() + ":via " + ActorNames.onOneLine(name);
  }
}

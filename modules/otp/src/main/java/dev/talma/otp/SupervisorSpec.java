package dev.talma.otp;

import dev.talma.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Declares a [Supervisor]: its strategy, its limits and its children. Made by
/// [Supervisor#spec(Strategy)].
///
/// *Defaults*: 1 restart in 5 s, no auto-shutdown, no back-off, no children.
///
/// A spec is immutable. Each `with` method returns a changed copy of this object. Methods that take
/// a spec, such as `Supervisor.start` and `ChildSpec.supervisor`, throw an exception if the
/// settings contradict each other.
public final class SupervisorSpec {
  private final Strategy strategy;
  private final RestartLimit limit;
  private final AutoShutdown autoShutdown;
  private final Optional<Backoff> backoff;
  private final List<ChildSpec<?>> children;

  private SupervisorSpec(
      Strategy strategy,
      RestartLimit limit,
      AutoShutdown autoShutdown,
      Optional<Backoff> backoff,
      List<ChildSpec<?>> children) {
    this.strategy = Objects.requireNonNull(strategy, "strategy");
    this.limit = limit;
    this.autoShutdown = Objects.requireNonNull(autoShutdown, "autoShutdown");
    this.backoff = backoff;
    this.children = List.copyOf(children);
  }

  static SupervisorSpec of(Strategy strategy) {
    return new SupervisorSpec(
        strategy, RestartLimit.DEFAULT, AutoShutdown.NEVER, Optional.empty(), List.of());
  }

  /// {@return this spec with a limit for the number of restarts within a time} If more restarts are
  /// needed within the window, the supervisor stops all its children and ends with the reason
  /// `shutdown`. The next higher supervisor then decides whether to restart this supervisor. A
  /// restart counts until the restarted child has run for longer than the window. The default is 1
  /// restart in 5 s. A second call replaces the first.
  ///
  /// @param restarts how many restarts are allowed; with 0, the first crash ends the supervisor
  /// @param window the time in which the restarts are counted; positive
  /// @throws IllegalArgumentException if the number is negative or the window is not positive
  public SupervisorSpec withIntensity(int restarts, Duration window) {
    RestartLimit given = new RestartLimit(restarts, window);
    return new SupervisorSpec(strategy, given, autoShutdown, backoff, children);
  }

  /// {@return this spec with an auto-shutdown: the supervisor ends when significant children have
  /// ended} The default is [AutoShutdown#NEVER]. A second call replaces the first.
  ///
  /// @param value whether the supervisor ends after the end of its significant children
  public SupervisorSpec withAutoShutdown(AutoShutdown value) {
    return new SupervisorSpec(strategy, limit, value, backoff, children);
  }

  /// {@return this spec with a wait before each restart} If several children are restarted
  /// together, they stop at once, and start after the wait. The [limit for
  /// restarts][#withIntensity(int, Duration)] still applies. If a child has its own back-off, the
  /// back-off of the supervisor has no effect on the child. By default, a restart does not wait. A
  /// second call replaces the first.
  ///
  /// @param value the wait before each restart
  public SupervisorSpec withBackoff(Backoff value) {
    Optional<Backoff> given = Optional.of(Objects.requireNonNull(value, "backoff"));
    return new SupervisorSpec(strategy, limit, autoShutdown, given, children);
  }

  /// {@return this spec with one more child, which starts after all existing children} By default,
  /// a spec has no children. Each call adds one.
  ///
  /// @param child the child
  public SupervisorSpec withChild(ChildSpec<?> child) {
    List<ChildSpec<?>> more = new ArrayList<>(children);
    more.add(Objects.requireNonNull(child, "child"));
    return withChildren(more);
  }

  /// {@return this spec with these children, instead of the existing children} By default, a spec
  /// has no children.
  ///
  /// @param value the children, in the order in which they start
  public SupervisorSpec withChildren(List<ChildSpec<?>> value) {
    return new SupervisorSpec(strategy, limit, autoShutdown, backoff, value);
  }

  /// {@return the strategy, which decides which children are restarted after the crash of a child}
  public Strategy strategy() {
    return strategy;
  }

  /// {@return how many restarts are allowed within the [window][#window()]}
  public int intensity() {
    return limit.restarts();
  }

  /// {@return the time in which restarts are counted}
  public Duration window() {
    return limit.window();
  }

  /// {@return whether the supervisor ends after the end of its significant children}
  public AutoShutdown autoShutdown() {
    return autoShutdown;
  }

  /// {@return the wait before each restart; empty if there is none}
  public Optional<Backoff> backoff() {
    return backoff;
  }

  /// {@return the children, in the order in which they start}
  public List<ChildSpec<?>> children() {
    return children;
  }

  /// {@return the settings and the children, for logs}
  @Override
  public String toString() {
    return "SupervisorSpec[%s, %s, auto-shutdown %s%s, %s]"
        .formatted(
            strategy, limit, autoShutdown, backoff.map(value -> ", " + value).orElse(""), children);
  }

  RestartLimit limit() {
    return limit;
  }

  /// Throws if the settings contradict each other.
  void check() {
    Set<String> ids = new HashSet<>();
    for (ChildSpec<?> child : children) {
      if (!ids.add(child.id())) {
        throw new IllegalArgumentException(
            "Two children have the id \"" + child.id() + "\"; it has to be unique");
      }
      child.check(autoShutdown);
    }
  }
}

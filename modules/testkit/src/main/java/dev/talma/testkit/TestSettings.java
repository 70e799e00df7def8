package dev.talma.testkit;

import dev.talma.SystemSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The settings of a [TestSystem]. Each `with…` method returns a copy with one change.
///
/// {@snippet :
/// TestSystem.create("shop", s -> s.withVirtualTime().withPatience(Duration.ofSeconds(10)));
/// }
///
/// @param time the virtual clock; empty for real time, which is the default
/// @param patience the longest wait of an expectation, in real time. By default, the patience is
///   the value of the system property `talma.patience` or, without this property, 3 s
/// @param toleratesCrashes whether [TestSystem#close()] ignores crashes that the test did not
///   expect. By default, `close` throws an error after such a crash
/// @param system changes the settings of the actor system; by default it changes nothing
public record TestSettings(
    Optional<VirtualTime> time,
    Duration patience,
    boolean toleratesCrashes,
    UnaryOperator<SystemSettings> system) {

  /// Rejects null, and a patience that is not positive.
  public TestSettings {
    Objects.requireNonNull(time, "time");
    WaitDeadline.check(patience);
    Objects.requireNonNull(system, "system");
  }

  /// {@return the default settings}
  public static TestSettings defaults() {
    return new TestSettings(
        Optional.empty(),
        WaitDeadline.DEFAULT,
        /* toleratesCrashes= */ false,
        settings -> settings);
  }

  /// {@return these settings with a new virtual clock, which moves only when the test moves it} By
  /// default, a test uses the machine's clock. This call replaces an earlier clock.
  public TestSettings withVirtualTime() {
    return withTime(new VirtualTime());
  }

  /// {@return these settings with a new [virtual clock][#withVirtualTime()] that begins at a chosen
  /// date} By default, a test uses the machine's clock. This call replaces an earlier clock.
  ///
  /// @param start the instant at which the clock begins
  public TestSettings withVirtualTimeAt(Instant start) {
    return withTime(new VirtualTime(start));
  }

  /// {@return these settings with a virtual clock} Several systems may share one clock. By default,
  /// a test uses the machine's clock. This call replaces an earlier clock.
  ///
  /// @param value the clock
  public TestSettings withTime(VirtualTime value) {
    return new TestSettings(Optional.of(value), patience, toleratesCrashes, system);
  }

  /// {@return these settings with the time that an expectation waits before it fails} The default
  /// is the system property `talma.patience`, or 3 s without that property. A second call replaces
  /// the first.
  ///
  /// @param value the longest wait of an expectation, in real time
  public TestSettings withPatience(Duration value) {
    return new TestSettings(time, value, toleratesCrashes, system);
  }

  /// {@return settings with which [TestSystem#close()] ignores all crashes}
  public TestSettings toleratingCrashes() {
    return new TestSettings(time, patience, /* toleratesCrashes= */ true, system);
  }

  /// {@return these settings, with a change to the settings of the actor system} If you call this
  /// method several times, all changes apply, in the order of the calls. The virtual clock of these
  /// settings replaces a clock that such a change has set. By default, the settings of the system
  /// are unchanged.
  ///
  /// @param change changes the settings of the system
  public TestSettings withSystem(UnaryOperator<SystemSettings> change) {
    return new TestSettings(
        time, patience, toleratesCrashes, settings -> change.apply(system.apply(settings)));
  }

  SystemSettings applyTo(SystemSettings settings) {
    SystemSettings changed = system.apply(settings);
    return time.map(changed::withTimeSource).orElse(changed);
  }
}

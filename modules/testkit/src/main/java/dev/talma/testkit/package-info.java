/// Tools to test actors without sleeping. The tools work with every test framework. For JUnit, the
/// module `dev.talma.testkit.junit` has an extension.
///
/// | to | use |
/// |---|---|
/// | start actors in a test, on real or virtual time | [TestSystem] |
/// | check the messages that an actor sends | [Probe] |
/// | run workflows on virtual time, and crash them | [TestWorkflows] |
/// | test on one machine whether actors survive what a cluster and a store do to them | [TestActors] |
/// | wait until the nodes of a cluster are at rest | [TestClusters] |
/// | run a test many times, each time with other faults | [Simulation] |
/// | run a workflow or a parked message from production in a test | [ExportedWork] |
///
/// ## An example
///
/// A test checks the messages and the replies that an actor sends. The test starts the actor in a
/// [TestSystem][dev.talma.testkit.TestSystem]. [Probes][dev.talma.testkit.Probe] take the place of
/// the actors with which the tested actor communicates, and the test says which messages each probe
/// expects. The example is the light in a stairwell: a press turns the lamp on, and after three
/// minutes the lamp turns itself off.
///
/// {@snippet :
/// sealed interface Lamp {
///   record Press() implements Lamp {}
///
///   record Expire() implements Lamp {}
///
///   record IsOn() implements Lamp, Request<Lamp, Boolean> {}
/// }
///
/// static Actor<Lamp> lamp(ActorRef<Light> panel) {
///   return (mailbox, ctx) -> {
///     Cancellable expiry = () -> {};
///     boolean on = false;
///     for (var message : mailbox) {
///       switch (message) {
///         case Lamp.Press() -> {
///           expiry.cancel();
///           expiry = ctx.schedule(new Lamp.Expire(), Duration.ofMinutes(3));
///           on = true;
///           panel.send(Light.ON);
///         }
///         case Lamp.Expire() -> {
///           on = false;
///           panel.send(Light.OFF);
///         }
///         case Lamp.IsOn isOn -> ctx.reply(isOn, on);
///       }
///     }
///   };
/// }
/// }
///
/// ## Messages
///
/// {@snippet :
/// try (var system = TestSystem.create("stairs")) {
///   Probe<Light> panel = system.probe("panel");
///   var lamp = system.spawn("lamp", lamp(panel.ref()));
///
///   lamp.send(new Lamp.Press());
///
///   panel.expect(Light.ON);
///   panel.expectNothing();
/// }
/// }
///
/// An expectation returns as soon as the message has arrived. If no message arrives, the
/// expectation fails after 3 s. `expectNothing` waits until all actors are idle, and then checks
/// that the probe has no message. So `expectNothing` also finds a message that an actor was about
/// to send. An expectation that fails shows the message that arrived instead, the other waiting
/// messages, and the state of all actors:
///
/// ```text
/// Probe "panel" expected: OFF
///   but got:  ON from /lamp (after 8.2 ms)
///   the actors of "stairs" now:
///     /         scope, idle
///     ├─ panel  handler, idle
///     └─ lamp   loop, idle
/// ```
///
/// ## Time
///
/// On [virtual time][dev.talma.testkit.VirtualTime] the clock stands still until the test moves it.
/// `advance` moves the clock. At each instant at which a timer is due, `advance` waits until all
/// actors are idle.
///
/// {@snippet :
/// try (var system = TestSystem.create("stairs", TestSettings::withVirtualTime)) {
///   Probe<Light> panel = system.probe("panel");
///   var lamp = system.spawn("lamp", lamp(panel.ref()));
///
///   lamp.send(new Lamp.Press());
///   system.advance(Duration.ofMinutes(2));
///   lamp.send(new Lamp.Press());
///   system.advance(Duration.ofMinutes(2));
///   assertTrue(lamp.ask(new Lamp.IsOn()));
///
///   system.advance(Duration.ofMinutes(1));
///   assertFalse(lamp.ask(new Lamp.IsOn()));
/// }
/// }
///
/// ## Crashes
///
/// Closing a test system fails if an actor crashed and the test did not
/// [expect][dev.talma.testkit.Crashes] the crash. To test supervision, put a
/// [script][dev.talma.testkit.CrashScript] in front of an actor: the script makes the actor crash
/// at the messages that you choose. The test need not expect these scripted crashes. A test can
/// also expect dead letters and other events.
///
/// {@snippet :
/// try (var system = TestSystem.create("stairs")) {
///   Probe<Light> panel = system.probe("panel");
///   var script = CrashScript.at(2);
///   var lamp =
///       system.spawn("lamp", script.inFrontOf(lamp(panel.ref())).supervised(Restart.upTo(1)));
///   lamp.send(new Lamp.Press());
///   lamp.send(new Lamp.Press());
///
///   assertFalse(lamp.ask(new Lamp.IsOn()));
///   system.deadLetters().expect(new Lamp.Press());
/// }
/// }
///
/// ## Order
///
/// Some bugs appear only if events happen in a certain order. With a
/// [gate][dev.talma.testkit.Gate], a test controls the order of events: an actor that handles a
/// message waits at the gate until the test lets the actor continue. To wait for an effect outside
/// of actors, use [Await][dev.talma.testkit.Await], which waits until a condition holds.
///
/// ## Limits
///
/// The actors run on real threads, as in production. So a test can still fail at random if it
/// depends on the order in which independent actors run. `expectNothing` and `advance` see only the
/// actors of the system. `expectNothing` and `advance` do not wait for a socket, or for a thread
/// that does not belong to an actor.
@NullMarked
package dev.talma.testkit;

import org.jspecify.annotations.NullMarked;

package dev.talma.internal.mailbox;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Description;
import org.openjdk.jcstress.annotations.Outcome;

/// Lists the permitted and forbidden results of races on an inbox, for the tests of
/// [UnboundedInbox] and [BoundedInbox].
final class InboxRules {
  private InboxRules() {}

  @Description("A message arrives while the receiver falls asleep.")
  @Outcome(
      id = "WAKE, asleep, a",
      expect = ACCEPTABLE,
      desc = "The receiver fell asleep first, and the sender wakes it.")
  @Outcome(
      id = "ACCEPTED, awake, a",
      expect = ACCEPTABLE,
      desc = "The message arrived first, and the receiver stays awake.")
  @Outcome(
      id = "ACCEPTED, asleep, .*",
      expect = FORBIDDEN,
      desc = "A lost wake-up: the receiver sleeps although a message waits.")
  @Outcome(
      id = "WAKE, awake, .*",
      expect = FORBIDDEN,
      desc = "Two threads act as the receiver: the receiver stayed awake, and the sender woke it.")
  @Outcome(expect = FORBIDDEN, desc = "The message was lost.")
  interface PushAndSleep {}

  @Description("Two messages arrive while the receiver sleeps.")
  @Outcome(
      id = {"WAKE, ACCEPTED, (a b|b a)", "ACCEPTED, WAKE, (a b|b a)"},
      expect = ACCEPTABLE,
      desc = "One of the two senders wakes the receiver.")
  @Outcome(
      id = "WAKE, WAKE, .*",
      expect = FORBIDDEN,
      desc = "Both senders wake the receiver, so two threads act as the receiver.")
  @Outcome(
      id = "ACCEPTED, ACCEPTED, .*",
      expect = FORBIDDEN,
      desc = "A lost wake-up: neither sender wakes the receiver.")
  @Outcome(expect = FORBIDDEN, desc = "A message was lost.")
  interface TwoPushesToASleeper {}

  @Description("A message arrives while a sleeping receiver wakes up by itself.")
  @Outcome(
      id = "WAKE, asleep, a",
      expect = ACCEPTABLE,
      desc = "The sender was faster, and must wake the receiver.")
  @Outcome(
      id = "ACCEPTED, awake, a",
      expect = ACCEPTABLE,
      desc = "The receiver was awake when the message arrived.")
  @Outcome(
      id = "WAKE, awake, .*",
      expect = FORBIDDEN,
      desc =
          "The sender and the receiver both believe that they woke the receiver, so two threads act as the receiver.")
  @Outcome(
      id = "ACCEPTED, asleep, .*",
      expect = FORBIDDEN,
      desc = "A lost wake-up: the receiver sleeps, and the sender did not wake it.")
  @Outcome(expect = FORBIDDEN, desc = "The message was lost.")
  interface PushAndWakeBySelf {}

  @Description(
      "One sender sends two messages while another thread closes the inbox. Then one more message arrives.")
  @Outcome(
      id = {"ACCEPTED ACCEPTED, a b, CLOSED -", "WAKE ACCEPTED, a b, CLOSED -"},
      expect = ACCEPTABLE,
      desc = "Both messages were accepted before the close, and the close returns them.")
  @Outcome(
      id = {"ACCEPTED CLOSED, a, CLOSED -", "WAKE CLOSED, a, CLOSED -"},
      expect = ACCEPTABLE,
      desc = "The close came between the two messages.")
  @Outcome(
      id = "CLOSED CLOSED, -, CLOSED -",
      expect = ACCEPTABLE,
      desc = "The close came first, and both messages were refused.")
  @Outcome(
      id = ".*, .*, (ACCEPTED|WAKE) .*",
      expect = FORBIDDEN,
      desc = "A closed inbox accepted a message, which is lost.")
  @Outcome(
      expect = FORBIDDEN,
      desc = "A message was both returned by the close and refused, or neither.")
  interface PushesAndClose {}

  @Description("The receiver takes messages while another thread closes the inbox.")
  @Outcome(
      id = {"a b, -, CLOSED", "-, a b, CLOSED", "a, b, CLOSED"},
      expect = ACCEPTABLE,
      desc = "Each message went to one of the two threads.")
  @Outcome(
      id = ".*, .*, (ACCEPTED|WAKE)",
      expect = FORBIDDEN,
      desc = "The receiver's take has reopened the inbox, and later messages are lost.")
  @Outcome(expect = FORBIDDEN, desc = "A message went to both threads, or to none.")
  interface TakeAndClose {}

  @Description("The receiver falls asleep while another thread closes the inbox.")
  @Outcome(
      id = {"asleep, CLOSED, awake", "awake, CLOSED, awake"},
      expect = ACCEPTABLE,
      desc = "The inbox is closed, and no receiver sleeps.")
  @Outcome(
      id = ".*, (ACCEPTED|WAKE), .*",
      expect = FORBIDDEN,
      desc = "The receiver's sleep has reopened the inbox, and later messages are lost.")
  @Outcome(expect = FORBIDDEN, desc = "The closed inbox has a sleeping receiver.")
  interface SleepAndClose {}
}

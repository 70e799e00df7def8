package dev.talma.examples.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.examples.otp.GenServerCounter.Counter.Message;
import dev.talma.otp.GenServer;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class GenServerCounterTest {
  @Test
  void badMessagesLeaveTheCountAsItIs(TestSystem system) {
    var counter = system.spawn(GenServerCounter.counter());
    assertEquals(5, GenServer.call(counter, new Message.Add(5)));
    assertThrows(
        AskException.class, () -> GenServer.call(counter, new Message.Add(Integer.MAX_VALUE)));
    system.crashes().expect(counter, ArithmeticException.class);
    GenServer.cast(counter, new Message.Get()); // needs a call
    system.crashes().expect(counter);
    assertEquals(5, GenServer.call(counter, new Message.Get()));
  }

  @Test
  void namedCounterMovesWithItsCount(TestSystem system) {
    var type =
        ActorType.of("counter", Message.class, GenServerCounter::counter).withState(Integer.class);
    var counter = system.actor(TestActors.moving(type), "visits");
    assertEquals(5, GenServer.call(counter, new Message.Add(5)));
    assertEquals(8, GenServer.call(counter, new Message.Add(3)));
    GenServer.cast(counter, new Message.Reset());
    assertEquals(0, GenServer.call(counter, new Message.Get()));
  }
}

package dev.talma.durable.stores;

import dev.talma.durable.AtDesk;
import dev.talma.internal.AbstractActorRef;
import dev.talma.testkit.Await;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the stored messages that wait in a mailbox while their system takes over other actors.
@ParameterizedClass
@EnumSource
class TakeoverTest extends AtDesk {
  /// No other process can have died of such a message, so it needs no crash marks from the store.
  @Test
  @Tag("OV-4")
  void messageThatWasSentOnlyOnceDoesNotWaitForTheStore() {
    var hasTakenOver = new CountDownLatch(1);
    desk.on("first", _ -> hasTakenOver.await());
    desk.send("receiver", "first", "second");
    Await.until("the receiver has begun", () -> desk.attempts("first") == 1);
    desk.store.hold();
    AbstractActorRef.of(desk.at("receiver")).system().registry().onOwnersChanged();
    hasTakenOver.countDown();

    Await.until("the second message is handled", () -> desk.attempts("second") == 1);
  }
}

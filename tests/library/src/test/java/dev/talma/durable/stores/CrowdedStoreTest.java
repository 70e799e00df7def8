package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.AtDesk;
import dev.talma.durable.Desk.Job;
import dev.talma.testkit.Await;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the steps of stored messages that end while many actors wait for the store.
@ParameterizedClass
@EnumSource
class CrowdedStoreTest extends AtDesk {
  private static final int CROWD = 150;

  /// The store answers again when the receiver has ended the step of its first message.
  @BeforeEach
  void handleMessagesInCrowd() {
    var isCrowded = new CountDownLatch(1);
    desk.on("first", _ -> isCrowded.await());
    desk.send("receiver", "first", "second");
    Await.until("the receiver has begun", () -> desk.attempts("first") == 1);
    desk.store.hold();
    for (int i = 0; i < CROWD; i++) {
      desk.at("other " + i).send(new Job.Do("crowd"));
    }
    isCrowded.countDown();
    Await.until("the first step has ended", () -> desk.attempts("second") == 1);
    desk.store.release();
  }

  @Test
  @Tag("DU-4")
  void stepsAreStoredAlthoughNoneFollows() {
    Await.untilPasses(() -> assertEquals(List.of("first", "second"), desk.stored("receiver")));
  }

  @Test
  @Tag("DU-2")
  void replyComesAfterStepsAreStored() {
    List<String> read = desk.at("receiver").ask(new Job.Read());
    assertEquals(List.of("first", "second"), desk.stored("receiver"));
    assertEquals(List.of("first", "second"), read);
  }

  @Test
  @Tag("DU-1")
  void closeStoresSteps() {
    desk.close();
    assertEquals(List.of("first", "second"), desk.stored("receiver"));
  }
}

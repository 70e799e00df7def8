package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The only list of a record is not the whole value of its row.
class ChangedRowTest {
  record Customer(String name, List<String> vouchers) {}

  record Parcel(List<String> vouchersLeft) {}

  record Archive(List<Customer> customers) {}

  record Gift(List<String> vouchersLeft, Customer to) {}

  enum Call implements Request<Call, Integer> {
    JOIN,
    READ,
    SHIP,
    GIVE,
    ARCHIVE
  }

  private static final Rows<Customer> CUSTOMERS = Rows.of("customers", Customer.class);
  private static final Rows<Parcel> PARCELS = Rows.of("parcels", Parcel.class);
  private static final Rows<Gift> GIFTS = Rows.of("gifts", Gift.class);
  private static final Rows<Archive> ARCHIVES = Rows.of("archives", Archive.class);

  private final ActorType<Call> shops =
      ActorType.statefulFrom("shop", Call.class, Integer.class, 0, ChangedRowTest::handle)
          .durable()
          .withRows(CUSTOMERS)
          .withRows(PARCELS)
          .withRows(GIFTS)
          .withRows(ARCHIVES);
  private final TestSystem system =
      TestSystem.create(
          "shop",
          t ->
              t.toleratingCrashes()
                  .withSystem(s -> s.withStore(new MemoryStore()).withTypes(shops)));
  private final ActorRef<Call> shop = system.actor(shops, "main");

  private static int handle(int state, Call call, Context<Call> ctx) {
    if (call == Call.JOIN) {
      ctx.rows(CUSTOMERS).put("ada", new Customer("Ada", List.of("welcome", "easter")));
    }
    Customer ada = ctx.rows(CUSTOMERS).get("ada").orElseThrow();
    if (call == Call.SHIP) {
      ada.vouchers().remove("welcome");
      ctx.rows(PARCELS).put("1", new Parcel(ada.vouchers()));
      ctx.rows(CUSTOMERS).put("bob", new Customer("Bob", List.of()));
    } else if (call == Call.GIVE) {
      ada.vouchers().remove("welcome");
      ctx.rows(GIFTS).put("1", new Gift(ada.vouchers(), new Customer("Bob", List.of())));
    } else if (call == Call.ARCHIVE) {
      ada.vouchers().remove("welcome");
      ctx.rows(ARCHIVES).put("1", new Archive(List.of(ada)));
    }
    ctx.reply(call, ada.vouchers().size());
    return state;
  }

  @BeforeEach
  void join() {
    assertEquals(2, shop.ask(Call.JOIN));
  }

  @AfterEach
  void close() {
    system.close();
  }

  @Test
  void messageThatPutsOnlyTheChangedListFails() {
    String why = assertThrows(AskException.class, () -> shop.ask(Call.SHIP)).getMessage();
    assertTrue(why.contains("has not put it again"), why);
  }

  @Test
  void anotherRecordOfTheSameClassDoesNotExcuseTheChange() {
    String why = assertThrows(AskException.class, () -> shop.ask(Call.GIVE)).getMessage();
    assertTrue(why.contains("has not put it again"), why);
  }

  @Test
  void changedRecordMayBePutWithinAnotherValue() {
    assertEquals(1, shop.ask(Call.ARCHIVE));
    assertEquals(2, shop.ask(Call.READ));
  }
}

package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Rehearses on the databases of released versions, with their old tables.
@ParameterizedClass
@MethodSource("databases")
@Tag("long")
class ReleasedRehearsalTest extends ReleasedDatabase {
  static List<Path> databases() throws IOException {
    return since(1);
  }

  @Test
  void oldTablesAreReadAndStayAsTheyAre() throws IOException, SQLException {
    List<Object> attempts = new CopyOnWriteArrayList<>();
    var jobs = new Jobs(attempt -> String.valueOf(attempts.add(attempt)));
    var orders = new Orders(attempt -> String.valueOf(attempts.add(attempt)));
    var parcels = new Parcels();
    var trips = new Trips();
    var invoices = new Invoices();
    var rentals = new Rentals();
    var shipments = new Shipments();
    var claims = new Claims();
    var subscriptions = new Subscriptions();
    List<String> before = RehearsalTest.dump(source);

    var report =
        RehearsalTest.readOnly(
                source,
                Wallet.TYPE,
                Wallet.GUEST,
                Shelves.TYPE,
                Shelves.RESTOCK.actors(),
                jobs.type.actors(),
                jobs.limited.actors(),
                jobs.closed.actors(),
                jobs.clients,
                orders.type.actors(),
                orders.limited.actors(),
                orders.bank.actors(),
                orders.desk.actors(),
                parcels.type,
                parcels.log.actors(),
                trips.hotel.actors(),
                trips.trip.actors(),
                trips.payout.actors(),
                invoices.invoice.actors(),
                invoices.export.actors(),
                rentals.rental.actors(),
                rentals.station,
                rentals.inspection,
                new Bookings().booking.actors(),
                new Deposits().bank,
                new Deposits().deposit.actors(),
                new Kiosks().seat,
                Kiosks.TILL,
                Kiosks.WISHES,
                shipments.basket,
                shipments.shipment.actors(),
                new Vaults().type,
                new Lockers().locker,
                new Labels().type.actors(),
                claims.insurer,
                claims.claim.actors(),
                new Terminals().type,
                new Refunds().type,
                Pantries.TYPE,
                Pantries.CELLAR,
                subscriptions.subscription,
                subscriptions.account,
                subscriptions.billing.actors())
            .withIgnored( // these need Jackson, or are unreadable on purpose
                "locker-fee",
                "locker-tenant",
                Purses.COMPUTED,
                Purses.RENAMED,
                Purses.ORDERED,
                Purses.HIDDEN)
            .run();

    // From version-4 on, the store has the times of ends. By the real clock, they are long ago.
    List<String> withEnded = new ArrayList<>();
    if (since(4).contains(released)) {
      withEnded.addAll(List.of("job", "order"));
    }
    if (since(5).contains(released)) {
      withEnded.addAll(List.of("hotel", "trip"));
    }
    if (since(6).contains(released)) {
      withEnded.add("invoice");
    }
    if (since(8).contains(released)) {
      withEnded.add(withEnded.indexOf("trip"), "booking"); // the report sorts by count
    }
    if (since(9).contains(released)) {
      withEnded.addFirst("shipment");
    }
    if (since(10).contains(released)) {
      withEnded.add(withEnded.indexOf("trip"), "label");
    }
    assertEquals(
        withEnded.stream().map(type -> type + ": ended workflows").toList(),
        report.findings().stream().map(it -> it.type() + ": " + it.kind()).toList());
    assertTrue(
        report.checked().keySet().containsAll(Set.of("states", "reminders", "messages", "replies")),
        report::toString);
    assertEquals(
        !released.getParent().endsWith("version-1"),
        report.checked().containsKey("open workflows"));
    assertEquals(List.of(), attempts);
    assertEquals(List.of(), invoices.attempts);
    assertEquals(before, RehearsalTest.dump(source));
  }
}

package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Event;
import dev.talma.durable.ParkedWork;
import dev.talma.store.Projection;
import dev.talma.upgrade.Parcels.Moved;
import dev.talma.upgrade.Parcels.Parcel;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Goes on with the events, projections, indexes, calendar reminders and parked work that
/// [OpenWork] has left in each release.
@ParameterizedClass
@MethodSource("databases")
@Tag("long")
class ReleasedFormat2Test extends ReleasedDatabase {
  /// The release has applied the first event of `p1` and of `p2`. The test adds the last event.
  private static final List<String> MOVES =
      List.of("p1 depot", "p1 van", "p2 depot", "p3 depot", "p3 home");

  private final Instant lastWrite = time.now();
  private final Parcels parcels = new Parcels();

  static List<Path> databases() throws IOException {
    return since(2);
  }

  private void move(String parcel, String place) {
    system.actor(parcels.type, parcel).ask(new Parcel.Move(place));
  }

  private List<String> notes(String parcel) {
    return system.actor(parcels.type, parcel).ask(new Parcel.Read()).notes();
  }

  private List<String> find(String place) {
    return system.find(parcels.type, Parcels.PLACE, place, "", 10);
  }

  @Test
  void eventsKeepTheirNumbersAndTimes() {
    startAfter(MINUTE, parcels.type);
    move("p1", "home");
    assertEquals(
        List.of(
            new Event<>("p1", 1, lastWrite.minus(HOUR), new Moved("depot")),
            new Event<>("p1", 2, lastWrite, new Moved("van")),
            new Event<>("p1", 3, time.now(), new Moved("home"))),
        system.events(parcels.type, Moved.class, "p1", 0, 10));
  }

  @Test
  void sqlProjectionGoesOnAtItsPosition() throws SQLException {
    assertEquals(List.of("p1 depot", "p2 depot"), seenRows());
    Projection seen = parcels.seen(source);
    startAfter(MINUTE, parcels.type, seen.actors());
    move("p3", "home");
    seen.awaitCurrent(system, PATIENCE);
    assertEquals(MOVES, seenRows());
  }

  private List<String> seenRows() throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select line from seen order by line")) {
      List<String> lines = new ArrayList<>();
      while (rows.next()) {
        lines.add(rows.getString(1));
      }
      return lines;
    }
  }

  @Test
  void sendingProjectionGoesOnAtItsPosition() {
    startAfter(MINUTE, parcels.type, parcels.log.actors());
    move("p3", "home");
    advanceUntil(() -> assertEquals(MOVES, notes("log").stream().sorted().toList()));
  }

  @Test
  void indexFindsStoredStatesAndFollowsChanges() {
    startAfter(MINUTE, parcels.type);
    assertEquals(List.of("p2", "p3"), find("depot"));
    assertEquals(List.of("p1"), find("van"));
    move("p2", "van");
    assertEquals(List.of("p3"), find("depot"));
    assertEquals(List.of("p1", "p2"), find("van"));
  }

  @Test
  void calendarReminderKeepsItsTimeAndZone() {
    Duration untilDue = Duration.between(lastWrite, Instant.parse("2026-01-01T01:30:00Z"));
    List<String> days = new ArrayList<>();
    for (Duration wait : List.of(untilDue, untilDue.plusDays(1))) {
      startAfter(Duration.between(time.now(), lastWrite.plus(wait).minus(MINUTE)), parcels.type);
      assertEquals(days, notes("counted"));
      time.advance(MINUTE);
      days.add("counted on 2026-01-0" + (days.size() + 1));
      advanceUntil(() -> assertEquals(days, notes("counted")));
    }
  }

  @Test
  void parkedWorkStaysParkedUntilItIsRetried() {
    startAfter(HOUR, parcels.type);
    assertEquals(List.of(), notes("reminded"));
    assertEquals(List.of(), notes("told"));
    ParkedWork parked = system.parkedWork();
    List<ParkedWork.Item> items = parkedOfParcels();
    assertEquals(2, items.size());
    assertEquals(Optional.of("note"), items.getFirst().reminder());
    assertEquals(Optional.of(new ActorId("parcel", "p1")), items.getLast().sender());
    assertTrue(items.getLast().error().contains("refused fragile"), items::toString);

    items.forEach(item -> assertTrue(parked.retry(item.id())));
    advanceUntil(() -> {
      assertEquals(List.of("late"), notes("reminded"));
      assertEquals(List.of("fragile"), notes("told"));
      assertEquals(List.of(), parkedOfParcels());
    });
  }

  /// From `version-9` on, a workflow has a parked signal, too.
  private List<ParkedWork.Item> parkedOfParcels() {
    return system.parkedWork().list(10).stream()
        .filter(it -> !it.receiver().equals(new ActorId("shipment", "unread")))
        .sorted(Comparator.comparing(it -> it.receiver().name()))
        .toList();
  }
}

package dev.talma.actors.paths;

import static dev.talma.actors.paths.TieEvent.CLOSE;
import static dev.talma.actors.paths.TieEvent.CLOSE_HUNG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Says what each [event][TieEvent] does with each [kind][TieKind] of tie, for each [origin][TieOrigin].
/// After the event, the test fires all ties that the actor has ever set up, and sees which of them deliver.
///
/// | word | meaning |
/// |---|---|
/// | kept | the tie delivers |
/// | renewed | only the tie of the next run delivers |
/// | doubled | both deliver |
/// | lost | no tie delivers; the asker of a deferred reply gets a failure |
/// | awaited | the event does not end the run before the tie has delivered |
/// | ended | the event does not wait for a tie that has ended |
/// | refused | the call throws, because a move would lose the tie |
/// | fails | `TestActors.moving` fails the test after the message |
/// | `!` | Talma reports a crash, or `close()` throws |
/// | `-` | the cell does not run |
class TiesTest {
  private static final String TABLE =
      """
      KIND           ORIGIN      MOVE    DURABLE_MOVE TRIAL   RESUME RESTART REJECTION ROLLBACK IDLE    CLOSE   CLOSE_HUNG

      KEYED_TIMER    START       renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      KEYED_TIMER    FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      KEYED_TIMER    POLL        renewed renewed      -       kept   renewed kept      kept     awaited lost    lost
      KEYED_TIMER    MESSAGE     kept    kept         kept    kept   lost    kept      lost     awaited lost    lost
      KEYED_TIMER    RESTORING   kept    kept         kept    kept   lost    kept      lost     awaited lost    lost
      KEYED_TIMER    ENDED       -       -            -       -      -       ended     -        ended   -       -

      TIMER          START       renewed renewed      renewed kept   renewed renewed   kept     awaited lost    lost
      TIMER          FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      TIMER          POLL        renewed renewed      -       kept   renewed renewed   kept     awaited lost    lost
      TIMER          MESSAGE     refused refused      refused kept   lost    lost!     lost     awaited lost    lost
      TIMER          RESTORING   lost    lost         lost    kept   lost    lost      lost     awaited lost    lost
      TIMER          ENDED       -       -            -       -      -       ended     -        ended   -       -

      MONITOR        START       renewed renewed      renewed kept   renewed renewed   kept     awaited lost    lost
      MONITOR        FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      MONITOR        MESSAGE     refused refused      refused kept   lost    lost!     kept     awaited lost    lost
      MONITOR        RESTORING   lost    lost         lost    kept   lost    lost      kept     awaited lost    lost
      MONITOR        ENDED       -       -            -       -      -       ended     -        ended   -       -

      LINK           START       renewed renewed      doubled kept   doubled doubled   kept     awaited lost    lost
      LINK           FIRST_EVENT renewed renewed      doubled kept   doubled kept      kept     awaited lost    lost
      LINK           MESSAGE     refused refused      refused kept   kept    kept      kept     awaited lost    lost
      LINK           RESTORING   lost    lost         kept    kept   kept    kept      kept     awaited lost    lost
      LINK           ENDED       -       -            -       -      -       ended     -        ended   -       -

      FATAL_LINK     MESSAGE     refused refused      refused kept   kept    kept      kept     lost    lost    lost
      FATAL_LINK     RESTORING   lost    lost         kept    kept   kept    kept      kept     lost    lost    lost

      CHILD          START       renewed renewed      fails   kept   renewed renewed   kept     awaited lost    lost
      CHILD          FIRST_EVENT renewed renewed      fails   kept   renewed kept      kept     awaited lost    lost
      CHILD          MESSAGE     lost    lost         fails   kept   lost    lost!     kept     awaited lost    lost
      CHILD          RESTORING   lost    lost         lost    kept   lost    lost!     kept     awaited lost    lost
      CHILD          ENDED       -       -            -       -      -       ended     -        ended   -       -

      SUBSCRIPTION   START       renewed renewed      renewed kept   renewed renewed   kept     renewed lost    lost
      SUBSCRIPTION   FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     renewed lost    lost
      SUBSCRIPTION   MESSAGE     refused refused      refused kept   lost    lost!     kept     lost    lost    lost
      SUBSCRIPTION   RESTORING   lost    lost         lost    kept   lost    lost      kept     lost    lost    lost
      SUBSCRIPTION   ENDED       -       -            -       -      -       ended     -        ended   -       -

      TOPIC          START       renewed renewed      renewed kept   renewed renewed   kept     awaited lost    lost
      TOPIC          FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      TOPIC          MESSAGE     refused refused      fails   kept   lost    lost!     kept     awaited lost    lost
      TOPIC          RESTORING   lost    lost         lost    kept   lost    lost      kept     awaited lost    lost
      TOPIC          ENDED       -       -            -       -      -       ended     -        ended   -       -

      STREAM         START       renewed renewed      renewed kept   renewed renewed   kept     awaited lost    lost
      STREAM         FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      STREAM         MESSAGE     refused refused      fails   kept   lost    lost!     kept     awaited lost    lost
      STREAM         RESTORING   lost    lost         lost    kept   lost    lost      kept     awaited lost    lost
      STREAM         ENDED       -       -            -       -      -       ended     -        ended   -       -

      ADAPTER        START       renewed renewed      renewed kept   renewed renewed   kept     awaited lost    lost
      ADAPTER        FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     awaited lost    lost
      ADAPTER        MESSAGE     refused refused      refused kept   lost    lost!     kept     awaited lost    lost
      ADAPTER        RESTORING   lost    lost         lost    kept   lost    lost      kept     awaited lost    lost

      ASK            START       renewed renewed      renewed kept   renewed renewed   kept     awaited awaited lost
      ASK            FIRST_EVENT awaited awaited      awaited kept   renewed kept      kept     awaited awaited lost
      ASK            POLL        renewed renewed      -       kept   renewed renewed   kept     awaited awaited lost
      ASK            MESSAGE     awaited awaited      awaited kept   lost    lost!     lost     awaited awaited lost
      ASK            RESTORING   awaited awaited      awaited kept   lost    lost!     lost     awaited awaited lost
      ASK            ENDED       ended   ended        -       -      -       ended     -        ended   ended   ended

      ASK_ASYNC      START       renewed renewed      doubled kept   doubled doubled   kept     awaited lost    lost
      ASK_ASYNC      FIRST_EVENT renewed renewed      doubled kept   doubled kept      kept     awaited lost    lost
      ASK_ASYNC      MESSAGE     lost    lost         kept    kept   kept    kept      lost     awaited lost    lost
      ASK_ASYNC      RESTORING   lost    lost         kept    kept   kept    kept      lost     awaited lost    lost
      ASK_ASYNC      ENDED       -       -            -       -      -       ended     -        ended   -       -

      TASK           START       renewed renewed      renewed kept   renewed renewed   kept     awaited lost    lost
      TASK           FIRST_EVENT awaited awaited      awaited kept   renewed kept      kept     awaited awaited lost
      TASK           POLL        renewed renewed      -       kept   renewed renewed   kept     awaited lost    lost
      TASK           MESSAGE     awaited awaited      awaited kept   lost    lost!     kept     awaited awaited lost!
      TASK           RESTORING   awaited awaited      awaited kept   lost    lost!     kept     awaited awaited lost!
      TASK           ENDED       ended   ended        -       -      -       ended     -        ended   ended   ended

      DEFERRED_REPLY MESSAGE     lost    lost         fails   kept   lost    lost!     lost     awaited lost    lost
      DEFERRED_REPLY RESTORING   lost    lost         fails   kept   lost    lost!     lost     awaited lost    lost
      DEFERRED_REPLY ENDED       -       -            -       -      -       ended     -        ended   -       -

      READER         MESSAGE     lost    lost         lost    kept   lost    lost!     lost     awaited lost    lost
      READER         RESTORING   lost    lost         lost    kept   lost    lost!     lost     awaited lost    lost
      READER         ENDED       -       -            -       -      -       ended     -        ended   -       -

      LIBRARY_OBJECT START       renewed renewed      renewed kept   renewed renewed   kept     renewed lost    lost
      LIBRARY_OBJECT FIRST_EVENT renewed renewed      renewed kept   renewed kept      kept     renewed lost    lost
      LIBRARY_OBJECT MESSAGE     lost    lost         lost    kept   lost    lost      kept     lost    lost    lost
      LIBRARY_OBJECT RESTORING   lost    lost         lost    kept   lost    lost      kept     lost    lost    lost

      LOCK           START       renewed renewed      -       kept   renewed renewed   kept     renewed -       -
      LOCK           FIRST_EVENT renewed renewed      -       kept   renewed kept      kept     renewed -       -
      LOCK           MESSAGE     lost    lost         -       kept   lost    lost      kept     lost    -       -
      LOCK           RESTORING   lost    lost         -       kept   lost    lost      kept     lost    -       -
      LOCK           ENDED       -       -            -       -      -       ended     -        ended   -       -
      """;

  @Test
  void eachTieMeetsTheEventsOfOneSystem() {
    check(cell -> cell.kind != TieKind.LOCK && !endsSystem(cell), TieSystems::runInOneSystem);
  }

  @Test
  void eachTieMeetsAShutdown() {
    check(cell -> cell.event == CLOSE, TieSystems::runAcrossAClose);
  }

  @Test
  void eachTieThatNeverFiresMeetsAShutdown() {
    check(cell -> cell.event == CLOSE_HUNG, TieSystems::runAcrossAClose);
  }

  @Test
  @Tag("gate")
  void eachTieMeetsAMove() {
    check(cell -> cell.event.isMove(), TieSystems::runAcrossAMove);
  }

  @Test
  @Tag("gate")
  void aLockMeetsTheEventsOfOneNode() {
    check(cell -> cell.kind == TieKind.LOCK && !endsSystem(cell), TieSystems::runOnOneNode);
  }

  @Test
  void tableHasEachKindAndEachEvent() {
    List<TieCell> ofMessages =
        cells().stream().filter(cell -> cell.origin == TieOrigin.MESSAGE).toList();
    assertEquals(
        List.of(TieKind.values()), ofMessages.stream().map(it -> it.kind).distinct().toList());
    assertEquals(
        List.of(TieEvent.values()), ofMessages.stream().map(it -> it.event).distinct().toList());
  }

  private static boolean endsSystem(TieCell cell) {
    return cell.event.isMove() || cell.event == CLOSE || cell.event == CLOSE_HUNG;
  }

  private static void check(Predicate<TieCell> selection, Consumer<TieSystems> run) {
    List<TieCell> cells = cells().stream().filter(selection).toList();
    run.accept(new TieSystems(cells));
    assertEquals(
        List.of(),
        cells.stream()
            .filter(cell -> !cell.outcome().equals(cell.expected))
            .map(cell -> "%n%s is %s instead of %s".formatted(cell, cell.outcome(), cell.expected))
            .toList());
  }

  private static List<TieCell> cells() {
    List<String[]> rows =
        TABLE.lines().filter(line -> !line.isBlank()).map(line -> line.split(" +")).toList();
    List<TieEvent> events = Stream.of(rows.getFirst()).skip(2).map(TieEvent::valueOf).toList();
    List<TieCell> cells = new ArrayList<>();
    for (String[] row : rows.subList(1, rows.size())) {
      for (int i = 0; i < events.size(); i++) {
        if (!row[i + 2].equals("-")) {
          cells.add(
              new TieCell(
                  TieKind.valueOf(row[0]), TieOrigin.valueOf(row[1]), events.get(i), row[i + 2]));
        }
      }
    }
    return cells;
  }
}

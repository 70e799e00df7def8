package dev.talma.durable.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Context;
import dev.talma.durable.Rows;
import dev.talma.durable.StoredMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The statement of each actor: one row for each change of its balance.
final class Statements {
  static final Rows<Line> LINES = Rows.of("statement", Line.class);

  private static final int PAGE = 5;

  record Line(long before, long after) {}

  private Statements() {}

  /// The number of the next line is in the row `count`, so a lost or repeated change would show.
  static void add(Teller.Book book, Teller.Book next, Context<Teller> ctx) {
    StoredMap<Line> lines = ctx.rows(LINES);
    long count = lines.get("count").map(Line::after).orElse(0L);
    lines.put("count", new Line(count, count + 1));
    lines.put(keyOf(count), new Line(book.balance(), next.balance()));
  }

  private static String keyOf(long index) {
    return "line %08d".formatted(index);
  }

  static List<Line> page(int first, Context<Teller> ctx) {
    String after = first == 0 ? "" : keyOf(first - 1L);
    return List.copyOf(ctx.rows(LINES).startingWith("line ", after, PAGE).values());
  }

  /// Checks that the lines of an actor lead to its balance, without a gap.
  ///
  /// @param pages asks the actor
  static void check(Teller.Book book, Function<Teller.Statement, List<Line>> pages) {
    List<Line> lines = new ArrayList<>();
    while (lines.addAll(pages.apply(new Teller.Statement(lines.size())))) {
      // there may be another page
    }
    long balance = 0;
    for (Line line : lines) {
      assertEquals(balance, line.before(), lines::toString);
      balance = line.after();
    }
    assertEquals(book.balance(), balance, lines::toString);
    assertEquals(book.paid().size() + book.got().size(), lines.size(), lines::toString);
  }
}

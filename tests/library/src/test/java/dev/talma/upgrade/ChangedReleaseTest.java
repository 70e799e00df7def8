package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.RehearsalReport.Finding;
import dev.talma.store.Stores;
import dev.talma.support.Release;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rehearses releases whose classes keep their names, and change.
@Tag("long")
class ChangedReleaseTest {
  private static final String SHOP =
      """
      import dev.talma.*;
      import dev.talma.durable.ValueType;
      import dev.talma.store.Projection;
      import dev.talma.workflow.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.function.Consumer;

      public class Shop {
        public record Approved(String by) {}
        public record Label(String tracking) {}
        public record Page(int offset) {}
        public record Money(int cents) {}
        public record Item(String sku, int size) {}
        public record Cart(Money total, List<String> tags, Set<Item> items, Map<Item, String> notes) {}
        public sealed interface Account {}
        public record Pay(Money amount) implements Account, Request<Account, Money> {}
        public record Interest(Money amount) implements Account {}

        static final ActorType<Account> ACCOUNT =
            ActorType.of("account", Account.class, () -> Actor.<Account, Cart>stateful(Shop::cart, (cart, message, ctx) -> {
                  if (message instanceof Pay pay) {
                    ctx.remind("interest", Duration.ofDays(1), new Interest(pay.amount()));
                    ctx.emit(pay.amount());
                    ctx.reply(pay, pay.amount());
                  }
                  return cart;
                }))
                .withState(Cart.class).durable().withEvents(Money.class);

        static Cart cart() {
          List<Item> items = List.of(new Item("tea", 1), new Item("tea", 2));
          return new Cart(new Money(0), List.of("a", "a"), Set.copyOf(items), Map.of(items.get(0), "x", items.get(1), "y"));
        }

        static final Projection SUMS = Projection.sending("sums", ACCOUNT, Money.class, (_, _) -> {});

        static final WorkflowType<String, String> ORDER = WorkflowType.resilient("order", String.class, String.class, (_, flow) -> {
          flow.ask("pay", ACCOUNT, "ada", new Pay(new Money(5)));
          flow.receive(Approved.class);
          flow.step("price", Money.class, _ -> new Money(1));
          flow.step("ship", ValueType.listOf(Label.class), _ -> {
            flow.attempt().checkpoint(Page.class, new Page(1));
            return List.of(new Label("T1"));
          });
          return "shipped";
        }).withMessages(Approved.class);

        public static final ActorType<?>[] TYPES = {ACCOUNT, ORDER.actors(), SUMS.actors()};

        public static final Consumer<ActorSystem> LOAD = system -> {
          ORDER.on(system, "waiting").start("x");
          ORDER.on(system, "ended").start("x").deliver("m", new Approved("Ada"));
          ORDER.on(system, "ended").result(Duration.ofSeconds(40));
          while (!ORDER.on(system, "waiting").status().detail().contains("Approved")) {
            Thread.yield();
          }
          SUMS.awaitCurrent(system, Duration.ofSeconds(40));
        };
      }
      """;

  @TempDir static Path folder;

  @BeforeAll
  static void runFirstRelease() {
    run(new Release(SHOP), folder.resolve("shop.db"));
  }

  @SuppressWarnings("unchecked") // see the source above
  private static void run(Release release, Path file) {
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(file))
                    .withTypes(release.get("TYPES", ActorType[].class))
                    .withAskTimeout(Duration.ofSeconds(40)))) {
      ((Consumer<ActorSystem>) release.get("LOAD", Consumer.class)).accept(system);
    }
  }

  /// @param changes regular expressions, each followed by its replacement
  private static Rehearsal next(String... changes) {
    String source = SHOP;
    for (int i = 0; i < changes.length; i += 2) {
      source = source.replaceAll(changes[i], changes[i + 1]);
    }
    return Rehearsal.of(
        folder.resolve("shop.db"), new Release(source).get("TYPES", ActorType[].class));
  }

  private static Finding only(RehearsalReport report, int exitCode, String cause) {
    assertEquals(
        List.of(exitCode, 1),
        List.of(report.exitCode(), report.findings().size()),
        report::toString);
    assertTrue(report.findings().getFirst().cause().contains(cause), report::toString);
    return report.findings().getFirst();
  }

  @ParameterizedTest
  @CsvSource({"String by", "String tracking", "int offset", "int cents"})
  void renamedFieldIsOneFindingAlsoWhereNoReplayReaches(String field) {
    String name = field.substring(field.indexOf(' ') + 1);
    only(next(field, field + "2").run(), 1, name + "2");
    String declared = "@dev.talma.codec.KnownAs(\"%s\") %s2".formatted(name, field);
    assertEquals(List.of(), next(field, declared).run().findings());
  }

  @Test
  void entriesThatMergeAreReported() {
    only(
        next("List<String> tags", "Set<String> tags", "List.of\\(\"a\", \"a\"\\)", "Set.of()")
            .run(),
        1,
        "tags, only 1 of 2");
    String[] withoutSize = {", int size", "", "\"tea\", \\d", "\"tea\""};
    only(next(withoutSize).run(), 1, "items, only 1 of 2");
    only(
        next(
                ", int size",
                "",
                "\"tea\", \\d",
                "\"tea\"",
                "Set<Item>",
                "List<Item>",
                "Set.copyOf",
                "List.copyOf")
            .run(),
        1,
        "notes, only 1 of 2");
  }

  @Test
  void renamedProjectionCountsTheEventsThatItAppliesAgain() {
    Rehearsal renamed = next("\"sums\"", "\"totals\"");
    RehearsalReport report = renamed.run();
    assertEquals(1, report.exitCode());
    assertTrue(
        report
            .toString()
            .contains(
                "events: 2\n  Cause:    The new projection totals will apply these stored events. The program no longer has sums"),
        report::toString);
    assertEquals(2, only(renamed.withIgnored("projection-sums").run(), 0, "will apply").count());
    Rehearsal fromNow =
        next("\"sums\"", "\"totals\"", "\\(_, _\\) -> \\{}\\)", "(_, _) -> {}).fromNow()");
    assertEquals(List.of(), fromNow.withIgnored("projection-sums").run().findings());
  }

  @Test
  void renamedProjectionFromNowCountsTheEventsThatItLeavesOut(@TempDir Path other) {
    Path file = other.resolve("shop.db");
    var first = new Release(SHOP);
    run(first, file);
    run(first, file); // a projection reports its position at its start
    String later = SHOP.replace("\"waiting\"", "\"waits\"").replace("\"ended\"", "\"over\"");
    run(new Release(later.replace(", SUMS.actors()", "").replaceAll("SUMS.await.*", "")), file);

    String renamed =
        SHOP.replace("\"sums\"", "\"totals\"").replace("(_, _) -> {})", "(_, _) -> {}).fromNow()");
    RehearsalReport report =
        Rehearsal.of(file, new Release(renamed).get("TYPES", ActorType[].class)).run();
    assertEquals(1, report.exitCode());
    assertTrue(report.toString().contains("Up to 2 wait for it now"), report::toString);
  }

  @Test
  void renamedRequestCountsTheIdsThatAreRefused() {
    RehearsalReport report = next("Pay\\b", "Charge").run();
    assertTrue(
        report
            .toString()
            .contains(
                "replies: 2\n  Cause:    The type has no request Pay. After the deploy, an askOnce"),
        report::toString);
  }
}

package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.SystemSettings;
import dev.talma.durable.Transactions;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// A database gets no work that no system would resume.
@ParameterizedClass
@EnumSource(
    value = DataTestBase.Setup.class,
    names = {"SQLITE", "POSTGRES"})
class UnregisteredTypesTest extends DataTestBase {
  private static final Add PAY = new Add(30);

  private final Purses purses = new Purses(Style.FUNCTION);
  private final ActorType<Add> tills =
      ActorType.statefulFrom(
              "till", Add.class, Integer.class, 0, (sum, add, _) -> sum + add.coins())
          .durable();

  @BeforeEach
  void giveScripts() {
    purses.scripts.put(
        "reminds",
        (balance, add, ctx) -> {
          ctx.remind("later", Duration.ofDays(1), new Add(0));
          ctx.reply(add, 0);
          return balance - add.coins();
        });
    purses.scripts.put(
        "sends",
        (balance, add, ctx) -> {
          ctx.system().actor(tills, "1").send(add);
          ctx.reply(add, 0);
          return balance - add.coins();
        });
  }

  private void restartWith(ActorType<?>... registered) {
    crash();
    types = List.of(registered);
  }

  private void assertRejected(String purse, String type) {
    var failure =
        assertThrows(AskException.class, () -> system().actor(purses.type, purse).ask(PAY));
    assertContains("The type \"" + type + "\" is not registered", failure);
    crash();
    assertEquals(100, purses.balance(system(), purse));
  }

  private void sendInTransaction(ActorSystem system) throws SQLException {
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      Transactions.of(system).send(connection, purses.type, "bob", PAY);
      connection.commit();
    }
  }

  @Test
  @Tag("DU-56")
  void workOfAnUnregisteredTypeIsRejected() {
    restartWith();
    assertRejected("reminds", "purse");
    assertRejected("sends", "purse");
    assertContains(
        "is not registered",
        assertThrows(IllegalStateException.class, () -> sendInTransaction(system())));
    assertEquals(List.of("0"), sql("select count(*) from talma_inbox"));

    restartWith(purses.type);
    assertRejected("sends", "till");
  }

  @Test
  @Tag("DU-56")
  void jobNeedsNoTypesOnceItsServiceHasStarted() throws SQLException {
    restartWith(purses.type, tills);
    assertEquals(100, purses.balance(system(), "ada")); // creates the tables
    clock()
        .advanceUntil(
            Duration.ofSeconds(1),
            () ->
                assertEquals(
                    List.of("2"), sql("select count(*) from talma_mark where kind = 'calls'")));

    restartWith();
    assertEquals(0, system().actor(purses.type, "reminds").ask(PAY));
    assertEquals(0, system().actor(purses.type, "sends").ask(PAY));
    restartWith();
    sendInTransaction(system());

    restartWith(purses.type, tills);
    Await.untilPasses(PATIENCE, () -> assertEquals(130, purses.balance(system(), "bob")));
  }

  @Test
  @Tag("DU-56")
  void secondCallAddsTypesAndReplacesThoseWithTheSameName() {
    ActorType<Add> stub = new Purses(Style.LOOP).type;
    assertEquals(
        List.of(tills, stub),
        SystemSettings.defaults().withTypes(purses.type).withTypes(tills).withTypes(stub).types());
  }
}

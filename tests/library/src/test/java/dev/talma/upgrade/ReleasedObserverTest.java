package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedCode.RELEASE_4;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.cluster.Cluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.observer.ObserverPage;
import dev.talma.store.Stores;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import dev.talma.workflow.WorkflowPage;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The page of a new node asks a node of an earlier release, and the other way round.
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES) // the release may have to be compiled
class ReleasedObserverTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String CANCEL = "'remedy':{'action':'cancel','step':'','suffix':''}";
  private static final String START = "'after':{'type':'','name':''}";

  private record Watch(ActorRef<String> to) implements Subscribe<Watch, String> {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        RELEASE_4,
        ReleasedCode.RELEASE_5,
        ReleasedCode.RELEASE_6,
        ReleasedCode.RELEASE_7,
        ReleasedCode.RELEASE_8,
        ReleasedCode.RELEASE_9,
        ReleasedCode.RELEASE_10,
        ReleasedCode.RELEASE_11
      })
  void pagesWorkInBothDirections(String commit, @TempDir Path folder) throws Exception {
    String url = TestPostgres.newDatabase("select 1").getUrl();
    String released = ReleasedCode.classPath(commit, folder);
    Process old =
        JavaProcess.start(released, ObservedNode.class, ProcessBuilder.Redirect.INHERIT, url);
    try (Cluster node = ObservedNode.join("new", url)) {
      assertTrue(node.awaitMembers(2, PATIENCE));
      ObserverPage page = ObserverPage.of(node);
      UnaryOperator<String> ofOld = question -> ObservedNode.ask(page, "old", question);
      String first = startOn("old", node);
      awaitReply(ofOld, details(first), "'action':'retry'");
      assertContains(
          List.of(RELEASE_4, ReleasedCode.RELEASE_5, ReleasedCode.RELEASE_6).contains(commit)
              ? "'release':null"
              : "'release':'",
          ofOld.apply("{'type':'Pulse'}"));
      assertContains(
          "'release':'" + dev.talma.admin.Release.CURRENT + "'",
          ObservedNode.ask(page, "new", "{'type':'Pulse'}"));
      assertContains(
          // Release 4 cannot filter by cause, and must not cancel all workflows instead.
          commit.equals(RELEASE_4) ? "'type':'Failed'" : "'type':'Mended','done':0",
          ofOld.apply(
              "{'type':'Mend','change':{'type':'Matches','filter':{'name':'','cause':'other'},"
                  + START
                  + ","
                  + CANCEL
                  + "}}"));
      cancel(ofOld, first);
      assertContains("'mayBeUndone':true", ofOld.apply(preview(first)));
      assertContains("'mayBeUndone':true", ObservedNode.ask(page, "new", preview(first)));

      String second = startOn("new", node);
      cancel(question -> ask(old, question), second);
      assertContains(
          commit.equals(RELEASE_4) ? "open question" : "'mayBeUndone':true",
          ask(old, preview(second)));
      assertContains("'mayBeUndone':true", ofOld.apply(preview(second)));
      awaitReply(
          question -> ObservedNode.ask(page, "new", question), details(second), "'verb':'cancel'");

      Probe<Watch> feed = Probe.in(node, "feed");
      var _ = Probe.in(node, "viewer", ActorStream.of(node, feed.ref(), Watch::new));
      assertContains("'streams':{'open':1", ObservedNode.ask(page, "new", "{'type':'Pulse'}"));
      assertContains("ProbeActor", ask(old, "{'type':'Pulse'}"));
      old.outputWriter().close();
      assertTrue(old.waitFor(PATIENCE));
    } finally {
      old.destroyForcibly();
    }
  }

  /// The old node stores no keys, and would ignore them in a filter.
  @Test
  @Tag("WQ-3")
  void keysWorkBesideANodeOfRelease6(@TempDir Path folder) throws Exception {
    String url = TestPostgres.newDatabase("select 1").getUrl();
    Index<String> item = Index.of("item", String.class, Set::of);
    var orders = ObservedNode.ORDERS.withIndex(item);
    WorkflowQuery tea = WorkflowQuery.all().withKey(item, "tea");
    Process old =
        JavaProcess.start(
            ReleasedCode.classPath(ReleasedCode.RELEASE_6, folder),
            ObservedNode.class,
            ProcessBuilder.Redirect.INHERIT,
            url);
    try (Cluster node = ObservedNode.join("new", url, orders)) {
      assertTrue(node.awaitMembers(2, PATIENCE));
      assertEquals(List.of(), orders.find(node, tea).entries());
      List<String> names = List.of(startOn("old", node, orders), startOn("new", node, orders));
      Await.untilPasses(
          PATIENCE,
          () ->
              assertEquals(
                  names.reversed(),
                  orders.find(node, tea).entries().stream()
                      .map(WorkflowPage.Entry::name)
                      .toList()));

      ObserverPage page = ObserverPage.of(node);
      String filter = "'filter':{'name':'','keys':['item=rice']}," + START;
      String change = "{'type':'Matches'," + filter + "," + CANCEL + "}";
      String guarded = "{'type':'Mend','change':{'type':'MatchesByKey','matches':" + change + "}}";
      for (String question :
          List.of(
              guarded,
              "{'type':'Mend','change':" + change + "}",
              "{'type':'WorkflowsByKey','question':{'type':'Workflows'," + filter + "}}")) {
        assertContains("'type':'Failed'", ObservedNode.ask(page, "old", question));
      }
      assertContains("MatchesByKey", ask(old, guarded));
      assertContains("'type':'Mended','done':0", ObservedNode.ask(page, "new", guarded));
      names.forEach(it -> assertEquals(Phase.STUCK, orders.on(node, it).status().phase()));
      old.outputWriter().close();
      assertTrue(old.waitFor(PATIENCE));
    } finally {
      old.destroyForcibly();
    }
  }

  /// The old node would ignore a position in a filter, and would log a signal that it took from the store.
  @Test
  void positionsAndSignalsAreSafeBesideANodeOfRelease11(@TempDir Path folder) throws Exception {
    var database = TestPostgres.newDatabase("select 1");
    String url = database.getUrl();
    var orders = ObservedNode.ORDERS.withMessages(String.class).withOperatorMessages(String.class);
    Process old =
        JavaProcess.start(
            ReleasedCode.classPath(ReleasedCode.RELEASE_11, folder),
            ObservedNode.class,
            ProcessBuilder.Redirect.INHERIT,
            url);
    try {
      ActorId order;
      try (Cluster node = ObservedNode.join("new", url, orders)) {
        assertTrue(node.awaitMembers(2, PATIENCE));
        order = new ActorId("order", startOn("old", node, orders));
        assertOldNodeRejectsNewQuestions(ObserverPage.of(node), old, order.name());
        Await.until(
            "the order is stuck, and not cancelled",
            PATIENCE,
            () -> orders.on(node, order.name()).status().phase() == Phase.STUCK);
      }
      try (StoreAdmin store = Stores.admin(database)) {
        Intervention signal = Intervention.signal(order, "a", "String", "\"yes\"", "grace");
        Intervention later = Intervention.retryNow(order, "grace");
        store.request(signal);
        store.request(later);
        Await.until(
            "the old node has answered", PATIENCE, () -> store.takeAnswer(later).isPresent());
        assertEquals(List.of(signal), store.requested());

        try (Cluster node = ObservedNode.join("new", url, orders)) {
          assertEquals(
              Optional.of(""),
              Await.value(
                  "the new node has answered",
                  PATIENCE,
                  () -> store.takeAnswer(signal),
                  Optional::isPresent));
          ObserverPage page = ObserverPage.of(node);
          awaitReply(
              it -> ObservedNode.ask(page, "old", it), details(order.name()), "'verb':'signal'");
          awaitReply(it -> ask(old, it), details(order.name()), "'name':'String a'");
        }
      }
      old.outputWriter().close();
      assertTrue(old.waitFor(PATIENCE));
    } finally {
      old.destroyForcibly();
    }
  }

  private static void assertOldNodeRejectsNewQuestions(
      ObserverPage page, Process old, String order) {
    UnaryOperator<String> ofOld = question -> ObservedNode.ask(page, "old", question);
    String filter = "'filter':{'name':'','position':{'at':'step other','notAt':[]}}," + START;
    String change = "{'type':'Matches'," + filter + "," + CANCEL + "}";
    String guarded =
        "{'type':'Mend','change':{'type':'MatchesByPosition','matches':" + change + "}}";
    for (String question :
        List.of(
            guarded,
            "{'type':'Mend','change':" + change + "}",
            "{'type':'Mend','change':{'type':'MatchesByKey','matches':" + change + "}}",
            "{'type':'CountMatches'," + filter + "," + CANCEL + "}",
            "{'type':'Workflows'," + filter + "}")) {
      assertContains("older Talma, which cannot filter by call", ofOld.apply(question));
    }
    assertContains("MatchesByPosition", ask(old, guarded));
    assertContains("'type':'Mended','done':0", ObservedNode.ask(page, "new", guarded));
    String listed =
        "{'type':'Mend','change':{'type':'Listed','workflows':[{'type':'order','name':'%s'},{'type':'order','name':'none'}],%s}}"
            .formatted(order, CANCEL.replace("cancel", "retry"));
    assertContains("'type':'Mended','done':1,'refusals':['", ofOld.apply(listed));
    assertContains("older Talma, which cannot summarize", ofOld.apply("{'type':'Summarize'}"));
    assertContains(
        "older Talma, which cannot send a signal",
        ofOld.apply(
            "{'type':'Mend','change':{'type':'Signal','workflow':{'type':'order','name':'%s'},'id':'a','messageClass':'String','json':'1'}}"
                .formatted(order)));
  }

  private static String startOn(String owner, Cluster node) {
    return startOn(owner, node, ObservedNode.ORDERS);
  }

  private static String startOn(String owner, Cluster node, WorkflowType<String, String> orders) {
    Supplier<Optional<String>> search =
        () ->
            IntStream.range(0, 100)
                .mapToObj(it -> owner + it)
                .filter(
                    it ->
                        node.owner(orders.actors(), it)
                            .filter(member -> member.name().equals(owner))
                            .isPresent())
                .findFirst();
    String name =
        Await.value("the node has names", PATIENCE, search::get, Optional::isPresent).orElseThrow();
    var order = orders.on(node, name).start("tea");
    Await.until("the order is stuck", PATIENCE, () -> order.status().phase() == Phase.STUCK);
    return name;
  }

  private static void cancel(UnaryOperator<String> page, String name) {
    awaitReply(page, "{'type':'Pulse'}", "'hasStore':true");
    awaitReply(page, "{'type':'Inventory','parked':1}", "'label':'STUCK'");
    awaitReply(
        page,
        "{'type':'Workflows','isNewestFirst':true,'filter':{'name':''}," + START + "}",
        "no road");
    assertContains(
        "'type':'Done'",
        page.apply(
            "{'type':'Mend','change':{'type':'OneWorkflow','workflow':{'type':'order','name':'%s'},%s}}"
                .formatted(name, CANCEL)));
    awaitReply(page, details(name), "'phase':'CANCELLED'");
  }

  private static String details(String name) {
    return "{'type':'Details','path':'/order:" + name + "'}";
  }

  private static String preview(String name) {
    return "{'type':'Mend','change':{'type':'Rerun','workflow':{'type':'order','name':'%s'},'name':'','step':'','undone':[],'standing':[],'isPreview':true,'takesFields':true}}"
        .formatted(name);
  }

  private static String ask(Process old, String question) {
    try {
      old.outputWriter().append(question).append('\n').flush();
      return old.inputReader().readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void awaitReply(UnaryOperator<String> page, String question, String part) {
    Await.untilPasses(PATIENCE, () -> assertContains(part, page.apply(question)));
  }

  private static void assertContains(String part, String reply) {
    assertTrue(reply.contains(part), reply);
  }
}

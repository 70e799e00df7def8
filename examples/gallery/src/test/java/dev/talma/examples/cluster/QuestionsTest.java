package dev.talma.examples.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Cluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests asks from the command line.
class QuestionsTest {
  private static String ask(Cluster cluster, String words) throws UsageException {
    return Questions.parse(List.of(words.split(" "))).ask(cluster);
  }

  @Test
  void answersReadAsWords() throws Exception {
    try (var node =
        Cluster.join(settings -> ExampleTypes.known(settings).withRoles(ExampleTypes.ROLE))) {
      assertEquals("5", ask(node, "counter visits increment 5"));
      assertEquals("6", ask(node, "counter visits increment"));
      assertEquals("4", ask(node, "counter visits increment -2"));
      assertEquals("4", ask(node, "counter visits get"));
      assertEquals("not there", ask(node, "cache c get k"));
      assertEquals("1 entries, 0 hits, 1 misses", ask(node, "cache c put k v"));
      assertEquals("v", ask(node, "cache c get k"));
      assertEquals("1 entries, 1 hits, 1 misses", ask(node, "cache c stats"));
      assertEquals("no services", ask(node, "registry services list"));
      assertEquals("runs on node", ask(node, "service mail start"));
      assertEquals("mail on node", ask(node, "registry services list"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "counter",
        "counter visits",
        "counter visits reset",
        "counter visits get 1",
        "counter visits increment many",
        "cache c put k",
        "planet mars get"
      })
  void invalidQuestionIsRefused(String words) {
    var e = assertThrows(UsageException.class, () -> Questions.parse(List.of(words.split(" "))));
    assertTrue(
        e.getMessage()
            .matches(".*(needs a number, and not .*|an ask needs a type, .*|is no question)"));
  }
}

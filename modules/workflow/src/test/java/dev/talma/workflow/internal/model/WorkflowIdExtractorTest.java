package dev.talma.workflow.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkflowIdExtractorTest {
  private static String json(String text) {
    return text.replace('\'', '"');
  }

  @Test
  void idOfTheOutermostObjectCountsAtAnyPlace() {
    assertEquals(Optional.of("7"), WorkflowIdExtractor.in(json("{'id':'7','trace':{'cut o")));
    assertEquals(
        Optional.of("7"), WorkflowIdExtractor.in(json("{'all':[{'id':'8'}], 'id' : '7'}")));
    assertEquals(
        Optional.of("7"), WorkflowIdExtractor.in(json("{'a':'\\'id\\':\\'8\\' {\\\\','id':'7'}")));
  }

  @Test
  void textWithoutAWholeIdTellsNothing() {
    assertEquals(Optional.empty(), WorkflowIdExtractor.in(json("{'id':'12")));
    assertEquals(Optional.empty(), WorkflowIdExtractor.in(json("{'id':''}")));
    assertEquals(Optional.empty(), WorkflowIdExtractor.in(json("{'result':{'id':'8'}}")));
  }

  @Test
  void mentionCountsOnlyIfTheIdCannotBeRead() {
    assertFalse(WorkflowIdExtractor.mayBelongTo(json("{'id':'7','result':'8'}"), "8"));
    assertTrue(WorkflowIdExtractor.mayBelongTo("<workflow id=8/>", "8"));
  }
}

package dev.talma.workflow.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredIdTest {
  private static String json(String text) {
    return text.replace('\'', '"');
  }

  @Test
  void idOfTheOutermostObjectCountsAtAnyPlace() {
    assertEquals(Optional.of("7"), StoredId.in(json("{'id':'7','trace':{'cut o")));
    assertEquals(Optional.of("7"), StoredId.in(json("{'all':[{'id':'8'}], 'id' : '7'}")));
    assertEquals(Optional.of("7"), StoredId.in(json("{'a':'\\'id\\':\\'8\\' {\\\\','id':'7'}")));
  }

  @Test
  void textWithoutAWholeIdTellsNothing() {
    assertEquals(Optional.empty(), StoredId.in(json("{'id':'12")));
    assertEquals(Optional.empty(), StoredId.in(json("{'id':''}")));
    assertEquals(Optional.empty(), StoredId.in(json("{'result':{'id':'8'}}")));
  }

  @Test
  void mentionCountsOnlyIfTheIdCannotBeRead() {
    assertFalse(StoredId.mayBelongTo(json("{'id':'7','result':'8'}"), "8"));
    assertTrue(StoredId.mayBelongTo("<workflow id=8/>", "8"));
  }
}

package dev.talma.workflow.internal.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.workflow.internal.run.UndoPlan.Action;
import dev.talma.workflow.internal.run.UndoPlan.Outcome;
import dev.talma.workflow.internal.run.UndoPlan.Round;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndoPlanTest {
  private record Undo(int place, Outcome outcome) implements UndoPlan.Candidate {}

  /// A number is the place of a call whose undo runs.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the calls of a workflow                       | it continues          | it fails or is cancelled
          pivot                                           | -                     | -
          OPEN                                            | -                     | 1
          SUCCEEDED                                       | -                     | 1
          FAILED                                          | 1                     | 1
          CANCELLED                                       | 1                     | 1
          NO_EFFECT                                       | drop 1                | -
          LEFT_WORK                                       | ask 1                 | ask 1
          OPEN pivot                                      | -                     | -
          SUCCEEDED pivot                                 | -                     | -
          FAILED pivot                                    | 1                     | 1
          CANCELLED pivot                                 | 1                     | 1
          NO_EFFECT pivot                                 | drop 1                | drop 1
          LEFT_WORK pivot                                 | ask 1                 | ask 1
          SUCCEEDED SUCCEEDED NO_EFFECT                   | drop 3                | 2, 1
          SUCCEEDED FAILED SUCCEEDED                      | 2                     | 3, 2, 1
          FAILED SUCCEEDED CANCELLED                      | 3, 1                  | 3, 2, 1
          SUCCEEDED pivot SUCCEEDED pivot SUCCEEDED       | -                     | 3
          FAILED SUCCEEDED FAILED pivot SUCCEEDED FAILED  | 5, 3, 1               | 3, 1, 5, 4
          LEFT_WORK FAILED pivot LEFT_WORK SUCCEEDED      | ask 3, ask 1, 2       | ask 3, ask 1, 2, 4
          """)
  void undosFollowTheTable(String calls, String ifItContinues, String ifItFails) {
    assertEquals(ifItContinues, undosOf(calls, Round.CONTINUE));
    assertEquals(ifItFails, undosOf(calls, Round.BEFORE_ROLLBACK, Round.ROLLBACK));
  }

  private static String undosOf(String calls, Round... rounds) {
    List<Undo> left = new ArrayList<>();
    int pivot = 0;
    for (String word : calls.split(" ", -1)) {
      if (word.equals("pivot")) {
        pivot = left.size();
      } else {
        left.add(new Undo(left.size() + 1, Outcome.valueOf(word)));
      }
    }
    List<String> done = new ArrayList<>();
    for (Round round : rounds) {
      for (Undo undo : UndoPlan.of(round, left, pivot)) {
        left.remove(undo);
        Action action = round == Round.ROLLBACK ? Action.RUN : UndoPlan.actionFor(undo.outcome());
        done.add(
            switch (action) {
              case RUN -> String.valueOf(undo.place());
              case ASK_OPERATOR -> "ask " + undo.place();
              case DROP -> "drop " + undo.place();
            });
      }
    }
    return done.isEmpty() ? "-" : String.join(", ", done);
  }
}

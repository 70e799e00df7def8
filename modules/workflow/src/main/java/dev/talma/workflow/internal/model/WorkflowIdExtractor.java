package dev.talma.workflow.internal.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads [Progress#id()] in the text of a stored state. No other module reads that id. This class needs
/// no JSON library, because a program with a store of its own may have none.
public final class WorkflowIdExtractor {
  private static final Pattern ID = Pattern.compile("\"id\"\\s*:\\s*\"([^\"\\\\]+)\"");

  private WorkflowIdExtractor() {}

  /// {@return the id; empty if the text has none, or ends before it} The field may stand anywhere in
  /// the outermost object. The ids in nested objects, such as a result, do not count.
  ///
  /// @param state a stored state, or its beginning
  public static Optional<String> in(String state) {
    int depth = 0;
    boolean isInString = false;
    boolean isEscaped = false;
    for (int i = 0; i < state.length(); i++) {
      char next = state.charAt(i);
      if (isInString) {
        isInString = isEscaped || next != '"';
        isEscaped = !isEscaped && next == '\\';
      } else if (next == '"') {
        Matcher id = depth == 1 ? ID.matcher(state).region(i, state.length()) : null;
        if (id != null && id.lookingAt()) {
          return Optional.of(id.group(1));
        }
        isInString = true;
      } else if (next == '{' || next == '}') {
        depth += next == '{' ? 1 : -1;
      }
    }
    return Optional.empty();
  }

  /// {@return whether a whole state may belong to the workflow with an id} A store of the program's own
  /// need not write JSON. Then each mention of the id counts.
  public static boolean mayBelongTo(String state, String id) {
    return in(state).map(id::equals).orElseGet(() -> state.contains(id));
  }
}

package dev.talma.workflow.internal.model;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a workflow leaves behind that its parent has to respect.
///
/// @param hasPivot whether the workflow, or a child of it, has passed a pivot
/// @param hasUndos whether it is done, and has effects that a failure would have undone
/// @param isDoubtful whether its result may not name these effects: see [Basis]
/// @param running the children that it, or an ended child of it, has left open at its return
/// @param differsByTime read it with [#hasOtherTime()]
public record Remains(
    boolean hasPivot,
    boolean hasUndos,
    boolean isDoubtful,
    List<String> running,
    Optional<Boolean> differsByTime) {
  public static final Remains NONE = new Remains(false, false, false, List.of(), Optional.empty());

  /// Whether `flow.now()` is the only reason for [#isDoubtful()].
  public boolean hasOtherTime() {
    return differsByTime.orElse(false);
  }

  public Remains withPivot(boolean value) {
    return new Remains(value, hasUndos, isDoubtful, running, differsByTime);
  }

  /// {@return the values of the entries that follow the end in the parent's journal}
  List<Encoded> marks() {
    List<Encoded> marks = new ArrayList<>();
    if (hasPivot) {
      marks.add(Encoded.CHILD_PIVOT);
    }
    if (hasUndos) {
      marks.add(Encoded.CHILD_UNDOS);
    }
    if (isDoubtful) {
      marks.add(Encoded.CHILD_DOUBT);
    }
    if (hasOtherTime()) {
      marks.add(Encoded.CHILD_OTHER_TIME);
    }
    if (!running.isEmpty()) {
      marks.add(
          new Encoded(
              Encoded.CHILD_RUNNING,
              running.stream()
                  .map(it -> URLEncoder.encode(it, StandardCharsets.UTF_8))
                  .collect(Collectors.joining(" ", "\"", "\""))));
    }
    return marks;
  }

  /// Whether a value is one of the [#marks()].
  public static boolean isMark(Encoded value) {
    return !of(List.of(value)).equals(NONE) || value.is(Encoded.CHILD_ABANDONED);
  }

  static Remains of(List<Encoded> marks) {
    return new Remains(
        marks.contains(Encoded.CHILD_PIVOT),
        marks.contains(Encoded.CHILD_UNDOS),
        marks.contains(Encoded.CHILD_DOUBT),
        marks.stream()
            .filter(it -> it.type().equals(Encoded.CHILD_RUNNING))
            .flatMap(it -> Stream.of(it.json().replace("\"", "").split(" ", -1)))
            .map(it -> URLDecoder.decode(it, StandardCharsets.UTF_8))
            .toList(),
        Optional.of(true).filter(_ -> marks.contains(Encoded.CHILD_OTHER_TIME)));
  }
}

package dev.talma.workflow.internal.model;

import java.util.ArrayList;
import java.util.List;

/// What a workflow leaves behind that its parent has to respect.
///
/// @param hasPivot whether the workflow, or a child of it, has passed a pivot
/// @param hasUndos whether it is done, and has effects that a failure would have undone
/// @param isDoubtful whether its result may not name these effects: see [Basis]
public record Remains(boolean hasPivot, boolean hasUndos, boolean isDoubtful) {
  public static final Remains NONE = new Remains(false, false, false);

  public Remains withPivot(boolean value) {
    return new Remains(value, hasUndos, isDoubtful);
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
    return marks;
  }

  static Remains of(List<Encoded> marks) {
    return new Remains(
        marks.contains(Encoded.CHILD_PIVOT),
        marks.contains(Encoded.CHILD_UNDOS),
        marks.contains(Encoded.CHILD_DOUBT));
  }
}

package dev.talma.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.durable.Intervention;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;

/// The object of [Intervention#skipUndo]. It stands in the name of the intervention, because a new
/// action would break the switches of programs. No id of parked work has a slash.
///
/// @param workflow the name of the workflow
/// @param name the name of the undo
public record StuckUndo(String workflow, String name) {

  /// {@return the undo that an intervention skips; empty if it does something else}
  public static Optional<StuckUndo> of(Intervention wanted) {
    String[] parts = wanted.name().split("/", 3);
    if (wanted.action() != Intervention.Action.DISCARD
        || parts.length < 3
        || !parts[0].equals("undo")) {
      return Optional.empty();
    }
    try {
      return Optional.of(new StuckUndo(parts[2], URLDecoder.decode(parts[1], UTF_8)));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  public String id() {
    return "undo/" + URLEncoder.encode(name, UTF_8) + "/" + workflow;
  }
}

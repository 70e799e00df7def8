package dev.talma.workflow;

import dev.talma.durable.ActorId;
import dev.talma.workflow.inspect.NewestFirst.Place;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Optional;

/// Converts the positions in a list of workflows to strings for a URL, and back.
///
/// @param order names the order of the list, because a position means nothing in another order
record PageCursors(String type, String order) {
  /// A name can have half of a surrogate pair, which only the modified UTF-8 of a stream keeps.
  String write(Place place) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeUTF(
          String.join(" ", order, place.changed().toString(), place.phase(), place.actor().name()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
  }

  /// {@return the position; empty for the empty text}
  Optional<Place> read(String cursor) {
    if (cursor.isEmpty()) {
      return Optional.empty();
    }
    try (var in =
        new DataInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(cursor)))) {
      String[] parts = in.readUTF().split(" ", 4);
      if (parts.length < 4 || !parts[0].equals(order)) {
        throw new IOException("The cursor is not for the order " + order);
      }
      return Optional.of(
          new Place(
              OffsetDateTime.parse(parts[1]).toInstant(), new ActorId(type, parts[3]), parts[2]));
    } catch (IOException | IllegalArgumentException | DateTimeException wrong) {
      throw new IllegalArgumentException(
          "The cursor does not belong to this query of the workflow type %s. Pass the next() of the page before, or the empty string"
              .formatted(type),
          wrong);
    }
  }
}

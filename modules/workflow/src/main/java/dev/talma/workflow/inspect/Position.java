package dev.talma.workflow.inspect;

import java.time.Instant;
import java.util.Optional;

/// Where an open workflow stands: its open call, and the failure of that call.
///
/// @param call the kind and the name, such as `step charge`. Another workflow is named by its type, as
///   in `join shipment`
/// @param exception the name of the exception's class; the empty string if the call has not failed
/// @param message the message of the exception, or else why the workflow is stuck; may be empty
/// @param since when the call has begun. A retry does not change it. A bug has no stored time
public record Position(String call, String exception, String message, Optional<Instant> since) {
  /// The call of a workflow whose own code has failed, or whose call is not stored.
  static final String FUNCTION = "the function";
}

package dev.talma.internal;

import dev.talma.Request;
import dev.talma.plumbing.SystemRequest;

/// Asks the owner of parked work to let the work come again. The reply says whether it was parked.
///
/// @param id the id of the work
public record RetryParked(String id)
    implements SystemRequest<Boolean>, Request<RetryParked, Boolean> {}

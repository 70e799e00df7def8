package dev.talma.durable;

import java.util.Optional;

/// What a store keeps about a handled request, beside its [StoredReply].
///
/// @param kind the first of the request's [names][Translator#namesOf]
/// @param request the request as text, if its type [compares
///   requests][dev.talma.ActorType#withRequestComparison()]; otherwise a hash of its values
/// @param failure the cause as text, if the actor has [failed][dev.talma.Context#fail] the request
public record RequestNote(String kind, Optional<String> request, Optional<String> failure) {}

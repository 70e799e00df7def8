package dev.talma.otp;

/// The result of all callbacks of a [GenServer] that send no reply, such as [GenServer#handleCast],
/// [GenServer#handleInfo] and [GenServer#handleContinue].
///
/// @param <S> the type of the state
public sealed interface CastResult<S> permits NoReply, Stop {}

/// The behaviours of Erlang/OTP and Elixir.
///
/// - [dev.talma.otp.GenServer] and [dev.talma.otp.GenStateMachine]: servers with a state.
/// - [dev.talma.otp.Supervisor] and [dev.talma.otp.DynamicSupervisor]: start and restart children.
/// - [dev.talma.otp.Registry]: finds actors by key.
/// - [dev.talma.otp.Task] and [dev.talma.otp.Agent]: run work and keep state for other actors.
/// - [dev.talma.otp.Sys]: inspects running servers.
///
/// Each behaviour is an actor, so other actors can own, link and monitor it. The package uses only
/// the public API of the core.
@NullMarked
package dev.talma.otp;

import org.jspecify.annotations.NullMarked;

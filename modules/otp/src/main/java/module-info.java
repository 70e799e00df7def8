/// The behaviours of Erlang/OTP and Elixir: generic servers and state machines, supervision trees,
/// registries, tasks and agents.
@SuppressWarnings("module") // the codec is built after this module
module dev.talma.otp {
  requires transitive dev.talma;
  requires org.slf4j;
  requires static org.jspecify;

  exports dev.talma.otp;

  opens dev.talma.otp to
      dev.talma.codec; // which writes casts for other nodes

  provides dev.talma.plumbing.SystemProtocol with
      dev.talma.otp.ServerProtocol;
}

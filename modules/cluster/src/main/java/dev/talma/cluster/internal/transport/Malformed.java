package dev.talma.cluster.internal.transport;

import io.netty.handler.codec.DecoderException;
import java.io.Serial;

/// Thrown if a peer has sent bytes that do not follow the protocol. The text of the exception says
/// what is wrong, for the log.
final class Malformed extends DecoderException {
  @Serial private static final long serialVersionUID = 1L;

  private final HandshakeRejection kind;

  Malformed(String what) {
    this(HandshakeRejection.MALFORMED, what);
  }

  Malformed(HandshakeRejection kind, String what) {
    super(what);
    this.kind = kind;
  }

  HandshakeRejection kind() {
    return kind;
  }
}

package dev.talma.cluster.internal.transport;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;

/// A peer that is a plain socket, so that a test can send any bytes.
final class RawPeer implements AutoCloseable {
  /// A frame that was received.
  record Got(byte type, byte[] payload) {
    String sentence() {
      return new String(payload, 1, payload.length - 1, StandardCharsets.UTF_8);
    }
  }

  final Socket socket = new Socket();
  final DataOutputStream out;
  final DataInputStream in;

  RawPeer(Address to) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setReceiveBufferSize(64 << 10);
    socket.setSoTimeout(20_000);
    socket.connect(new InetSocketAddress(to.host(), to.port()));
    out = new DataOutputStream(socket.getOutputStream());
    in = new DataInputStream(socket.getInputStream());
  }

  static Hello hello(String cluster, NodeId node) {
    return new Hello(ProtocolVersions.KNOWN, cluster, node, new Address("127.0.0.1", 1), 4 << 20)
        .withChallenge(false);
  }

  void sayHello(Hello hello) throws IOException {
    out.writeInt(WireFormat.MAGIC);
    out.write(hello.frame());
  }

  /// Exchanges the hello frames, and proves the secret of this JVM. {@return the node's hello frame}
  Hello greet(Hello own) throws IOException {
    sayHello(own);
    readMagic();
    Hello node = Hello.read(Unpooled.wrappedBuffer(read().payload()));
    send(WireFormat.PROOF, AccountSecret.ofJvm().proof(true, own, node));
    return node;
  }

  void sayHeard() throws IOException {
    send(WireFormat.HEARD, new byte[0]);
  }

  void send(byte type, byte[] payload) throws IOException {
    out.writeInt(payload.length);
    out.writeByte(type);
    out.write(payload);
  }

  void readMagic() throws IOException {
    int magic = in.readInt();
    if (magic != WireFormat.MAGIC) {
      throw new IOException("no magic, but " + Integer.toHexString(magic));
    }
  }

  Got read() throws IOException {
    int length = in.readInt();
    byte type = in.readByte();
    return new Got(type, in.readNBytes(length));
  }

  private void sendCompletion(byte type) throws IOException {
    FinalHandshakeFrame completion =
        new FinalHandshakeFrame(
            ChannelResumeState.NONE, Nodes.settings().limits().messages(), new byte[0]);
    out.write(completion.frame(type).array());
  }

  /// Completes the handshake. If the name of this peer is lower than the name of the node, this
  /// peer proposes the session.
  RawPeer joined(String name) throws IOException {
    Hello node = greet(hello("test", new NodeId(name, "raw")));
    boolean leads = name.compareTo(node.node().name()) < 0;
    if (leads) {
      sendCompletion(WireFormat.OPEN);
    } else {
      sayHeard();
    }
    Got answer = read();
    if (answer.type() != (leads ? WireFormat.OPENED : WireFormat.OPEN)) {
      throw new IOException("no session, but " + answer.type());
    }
    if (!leads) {
      sendCompletion(WireFormat.OPENED);
    }
    return this;
  }

  /// {@return whether the other side closes the connection, either normally or with a reset}
  boolean isClosedByPeer() throws IOException {
    try {
      while (true) {
        read();
      }
    } catch (EOFException | SocketException e) {
      return true;
    }
  }

  void reset() throws IOException {
    socket.setSoLinger(true, 0);
    socket.close();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

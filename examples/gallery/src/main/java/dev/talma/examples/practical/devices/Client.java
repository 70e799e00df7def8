package dev.talma.examples.practical.devices;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Queue;

/// Plays a device or an operator.
final class Client implements AutoCloseable {
  private final Socket socket;
  private final BufferedReader in;
  private final Queue<String> commands = new ArrayDeque<>(); // those that came before an answer

  Client(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(90_000);
    in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
  }

  String ask(String line) throws IOException {
    write(line + "\n");
    return answer();
  }

  void write(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(US_ASCII));
  }

  String answer() throws IOException {
    String line = readLine();
    for (; line.startsWith("COMMAND "); line = readLine()) {
      commands.add(line);
    }
    return line;
  }

  boolean hasCommand() {
    return !commands.isEmpty();
  }

  String awaitCommand() throws IOException {
    return hasCommand() ? commands.remove() : readLine();
  }

  private String readLine() throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new EOFException("the gateway has closed the connection");
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

package dev.talma.durable;

import dev.talma.support.Tier;
import java.io.IOException;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;

/// A network namespace with one address, on a bridge in the namespace of this JVM. It ends with
/// this JVM at the latest.
public final class Namespace implements AutoCloseable {
  /// The address of the bridge.
  public static final String HUB = "10.0.0.1";

  public final String address;
  private final Process holder;

  /// Creates the bridge.
  public static void createHub() throws IOException {
    if (NetworkInterface.networkInterfaces().anyMatch(each -> !each.getName().equals("lo"))) {
      throw new IllegalStateException("This JVM needs an empty network namespace of its own");
    }
    ip(
        List.of(),
        "link add name hub type bridge",
        "link set hub address 02:00:00:00:00:01 up",
        "addr add " + HUB + "/24 dev hub");
  }

  /// @param number the last byte of the address
  Namespace(int number) throws IOException {
    Tier.rejectIfQuick("a process");
    address = "10.0.0." + number;
    holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat").start();
    String _ = holder.inputReader().readLine(); // now the namespace exists
    ip(
        List.of(),
        "link add name port" + number + " type veth peer name wire netns " + holder.pid(),
        "link set port" + number + " master hub up");
    ip(launcher(), "addr add " + address + "/24 dev wire", "link set wire up", "link set lo up");
  }

  /// {@return the words before a command that runs in this namespace}
  List<String> launcher() {
    return List.of("nsenter", "--net", "--target", Long.toString(holder.pid()));
  }

  /// Loses all packets to an address, without an error for their sender.
  public void drop(String to) throws IOException {
    ip(launcher(), "neigh replace " + to + " lladdr 02:00:00:00:00:ff dev wire nud permanent");
  }

  public void heal() throws IOException {
    ip(launcher(), "neigh flush dev wire nud permanent");
  }

  private static void ip(List<String> launcher, String... commands) throws IOException {
    for (String command : commands) {
      List<String> words = new ArrayList<>(launcher);
      words.addAll(List.of(("ip " + command).split(" ")));
      if (new ProcessBuilder(words).inheritIO().start().onExit().join().exitValue() != 0) {
        throw new IOException(words + " has failed");
      }
    }
  }

  @Override
  public void close() {
    holder.destroy();
  }
}

package dev.talma.cli;

import dev.talma.cluster.Certificates;
import dev.talma.cluster.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "cert",
    description = "Makes an authority if there is none, and certificates for nodes, to try TLS.")
final class CertCommand implements Runnable {
  @Parameters(index = "0", paramLabel = "DIR", description = "The folder for the files.")
  private Path folder = Path.of("");

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "NAME[=HOST,...]",
      description =
          "A node, with the names or addresses at which other nodes reach it; by default localhost,"
              + " 127.0.0.1 and ::1.")
  private List<String> names = new ArrayList<>();

  @Mixin private ResultPrinter output = new ResultPrinter();

  @Override
  public void run() {
    List<Certificates.Node> nodes = names.stream().map(CertCommand::node).toList();
    List<Tls> made;
    try {
      made = Certificates.create(folder, nodes);
    } catch (IOException e) {
      throw CommandFailure.failed(String.valueOf(e.getMessage()));
    }
    Path authority = made.getFirst().authority();
    List<ResultFields> files = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    lines.addAll(List.of("The authority that signs, which all nodes trust:", "  " + authority));
    for (int i = 0; i < nodes.size(); i++) {
      Certificates.Node node = nodes.get(i);
      Tls tls = made.get(i);
      files.add(
          new ResultFields()
              .and("name", node.name())
              .and("hosts", node.hosts())
              .and("certificate", tls.certificate())
              .and("key", tls.key()));
      lines.add("For " + node.name() + ", reached at " + String.join(", ", node.hosts()) + ":");
      lines.add("  " + tls.certificate());
      lines.add("  " + tls.key() + "   (secret)");
    }
    lines.add("");
    lines.add("Each node needs its two files and the authority's certificate, and no more.");
    lines.add("For development only: everybody who has the authority's key can make nodes.");
    lines.add("");
    lines.add("  Tls.pem(certificate, key, authority)   in a program");
    lines.add("  --tls " + folder + "   for the commands members, observe and node");
    output.result(new ResultFields().and("authority", authority).and("nodes", files), lines);
  }

  private static Certificates.Node node(String text) {
    try {
      return Certificates.Node.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandFailure.wrongUse(String.valueOf(e.getMessage()));
    }
  }
}

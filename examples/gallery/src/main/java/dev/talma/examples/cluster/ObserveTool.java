package dev.talma.examples.cluster;

import dev.talma.observer.Observer;
import dev.talma.observer.ObserverSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Joins a cluster as a client, and opens the page of the observer, until Ctrl-C.
final class ObserveTool {
  private static final Duration DAY = Duration.ofDays(1);

  private ObserveTool() {}

  static int run(List<String> arguments) throws Exception {
    Set<String> valued = new HashSet<>(Visitor.VALUED);
    valued.add("page");
    Set<String> flags = new HashSet<>(Visitor.FLAGS);
    flags.add("control");
    CommandLine line = CommandLine.parse(arguments, valued, flags);
    line.noRest();
    int port = NodeOptions.port(line.find("page").orElse("0"), "--page");
    ObserverSettings page = ObserverSettings.defaults().withPort(port);
    ObserverSettings settings = line.has("control") ? page.withControl() : page;
    var visitor = Visitor.join(line, UnaryOperator.identity());
    Runtime.getRuntime().addShutdownHook(new Thread(visitor::close));
    System.out.println(Observer.open(visitor.cluster(), _ -> settings).address());
    while (!visitor.cluster().awaitTermination(DAY)) {} // until Ctrl-C
    return 0;
  }
}

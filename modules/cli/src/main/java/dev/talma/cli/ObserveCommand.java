package dev.talma.cli;

import dev.talma.cluster.Cluster;
import dev.talma.observer.Observer;
import dev.talma.observer.ObserverSettings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "observe",
    description = "Shows the nodes that have talma-observer on a web page, until Ctrl-C.")
final class ObserveCommand implements Callable<Integer> {
  private static final Duration DAY = Duration.ofDays(1);

  @Mixin private ClusterOptions client = new ClusterOptions();

  @Option(names = "--page", paramLabel = "PORT", description = "By default, a free port.")
  private int port;

  @Option(
      names = "--control",
      description = "Lets the page stop actors, retry parked work and repair workflows.")
  private boolean hasControl;

  @Mixin private ResultPrinter output = new ResultPrinter();

  @Override
  public Integer call() throws InterruptedException {
    ObserverSettings page = page();
    try (Cluster cluster = client.join()) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
      URI address = Observer.open(cluster, _ -> page).address();
      output.result(new ResultFields().and("address", address), List.of(address.toString()));
      while (!cluster.awaitTermination(DAY)) {
        // until Ctrl-C
      }
    }
    return 0;
  }

  private ObserverSettings page() {
    try {
      ObserverSettings page = ObserverSettings.defaults().withPort(port);
      return hasControl ? page.withControl() : page;
    } catch (IllegalArgumentException e) {
      throw CommandFailure.wrongUse("--page: " + e.getMessage());
    }
  }
}

package dev.talma.cli;

import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "sql",
    description = "Prints the SQL that creates or migrates the tables in PostgreSQL.")
final class SqlCommand implements Runnable {
  enum Part {
    STORE,
    CLUSTER
  }

  @Parameters(
      paramLabel = "PART",
      arity = "0..1",
      description = "store or cluster; both by default. The SQL can run more than once.")
  private @Nullable Part part;

  @Mixin private ResultPrinter output = new ResultPrinter();

  @Override
  public void run() {
    String sql =
        (part == Part.CLUSTER ? "" : Stores.postgresSql())
            + (part == Part.STORE ? "" : Cluster.postgresSql());
    output.result(new ResultFields().and("sql", sql), sql.lines().toList());
  }
}

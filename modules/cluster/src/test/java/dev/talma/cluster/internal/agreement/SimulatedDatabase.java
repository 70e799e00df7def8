package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// An engine like PostgreSQL. A command can be lost, can take effect although its call fails, and
/// can take effect after later commands.
final class SimulatedDatabase {
  private final World world;
  private Table table;
  private long downUntil;

  SimulatedDatabase(World world, int shards) {
    this.world = world;
    Origin origin = new Origin(0, new NodeId("database", ""));
    this.table = new Table(View.founding(origin, List.of(), shards), Map.of());
  }

  void stopFor(long millis) {
    downUntil = world.now + millis * World.MILLI;
  }

  void call(SimulatedNode node, StoreAgreement agreement, List<Command> commands) {
    world.at(world.someDelay(), () -> arrive(node, agreement, commands));
  }

  private void arrive(SimulatedNode node, StoreAgreement agreement, List<Command> commands) {
    Random random = world.random;
    boolean works = world.now >= downUntil && world.isOpen(node.place, World.DATABASE);
    if (works && random.nextInt(300) >= world.loss) {
      commands.forEach(this::apply);
      Table read = table;
      node.later(world.someDelay(), () -> agreement.answered(read, node.clock()));
      return;
    }
    if (works) {
      for (Command command : commands.subList(0, random.nextInt(commands.size() + 1))) {
        world.at(random.nextInt(4000), () -> apply(command));
      }
    }
    node.later(random.nextInt(1000), agreement::failed);
  }

  private void apply(Command command) {
    table = table.after(command);
  }
}

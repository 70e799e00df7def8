package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// An engine like PostgreSQL. A command can be lost, can take effect although its call fails, and
/// can take effect after later commands.
final class SimulatedDatabase {
  private final World world;
  private MembershipTable table;
  private long downUntil;

  SimulatedDatabase(World world, int shards) {
    this.world = world;
    ClusterIdentity identity = new ClusterIdentity(0, new NodeId("database", ""));
    this.table = new MembershipTable(View.founding(identity, List.of(), shards), Map.of());
  }

  void stopFor(long millis) {
    downUntil = world.now + millis * World.MILLI;
  }

  void call(SimulatedNode node, StoreAgreement agreement, List<TableCommand> commands) {
    world.at(world.someDelay(), () -> arrive(node, agreement, commands));
  }

  private void arrive(SimulatedNode node, StoreAgreement agreement, List<TableCommand> commands) {
    Random random = world.random;
    boolean works = world.now >= downUntil && world.isOpen(node.place, World.DATABASE);
    if (works && random.nextInt(300) >= world.loss) {
      commands.forEach(this::apply);
      MembershipTable read = table;
      node.later(world.someDelay(), () -> agreement.onCallSucceeded(read, node.clock()));
      return;
    }
    if (works) {
      for (TableCommand command : commands.subList(0, random.nextInt(commands.size() + 1))) {
        world.at(random.nextInt(4000), () -> apply(command));
      }
    }
    node.later(random.nextInt(1000), agreement::onCallFailed);
  }

  private void apply(TableCommand command) {
    table = table.after(command);
  }
}

package dev.talma.cluster.internal.node;

import static java.util.stream.Collectors.joining;

import dev.talma.cluster.ClusterSettings;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rejects the types whose actors a deploy would empty although the program has not said so. Talma cannot
/// see local variables and fields, so only a declaration tells an account from an actor that keeps nothing.
public final class DeclaredStateCheck {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  private DeclaredStateCheck() {}

  /// A node without seeds and PostgreSQL looks for no other node.
  static void require(ClusterSettings settings) {
    if (settings.seeds().isEmpty() && settings.postgres().isEmpty()) {
      return;
    }
    String undeclared = undeclared(settings).collect(joining(", "));
    if (!undeclared.isEmpty()) {
      throw new IllegalArgumentException(
          ("The node %s does not start, because these actor types declare no state: %s. Their actors"
                  + " would lose their variables and fields at each deploy. To keep a state, use"
                  + " ActorType.stateful, or withState(State.class) with ctx.saved and ctx.save. If an"
                  + " actor may lose its variables and fields at each deploy, declare that with"
                  + " withConstantInitialState() on its type.")
              .formatted(settings.node(), undeclared));
    }
  }

  /// Tells the user of a development cluster which types production would reject.
  ///
  /// @param named the types that an earlier node of that cluster has logged; gets the new ones
  public static void warn(ClusterSettings settings, Set<String> named) {
    String undeclared = undeclared(settings).filter(named::add).collect(joining(", "));
    if (!undeclared.isEmpty()) {
      LOG.warn(
          "This development cluster runs actor types that Cluster.join would reject, because they declare no state: {}. Their actors lose their variables and fields at each move. Declare a state, or call withConstantInitialState()",
          undeclared);
    }
  }

  /// A client hosts no named actors.
  private static Stream<String> undeclared(ClusterSettings settings) {
    return settings.types().stream()
        .filter(_ -> !settings.isClient())
        .filter(type -> type.state().isEmpty() && !type.hasConstantInitialState())
        .map(type -> "\"" + type.name() + "\"");
  }
}

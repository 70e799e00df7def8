package dev.talma.cluster.internal.node;

import static java.util.stream.Collectors.joining;

import dev.talma.cluster.ClusterSettings;

/// Rejects the types whose actors a deploy would empty although the program has not said so. Talma cannot
/// see local variables and fields, so only a declaration tells an account from an actor that keeps nothing.
final class DeclaredStateCheck {
  private DeclaredStateCheck() {}

  /// A client hosts no named actors, and a node without seeds and PostgreSQL looks for no other node.
  static void require(ClusterSettings settings) {
    if (settings.isClient() || (settings.seeds().isEmpty() && settings.postgres().isEmpty())) {
      return;
    }
    String undeclared =
        settings.types().stream()
            .filter(type -> type.state().isEmpty() && !type.hasConstantInitialState())
            .map(type -> "\"" + type.name() + "\"")
            .collect(joining(", "));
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
}

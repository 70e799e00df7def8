package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.admin.Bound;
import java.util.List;

/// A [Bound] as it goes to the page. Its reason is a text, so that a newer node may have further ones.
record TypeBound(String actorType, String reason, long limit, int running, int waiting) {
  static List<TypeBound> in(ActorSystem system) {
    return Bound.in(system).stream()
        .map(it ->
            new TypeBound(it.type(), it.reason().words(), it.limit(), it.running(), it.waiting()))
        .toList();
  }
}

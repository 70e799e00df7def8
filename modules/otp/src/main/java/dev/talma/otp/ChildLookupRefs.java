package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.plumbing.ActorPaths;
import java.util.Optional;

/// Creates references to children. Such a reference looks up the present actor of the child at each
/// use.
final class ChildLookupRefs {
  private ChildLookupRefs() {}

  static <M> ActorRef<M> below(ActorSystem system, String parent, ChildSpec<M> child) {
    String path = parent + "/" + ActorPaths.segment(child.id());
    return system.via(parent.substring(1) + "/" + child.id(), () -> find(system, path));
  }

  @SuppressWarnings("unchecked") // the spec with this id has started the actor
  private static <M> Optional<ActorRef<M>> find(ActorSystem system, String path) {
    return system.find(path).filter(ref -> !ref.isEnding()).map(ref -> (ActorRef<M>) ref);
  }
}

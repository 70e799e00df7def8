package dev.talma.actors.streams;

import dev.talma.ActorType;
import java.util.List;

/// The set-ups of the tests of streams and topics: where the source runs, seen from its readers.
public enum Distance {
  LOCAL,
  REMOTE;

  /// {@return systems on real time}
  public Ends open(ActorType<?>... sources) {
    return open(false, List.of(sources), List.of());
  }

  /// {@return the systems of this set-up}
  ///
  /// @param sources the types that run at the source's end
  /// @param readers the types that run at the readers' end
  public Ends open(boolean hasVirtualTime, List<ActorType<?>> sources, List<ActorType<?>> readers) {
    return this == LOCAL
        ? new LocalEnds(hasVirtualTime, sources)
        : new RemoteEnds(hasVirtualTime, sources, readers);
  }
}

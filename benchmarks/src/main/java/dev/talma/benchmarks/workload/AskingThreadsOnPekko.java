package dev.talma.benchmarks.workload;

import dev.talma.benchmarks.workload.AskOnPekko.Get;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;

/// Does the same work as [AskingThreads], but with Pekko. Without a cluster, Pekko has no actors
/// that start by their names, so the threads find running actors in a map.
public class AskingThreadsOnPekko extends PekkoState {
  private final Scheduler scheduler = system().scheduler();
  private final Map<String, ActorRef<Get>> actors =
      AskingThreads.NAMES.stream()
          .collect(Collectors.toMap(name -> name, _ -> spawn(AskOnPekko.target())));

  void ask(String name) {
    int _ = AskOnPekko.askAndWait(Objects.requireNonNull(actors.get(name)), scheduler);
  }
}

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;

String signUp(String email, Workflow flow) {
  int account =
      flow.step(
          "create account",
          Integer.class,
          _ -> {
            IO.println("Creating an account for " + email);
            return 4711;
          });
  flow.sleep("pause", Duration.ofSeconds(3)); // press Ctrl-C now, and run the program again
  flow.run("send tips", _ -> IO.println("Sending tips for account " + account));
  return "account " + account + " is ready";
}

void main() {
  var signUps = WorkflowType.resilient("sign-up", String.class, String.class, this::signUp);
  var store = Stores.sqlite(Path.of("sign-ups.db"));
  try (var system =
      ActorSystem.create("app", s -> s.withStore(store).withTypes(signUps.actors()))) {
    var signUp = signUps.on(system, "user-1");
    signUp.start("ada@example.com");
    IO.println(signUp.result(Duration.ofMinutes(1)));
  }
}

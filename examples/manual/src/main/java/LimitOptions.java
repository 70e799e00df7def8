import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

record Job(String tenant, boolean isUrgent) {}

static final Limit MAILS = Limit.of("mails").withRate(100, Duration.ofMinutes(1));

static final Limit REPORTS = Limit.of("reports").withMaxRunning(10).withMaxRunningPerKey(2);

static final Limit IMPORTS = Limit.of("imports").withMaxRunningPerKey(1);

void sendMail(String key) {
  IO.println("Sending a mail");
}

void render(Job job) {
  IO.println("Rendering a report for " + job.tenant());
}

String importFiles(Job job, Workflow flow) {
  flow.run("mail", key -> sendMail(key), StepOptions.retry(Retry.upTo(8)).withLimit(MAILS));
  flow.run("render", _ -> render(job), StepOptions.limit(REPORTS.key(job.tenant())));
  Limit limit = REPORTS.key(job.tenant()).priority(job.isUrgent() ? 1 : 0);
  flow.run("render", _ -> render(job), StepOptions.limit(limit));
  return "imported";
}

void main() throws InterruptedException {
  var imports =
      WorkflowType.resilient("import", Job.class, String.class, this::importFiles)
          .withLimit(job -> IMPORTS.key(job.tenant()));
  try (var system =
      ActorSystem.create(
          "app",
          s ->
              s.withStore(new MemoryStore())
                  .withTypes(
                      imports.actors(), MAILS.actors(), REPORTS.actors(), IMPORTS.actors()))) {
    REPORTS.withMaxRunning(0).applyTo(system); // pauses the reports
    var job = imports.on(system, "1").start(new Job("acme", true));
    while (REPORTS.status(system).waiting() == 0) {
      Thread.sleep(50);
    }
    Limit.Status status = REPORTS.status(system);
    IO.println(status.running() + " running, " + status.waiting() + " waiting");
    REPORTS.applyTo(system); // restores the declared bounds
    IO.println(job.result(Duration.ofMinutes(1)));
  }
}

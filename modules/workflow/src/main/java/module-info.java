/// Workflows: blocking functions that survive crashes.
@SuppressWarnings({
  "module",
  "requires-automatic"
}) // the testkit is unknown here; Spring has no descriptors
module dev.talma.workflow {
  requires transitive dev.talma;
  requires transitive java.sql;
  requires transitive org.slf4j;
  requires static dev.talma.codec;
  requires static org.jspecify;
  requires static spring.beans;
  requires static spring.core;
  requires static spring.jdbc;
  requires static spring.tx;
  requires static tools.jackson.core;

  exports dev.talma.workflow;
  exports dev.talma.workflow.inspect to
      dev.talma.observer,
      dev.talma.testkit;

  // the codec writes the states and messages
  opens dev.talma.workflow to
      dev.talma.codec;
  opens dev.talma.workflow.inspect to
      dev.talma.codec;
  opens dev.talma.workflow.internal.limit to
      dev.talma.codec;
  opens dev.talma.workflow.internal.model to
      dev.talma.codec;

  provides dev.talma.jdbc.WarmUp.Work with
      dev.talma.workflow.internal.actor.WarmUpWorkflow;
}

/// Tools to test actors without sleeping: probes, bounded awaits and virtual time. Needs no test
/// framework.
module dev.talma.testkit {
  requires transitive dev.talma;
  requires org.slf4j;
  requires static ch.qos.logback.classic;
  requires static ch.qos.logback.core;
  requires static dev.talma.workflow;
  requires static org.jspecify;

  exports dev.talma.testkit;
}

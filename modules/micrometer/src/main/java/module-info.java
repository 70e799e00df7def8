/// Metrics of actor systems and cluster nodes for Micrometer.
@SuppressWarnings({
  "requires-automatic",
  "requires-transitive-automatic"
}) // Micrometer has no module-info
module dev.talma.micrometer {
  requires transitive dev.talma;
  requires transitive micrometer.core;
  requires static dev.talma.cluster; // absent in programs without a cluster
  requires static org.jspecify;

  exports dev.talma.micrometer;
}

/// Traces the messages of actors with OpenTelemetry.
@SuppressWarnings({
  "requires-automatic", // OpenTelemetry has no module descriptors
  "requires-transitive-automatic"
})
module dev.talma.opentelemetry {
  requires transitive dev.talma;
  requires transitive io.opentelemetry.api;
  requires io.opentelemetry.context;
  requires org.slf4j;
  requires static org.jspecify;

  exports dev.talma.opentelemetry;
}

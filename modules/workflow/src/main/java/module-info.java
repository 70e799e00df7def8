/// Workflows: blocking functions that survive crashes.
@SuppressWarnings("module") // the compiler does not know the codec module
module dev.talma.workflow {
  requires transitive dev.talma;
  requires transitive java.sql;
  requires org.slf4j;
  requires static org.jspecify;

  exports dev.talma.workflow;

  opens dev.talma.workflow to
      dev.talma.codec; // which writes the states and messages
}

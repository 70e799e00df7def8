/// The examples. The examples use only the exported packages of Talma.
@SuppressWarnings("requires-automatic") // the driver of PostgreSQL has no module descriptor
module dev.talma.examples {
  requires dev.failsafe.core;
  requires dev.talma;
  requires dev.talma.cluster;
  requires dev.talma.observer;
  requires dev.talma.otp;
  requires dev.talma.store;
  requires dev.talma.workflow;
  requires java.net.http;
  requires jdk.httpserver;
  requires org.java_websocket;
  requires org.postgresql.jdbc;
  requires org.slf4j;
  requires org.xerial.sqlitejdbc;
  requires static org.jspecify;

  // gives Talma access to the records that it stores, or sends to other nodes
  opens dev.talma.examples.basics to
      dev.talma.codec;
  opens dev.talma.examples.distributed to
      dev.talma.codec;
  opens dev.talma.examples.patterns to
      dev.talma.codec;
  opens dev.talma.examples.practical to
      dev.talma, // checks the initial state of ActorType.statefulFrom
      dev.talma.codec;
  opens dev.talma.examples.practical.devices to
      dev.talma.codec;
}

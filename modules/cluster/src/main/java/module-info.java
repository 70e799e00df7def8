/// Clusters of nodes: each node can reach the named actors of all nodes.
@SuppressWarnings("requires-automatic") // MicroRaft and Reactor have no module descriptors
module dev.talma.cluster {
  requires transitive dev.talma;
  requires transitive dev.talma.codec;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.transport;
  requires transitive java.sql;
  requires microraft;
  requires org.reactivestreams;
  requires org.slf4j;
  requires reactor.core;
  requires static org.jspecify;

  exports dev.talma.cluster;

  opens dev.talma.cluster.internal.link to
      dev.talma.codec;

  uses dev.talma.plumbing.SystemProtocol;
}

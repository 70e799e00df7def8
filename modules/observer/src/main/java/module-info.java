/// A live web page that shows the actors of a running system or cluster.
module dev.talma.observer {
  requires transitive dev.talma;
  requires dev.talma.codec;
  requires dev.talma.workflow;
  requires static dev.talma.cluster; // only for programs that use a cluster
  requires jdk.httpserver;
  requires org.slf4j;
  requires static org.jspecify;

  exports dev.talma.observer;

  opens dev.talma.observer to
      dev.talma.codec; // which converts the questions and replies
  opens dev.talma.observer.tables to
      dev.talma.codec;

  provides dev.talma.plumbing.SystemProtocol with
      dev.talma.observer.ObserverProtocol;
}

package dev.talma.examples.practical.wordcount;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Mailbox;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the input and delivers it in chunks, one for each [Demand]. The program needs little
/// memory even for large files, because the reader never reads more chunks than the coordinator has
/// demanded.
///
/// The code simply walks through a tree of files. An actor may block, so the code can wait for the
/// next demand in the middle of a file.
final class Reader {
  private final Options options;
  private final Mailbox<Demand> mailbox;
  private final ActorRef<Coordinator.Message> coordinator;
  private final Chunker chunker;

  private Reader(
      Options options, Mailbox<Demand> mailbox, ActorRef<Coordinator.Message> coordinator) {
    this.options = options;
    this.mailbox = mailbox;
    this.coordinator = coordinator;
    this.chunker = new Chunker(options.chunkSize(), options.alphabet(), this::deliver);
  }

  /// Asks for one more chunk.
  record Demand() {}

  static Actor<Demand> reader(Options options, ActorRef<Coordinator.Message> coordinator) {
    return (mailbox, ctx) -> {
      new Reader(options, mailbox, coordinator).readAll();
      coordinator.send(new Coordinator.EndOfInput());
      for (var _ : mailbox) {
        // there are no more chunks, so the reader ignores later demands
      }
    };
  }

  private void deliver(Chunk chunk) {
    mailbox.take(); // waits for a demand
    coordinator.send(new Coordinator.Deliver(chunk));
  }

  private void readAll() {
    for (Input input : options.inputs()) {
      switch (input) {
        case Input.Tree(Path root) -> readTree(root);
        case Input.Stream(String name, Input.Opener opener) -> read(name, opener);
        case Input.Illegal(String name, String why) -> complain(name, why);
      }
    }
  }

  private void readTree(Path root) {
    var tree =
        new FileTree(
            new FileTree.Visitor() {
              @Override
              public void file(Path path, long size) {
                read(path.toString(), () -> Files.newInputStream(path));
              }

              @Override
              public void failed(Path path, IOException why) {
                complain(path.toString(), Complaint.about(why));
              }
            });
    tree.visit(root);
  }

  private void read(String name, Input.Opener opener) {
    try (InputStream in = opener.open()) {
      chunker.cut(in);
    } catch (IOException e) {
      complain(name, Complaint.about(e));
    }
  }

  private void complain(String name, String why) {
    coordinator.send(new Coordinator.Unreadable(name, why));
  }
}

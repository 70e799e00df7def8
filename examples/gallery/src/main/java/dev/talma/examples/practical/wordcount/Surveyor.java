package dev.talma.examples.practical.wordcount;

import dev.talma.Actor;
import dev.talma.ActorRef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Adds up the sizes of the files for the progress bar. At the same time, the [Reader] already
/// reads the files.
final class Surveyor {

  /// {@return an actor that adds up the sizes of the inputs, and takes no messages}
  static Actor<Void> surveyor(List<Input> inputs, ActorRef<Screen.Message> screen) {
    return (mailbox, ctx) -> {
      var sum = new Sum();
      var tree = new FileTree(sum);
      for (Input input : inputs) {
        switch (input) {
          case Input.Tree(Path root) -> tree.visit(root);
          case Input.Stream _ -> {
            return; // its length is not known
          }
          case Input.Illegal _ -> {}
        }
      }
      screen.send(new Screen.Expect(sum.bytes));
    };
  }

  private static final class Sum implements FileTree.Visitor {
    private long bytes;

    @Override
    public void file(Path path, long size) {
      bytes += size;
    }

    @Override
    public void failed(Path path, IOException why) {} // the reader reports the problem
  }

  private Surveyor() {}
}

package dev.talma.examples.practical.wordcount;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/// Finds the files below a path, as `find -H PATH -type f` does. A symbolic link is followed only
/// if the path itself is the link. Below the path, links and all other entries that are not regular
/// files are left out.
final class FileTree {

  /// Gets the files that the search finds.
  interface Visitor {
    /// A file.
    void file(Path path, long size);

    /// A file or directory that cannot be accessed.
    void failed(Path path, IOException why);
  }

  private final Visitor visitor;

  FileTree(Visitor visitor) {
    this.visitor = visitor;
  }

  /// Visits a path from the command line. If the path is a directory, this method visits all files
  /// below it.
  void visit(Path named) {
    visit(named, /* isNamed= */ true);
  }

  private void visit(Path path, boolean isNamed) {
    BasicFileAttributes attributes;
    List<Path> entries;
    try {
      attributes = Files.readAttributes(path, BasicFileAttributes.class, links(isNamed));
      entries = attributes.isDirectory() ? entries(path) : List.of();
    } catch (IOException e) {
      visitor.failed(path, e);
      return;
    }
    if (attributes.isDirectory()) {
      entries.forEach(entry -> visit(entry, /* isNamed= */ false));
    } else if (attributes.isRegularFile() || isNamed) {
      visitor.file(path, attributes.size());
    }
  }

  private static LinkOption[] links(boolean follow) {
    return follow ? new LinkOption[0] : new LinkOption[] {LinkOption.NOFOLLOW_LINKS};
  }

  /// {@return all entries of a directory} The method closes the directory before it returns, so
  /// only one directory is open at a time, even in a deep tree.
  private static List<Path> entries(Path directory) throws IOException {
    List<Path> entries = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      stream.forEach(entries::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return entries;
  }
}

package com.example;

import dev.talma.store.Rehearsal;
import java.nio.file.Path;

/// Run this before a deploy. It checks that the code fits the stored work, and writes nothing.
class Rehearse {
  static void main() {
    var report = Rehearsal.of(Path.of("my-app.db"), Counter.TYPE, Welcome.TYPE.actors()).run();
    IO.println(report);
    System.exit(report.exitCode());
  }
}

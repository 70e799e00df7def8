package dev.talma.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests mistakes that the compiler must find. Each test compiles a snippet with one mistake, and
/// expects exactly one error, at the marked line. The corrected snippet must compile without an
/// error.
@Tag("gate")
class CompileErrorTest {
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /// All tests share one file manager, because it is slow to read the classes of the JDK.
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

  private static final String MISTAKE = "// <- here";

  private static final String PROTOCOL =
      """
      import dev.talma.*;

      sealed interface Counter {
        record Increment(int amount) implements Counter {}
        record Get() implements Counter, Request<Counter, Integer> {}
      }

      sealed interface Door {
        record Open() implements Door {}
        record IsOpen() implements Door, Request<Door, Boolean> {}
      }

      """;

  @TempDir Path output;

  @AfterAll
  static void closeTheFiles() throws IOException {
    FILES.close();
  }

  /// {@return the errors that the compiler reports for a source text}
  private List<Diagnostic<? extends JavaFileObject>> errors(String source) {
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    JavaFileObject file =
        new SimpleJavaFileObject(URI.create("string:///Snippet.java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }
        };
    COMPILER
        .getTask(
            null,
            FILES,
            diagnostics,
            List.of("-proc:none", "-d", output.toString(), "-cp", core().toString()),
            null,
            List.of(file))
        .call();
    return diagnostics.getDiagnostics().stream()
        .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
        .toList();
  }

  private static Path core() {
    try {
      return Path.of(ActorRef.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  /// @param code the code after the protocol; a comment marks the line with the mistake
  /// @param says a text that the error message must contain
  /// @param corrected the correct form of the marked line
  private void assertRefused(String code, String says, String corrected) {
    String source = PROTOCOL + code;
    List<String> lines = source.lines().toList();
    int line = 1;
    while (!lines.get(line - 1).endsWith(MISTAKE)) {
      line++;
    }
    var errors = errors(source);
    assertEquals(1, errors.size(), () -> "one error, but there are " + errors);
    assertEquals(line, errors.getFirst().getLineNumber(), () -> "" + errors.getFirst());
    String message = errors.getFirst().getMessage(Locale.ROOT);
    assertTrue(message.contains(says), message);

    String mistaken = lines.get(line - 1);
    assertFalse(mistaken.contains(corrected));
    assertEquals(List.of(), errors(source.replace(mistaken, corrected)));
  }

  @Test
  @Tag("X-3")
  void messageOfAnotherProtocolCannotBeSent() {
    assertRefused(
        """
        class Snippet {
          void use(ActorRef<Counter> counter) {
            counter.send(new Counter.Increment(1));
            counter.send(new Door.Open()); // <- here
          }
        }
        """,
        "Open cannot be converted to Counter",
        "    counter.send(new Counter.Increment(2));");
  }

  @Test
  @Tag("X-3")
  void requestOfAnotherProtocolCannotBeAsked() {
    assertRefused(
        """
        class Snippet {
          void use(ActorRef<Counter> counter) {
            counter.ask(new Door.IsOpen()); // <- here
          }
        }
        """,
        "IsOpen",
        "    counter.ask(new Counter.Get());");
  }

  @Test
  @Tag("X-4")
  void askReturnsTypeThatRequestDeclares() {
    assertRefused(
        """
        class Snippet {
          void use(ActorRef<Counter> counter) {
            int count = counter.ask(new Counter.Get());
            String text = counter.ask(new Counter.Get()); // <- here
          }
        }
        """,
        "String",
        "    String text = \"\" + counter.ask(new Counter.Get());");
  }

  @Test
  @Tag("X-5")
  void replyHasTypeThatRequestDeclares() {
    assertRefused(
        """
        class Snippet {
          Actor<Counter> counter() {
            return (mailbox, ctx) -> {
              int count = 0;
              for (var message : mailbox) {
                switch (message) {
                  case Counter.Increment(int amount) -> count += amount;
                  case Counter.Get get ->
                      ctx.reply(get, "text"); // <- here
                }
              }
            };
          }
        }
        """,
        "String",
        "              ctx.reply(get, count);");
  }

  @Test
  @Tag("X-5")
  void deferredReplyHasTypeThatRequestDeclares() {
    assertRefused(
        """
        class Snippet {
          void use(Context<Counter> ctx, Counter.Get get) {
            ReplyTo<Integer> to = ctx.deferReply(get);
            to.reply("text"); // <- here
          }
        }
        """,
        "cannot be converted to java.lang.Integer",
        "    to.reply(1);");
  }

  @Test
  @Tag("X-6")
  void switchWithoutEveryMessageIsRefused() {
    assertRefused(
        """
        class Snippet {
          Actor<Counter> counter() {
            return (mailbox, ctx) -> {
              for (var message : mailbox) {
                switch (message) { // <- here
                  case Counter.Get get -> ctx.reply(get, 1);
                }
              }
            };
          }
        }
        """,
        "does not cover all possible input values",
        "        switch (message) { case Counter.Increment _ -> {}");
  }

  @Test
  @Tag("X-3")
  void noticeOfMonitorMustBeMessageOfWatcher() {
    assertRefused(
        """
        class Snippet {
          void use(Context<Counter> ctx, ActorRef<Door> door) {
            ctx.monitor(door, down -> new Door.Open()); // <- here
          }
        }
        """,
        "Open cannot be converted to Counter",
        "    ctx.monitor(door, down -> new Counter.Increment(1));");
  }

  @Test
  @Tag("X-4")
  void counterExampleCompiles() {
    assertEquals(
        List.of(),
        errors(
            PROTOCOL
                + """
                class Snippet {
                  static Actor<Counter> counter() {
                    return (mailbox, ctx) -> {
                      int count = 0;
                      for (var msg : mailbox) {
                        switch (msg) {
                          case Counter.Increment(int amount) -> count += amount;
                          case Counter.Get get -> ctx.reply(get, count);
                        }
                      }
                    };
                  }

                  void main() {
                    try (var system = ActorSystem.create("demo")) {
                      ActorRef<Counter> ref = system.spawn("counter", counter());
                      ref.send(new Counter.Increment(5));
                      int result = ref.ask(new Counter.Get());
                    }
                  }
                }
                """));
  }
}

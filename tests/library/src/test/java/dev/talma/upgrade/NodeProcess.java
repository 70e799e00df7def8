package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import dev.talma.upgrade.Jobs.Attempt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A [NodeProgram] in a process of its own.
final class NodeProcess implements AutoCloseable {
  /// Longer than the timeouts of the program, whose exceptions say more.
  private static final Duration PATIENCE = Duration.ofSeconds(70);

  private final String name;
  private final Process process;
  private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

  NodeProcess(String name, String classPath, String database) throws IOException {
    this.name = name;
    process =
        JavaProcess.start(
            classPath, NodeProgram.class, ProcessBuilder.Redirect.INHERIT, name, database);
    Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(this::read));
  }

  private void read(String line) {
    if (line.startsWith(NodeProgram.REPLY)) {
      replies.add(line.substring(NodeProgram.REPLY.length()));
    } else if (line.startsWith(NodeProgram.ATTEMPT)) {
      attempts.add(Attempt.parse(line.substring(NodeProgram.ATTEMPT.length())));
    } else {
      System.out.println(name + ": " + line);
    }
  }

  /// {@return the reply to a command; after a failure, the text of the exception}
  String ask(String command) {
    try {
      process.outputWriter().append(command).append('\n').flush();
      String reply = replies.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      if (reply == null) {
        throw new IllegalStateException("The node " + name + " has not answered: " + command);
      }
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  void change(String command) {
    expect(command, "ok");
  }

  void expect(String command, Object reply) {
    assertEquals(reply.toString(), ask(command), () -> "the node " + name + ": " + command);
  }

  /// Repeats a command until it has a reply.
  void await(String command, Object reply) {
    Await.untilPasses(PATIENCE, () -> expect(command, reply));
  }

  /// Waits until a step of a workflow has begun on this node.
  void awaitAttempt(String workflow, String step) {
    Await.until(
        workflow + " has begun " + step + " on the node " + name,
        PATIENCE,
        () -> steps(workflow).contains(step));
  }

  /// {@return the attempts that the node has begun before its last reply, and maybe later ones}
  List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  /// {@return the steps of the [attempts][#attempts()] of a workflow}
  List<String> steps(String workflow) {
    return attempts.stream()
        .filter(each -> each.workflow().equals(workflow))
        .map(Attempt::step)
        .toList();
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly(); // keeps its output readable
    process.onExit().join();
  }

  /// {@return the name of the node}
  @Override
  public String toString() {
    return name;
  }
}

package dev.talma.agent;

import dev.talma.agent.demo.ScriptedModel;
import dev.talma.agent.demo.ScriptedModel.Call;
import dev.talma.agent.demo.ScriptedModel.Tokens;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// The bill of the scripted model. It also keeps chosen calls open until the test releases them.
final class Provider implements ScriptedModel.Speaker {
  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private final List<Hold> holds = new CopyOnWriteArrayList<>();
  private final List<Hold> argumentHolds = new CopyOnWriteArrayList<>();

  /// Calls that have written one token, and wait. The token differs for each caller.
  static final class Hold {
    private final String prefix;
    private final int round;
    private final CountDownLatch released = new CountDownLatch(1);

    /// The latest call for each question.
    final Map<String, Open> open = new ConcurrentHashMap<>();

    private Hold(String prefix, int round) {
      this.prefix = prefix;
      this.round = round;
    }

    void release() {
      released.countDown();
    }
  }

  record Open(String replica, String token, Tokens out) {
    /// Writes a token. {@return whether the caller has closed the connection}
    boolean isClosed() {
      try {
        out.write("more ");
        return false;
      } catch (IOException _) {
        return true;
      }
    }
  }

  /// Holds the calls whose question has this prefix, after this many tool results.
  Hold hold(String prefix, int round) {
    var hold = new Hold(prefix, round);
    holds.add(hold);
    return hold;
  }

  /// Holds the first call of each question with this prefix, in the arguments of its tool call.
  Hold holdArguments(String prefix) {
    var hold = new Hold(prefix, 0);
    argumentHolds.add(hold);
    return hold;
  }

  List<Call> calls(String question) {
    return calls.stream().filter(it -> it.question().equals(question)).toList();
  }

  void releaseAll() {
    holds.forEach(Hold::release);
    argumentHolds.forEach(Hold::release);
  }

  /// The first call for the question "Status 429" gets that status.
  @Override
  public int status(Call call) {
    calls.add(call);
    boolean fails = call.question().startsWith("Status ") && calls(call.question()).size() == 1;
    return fails ? Integer.parseInt(call.question().substring("Status ".length())) : 200;
  }

  @Override
  public void speak(Call call, String text, Tokens out) throws IOException, InterruptedException {
    if (call.question().equals("Break") && calls("Break").size() == 1) {
      out.write("Half an answer");
      throw new IOException("the connection breaks");
    }
    if (call.question().equals("Say nothing") || call.question().startsWith("Silently")) {
      return;
    }
    awaitRelease(holds, call, out);
    int repeats = call.question().startsWith("Long") ? 4 : 1;
    for (String word : text.repeat(repeats).split("(?<= )")) {
      out.write(word);
    }
  }

  @Override
  public void writeArguments(Call call, String json, Tokens out)
      throws IOException, InterruptedException {
    awaitRelease(argumentHolds, call, out);
    out.write(json);
  }

  /// The first stream for the question "Cut" ends early.
  @Override
  public boolean finishes(Call call) {
    return !call.question().equals("Cut") || calls("Cut").size() > 1;
  }

  private static void awaitRelease(List<Hold> holds, Call call, Tokens out)
      throws IOException, InterruptedException {
    for (Hold hold : holds) {
      if (call.question().startsWith(hold.prefix) && call.round() == hold.round) {
        String token = "[" + call.key() + "] ";
        out.write(token);
        hold.open.put(call.question(), new Open(call.key(), token, out));
        hold.released.await();
      }
    }
  }
}

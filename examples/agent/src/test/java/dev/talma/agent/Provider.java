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

  record Open(String replica, String token, Tokens out) {}

  /// Holds the calls whose question has this prefix, after this many tool results.
  Hold hold(String prefix, int round) {
    var hold = new Hold(prefix, round);
    holds.add(hold);
    return hold;
  }

  List<Call> calls(String question) {
    return calls.stream().filter(it -> it.question().equals(question)).toList();
  }

  void releaseAll() {
    holds.forEach(Hold::release);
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
    for (Hold hold : holds) {
      if (call.question().startsWith(hold.prefix) && call.round() == hold.round) {
        String token = "[" + call.key() + "] ";
        out.write(token);
        hold.open.put(call.question(), new Open(call.key(), token, out));
        hold.released.await();
      }
    }
    int repeats = call.question().startsWith("Long") ? 4 : 1;
    for (String word : text.repeat(repeats).split("(?<= )")) {
      out.write(word);
    }
  }
}

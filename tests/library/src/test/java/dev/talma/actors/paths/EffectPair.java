package dev.talma.actors.paths;

import java.util.List;
import java.util.function.Consumer;

/// Makes two cases for a call that sends, sets or ends something. In the first case, the message
/// makes that call and returns. In the second case, the message throws after the call.
final class EffectPair {
  private final PathCase returning;
  private final PathCase throwing;
  private String withoutEffect = "";

  EffectPair(String call, PathCase.Code code) {
    returning = new PathCase(call + " takes effect").on("go", code);
    throwing = new PathCase(call + " comes before a throw").on("go", code.thenThrows());
  }

  List<PathCase> cases() {
    return List.of(returning, throwing);
  }

  EffectPair both(Consumer<PathCase> change) {
    cases().forEach(change);
    return this;
  }

  /// Runs code in an earlier message.
  EffectPair after(PathCase.Code preparation) {
    return both(it -> it.on("prepare", preparation).client(client -> client.send("prepare")));
  }

  /// Says how the client notices the effect.
  ///
  /// @param steps follow the request that makes the call
  /// @param with what the client sees after the outcome of that request
  /// @param without what it would see if the call had not been made
  EffectPair shownBy(Consumer<ClientScript> steps, String with, String without) {
    withoutEffect = without;
    both(it -> it.client(client -> steps.accept(client.ask("go"))));
    returning.sees(returned(with));
    throwing.sees(thrown(with));
    return this;
  }

  /// On the paths of this deviation, the call has no effect.
  EffectPair lost(Deviation reason) {
    returning.but(reason, returned(withoutEffect));
    return lostAfterThrow(reason);
  }

  /// On the paths of this deviation, the call has no effect if its message throws.
  EffectPair lostAfterThrow(Deviation reason) {
    return afterThrow(reason, withoutEffect);
  }

  /// Says what the paths of a deviation see if the message throws.
  EffectPair afterThrow(Deviation reason, String rest) {
    throwing.but(reason, thrown(rest));
    return this;
  }

  private static String returned(String rest) {
    return ("ok " + rest).strip();
  }

  private static String thrown(String rest) {
    return ("TargetStopped(No) " + rest).strip();
  }
}

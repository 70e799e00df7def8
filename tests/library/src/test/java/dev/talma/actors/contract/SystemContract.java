package dev.talma.actors.contract;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;

/// The common parts of the tests of system messages, for both styles.
public abstract class SystemContract extends StyledContract {

  /// A [Puppet] that also handles [Whisper] messages, even after a restart.
  private static final class Heeding implements Handler<Cue> {
    private final Puppet puppet;

    Heeding(Puppet puppet) {
      this.puppet = puppet;
    }

    @Override
    public void init(Context<Cue> ctx) {
      Whisper.heed(ctx);
      puppet.init(ctx);
    }

    @Override
    public void handle(Cue cue, Context<Cue> ctx) throws Exception {
      puppet.handle(cue, ctx);
    }

    @Override
    public void terminate(ExitReason reason, Context<Cue> ctx) {
      puppet.terminate(reason, ctx);
    }
  }

  public Actor<Cue> heeding(String name) {
    return style().actor(() -> new Heeding(new Puppet(name, journal)));
  }

  /// Starts a [Puppet] that also handles [Whisper] messages.
  public ActorRef<Cue> startHeeding(String name) {
    return start(name, heeding(name));
  }
}

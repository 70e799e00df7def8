package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.SystemClosedException;
import dev.talma.plumbing.DirectSubscriber;
import java.util.concurrent.Flow;

/// Sends the events of a stream to a probe. The stream and the probe end together.
record ProbeSubscriber(ActorRef<Object> probe) implements DirectSubscriber<Object> {
  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    var _ = probe.onExit().thenRun(subscription::cancel);
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(Object event) {
    if (!probe.isEnding()) {
      probe.send(event);
    }
  }

  @Override
  public void onError(Throwable failure) {
    if (failure instanceof SystemClosedException || probe.isEnding()) {
      probe.stop();
    } else {
      ProbeActor.crash(
          probe, failure instanceof Exception it ? it : new IllegalStateException(failure));
    }
  }

  @Override
  public void onComplete() {
    probe.stop();
  }
}

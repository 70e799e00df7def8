package dev.talma.spring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/// Holds back the signals of a stream that Spring writes itself, such as one of JSON lines, until the
/// thread of the request has [left its filters][FilterExit].
///
/// *Threading*: an event waits on the stream's own virtual thread. The end does not wait, because the
/// thread of the request may signal it.
record FilterExitPublisher(Flow.Subscriber<? super Object> spring, CompletableFuture<?> filterExit)
    implements Flow.Subscriber<Object> {

  static Flow.Publisher<Object> of(Flow.Publisher<?> events, CompletableFuture<?> filterExit) {
    return spring -> events.subscribe(new FilterExitPublisher(spring, filterExit));
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    spring.onSubscribe(subscription);
  }

  @Override
  public void onNext(Object event) {
    var _ = filterExit.join();
    spring.onNext(event);
  }

  @Override
  public void onError(Throwable failure) {
    var _ = filterExit.thenRun(() -> spring.onError(failure));
  }

  @Override
  public void onComplete() {
    var _ = filterExit.thenRun(spring::onComplete);
  }
}

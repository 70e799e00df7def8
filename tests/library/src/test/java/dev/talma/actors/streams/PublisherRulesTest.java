package dev.talma.actors.streams;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.support.FirstSetupIsQuick;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.testng.SkipException;
import org.testng.annotations.Test;

/// Runs the tests that the makers of Reactive Streams offer for each publisher (the TCK). These
/// tests are written for TestNG, so this class calls them one by one.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class PublisherRulesTest {
  /// Registers the protocol with the nodes.
  private static final ActorType<Rules.Count> COUNTERS =
      ActorType.of("counter", Rules.Count.class, () -> Actor.handler(() -> (_, _) -> {}));

  private static Ends ends;

  @Parameter Distance distance;

  @BeforeParameterizedClassInvocation
  static void open(Distance distance) {
    ends = distance.open(COUNTERS);
  }

  @AfterParameterizedClassInvocation
  static void close() {
    ends.close();
  }

  static Stream<Named<Method>> rules() {
    return Stream.of(Rules.class.getMethods())
        .filter(method -> method.isAnnotationPresent(Test.class))
        .filter(method -> !method.getName().startsWith("untested")) // these are empty
        .map(method -> Named.of(method.getName(), method));
  }

  @ParameterizedTest
  @MethodSource("rules")
  @Tag("ST-7")
  void streamObeysRulesOfReactiveStreams(Method rule) throws Throwable {
    Rules rules = new Rules();
    rules.setUp();
    try {
      rule.invoke(rules);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof SkipException skipped
          ? new TestAbortedException(skipped.getMessage())
          : e.getCause();
    }
  }

  /// The actor of the stream counts to a number, and then completes the stream.
  public static final class Rules extends FlowPublisherVerification<Integer> {
    private record Count(ActorRef<Integer> to) implements Subscribe<Count, Integer> {}

    Rules() {
      super(new TestEnvironment(5_000, 50, 50));
    }

    @Override
    public Flow.Publisher<Integer> createFlowPublisher(long elements) {
      int last = (int) Math.min(elements, 1_000); // no test takes more
      Integer[] numbers = IntStream.range(0, last).boxed().toArray(Integer[]::new);
      ActorRef<Count> counter =
          ends.spawnSource(
              Actor.of(
                  Count.class,
                  (mailbox, ctx) -> {
                    var numbered = Subscribers.of(ctx, Count.class);
                    for (var count : mailbox) {
                      numbered.add(count, numbers);
                      numbered.complete();
                    }
                  }));
      return ActorStream.of(ends.readers(), counter, Count::new);
    }

    @Override
    public Flow.Publisher<Integer> createFailedFlowPublisher() {
      ActorRef<Count> forgetful = ends.spawnSource(Actor.handler(() -> (message, ctx) -> {}));
      return ActorStream.of(ends.readers(), forgetful, Count::new);
    }

    @Override
    public long maxElementsFromPublisher() {
      return Integer.MAX_VALUE;
    }
  }
}

package dev.talma.actors.cooperation;

import dev.talma.actors.streams.Distance;
import org.junit.jupiter.api.Tag;

/// Runs the tests of an actor that follows a stream with the source on another node.
@Tag("gate")
class RemoteFollowTest extends FollowTest {
  RemoteFollowTest(Variant variant) {
    super(variant);
  }

  @Override
  Distance distance() {
    return Distance.REMOTE;
  }
}

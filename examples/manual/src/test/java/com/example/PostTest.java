package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
class PostTest {
  @Test
  @OnVirtualTime
  void likesSurviveACrashOfTheDisplay(TestSystem system, Probe<Integer> shown) {
    Consumer<Integer> screen =
        likes -> {
          if (likes == 1) {
            throw new IllegalStateException("the screen is unplugged");
          }
          shown.ref().send(likes);
        };
    var post = system.spawn("post", Post.actor(screen));

    post.send(new Post.Like());
    assertEquals(1, post.ask(new Post.Count()));
    system.advance(Duration.ofSeconds(1));
    var display = system.find("/post/display").orElseThrow();
    system.crashes().expect(display, IllegalStateException.class);

    post.send(new Post.Like());
    post.send(new Post.Like());
    assertEquals(3, post.ask(new Post.Count()));
    system.advance(Duration.ofSeconds(1));
    shown.expect(3); // one refresh for both likes, by the restarted display
  }
}

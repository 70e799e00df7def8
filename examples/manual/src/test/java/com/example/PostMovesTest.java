package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The first tutorial's actor has to pass the test of moves that the manual recommends.
@ExtendWith(TalmaExtension.class)
class PostMovesTest {
  @Test
  void likesSurviveMoves(TestSystem system) {
    var post = system.actor(TestActors.moving(Blog.POST), "cats");
    post.send(new Post.Like());
    post.send(new Post.Like());
    assertEquals(2, post.ask(new Post.Count()));
  }
}

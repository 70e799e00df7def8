import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.Request;
import java.util.stream.IntStream;

sealed interface Post {
  record Like() implements Post {}

  record Count() implements Post, Request<Post, Integer> {}
}

Actor<Post> post() {
  return (mailbox, ctx) -> {
    int likes = 0;
    for (Post message : mailbox) {
      switch (message) {
        case Post.Like _ -> likes++;
        case Post.Count count -> ctx.reply(count, likes);
      }
    }
  };
}

void main() {
  try (var system = ActorSystem.create("blog")) {
    var post = system.spawn(post());
    IntStream.range(0, 10_000).parallel().forEach(_ -> post.send(new Post.Like()));
    IO.println("Likes: " + post.ask(new Post.Count()));
  }
}

package com.example;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import java.time.Duration;

final class Blog {
  static final ActorType<Post> POST =
      ActorType.of("post", Post.class, name -> post(name)).withState(Integer.class);

  static Actor<Post> post(String name) {
    return (mailbox, ctx) -> {
      int likes = ctx.saved(Integer.class).orElse(0);
      for (Post message : mailbox) {
        if (message instanceof Post.Like) {
          likes++;
          ctx.save(likes);
          IO.println(name + " lives here, with " + likes);
        } else if (message instanceof Post.Count count) {
          ctx.reply(count, likes);
        }
      }
    };
  }

  static void main(String[] args) {
    if (args.length != 1) {
      throw new IllegalArgumentException("Pass a port: 8001, 8002 or 8003");
    }
    int port = Integer.parseInt(args[0]);
    String seeds = "127.0.0.1:8001,127.0.0.1:8002,127.0.0.1:8003";
    try (var node =
        Cluster.join(c ->
            c.withNode("blog-" + port)
                .withBind("127.0.0.1", port)
                .withSeeds(seeds)
                .withTypes(POST))) {
      Runtime.getRuntime().addShutdownHook(new Thread(node::close)); // for SIGTERM and Ctrl-C
      IO.println("Process " + ProcessHandle.current().pid() + ": type a post's name, or quit");
      for (String name = IO.readln(); name != null && !name.equals("quit"); name = IO.readln()) {
        try {
          var post = node.actor(POST, name);
          post.send(new Post.Like());
          IO.println(
              "Likes of " + name + ": " + post.ask(new Post.Count(), Duration.ofSeconds(30)));
        } catch (TalmaException | IllegalArgumentException failure) {
          IO.println("Failed: " + failure.getMessage());
        }
      }
    }
  }

  private Blog() {}
}

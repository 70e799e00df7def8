import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Handler;
import dev.talma.Request;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

sealed interface Library {
  record Borrow(String title) implements Library, Request<Library, String> {}

  record Return(String title) implements Library {}
}

Actor<Library> frontDesk(ActorRef<Library> branch) {
  return Actor.handler(Library.class, () -> (message, ctx) -> ctx.forward(message, branch));
}

sealed interface Reader {
  record Want(String title) implements Reader {}

  record Got(String text) implements Reader {}

  record Failed(String reason) implements Reader {}
}

Handler<Reader> reader(ActorRef<Library> library) {
  return (message, ctx) -> {
    switch (message) {
      case Reader.Want(String title) ->
          ctx.ask(
              library,
              new Library.Borrow(title),
              reply -> new Reader.Got(reply),
              failure -> new Reader.Failed(failure.getMessage()));
      case Reader.Got(String text) -> IO.println(text);
      case Reader.Failed(String reason) -> IO.println(reason);
    }
  };
}

Actor<Reader> adapting(ActorRef<Library> library) {
  return (mailbox, ctx) -> {
    ActorRef<String> replies = ctx.adapt(String.class, text -> new Reader.Got(text));
    library.send(new Library.Borrow("Emma"), replies); // the reply goes to this reference
    IO.println(mailbox.take());
  };
}

Actor<Library> wellStocked() {
  return (mailbox, ctx) -> {
    for (Library message : mailbox) {
      if (message instanceof Library.Borrow borrow) {
        ctx.reply(borrow, "Enjoy " + borrow.title());
      }
    }
  };
}

void main() {
  try (var system = ActorSystem.create("town", s -> s.withAskTimeout(Duration.ofSeconds(10)))) {
    ActorRef<Library> library = system.spawn(frontDesk(system.spawn(wellStocked())));
    String reply = library.ask(new Library.Borrow("Emma"), Duration.ofSeconds(30));
    IO.println(reply);

    system.spawn(adapting(library)).onExit().join();

    var answered = new CompletableFuture<Reader>();
    Handler<Reader> reader = reader(library);
    Handler<Reader> observed =
        (message, ctx) -> {
          reader.handle(message, ctx);
          if (!(message instanceof Reader.Want)) {
            answered.complete(message);
          }
        };
    system.spawn(Actor.handler(Reader.class, () -> observed)).send(new Reader.Want("Ulysses"));
    answered.join();
  }
}

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import java.util.HashSet;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

sealed interface Library {
  record Borrow(String title) implements Library, Request<Library, String> {}

  record Return(String title) implements Library {}
}

final class Shelf implements Handler<Library> {
  private final Set<String> titles = new HashSet<>(Set.of("Emma"));

  @Override
  public void handle(Library message, Context<Library> ctx) {
    switch (message) {
      case Library.Return(String title) -> titles.add(title);
      case Library.Borrow borrow -> {
        if (titles.remove(borrow.title())) {
          ctx.reply(borrow, "Enjoy " + borrow.title());
        } else {
          ctx.fail(borrow, new NoSuchElementException(borrow.title() + " is on loan"));
        }
      }
    }
  }
}

void main() {
  try (var system = ActorSystem.create("town")) {
    ActorRef<Library> library = system.spawn("library", Actor.handler(Library.class, Shelf::new));
    IO.println(library.ask(new Library.Borrow("Emma")));
    try {
      IO.println(library.ask(new Library.Borrow("Emma")));
    } catch (RequestFailedException e) {
      IO.println("Failed: " + e.getCause().getMessage());
    }
    library.send(new Library.Return("Emma"));
    CompletableFuture<String> later = library.askAsync(new Library.Borrow("Emma"));
    IO.println(later.join());
  }
}

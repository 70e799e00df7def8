import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import java.util.List;
import java.util.Locale;

Actor<String> converter(ActorRef<String> next) {
  return (mailbox, _) -> mailbox.forEach(line -> next.send(line.toUpperCase(Locale.ROOT)));
}

void main() {
  try (var system = ActorSystem.create("batch")) {
    ActorRef<String> writer = system.spawn((mailbox, _) -> mailbox.forEach(IO::println));
    ActorRef<String> converter = system.spawn(converter(writer));
    List.of("first", "last").forEach(converter::send);

    for (var stage : List.of(converter, writer)) { // in the direction of the messages
      stage.stop(); // the stage first handles all messages that it has got
      stage.onExit().join();
    }
  }
}

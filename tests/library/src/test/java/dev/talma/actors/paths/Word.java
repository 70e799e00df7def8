package dev.talma.actors.paths;

import dev.talma.Done;
import dev.talma.Request;

/// The protocol of the actors of all cases. A message is a word, and perhaps a bag.
sealed interface Word {
  String text();

  default Bag bag() {
    return Bag.of();
  }

  record Tell(String text, Bag bag) implements Word {}

  record Ask(String text, Bag bag) implements Word, Request<Word, Bag> {}

  record Command(String text) implements Word, Request<Word, Done> {}

  static Tell tell(String text) {
    return new Tell(text, Bag.of());
  }

  static Ask ask(String text) {
    return new Ask(text, Bag.of());
  }
}

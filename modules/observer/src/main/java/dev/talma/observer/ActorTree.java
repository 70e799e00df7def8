package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.observer.Reply.Row;
import dev.talma.plumbing.LiveActor;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// Answers the questions about lists of actors. Each answer walks the tree, and keeps only its rows.
///
/// *Threading*: any thread.
record ActorTree(ActorSystem system) {
  /// Each open stream has such an actor. The page shows their number under the watched type.
  private static final String STREAM_READERS = "talma-stream-";

  static boolean isHidden(LiveActor actor) {
    return actor.hasNamePrefix(Agent.TYPE.name()) || actor.hasNamePrefix(STREAM_READERS);
  }

  /// Visits the actors and scopes below an actor that the page shows.
  static void walkShown(LiveActor top, Consumer<LiveActor> visitor) {
    top.walk(actor -> {
      if (isHidden(actor)) {
        return false;
      }
      visitor.accept(actor);
      return true;
    });
  }

  private static void forEachChild(LiveActor parent, Consumer<LiveActor> visitor) {
    parent.walk(child -> {
      if (!isHidden(child)) {
        visitor.accept(child);
      }
      return false;
    });
  }

  /// {@return the type and the name in the path of a named actor} A path contains some characters
  /// of the name as in a URL.
  static Optional<ActorId> named(String path) {
    int colon = path.indexOf(':');
    if (path.lastIndexOf('/') != 0 || colon < 0) {
      return Optional.empty();
    }
    try {
      String name = URLDecoder.decode(path.substring(colon + 1).replace("+", "%2B"), UTF_8);
      return Optional.of(new ActorId(path.substring(1, colon), name));
    } catch (IllegalArgumentException e) { // somebody has changed the path
      return Optional.empty();
    }
  }

  LiveActor top() {
    return LiveActor.find(system, "/").orElseThrow();
  }

  /// Counts actors, and keeps the rows of some.
  private static final class Page implements Consumer<LiveActor> {
    private final List<Row> rows = new ArrayList<>();
    private final int from;
    private final int count;
    private int total;

    Page(int from, int count) {
      if (from < 0 || count < 0) {
        throw new IllegalArgumentException("A list has no negative place or length");
      }
      this.from = from;
      this.count = count;
    }

    @Override
    public void accept(LiveActor actor) {
      if (total++ >= from && rows.size() < count) {
        rows.add(row(actor));
      }
    }
  }

  Reply children(Question.Children ask) {
    LiveActor parent = LiveActor.find(system, ask.path()).orElse(null);
    if (parent == null) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    var page = new Page(ask.from(), ask.count());
    forEachChild(parent, page);
    return new Reply.Rows(page.rows, page.total);
  }

  Reply search(Question.Search ask) {
    String text = ask.text().toLowerCase(Locale.ROOT);
    var page = new Page(0, ask.count());
    walkShown(
        top(),
        actor -> {
          String path = actor.path().toLowerCase(Locale.ROOT);
          if (path.contains(text) || path.replace("%2f", "/").replace("%25", "%").contains(text)) {
            page.accept(actor);
          }
        });
    return new Reply.Rows(page.rows, page.total);
  }

  static Row row(LiveActor actor) {
    var children = new Page(0, 0);
    forEachChild(actor, children);
    var below = new Page(0, 0);
    walkShown(actor, below);
    return new Row(
        actor.path(),
        actor.type(),
        actor.style().name(),
        actor.state().name(),
        actor.countWaiting(ActorsSnapshot.ALWAYS_COUNTED),
        actor.restarts(),
        children.total,
        below.total,
        Optional.of(actor.handlerClass()));
  }
}

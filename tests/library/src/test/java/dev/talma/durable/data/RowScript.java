package dev.talma.durable.data;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.durable.StoredMap;
import dev.talma.store.MemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// A durable actor with one map. Each call of [#message] runs its code as one message of that actor.
final class RowScript<V> implements AutoCloseable {
  record Next() implements Request<Next, Boolean> {}

  private final ActorSystem system =
      ActorSystem.create(
          "rows", s -> s.withStore(new MemoryStore()).withAskTimeout(Duration.ofSeconds(30)));
  private final Rows<V> rows;
  private final ActorRef<Next> actor;
  private volatile Consumer<StoredMap<V>> code = _ -> {};

  /// @param style `loop` or `handler`
  RowScript(Rows<V> rows, String style) {
    this.rows = rows;
    Actor<Next> loop =
        (mailbox, ctx) -> {
          for (Next next : mailbox) {
            handle(next, ctx);
          }
        };
    var type =
        ActorType.of(
                "script",
                Next.class,
                () -> style.equals("loop") ? loop : Actor.<Next>handler(() -> this::handle))
            .withState(Integer.class)
            .durable()
            .withRows(rows);
    actor = system.actor(type, "1");
  }

  private void handle(Next next, Context<Next> ctx) {
    code.accept(ctx.rows(rows));
    ctx.reply(next, true);
  }

  void message(Consumer<StoredMap<V>> next) {
    code = next;
    boolean _ = actor.ask(new Next());
  }

  /// {@return the rows, as a new message reads them}
  Map<String, V> rows() {
    var all = new AtomicReference<Map<String, V>>();
    message(map -> all.set(map.after("", Integer.MAX_VALUE)));
    return all.get();
  }

  @Override
  public void close() {
    system.close();
  }
}

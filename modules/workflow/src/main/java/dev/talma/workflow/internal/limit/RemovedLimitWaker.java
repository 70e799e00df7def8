package dev.talma.workflow.internal.limit;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.JournalHead;
import dev.talma.durable.Loaded;
import dev.talma.durable.Storage;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.LimitCommand.Ticket;
import dev.talma.workflow.internal.model.PhaseLabels;
import dev.talma.workflow.internal.type.WorkflowDefinition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Wakes the workflows that wait for a limit which the program no longer has. Nothing else would
/// offer them a permit. Each replays, and so asks the limit that its code names now.
///
/// The rows of such a limit stay as they are: another service, or a node with the former version of
/// the program, may still run it.
///
/// *Threading*: any thread. The methods wait for the store and for the workflows.
public record RemovedLimitWaker(WorkflowDefinition<?, ?> type, ActorSystem system, Store store) {
  private static final int PAGE = 200;

  /// {@return the names of the limits that only the store has}
  public List<String> names() {
    return store.admin().stream()
        .flatMap(admin -> admin.groups(1).stream())
        .filter(group -> group.label().equals(Optional.of(LimitActor.LABEL)))
        .map(StoreAdmin.Group::type)
        .filter(name -> system.settings().types().stream().noneMatch(it -> it.name().equals(name)))
        .toList();
  }

  /// Wakes the workflows of this type and this system that have a ticket or an offer of a limit.
  public void wake(String limit) {
    var id = new ActorId(limit, LimitActor.NAME);
    wake(
        limit,
        store.read(id).flatMap(Loaded::state).stream()
            .flatMap(state -> read(Permits.State.class, state).holders().stream())
            .filter(Permits.Holder::isOffer)
            .map(Permits.Holder::ticket));
    List<JournalEntry> page = store.entries(id, 0, PAGE);
    while (!page.isEmpty()) {
      wake(
          limit,
          page.stream().filter(PermitWaitQueue::isTicket).map(it -> read(Ticket.class, it.json())));
      page = store.entries(id, page.getLast().number(), PAGE);
    }
  }

  private <T> T read(Class<T> stored, String json) {
    return type.codecs(system).own(stored).read(json);
  }

  private void wake(String limit, Stream<Ticket> tickets) {
    Storage storage = Storage.of(system);
    List<Ticket> own =
        tickets
            .filter(
                it -> it.workflow().type().equals(type.name()) && storage.isLocal(it.workflow()))
            .toList();
    if (own.isEmpty()) {
      return;
    }
    List<JournalHead> heads = store.journals(own.stream().map(Ticket::workflow).toList());
    IntStream.range(0, own.size())
        .filter(i -> heads.get(i).label().filter(PhaseLabels::isOpen).isPresent())
        .mapToObj(own::get)
        .map(it ->
            type.on(system, it.workflow().name())
                .actor()
                .askAsync(new Command.NeedsPermit(it.id(), true, Optional.of(limit))))
        .toList()
        .forEach(CompletableFuture::join);
  }
}

package dev.talma.examples.practical.devices;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Supervision;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The durable actor of a group. It knows the names of its devices, and asks them all for a query.
sealed interface Group {
  Duration DEADLINE = Duration.ofSeconds(2);
  int MAX_DEVICES = 1_000; // each new device rewrites the whole state

  ActorType<Group> TYPE =
      ActorType.of("group", Group.class, () -> actor().supervised(Supervision.resume()))
          .withGenericState(Set.class, String.class)
          .withConstantInitialState() // a query of a mistyped name stores no state
          .durable();

  record Join(String device) implements Group, Request<Group, Done> {}

  record Query() implements Group, Request<Group, Overview> {}

  record Answered() implements Group {}

  record Overview(Map<String, Device.Status> statuses, Set<String> unknown) {}

  private static Actor<Group> actor() {
    return Actor.<Group, Set<String>>stateful(HashSet::new, Group::handle);
  }

  private static Set<String> handle(Set<String> devices, Group message, Context<Group> ctx) {
    switch (message) {
      case Join join when devices.size() >= MAX_DEVICES && !devices.contains(join.device()) ->
          ctx.fail(join, new IllegalStateException("this group is full"));
      case Join join -> {
        devices.add(join.device());
        ctx.reply(join);
      }
      case Query query -> {
        ReplyTo<Overview> asker = ctx.deferReply(query);
        ctx.askAll(
            devices,
            name -> ctx.system().actor(Device.TYPE, name),
            new Device.GetStatus(),
            DEADLINE,
            all -> {
              asker.reply(new Overview(all.replies(), Set.copyOf(all.failures().keySet())));
              return new Answered();
            });
      }
      case Answered _ -> {}
    }
    return devices;
  }
}

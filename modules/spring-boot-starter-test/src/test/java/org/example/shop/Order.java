package org.example.shop;

import dev.talma.Actor;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.spring.WorkflowRefs;

sealed interface Order {
  record Place(String item) implements Order, Request<Order, Done> {}

  record Confirm(String item) implements Order, Request<Order, Done> {}

  record Sold(String item) {}

  static Actor<Order> actor(String name, WorkflowRefs<String, Done> checkouts) {
    return Actor.stateful(
        () -> "new",
        (_, message, ctx) ->
            switch (message) {
              case Place place -> {
                checkouts.start(ctx, name, place.item());
                ctx.reply(place);
                yield "placed";
              }
              case Confirm confirm -> {
                ctx.emit(new Sold(confirm.item()));
                ctx.reply(confirm);
                yield "confirmed";
              }
            });
  }
}

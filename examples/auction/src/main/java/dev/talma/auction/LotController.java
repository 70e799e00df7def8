package dev.talma.auction;

import dev.talma.auction.Lot.Bid;
import dev.talma.auction.Lot.View;
import dev.talma.auction.Lot.Watch;
import dev.talma.spring.ActorRefs;
import dev.talma.streams.ActorStream;
import java.util.UUID;
import java.util.concurrent.Flow;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/// The HTTP API of the page. A real service takes the user from the login.
@RestController
final class LotController {
  private static final int MAX_EUROS = 1_000_000;

  /// Scripts such as Devanagari also need combining marks, and the zero-width joiner and non-joiner.
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{M}\\p{Nd}\\x{200C}\\x{200D} .'’-]{1,30}");

  private final ActorRefs<Lot> lots;

  LotController(ActorRefs<Lot> lots) {
    this.lots = lots;
  }

  @GetMapping(path = "/lots/{name}/views", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  ResponseEntity<Flow.Publisher<View>> views(@PathVariable String name, @RequestParam String user) {
    check(name, user);
    ActorStream<View> views = lots.stream(name, to -> new Watch(user, to));
    return ResponseEntity.ok()
        .header("Cache-Control", "no-store, no-transform")
        .header("X-Accel-Buffering", "no")
        .body(views.latestOnly());
  }

  /// A client that gets no answer repeats its bid with the same id, and gets the first outcome.
  @PutMapping("/lots/{name}/bids/{id}")
  boolean bid(@PathVariable String name, @PathVariable UUID id, @RequestBody Bid bid) {
    check(name, bid.bidder());
    if (bid.euros() > MAX_EUROS) {
      throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "The highest bid is " + MAX_EUROS);
    }
    return lots.get(name).askOnce(id.toString(), bid);
  }

  /// Without this check, a visitor could create any number of actors.
  private static void check(String lot, @Nullable String user) {
    if (!Lot.NAMES.contains(lot)) {
      throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such lot");
    }
    if (user == null || !NAME.matcher(user).matches()) {
      throw new ResponseStatusException(
          HttpStatus.BAD_REQUEST,
          "A name has 1 to 30 letters, digits, spaces, dots, apostrophes or dashes");
    }
  }
}

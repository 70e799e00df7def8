package dev.talma.examples.practical;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/// Sessions of a web site that survive a restart of the server. Each user is a durable actor with
/// the sessions of the user's devices. A session ends when its device is idle for too long, even if
/// the server is down at that time.
///
/// In a cluster: a user can be a named actor, if all nodes share a store.
final class SessionManager {

  sealed interface User {
    /// Opens a session. The reply is the token for the cookie. The server sends this reply only
    /// when the session is on disk.
    record LogIn(Duration idleTime) implements User, Request<User, String> {}

    /// Uses a session, which restarts its idle time. The reply says whether the session is open.
    record Visit(String token) implements User, Request<User, Boolean> {}

    /// Ends all sessions of the user. The reply is the number of ended sessions.
    record LogOutEverywhere() implements User, Request<User, Integer> {}

    record CountSessions() implements User, Request<User, Integer> {}

    /// Ends a session that is idle for too long. A reminder sends this message.
    record Idle(String token) implements User {}
  }

  /// The open sessions of a user, with the token and the idle time of each session.
  record Sessions(Map<String, Duration> open) {
    static final Sessions NONE = new Sessions(Map.of());

    Sessions with(String token, Duration idleTime) {
      Map<String, Duration> more = new HashMap<>(open);
      more.put(token, idleTime);
      return new Sessions(Map.copyOf(more));
    }

    Sessions without(String token) {
      Map<String, Duration> fewer = new HashMap<>(open);
      fewer.remove(token);
      return new Sessions(Map.copyOf(fewer));
    }
  }

  static final ActorType<User> USER =
      ActorType.statefulFrom(
              "user",
              User.class,
              Sessions.class,
              Sessions.NONE,
              (sessions, message, ctx) ->
                  switch (message) {
                    case User.LogIn login -> {
                      String token = UUID.randomUUID().toString();
                      ctx.remind(token, login.idleTime(), new User.Idle(token));
                      ctx.reply(login, token);
                      yield sessions.with(token, login.idleTime());
                    }
                    case User.Visit visit -> {
                      Duration idleTime = sessions.open().get(visit.token());
                      if (idleTime != null) { // replaces the former reminder of the session
                        ctx.remind(visit.token(), idleTime, new User.Idle(visit.token()));
                      }
                      ctx.reply(visit, idleTime != null);
                      yield sessions;
                    }
                    case User.LogOutEverywhere logout -> {
                      sessions.open().keySet().forEach(ctx::cancelReminder);
                      ctx.reply(logout, sessions.open().size());
                      yield Sessions.NONE;
                    }
                    case User.CountSessions count -> {
                      ctx.reply(count, sessions.open().size());
                      yield sessions;
                    }
                    case User.Idle(String token) -> sessions.without(token);
                  })
          .durable();

  /// Ada and Grace log in. Grace is idle for too long, and Ada logs out everywhere.
  ///
  /// @param args the file of the store. After `kill -9`, the sessions are still open in a new run
  ///   with the same file
  static void main(String... args) throws Exception {
    Path file = args.length > 0 ? Path.of(args[0]) : Files.createTempFile("sessions", ".db");
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(Stores.sqlite(file)).withTypes(USER))) {
      ActorRef<User> ada = system.actor(USER, "Ada");
      ActorRef<User> grace = system.actor(USER, "Grace");
      IO.println("Ada's sessions from former runs: " + ada.ask(new User.CountSessions()));

      String phone = ada.ask(new User.LogIn(Duration.ofHours(1)));
      IO.println("Ada logs in with her phone");
      String _ = ada.ask(new User.LogIn(Duration.ofHours(1)));
      IO.println("Ada logs in with her laptop");
      String tablet = grace.ask(new User.LogIn(Duration.ofSeconds(1)));
      IO.println("Grace logs in, and visits a page: " + grace.ask(new User.Visit(tablet)));

      while (grace.ask(new User.CountSessions()) > 0) {
        Thread.sleep(50); // Grace is idle
      }
      IO.println("Grace visits a page: " + grace.ask(new User.Visit(tablet)));
      IO.println("Ada visits a page: " + ada.ask(new User.Visit(phone)));
      IO.println("Ada logs out everywhere: " + ada.ask(new User.LogOutEverywhere()));
      IO.println("Ada visits a page: " + ada.ask(new User.Visit(phone)));
    }
  }

  private SessionManager() {}
}

package dev.talma.store.internal.sql;

import dev.talma.ActorType;
import dev.talma.codec.format.JsonForm;
import dev.talma.durable.SqlCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The functions through which other programs fill the inbox on PostgreSQL, and the table
/// `talma_call`, against which they check each call. Of the systems that run a type, the last to
/// start decides what it accepts.
final class SqlFunctions {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  private static final String MAY_CHANGE =
      "select 1 where has_table_privilege('talma_call', 'delete')";
  private static final String FORGET = "delete from talma_call where type = ?";
  private static final String ADD =
      """
      insert into talma_call (type, kind, message, declared, stored_as, is_part, form, example)
      values (?, ?, ?, ?, ?, ?, ?::jsonb, ?)""";

  /// The rights on the functions that nobody may have meant to give: that of all roles, which a
  /// restore without grants brings back, and those that default privileges give to new functions.
  /// The last column says whether this process revokes the right.
  private static final String DOUBTFUL_RIGHTS =
      """
      select p.oid::regprocedure::text,
        case a.grantee when 0 then 'public' else a.grantee::regrole::text end,
        a.grantee = 0 and pg_has_role(p.proowner, 'usage')
      from pg_proc as p, aclexplode(coalesce(p.proacl, acldefault('f', p.proowner))) as a
      where p.proname in ('talma_send', 'talma_start', 'talma_deliver')
        and p.pronamespace = (select relnamespace from pg_class where oid = to_regclass('talma_call'))
        and a.grantee <> p.proowner
        and (a.grantee = 0 or exists (
          select 1 from pg_default_acl as d, aclexplode(d.defaclacl) as given
          where d.defaclobjtype = 'f' and d.defaclrole = p.proowner
            and d.defaclnamespace in (0, p.pronamespace) and given.grantee = a.grantee))""";

  private SqlFunctions() {}

  /// {@return a script, as one statement for [Tables]} That class ends a statement at a
  /// semicolon before a line break, which a function has many of.
  static String migration(String file) {
    try (InputStream in = SqlFunctions.class.getResourceAsStream(file)) {
      byte[] script = Objects.requireNonNull(in, file).readAllBytes();
      return new String(script, StandardCharsets.UTF_8).strip().replaceAll(";\\R", "; \n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Whether the functions accept calls for a type. A program without such calls needs no right on
  /// the table.
  static boolean hasCalls(Session session, String type) throws SQLException {
    return session.finds(MAY_CHANGE)
        && session.finds("select 1 from talma_call where type = ?", type);
  }

  /// Replaces the calls of a type.
  ///
  /// @throws IllegalArgumentException if a class cannot be stored, or two have the same name
  static void publish(Session session, ActorType<?> type) throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$lock", _ -> {});
    if (!type.sqlCalls().isEmpty()) {
      checkRights(session, type);
    }
    int _ = session.write(FORGET, type.name());
    Map<String, SqlCall> published = new HashMap<>();
    for (SqlCall call : type.sqlCalls()) {
      String kind = call.kind().name().toLowerCase(Locale.ROOT);
      for (JsonForm.Message message : messages(call)) {
        SqlCall other = published.putIfAbsent(kind + " " + message.name(), call);
        if (other == null) {
          int _ =
              session.write(
                  ADD,
                  type.name(),
                  kind,
                  message.name(),
                  call.declared().type() instanceof Class<?> plain ? plain.getSimpleName() : "",
                  call.declared().name(),
                  message.isPart(),
                  message.form(),
                  message.example());
        } else if (!other.declared().equals(call.declared())) {
          throw new IllegalArgumentException(
              "SQL cannot tell the messages of the type %s apart: both %s and %s have a %s. Name only one of them in withSqlMessages"
                  .formatted(type.name(), other.declared(), call.declared(), message.name()));
        }
      }
    }
  }

  /// Closes the functions to `public`, or else warns. The right of a named role may be meant, so it
  /// stays. The caller has the lock of the migrations, because two revokes at once would fail.
  private static void checkRights(Session session, ActorType<?> type) throws SQLException {
    List<String> open = new ArrayList<>();
    Set<String> holders = new TreeSet<>();
    session.read(
        DOUBTFUL_RIGHTS,
        row -> {
          if (row.getBoolean(3)) {
            open.add(row.getString(1));
          } else {
            holders.add(row.getString(2));
          }
        });
    if (!open.isEmpty()) {
      String revoke = "revoke all on function " + String.join(", ", open) + " from public";
      int _ = session.run(revoke, new Object[0], null);
      LOG.info("Each role could call the SQL functions {}. Now a role needs a grant", open);
    }
    if (!holders.isEmpty()) {
      String roles = String.join(", ", holders);
      LOG.warn(
          "The SQL functions of the type {} are open to {}, as after a restore or by default privileges. As their owner, run: revoke all on function talma_send, talma_start, talma_deliver from {}",
          type.name(),
          roles,
          roles);
    }
  }

  private static List<JsonForm.Message> messages(SqlCall call) {
    return call.kind() == SqlCall.Kind.START
        ? List.of(JsonForm.whole(call.declared().type()))
        : JsonForm.parts(call.declared().type(), call.accepted());
  }
}

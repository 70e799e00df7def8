package dev.talma.store.internal.sql.postgres;

import dev.talma.ActorType;
import dev.talma.codec.format.json.SqlValidationSchema;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.plumbing.SqlCall;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// The functions through which other programs fill the inbox on PostgreSQL, and the table
/// `talma_call`, against which they check each call. Of the systems that register a type, the last to
/// start decides what it accepts.
public final class SqlFunctions {
  private static final String MAY_CHANGE =
      "select 1 where has_table_privilege('talma_call', 'delete')";
  private static final String MAY_MARK =
      """
      select 1 where current_setting('transaction_read_only') = 'off'
      and has_table_privilege('talma_mark', 'select') and has_table_privilege('talma_mark', 'insert')
      and has_table_privilege('talma_mark', 'update')\
      """;
  private static final String FORGET = "delete from talma_call where type = ?";
  private static final String ADD =
      """
      insert into talma_call (type, kind, message, declared, stored_as, is_part, form, example)
      values (?, ?, ?, ?, ?, ?, ?::jsonb, ?)\
      """;

  private SqlFunctions() {}

  /// {@return a script, as one statement for `Migrations`} That class ends a statement at a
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
  public static boolean hasCalls(JdbcSession session, String type) throws SQLException {
    return session.finds(MAY_CHANGE)
        && session.finds("select 1 from talma_call where type = ?", type);
  }

  /// See [dev.talma.jdbc.SqlCatalog#register]. Only the first start of a type writes.
  public static boolean register(JdbcSession session, String type) throws SQLException {
    return mayMark(session) && MarkKind.CALLS.writeIfAbsent(session, type);
  }

  /// Whether a session may write to `talma_mark`.
  public static boolean mayMark(JdbcSession session) throws SQLException {
    return session.finds(MAY_MARK);
  }

  /// See [dev.talma.jdbc.SqlCatalog#publish] and [dev.talma.jdbc.SqlCatalog#offer].
  ///
  /// @throws IllegalArgumentException if a class cannot be stored, or two have the same name
  public static void publish(JdbcSession session, ActorType<?> type, boolean isRegistered)
      throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$lock", _ -> {});
    if (isRegistered) {
      boolean _ = register(session, type.name());
    } else if (MarkKind.CALLS.read(session, type.name(), "").isPresent()) {
      return;
    }
    if (!HiddenOptions.get().sqlCalls(type).isEmpty()) {
      ExcessFunctionPrivilegeCheck.check(session, type.name());
    }
    int _ = session.write(FORGET, type.name());
    Map<String, SqlCall> published = new HashMap<>();
    for (SqlCall call : HiddenOptions.get().sqlCalls(type)) {
      String kind = call.kind().name().toLowerCase(Locale.ROOT);
      for (SqlValidationSchema.Message message : messages(call)) {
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

  private static List<SqlValidationSchema.Message> messages(SqlCall call) {
    return call.kind() == SqlCall.Kind.START
        ? List.of(SqlValidationSchema.whole(call.declared().type()))
        : SqlValidationSchema.parts(call.declared().type(), call.accepted());
  }
}

package dev.talma.store.internal.sql.postgres;

import dev.talma.jdbc.SqlCatalog.OpenFunctionsException;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks who may call the [SqlFunctions]. They run with the rights of their owner, and a restore or
/// default privileges can open them to roles that nobody has chosen.
final class ExcessFunctionPrivilegeCheck {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// The private functions that the migration `rights.sql` secures. A program may have functions of
  /// its own whose names begin with `talma_`, so this list names them all.
  static final String HELPERS =
      """
      talma_as_part talma_check talma_check_name talma_delete_rows talma_has_view_index talma_match \
      talma_misfit talma_post talma_read talma_read_bytes talma_read_float talma_read_interval \
      talma_read_map talma_read_offset talma_read_record talma_read_scalar talma_read_text \
      talma_read_time talma_refuse\
      """;

  private static final String IS_PUBLIC_FUNCTION =
      "p.proname in ('talma_send', 'talma_start', 'talma_deliver')";
  private static final String IS_IN_SCHEMA =
      "p.pronamespace = (select relnamespace from pg_class where oid = to_regclass('talma_call'))";

  /// The rights on the functions that nobody may have meant to give: that of all roles, which a
  /// restore without grants brings back, and those that default privileges give to new functions.
  /// The third column says whether this process revokes the right.
  private static final String DOUBTFUL_RIGHTS =
      """
      select p.oid::regprocedure::text,
        case a.grantee when 0 then 'public' else a.grantee::regrole::text end,
        a.grantee = 0 and pg_has_role(p.proowner, 'usage'), %1$s
      from pg_proc as p, aclexplode(coalesce(p.proacl, acldefault('f', p.proowner))) as a
      where (%1$s or p.proname = any (string_to_array('%3$s', ' '))) and %2$s
        and a.grantee <> p.proowner
        and (a.grantee = 0 or exists (
          select 1 from pg_default_acl as d, aclexplode(d.defaclacl) as given
          where d.defaclobjtype = 'f' and d.defaclrole = p.proowner
            and d.defaclnamespace in (0, p.pronamespace) and given.grantee = a.grantee))\
      """
          .formatted(IS_PUBLIC_FUNCTION, IS_IN_SCHEMA, HELPERS);

  /// The callers who may create objects in the schema, as all roles may in the schema `public` before
  /// PostgreSQL 15. Such a role can add a function or an operator that Talma's functions then call.
  /// A role that may write the inbox itself is trusted anyway.
  private static final String CALLERS_WHO_MAY_CREATE =
      """
      select distinct a.grantee::regrole::text, p.pronamespace::regnamespace::text
      from pg_proc as p, aclexplode(p.proacl) as a
      where %s and %s and case when a.grantee <> 0 then
        has_schema_privilege(a.grantee, p.pronamespace, 'create')
        and not has_table_privilege(a.grantee, 'talma_inbox', 'insert') end
      order by 1\
      """
          .formatted(IS_PUBLIC_FUNCTION, IS_IN_SCHEMA);

  private ExcessFunctionPrivilegeCheck() {}

  /// Closes the functions to `public`. The right of a named role may be meant, so it only gets a
  /// warning. The caller has the lock of the migrations, because two revokes at once would fail.
  ///
  /// @param type the name of a type that accepts calls from SQL
  /// @throws OpenFunctionsException if this role may not close the functions
  static void check(JdbcSession session, String type) throws SQLException {
    List<String> open = new ArrayList<>();
    Set<String> holders = new TreeSet<>();
    session.read(
        DOUBTFUL_RIGHTS,
        row -> {
          if (row.getBoolean(3)) {
            open.add(row.getString(1));
          } else if (row.getBoolean(4)) { // a helper runs with the rights of its caller
            holders.add(row.getString(2));
          }
        });
    if (holders.contains("public")) {
      throw new OpenFunctionsException(
          "The type \"%s\" accepts calls from SQL, and each role of the database could make them, as after a restore without grants. As the owner of the functions, run: revoke all on function talma_send, talma_start, talma_deliver from public. Then grant execute to the roles that need it"
              .formatted(type));
    }
    if (!open.isEmpty()) {
      String revoke = "revoke all on function " + String.join(", ", open) + " from public";
      int _ = session.run(revoke, new Object[0], null);
      LOG.info("Each role could call the SQL functions {}. Now a role needs a grant", open);
    }
    if (!holders.isEmpty()) {
      String roles = String.join(", ", holders);
      LOG.warn(
          "The SQL functions of the type {} are open to {}, as after a restore or by default privileges. As their owner, run: revoke all on function talma_send, talma_start, talma_deliver from {}",
          type,
          roles,
          roles);
    }
    session.read(
        CALLERS_WHO_MAY_CREATE,
        row -> {
          String role = row.getString(1);
          String schema = row.getString(2);
          LOG.warn(
              "The role {} may call the SQL functions and create objects in their schema, so it can run its own code with the rights of their owner. As the owner of the schema, run: revoke create on schema {} from public, {}",
              role,
              schema,
              role);
        });
  }
}

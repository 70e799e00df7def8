-- Without the barrier, PostgreSQL may evaluate an expression of the reader for a hidden row, and the
-- error of a failed cast then shows that row's value.
-- PostgreSQL reads no field of a JSON that has a NUL or half of a surrogate pair, so the view drops them.
create or replace view talma_workflows with (security_barrier) as
select s.type, s.name, s.label as phase, state -> 'status' ->> 'detail' as detail,
  (state -> 'result' ->> 'json')::json as result, s.changed
from talma_state as s
cross join lateral (select regexp_replace(s.body::text,
  E'(\\\\\\\\)|\\\\u0000|\\\\ud[89a-f]..', E'\\1', 'g')::json) as readable(state)
join (select distinct type from talma_call where kind <> 'send') as open on open.type = s.type
where s.label is not null and s.body is not null;

drop function if exists talma_shows(text, text[]);

-- The view uses the primary key.
do $$
begin
  if to_regclass(format('%I.talma_state_shown', current_schema)) is not null then
    execute format('drop index %I.talma_state_shown', current_schema);
  end if;
end $$;

drop function if exists talma_has_view_index(regclass);

-- PL/pgSQL resolves the names of types at a function's first call in a session. So a caller who could
-- run a helper with its own search_path could plant a temporary type there, whose checks would later
-- run with the owner's rights. Therefore each function has a fixed search_path with pg_temp at its
-- end, and only the owners of the three public functions may call a helper.
do $$
declare
  home oid := (select oid from pg_namespace where nspname = current_schema);
  helper record;
  holder text;
begin
  for helper in
    select p.oid, p.oid::regprocedure as signature, p.proname, p.proowner from pg_proc as p
    where p.pronamespace = home and p.proname = any (string_to_array('$helpers', ' '))
  loop
    -- The trigger finds its table through tg_table_schema, so it survives a renamed schema.
    execute format('alter function %s set search_path = %I, pg_temp', helper.signature,
      case helper.proname when 'talma_delete_rows' then 'pg_catalog' else current_schema end);
    execute format('revoke all on function %s from public', helper.signature);
    for holder in
      select a.grantee::regrole::text from pg_proc as p, aclexplode(p.proacl) as a
      where p.oid = helper.oid and a.grantee <> p.proowner
    loop
      execute format('revoke all on function %s from %s cascade', helper.signature, holder);
    end loop;
    -- Another role may have created the helpers in a later migration.
    for holder in
      select distinct p.proowner::regrole::text from pg_proc as p
      where p.pronamespace = home and p.proowner <> helper.proowner
        and p.proname in ('talma_send', 'talma_start', 'talma_deliver')
    loop
      execute format('grant execute on function %s to %s', helper.signature, holder);
    end loop;
  end loop;
end $$

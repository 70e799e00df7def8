-- This view hides no workflow, so it needs no barrier, and joins and pages reach the indexes.
-- An existing view keeps its grants.
do $$
declare
  home oid := (select oid from pg_namespace where nspname = current_schema);
  holder text;
begin
  if exists (select from pg_class where relnamespace = home and relname = 'talma_all_workflows') then
    return;
  end if;

  -- The columns are those of talma_workflows. The actor of a limit has a label that is no phase.
  create view talma_all_workflows as
  select s.type, s.name, s.label as phase, state -> 'status' ->> 'detail' as detail,
    (state -> 'result' ->> 'json')::json as result, s.changed
  from talma_state as s
  cross join lateral (select regexp_replace(s.body::text,
    E'(\\\\\\\\)|\\\\u0000|\\\\ud[89a-f]..', E'\\1', 'g')::json) as readable(state)
  where s.label in ('RUNNING', 'WAITING', 'STUCK', 'DONE', 'FAILED', 'CANCELLED', 'ABANDONED')
    and s.body is not null;

  -- Default privileges would show all workflows to a role from which talma_workflows hides them.
  for holder in
    select distinct case a.grantee when 0 then 'public' else a.grantee::regrole::text end
    from pg_class as c, aclexplode(c.relacl) as a
    where c.relnamespace = home and c.relname = 'talma_all_workflows' and a.grantee <> c.relowner
  loop
    execute format('revoke all on talma_all_workflows from %s cascade', holder);
  end loop;

  -- The owner of the tables has to read and grant the view, also if an administrator has created it.
  begin
    execute format('alter view talma_all_workflows owner to %s',
      (select relowner::regrole from pg_class where relnamespace = home and relname = 'talma_state'));
  exception when insufficient_privilege then
    null;
  end;
end $$

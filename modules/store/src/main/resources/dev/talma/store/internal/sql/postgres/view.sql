-- This view hides no workflow, so it needs no barrier, and joins and pages reach the indexes.
-- An existing view keeps its grants.
do $$
declare
  home oid := (select oid from pg_namespace where nspname = current_schema);
  holder text;
begin
  if exists (select from pg_class where relnamespace = home and relname = '$view') then
    return;
  end if;

  create view $view as
  $query;
  -- Default privileges would show all workflows to a role from which talma_workflows hides them.
  for holder in
    select distinct case a.grantee when 0 then 'public' else a.grantee::regrole::text end
    from pg_class as c, aclexplode(c.relacl) as a
    where c.relnamespace = home and c.relname = '$view' and a.grantee <> c.relowner
  loop
    execute format('revoke all on $view from %s cascade', holder);
  end loop;

  -- The owner of the tables has to read and grant the view, also if an administrator has created it.
  begin
    execute format('alter view $view owner to %s',
      (select relowner::regrole from pg_class where relnamespace = home and relname = 'talma_state'));
  exception when insufficient_privilege then
    null;
  end;
end $$

-- PostgreSQL passes no condition of a join into a view with security_barrier. Without the barrier,
-- it tests the conditions on a table by their cost, and those of the view first if costs are equal.
-- A test for null costs nothing, and no function can cost less than this one. So no condition of a
-- caller gets a hidden row.
create or replace function talma_shows(type text, types text[])
returns boolean language plpgsql immutable parallel safe cost 1e-45 as $$
begin
  return type operator(pg_catalog.=) any (types);
end $$;

-- It counts as immutable, so that the planner calls it. Its result changes no result of the view.
create or replace function talma_has_view_index(states regclass)
returns boolean language sql immutable parallel safe as $$
  select exists (select from pg_catalog.pg_index join pg_catalog.pg_class on oid = indexrelid
    where indrelid = states and indisvalid and relname = 'talma_state_shown')
$$;

grant execute on function talma_shows, talma_has_view_index to public;

-- For a plain column, the planner gives samples of hidden rows to an operator of the caller. So the
-- name and the time are expressions. The last condition lets an equal name reach the primary key
-- while the ViewIndex is missing.
create or replace view talma_workflows as
select open.type, s.name || '' as name, s.label as phase, state -> 'status' ->> 'detail' as detail,
  (state -> 'result' ->> 'json')::json as result, greatest(s.changed) as changed
from talma_state as s
cross join lateral (select regexp_replace(s.body::text,
  E'(\\\\\\\\)|\\\\u0000|\\\\ud[89a-f]..', E'\\1', 'g')::json) as readable(state)
join (select distinct type from talma_call where kind <> 'send' offset 0) as open on open.type = s.type
where s.label is not null and s.body is not null
  and talma_shows(s.type, array(select type from talma_call where kind <> 'send'))
  and s.name <> '' and (talma_has_view_index('talma_state') or s.name || '' = s.name)

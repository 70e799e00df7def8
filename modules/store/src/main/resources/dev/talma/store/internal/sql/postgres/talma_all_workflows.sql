-- The columns are those of talma_workflows. The actor of a limit has a label that is no phase.
select s.type, s.name, s.label as phase, state -> 'status' ->> 'detail' as detail,
  (state -> 'result' ->> 'json')::json as result, s.changed
from talma_state as s
cross join lateral (select regexp_replace(s.body::text,
  E'(\\\\\\\\)|\\\\u0000|\\\\ud[89a-f]..', E'\\1', 'g')::json) as readable(state)
where s.label in ('RUNNING', 'WAITING', 'STUCK', 'DONE', 'FAILED', 'CANCELLED', 'ABANDONED')
  and s.body is not null

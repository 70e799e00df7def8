-- The start stays text, so that a page follows the index. The join hides the keys that an older node
-- has left behind, and keeps the view from being writable.
select i.type, i.name, i.index_name as key, i.key as started
from talma_index as i
cross join lateral (select from talma_entry as e
  where e.type = i.type and e.name = i.name and e.number = 1 and $startText = i.key limit 1) as input
where i.index_name like '%=%'

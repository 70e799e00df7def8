create or replace function talma_delete_rows() returns trigger language plpgsql as $$
begin
  execute format('delete from %I.talma_row where type = %L and name = %L', tg_table_schema, old.type, old.name);
  return null;
end $$;

drop trigger if exists talma_delete_rows on talma_state;

create trigger talma_delete_rows after delete on talma_state
for each row when (old.rows_expire) execute function talma_delete_rows()

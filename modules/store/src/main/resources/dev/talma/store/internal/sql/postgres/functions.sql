-- The last statement needs to know whether this script has run before.
do $$
begin
  perform set_config('talma.had_functions', (to_regclass(format('%I.talma_call', current_schema)) is not null)::text, true);
end $$;

create table if not exists talma_call (
  type text collate "C" not null,
  kind text not null,
  message text not null,
  declared text not null,
  stored_as text not null,
  is_part boolean not null,
  form jsonb not null,
  example text not null,
  primary key (type, kind, message)
);

create or replace view talma_examples as
select distinct type, 'talma_' || kind as function, message, example from talma_call;

-- PostgreSQL reads no field of a JSON that has a NUL or half of a surrogate pair, so the view drops them.
create or replace view talma_workflows with (security_barrier) as
select s.type, s.name, s.label as phase, state -> 'status' ->> 'detail' as detail,
  (state -> 'result' ->> 'json')::json as result, s.changed
from talma_state as s
cross join lateral (select regexp_replace(s.body::text,
  E'(\\\\\\\\)|\\\\u0000|\\\\ud[89a-f]..', E'\\1', 'g')::json) as readable(state)
join (select distinct type from talma_call where kind <> 'send') as open on open.type = s.type
where s.label is not null and s.body is not null;

-- Says why a value does not fit its form, or returns null.
create or replace function talma_misfit(value jsonb, form jsonb, types jsonb, place text)
returns text language plpgsql immutable as $$
#variable_conflict use_variable
declare
  kind text := form ->> 'is';
  given text := jsonb_typeof(value);
  wanted text;
  part jsonb;
  name text;
  item record;
  misfit text;
begin
  case kind
  when 'any' then
    return null;
  when 'named' then
    return talma_misfit(value, types -> (form ->> 'of'), types, place);
  when 'optional' then
    return case when given <> 'null' then talma_misfit(value, form -> 'of', types, place) end;
  when 'boolean', 'number', 'string' then
    wanted := case when given <> kind then 'a ' || kind end;
  when 'whole' then
    if given <> 'number' or strpos(value::text, '.') > 0
        or value < form -> 'least' or value > form -> 'most' then
      wanted := concat('a whole number', ' from ' || (form ->> 'least') || ' to ' || (form ->> 'most'),
        case when given = 'number' and strpos(value::text, '.') > 0 then ', with no decimal point' end);
    end if;
  when 'constant' then
    if given <> 'string' or not form -> 'of' @> value then
      wanted := 'one of ' || (form ->> 'of');
    end if;
  when 'list' then
    if given <> 'array' then
      wanted := 'an array';
    else
      for item in select * from jsonb_array_elements(value) with ordinality as e(element, number) loop
        misfit := talma_misfit(item.element, form -> 'of', types, format('%s[%s]', place, item.number - 1));
        exit when misfit is not null;
      end loop;
    end if;
  when 'map' then
    if given = 'object' then
      for item in select * from jsonb_each(value) as e(field, element) loop
        misfit := talma_misfit(item.element, form -> 'of', types, format('%s[%s]', place, item.field));
        exit when misfit is not null;
      end loop;
    elsif given <> 'array' then
      wanted := 'an object';
    end if;
  when 'sealed' then
    part := types -> (form -> 'of' -> (value ->> 'type') ->> 'of');
    if part is null then
      wanted := 'an object whose field "type" is one of ' ||
        (select string_agg(k, ', ' order by k) from jsonb_object_keys(form -> 'of') as k);
    elsif part ->> 'is' = 'constant' then
      return talma_misfit(coalesce(value -> 'value', 'null'), part, types, place || '.value');
    else
      -- Beside the field "type", a component with that name has a further underscore.
      return talma_misfit(
        (select coalesce(jsonb_object_agg(regexp_replace(e.field, '^(type_*)_$', chr(92) || '1'), e.element), '{}')
          from jsonb_each(value - 'type') as e(field, element)),
        part, types, place);
    end if;
  when 'record' then
    if given <> 'object' then
      wanted := 'an object';
    else
      for item in select * from jsonb_each(value) as e(field, element) loop
        if form -> 'fields' -> item.field is null then
          return format('%s has no field "%s". Its fields are: %s', place, item.field,
            (select coalesce(string_agg(k, ', ' order by k), 'none') from jsonb_object_keys(form -> 'fields') as k));
        end if;
        misfit := coalesce(misfit,
          talma_misfit(item.element, form -> 'fields' -> item.field, types, place || '.' || item.field));
      end loop;
      for name in select jsonb_array_elements_text(form -> 'needs') loop
        if value -> name is null then
          return format('%s needs the field "%s"', place, name);
        end if;
      end loop;
    end if;
  end case;
  if wanted is null then
    return misfit;
  end if;
  return format('%s is %s, but must be %s', place, left(value::text, 60), wanted);
end $$;

-- Refuses a name or an id that Java would refuse. Java counts a character above U+FFFF twice.
create or replace function talma_check_name(what text, name text)
returns void language plpgsql immutable as $$
declare
  size bigint := length(name);
begin
  if octet_length(name) > size and size <= 255 then
    size := size + (select count(*) from regexp_split_to_table(name, '') as c where octet_length(c) = 4);
  end if;
  if name is null or size not between 1 and 255 then
    raise invalid_parameter_value using message = format(
      'Talma has taken nothing: %s has 1 to 255 characters, but this one %s',
      what, coalesce('has ' || size, 'is null'));
  end if;
end $$;

-- Checks a call. Returns its row of talma_call, and the value as the Java side reads it.
create or replace function talma_check(kind text, type text, name text, message text, value jsonb,
  out declared text, out stored_as text, out stored text)
language plpgsql stable as $$
#variable_conflict use_variable
declare
  known talma_call;
  misfit text;
begin
  select c.* into known from talma_call as c
  where c.type = type and c.kind = kind and (c.message = message or kind = 'start');
  if not found then
    select format('the type takes no message "%s" from SQL. It takes: %s', message, string_agg(c.message, ', ' order by c.message))
    into misfit from talma_call as c where c.type = type and c.kind = kind having count(*) > 0;
    if misfit is null then
      select format('talma_%s knows no type "%s". It knows: %s. A type is known after a program has started with its %s',
        kind, type, coalesce(string_agg(distinct c.type, ', ' order by c.type), 'none'),
        case kind when 'start' then 'withSqlStart()' else 'withSqlMessages(...)' end)
      into misfit from talma_call as c where c.kind = kind;
    end if;
  elsif value is null then
    misfit := 'the JSON is null';
  elsif length(value::text) > 8000000 then
    misfit := 'the JSON has more than 8,000,000 characters. Keep large data elsewhere, and pass its key';
  else
    misfit := talma_misfit(value, known.form -> 'root', known.form -> 'types', known.message);
  end if;
  if misfit is not null then
    raise invalid_parameter_value using
      message = format('Talma has taken nothing for %s:%s, because %s', type, left(name, 255), misfit),
      hint = coalesce('An example: ' || known.example, 'The view talma_examples lists all calls');
  end if;
  perform talma_check_name('a name', name);
  if known.is_part and jsonb_typeof(value) = 'object' then
    select coalesce(jsonb_object_agg(regexp_replace(e.field, '^(type_*)$', chr(92) || '1_'), e.element), '{}')
      || jsonb_build_object('type', message)
    into value from jsonb_each(value) as e(field, element);
  elsif known.is_part then
    value := jsonb_build_object('type', message, 'value', value);
  end if;
  declared := known.declared;
  stored_as := known.stored_as;
  stored := value::text;
end $$;

-- The tables have each backslash of a name twice.
create or replace function talma_post(type text, name text, message json)
returns void language sql as $$
  insert into talma_inbox (type, name, sent, message)
  values (type, replace(name, chr(92), repeat(chr(92), 2)), clock_timestamp(), message)
$$;

-- The id is kept like that of askOnce. No id of Java begins with a single backslash and an s.
-- The space before the JSON tells Java that the value comes from SQL.
create or replace function talma_send(type text, name text, message text, fields jsonb default '{}', id text default null)
returns boolean language plpgsql security definer as $$
#variable_conflict use_variable
declare
  checked record := talma_check('send', type, name, message, fields);
  former text;
begin
  if id is not null then
    perform talma_check_name('an id', id);
    insert into talma_reply (type, name, request, at, kind)
    values (type, replace(name, chr(92), repeat(chr(92), 2)), chr(92) || 'sql ' || id, clock_timestamp(), 'sql ' || message)
    on conflict do nothing;
    if not found then
      select substr(r.kind, 5) into former from talma_reply as r
      where r.type = type and r.name = replace(name, chr(92), repeat(chr(92), 2)) and r.request = chr(92) || 'sql ' || id
        and r.kind like 'sql %';
      if former <> message then
        raise invalid_parameter_value using message = format(
          'Talma has taken nothing for %s:%s, because the id "%s" belongs to an earlier %s. Use another id',
          type, name, id, former);
      end if;
      return false;
    end if;
  end if;
  perform talma_post(type, name, (' ' || checked.stored)::json);
  return true;
end $$;

-- The space before the JSON tells a workflow that the value comes from SQL.
create or replace function talma_start(type text, name text, input jsonb default '{}')
returns void language plpgsql security definer as $$
declare
  checked record := talma_check('start', type, name, null, input);
begin
  perform talma_post(type, name, json_build_object('type', 'Launch',
    'input', json_build_object('type', checked.stored_as, 'json', ' ' || checked.stored), 'starter', null));
end $$;

create or replace function talma_deliver(type text, name text, id text, message text, fields jsonb default '{}')
returns void language plpgsql security definer as $$
declare
  checked record := talma_check('deliver', type, name, message, fields);
begin
  perform talma_check_name('an id', id);
  perform talma_post(type, name, json_build_object('type', 'Deliver', 'id', id, 'messageClass', checked.declared,
    'message', json_build_object('type', checked.stored_as, 'json', ' ' || checked.stored)));
end $$;

-- The functions have the rights of their owner. So a caller needs a grant, and cannot put tables
-- of its own in their way. A grant on a new function comes from default privileges, and is revoked.
do $$
declare
  signature text;
  holder regrole;
begin
  foreach signature in array array[
    'talma_send(text, text, text, jsonb, text)',
    'talma_start(text, text, jsonb)',
    'talma_deliver(text, text, text, text, jsonb)']
  loop
    execute format('alter function %I.%s set search_path = %I, pg_temp',
      current_schema, signature, current_schema);
    execute format('revoke all on function %I.%s from public', current_schema, signature);
    for holder in
      select a.grantee from pg_proc as p, aclexplode(p.proacl) as a
      where p.oid = format('%I.%s', current_schema, signature)::regprocedure and a.grantee <> p.proowner
        and current_setting('talma.had_functions', true) = 'false'
    loop
      execute format('revoke all on function %I.%s from %s', current_schema, signature, holder);
    end loop;
  end loop;
end $$

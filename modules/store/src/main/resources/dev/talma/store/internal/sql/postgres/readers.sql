-- These functions turn what a caller has written into the JSON that Java writes.
-- SqlValidationSchema describes the forms. The script has no backslash, whose meaning depends on a
-- setting.
-- The function talma_misfit stays, because a call may be running during the migration.

create or replace function talma_refuse(place text, value jsonb, wanted text)
returns jsonb language plpgsql as $$
begin
  raise invalid_parameter_value using
    message = format('%s is %s, but must be %s', place, left(value::text, 60), wanted);
end $$;

-- The name itself, or the only one that differs in case and in the separators of its words.
create or replace function talma_match(name text, names jsonb)
returns text language plpgsql immutable as $$
begin
  if names @> to_jsonb(name) then
    return name;
  end if;
  return (select min(n) from jsonb_array_elements_text(names) as n
    where lower(replace(n, '_', '') collate "C")
      = lower(regexp_replace(rtrim(name), '_|(?<=[A-Za-z])[ -](?=[A-Za-z])', '', 'g') collate "C")
    having count(*) = 1);
end $$;

-- Each of the next functions returns null, or raises a data exception, if a text does not fit.

create or replace function talma_read_float(given numeric, kind text)
returns numeric language plpgsql stable set extra_float_digits = 1 as $$
declare
  held float8 := case kind when 'float' then given::float4::float8 else given::float8 end;
  shown numeric := case kind when 'float' then held::float4::text else held::text end;
begin
  -- A double takes the nearest fraction, but no other whole number. Other languages print a few
  -- numbers shorter than PostgreSQL does.
  if shown = given or length(btrim(given::text, '-0.')) < length(btrim(shown::text, '-0.'))
      or (kind = 'float' and held = given::float8) then
    return held::text::numeric;
  elsif kind = 'float' then
    return case when abs(given) < 1e-42 then given end;
  elsif given <> trunc(given) or abs(given) >= 9223372036854775808 then
    return given;
  end if;
  return case when held::bigint = given then given end;
end $$;

create or replace function talma_read_offset(given text)
returns text language plpgsql immutable as $$
declare
  m text[] := regexp_match(given, '^([+-])([0-9]{2}|[0-9]$)(?::?([0-5][0-9])(?::?([0-5][0-9]))?)?$');
  size text := concat_ws(':', lpad(m[2], 2, '0'), coalesce(m[3], '00'), m[4]);
begin
  return case when upper(given) in ('Z', 'UTC', 'GMT') then 'Z'
    when size collate "C" <= '18:00:00' then m[1] || size end;
end $$;

create or replace function talma_read_time(given text, kind text)
returns text language plpgsql immutable as $$
declare
  date_part text[] := regexp_match(given, '^([+-]?)([0-9]{4,10})-([0-9]{2})-([0-9]{2})(?:[Tt ](.+))?$');
  time_part text[] := regexp_match(case when date_part is null then given else date_part[5] end,
    '^([0-9]{2}:[0-5][0-9])(:[0-5][0-9](?:[.][0-9]{1,9})?)? ?([^[]*)([[].+[]])?$');
  the_date text := case when date_part[1] = '-' then '-' when length(date_part[2]) > 4 then '+' else '' end
    || date_part[2] || '-' || date_part[3] || '-' || date_part[4];
  the_time text := time_part[1] || coalesce(time_part[2], ':00');
begin
  -- The calendar repeats after 400 years, and Java has more years than PostgreSQL.
  perform make_date((2000 + date_part[2]::bigint % 400)::int, date_part[3]::int, date_part[4]::int);
  if (left(the_time, 2)::int > 23 and not (kind = 'instant' and the_time = '24:00:00'))
      or (time_part[4] is not null and kind <> 'zoned_date_time')
      or (time_part[3] <> '' and kind like 'local%')
      or (date_part is not null and kind in ('local_time', 'offset_time')) then
    return null;
  end if;
  return case kind
    when 'local_date' then case when date_part[5] is null then the_date end
    when 'local_time' then the_time
    when 'local_date_time' then the_date || 'T' || the_time
    when 'offset_time' then the_time || talma_read_offset(time_part[3])
    else the_date || 'T' || the_time || talma_read_offset(time_part[3]) || coalesce(time_part[4], '') end;
end $$;

-- Takes each IntervalStyle, and Python's timedelta. "15" and "15:00" have no certain unit.
create or replace function talma_read_interval(given text, kind text)
returns text language plpgsql stable set intervalstyle = postgres as $$
declare
  n constant text := '[+-]?[0-9]+';
  clock constant text := n || ':[0-5][0-9]:[0-5][0-9]([.][0-9]{1,6})?';
  span interval;
begin
  if given ~* format(case kind
      when 'duration' then '^[+-]?P(?=.)(%sD)?(T(?=.)(%sH)?(%sM)?(%s([.,][0-9]{0,9})?S)?)?$'
      else '^[+-]?P(?=.)(%sY)?(%sM)?(%sW)?(%sD)?$' end, n, n, n, n) then
    return given;
  elsif given ~ '^-[0-9]+ [0-9]+:' and given ~ format('^%s %s$', n, clock) then
    span := -substr(given, 2)::interval; -- the SQL standard has one sign for all fields
  elsif given ~ format('^((@ )?0|PT0S|P%sW|%s-[0-9]{1,2}|(%s-[0-9]+ )?%s %s)$', n, n, n, n, clock)
      or given ~* format('^(@ )?(%s ?(year|mon|month|week|day)s?,? ?)*'
        '(%s([.][0-9]{1,6})? ?(hour|min|minute|sec|second)s? ?)*(%s)?( ago)?$', n, n, clock) then
    span := given::interval;
  end if;
  if kind = 'period' then
    return case when span = date_trunc('day', span) then
      format('P%sY%sM%sD', extract(year from span), extract(month from span), extract(day from span)) end;
  end if;
  return case when date_trunc('month', span) = '0' then
    format('P%sDT%sH%sM%sS', extract(day from span), extract(hour from span), extract(minute from span),
      extract(microseconds from span)::bigint * 0.000001) end;
end $$;

create or replace function talma_read_bytes(given text)
returns text language plpgsql stable as $$
declare
  breaks constant text := chr(10) || chr(13);
  plain text := rtrim(translate(given, breaks, ''), '=');
begin
  if left(given, 2) = chr(92) || 'x' then
    return translate(encode(decode(substr(given, 3), 'hex'), 'base64'), breaks, '');
  elsif given <> '' and current_setting('bytea_output') <> 'hex' then
    return null; -- the bytes of a column can then look like base 64
  end if;
  plain := plain || repeat('=', (4 - length(plain) % 4) % 4);
  return case when translate(encode(decode(plain, 'base64'), 'base64'), breaks, '') = plain then plain end;
end $$;

create or replace function talma_read_text(given text, form jsonb)
returns text language plpgsql stable as $$
declare
  kind text := form ->> 'as';
begin
  case kind
  when 'instant', 'offset_date_time', 'zoned_date_time', 'offset_time', 'local_date', 'local_time', 'local_date_time' then
    return talma_read_time(given, kind);
  when 'duration', 'period' then
    return talma_read_interval(given, kind);
  when 'bytes' then
    return talma_read_bytes(given);
  when 'zone_offset' then
    return talma_read_offset(given);
  when 'zone_id' then
    return case when form -> 'among' @> to_jsonb(given) or given in ('Z', 'UT')
      or talma_read_offset(substring(given from '^(?:UTC|GMT|UT)?([+-].*)')) is not null then given end;
  when 'currency' then
    return talma_match(given, form -> 'among');
  when 'uuid_value' then
    return given::uuid::text;
  when 'char' then
    return case when length(given) = 1 and octet_length(given) < 4 then given end;
  when 'locale' then
    return case when given ~ '^(([A-Za-z]{2,3}|[xi])([-_][A-Za-z0-9]{1,8})*)?$' then replace(given, '_', '-') end;
  when 'uri_value' then
    return case when given !~ '[[:cntrl:] "<>^`{|}]|%(?![0-9A-Fa-f]{2})(?![^/]*[]])'
      and strpos(given, chr(92)) = 0 then given end;
  when 'year_month' then
    return case when given ~ '^[+-]?[0-9]{4,9}-(0?[1-9]|1[0-2])$' then given end;
  when 'month_day' then
    return case when left(given, 2) = '--'
      and talma_read_time('2000' || substr(given, 2), 'local_date') is not null then given end;
  when 'address' then
    if given ~ ':.*%|^[[]' then
      return given; -- only Java knows scopes and brackets
    end if;
    return case when given::inet = host(given::inet)::inet then host(given::inet) end;
  when 'reference' then
    return case when given ~ '^[^:]+:.' then given end;
  else
    return given;
  end case;
end $$;

create or replace function talma_read_scalar(value jsonb, form jsonb)
returns jsonb language plpgsql stable as $$
declare
  kind text := form ->> 'is';
  given text := value #>> '{}';
  number numeric;
begin
  if kind = 'string' then
    return case when jsonb_typeof(value) = 'string' then to_jsonb(talma_read_text(given, form)) end;
  elsif kind = 'boolean' then
    return case when lower(given) in ('true', 'false', 't', 'f') then to_jsonb(given::boolean) end;
  elsif form ->> 'as' is not null and given in ('NaN', 'Infinity', '-Infinity') then
    return value;
  elsif given is null or given !~ '^[+-]?[0-9]+([.][0-9]+)?([eE][+-]?[0-9]{1,4})?$' then
    return null;
  end if;
  number := given::numeric;
  if kind = 'number' then
    return to_jsonb(case when form ->> 'as' is null then number else talma_read_float(number, form ->> 'as') end);
  elsif number <> trunc(number) or to_jsonb(number) < form -> 'least' or to_jsonb(number) > form -> 'most' then
    return null;
  end if;
  return to_jsonb(trunc(number));
exception when data_exception then
  return null;
end $$;

create or replace function talma_read_record(value jsonb, form jsonb, types jsonb, place text)
returns jsonb language plpgsql as $$
declare
  fields jsonb := form -> 'fields';
  result jsonb := '{}';
  name text;
  item record;
begin
  if jsonb_typeof(value) <> 'object' then
    return talma_refuse(place, value, 'an object');
  end if;
  for item in select * from jsonb_each(value) as e(field, element) loop
    name := item.field;
    if fields -> name is null then
      name := talma_match(name, (select jsonb_agg(k) from jsonb_object_keys(fields) as k));
    end if;
    if name is null then
      raise invalid_parameter_value using message = format('%s has no field "%s". Its fields are: %s', place, item.field,
        (select coalesce(string_agg(k, ', ' order by k), 'none') from jsonb_object_keys(fields) as k));
    elsif result -> name is not null then
      raise invalid_parameter_value using message = format('%s has the field "%s" in two spellings', place, name);
    end if;
    result := result || jsonb_build_object(name,
      talma_read(item.element, fields -> name, types, place || '.' || item.field));
  end loop;
  -- One constructor has to get all that it needs.
  for item in select * from jsonb_array_elements(
      coalesce(form -> 'constructors', jsonb_build_array(form -> 'needs'))) as e(needs) loop
    name := (select n from jsonb_array_elements_text(item.needs) as n where result -> n is null limit 1);
    if name is null then
      return result;
    end if;
  end loop;
  raise invalid_parameter_value using message = format('%s needs the field "%s"', place, name);
end $$;

-- A form has no "key" for plain strings. Other keys go into pairs, which Java reads, too.
create or replace function talma_read_map(value jsonb, form jsonb, types jsonb, place text)
returns jsonb language plpgsql as $$
declare
  pairs jsonb := value;
  different bigint;
begin
  if jsonb_typeof(value) = 'object' and form -> 'key' is null then
    return (select coalesce(jsonb_object_agg(field,
        talma_read(element, form -> 'of', types, format('%s[%s]', place, field))), '{}')
      from jsonb_each(value) as e(field, element));
  elsif jsonb_typeof(value) = 'object' then
    pairs := (select coalesce(jsonb_agg(jsonb_build_array(field, element)), '[]') from jsonb_each(value) as e(field, element));
  elsif jsonb_typeof(value) <> 'array' then
    return talma_refuse(place, value, 'an object');
  end if;
  select coalesce(jsonb_agg(case when pair -> 1 is null or pair -> 2 is not null
      then talma_refuse('an entry of ' || place, pair, 'an array of a key and its value')
      else jsonb_build_array(
        talma_read(pair -> 0, coalesce(form -> 'key', '{"is": "any"}'), types, 'a key of ' || place),
        talma_read(pair -> 1, form -> 'of', types, format('%s[%s]', place, pair ->> 0))) end), '[]')
  into pairs from jsonb_array_elements(pairs) as e(pair);
  different := (select count(distinct pair ->> 0) from jsonb_array_elements(pairs) as e(pair));
  if different < jsonb_array_length(pairs) then
    raise invalid_parameter_value using
      message = format('in %s, only %s of %s keys differ', place, different, jsonb_array_length(pairs));
  end if;
  return pairs;
end $$;

-- Beside the field "type", a component with that name has a further underscore.
create or replace function talma_as_part(name text, value jsonb)
returns jsonb language plpgsql stable as $$
begin
  if jsonb_typeof(value) <> 'object' then
    return jsonb_build_object('type', name, 'value', value);
  end if;
  return (select coalesce(jsonb_object_agg(regexp_replace(field, '^(type_*)$', chr(92) || '1_'), element), '{}')
    from jsonb_each(value) as e(field, element)) || jsonb_build_object('type', name);
end $$;

create or replace function talma_read(value jsonb, form jsonb, types jsonb, place text)
returns jsonb language plpgsql as $$
declare
  kind text := form ->> 'is';
  given text := jsonb_typeof(value);
  name text;
  part jsonb;
begin
  if kind = 'any' or (kind = given and form -> 'as' is null) then
    return value;
  end if;
  case kind
  when 'named' then
    return talma_read(value, types -> (form ->> 'of'), types, place);
  when 'optional' then
    return case given when 'null' then value else talma_read(value, form -> 'of', types, place) end;
  when 'boolean', 'number', 'string', 'whole' then
    return coalesce(talma_read_scalar(value, form), talma_refuse(place, value, coalesce(form ->> 'wanted',
      concat('a ', replace(kind, 'whole', 'whole number'), ' from ' || (form ->> 'least') || ' to ' || (form ->> 'most')))));
  when 'constant' then
    return coalesce(case given when 'string' then to_jsonb(talma_match(value #>> '{}', form -> 'of')) end,
      talma_refuse(place, value, 'one of ' || (form ->> 'of')));
  when 'list' then
    if given <> 'array' then
      return talma_refuse(place, value, 'an array');
    end if;
    return (select coalesce(jsonb_agg(talma_read(element, form -> 'of', types, format('%s[%s]', place, number - 1))), '[]')
      from jsonb_array_elements(value) with ordinality as e(element, number));
  when 'map' then
    return talma_read_map(value, form, types, place);
  when 'record' then
    return talma_read_record(value, form, types, place);
  when 'sealed' then
    name := talma_match(value ->> 'type', (select jsonb_agg(k) from jsonb_object_keys(form -> 'of') as k));
    part := types -> (form -> 'of' -> name ->> 'of');
    if part is null then
      return talma_refuse(place, value, 'an object whose field "type" is one of ' ||
        (select string_agg(k, ', ' order by k) from jsonb_object_keys(form -> 'of') as k));
    elsif part ->> 'is' = 'constant' then
      return talma_as_part(name, talma_read(coalesce(value -> 'value', 'null'), part, types, place || '.value'));
    end if;
    return talma_as_part(name, talma_read(
      (select coalesce(jsonb_object_agg(regexp_replace(field, '^(type_*)_$', chr(92) || '1'), element), '{}')
        from jsonb_each(value - 'type') as e(field, element)),
      part, types, place));
  end case;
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
    begin
      value := talma_read(value, known.form -> 'root', known.form -> 'types', known.message);
    exception when invalid_parameter_value then
      misfit := sqlerrm;
    end;
  end if;
  if misfit is not null then
    raise invalid_parameter_value using
      message = format('Talma has taken nothing for %s:%s, because %s', type, left(name, 255), misfit),
      hint = coalesce('An example: ' || known.example, 'The view talma_examples lists all calls');
  end if;
  perform talma_check_name('a name', name);
  if known.is_part then
    value := talma_as_part(message, value);
  end if;
  declared := known.declared;
  stored_as := known.stored_as;
  stored := value::text;
end $$

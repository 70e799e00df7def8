--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: talma_as_part(text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_as_part(name text, value jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $_$
begin
  if jsonb_typeof(value) <> 'object' then
    return jsonb_build_object('type', name, 'value', value); 
  end if; 
  return (select coalesce(jsonb_object_agg(regexp_replace(field, '^(type_*)$', chr(92) || '1_'), element), '{}')
    from jsonb_each(value) as e(field, element)) || jsonb_build_object('type', name); 
end $_$;


--
-- Name: talma_check(text, text, text, text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_check(kind text, type text, name text, message text, value jsonb, OUT declared text, OUT stored_as text, OUT stored text) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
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
end $$;


--
-- Name: talma_check_name(text, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_check_name(what text, name text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $$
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


--
-- Name: talma_delete_rows(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_delete_rows() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  execute format('delete from %I.talma_row where type = %L and name = %L', tg_table_schema, old.type, old.name); 
  return null; 
end $$;


--
-- Name: talma_deliver(text, text, text, text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_deliver(type text, name text, id text, message text, fields jsonb DEFAULT '{}'::jsonb) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $$
declare
  checked record := talma_check('deliver', type, name, message, fields); 
begin
  perform talma_check_name('an id', id); 
  perform talma_post(type, name, json_build_object('type', 'Deliver', 'id', id, 'messageClass', checked.declared,
    'message', json_build_object('type', checked.stored_as, 'json', ' ' || checked.stored))); 
end $$;


--
-- Name: talma_has_view_index(regclass); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_has_view_index(states regclass) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select exists (select from pg_catalog.pg_index join pg_catalog.pg_class on oid = indexrelid
    where indrelid = states and indisvalid and relname = 'talma_state_shown')
$$;


--
-- Name: talma_match(text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_match(name text, names jsonb) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $$
begin
  if names @> to_jsonb(name) then
    return name; 
  end if; 
  return (select min(n) from jsonb_array_elements_text(names) as n
    where lower(replace(n, '_', '') collate "C")
      = lower(regexp_replace(rtrim(name), '_|(?<=[A-Za-z])[ -](?=[A-Za-z])', '', 'g') collate "C")
    having count(*) = 1); 
end $$;


--
-- Name: talma_misfit(jsonb, jsonb, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_misfit(value jsonb, form jsonb, types jsonb, place text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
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
end $_$;


--
-- Name: talma_post(text, text, json); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_post(type text, name text, message json) RETURNS void
    LANGUAGE sql
    AS $$
  insert into talma_inbox (type, name, sent, message)
  values (type, replace(name, chr(92), repeat(chr(92), 2)), clock_timestamp(), message)
$$;


--
-- Name: talma_read(jsonb, jsonb, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read(value jsonb, form jsonb, types jsonb, place text) RETURNS jsonb
    LANGUAGE plpgsql
    AS $_$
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
end $_$;


--
-- Name: talma_read_bytes(text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_bytes(given text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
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


--
-- Name: talma_read_float(numeric, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_float(given numeric, kind text) RETURNS numeric
    LANGUAGE plpgsql STABLE
    SET extra_float_digits TO '1'
    AS $$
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


--
-- Name: talma_read_interval(text, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_interval(given text, kind text) RETURNS text
    LANGUAGE plpgsql STABLE
    SET "IntervalStyle" TO 'postgres'
    AS $_$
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
end $_$;


--
-- Name: talma_read_map(jsonb, jsonb, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_map(value jsonb, form jsonb, types jsonb, place text) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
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


--
-- Name: talma_read_offset(text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_offset(given text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
declare
  m text[] := regexp_match(given, '^([+-])([0-9]{2}|[0-9]$)(?::?([0-5][0-9])(?::?([0-5][0-9]))?)?$'); 
  size text := concat_ws(':', lpad(m[2], 2, '0'), coalesce(m[3], '00'), m[4]); 
begin
  return case when upper(given) in ('Z', 'UTC', 'GMT') then 'Z'
    when size collate "C" <= '18:00:00' then m[1] || size end; 
end $_$;


--
-- Name: talma_read_record(jsonb, jsonb, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_record(value jsonb, form jsonb, types jsonb, place text) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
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


--
-- Name: talma_read_scalar(jsonb, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_scalar(value jsonb, form jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $_$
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
end $_$;


--
-- Name: talma_read_text(text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_text(given text, form jsonb) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $_$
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
end $_$;


--
-- Name: talma_read_time(text, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read_time(given text, kind text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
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
end $_$;


--
-- Name: talma_refuse(text, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_refuse(place text, value jsonb, wanted text) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
begin
  raise invalid_parameter_value using
    message = format('%s is %s, but must be %s', place, left(value::text, 60), wanted); 
end $$;


--
-- Name: talma_send(text, text, text, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_send(type text, name text, message text, fields jsonb DEFAULT '{}'::jsonb, id text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $$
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


--
-- Name: talma_shows(text, text[]); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_shows(type text, types text[]) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE COST 1e-45 PARALLEL SAFE
    AS $$
begin
  return type operator(pg_catalog.=) any (types); 
end $$;


--
-- Name: talma_start(text, text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_start(type text, name text, input jsonb DEFAULT '{}'::jsonb) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public', 'pg_temp'
    AS $$
declare
  checked record := talma_check('start', type, name, null, input); 
begin
  perform talma_post(type, name, json_build_object('type', 'Launch',
    'input', json_build_object('type', checked.stored_as, 'json', ' ' || checked.stored), 'starter', null)); 
end $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: seen; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.seen (
    line text
);


--
-- Name: talma_action; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_action (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    instance text NOT NULL,
    at timestamp with time zone NOT NULL,
    operator text NOT NULL,
    verb text NOT NULL,
    what text NOT NULL,
    reason text NOT NULL,
    status_before text NOT NULL,
    trace text NOT NULL,
    outcome text NOT NULL,
    refusal text NOT NULL,
    owner_type text NOT NULL COLLATE pg_catalog."C",
    owner_name text NOT NULL COLLATE pg_catalog."C",
    expires timestamp with time zone NOT NULL
);


--
-- Name: talma_batch; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_batch (
    id bigint NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C",
    size bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    last bigint
);


--
-- Name: talma_batch_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.talma_batch ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.talma_batch_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: talma_call; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_call (
    type text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    message text NOT NULL,
    declared text NOT NULL,
    stored_as text NOT NULL,
    is_part boolean NOT NULL,
    form jsonb NOT NULL,
    example text NOT NULL
);


--
-- Name: talma_ended; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_ended (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    label text COLLATE pg_catalog."C",
    at timestamp with time zone NOT NULL
);


--
-- Name: talma_entry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_entry (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    tag text NOT NULL,
    body json NOT NULL,
    times text,
    next text
);


--
-- Name: talma_epoch; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.talma_epoch
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: talma_event; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_event (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    batch bigint,
    place bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    body json
);


--
-- Name: talma_examples; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.talma_examples AS
 SELECT DISTINCT talma_call.type,
    ('talma_'::text || talma_call.kind) AS function,
    talma_call.message,
    talma_call.example
   FROM public.talma_call;


--
-- Name: talma_failure; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_failure (
    id text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    target_type text NOT NULL COLLATE pg_catalog."C",
    target_name text NOT NULL COLLATE pg_catalog."C",
    reminder text COLLATE pg_catalog."C",
    number bigint NOT NULL,
    origin timestamp with time zone NOT NULL,
    message json NOT NULL,
    status text NOT NULL COLLATE pg_catalog."C",
    attempts bigint NOT NULL,
    retries bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    error text NOT NULL
);


--
-- Name: talma_inbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_inbox (
    id bigint NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    sent timestamp with time zone NOT NULL,
    message json NOT NULL
);


--
-- Name: talma_inbox_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.talma_inbox ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.talma_inbox_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: talma_index; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_index (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    index_name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C"
);


--
-- Name: talma_indexed; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_indexed (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    index_name text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    revision bigint
);


--
-- Name: talma_instance; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_instance (
    id bigint NOT NULL,
    name text NOT NULL,
    types text[] NOT NULL,
    finishing text[],
    backend integer NOT NULL,
    seen timestamp with time zone NOT NULL
);


--
-- Name: talma_mark; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_mark (
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    value bigint NOT NULL
);


--
-- Name: talma_message; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_message (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    target_type text NOT NULL COLLATE pg_catalog."C",
    target_name text NOT NULL COLLATE pg_catalog."C",
    sent timestamp with time zone NOT NULL,
    message json NOT NULL
);


--
-- Name: talma_migration; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_migration (
    number bigint NOT NULL
);


--
-- Name: talma_projection; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_projection (
    name character varying(600) NOT NULL,
    applied bigint NOT NULL
);


--
-- Name: talma_relay; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_relay (
    receiver bigint NOT NULL,
    sender bigint NOT NULL,
    number bigint NOT NULL,
    expires timestamp with time zone NOT NULL,
    body text NOT NULL
);


--
-- Name: talma_reply; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_reply (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    request text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone NOT NULL,
    reply json,
    sender_type text COLLATE pg_catalog."C",
    sender_name text COLLATE pg_catalog."C",
    message bigint,
    kind text,
    body json,
    failure text
);


--
-- Name: talma_row; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_row (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    map text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    body json NOT NULL
)
WITH (fillfactor='80');


--
-- Name: talma_schema; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_schema (
    type text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    body json NOT NULL
);


--
-- Name: talma_state; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_state (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    revision bigint NOT NULL,
    wake timestamp with time zone,
    expires timestamp with time zone,
    changed timestamp with time zone NOT NULL,
    body json,
    label text COLLATE pg_catalog."C",
    has_work boolean,
    rows_expire boolean,
    rows_epoch bigint,
    holder bigint
)
WITH (fillfactor='80');


--
-- Name: talma_timer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_timer (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    due timestamp with time zone NOT NULL,
    period text COLLATE pg_catalog."C",
    message json NOT NULL
);


--
-- Name: talma_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_version (
    version bigint NOT NULL
);

ALTER TABLE ONLY public.talma_version REPLICA IDENTITY FULL;


--
-- Name: talma_workflows; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.talma_workflows AS
 SELECT open.type,
    (s.name || ''::text) AS name,
    s.label AS phase,
    ((readable.state -> 'status'::text) ->> 'detail'::text) AS detail,
    (((readable.state -> 'result'::text) ->> 'json'::text))::json AS result,
    GREATEST(s.changed) AS changed
   FROM ((public.talma_state s
     CROSS JOIN LATERAL ( SELECT (regexp_replace((s.body)::text, '(\\\\)|\\u0000|\\ud[89a-f]..'::text, '\1'::text, 'g'::text))::json AS regexp_replace) readable(state))
     JOIN ( SELECT DISTINCT talma_call.type
           FROM public.talma_call
          WHERE (talma_call.kind <> 'send'::text)
         OFFSET 0) open ON ((open.type = s.type)))
  WHERE ((s.label IS NOT NULL) AND (s.body IS NOT NULL) AND public.talma_shows(s.type, ARRAY( SELECT talma_call.type
           FROM public.talma_call
          WHERE (talma_call.kind <> 'send'::text))) AND (s.name <> ''::text) AND (public.talma_has_view_index('public.talma_state'::regclass) OR ((s.name || ''::text) = s.name)));


--
-- Data for Name: seen; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seen VALUES ('p1 depot');
INSERT INTO public.seen VALUES ('p2 depot');


--
-- Data for Name: talma_action; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1798603122126532-0b05ef94-19ef-478b-80b5-b90aec70518e', '9da8d890-59ef-412f-9b22-fd157ea1a955', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.009567+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.002244+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.008864+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.00948+00', NULL);


--
-- Data for Name: talma_call; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_call VALUES ('shelf', 'send', 'Add', 'Shelves', 'dev.talma.upgrade.Shelves', true, '{"root": {"is": "named", "of": "dev.talma.upgrade.Shelves$Add"}, "types": {"dev.talma.upgrade.Shelves$Add": {"is": "record", "name": "Add", "needs": ["article", "count"], "fields": {"count": {"is": "whole", "most": 2147483647, "least": -2147483648}, "article": {"is": "optional", "of": {"is": "string"}}}, "constructors": [["article", "count"]]}}}', '{"article":"text","count":1}');
INSERT INTO public.talma_call VALUES ('restock', 'start', 'Need', 'Need', 'dev.talma.upgrade.Shelves$Need', false, '{"root": {"is": "named", "of": "dev.talma.upgrade.Shelves$Need"}, "types": {"dev.talma.upgrade.Shelves$Need": {"is": "record", "name": "Need", "needs": ["article", "count"], "fields": {"count": {"is": "whole", "most": 9223372036854775807, "least": -9223372036854775808}, "article": {"is": "optional", "of": {"is": "string"}}}, "constructors": [["article", "count"]]}}}', '{"article":"text","count":1}');
INSERT INTO public.talma_call VALUES ('restock', 'deliver', 'Approval', 'Approval', 'dev.talma.upgrade.Shelves$Approval', false, '{"root": {"is": "named", "of": "dev.talma.upgrade.Shelves$Approval"}, "types": {"dev.talma.upgrade.Shelves$Approval": {"is": "record", "name": "Approval", "needs": ["by"], "fields": {"by": {"is": "optional", "of": {"is": "string"}}}, "constructors": [["by"]]}}}', '{"by":"text"}');


--
-- Data for Name: talma_ended; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_ended VALUES ('hotel', 'open', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('hotel', 'called-off', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('trip', 'called-off', 'CANCELLED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('job', 'ended', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('job', 'late-parent/child', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'declined', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'restarted', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'origin', 'ABANDONED', '2026-01-01 00:00:00+00');


--
-- Data for Name: talma_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_entry VALUES ('restock', 'begun', 1, 'INPUT dev.talma.upgrade.Shelves$Need input', '{"article":"salt","count":4}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 1, 'INPUT java.lang.String input', '"Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'open', 1, 'INPUT java.lang.String input', '"Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 2, 'START - hotel:open', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'open', 2, 'STEP java.lang.String book', '"room in Oslo"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 3, 'ENDED java.lang.String fc8ab691-8e05-45eb-8498-fdb01ad23d86 hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'ENDED java.lang.String 9da8d890-59ef-412f-9b22-fd157ea1a955 hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'JOIN - hotel:called-off', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 5, 'RECEIVE !cancelled Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 6, 'THROW !failed CANCELLED', '{"exception":"dev.talma.workflow.WorkflowCancelledException","message":"Cancelled at the wait for the message \"Go\"","trace":"dev.talma.workflow.WorkflowCancelledException: Cancelled at the wait for the message \"Go\"\n\tat dev.talma.workflow.PackageAccess.cancelled(PackageAccess.java:34)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:222)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:198)\n\tat dev.talma.workflow.internal.run.Waits.waitFor(Waits.java:150)\n\tat dev.talma.workflow.internal.run.Waits.receive(Waits.java:64)\n\tat dev.talma.workflow.internal.run.Flow.receive(Flow.java:470)\n\tat dev.talma.upgrade.Trips.lambda$new$2(Trips.java:49)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:169)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO hotel:called-off');
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 7, 'UNDO - hotel:called-off', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:169)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222002746 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222002746 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222002746 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ended', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"SLEEP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL_AND_NOTE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 3, 'MESSAGE dev.talma.upgrade.Jobs$Note Note note 1', '{"text":"an early note"}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 3, 'ADD_UNDO - flight', 'null', '1767225600000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 4, 'STEP - flight', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 5, 'ADD_UNDO - hotel', 'null', '1767225600000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 6, 'STEP - hotel', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 7, 'ADD_UNDO - car', 'null', '1767225600000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 8, 'STEP - car', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 3, 'ASK Deposit pay', '5', '1767225600000 0 1', 'STEP tip');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:235)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:64)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:120)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'START - job:parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:late-parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'ENDED java.util.List<java.lang.String> a265e1c4-8254-44bd-9fa2-5244079cc6e1 job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 3, 'CHANGED - check', 'null', '1767225600000 0 0', 'STEP check');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt check', '{"step":"check","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BUG"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:235)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:225)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:237)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:169)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"746fc2ec-faef-332a-ad7a-2009306529fd","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"c9fbdc0e-a492-36d4-bd2a-0cc4e1572bab","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"26ad5598-e591-3b89-aa8c-68c06cdc35ac","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"53948444-ce7b-4caa-8eaf-81b718c49359","key":-6232971331865394562,"priority":0}', NULL, NULL);


--
-- Data for Name: talma_event; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_event VALUES ('parcel', 'p1', 1, 1, 1, '2025-12-31 23:00:00+00', '{"place":"depot"}');
INSERT INTO public.talma_event VALUES ('parcel', 'p2', 1, 2, 1, '2025-12-31 23:00:00+00', '{"place":"depot"}');
INSERT INTO public.talma_event VALUES ('parcel', 'p1', 2, 3, 1, '2026-01-01 00:00:00+00', '{"place":"van"}');
INSERT INTO public.talma_event VALUES ('parcel', 'p3', 1, 4, 1, '2026-01-01 00:00:00+00', '{"place":"depot"}');


--
-- Data for Name: talma_failure; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_failure VALUES ('194bb9ba-4b53-32a2-8beb-1b8a4a5b1412', 'parcel', 'p1', 'parcel', 'told', NULL, 1885972068910880320, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:393)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:362)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:274)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:183)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:244)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:197)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:147)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:393)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:362)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:274)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:183)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:244)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:197)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:147)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');


--
-- Data for Name: talma_inbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2026-12-30 03:58:41.496768+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2026-12-30 03:58:41.515051+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2026-12-30 03:58:41.533194+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2026-12-30 03:58:41.554595+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2026-12-30 03:58:41.573507+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


--
-- Data for Name: talma_index; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_index VALUES ('parcel', 'p2', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'log', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'p1', 'place', 'van');
INSERT INTO public.talma_index VALUES ('parcel', 'p3', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'counted', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'reminded', 'place', 'nowhere');


--
-- Data for Name: talma_indexed; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 10, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 12, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 18, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 19, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 20, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 22, NULL);


--
-- Data for Name: talma_instance; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 226570136393470);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 0);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 0);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/ce127dfd-c3df-4a64-8b2a-ba9c02bfe8e9', 1767225600000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885972070111868100, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885972070116252598, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885972070124012252, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1885972070135236600, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


--
-- Data for Name: talma_migration; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_migration VALUES (1);
INSERT INTO public.talma_migration VALUES (2);
INSERT INTO public.talma_migration VALUES (3);
INSERT INTO public.talma_migration VALUES (4);
INSERT INTO public.talma_migration VALUES (5);
INSERT INTO public.talma_migration VALUES (6);
INSERT INTO public.talma_migration VALUES (7);
INSERT INTO public.talma_migration VALUES (8);
INSERT INTO public.talma_migration VALUES (9);
INSERT INTO public.talma_migration VALUES (10);
INSERT INTO public.talma_migration VALUES (11);


--
-- Data for Name: talma_projection; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372025866812471);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2026-12-30 03:58:41.495953+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1885972067187408078', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1885972067187408078, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1885972067234011256', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1885972067234011256, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1885972067252955682', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1885972067252955682, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1885972067323642300', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1885972067323642300, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1885972067340813826', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1885972067340813826, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1885972067346834058', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1885972067346834058, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885972067996488054', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885972067996488054, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885972067996488056', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885972067996488056, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/99e0322c-2165-347a-8fba-48886f28e22f', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885972069167831024', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885972069167831024, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885972069167831026', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885972069167831026, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1885972069209756642', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1885972069209756642, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1885972069219913516', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1885972069219913516, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1885972069231660518', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1885972069231660518, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1885972069257716380', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1885972069257716380, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/6005f990-10d0-35eb-9d7e-1c3bffdc97c3', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1885972069544627136', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1885972069544627136, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885972069714361028', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885972069714361028, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885972069714854586', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885972069714854586, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885972069714854588', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885972069714854588, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1885972070135236600', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1885972070135236600, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('wallet', 1, '2026-12-30 03:58:41.122902+00', '{
  "state" : "State",
  "messages" : "Wallet",
  "types" : {
    "State" : {
      "fields" : {
        "entries" : {
          "list" : "String"
        },
        "balance" : "int",
        "profile" : {
          "optional" : "Profile"
        }
      }
    },
    "Wallet" : {
      "parts" : [ "Deposit", "Transfer", "Credit", "Plan", "Describe", "Read" ]
    },
    "Profile" : {
      "fields" : {
        "note" : "String",
        "level" : "Level",
        "since" : "Instant",
        "number" : "long",
        "limits" : {
          "map" : [ "String", "BigDecimal" ]
        },
        "partner" : {
          "actor" : "Wallet"
        }
      }
    },
    "Deposit" : {
      "fields" : {
        "text" : "String",
        "amount" : "int"
      },
      "reply" : "int"
    },
    "Transfer" : {
      "fields" : {
        "text" : "String",
        "amount" : "int",
        "to" : {
          "actor" : "Wallet"
        }
      },
      "reply" : "int"
    },
    "Credit" : {
      "fields" : {
        "text" : "String",
        "amount" : "int"
      }
    },
    "Plan" : {
      "fields" : {
        "text" : "String",
        "amount" : "int",
        "delay" : "Duration",
        "periodic" : "boolean"
      },
      "reply" : "int"
    },
    "Describe" : {
      "fields" : {
        "profile" : "Profile"
      },
      "reply" : "int"
    },
    "Read" : {
      "fields" : { },
      "reply" : "State"
    },
    "Level" : {
      "constants" : [ "BASIC", "GOLD" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('guest', 1, '2026-12-30 03:58:41.174212+00', '{
  "state" : "State",
  "messages" : "Wallet",
  "types" : {
    "State" : {
      "fields" : {
        "entries" : {
          "list" : "String"
        },
        "balance" : "int",
        "profile" : {
          "optional" : "Profile"
        }
      }
    },
    "Wallet" : {
      "parts" : [ "Deposit", "Transfer", "Credit", "Plan", "Describe", "Read" ]
    },
    "Profile" : {
      "fields" : {
        "note" : "String",
        "level" : "Level",
        "since" : "Instant",
        "number" : "long",
        "limits" : {
          "map" : [ "String", "BigDecimal" ]
        },
        "partner" : {
          "actor" : "Wallet"
        }
      }
    },
    "Deposit" : {
      "fields" : {
        "text" : "String",
        "amount" : "int"
      },
      "reply" : "int"
    },
    "Transfer" : {
      "fields" : {
        "text" : "String",
        "amount" : "int",
        "to" : {
          "actor" : "Wallet"
        }
      },
      "reply" : "int"
    },
    "Credit" : {
      "fields" : {
        "text" : "String",
        "amount" : "int"
      }
    },
    "Plan" : {
      "fields" : {
        "text" : "String",
        "amount" : "int",
        "delay" : "Duration",
        "periodic" : "boolean"
      },
      "reply" : "int"
    },
    "Describe" : {
      "fields" : {
        "profile" : "Profile"
      },
      "reply" : "int"
    },
    "Read" : {
      "fields" : { },
      "reply" : "State"
    },
    "Level" : {
      "constants" : [ "BASIC", "GOLD" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2026-12-30 03:58:41.189341+00', '{
  "state" : "Stock",
  "messages" : "String",
  "types" : {
    "Stock" : {
      "fields" : {
        "deliveries" : {
          "list" : "int"
        }
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2026-12-30 03:58:41.201167+00', '{
  "state" : "int",
  "messages" : "Shelves",
  "types" : {
    "Shelves" : {
      "parts" : [ "Add", "Remove", "Show" ]
    },
    "Add" : {
      "fields" : {
        "article" : "String",
        "count" : "int"
      }
    },
    "Remove" : {
      "fields" : {
        "article" : "String"
      }
    },
    "Show" : {
      "fields" : { },
      "reply" : {
        "list" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('restock', 1, '2026-12-30 03:58:41.215887+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2026-12-30 03:58:41.249099+00', '{
  "state" : "Need",
  "messages" : "String",
  "types" : {
    "Need" : {
      "fields" : {
        "article" : "String",
        "count" : "long"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2026-12-30 03:58:41.299543+00', '{
  "state" : "Approval",
  "messages" : "String",
  "types" : {
    "Approval" : {
      "fields" : {
        "by" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2026-12-30 03:58:41.306604+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2026-12-30 03:58:41.771426+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('payout', 1, '2026-12-30 03:58:41.804355+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('trip', 1, '2026-12-30 03:58:41.821847+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2026-12-30 03:58:41.84973+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2026-12-30 03:58:41.915057+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2026-12-30 03:58:42.15274+00', '{
  "state" : "Failure",
  "messages" : "String",
  "types" : {
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2026-12-30 03:58:42.184657+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2026-12-30 03:58:42.449437+00', '{
  "state" : "Moved",
  "messages" : "String",
  "types" : {
    "Moved" : {
      "fields" : {
        "place" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2026-12-30 03:58:42.481387+00', '{
  "state" : "State",
  "messages" : "Parcel",
  "types" : {
    "State" : {
      "fields" : {
        "place" : "String",
        "notes" : {
          "list" : "String"
        }
      }
    },
    "Parcel" : {
      "parts" : [ "Move", "Note", "Tell", "Remind", "Plan", "Count", "Read" ]
    },
    "Move" : {
      "fields" : {
        "place" : "String"
      },
      "reply" : "Done"
    },
    "Note" : {
      "fields" : {
        "text" : "String"
      }
    },
    "Tell" : {
      "fields" : {
        "text" : "String",
        "to" : {
          "actor" : "Parcel"
        }
      },
      "reply" : "Done"
    },
    "Remind" : {
      "fields" : {
        "text" : "String"
      },
      "reply" : "Done"
    },
    "Plan" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Count" : {
      "fields" : { }
    },
    "Read" : {
      "fields" : { },
      "reply" : "State"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2026-12-30 03:58:42.572408+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2026-12-30 03:58:42.832206+00', '{
  "state" : "Failure",
  "messages" : "String",
  "types" : {
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2026-12-30 03:58:43.784866+00', '{
  "state" : "Failure",
  "messages" : "String",
  "types" : {
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2026-12-30 03:58:44.135363+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2026-12-30 03:58:44.272103+00', '{
  "state" : "Failure",
  "messages" : "String",
  "types" : {
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2026-12-30 03:58:42.584957+00', '{
  "state" : "long",
  "messages" : "ProjectionCommand",
  "types" : {
    "ProjectionCommand" : {
      "parts" : [ "Hurry", "ShowFailure", "SkipEvent", "ShowPosition", "Advance", "Skip" ]
    },
    "Hurry" : {
      "fields" : {
        "evenIfFailing" : "boolean"
      }
    },
    "ShowFailure" : {
      "fields" : { },
      "reply" : "Shown"
    },
    "SkipEvent" : {
      "fields" : {
        "position" : "long"
      },
      "reply" : "Answer"
    },
    "ShowPosition" : {
      "fields" : { },
      "reply" : "long"
    },
    "Advance" : {
      "fields" : {
        "from" : "long",
        "head" : "long",
        "limit" : "int"
      },
      "reply" : "long"
    },
    "Skip" : {
      "fields" : {
        "from" : "long",
        "to" : "long"
      },
      "reply" : "boolean"
    },
    "Shown" : {
      "fields" : {
        "failure" : {
          "optional" : "Failure"
        }
      }
    },
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
        }
      }
    },
    "Failure" : {
      "fields" : {
        "position" : {
          "optional" : "long"
        },
        "text" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2026-12-30 03:58:42.783619+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-30 03:58:42.787102+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-30 03:58:42.806288+00', '{
  "state" : "Receipt",
  "messages" : "String",
  "types" : {
    "Receipt" : {
      "fields" : {
        "step" : "String",
        "by" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('bank', 1, '2026-12-30 03:58:43.363124+00', '{
  "state" : "State",
  "messages" : "LimitCommand",
  "types" : {
    "State" : {
      "fields" : {
        "rules" : "LimitRules",
        "declared" : "LimitRules",
        "waiting" : "long",
        "serial" : "long",
        "holders" : {
          "list" : "Holder"
        },
        "window" : "RateWindow",
        "windows" : {
          "map" : [ "long", "RateWindow" ]
        }
      }
    },
    "LimitCommand" : {
      "parts" : [ "Acquire", "Release", "Unanswered", "ChangeLimit", "ShowLimit", "ShowHolders", "Refill", "Dismiss", "Audit" ]
    },
    "LimitRules" : {
      "fields" : {
        "running" : {
          "optional" : "int"
        },
        "runningPerKey" : {
          "optional" : "int"
        },
        "rate" : {
          "optional" : "Rate"
        },
        "ratePerKey" : {
          "optional" : "Rate"
        }
      }
    },
    "Holder" : {
      "fields" : {
        "ticket" : "Ticket",
        "serial" : "long",
        "isOffer" : "boolean",
        "since" : "Instant",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "RateWindow" : {
      "fields" : {
        "parts" : {
          "list" : "Part"
        }
      }
    },
    "Acquire" : {
      "fields" : {
        "ticket" : "Ticket",
        "timeout" : {
          "optional" : "Duration"
        }
      },
      "reply" : {
        "optional" : "long"
      }
    },
    "Release" : {
      "fields" : {
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Unanswered" : {
      "fields" : {
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "ChangeLimit" : {
      "fields" : {
        "rules" : "LimitRules"
      },
      "reply" : "Answer"
    },
    "ShowLimit" : {
      "fields" : { },
      "reply" : "Status"
    },
    "ShowHolders" : {
      "fields" : {
        "key" : "long"
      },
      "reply" : {
        "list" : "String"
      }
    },
    "Refill" : {
      "fields" : { }
    },
    "Dismiss" : {
      "fields" : { }
    },
    "Audit" : {
      "fields" : { }
    },
    "Rate" : {
      "fields" : {
        "count" : "int",
        "time" : "Duration"
      }
    },
    "Ticket" : {
      "fields" : {
        "workflow" : "ActorId",
        "id" : "String",
        "key" : "long",
        "priority" : "int"
      }
    },
    "Part" : {
      "fields" : {
        "first" : "Instant",
        "last" : "Instant",
        "count" : "int"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Status" : {
      "fields" : {
        "running" : "int",
        "waiting" : "long",
        "bounds" : "String"
      }
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2026-12-30 03:58:43.396472+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('client', 1, '2026-12-30 03:58:43.413521+00', '{
  "state" : "Outcomes",
  "messages" : "Client",
  "types" : {
    "Outcomes" : {
      "fields" : {
        "all" : {
          "list" : "String"
        }
      }
    },
    "Client" : {
      "parts" : [ "Order", "Ended", "Read" ]
    },
    "Order" : {
      "fields" : {
        "workflow" : "String"
      },
      "reply" : "Done"
    },
    "Ended" : {
      "fields" : {
        "outcome" : "Outcome"
      }
    },
    "Read" : {
      "fields" : { },
      "reply" : "Outcomes"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "Outcome" : {
      "fields" : {
        "name" : "String",
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : {
            "list" : "String"
          }
        }
      }
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk', 1, '2026-12-30 03:58:43.419363+00', '{
  "state" : "State",
  "messages" : "LimitCommand",
  "types" : {
    "State" : {
      "fields" : {
        "rules" : "LimitRules",
        "declared" : "LimitRules",
        "waiting" : "long",
        "serial" : "long",
        "holders" : {
          "list" : "Holder"
        },
        "window" : "RateWindow",
        "windows" : {
          "map" : [ "long", "RateWindow" ]
        }
      }
    },
    "LimitCommand" : {
      "parts" : [ "Acquire", "Release", "Unanswered", "ChangeLimit", "ShowLimit", "ShowHolders", "Refill", "Dismiss", "Audit" ]
    },
    "LimitRules" : {
      "fields" : {
        "running" : {
          "optional" : "int"
        },
        "runningPerKey" : {
          "optional" : "int"
        },
        "rate" : {
          "optional" : "Rate"
        },
        "ratePerKey" : {
          "optional" : "Rate"
        }
      }
    },
    "Holder" : {
      "fields" : {
        "ticket" : "Ticket",
        "serial" : "long",
        "isOffer" : "boolean",
        "since" : "Instant",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "RateWindow" : {
      "fields" : {
        "parts" : {
          "list" : "Part"
        }
      }
    },
    "Acquire" : {
      "fields" : {
        "ticket" : "Ticket",
        "timeout" : {
          "optional" : "Duration"
        }
      },
      "reply" : {
        "optional" : "long"
      }
    },
    "Release" : {
      "fields" : {
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Unanswered" : {
      "fields" : {
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "ChangeLimit" : {
      "fields" : {
        "rules" : "LimitRules"
      },
      "reply" : "Answer"
    },
    "ShowLimit" : {
      "fields" : { },
      "reply" : "Status"
    },
    "ShowHolders" : {
      "fields" : {
        "key" : "long"
      },
      "reply" : {
        "list" : "String"
      }
    },
    "Refill" : {
      "fields" : { }
    },
    "Dismiss" : {
      "fields" : { }
    },
    "Audit" : {
      "fields" : { }
    },
    "Rate" : {
      "fields" : {
        "count" : "int",
        "time" : "Duration"
      }
    },
    "Ticket" : {
      "fields" : {
        "workflow" : "ActorId",
        "id" : "String",
        "key" : "long",
        "priority" : "int"
      }
    },
    "Part" : {
      "fields" : {
        "first" : "Instant",
        "last" : "Instant",
        "count" : "int"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Status" : {
      "fields" : {
        "running" : "int",
        "waiting" : "long",
        "bounds" : "String"
      }
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job', 1, '2026-12-30 03:58:43.465033+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2026-12-30 03:58:43.472433+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-30 03:58:43.502683+00', '{
  "state" : "Ticket",
  "messages" : "String",
  "types" : {
    "Ticket" : {
      "fields" : {
        "workflow" : "ActorId",
        "id" : "String",
        "key" : "long",
        "priority" : "int"
      }
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-30 03:58:43.50847+00', '{
  "state" : "Ticket",
  "messages" : "String",
  "types" : {
    "Ticket" : {
      "fields" : {
        "workflow" : "ActorId",
        "id" : "String",
        "key" : "long",
        "priority" : "int"
      }
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order', 1, '2026-12-30 03:58:43.520823+00', '{
  "state" : "Progress",
  "messages" : "Command",
  "types" : {
    "Progress" : {
      "fields" : {
        "id" : "String",
        "trace" : {
          "map" : [ "String", "String" ]
        },
        "status" : "WorkflowStatus",
        "pending" : {
          "optional" : "Pending"
        },
        "isCancelled" : "boolean",
        "restarts" : "Restarts",
        "recipients" : {
          "list" : "Recipient"
        },
        "result" : {
          "optional" : "Encoded"
        },
        "frontier" : {
          "optional" : "Frontier"
        },
        "extras" : {
          "optional" : "Extras"
        },
        "ended" : {
          "optional" : "Instant"
        },
        "tied" : {
          "optional" : "String"
        },
        "starters" : {
          "optional" : "Ties"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Pending" : {
      "fields" : {
        "call" : "StoredCall",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
        },
        "refusals" : {
          "map" : [ "String", "int" ]
        },
        "since" : {
          "optional" : "Instant"
        }
      }
    },
    "Restarts" : {
      "fields" : {
        "count" : "int",
        "size" : "long"
      }
    },
    "Recipient" : {
      "parts" : [ "Parent", "Starter" ]
    },
    "Encoded" : {
      "fields" : {
        "type" : "String",
        "json" : "String"
      }
    },
    "Frontier" : {
      "fields" : {
        "place" : "long",
        "next" : "Next",
        "finishing" : {
          "optional" : "Finishing"
        },
        "isCancelledStuck" : "boolean",
        "begun" : {
          "optional" : "Begun"
        }
      }
    },
    "Extras" : {
      "fields" : {
        "own" : {
          "optional" : "WorkflowStatus"
        },
        "branches" : {
          "map" : [ "String", "Stored" ]
        },
        "published" : {
          "optional" : "Encoded"
        },
        "checkpoints" : {
          "map" : [ "String", "Encoded" ]
        },
        "ticket" : {
          "optional" : "String"
        },
        "permit" : {
          "optional" : "Permit"
        },
        "bug" : {
          "optional" : "Failure"
        },
        "lineage" : "Lineage",
        "wanted" : {
          "optional" : "Wanted"
        },
        "cancels" : {
          "optional" : "Cancels"
        },
        "deadlock" : {
          "optional" : "String"
        },
        "child" : {
          "optional" : "String"
        }
      }
    },
    "Ties" : {
      "fields" : {
        "parents" : {
          "map" : [ "String", "String" ]
        },
        "holders" : {
          "map" : [ "String", "String" ]
        },
        "told" : {
          "list" : "Starter"
        }
      }
    },
    "Remains" : {
      "fields" : {
        "hasPivot" : "boolean",
        "hasUndos" : "boolean",
        "isDoubtful" : "boolean",
        "running" : {
          "list" : "String"
        }
      }
    },
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        },
        "caller" : {
          "optional" : "Caller"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded",
        "sent" : {
          "optional" : "Instant"
        }
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "Abandon" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "SkipUndo" : {
      "fields" : {
        "undo" : "String",
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "RetryNow" : {
      "fields" : { },
      "reply" : "Answer"
    },
    "RestartNow" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "Answer"
    },
    "ForkAs" : {
      "fields" : {
        "name" : "String",
        "step" : "String"
      },
      "reply" : "Answer"
    },
    "Rerun" : {
      "fields" : {
        "id" : "String",
        "fork" : {
          "optional" : "ForkAs"
        },
        "undone" : {
          "list" : "String"
        },
        "standing" : {
          "list" : "String"
        },
        "isPreview" : "boolean"
      },
      "reply" : "Answer"
    },
    "ShowCause" : {
      "fields" : { },
      "reply" : {
        "optional" : "Pending"
      }
    },
    "ShowValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        }
      },
      "reply" : {
        "optional" : "Encoded"
      }
    },
    "ShowCancellation" : {
      "fields" : { },
      "reply" : "Cancellation"
    },
    "Show" : {
      "fields" : { },
      "reply" : "WorkflowStatus"
    },
    "AwaitEnd" : {
      "fields" : { },
      "reply" : "End"
    },
    "ShowPivot" : {
      "fields" : {
        "parent" : {
          "optional" : "Parent"
        }
      },
      "reply" : "Standing"
    },
    "ShowBlockers" : {
      "fields" : { },
      "reply" : "Blockers"
    },
    "Deadlock" : {
      "fields" : {
        "advice" : {
          "optional" : "String"
        }
      }
    },
    "Launch" : {
      "fields" : {
        "input" : "Encoded",
        "starter" : {
          "optional" : "Recipient"
        }
      }
    },
    "Watch" : {
      "fields" : {
        "parent" : "Recipient",
        "isStored" : "boolean"
      }
    },
    "Ended" : {
      "fields" : {
        "key" : "String",
        "end" : "End"
      }
    },
    "Reserve" : {
      "fields" : {
        "origin" : "String"
      },
      "reply" : "Answer"
    },
    "Inherit" : {
      "fields" : {
        "entry" : "Entry"
      }
    },
    "Forked" : {
      "fields" : {
        "id" : "String",
        "lineage" : "Lineage",
        "recipients" : {
          "list" : "Recipient"
        },
        "ties" : {
          "optional" : "Ties"
        }
      }
    },
    "WakeBranches" : {
      "fields" : { }
    },
    "Overdue" : {
      "fields" : { }
    },
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
    },
    "Admit" : {
      "fields" : { },
      "reply" : "Done"
    },
    "StepEnded" : {
      "fields" : {
        "id" : "String",
        "entries" : {
          "list" : "Entry"
        },
        "published" : {
          "optional" : "Encoded"
        }
      },
      "reply" : "Done"
    },
    "NeedsPermit" : {
      "fields" : {
        "ticket" : "String",
        "isOffer" : "boolean",
        "limit" : {
          "optional" : "String"
        }
      },
      "reply" : "boolean"
    },
    "StoreValue" : {
      "fields" : {
        "step" : {
          "optional" : "String"
        },
        "value" : "Encoded"
      },
      "reply" : "Done"
    },
    "Fetched" : {
      "fields" : {
        "message" : "Deliver"
      },
      "reply" : "Done"
    },
    "Look" : {
      "fields" : { }
    },
    "RunEnded" : {
      "fields" : {
        "run" : "long"
      }
    },
    "FreeThread" : {
      "fields" : { }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    },
    "StoredCall" : {
      "fields" : {
        "kind" : "StoredKind",
        "name" : "String",
        "isJoin" : "boolean"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String",
        "trace" : {
          "optional" : "String"
        },
        "isFinal" : "boolean"
      }
    },
    "Parent" : {
      "fields" : {
        "actor" : "ActorId",
        "key" : "String"
      }
    },
    "Starter" : {
      "fields" : {
        "actor" : "ActorId",
        "before" : "String",
        "after" : "String"
      }
    },
    "Next" : {
      "constants" : [ "NOT_BEGUN", "BEGUN", "UNKNOWN" ]
    },
    "Finishing" : {
      "fields" : {
        "id" : "String",
        "until" : "Instant",
        "isExtended" : "boolean"
      }
    },
    "Begun" : {
      "fields" : {
        "place" : "long",
        "call" : "StoredCall"
      }
    },
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
        },
        "wanted" : {
          "optional" : "Wanted"
        },
        "numbers" : {
          "optional" : "String"
        }
      }
    },
    "Permit" : {
      "fields" : {
        "limit" : "String",
        "ticket" : "String",
        "serial" : "long"
      }
    },
    "Lineage" : {
      "fields" : {
        "keys" : {
          "map" : [ "String", "String" ]
        },
        "past" : {
          "optional" : "Past"
        },
        "origin" : {
          "optional" : "String"
        },
        "fork" : {
          "optional" : "String"
        },
        "restart" : {
          "optional" : "String"
        },
        "undone" : {
          "map" : [ "String", "Undone" ]
        }
      }
    },
    "Wanted" : {
      "fields" : {
        "limit" : "String",
        "key" : "long"
      }
    },
    "Cancels" : {
      "fields" : {
        "byCaller" : "int",
        "byDeadline" : "int",
        "isForced" : "boolean"
      }
    },
    "Caller" : {
      "fields" : {
        "workflow" : "String",
        "id" : "String",
        "isParent" : "boolean",
        "isRepeat" : "boolean"
      }
    },
    "Answer" : {
      "fields" : {
        "reason" : {
          "optional" : "Reason"
        },
        "refusal" : {
          "optional" : "String"
        },
        "forecast" : {
          "optional" : "Forecast"
        }
      }
    },
    "Cancellation" : {
      "constants" : [ "CANCELLED", "PENDING", "TOO_LATE", "SWALLOWED" ]
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        },
        "remains" : {
          "optional" : "Remains"
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
          "list" : "String"
        },
        "hasPivot" : "boolean",
        "isEnding" : "boolean",
        "end" : {
          "optional" : "End"
        },
        "undos" : {
          "list" : "String"
        },
        "startsAfterPivot" : {
          "list" : "String"
        },
        "parents" : {
          "list" : "String"
        },
        "failed" : {
          "list" : "String"
        }
      }
    },
    "Blockers" : {
      "fields" : {
        "workflows" : {
          "list" : "String"
        },
        "permits" : {
          "list" : "Wanted"
        }
      }
    },
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
        },
        "next" : {
          "optional" : "Call"
        }
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "StoredKind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    },
    "Past" : {
      "fields" : {
        "name" : "String",
        "calls" : "long",
        "changes" : {
          "list" : "String"
        },
        "effects" : {
          "map" : [ "String", "String" ]
        },
        "succeeded" : {
          "list" : "String"
        },
        "undos" : {
          "map" : [ "String", "Basis" ]
        },
        "firstUses" : {
          "map" : [ "String", "Instant" ]
        },
        "refusals" : {
          "map" : [ "String", "Encoded" ]
        },
        "children" : {
          "list" : "String"
        },
        "replies" : {
          "map" : [ "String", "Encoded" ]
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
    },
    "Forecast" : {
      "fields" : {
        "isPossible" : "boolean",
        "summary" : "String",
        "steps" : {
          "list" : "String"
        },
        "questions" : {
          "list" : "Question"
        }
      }
    },
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Timing" : {
      "fields" : {
        "begin" : "long",
        "millis" : "long",
        "attempts" : "int"
      }
    },
    "Basis" : {
      "fields" : {
        "before" : "long",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Question" : {
      "fields" : {
        "key" : "String",
        "text" : "String",
        "mayBeUndone" : "boolean"
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2026-12-30 03:58:43.616295+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-30 03:58:43.622015+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-30 03:58:43.637879+00', '{
  "state" : "Receipt",
  "messages" : "String",
  "types" : {
    "Receipt" : {
      "fields" : {
        "step" : "String",
        "by" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2026-12-30 03:58:43.694569+00', '{
  "state" : "Note",
  "messages" : "String",
  "types" : {
    "Note" : {
      "fields" : {
        "text" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2026-12-30 03:58:43.772305+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2026-12-30 03:58:43.908191+00', '{
  "state" : "Outcome",
  "messages" : "String",
  "types" : {
    "Outcome" : {
      "fields" : {
        "name" : "String",
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : {
            "list" : "String"
          }
        }
      }
    },
    "WorkflowStatus" : {
      "fields" : {
        "phase" : "Phase",
        "detail" : "String",
        "until" : {
          "optional" : "Instant"
        }
      }
    },
    "Phase" : {
      "constants" : [ "NOT_STARTED", "RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2026-12-30 03:58:44.017803+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-30 03:58:44.022928+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-30 03:58:44.033809+00', '{
  "state" : "Receipt",
  "messages" : "String",
  "types" : {
    "Receipt" : {
      "fields" : {
        "step" : "String",
        "by" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2026-12-30 03:58:44.077137+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2026-12-30 03:58:44.082608+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2026-12-30 03:58:44.091109+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2026-12-30 03:58:44.492712+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2026-12-30 03:58:44.598966+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2026-12-30 03:58:44.60202+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2026-12-30 03:58:44.622263+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2026-12-30 03:58:41.380142+00', '6', NULL, NULL, true, 1, 1190200987863048602);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:41.42192+00', '{"id":"ab0654da-ba50-472d-bf0f-1c6055105e23","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1190200987863048602);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 5, NULL, NULL, '2026-12-30 03:58:42.024682+00', '{"id":"43e93fda-7284-4c34-8a69-d33725590c16","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"fc8ab691-8e05-45eb-8498-fdb01ad23d86":"trip:open"},"holders":{},"told":[]},"remains":null}', 'DONE', false, NULL, NULL, 970064463348550818);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 8, NULL, NULL, '2026-12-30 03:58:42.034497+00', '{"id":"fc8ab691-8e05-45eb-8498-fdb01ad23d86","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"e28f216e-4ca2-343f-9d72-3dd64d9d9d02","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 970064463348550818);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 29, 1, NULL, NULL, '2026-12-30 03:58:43.767607+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 8, NULL, NULL, '2026-12-30 03:58:42.177249+00', '{"id":"9da8d890-59ef-412f-9b22-fd157ea1a955","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'CANCELLED', false, NULL, NULL, 970064463348550818);
INSERT INTO public.talma_state VALUES ('job', 'parent', 30, 4, NULL, NULL, '2026-12-30 03:58:43.941048+00', '{"id":"32c73e8e-5c04-49bf-9949-5c4023fcbdd9","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"a0723907-d34e-3e41-b732-557ec58e4a4c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'paid', 28, 5, NULL, NULL, '2026-12-30 03:58:43.798765+00', '{"id":"6b269c00-f5af-4646-a75d-c29ba0defeb6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"f8b76a8b-ee36-3341-ba25-b3c5774aca51","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2026-12-30 03:58:42.105248+00', '{"id":"863fa757-c2ee-4291-85ff-9a34d98a625e","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"9da8d890-59ef-412f-9b22-fd157ea1a955":"trip:called-off"},"holders":{},"told":[]},"remains":null}', 'DONE', false, NULL, NULL, 970064463348550818);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2026-12-30 03:58:42.212099+00', '{"id":"4d838496-c324-4058-b3cf-08935bde6469","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"644e0b3b-0bc5-3ea3-9fd7-55a4ff1ab9bd","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:79)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:235)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 970064463348550818);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 9, 1, NULL, NULL, '2026-12-30 03:58:42.634485+00', '0', NULL, NULL, NULL, NULL, 612488316557675662);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 10, 1, NULL, NULL, '2026-12-30 03:58:42.64055+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 612488316557675662);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 12, 2, NULL, NULL, '2026-12-30 03:58:42.743121+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 612488316557675662);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 11, 3, NULL, NULL, '2026-12-30 03:58:42.768635+00', '2', NULL, NULL, NULL, NULL, 612488316557675662);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 13, 12, '2025-12-31 23:00:06.310736+00', NULL, '2026-12-30 03:58:42.893595+00', '{"id":"8b0c2538-01e0-4e91-900a-9e469f119a67","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:06.310736926Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"7bb2d3aa-33bb-3814-bfb0-d284cddc57ca","until":"2025-12-31T23:00:06.310736926Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.Undos.lambda$attempts$0(Undos.java:320)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Undos.lambda$perform$0(Undos.java:277)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:198)\n\tat dev.talma.workflow.internal.run.Undos.perform(Undos.java:277)\n\tat dev.talma.workflow.internal.run.Undos.run(Undos.java:258)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$3(Runner.java:127)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:125)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 612488316557675662);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 14, 3, '2025-12-31 23:00:12+00', NULL, '2026-12-30 03:58:42.910017+00', '{"id":"31b17501-9af4-46e5-afc0-5e7ab56c4903","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 612488316557675662);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 35, 2, NULL, NULL, '2026-12-30 03:58:43.924817+00', '{"id":"37070365-a607-41f7-a82c-348fe2446a6a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"902e6e59-1795-30ca-968e-083eabdade9e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 19, 1, NULL, NULL, '2026-12-30 03:58:43.548204+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 20, 1, '2026-01-01 01:30:00+00', NULL, '2026-12-30 03:58:43.571887+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 21, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 18, 5, NULL, NULL, '2026-12-30 03:58:43.60535+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 22, 2, NULL, NULL, '2026-12-30 03:58:43.608547+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'changed', 36, 3, NULL, NULL, '2026-12-30 03:58:43.94233+00', '{"id":"d3a626dd-d229-4933-9936-e57df5053cdc","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"76c9e27b-ec8b-35a5-8b22-7d8aeb0110d8","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 15, 5, NULL, NULL, '2026-12-30 03:58:44.582032+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"44f93112-f409-31fb-a9cb-f7f0c45e1e6e","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 16, 3, NULL, NULL, '2026-12-30 03:58:44.648227+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"91e9a162-8ce2-45b6-937f-e3242f7af866","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 26, 4, '2026-01-01 01:00:00+00', NULL, '2026-12-30 03:58:43.716837+00', '{"id":"35393791-047d-4ad6-a0e8-d3638df471d3","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"b672a0e6-c791-3ecf-a94f-44cc8c380d23","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:222)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:235)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:64)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:109)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'ended', 23, 4, NULL, NULL, '2026-12-30 03:58:43.654266+00', '{"id":"fb3a5b86-3928-48bc-bf72-fed2f786b0b8","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null}', 'DONE', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 24, 2, '2026-01-02 00:00:00+00', NULL, '2026-12-30 03:58:43.674259+00', '{"id":"087376c3-4ea9-4df2-acef-0fbde948e871","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"e1196924-1ddc-3257-b5e4-a2f7cbd52588","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 25, 3, NULL, NULL, '2026-12-30 03:58:43.697417+00', '{"id":"e7c275e4-11c2-4ecb-98aa-e0fdf9938008","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"ecc5a0fa-e311-3db4-9d97-6a446e4a4b10","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 139, 1, NULL, NULL, '2026-12-30 03:58:44.749949+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'booked', 27, 5, NULL, NULL, '2026-12-30 03:58:43.742148+00', '{"id":"2e7a9d50-ab94-40f7-949c-07d471998901","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"fd0b75f0-bc18-37d6-be8c-f175b0c3be83","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 138, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.747592+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 31, 4, NULL, NULL, '2026-12-30 03:58:43.841035+00', '{"id":"6304764e-2a15-4925-8242-a906b9535ab2","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"3acbea28-ae14-3dab-8331-7ababddaf3ac","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"32c73e8e-5c04-49bf-9949-5c4023fcbdd9 job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"a0723907-d34e-3e41-b732-557ec58e4a4c"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"32c73e8e-5c04-49bf-9949-5c4023fcbdd9":"job:parent"},"told":[]},"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 33, 5, NULL, NULL, '2026-12-30 03:58:43.899497+00', '{"id":"9367b442-18af-4862-9628-5352c880fa87","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null}', 'DONE', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 32, 5, NULL, NULL, '2026-12-30 03:58:43.978291+00', '{"id":"a265e1c4-8254-44bd-9fa2-5244079cc6e1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"8a099a55-e145-3d84-85de-cb2c395a1706","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 41, 2, NULL, NULL, '2026-12-30 03:58:44.009974+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'paying', 147, 2, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.004419+00', '{"id":"46985a95-57c2-477c-956b-f3ebb5b9bebe","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('client', 'grace', 34, 2, NULL, NULL, '2026-12-30 03:58:44.024588+00', '{"all":[]}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'offered', 53, 3, '2026-01-04 00:00:00+00', NULL, '2026-12-30 03:58:44.148115+00', '{"id":"8837b59f-4a8c-41ab-bf4a-cba9482ab59b","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"6e40705b-7248-3ecc-99b2-d1e05e4bfd7c","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 37, 2, NULL, NULL, '2026-12-30 03:58:43.953057+00', '{"id":"1539591a-5258-49e7-9801-8b66343e43c0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"3a513c39-5912-3fad-8831-5ddea0f8921d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 38, 2, '2026-01-01 00:01:00+00', NULL, '2026-12-30 03:58:43.97017+00', '{"id":"43f08e35-a863-49a0-aa20-a8ab5d35792a","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:169)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 39, 3, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:43.988205+00', '{"id":"bc4214b4-c75a-447b-94b4-56191a0d422d","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 43, 4, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.05116+00', '{"id":"8ed9a6f9-e62f-49d2-a055-952006800ee1","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 47, 1, '2026-01-02 00:00:00+00', NULL, '2026-12-30 03:58:44.072071+00', '{"id":"06fb33fb-b040-43cc-9fee-0c4036762f62","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 49, 6, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.123679+00', '{"id":"8211e96c-20d4-48f0-b94d-100e0dfc8af0","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"a3724baa-d84f-300f-8153-82bf5a9fdb06","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"c3cfe0bb-5fd1-3ffd-9fca-b48788791d3c":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"c3cfe0bb-5fd1-3ffd-9fca-b48788791d3c","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:110)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$1(Flow.java:349)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$0(Flow.java:345)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:30)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:169)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Dg==","starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 58, 4, NULL, NULL, '2026-12-30 03:58:44.197495+00', '{"id":"ac3372b8-9090-462d-a8a2-8db92d8155bc","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"364b1b1e-c936-3a28-8979-1796a025ad4d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"1482eebf-9d30-4897-834e-7575b81d9e70 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"1482eebf-9d30-4897-834e-7575b81d9e70":"order:family"},"holders":{"1482eebf-9d30-4897-834e-7575b81d9e70":"order:family"},"told":[]},"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 60, 3, NULL, NULL, '2026-12-30 03:58:44.225624+00', '{"id":"8481a5a0-cbd6-44c7-a0da-76f5e3bf6d0e","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"b04cc795-b258-3712-91e8-5446be1e3c69","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:235)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'origin', 65, 5, NULL, NULL, '2026-12-30 03:58:44.374831+00', '{"id":"93049398-6274-4ec5-8aa8-7bc545ea3658","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'ABANDONED', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'importing', 95, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.508898+00', '{"id":"3b4654da-47a7-44a7-b796-27dffcf67269","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"6a329da6-7ceb-33c8-9037-f9cf964ea101":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'fork', 79, 5, NULL, NULL, '2026-12-30 03:58:44.39443+00', '{"id":"93049398-6274-4ec5-8aa8-7bc545ea3658","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"e2b30a56-b1de-34c0-b3c4-82b2c8ecce09","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{"3511d11b-62b0-3ff5-a596-3e60d003eb63":"the step \"charge\"","492dfd7f-6f4f-37ea-81cb-608bff53905a":"the step \"ship\""},"succeeded":["3511d11b-62b0-3ff5-a596-3e60d003eb63"],"undos":{"3511d11b-62b0-3ff5-a596-3e60d003eb63":{"before":0,"result":{"type":"java.lang.String","json":"\"charge by old\""}}},"firstUses":{"3511d11b-62b0-3ff5-a596-3e60d003eb63":"2026-01-01T00:00:00Z","492dfd7f-6f4f-37ea-81cb-608bff53905a":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{}},"origin":"origin","fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'declined', 68, 4, NULL, NULL, '2026-12-30 03:58:44.289246+00', '{"id":"4bbbcb5e-c4e0-4af1-b2bd-5f3212634a86","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'FAILED', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'family', 56, 5, NULL, NULL, '2026-12-30 03:58:44.302695+00', '{"id":"1482eebf-9d30-4897-834e-7575b81d9e70","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"e6de86ca-7520-32f7-9230-59d646fd7eaf","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'restarted', 73, 7, NULL, NULL, '2026-12-30 03:58:44.424732+00', '{"id":"399841dc-af31-48e8-b8a9-5117a252ec72","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"172c5b05-27eb-3647-9e65-f26e8f5e32d8","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{"a5cb08e8-74e7-3424-84ce-281155f50cec":"04d91fa9-df9f-341c-8f1b-63b8a9589219","ca0df1a3-209d-3969-84e0-87acd1da6704":"7d578799-40f0-327b-a6e1-578fe016c9b4","9645f771-004c-376e-974d-841ffabe9886":"fd903457-64c4-3c9b-a006-aa63a8bcf931"},"past":{"name":"restarted","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{},"refusals":{},"children":[],"replies":{}},"origin":null,"fork":null,"restart":"c15f70ee-f530-44f5-a20f-cdcc2abb99a7","undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 88, 3, NULL, NULL, '2026-12-30 03:58:44.446779+00', '{"id":"2b1231cc-8fc9-4dd5-9508-30d6d3e9c137","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"36fb58bc-5726-36d5-85e0-b9ccf7b1cb4f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 91, 3, NULL, NULL, '2026-12-30 03:58:44.474956+00', '{"id":"d162c71b-aef3-41e3-9612-9025834e03e3","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"98948c74-d6ff-35c2-9918-024cf9f497b2","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:282)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:441)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:282)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:254)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:252)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:210)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:122)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:235)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:214)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:114)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'holder', 100, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.522816+00', '{"id":"937c6c66-b342-4a58-91a9-ad56155a1b50","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 102, 2, NULL, NULL, '2026-12-30 03:58:44.541663+00', '{"id":"c3ab81a8-1bcb-460a-8bf7-48b8a9d6779d","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"746fc2ec-faef-332a-ad7a-2009306529fd","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 105, 2, NULL, NULL, '2026-12-30 03:58:44.566213+00', '{"id":"23d75308-076f-4295-895f-cb263d213ccc","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"c9fbdc0e-a492-36d4-bd2a-0cc4e1572bab","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 108, 2, NULL, NULL, '2026-12-30 03:58:44.592239+00', '{"id":"f5dbda83-cb6b-43ac-add7-3fd8d9bd1d31","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"26ad5598-e591-3b89-aa8c-68c06cdc35ac","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 129, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-30 03:58:44.706849+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 136, 1, NULL, NULL, '2026-12-30 03:58:44.676468+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 120, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-30 03:58:44.738849+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 113, 5, NULL, NULL, '2026-12-30 03:58:44.63677+00', '{"id":"91e9a162-8ce2-45b6-937f-e3242f7af866","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"76361165-eb6f-373e-84a3-b59afa7254b4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"91e9a162-8ce2-45b6-937f-e3242f7af866","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 118, 2, NULL, NULL, '2026-12-30 03:58:44.651466+00', '{"id":"53948444-ce7b-4caa-8eaf-81b718c49359","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"53948444-ce7b-4caa-8eaf-81b718c49359","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 124, 1, NULL, NULL, '2026-12-30 03:58:44.689704+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 127, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-30 03:58:44.69969+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 131, 1, '2026-01-01 01:00:00+00', NULL, '2026-12-30 03:58:44.714102+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 133, 1, '2026-01-01 02:00:00+00', NULL, '2026-12-30 03:58:44.722237+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 3421808445672669888);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:06.310736+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('limited-job', 'queued', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('wallet', 'erin', 'bonus', '2026-01-01 01:00:00+00', NULL, '{"type":"Credit","text":"bonus","amount":50}');
INSERT INTO public.talma_timer VALUES ('wallet', 'finn', 'interest', '2026-01-01 02:00:00+00', 'PT2H', '{"type":"Credit","text":"interest","amount":2}');


--
-- Data for Name: talma_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_version VALUES (1);


--
-- Name: talma_batch_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.talma_batch_id_seq', 4, true);


--
-- Name: talma_epoch; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.talma_epoch', 155, true);


--
-- Name: talma_inbox_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.talma_inbox_id_seq', 5, true);


--
-- Name: talma_state actor_has_rows_so_deploy_a_newer_node_with_withrows; Type: CHECK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE public.talma_state
    ADD CONSTRAINT actor_has_rows_so_deploy_a_newer_node_with_withrows CHECK (((rows_epoch = epoch) OR (rows_epoch = 0))) NOT VALID;


--
-- Name: talma_action talma_action_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_action
    ADD CONSTRAINT talma_action_pkey PRIMARY KEY (type, name, id);


--
-- Name: talma_batch talma_batch_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_batch
    ADD CONSTRAINT talma_batch_pkey PRIMARY KEY (id);


--
-- Name: talma_call talma_call_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_call
    ADD CONSTRAINT talma_call_pkey PRIMARY KEY (type, kind, message);


--
-- Name: talma_ended talma_ended_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_ended
    ADD CONSTRAINT talma_ended_pkey PRIMARY KEY (type, name);


--
-- Name: talma_entry talma_entry_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_entry
    ADD CONSTRAINT talma_entry_pkey PRIMARY KEY (type, name, number);


--
-- Name: talma_event talma_event_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_event
    ADD CONSTRAINT talma_event_pkey PRIMARY KEY (type, name, number);


--
-- Name: talma_failure talma_failure_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_failure
    ADD CONSTRAINT talma_failure_pkey PRIMARY KEY (id);


--
-- Name: talma_inbox talma_inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_inbox
    ADD CONSTRAINT talma_inbox_pkey PRIMARY KEY (id);


--
-- Name: talma_index talma_index_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_index
    ADD CONSTRAINT talma_index_pkey PRIMARY KEY (type, name, index_name, key);


--
-- Name: talma_indexed talma_indexed_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_indexed
    ADD CONSTRAINT talma_indexed_pkey PRIMARY KEY (type, name, index_name);


--
-- Name: talma_instance talma_instance_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_instance
    ADD CONSTRAINT talma_instance_pkey PRIMARY KEY (id);


--
-- Name: talma_mark talma_mark_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_mark
    ADD CONSTRAINT talma_mark_pkey PRIMARY KEY (kind, type, name);


--
-- Name: talma_message talma_message_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_message
    ADD CONSTRAINT talma_message_pkey PRIMARY KEY (type, name, number);


--
-- Name: talma_migration talma_migration_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_migration
    ADD CONSTRAINT talma_migration_pkey PRIMARY KEY (number);


--
-- Name: talma_projection talma_projection_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_projection
    ADD CONSTRAINT talma_projection_pkey PRIMARY KEY (name);


--
-- Name: talma_relay talma_relay_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_relay
    ADD CONSTRAINT talma_relay_pkey PRIMARY KEY (receiver, sender, number);


--
-- Name: talma_reply talma_reply_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_reply
    ADD CONSTRAINT talma_reply_pkey PRIMARY KEY (type, name, request);


--
-- Name: talma_row talma_row_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_row
    ADD CONSTRAINT talma_row_pkey PRIMARY KEY (type, name, map, key);


--
-- Name: talma_schema talma_schema_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_schema
    ADD CONSTRAINT talma_schema_pkey PRIMARY KEY (type, number);


--
-- Name: talma_state talma_state_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_state
    ADD CONSTRAINT talma_state_pkey PRIMARY KEY (type, name);


--
-- Name: talma_timer talma_timer_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_timer
    ADD CONSTRAINT talma_timer_pkey PRIMARY KEY (type, name, key);


--
-- Name: talma_action_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_action_at ON public.talma_action USING btree (at, id);


--
-- Name: talma_action_expires; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_action_expires ON public.talma_action USING btree (expires);


--
-- Name: talma_action_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_action_owner ON public.talma_action USING btree (owner_type, owner_name);


--
-- Name: talma_batch_last; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_batch_last ON public.talma_batch USING btree (type, last, id);


--
-- Name: talma_ended_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_ended_at ON public.talma_ended USING btree (type, at);


--
-- Name: talma_event_batch; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_event_batch ON public.talma_event USING btree (batch);


--
-- Name: talma_failure_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_failure_at ON public.talma_failure USING btree (at, id);


--
-- Name: talma_failure_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_failure_owner ON public.talma_failure USING btree (type, name, number);


--
-- Name: talma_failure_parked; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_failure_parked ON public.talma_failure USING btree (type, target_type) WHERE (status = ANY (ARRAY['PARKED'::text, 'PARTLY_DONE'::text]));


--
-- Name: talma_failure_parked_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_failure_parked_at ON public.talma_failure USING btree (at, id) WHERE (status = ANY (ARRAY['PARKED'::text, 'PARTLY_DONE'::text]));


--
-- Name: talma_failure_target; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_failure_target ON public.talma_failure USING btree (target_name, target_type);


--
-- Name: talma_inbox_actor; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_inbox_actor ON public.talma_inbox USING btree (type, name, id);


--
-- Name: talma_index_key; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_index_key ON public.talma_index USING btree (type, index_name, key, name);


--
-- Name: talma_message_target; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_message_target ON public.talma_message USING btree (target_name, target_type);


--
-- Name: talma_reply_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_reply_at ON public.talma_reply USING btree (at) WHERE (message IS NULL);


--
-- Name: talma_reply_message_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_reply_message_at ON public.talma_reply USING btree (at) WHERE (message IS NOT NULL);


--
-- Name: talma_state_expires; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_state_expires ON public.talma_state USING btree (expires) WHERE (expires IS NOT NULL);


--
-- Name: talma_state_label; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_state_label ON public.talma_state USING btree (type, label, name) WHERE (label IS NOT NULL);


--
-- Name: talma_state_shown; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_state_shown ON public.talma_state USING btree (type, ((name || ''::text))) WHERE ((label IS NOT NULL) AND (name <> ''::text));


--
-- Name: talma_state_wake; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_state_wake ON public.talma_state USING btree (type, wake) WHERE (wake IS NOT NULL);


--
-- Name: talma_state talma_delete_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER talma_delete_rows AFTER DELETE ON public.talma_state FOR EACH ROW WHEN (old.rows_expire) EXECUTE FUNCTION public.talma_delete_rows();


--
-- Name: FUNCTION talma_deliver(type text, name text, id text, message text, fields jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_deliver(type text, name text, id text, message text, fields jsonb) FROM PUBLIC;


--
-- Name: FUNCTION talma_send(type text, name text, message text, fields jsonb, id text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_send(type text, name text, message text, fields jsonb, id text) FROM PUBLIC;


--
-- Name: FUNCTION talma_start(type text, name text, input jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_start(type text, name text, input jsonb) FROM PUBLIC;


--
-- PostgreSQL database dump complete
--



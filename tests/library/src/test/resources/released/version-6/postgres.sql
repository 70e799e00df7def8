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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'pg_catalog', 'pg_temp'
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
    LANGUAGE sql IMMUTABLE
    SET search_path TO 'public', 'pg_temp'
    AS $$ select true $$;


--
-- Name: talma_match(text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_match(name text, names jsonb) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
    AS $$
  insert into talma_inbox (type, name, sent, message)
  values (type, replace(name, chr(92), repeat(chr(92), 2)), clock_timestamp(), message)
$$;


--
-- Name: talma_read(jsonb, jsonb, jsonb, text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_read(value jsonb, form jsonb, types jsonb, place text) RETURNS jsonb
    LANGUAGE plpgsql
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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
    SET search_path TO 'public', 'pg_temp'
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

CREATE VIEW public.talma_workflows WITH (security_barrier='true') AS
 SELECT s.type,
    s.name,
    s.label AS phase,
    ((readable.state -> 'status'::text) ->> 'detail'::text) AS detail,
    (((readable.state -> 'result'::text) ->> 'json'::text))::json AS result,
    s.changed
   FROM ((public.talma_state s
     CROSS JOIN LATERAL ( SELECT (regexp_replace((s.body)::text, '(\\\\)|\\u0000|\\ud[89a-f]..'::text, '\1'::text, 'g'::text))::json AS regexp_replace) readable(state))
     JOIN ( SELECT DISTINCT talma_call.type
           FROM public.talma_call
          WHERE (talma_call.kind <> 'send'::text)) open ON ((open.type = s.type)))
  WHERE ((s.label IS NOT NULL) AND (s.body IS NOT NULL));


--
-- Data for Name: seen; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seen VALUES ('p1 depot');
INSERT INTO public.seen VALUES ('p2 depot');


--
-- Data for Name: talma_action; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1798681123357702-da71e54d-dd76-48e2-b3d6-b790cb245563', 'd394bba0-a5ce-4b8c-a0af-1b71bd05c181', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.008653+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.002232+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.001748+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.004322+00', NULL);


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
INSERT INTO public.talma_ended VALUES ('invoice', 'rejected', 'FAILED', '2025-12-31 23:59:55+00');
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
INSERT INTO public.talma_entry VALUES ('trip', 'open', 3, 'ENDED java.lang.String 79cf6f90-dd4e-4c92-b530-1fd7aaa6e539 hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'ENDED java.lang.String d394bba0-a5ce-4b8c-a0af-1b71bd05c181 hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'JOIN - hotel:called-off', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 5, 'RECEIVE !cancelled Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 6, 'THROW !failed CANCELLED', '{"exception":"dev.talma.workflow.WorkflowCancelledException","message":"Cancelled at the wait for the message \"Go\"","trace":"dev.talma.workflow.WorkflowCancelledException: Cancelled at the wait for the message \"Go\"\n\tat dev.talma.workflow.PackageAccess.cancelled(PackageAccess.java:34)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:290)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:262)\n\tat dev.talma.workflow.internal.run.Waits.waitFor(Waits.java:152)\n\tat dev.talma.workflow.internal.run.Waits.receive(Waits.java:66)\n\tat dev.talma.workflow.internal.run.Flow.receive(Flow.java:501)\n\tat dev.talma.upgrade.Trips.lambda$new$2(Trips.java:49)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO hotel:called-off');
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 7, 'UNDO - hotel:called-off', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 3, 'STEP !failed card', '{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$0(Invoices.java:67)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:184)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:188)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:65)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":false}', '1767225595000 0 1', 'STEP wallet');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 4, 'STEP - wallet', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 5, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 4, 'STEP !failed book', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such account","trace":"dev.talma.workflow.WorkflowFailedException: no such account\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:95)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:184)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:188)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:180)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)","isFinal":true}', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'halted', 1, 'INPUT java.lang.String input', '"May"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BUG"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"book\" has failed: no such account","trace":"dev.talma.workflow.StepFailedException: The step \"book\" has failed: no such account\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:293)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:242)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:188)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:180)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225595000 0 0', 'UNDO card');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 6, 'UNDO - card', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'slow', 1, 'INPUT java.lang.String input', '"June"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'queued', 1, 'INPUT java.lang.String input', '"July"', '1767225596000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222002793 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222002793 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222002793 0 1', 'STEP part');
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
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'START - job:parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:late-parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:66)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:111)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:122)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'ENDED java.util.List<java.lang.String> 62512918-a71a-4697-b6f8-53148cd9bb4c job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 3, 'CHANGED - check', 'null', '1767225600000 0 0', 'STEP check');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt check', '{"step":"check","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"f9bb3756-9ef1-4b2a-9391-6ab3fab77fff","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:293)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:242)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"79a8fec1-8484-3844-bb2e-651182e89172","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"bd6b0c38-85c8-3657-a481-9c79eb2fb3ee","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"fbba3506-153e-3f3d-8e67-d8373420b056","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);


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

INSERT INTO public.talma_failure VALUES ('d5a04dea-dce5-30ba-afce-48bb3c54aadf', 'parcel', 'p1', 'parcel', 'told', NULL, 1886053863477572974, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:395)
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
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:395)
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

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2026-12-31 01:38:41.932497+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2026-12-31 01:38:41.978201+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2026-12-31 01:38:42.018626+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2026-12-31 01:38:42.061913+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2026-12-31 01:38:42.104239+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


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

INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 18, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 20, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 25, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 27, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 28, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 30, NULL);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 88099310357018);
INSERT INTO public.talma_mark VALUES ('calls', 'wallet', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'guest', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shelf', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'restock', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'trip', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'payout', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'hotel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'invoice', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'export', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'parcel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'closed-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'projection-log', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 1);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 2);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'client', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'desk', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'bank', '', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/579d4a0c-3ae1-4130-a162-fbf1314bb5ae', 1767225600000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886053866173499112, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886053866188043964, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886053866196510448, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1886053866233540640, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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
INSERT INTO public.talma_migration VALUES (12);


--
-- Data for Name: talma_projection; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372026416797369);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2026-12-31 01:38:41.931806+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886053857233835778', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886053857233835778, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1886053857258972580', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1886053857258972580, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886053857278258662', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886053857278258662, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886053857430484272', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886053857430484272, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1886053857447687484', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1886053857447687484, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886053857470952342', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886053857470952342, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886053859213173398', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886053859213173398, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886053859213485876', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886053859213485876, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886053859213485878', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886053859213485878, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886053860968841236', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886053860968841236, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886053860972201778', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886053860972201778, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/0ed0aa9b-df21-3a5f-a242-baf2f032775d', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886053864127273412', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886053864127273412, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886053864127273414', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886053864127273414, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886053864230841386', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886053864230841386, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1886053864261139536', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1886053864261139536, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886053864278111888', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886053864278111888, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1886053864338631324', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1886053864338631324, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/98cc3179-8e9f-38c1-b390-138b0df73022', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1886053865031551410', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1886053865031551410, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886053865371571920', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886053865371571920, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886053865371940920', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886053865371940920, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886053865371940922', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886053865371940922, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1886053866233540640', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1886053866233540640, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('wallet', 1, '2026-12-31 01:38:40.775339+00', '{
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
INSERT INTO public.talma_schema VALUES ('guest', 1, '2026-12-31 01:38:40.948738+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2026-12-31 01:38:40.99802+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock', 1, '2026-12-31 01:38:41.025153+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2026-12-31 01:38:41.081516+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2026-12-31 01:38:41.18451+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2026-12-31 01:38:41.36195+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2026-12-31 01:38:41.413465+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2026-12-31 01:38:42.609874+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip', 1, '2026-12-31 01:38:42.724547+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('payout', 1, '2026-12-31 01:38:42.753749+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2026-12-31 01:38:42.846697+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2026-12-31 01:38:42.942873+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2026-12-31 01:38:43.46354+00', '{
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
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2026-12-31 01:38:43.552216+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('invoice java.lang.String', 1, '2026-12-31 01:38:44.132034+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('invoice', 1, '2026-12-31 01:38:44.181665+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('export', 1, '2026-12-31 01:38:44.28771+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('invoice dev.talma.workflow.Failure', 1, '2026-12-31 01:38:44.587885+00', '{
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
INSERT INTO public.talma_schema VALUES ('export java.lang.String', 1, '2026-12-31 01:38:45.016772+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2026-12-31 01:38:45.710351+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2026-12-31 01:38:45.79617+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2026-12-31 01:38:45.971362+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2026-12-31 01:38:49.231501+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2026-12-31 01:38:49.440542+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2026-12-31 01:38:46.063411+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2026-12-31 01:38:46.790382+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-31 01:38:46.812227+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-31 01:38:46.874024+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2026-12-31 01:38:46.957998+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2026-12-31 01:38:48.137886+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('client', 1, '2026-12-31 01:38:48.191884+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk', 1, '2026-12-31 01:38:48.265137+00', '{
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
INSERT INTO public.talma_schema VALUES ('job', 1, '2026-12-31 01:38:48.414585+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2026-12-31 01:38:48.501364+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('order', 1, '2026-12-31 01:38:48.580544+00', '{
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
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "halt" : {
          "optional" : "Halt"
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
        },
        "differsByTime" : {
          "optional" : "boolean"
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
        "isPreview" : "boolean",
        "isOverride" : "boolean"
      },
      "reply" : "Answer"
    },
    "StartOver" : {
      "fields" : {
        "name" : "String",
        "id" : "String",
        "isConfirmed" : "boolean"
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
        },
        "failed" : {
          "optional" : "Pending"
        }
      },
      "reply" : "Done"
    },
    "StepRuns" : {
      "fields" : {
        "id" : "String"
      },
      "reply" : "StepOrder"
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
    "Halt" : {
      "fields" : {
        "key" : "String",
        "starts" : {
          "list" : "String"
        }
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
        "isExtended" : "boolean",
        "isCancelled" : "boolean"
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
        },
        "successor" : {
          "optional" : "String"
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
        "isRepeat" : "boolean",
        "isSole" : "boolean"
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
        },
        "leftovers" : {
          "optional" : {
            "list" : "String"
          }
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
    "StepOrder" : {
      "constants" : [ "CONTINUE", "CANCEL", "INTERRUPT", "KILL" ]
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
        },
        "inputs" : {
          "map" : [ "String", "Basis" ]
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
        },
        "untimed" : {
          "optional" : "long"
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
INSERT INTO public.talma_schema VALUES ('bank', 1, '2026-12-31 01:38:48.601897+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-31 01:38:48.657143+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-31 01:38:48.858862+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2026-12-31 01:38:49.035374+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-31 01:38:49.057675+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-31 01:38:49.090467+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2026-12-31 01:38:49.465808+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2026-12-31 01:38:50.330282+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2026-12-31 01:38:51.05296+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2026-12-31 01:38:51.278486+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2026-12-31 01:38:51.2809+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2026-12-31 01:38:49.770528+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2026-12-31 01:38:50.068454+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-31 01:38:50.083741+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2026-12-31 01:38:50.19544+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2026-12-31 01:38:50.206456+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-31 01:38:50.117038+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2026-12-31 01:38:50.229643+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2026-12-31 01:38:50.639209+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2026-12-31 01:38:51.327692+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2026-12-31 01:38:41.679909+00', '6', NULL, NULL, true, 1, 3692667382094113809);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:41.78804+00', '{"id":"6d8c803b-3470-4322-8b63-f90b54e833c6","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3692667382094113809);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 7, NULL, NULL, '2026-12-31 01:38:43.11007+00', '{"id":"79cf6f90-dd4e-4c92-b530-1fd7aaa6e539","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"20b67a74-b7e1-3aa0-a85c-671f3f1421ec","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1053036062983064091);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 4, NULL, NULL, '2026-12-31 01:38:43.093991+00', '{"id":"1313d5a0-9912-4020-b9dd-a543192b45c0","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"79cf6f90-dd4e-4c92-b530-1fd7aaa6e539":"trip:open"},"holders":{},"told":[]},"remains":null}', 'DONE', false, NULL, NULL, 1053036062983064091);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2026-12-31 01:38:43.273224+00', '{"id":"5628ece9-d26d-4bea-99ee-6ac0d2ff1d74","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"d394bba0-a5ce-4b8c-a0af-1b71bd05c181":"trip:called-off"},"holders":{},"told":[]},"remains":null}', 'DONE', false, NULL, NULL, 1053036062983064091);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 10, NULL, NULL, '2026-12-31 01:38:43.502322+00', '{"id":"d394bba0-a5ce-4b8c-a0af-1b71bd05c181","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'CANCELLED', false, NULL, NULL, 1053036062983064091);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2026-12-31 01:38:43.606686+00', '{"id":"684d649c-14bc-49c7-ab09-787403c6d64d","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"09347aa9-b7f4-36ac-adf7-1cd49086dbb3","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:80)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1053036062983064091);
INSERT INTO public.talma_state VALUES ('invoice', 'open', 8, 4, NULL, NULL, '2026-12-31 01:38:44.525769+00', '{"id":"5e21350e-336c-4771-87ef-aa20174b1f7a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"20e97cd9-e061-383b-8f97-d54f5b3096fa","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('invoice', 'rejected', 11, 6, NULL, NULL, '2026-12-31 01:38:44.944413+00', '{"id":"f12dd980-86e1-4611-ae41-0925e37bc4da","trace":{},"status":{"phase":"FAILED","detail":"The step \"book\" has failed: no such account","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":"successor"},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":"2025-12-31T23:59:55Z","tied":"Ag==","starters":null,"remains":null}', 'FAILED', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('invoice', 'fallback', 9, 4, NULL, NULL, '2026-12-31 01:38:44.674828+00', '{"id":"9224a320-458c-4f70-a1d6-652705526942","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0fe82d7c-32bd-3188-8dc8-195a66f296f0","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('invoice', 'helpless', 10, 3, NULL, NULL, '2026-12-31 01:38:44.75316+00', '{"id":"4ba5f4fe-7d61-4397-89ea-d3e6275fe76a","trace":{},"status":{"phase":"STUCK","detail":"the step \"book\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"book","isJoin":false},"key":"de8b8685-c9d4-31c0-93f0-6e813459e358","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:184)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:188)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:180)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('invoice', 'successor', 12, 5, NULL, NULL, '2026-12-31 01:38:44.988112+00', '{"id":"1d308be0-fbab-4f25-a2fa-581630061377","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"25df4001-7567-3d40-8d39-2488ffdf2944","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"rejected","fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('export', 'halted', 13, 3, '2026-01-01 00:00:55+00', NULL, '2026-12-31 01:38:45.101015+00', '{"id":"c49b90fe-d08e-464b-bd1d-f0e668f8e5e2","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"201545dc-d60e-366a-9bcc-6e680782f52d","until":null,"attempts":0,"failure":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:281)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":{"key":"201545dc-d60e-366a-9bcc-6e680782f52d","starts":["9f970cb459265b81"]}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:281)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('export', 'slow', 14, 3, '2026-01-01 00:00:06+00', NULL, '2026-12-31 01:38:45.186227+00', '{"id":"0312f408-d05a-4981-8632-b5baab97206e","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"cea5a684-f13b-3ba9-881d-3cc2b821660e","until":"2025-12-31T23:59:56Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:101)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('export', 'queued', 15, 4, '2026-01-01 00:00:57+00', NULL, '2026-12-31 01:38:45.32766+00', '{"id":"bee12f84-c7f1-46bd-8ade-0f4f0bcb2a1b","trace":{},"status":{"phase":"WAITING","detail":"a retry lane for the next attempt of the step \"upload\", after java.io.IOException: the service is down","until":"2026-01-01T00:00:57Z"},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"cc7574ba-6318-3566-b237-ac1f1fc0a071","until":"2025-12-31T23:59:57Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:56Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 4597307557793879969);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 17, 1, NULL, NULL, '2026-12-31 01:38:46.188088+00', '0', NULL, NULL, NULL, NULL, 2680333727004035568);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 18, 1, NULL, NULL, '2026-12-31 01:38:46.255247+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 2680333727004035568);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 19, 3, NULL, NULL, '2026-12-31 01:38:46.723901+00', '2', NULL, NULL, NULL, NULL, 2680333727004035568);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 21, 12, '2025-12-31 23:00:06.328717+00', NULL, '2026-12-31 01:38:47.113753+00', '{"id":"c98acf2f-70d8-498d-a98e-9ca1f2fed4aa","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:06.328717335Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"87f1dfe1-c112-30be-8b9f-b541485f1040","until":"2025-12-31T23:00:06.328717335Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.Undos.lambda$attempts$0(Undos.java:392)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Undos.lambda$perform$0(Undos.java:348)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:262)\n\tat dev.talma.workflow.internal.run.Undos.perform(Undos.java:348)\n\tat dev.talma.workflow.internal.run.Undos.run(Undos.java:315)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$4(Runner.java:133)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:131)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2680333727004035568);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 25, 5, NULL, NULL, '2026-12-31 01:38:49.023657+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 20, 2, NULL, NULL, '2026-12-31 01:38:46.622852+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 2680333727004035568);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 22, 3, '2025-12-31 23:00:12+00', NULL, '2026-12-31 01:38:47.167302+00', '{"id":"df2baee1-14b4-424e-8aa9-774c4858fa6b","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2680333727004035568);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 27, 1, NULL, NULL, '2026-12-31 01:38:48.885702+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 28, 1, '2026-01-01 01:30:00+00', NULL, '2026-12-31 01:38:48.931654+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 29, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 30, 2, NULL, NULL, '2026-12-31 01:38:49.012071+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 26, 5, NULL, NULL, '2026-12-31 01:38:51.256447+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"e15a1429-0188-3c08-b256-bbb8044697d1","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'ended', 31, 4, NULL, NULL, '2026-12-31 01:38:49.148167+00', '{"id":"2d24df15-99cc-4cfa-a9f9-bfb0da1f655f","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null}', 'DONE', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 32, 2, '2026-01-02 00:00:00+00', NULL, '2026-12-31 01:38:49.189644+00', '{"id":"a9849b9c-de5c-45a4-9086-12c3cbd87ab3","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"95eb1e68-4f64-3d20-8ed8-ea23ee30385c","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 23, 3, NULL, NULL, '2026-12-31 01:38:51.39971+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"1774530a-a047-4e5e-a629-598abbd73439","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 33, 3, NULL, NULL, '2026-12-31 01:38:49.240007+00', '{"id":"db498343-4213-473b-abcd-9567ac8d21e1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a0717c18-c509-37e9-9dad-8e42ca27682d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'booked', 35, 5, NULL, NULL, '2026-12-31 01:38:49.371022+00', '{"id":"2bb1430c-8abd-4998-8d59-d4b3b03596f1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"8b333cbd-5e07-31ff-a08b-a4db8ddce577","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 34, 4, '2026-01-01 01:00:00+00', NULL, '2026-12-31 01:38:49.294588+00', '{"id":"cb77904b-9fd9-4a1d-ad4c-b52a61bbd7fe","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"dfc6a79c-1ebe-3a74-a64a-d95a22ad0110","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:222)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:66)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:111)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'paid', 36, 5, NULL, NULL, '2026-12-31 01:38:49.496736+00', '{"id":"38d8c19f-8525-4fc9-9f4b-61b6b17c059c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"db726613-8a5b-323c-95f5-1b9f2bbc3670","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 41, 5, NULL, NULL, '2026-12-31 01:38:49.750781+00', '{"id":"b2054d35-d727-4c62-a39c-5d451b94fd71","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null}', 'DONE', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 40, 5, NULL, NULL, '2026-12-31 01:38:49.821859+00', '{"id":"62512918-a71a-4697-b6f8-53148cd9bb4c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"922ae643-7390-3ded-994c-dddd91f0bca8","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 37, 1, NULL, NULL, '2026-12-31 01:38:49.419241+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'offered', 62, 3, '2026-01-04 00:00:00+00', NULL, '2026-12-31 01:38:50.361033+00', '{"id":"88bf6648-0882-4e23-91b5-e0d7fe984553","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"a7cea9f1-862d-3c64-b3fe-28e9ca5042e8","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 39, 4, NULL, NULL, '2026-12-31 01:38:49.61813+00', '{"id":"68e7096f-b93d-4859-844e-93fd824cd6fb","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"b5735424-fe9e-3a7d-bc27-738efa7d7f21","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"1e42e2c0-617a-41d6-8b51-0d8aa601f20b job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"bfe74bce-7622-34bd-be87-0ff1b76b2027"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"1e42e2c0-617a-41d6-8b51-0d8aa601f20b":"job:parent"},"told":[]},"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'parent', 38, 4, NULL, NULL, '2026-12-31 01:38:49.719676+00', '{"id":"1e42e2c0-617a-41d6-8b51-0d8aa601f20b","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"bfe74bce-7622-34bd-be87-0ff1b76b2027","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'family', 65, 5, NULL, NULL, '2026-12-31 01:38:50.470762+00', '{"id":"6272f99b-1f36-4410-87c8-4a3e1c413889","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"cd5dc4b9-2ba1-3e70-a1b3-82eb7a427f0c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 126, 1, NULL, NULL, '2026-12-31 01:38:51.474506+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 130, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-31 01:38:51.498402+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 137, 1, NULL, NULL, '2026-12-31 01:38:51.460797+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 123, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:51.557459+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 139, 1, NULL, NULL, '2026-12-31 01:38:51.596017+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 43, 2, NULL, NULL, '2026-12-31 01:38:49.831015+00', '{"id":"303a07fe-2482-4e6c-89f8-9c281bcbe304","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"b891a09a-039b-3a80-9503-bce1b5a399b2","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 67, 4, NULL, NULL, '2026-12-31 01:38:50.475819+00', '{"id":"4838c1db-96b0-445f-b7df-3c1e0c2e0114","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6852c3a8-1e3f-3b7a-b7bc-ccea3fc29e6e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"6272f99b-1f36-4410-87c8-4a3e1c413889 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"6272f99b-1f36-4410-87c8-4a3e1c413889":"order:family"},"holders":{"6272f99b-1f36-4410-87c8-4a3e1c413889":"order:family"},"told":[]},"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'changed', 44, 3, NULL, NULL, '2026-12-31 01:38:49.889624+00', '{"id":"4594018d-7321-45ce-b6c6-44466f78c892","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"49a37951-e50a-375d-937d-13cafda92a99","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('client', 'grace', 42, 2, NULL, NULL, '2026-12-31 01:38:49.921578+00', '{"all":[]}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 45, 2, NULL, NULL, '2026-12-31 01:38:49.933359+00', '{"id":"53aac9ae-17f4-4cb9-a68a-5b7dbc37c1e6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"c43d2cd8-24e0-3afd-9853-42d787918db9","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'fork', 86, 5, NULL, NULL, '2026-12-31 01:38:50.821666+00', '{"id":"c7bf2b88-7ac3-44d9-99a0-a8216152569f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"76319b85-9328-3a2a-95b8-335337e82559","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{"7066efd7-f809-3319-b862-1730006ed58b":"the step \"ship\"","66b60e5a-8945-3375-afe0-b57f9c7bd212":"the step \"charge\""},"succeeded":["66b60e5a-8945-3375-afe0-b57f9c7bd212"],"undos":{"66b60e5a-8945-3375-afe0-b57f9c7bd212":{"before":0,"result":{"type":"java.lang.String","json":"\"charge by old\""},"untimed":0}},"firstUses":{"7066efd7-f809-3319-b862-1730006ed58b":"2026-01-01T00:00:00Z","66b60e5a-8945-3375-afe0-b57f9c7bd212":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{}},"origin":"origin","fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 105, 2, NULL, NULL, '2026-12-31 01:38:51.166041+00', '{"id":"a8514cba-1361-4c34-8dcd-1c98282c14e9","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"79a8fec1-8484-3844-bb2e-651182e89172","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 133, 1, '2026-01-01 02:00:00+00', NULL, '2026-12-31 01:38:51.522049+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 46, 2, '2026-01-01 00:01:00+00', NULL, '2026-12-31 01:38:49.970611+00', '{"id":"757397f6-2d07-46da-84ea-eed4491d733a","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 47, 3, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:49.999664+00', '{"id":"4f00ea0b-7633-43ca-bbff-3ef63cd9bd84","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 49, 2, NULL, NULL, '2026-12-31 01:38:50.050139+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 51, 4, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:50.158167+00', '{"id":"bfe6f007-98b7-4ee9-a2c0-c5af80dfd1ab","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('job', 'paying', 144, 2, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:50.023527+00', '{"id":"97a45140-f239-4933-8443-18a8bc0c5b91","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 55, 1, '2026-01-02 00:00:00+00', NULL, '2026-12-31 01:38:50.185382+00', '{"id":"272b721c-2b34-4de2-aa5d-4dc61db98a49","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 70, 3, NULL, NULL, '2026-12-31 01:38:50.536379+00', '{"id":"ec510cc7-75be-4940-8211-3d8bca1490f8","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"461472ae-f35e-3244-b447-a60f73cad85b","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'origin', 73, 5, NULL, NULL, '2026-12-31 01:38:50.802101+00', '{"id":"c7bf2b88-7ac3-44d9-99a0-a8216152569f","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'ABANDONED', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 58, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:50.319533+00', '{"id":"e0139409-59b5-4208-a0b3-bef2726bbbe8","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"426d3cb8-0885-3125-b511-5c5f90305292","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"1d8a5295-0029-3d80-ba1f-d0c869340601":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"1d8a5295-0029-3d80-ba1f-d0c869340601","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:110)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$1(Flow.java:369)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$0(Flow.java:365)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:41)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:168)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:125)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:116)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Dg==","starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'declined', 76, 4, NULL, NULL, '2026-12-31 01:38:50.671467+00', '{"id":"7811d97c-4467-457a-b1c0-f3d14143acd2","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'FAILED', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'restarted', 83, 7, NULL, NULL, '2026-12-31 01:38:50.901821+00', '{"id":"48c5892c-4279-4229-b38d-4ff2cb5ddaea","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a4c7e19d-27f9-3cf3-a574-25d21eae8aa0","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{"c0195a2f-7a18-3727-98c9-02530934f670":"5e6ff674-a798-3fbd-9133-a6a675b3e751","e42bd45f-4dc3-34a6-a48b-13a46040d0aa":"67137ad1-7627-343c-98dd-f91eaabe3fcf","c614a3e1-ca6b-374f-a5cd-e79e6c09ad04":"1625bde7-3237-3f18-bd81-3eb14679a210"},"past":{"name":"restarted","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{},"refusals":{},"children":[],"replies":{},"inputs":{}},"origin":null,"fork":null,"restart":"74344266-44af-4964-b257-e158c47b26f3","undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 120, 2, NULL, NULL, '2026-12-31 01:38:51.407593+00', '{"id":"f9bb3756-9ef1-4b2a-9391-6ab3fab77fff","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"f9bb3756-9ef1-4b2a-9391-6ab3fab77fff","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'importing', 99, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:51.082542+00', '{"id":"ba54b375-8bb8-4ac2-832f-ae9d5005f00c","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"322cda94-15f8-3dd3-bdfe-5b445d16d587":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 93, 3, NULL, NULL, '2026-12-31 01:38:50.978817+00', '{"id":"e2842881-865e-40b9-921f-763f7917c946","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"c8f88832-e3c7-3504-a31a-22752ad28b7e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'holder', 104, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:51.091797+00', '{"id":"ca21beca-3efa-4122-b689-8c9a2ce06719","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 97, 3, NULL, NULL, '2026-12-31 01:38:51.023687+00', '{"id":"d66a9c25-520e-4223-a676-c464add7685e","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"8b5856d5-60c8-3294-9dc6-1a655d356612","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:303)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:475)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:303)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:263)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:261)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:217)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:129)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:239)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:281)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:238)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:118)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:113)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:88)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.lambda$execute$0(Runner.java:98)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:98)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 113, 2, NULL, NULL, '2026-12-31 01:38:51.268229+00', '{"id":"95b420aa-dbb5-4ceb-bcfa-7a56c09932e2","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"fbba3506-153e-3f3d-8e67-d8373420b056","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 115, 5, NULL, NULL, '2026-12-31 01:38:51.36951+00', '{"id":"1774530a-a047-4e5e-a629-598abbd73439","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"690763c5-53de-308d-9042-ef3087f6a6da","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"1774530a-a047-4e5e-a629-598abbd73439","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 128, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-31 01:38:51.489766+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 132, 1, '2026-01-01 01:00:00+00', NULL, '2026-12-31 01:38:51.514026+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 109, 2, NULL, NULL, '2026-12-31 01:38:51.230203+00', '{"id":"5f3102eb-988b-4d6b-b421-6cb61f670299","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"bd6b0c38-85c8-3657-a481-9c79eb2fb3ee","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 1840124921820761462);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 140, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-31 01:38:51.586045+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 1840124921820761462);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'halted', 'wake', '2026-01-01 00:00:55+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'queued', 'wake', '2026-01-01 00:00:57+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:06.328717+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 157, true);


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
-- Name: talma_state_wake; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_state_wake ON public.talma_state USING btree (type, wake) WHERE (wake IS NOT NULL);


--
-- Name: talma_state talma_delete_rows; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER talma_delete_rows AFTER DELETE ON public.talma_state FOR EACH ROW WHEN (old.rows_expire) EXECUTE FUNCTION public.talma_delete_rows();


--
-- Name: FUNCTION talma_as_part(name text, value jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_as_part(name text, value jsonb) FROM PUBLIC;


--
-- Name: FUNCTION talma_check(kind text, type text, name text, message text, value jsonb, OUT declared text, OUT stored_as text, OUT stored text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_check(kind text, type text, name text, message text, value jsonb, OUT declared text, OUT stored_as text, OUT stored text) FROM PUBLIC;


--
-- Name: FUNCTION talma_check_name(what text, name text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_check_name(what text, name text) FROM PUBLIC;


--
-- Name: FUNCTION talma_delete_rows(); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_delete_rows() FROM PUBLIC;


--
-- Name: FUNCTION talma_deliver(type text, name text, id text, message text, fields jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_deliver(type text, name text, id text, message text, fields jsonb) FROM PUBLIC;


--
-- Name: FUNCTION talma_has_view_index(states regclass); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_has_view_index(states regclass) FROM PUBLIC;


--
-- Name: FUNCTION talma_match(name text, names jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_match(name text, names jsonb) FROM PUBLIC;


--
-- Name: FUNCTION talma_misfit(value jsonb, form jsonb, types jsonb, place text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_misfit(value jsonb, form jsonb, types jsonb, place text) FROM PUBLIC;


--
-- Name: FUNCTION talma_post(type text, name text, message json); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_post(type text, name text, message json) FROM PUBLIC;


--
-- Name: FUNCTION talma_read(value jsonb, form jsonb, types jsonb, place text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read(value jsonb, form jsonb, types jsonb, place text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_bytes(given text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_bytes(given text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_float(given numeric, kind text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_float(given numeric, kind text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_interval(given text, kind text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_interval(given text, kind text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_map(value jsonb, form jsonb, types jsonb, place text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_map(value jsonb, form jsonb, types jsonb, place text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_offset(given text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_offset(given text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_record(value jsonb, form jsonb, types jsonb, place text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_record(value jsonb, form jsonb, types jsonb, place text) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_scalar(value jsonb, form jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_scalar(value jsonb, form jsonb) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_text(given text, form jsonb); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_text(given text, form jsonb) FROM PUBLIC;


--
-- Name: FUNCTION talma_read_time(given text, kind text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_read_time(given text, kind text) FROM PUBLIC;


--
-- Name: FUNCTION talma_refuse(place text, value jsonb, wanted text); Type: ACL; Schema: public; Owner: -
--

REVOKE ALL ON FUNCTION public.talma_refuse(place text, value jsonb, wanted text) FROM PUBLIC;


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



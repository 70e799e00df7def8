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
-- Name: talma_all_workflows; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.talma_all_workflows AS
 SELECT s.type,
    s.name,
    s.label AS phase,
    ((readable.state -> 'status'::text) ->> 'detail'::text) AS detail,
    (((readable.state -> 'result'::text) ->> 'json'::text))::json AS result,
    s.changed
   FROM (public.talma_state s
     CROSS JOIN LATERAL ( SELECT (regexp_replace((s.body)::text, '(\\\\)|\\u0000|\\ud[89a-f]..'::text, '\1'::text, 'g'::text))::json AS regexp_replace) readable(state))
  WHERE ((s.label = ANY (ARRAY['RUNNING'::text, 'WAITING'::text, 'STUCK'::text, 'DONE'::text, 'FAILED'::text, 'CANCELLED'::text, 'ABANDONED'::text])) AND (s.body IS NOT NULL));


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
-- Name: talma_workflow_keys; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.talma_workflow_keys AS
 SELECT i.type,
    i.name,
    i.index_name AS key,
    i.key AS started
   FROM (public.talma_index i
     CROSS JOIN LATERAL ( SELECT
           FROM public.talma_entry e
          WHERE ((e.type = i.type) AND (e.name = i.name) AND (e.number = 1) AND (to_char(('1970-01-01 00:00:00'::timestamp without time zone + ((
                CASE
                    WHEN (e.times ~ '^-{0,1}[0-9]{1,15} '::text) THEN (split_part(e.times, ' '::text, 1))::bigint
                    ELSE (0)::bigint
                END)::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'::text) = i.key))
         LIMIT 1) input)
  WHERE (i.index_name ~~ '%=%'::text);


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

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1798871581805159-5704cb8d-e9e7-4c1c-aa73-8d7f680b0ac1', '61289048-f6c6-4c46-a785-09fb1285be2f', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');
INSERT INTO public.talma_action VALUES ('inspection', 'job', '1798871589550504-e94bffd7-3664-46d7-8c18-554a4edfd9b2', '', '2026-01-01 00:00:00+00', 'ada', 'pause-job', 'pause the job inspection', '', 'active', '', 'DONE', '', 'inspection', 'job', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.002459+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.008321+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.006793+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.006639+00', NULL);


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
INSERT INTO public.talma_ended VALUES ('booking', 'unreleased', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('booking', 'paid', 'FAILED', '2026-01-01 00:00:00+00');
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
INSERT INTO public.talma_entry VALUES ('trip', 'open', 3, 'ENDED java.lang.String 04ad5826-0b3c-4159-921c-b26dca6162eb hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'ENDED java.lang.String 61289048-f6c6-4c46-a785-09fb1285be2f hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'JOIN - hotel:called-off', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 5, 'RECEIVE !cancelled Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 6, 'THROW !failed CANCELLED', '{"exception":"dev.talma.workflow.WorkflowCancelledException","message":"Cancelled at the wait for the message \"Go\"","trace":"dev.talma.workflow.WorkflowCancelledException: Cancelled at the wait for the message \"Go\"\n\tat dev.talma.workflow.PackageAccess.cancelled(PackageAccess.java:34)\n\tat dev.talma.workflow.internal.run.Stage.cancelAt(Stage.java:88)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:260)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:232)\n\tat dev.talma.workflow.internal.run.Waits.waitFor(Waits.java:150)\n\tat dev.talma.workflow.internal.run.Waits.receive(Waits.java:66)\n\tat dev.talma.workflow.internal.run.Flow.receive(Flow.java:479)\n\tat dev.talma.upgrade.Trips.lambda$new$2(Trips.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO hotel:called-off');
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 7, 'UNDO - hotel:called-off', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 3, 'STEP !failed card', '{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:93)\n\tat dev.talma.upgrade.Invoices.lambda$collect$0(Invoices.java:66)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:64)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)","isFinal":false}', '1767225595000 0 1', 'STEP wallet');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 4, 'STEP - wallet', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 5, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 4, 'STEP !failed book', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such account","trace":"dev.talma.workflow.WorkflowFailedException: no such account\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:74)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:193)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:74)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)","isFinal":true}', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'slow', 1, 'INPUT java.lang.String input', '"June"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'queued', 1, 'INPUT java.lang.String input', '"July"', '1767225596000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 4, 'STEP !failed seat', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:69)\n\tat dev.talma.upgrade.Bookings.lambda$book$2(Bookings.java:56)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:55)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 3, 'ASK Deposit pay', '5', '1767225600000 0 1', 'STEP tip');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"book\" has failed: no such account","trace":"dev.talma.workflow.StepFailedException: The step \"book\" has failed: no such account\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:263)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:252)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:193)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:74)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225595000 0 0', 'UNDO card');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 6, 'UNDO - card', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'halted', 1, 'INPUT java.lang.String input', '"May"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 1, 'INPUT java.lang.String input', '"ada"', '1767225598000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225598000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 3, 'STEP - charge', 'null', '1767225598000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 4, 'STEP - seat', 'null', '1767225598000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"sold out","trace":"dev.talma.workflow.WorkflowFailedException: sold out\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:58)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225598000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 3, 'STEP !failed charge', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:69)\n\tat dev.talma.upgrade.Bookings.lambda$book$0(Bookings.java:50)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:48)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"charge\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"charge\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:263)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:252)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:48)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 3, 'MESSAGE dev.talma.upgrade.Jobs$Note Note note 1', '{"text":"an early note"}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"seat\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"seat\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:263)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:252)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:55)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 6, 'STEP !refused ticket', '{"exception":"dev.talma.workflow.StepRejectedException","message":"no such address","trace":"dev.talma.workflow.StepRejectedException: no such address\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:73)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:61)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:61)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ticket\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ticket\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:263)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:252)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:61)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222003177 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222003177 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222003177 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ended', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"SLEEP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL_AND_NOTE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 3, 'ADD_UNDO - flight', 'null', '1767225600000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 4, 'STEP - flight', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 5, 'ADD_UNDO - hotel', 'null', '1767225600000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 6, 'STEP - hotel', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 7, 'ADD_UNDO - car', 'null', '1767225600000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 8, 'STEP - car', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:79)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:124)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:135)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'START - job:parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:late-parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"682a623e-ac83-3d57-949c-2603449efb6d","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"d822ad52-0b35-33b2-b79c-7e7c89880d29","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'ENDED java.util.List<java.lang.String> b5e37921-b1f3-4b1c-a6c8-c0186753490e job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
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
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:263)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:252)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 4, 'STEP - voucher', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"08a99a21-1049-30c8-90ca-45bf90b98c44","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"a3e77edc-274e-4bad-a97e-8383aba686fe","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 3, 'STEP !refused card', '{"exception":"dev.talma.workflow.StepRejectedException","message":"declined","trace":"dev.talma.workflow.StepRejectedException: declined\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:111)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)","isFinal":true}', '1767225600000 0 1', 'STEP voucher');
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 4, 'STEP java.time.Instant front', '"2026-01-01T01:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 5, 'STEP java.time.Instant rear', '"2026-01-01T02:00:00Z"', '1767225600000 0 0', NULL);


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

INSERT INTO public.talma_failure VALUES ('35b32c13-d79d-342b-8b7a-ef89f7f770fe', 'parcel', 'p1', 'parcel', 'told', NULL, 1886253573359718746, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:373)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:280)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:189)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:284)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:213)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:163)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:373)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:280)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:189)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:284)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:213)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:163)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('d2e0350e-ab61-3d94-8ba2-8a97becd6aff', 'station', 'north', 'station', 'office', NULL, 1886253575955858822, '2026-01-01 00:00:00+00', '{"type":"Report"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the printer is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Rentals.handle(Rentals.java:127)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:373)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:280)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:189)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:284)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:213)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:163)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');


--
-- Data for Name: talma_inbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2027-01-02 06:33:00.74304+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2027-01-02 06:33:00.773561+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2027-01-02 06:33:00.800973+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2027-01-02 06:33:00.825493+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2027-01-02 06:33:00.853086+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


--
-- Data for Name: talma_index; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_index VALUES ('parcel', 'p2', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'log', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'p1', 'place', 'van');
INSERT INTO public.talma_index VALUES ('parcel', 'p3', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'counted', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'reminded', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('rental', 'docked', 'customer', 'bob');
INSERT INTO public.talma_index VALUES ('rental', 'docked', 'customer=bob', '2026-01-01T00:00:00.000000Z');
INSERT INTO public.talma_index VALUES ('rental', 'offline', 'customer', 'ada');
INSERT INTO public.talma_index VALUES ('rental', 'offline', 'customer=ada', '2026-01-01T00:00:00.000000Z');
INSERT INTO public.talma_index VALUES ('rental', 'overdrawn', 'customer', 'ada');
INSERT INTO public.talma_index VALUES ('rental', 'overdrawn', 'customer=ada', '2026-01-01T00:00:00.000000Z');
INSERT INTO public.talma_index VALUES ('rental', 'tandem', 'customer', 'bob');
INSERT INTO public.talma_index VALUES ('rental', 'tandem', 'customer=bob', '2026-01-01T00:00:00.000000Z');
INSERT INTO public.talma_index VALUES ('rental', 'unused', 'customer', 'bob');
INSERT INTO public.talma_index VALUES ('rental', 'unused', 'customer=bob', '2026-01-01T00:00:00.000000Z');


--
-- Data for Name: talma_indexed; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 23, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 25, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 31, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 33, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 34, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 36, NULL);
INSERT INTO public.talma_indexed VALUES ('rental', 'docked', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'offline', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'overdrawn', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'tandem', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'unused', 'customer', 0, 1767225600000);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 645153166793148);
INSERT INTO public.talma_mark VALUES ('calls', 'guest', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'wallet', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shelf', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'restock', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'payout', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'trip', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'hotel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'invoice', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'export', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'booking', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'projection-log', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'closed-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'parcel', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 0);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 2);
INSERT INTO public.talma_mark VALUES ('calls', 'bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'rental', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'station', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'client', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'desk', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'inspection', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'rental', 'customer', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/65f8f1b8-ceef-4e9d-9416-de6be520d788', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', '/jobs', 'inspection/paused', 1767225600000000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('station', 'north', 1886253575949222464, 'rental', 'docked', '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"1","messageClass":"Returned","message":{"type":"dev.talma.upgrade.Rentals$Returned","json":" {}"},"sent":null,"isFromActor":true}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886253575949222466, 'rental', 'unused', '2026-01-01 00:00:00+00', '{"type":"Cancel","isFromActor":true}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886253575955858822, 'station', 'office', '2026-01-01 00:00:00+00', '{"type":"Report"}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886253576160584004, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886253576174903522, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886253576186993472, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1886253576211020986, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372025351328987);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2027-01-02 06:33:00.741697+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886253567557080318', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886253567557080318, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1886253567570444136', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1886253567570444136, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886253567592509272', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886253567592509272, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886253567677088782', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886253567677088782, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1886253567703011130', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1886253567703011130, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886253567714906808', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886253567714906808, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886253568819348020', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886253568819348020, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886253568819348022', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886253568819348022, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886253568819348024', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886253568819348024, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886253571001392872', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886253571001392872, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886253571002729630', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886253571002729630, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/7106dce8-8092-399b-a68f-75e7aec82e62', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886253574005279310', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886253574005279310, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886253574005279312', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886253574005279312, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886253574070949704', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886253574070949704, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1886253574089058660', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1886253574089058660, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886253574098399634', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886253574098399634, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1886253574138844112', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1886253574138844112, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/b0e1775c-4eec-377b-b2f1-bf1cf9911998', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1886253574626870758', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1886253574626870758, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886253574971167352', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886253574971167352, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886253574972577054', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886253574972577054, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886253574971167354', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886253574971167354, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('station', 'city', 'ask/4f6e56ca-6a3d-386a-8733-3dacd11e73d1', '2026-01-01 00:00:00+00', '3', NULL, NULL, NULL, 'Add', '{"request hash":"11bd9f14006443a9"}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1886253576211020986', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1886253576211020986, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('guest', 1, '2027-01-02 06:32:59.996944+00', '{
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
INSERT INTO public.talma_schema VALUES ('wallet', 1, '2027-01-02 06:33:00.078008+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock', 1, '2027-01-02 06:33:00.110547+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2027-01-02 06:33:00.142877+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2027-01-02 06:33:00.172501+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2027-01-02 06:33:00.206163+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2027-01-02 06:33:00.368332+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2027-01-02 06:33:00.38837+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2027-01-02 06:33:01.250753+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('payout', 1, '2027-01-02 06:33:01.396147+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('trip', 1, '2027-01-02 06:33:01.438417+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2027-01-02 06:33:01.487318+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2027-01-02 06:33:01.57198+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2027-01-02 06:33:01.855924+00', '{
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
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2027-01-02 06:33:01.927429+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('invoice java.lang.String', 1, '2027-01-02 06:33:02.319389+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('invoice', 1, '2027-01-02 06:33:02.440298+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('export', 1, '2027-01-02 06:33:02.487206+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('invoice dev.talma.workflow.Failure', 1, '2027-01-02 06:33:02.609581+00', '{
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
INSERT INTO public.talma_schema VALUES ('export java.lang.String', 1, '2027-01-02 06:33:02.900126+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('booking java.lang.String', 1, '2027-01-02 06:33:03.517353+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('booking', 1, '2027-01-02 06:33:03.544484+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('booking dev.talma.workflow.Failure', 1, '2027-01-02 06:33:03.719262+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2027-01-02 06:33:04.404106+00', '{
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
INSERT INTO public.talma_schema VALUES ('inspection', 1, '2027-01-02 06:33:06.961432+00', '{
  "state" : "Done",
  "messages" : "Done",
  "types" : {
    "Done" : {
      "constants" : [ "DONE" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-02 06:33:07.01421+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2027-01-02 06:33:07.235704+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2027-01-02 06:33:04.432246+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2027-01-02 06:33:04.480281+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2027-01-02 06:33:04.526674+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2027-01-02 06:33:05.02927+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-02 06:33:05.036131+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-02 06:33:05.067027+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2027-01-02 06:33:05.1186+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank', 1, '2027-01-02 06:33:06.442579+00', '{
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('rental', 1, '2027-01-02 06:33:06.516918+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2027-01-02 06:33:06.55864+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('station', 1, '2027-01-02 06:33:06.611733+00', '{
  "state" : "int",
  "messages" : "Station",
  "types" : {
    "Station" : {
      "parts" : [ "Close", "Report", "Add" ]
    },
    "Close" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Report" : {
      "fields" : { }
    },
    "Add" : {
      "fields" : {
        "rides" : "int"
      },
      "reply" : "int"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk', 1, '2027-01-02 06:33:06.628217+00', '{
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('client', 1, '2027-01-02 06:33:06.646024+00', '{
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
INSERT INTO public.talma_schema VALUES ('job', 1, '2027-01-02 06:33:06.739219+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2027-01-02 06:33:06.780267+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('order', 1, '2027-01-02 06:33:06.82139+00', '{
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
        },
        "exhaustion" : {
          "optional" : "Exhaustion"
        },
        "join" : {
          "optional" : "JoinCondition"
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
        },
        "uncompensated" : {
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
        },
        "isFromActor" : "boolean"
      },
      "reply" : "Answer"
    },
    "Cancel" : {
      "fields" : {
        "isFromActor" : "boolean"
      },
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
    "Exhaustion" : {
      "fields" : {
        "key" : "String",
        "time" : "Instant"
      }
    },
    "JoinCondition" : {
      "fields" : {
        "key" : "String",
        "since" : {
          "optional" : "Instant"
        },
        "entries" : "int",
        "endsAtFailure" : "boolean",
        "onlyEnd" : {
          "optional" : "String"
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
        },
        "wholeFailure" : {
          "optional" : "int"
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
        },
        "isTemporary" : "boolean"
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
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-02 06:33:07.018269+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-02 06:33:07.242726+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-02 06:33:07.293585+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2027-01-02 06:33:07.699093+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2027-01-02 06:33:08.296873+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2027-01-02 06:33:08.984645+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2027-01-02 06:33:09.224649+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.upgrade.Rentals$Returned', 1, '2027-01-02 06:33:09.610903+00', '{
  "state" : "Returned",
  "messages" : "String",
  "types" : {
    "Returned" : {
      "fields" : { }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2027-01-02 06:33:07.44898+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2027-01-02 06:33:07.682389+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2027-01-02 06:33:07.879862+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2027-01-02 06:33:08.079491+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-02 06:33:08.086535+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2027-01-02 06:33:08.172195+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2027-01-02 06:33:08.179032+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2027-01-02 06:33:09.213273+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2027-01-02 06:33:09.269594+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.workflow.Failure', 1, '2027-01-02 06:33:09.472377+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental java.time.Instant', 1, '2027-01-02 06:33:09.50291+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-02 06:33:08.116157+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2027-01-02 06:33:08.210383+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2027-01-02 06:33:08.495735+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental java.lang.String', 1, '2027-01-02 06:33:09.365274+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2027-01-02 06:33:00.567673+00', '6', NULL, NULL, true, 1, 293515868432219386);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:00.644936+00', '{"id":"dd016c00-6187-4a89-bacc-94cab90fe830","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 293515868432219386);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 5, NULL, NULL, '2027-01-02 06:33:01.652215+00', '{"id":"a6b3936c-491a-4486-b34b-26a522792a34","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"04ad5826-0b3c-4159-921c-b26dca6162eb":"trip:open"},"holders":{},"told":[]},"remains":null}', 'DONE', false, NULL, NULL, 3279389423463798468);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 7, NULL, NULL, '2027-01-02 06:33:01.674575+00', '{"id":"04ad5826-0b3c-4159-921c-b26dca6162eb","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"f1090f87-09fa-36b5-92d4-21dd7bf1f7e4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3279389423463798468);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2027-01-02 06:33:01.782568+00', '{"id":"fc6753ad-825a-40df-8e3d-1442476bef25","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"61289048-f6c6-4c46-a785-09fb1285be2f":"trip:called-off"},"holders":{},"told":[]},"remains":null}', 'DONE', false, NULL, NULL, 3279389423463798468);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 8, NULL, NULL, '2027-01-02 06:33:01.903924+00', '{"id":"61289048-f6c6-4c46-a785-09fb1285be2f","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'CANCELLED', false, NULL, NULL, 3279389423463798468);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2027-01-02 06:33:01.971563+00', '{"id":"ff1fbc11-09dc-4226-9d13-cadc2f46a84a","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"443cfd3f-9be4-3a75-8ec1-fbf3688cc8be","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:80)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3279389423463798468);
INSERT INTO public.talma_state VALUES ('invoice', 'fallback', 9, 4, NULL, NULL, '2027-01-02 06:33:02.646502+00', '{"id":"02c62db9-3bf9-489e-8636-5552192f5e69","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"card\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"08b68de0-204b-3384-88fa-b52f3c75d78d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('invoice', 'open', 8, 4, NULL, NULL, '2027-01-02 06:33:02.569422+00', '{"id":"97dff71f-48c7-413f-b9f1-f77886a98b56","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0ba8ad4f-1ef3-3936-9c51-e1069969dd52","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('invoice', 'rejected', 11, 6, NULL, NULL, '2027-01-02 06:33:02.85844+00', '{"id":"e5b58add-d29d-4f6e-a9a3-a8adb6aba8d6","trace":{},"status":{"phase":"FAILED","detail":"The step \"book\" has failed: no such account","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":"successor"},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":"2025-12-31T23:59:55Z","tied":"Ag==","starters":null,"remains":null}', 'FAILED', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('invoice', 'helpless', 10, 3, NULL, NULL, '2027-01-02 06:33:02.694484+00', '{"id":"fb019ef4-f0ab-4dbb-abce-43463ad95c7a","trace":{},"status":{"phase":"STUCK","detail":"the step \"book\" waits for help: java.io.IOException: the service is down; with WorkflowType.withKeepTrying, Talma retries such a step by itself","until":null},"pending":{"call":{"kind":"STEP","name":"book","isJoin":false},"key":"3ded09b8-b48d-3730-be99-0cf4c47f616a","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:93)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:74)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:193)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:74)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:45)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('export', 'halted', 13, 3, '2026-01-01 00:00:55+00', NULL, '2027-01-02 06:33:02.942073+00', '{"id":"9dc065a3-599d-4c2b-99d9-92d449d31c2d","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"343c844b-7aa0-3ef8-9312-059fe7794d77","until":null,"attempts":0,"failure":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:320)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:81)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":{"key":"343c844b-7aa0-3ef8-9312-059fe7794d77","starts":["8db1bf61f5246acb"]},"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:320)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:81)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('invoice', 'successor', 12, 5, NULL, NULL, '2027-01-02 06:33:02.881039+00', '{"id":"81c66714-985f-452a-87f3-e19d75ab180e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"f7fc87c2-df29-3961-b41c-048664ca27b3","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"rejected","fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('export', 'slow', 14, 3, '2026-01-01 00:00:06+00', NULL, '2027-01-02 06:33:03.002073+00', '{"id":"7894a297-04bc-4eb6-9ff8-782e10ecf97e","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"80787c93-7d90-349d-92b2-4f39a03d4d12","until":"2025-12-31T23:59:56Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:100)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:84)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:81)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('export', 'queued', 15, 4, '2026-01-01 00:00:57+00', NULL, '2027-01-02 06:33:03.09065+00', '{"id":"99033ab1-7322-4684-b7c6-e3c59346096a","trace":{},"status":{"phase":"WAITING","detail":"a retry lane for the next attempt of the step \"upload\", after java.io.IOException: the service is down","until":"2026-01-01T00:00:57Z"},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"c2895ab7-f303-3421-895e-f28d17e69d93","until":"2025-12-31T23:59:57Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:93)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:84)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:81)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:56Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3215845304183626752);
INSERT INTO public.talma_state VALUES ('booking', 'late', 17, 3, '2026-01-01 00:10:00+00', NULL, '2027-01-02 06:33:03.849471+00', '{"id":"533e73ec-6e15-4174-a442-5b8fa1d8e24c","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after dev.talma.workflow.NothingToUndoException: no such payment","until":"2026-01-01T00:10:00Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"b1adebcb-69c6-3746-9ecd-fb716dc67394","until":"2026-01-01T00:10:00Z","attempts":0,"failure":{"exception":"dev.talma.workflow.NothingToUndoException","message":"no such payment","trace":"dev.talma.workflow.NothingToUndoException: no such payment\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:70)\n\tat dev.talma.upgrade.Bookings.lambda$book$1(Bookings.java:53)\n\tat dev.talma.workflow.internal.run.Flow.lambda$undoOf$0(Flow.java:283)\n\tat dev.talma.workflow.internal.run.Flow.lambda$registerUndo$0(Flow.java:266)\n\tat dev.talma.workflow.internal.run.Undos.lambda$attempts$0(Undos.java:181)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Undos.lambda$perform$0(Undos.java:174)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:232)\n\tat dev.talma.workflow.internal.run.Undos.perform(Undos.java:174)\n\tat dev.talma.workflow.internal.run.Undos.rollBack(Undos.java:164)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:64)\n\tat dev.talma.workflow.internal.frozen.RollbackQuestions.forEach(RollbackQuestions.java:87)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:88)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3659688618635220372);
INSERT INTO public.talma_state VALUES ('booking', 'hanging', 16, 5, '2026-01-01 00:00:01.190592+00', NULL, '2027-01-02 06:33:03.767105+00', '{"id":"996b0efd-6e7a-452d-8570-c3620051fca5","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S","until":"2026-01-01T00:00:01.190592957Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"04a272b0-6869-3faa-89cc-7a3ef39aea4b","until":"2026-01-01T00:00:01.190592957Z","attempts":1,"failure":{"exception":"java.util.concurrent.TimeoutException","message":"The attempt has taken longer than PT2S","trace":"java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S\n\tat dev.talma.workflow.internal.run.Attempts.late(Attempts.java:470)\n\tat dev.talma.workflow.internal.run.Attempts.giveUp(Attempts.java:457)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$2(Attempts.java:277)\n\tat dev.talma.testkit.VirtualTime.runUntil(VirtualTime.java:461)\n\tat dev.talma.testkit.VirtualTime.move(VirtualTime.java:430)\n\tat dev.talma.testkit.VirtualTime.advance(VirtualTime.java:256)\n\tat dev.talma.upgrade.Bookings.write(Bookings.java:89)\n\tat dev.talma.upgrade.ReleasedDataWriter.write(ReleasedDataWriter.java:97)\n\tat dev.talma.upgrade.ReleasedDataWriter.writeInto(ReleasedDataWriter.java:70)\n\tat dev.talma.upgrade.ReleasedDataWriter.main(ReleasedDataWriter.java:47)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:58Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3659688618635220372);
INSERT INTO public.talma_state VALUES ('booking', 'offline', 18, 4, '2026-01-01 00:00:54.881+00', NULL, '2027-01-02 06:33:03.933303+00', '{"id":"e47ed4f2-733b-4216-bd20-648a0b16ee31","trace":{},"status":{"phase":"STUCK","detail":"the step \"ticket\" keeps failing: java.io.IOException: the printer is down","until":"2026-01-01T00:00:54.881Z"},"pending":{"call":{"kind":"STEP","name":"ticket","isJoin":false},"key":"1db1399f-6856-3668-8fa3-f4c7673505bc","until":"2026-01-01T00:00:54.881Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the printer is down","trace":"java.io.IOException: the printer is down\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:72)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:61)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:61)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:40)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 3659688618635220372);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 31, 5, NULL, NULL, '2027-01-02 06:33:07.189835+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('booking', 'unreleased', 19, 4, NULL, NULL, '2027-01-02 06:33:04.031177+00', '{"id":"073eb75f-ffe9-4d07-8979-a55333f88604","trace":{},"status":{"phase":"FAILED","detail":"The step \"seat\" has failed: java.io.IOException: the answer is lost","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":"these steps have failed or were cancelled, and the undo that their undoneBy names has not run: the step \"seat\""},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'FAILED', false, NULL, NULL, 3659688618635220372);
INSERT INTO public.talma_state VALUES ('booking', 'paid', 20, 4, NULL, NULL, '2027-01-02 06:33:04.107061+00', '{"id":"2f92217a-a510-4918-b9c0-5af74cb2cafd","trace":{},"status":{"phase":"FAILED","detail":"The step \"ticket\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":"the steps before the pivot were not undone: \"charge\""},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null}}', 'FAILED', false, NULL, NULL, 3659688618635220372);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 22, 1, NULL, NULL, '2027-01-02 06:33:04.679226+00', '0', NULL, NULL, NULL, NULL, 3829790655243222802);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 23, 1, NULL, NULL, '2027-01-02 06:33:04.711053+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 3829790655243222802);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 25, 2, NULL, NULL, '2027-01-02 06:33:04.95557+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 3829790655243222802);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 24, 3, NULL, NULL, '2027-01-02 06:33:04.965538+00', '2', NULL, NULL, NULL, NULL, 3829790655243222802);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 26, 12, '2025-12-31 23:00:07.933625+00', NULL, '2027-01-02 06:33:05.228389+00', '{"id":"44ccb78a-b25a-42ae-98be-ce6a35c17bca","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:07.933625097Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"4044c930-b31b-3729-9e2b-39eb624f82e7","until":"2025-12-31T23:00:07.933625097Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.Undos.lambda$addUntied$0(Undos.java:71)\n\tat dev.talma.workflow.internal.run.Undos.lambda$attempts$0(Undos.java:181)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Undos.lambda$perform$0(Undos.java:174)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:232)\n\tat dev.talma.workflow.internal.run.Undos.perform(Undos.java:174)\n\tat dev.talma.workflow.internal.run.Undos.rollBack(Undos.java:164)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:64)\n\tat dev.talma.workflow.internal.frozen.RollbackQuestions.forEach(RollbackQuestions.java:87)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:88)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:88)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 3829790655243222802);
INSERT INTO public.talma_state VALUES ('inspection', 'job', 32, 2, '2026-01-01 00:30:00+00', '2026-01-01 00:10:00+00', '2027-01-02 06:33:09.592274+00', NULL, NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 27, 3, '2025-12-31 23:00:13+00', NULL, '2027-01-02 06:33:05.264744+00', '{"id":"5412db58-174e-415c-8490-6a2a62f287e8","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 3829790655243222802);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 33, 1, NULL, NULL, '2027-01-02 06:33:07.086389+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 34, 1, '2026-01-01 01:30:00+00', NULL, '2027-01-02 06:33:07.126467+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 35, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 36, 2, NULL, NULL, '2027-01-02 06:33:07.208529+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 28, 5, NULL, NULL, '2027-01-02 06:33:09.188486+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"e382e790-44df-3d05-bfdd-d07c66e3f83d","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'ended', 37, 4, NULL, NULL, '2027-01-02 06:33:07.342843+00', '{"id":"a52fafd6-c5fa-4835-998c-a0311d806946","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null}', 'DONE', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 29, 3, NULL, NULL, '2027-01-02 06:33:09.353469+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"3c8a8b2c-5e67-4745-b87f-00154dde18de","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 38, 2, '2026-01-02 00:00:00+00', NULL, '2027-01-02 06:33:07.39458+00', '{"id":"b357b636-e645-42d2-a829-eac0dfb8b0bd","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"dfee214b-cd40-38da-a183-5b9a8c17708f","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 39, 3, NULL, NULL, '2027-01-02 06:33:07.454462+00', '{"id":"1fa52749-ba70-47a4-863b-f1759b888f22","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"18a0d221-e44e-3e67-bb14-0dd3724aedfd","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 53, 3, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:08.025709+00', '{"id":"ff50377f-b448-4dc5-9628-5ca7ed244b69","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 40, 4, '2026-01-01 01:00:00+00', NULL, '2027-01-02 06:33:07.530529+00', '{"id":"db98ac06-36b3-459f-b830-25736f0b8ba7","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"8a1a63cf-cea4-3e8a-b2cd-192def5a7d1e","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:222)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:79)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:124)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'paying', 170, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:08.054042+00', '{"id":"f0bcd93f-c3b6-4937-a6bb-75d6ba8fdbd3","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'parent', 44, 4, NULL, NULL, '2027-01-02 06:33:07.881076+00', '{"id":"6b134ace-642b-4c30-af24-2a6300387a2c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"c0286a21-01fd-3d52-8d5e-e2f1068be5d9","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'booked', 41, 5, NULL, NULL, '2027-01-02 06:33:07.622412+00', '{"id":"b47e6d1e-f0e3-4aca-8815-91147e8604b1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a0ad5de2-f0a6-3561-a9e5-93ebe148f1f2","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 43, 1, NULL, NULL, '2027-01-02 06:33:07.671137+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'paid', 42, 5, NULL, NULL, '2027-01-02 06:33:07.715602+00', '{"id":"3abac6fc-59af-4b68-99bb-52e8b9b9b3f1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"c9922575-67d7-3fc2-b613-1ed7a9d10208","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 45, 4, NULL, NULL, '2027-01-02 06:33:07.781717+00', '{"id":"a6367e0e-773b-4e4c-8f2a-8ecf876a5cb4","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"32c72350-1797-38db-815d-1b61e703181f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"6b134ace-642b-4c30-af24-2a6300387a2c job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"c0286a21-01fd-3d52-8d5e-e2f1068be5d9"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"6b134ace-642b-4c30-af24-2a6300387a2c":"job:parent"},"told":[]},"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 46, 5, NULL, NULL, '2027-01-02 06:33:07.949618+00', '{"id":"b5e37921-b1f3-4b1c-a6c8-c0186753490e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"787319ce-60d8-3f5c-98a6-ca11da9221ad","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 47, 5, NULL, NULL, '2027-01-02 06:33:07.861677+00', '{"id":"165e581a-adf6-454c-9102-06db4f83664a","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null}', 'DONE', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('client', 'grace', 48, 2, NULL, NULL, '2027-01-02 06:33:08.010422+00', '{"all":[]}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 55, 2, NULL, NULL, '2027-01-02 06:33:08.07048+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 57, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:08.136811+00', '{"id":"23f20cf1-9e6f-4749-8cc1-fa966c668486","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 71, 4, NULL, NULL, '2027-01-02 06:33:08.376473+00', '{"id":"144292de-8d76-4101-bc87-b6395fd3bc2e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a1f16333-190f-35f6-b6f6-863f8fede62a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"9a7c5f38-fc18-4644-add1-999ae40efaa0 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"9a7c5f38-fc18-4644-add1-999ae40efaa0":"order:family"},"holders":{"9a7c5f38-fc18-4644-add1-999ae40efaa0":"order:family"},"told":[]},"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'family', 69, 5, NULL, NULL, '2027-01-02 06:33:08.486762+00', '{"id":"9a7c5f38-fc18-4644-add1-999ae40efaa0","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"e1bce34a-aefa-301e-a951-f56c3b41c6f5","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"e1bce34a-aefa-301e-a951-f56c3b41c6f5","since":"2026-01-01T00:00:00Z","entries":3,"endsAtFailure":true,"onlyEnd":"9a7c5f38-fc18-4644-add1-999ae40efaa0 order:family/child"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'origin', 77, 5, NULL, NULL, '2027-01-02 06:33:08.735555+00', '{"id":"eeb69165-37e9-48c9-8a65-b0f08e339834","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'ABANDONED', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 49, 2, NULL, NULL, '2027-01-02 06:33:07.913956+00', '{"id":"0e426e72-698c-4ca4-816a-6fe7e6ea6f99","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"aab973e5-c3f7-305c-9dbc-5d7da5f36f8b","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'changed', 50, 3, NULL, NULL, '2027-01-02 06:33:07.945103+00', '{"id":"69da94be-3780-4620-950e-b11487b1b4a5","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6b488470-d9e8-34e5-981e-bf2877d7d17f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 51, 2, NULL, NULL, '2027-01-02 06:33:07.970457+00', '{"id":"e1b807a2-4993-490e-9844-273fa7d74e5a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"ef0c8925-ecca-3d0f-bf10-a38290c89c69","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 52, 2, '2026-01-01 00:01:00+00', NULL, '2027-01-02 06:33:07.995803+00', '{"id":"d3fc6ff0-12c9-497e-9dda-6f5b0203e4d6","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:24)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 60, 1, '2026-01-02 00:00:00+00', NULL, '2027-01-02 06:33:08.154601+00', '{"id":"fa7084b6-6f92-4955-958a-b4159cddf743","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 62, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:08.242579+00', '{"id":"9c69b76c-5881-4574-901b-9fe4baa62fa6","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"0b0af163-6524-3e3c-9c8e-c2fe7339dee1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"0b0af163-6524-3e3c-9c8e-c2fe7339dee1","since":"2026-01-01T00:00:00Z","entries":7,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"0fcde48c-506c-395b-925a-1c6be4e706dd":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"0fcde48c-506c-395b-925a-1c6be4e706dd","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:110)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$1(Flow.java:349)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$0(Flow.java:345)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:42)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:32)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:170)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:127)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:118)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null,"wholeFailure":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":"Dg==","starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 73, 3, NULL, NULL, '2027-01-02 06:33:08.410789+00', '{"id":"5d9c71c8-e9f0-4623-8425-568421a367b0","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"6cced98d-9305-3b49-a98c-880277a5d544","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'importing', 105, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:09.007871+00', '{"id":"b199a2b2-01e2-4b36-8e61-9a359341c610","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"ffe5e3d7-515d-308f-8eb1-140cd1fe623b":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'offered', 66, 3, '2026-01-04 00:00:00+00', NULL, '2027-01-02 06:33:08.313308+00', '{"id":"6a47b501-a8ce-4a92-b9a9-65c867c92e9c","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"739bdad8-e878-3bb9-b9ac-43cb11978a8d","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"739bdad8-e878-3bb9-b9ac-43cb11978a8d","since":"2026-01-01T00:00:00Z","entries":3,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'holder', 108, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:09.026223+00', '{"id":"c914a776-59a2-48c1-ae2b-f8073e541c30","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null}', 'RUNNING', true, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 98, 3, NULL, NULL, '2027-01-02 06:33:08.871051+00', '{"id":"2acf3838-f3cd-4bdb-aee3-57b9bbf7cc04","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"48dabeec-8ce7-35b3-b6e2-86759c15c596","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 110, 2, NULL, NULL, '2027-01-02 06:33:09.089165+00', '{"id":"ab6a1793-88da-4333-aa99-6673750828f7","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"08a99a21-1049-30c8-90ca-45bf90b98c44","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 116, 2, NULL, NULL, '2027-01-02 06:33:09.198548+00', '{"id":"7664e1a5-6a83-4919-bb8e-e95833749911","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"d822ad52-0b35-33b2-b79c-7e7c89880d29","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 119, 5, NULL, NULL, '2027-01-02 06:33:09.316479+00', '{"id":"3c8a8b2c-5e67-4745-b87f-00154dde18de","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"e85721af-bb5b-39e7-82cb-1b65a6ec32c1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"3c8a8b2c-5e67-4745-b87f-00154dde18de","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 124, 2, NULL, NULL, '2027-01-02 06:33:09.360065+00', '{"id":"a3e77edc-274e-4bad-a97e-8383aba686fe","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"a3e77edc-274e-4bad-a97e-8383aba686fe","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'declined', 80, 4, NULL, NULL, '2027-01-02 06:33:08.528458+00', '{"id":"c369e27a-9e10-434b-8f4a-bb7161a93f64","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null}', 'FAILED', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('rental', 'tandem', 133, 3, '2026-01-01 01:00:00+00', NULL, '2027-01-02 06:33:09.526406+00', '{"id":"d85ae194-920b-4a64-ac2e-f7a095834dad","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"front and rear\"","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"front and rear","isJoin":true},"key":"fccef1ac-0827-370e-8c3a-429aca6cec08","until":"2026-01-01T01:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"fccef1ac-0827-370e-8c3a-429aca6cec08","since":"2026-01-01T00:00:00Z","entries":5,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('station', 'city', 141, 1, NULL, NULL, '2027-01-02 06:33:09.653399+00', '3', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('station', 'north', 138, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:09.662032+00', '0', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('rental', 'unused', 149, 2, NULL, NULL, '2027-01-02 06:33:09.543633+00', '{"id":"1addbba3-4d36-4842-878f-e7a072169a3f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"a1307fd0-2053-32b1-b1c7-8caba8375af6","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 164, 1, NULL, NULL, '2027-01-02 06:33:09.724848+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 145, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:09.843055+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 102, 3, NULL, NULL, '2027-01-02 06:33:08.933547+00', '{"id":"7ffcdb85-9ffb-46e0-8af2-a56bc1511cc2","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"1c1663a6-286e-3798-b654-2e73c808205d","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:126)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:101)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'STUCK', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'restarted', 84, 7, NULL, NULL, '2027-01-02 06:33:08.825497+00', '{"id":"ee67cd8a-1080-481c-84b1-1a3e27cb1d7d","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"f8bd2088-7bd3-3f22-b056-cf9bd8080ff6","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{"af198a37-3bff-3640-bbc2-19592632368c":"e02c5184-8fbe-3f3a-a4e4-b9266d940b57","7d9eb4bc-1533-3314-8fff-afe2f9853bf2":"64f72ad9-05ac-3ca7-9d91-8fc1ff48fdab","c4d29da2-e711-30f0-90a8-097f54c7181b":"049bb071-b8ec-3fa6-843f-161de53c20e4"},"past":{"name":"restarted","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{},"refusals":{},"children":[],"replies":{},"inputs":{}},"origin":null,"fork":null,"restart":"435155e2-0325-4153-a811-01d6986be6f5","undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'fork', 89, 5, NULL, NULL, '2027-01-02 06:33:08.758501+00', '{"id":"eeb69165-37e9-48c9-8a65-b0f08e339834","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"8e4e659c-e9c0-3e51-8819-9dabdcd0e2f5","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{"784197f0-b321-382c-a8dd-7b617da71c2c":"the step \"ship\"","34fb820d-7c70-3e8d-9671-eff59878c450":"the step \"charge\""},"succeeded":["34fb820d-7c70-3e8d-9671-eff59878c450"],"undos":{"34fb820d-7c70-3e8d-9671-eff59878c450":{"before":0,"result":{"type":"java.lang.String","json":"\"charge by old\""},"untimed":0}},"firstUses":{"784197f0-b321-382c-a8dd-7b617da71c2c":"2026-01-01T00:00:00Z","34fb820d-7c70-3e8d-9671-eff59878c450":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{}},"origin":"origin","fork":null,"restart":null,"undone":{},"successor":null},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 114, 2, NULL, NULL, '2027-01-02 06:33:09.155751+00', '{"id":"fd67b202-e455-4dac-8461-27d2d9876113","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"682a623e-ac83-3d57-949c-2603449efb6d","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null},"ended":null,"tied":null,"starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('station', 'office', 140, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 156, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-02 06:33:09.770027+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('rental', 'docked', 148, 3, NULL, NULL, '2027-01-02 06:33:09.444037+00', '{"id":"5e49de64-2eb1-4367-b35f-9d1a01bd6092","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"9be38781-6b45-366e-912a-e788d9ed235f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('rental', 'offline', 129, 3, '2026-01-01 00:00:01.154978+00', NULL, '2027-01-02 06:33:09.46289+00', '{"id":"43fedb6e-9cb5-4e9e-802f-e43c4ea5b723","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"card\", after java.io.IOException: the bank is down","until":"2026-01-01T00:00:01.154978839Z"},"pending":{"call":{"kind":"STEP","name":"card","isJoin":false},"key":"b605a2af-7fcc-36a2-994c-d1d2a1a1f418","until":"2026-01-01T00:00:01.154978839Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:110)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.Flow.lambda$run$0(Flow.java:192)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:374)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:599)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:374)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$3(Attempts.java:296)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:294)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:242)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:140)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:247)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:253)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:246)\n\tat dev.talma.workflow.internal.run.Flow.run(Flow.java:196)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Wrapping.around(Wrapping.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:50)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:74)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:31)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 152, 1, NULL, NULL, '2027-01-02 06:33:09.744772+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('rental', 'overdrawn', 131, 3, NULL, NULL, '2027-01-02 06:33:09.522533+00', '{"id":"66edce50-a568-4802-84ea-b7ce01b304b0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"bbb1265e-6748-38a6-a96c-183cecdb17c8","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null}', 'WAITING', false, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 154, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-02 06:33:09.759912+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 157, 1, '2026-01-01 01:00:00+00', NULL, '2027-01-02 06:33:09.779356+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 160, 1, '2026-01-01 02:00:00+00', NULL, '2027-01-02 06:33:09.806028+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 165, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-02 06:33:09.862438+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 166, 1, NULL, NULL, '2027-01-02 06:33:09.868594+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 2686495764633767380);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'halted', 'wake', '2026-01-01 00:00:55+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'queued', 'wake', '2026-01-01 00:00:57+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'hanging', 'wake', '2026-01-01 00:00:01.190592+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'late', 'wake', '2026-01-01 00:10:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'offline', 'wake', '2026-01-01 00:00:54.881+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:07.933625+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('inspection', 'job', 'inspection', '2026-01-01 00:30:00+00', NULL, '{"on schedule":"cron Z 30 * * * *","message":"DONE"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('limited-job', 'queued', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('rental', 'offline', 'wake', '2026-01-01 00:00:01.154978+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('rental', 'tandem', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 178, true);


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



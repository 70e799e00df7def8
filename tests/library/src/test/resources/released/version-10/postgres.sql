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

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1799446887901061-5071570f-c943-4147-83f1-af2a5bc117c0', '8b9a1fd5-57eb-43d1-9c57-3ed910c9c048', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');
INSERT INTO public.talma_action VALUES ('inspection', 'job', '1799446892304629-4315d44a-a31d-4dae-b1cf-28eedfc2841c', '', '2026-01-01 00:00:00+00', 'ada', 'pause-job', 'pause the job inspection', '', 'active', '', 'DONE', '', 'inspection', 'job', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.002819+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.000812+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.003097+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.001909+00', NULL);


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
INSERT INTO public.talma_ended VALUES ('shipment', 'charged', 'ABANDONED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('shipment', 'only parcel', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('shipment', 'first run', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('shipment', 'second run', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('shipment', 'unread', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('job', 'ended', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('job', 'late-parent/child', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'declined', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'origin', 'ABANDONED', '2026-01-01 00:00:00+00');


--
-- Data for Name: talma_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_entry VALUES ('restock', 'begun', 1, 'INPUT dev.talma.upgrade.Shelves$Need input', '{"article":"salt","count":4}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('restock', 'begun', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 1, 'INPUT java.lang.String input', '"Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'open', 1, 'INPUT java.lang.String input', '"Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 3, 'START - hotel:open', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'open', 3, 'STEP java.lang.String book', '"room in Oslo"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'ENDED java.lang.String d6891235-b950-4ef1-8293-66c9e103d6b0 hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 5, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 3, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'ENDED java.lang.String 8b9a1fd5-57eb-43d1-9c57-3ed910c9c048 hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 5, 'JOIN - hotel:called-off', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 6, 'RECEIVE !cancelled Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 7, 'THROW !failed CANCELLED', '{"exception":"dev.talma.workflow.WorkflowCancelledException","message":"Cancelled at the wait for the message \"Go\"","trace":"dev.talma.workflow.WorkflowCancelledException: Cancelled at the wait for the message \"Go\"\n\tat dev.talma.workflow.PackageAccess.cancelled(PackageAccess.java:40)\n\tat java.base/java.util.Optional.map(Optional.java:260)\n\tat dev.talma.workflow.internal.run.CancellationScope.cancellation(CancellationScope.java:97)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:84)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:60)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO hotel:called-off');
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 8, 'UNDO - hotel:called-off', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 3, 'STEP !failed card', '{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$0(Invoices.java:67)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:65)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)","isFinal":false}', '1767225595000 0 1', 'STEP wallet');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 4, 'STEP - wallet', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 5, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 4, 'STEP !failed book', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such account","trace":"dev.talma.workflow.WorkflowFailedException: no such account\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:95)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:276)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)","isFinal":true}', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"book\" has failed: no such account","trace":"dev.talma.workflow.StepFailedException: The step \"book\" has failed: no such account\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:270)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:255)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:276)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225595000 0 0', 'UNDO card');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 6, 'UNDO - card', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'halted', 1, 'INPUT java.lang.String input', '"May"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'halted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'slow', 1, 'INPUT java.lang.String input', '"June"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'slow', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'queued', 1, 'INPUT java.lang.String input', '"July"', '1767225596000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'queued', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225596000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 1, 'INPUT java.lang.String input', '"ada"', '1767225598000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225598000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 3, 'STEP - charge', 'null', '1767225598000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 4, 'STEP - seat', 'null', '1767225598000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"sold out","trace":"dev.talma.workflow.WorkflowFailedException: sold out\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:59)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225598000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 3, 'STEP !failed charge', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$0(Bookings.java:51)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"charge\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"charge\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:270)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:255)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 4, 'STEP !failed seat', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$2(Bookings.java:57)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"seat\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"seat\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:270)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:255)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 6, 'STEP !refused ticket', '{"exception":"dev.talma.workflow.StepRejectedException","message":"no such address","trace":"dev.talma.workflow.StepRejectedException: no such address\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:78)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no ticket","trace":"dev.talma.workflow.WorkflowFailedException: no ticket\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:65)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 1, 'INPUT java.lang.String input', '"legacy"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'of ada', 1, 'INPUT java.lang.String input', '"wait"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'of ada', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'of bob', 1, 'INPUT java.lang.String input', '"wait"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'of bob', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'charged', 1, 'INPUT java.lang.String input', '"charged"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'charged', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'charged', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP address');
INSERT INTO public.talma_entry VALUES ('shipment', 'charged', 4, 'STEP - address', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'charged fork', 1, 'INPUT java.lang.String input', '"charged"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'charged fork', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'charged fork', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP address');
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 3, 'ENDED !pivot shipment:only parcel', 'null', '1767225600000 0 1', 'START shipment:only parcel');
INSERT INTO public.talma_entry VALUES ('shipment', 'only parcel', 1, 'INPUT java.lang.String input', '"parcel"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'only parcel', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 4, 'START - shipment:only parcel', 'false', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 5, 'ENDED java.lang.String fa7c491d-036a-44e5-88b7-6893c3a6bb73 shipment:only parcel', '"shipped"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 6, 'JOIN - shipment:only parcel', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 1, 'INPUT java.lang.String input', '"wait"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 1, 'INPUT java.lang.String input', '"exchange"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 1, 'INPUT java.lang.String input', '"unread"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 3, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid payment', '{"cents":80}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 3, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 3, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid 3b2d3c28-8b9d-32d1-82fd-1ebc4384f198', '{"cents":1}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 4, 'STEP - address', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 5, 'MESSAGE dev.talma.upgrade.Shipments$Go Go go', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 6, 'RECEIVE - Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 2, 'MESSAGE dev.talma.upgrade.Shipments$Go Go 1', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 3, 'RECEIVE - Go', 'null', '1767225600000 0 0', 'STEP charge');
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 4, 'STEP !failed charge', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"a duplicate","trace":"dev.talma.workflow.WorkflowFailedException: a duplicate\n\tat dev.talma.upgrade.Shipments.lambda$chargeAndCatch$0(Shipments.java:166)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Shipments.chargeAndCatch(Shipments.java:163)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:112)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 11, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222002800 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222002800 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222002800 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222002800 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ended', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ended', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 4, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"SLEEP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL_AND_NOTE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 4, 'MESSAGE dev.talma.upgrade.Jobs$Note Note note 1', '{"text":"an early note"}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 4, 'ADD_UNDO - flight', 'null', '1767225600000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 5, 'STEP - flight', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 6, 'ADD_UNDO - hotel', 'null', '1767225600000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 7, 'STEP - hotel', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'booked', 8, 'ADD_UNDO - car', 'null', '1767225600000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 9, 'STEP - car', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'ASK Deposit pay', '5', '1767225600000 0 1', 'STEP tip');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:135)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:189)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:212)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 6, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 4, 'START - job:parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:late-parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 4, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 5, 'ENDED java.util.List<java.lang.String> 472aa5df-cfb1-46a1-893d-217d121a4d83 job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 4, 'CHANGED - check', 'null', '1767225600000 0 0', 'STEP check');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 5, 'STEP dev.talma.upgrade.Jobs$Receipt check', '{"step":"check","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BUG"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 6, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 3, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family', 3, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:270)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:255)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"61f20fb3-9f9d-3c9a-8922-4ac4a9a73907","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"986ed83a-1f4a-32fe-94eb-f1e56773ab2a","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"950291d5-e84e-4a08-9ce3-9f97806547c2","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 3, 'STEP !refused card', '{"exception":"dev.talma.workflow.StepRejectedException","message":"declined","trace":"dev.talma.workflow.StepRejectedException: declined\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:111)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)","isFinal":true}', '1767225600000 0 1', 'STEP voucher');
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 4, 'STEP - voucher', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 5, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 4, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'importing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"beb0a27a-e17e-3161-b5fa-6b85b4debcd3","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 4, 'STEP java.time.Instant front', '"2026-01-01T01:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 5, 'STEP java.time.Instant rear', '"2026-01-01T02:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);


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

INSERT INTO public.talma_failure VALUES ('72a5518f-76b3-3e62-b7c3-832e6a5f266b', 'shipment', 'unread', 'shipment', 'unread', NULL, 1886856821816280410, '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"payment","messageClass":"Paid","message":{"type":"dev.talma.upgrade.Shipments$Paid","json":" {\"cents\":80}"},"sent":null,"isFromActor":true,"isUnread":true,"caller":null}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'The workflow shipment:unread has ended after it had confirmed the message "payment". The function has not read this signal, and a retry can deliver it only to a fork. Pass it to another workflow or handle it by hand, and then discard it. If such signals may be lost, name their class in withExpendableMessages');
INSERT INTO public.talma_failure VALUES ('d6d98a37-2841-3b59-a3a0-6fb0bb09f402', 'parcel', 'p1', 'parcel', 'told', NULL, 1886856823435224670, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:440)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:313)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:220)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:440)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:313)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:220)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('f60dbc41-dfa5-3415-9f1c-e800416fdb12', 'station', 'north', 'station', 'office', NULL, 1886856824564273818, '2026-01-01 00:00:00+00', '{"type":"Report"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the printer is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Rentals.handle(Rentals.java:127)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:440)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:313)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:220)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('894ddf9e-6f9c-385a-858a-ac6f6fedd6bb', 'basket', 'dan', 'basket', 'ivy', NULL, 1886856824610121062, '2026-01-01 00:00:00+00', '{"type":"Estimate"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the mail server is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)
	at dev.talma.upgrade.Shipments.handle(Shipments.java:101)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:440)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:406)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:313)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:220)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');


--
-- Data for Name: talma_inbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2027-01-08 22:21:27.424028+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2027-01-08 22:21:27.439887+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2027-01-08 22:21:27.468016+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2027-01-08 22:21:27.483139+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2027-01-08 22:21:27.498088+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


--
-- Data for Name: talma_index; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_index VALUES ('wishes', 'ada', 'item', 'failed!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!');
INSERT INTO public.talma_index VALUES ('basket', 'ada', '(life)', '8ad7c53f-789a-47dd-9315-b7868aff0ae6');
INSERT INTO public.talma_index VALUES ('parcel', 'p2', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'log', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'p1', 'place', 'van');
INSERT INTO public.talma_index VALUES ('parcel', 'p3', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'counted', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'reminded', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('client', 'grace', '(life)', '4fe19d37-f900-4fd9-8626-039b97dc3346');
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
INSERT INTO public.talma_index VALUES ('basket', 'eve', '(life)', '3b638ffd-a3cd-4e1b-b93c-8b29178eb557');


--
-- Data for Name: talma_indexed; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_indexed VALUES ('wishes', 'ada', 'item', 22, 1);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 50, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 53, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 59, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 61, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 63, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 65, NULL);
INSERT INTO public.talma_indexed VALUES ('rental', 'docked', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'offline', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'overdrawn', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'tandem', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'unused', 'customer', 0, 1767225600000);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 434658061726462);
INSERT INTO public.talma_mark VALUES ('calls', 'wallet', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'guest', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shelf', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'restock', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'trip', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'payout', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'hotel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'invoice', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'export', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'booking', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'seat', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'wishes', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'till', '', 1);
INSERT INTO public.talma_mark VALUES ('cluster', 'till', 'production', 1);
INSERT INTO public.talma_mark VALUES ('index', 'wishes', 'item', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker-tenant', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker-fee', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'basket', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shipment', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', 'ed90346d-8ceb-3405-9b8c-15ae0d2e5abd', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'closed-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'parcel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'projection-log', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 0);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 0);
INSERT INTO public.talma_mark VALUES ('calls', 'rental', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'station', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'desk', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'client', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'inspection', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'rental', 'customer', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/de523d58-685e-459e-9c93-1825665d9ee6', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', '/jobs', 'inspection/paused', 1767225600000000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('station', 'north', 1886856824564250624, 'rental', 'docked', '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"1","messageClass":"Returned","message":{"type":"dev.talma.upgrade.Rentals$Returned","json":" {}"},"sent":"2026-01-01T00:00:00Z","isFromActor":true,"isUnread":false,"caller":null}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886856824564250626, 'rental', 'unused', '2026-01-01 00:00:00+00', '{"type":"Cancel","isFromActor":true}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886856824564273818, 'station', 'office', '2026-01-01 00:00:00+00', '{"type":"Report"}');
INSERT INTO public.talma_message VALUES ('basket', 'eve', 1886856824597993836, 'shipment', 'of eve', '2026-01-01 00:00:00+00', '{"type":"Launch","input":{"type":"java.lang.String","json":"\"wait\""},"starter":{"type":"Starter","actor":{"type":"basket","name":"eve"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"},"life":{"actor":"b1eb650d-4b68-3c87-9c71-99967c73f605","id":"3b638ffd-a3cd-4e1b-b93c-8b29178eb557","erasures":0}}');
INSERT INTO public.talma_message VALUES ('basket', 'dan', 1886856824610121062, 'basket', 'ivy', '2026-01-01 00:00:00+00', '{"type":"Estimate"}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886856824667794556, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886856824671738696, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886856824675085390, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1886856824681424460, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372025293637213);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2027-01-08 22:21:27.423306+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886856819821270650', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886856819821270650, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1886856819833762102', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1886856819833762102, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886856819846119240', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886856819846119240, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886856819886314858', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886856819886314858, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1886856819896682104', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1886856819896682104, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886856819903508758', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886856819903508758, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886856820269029300', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886856820269029300, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886856820269826912', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886856820269826912, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886856820269741720', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886856820269741720, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/receipt 1', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Add', '{"request hash":"fad6e24671254235","classes":"f6e670c9dd21516a","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/refund 1', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Refund', '{"request hash":"0","classes":"6e789e6aa1b965f4","caller":""}', 'java.lang.IllegalStateException: no change; caused by java.io.IOException: jammed');
INSERT INTO public.talma_reply VALUES ('shipment', 'of ada', 'basket:ada/1886856821339143444', '2026-01-01 00:00:00+00', NULL, 'basket', 'ada', 1886856821339143444, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'of bob', 'basket:bob/1886856821373427034', '2026-01-01 00:00:00+00', NULL, 'basket', 'bob', 1886856821373427034, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886856821552658422', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886856821552658422, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886856821552676982', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886856821552676982, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886856821552676986', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886856821552676986, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886856821552676984', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886856821552676984, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886856821591015128', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886856821591015128, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'first run', 'shipment:only parcel/1886856821599717382', '2026-01-01 00:00:00+00', NULL, 'shipment', 'only parcel', 1886856821599717382, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886856821634848114', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886856821634848114, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886856821678877996', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886856821678877996, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886856821679547908', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886856821679547908, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886856821679755532', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886856821679755532, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886856821728407098', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886856821728407098, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886856821728407100', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886856821728407100, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886856821729111400', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886856821729111400, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'south', 'ask/3b2d3c28-8b9d-32d1-82fd-1ebc4384f198', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"f6e670c9dd21516a","caller":"19666de5-0343-31ac-ba5b-73f1272cb957"}', NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886856822597916456', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886856822597916456, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886856822598053092', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886856822598053092, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/e282f542-73a6-3e32-87ff-16ad76807ea3', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"a50390a6-b8d8-3126-a611-6e05c66de011"}', NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886856823674465954', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886856823674465954, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886856823675070798', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886856823675070798, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886856823703654374', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886856823703654374, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1886856823713615160', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1886856823713615160, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886856823716330306', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886856823716330306, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1886856823732117578', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1886856823732117578, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/a5862700-de06-331f-9b9d-d4a6c47bdd2d', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"b617f5e4-3e01-3f64-be7a-23abd24e3d7a"}', NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1886856823941083072', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1886856823941083072, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886856824023602720', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886856824023602720, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886856824024055540', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886856824024055540, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886856824024167526', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886856824024167526, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886856824024190296', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886856824024190296, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('station', 'city', 'ask/b022b8e4-a822-35a0-a846-4393b4dba4a7', '2026-01-01 00:00:00+00', '3', NULL, NULL, NULL, 'Add', '{"request hash":"bccdfd9c96a18897","classes":"1e6ace02221c9b80","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'east', 'ask/0fa65a00-8d52-30ea-bae4-7d00202ed39f', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Quote', '{"request hash":"5e41ab087439611e","classes":"381fddd5c9868356","caller":"","effects":"none"}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', '{"request hash":"11034cb940060647","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', '{"request hash":"e0eee860bf0224de","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1886856824681424460', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1886856824681424460, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2027-01-08 22:21:27.158221+00', '{
  "state" : "Stock",
  "messages" : "String",
  "types" : {
    "Stock" : {
      "fields" : {
        "deliveries" : {
          "list" : "int",
          "duplicates" : true
        }
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('wallet', 1, '2027-01-08 22:21:27.184384+00', '{
  "state" : "State",
  "messages" : "Wallet",
  "types" : {
    "State" : {
      "fields" : {
        "entries" : {
          "list" : "String",
          "duplicates" : true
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('guest', 1, '2027-01-08 22:21:27.193915+00', '{
  "state" : "State",
  "messages" : "Wallet",
  "types" : {
    "State" : {
      "fields" : {
        "entries" : {
          "list" : "String",
          "duplicates" : true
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('restock', 1, '2027-01-08 22:21:27.207713+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2027-01-08 22:21:27.219386+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2027-01-08 22:21:27.227937+00', '{
  "state" : "Need",
  "messages" : "String",
  "types" : {
    "Need" : {
      "fields" : {
        "article" : "String",
        "count" : "long"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2027-01-08 22:21:27.269088+00', '{
  "state" : "Approval",
  "messages" : "String",
  "types" : {
    "Approval" : {
      "fields" : {
        "by" : "String"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2027-01-08 22:21:27.274019+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip', 1, '2027-01-08 22:21:27.681151+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('payout', 1, '2027-01-08 22:21:27.707222+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2027-01-08 22:21:27.718055+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2027-01-08 22:21:27.723593+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2027-01-08 22:21:27.777098+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2027-01-08 22:21:27.91673+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2027-01-08 22:21:27.935813+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice java.lang.String', 1, '2027-01-08 22:21:28.056529+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice', 1, '2027-01-08 22:21:28.08302+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('export', 1, '2027-01-08 22:21:28.098093+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('invoice dev.talma.workflow.Failure', 1, '2027-01-08 22:21:28.162836+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('export java.lang.String', 1, '2027-01-08 22:21:28.251187+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking', 1, '2027-01-08 22:21:28.480073+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('booking java.lang.String', 1, '2027-01-08 22:21:28.497183+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking dev.talma.workflow.Failure', 1, '2027-01-08 22:21:28.537888+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('seat', 1, '2027-01-08 22:21:28.691854+00', '{
  "state" : "StateAndData",
  "messages" : "Seat",
  "types" : {
    "StateAndData" : {
      "fields" : {
        "state" : "String",
        "data" : "int"
      }
    },
    "Seat" : {
      "constants" : [ "HOLD", "PAY" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('wishes', 1, '2027-01-08 22:21:28.70503+00', '{
  "state" : "Wishes",
  "messages" : "Show",
  "types" : {
    "Wishes" : {
      "fields" : {
        "items" : {
          "list" : "String",
          "duplicates" : true
        }
      }
    },
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('till', 1, '2027-01-08 22:21:28.727553+00', '{
  "state" : "int",
  "messages" : "Till",
  "types" : {
    "Till" : {
      "parts" : [ "Add", "Quote", "Refund" ]
    },
    "Add" : {
      "fields" : {
        "cents" : "int"
      },
      "reply" : "int"
    },
    "Quote" : {
      "fields" : {
        "rate" : "int"
      },
      "reply" : "int"
    },
    "Refund" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('locker-tenant', 1, '2027-01-08 22:21:28.94034+00', '{
  "state" : "Tenant",
  "messages" : "Show",
  "types" : {
    "Tenant" : {
      "fields" : {
        "name" : "String"
      }
    },
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('locker', 1, '2027-01-08 22:21:28.949815+00', '{
  "state" : "StateAndData",
  "messages" : "Rent",
  "types" : {
    "StateAndData" : {
      "fields" : {
        "state" : "String",
        "data" : "int"
      }
    },
    "Rent" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('locker-fee', 1, '2027-01-08 22:21:28.953847+00', '{
  "state" : {
    "converted" : [ "Fee (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Fee stores cents" : true
}');
INSERT INTO public.talma_schema VALUES ('locker-tenant', 2, '2027-01-08 22:21:29.053191+00', '{
  "state" : "Tenant",
  "messages" : "Show",
  "types" : {
    "Tenant" : {
      "fields" : {
        "name" : "String",
        "visits" : "int"
      }
    },
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment java.lang.String', 1, '2027-01-08 22:21:29.177823+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('basket', 1, '2027-01-08 22:21:29.184+00', '{
  "state" : "int",
  "messages" : "Basket",
  "types" : {
    "Basket" : {
      "parts" : [ "Order", "Clear", "Browse", "Estimate", "Shipped" ]
    },
    "Order" : {
      "fields" : {
        "shipment" : "String"
      },
      "reply" : "Done"
    },
    "Clear" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Browse" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Estimate" : {
      "fields" : { }
    },
    "Shipped" : {
      "fields" : {
        "outcome" : "Outcome"
      }
    },
    "Done" : {
      "constants" : [ "DONE" ]
    },
    "Outcome" : {
      "fields" : {
        "name" : "String",
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "String"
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment', 1, '2027-01-08 22:21:29.191975+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Outcome<java.lang.String>', 1, '2027-01-08 22:21:29.241147+00', '{
  "state" : "Outcome",
  "messages" : "String",
  "types" : {
    "Outcome" : {
      "fields" : {
        "name" : "String",
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "String"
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Failure', 1, '2027-01-08 22:21:29.547305+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Paid', 1, '2027-01-08 22:21:29.674106+00', '{
  "state" : "Paid",
  "messages" : "String",
  "types" : {
    "Paid" : {
      "fields" : {
        "cents" : "int"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Go', 1, '2027-01-08 22:21:29.692707+00', '{
  "state" : "Go",
  "messages" : "String",
  "types" : {
    "Go" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2027-01-08 22:21:30.094037+00', '{
  "state" : "Moved",
  "messages" : "String",
  "types" : {
    "Moved" : {
      "fields" : {
        "place" : "String"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2027-01-08 22:21:30.173236+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2027-01-08 22:21:30.208719+00', '{
  "state" : "State",
  "messages" : "Parcel",
  "types" : {
    "State" : {
      "fields" : {
        "place" : "String",
        "notes" : {
          "list" : "String",
          "duplicates" : true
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2027-01-08 22:21:30.262334+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2027-01-08 22:21:30.476308+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-08 22:21:30.483228+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2027-01-08 22:21:30.544552+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-08 22:21:30.512293+00', '{
  "state" : "Receipt",
  "messages" : "String",
  "types" : {
    "Receipt" : {
      "fields" : {
        "step" : "String",
        "by" : "String"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('bank', 1, '2027-01-08 22:21:31.052787+00', '{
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
          "list" : "Holder",
          "duplicates" : true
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
          "list" : "Part",
          "duplicates" : true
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
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental', 1, '2027-01-08 22:21:31.084054+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2027-01-08 22:21:31.091229+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('station', 1, '2027-01-08 22:21:31.099706+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('client', 1, '2027-01-08 22:21:31.108929+00', '{
  "state" : "Outcomes",
  "messages" : "Client",
  "types" : {
    "Outcomes" : {
      "fields" : {
        "all" : {
          "list" : "String",
          "duplicates" : true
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('desk', 1, '2027-01-08 22:21:31.119122+00', '{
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
          "list" : "Holder",
          "duplicates" : true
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
          "list" : "Part",
          "duplicates" : true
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
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job', 1, '2027-01-08 22:21:31.135013+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2027-01-08 22:21:31.147692+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order', 1, '2027-01-08 22:21:31.157251+00', '{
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
        },
        "callers" : {
          "optional" : "SignalCallers"
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "ForkAs", "Rerun", "StartOver", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "StepRuns", "NeedsPermit", "StoreValue", "Fetched", "Look", "RunEnded", "FreeThread" ]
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
        },
        "legacyCalls" : {
          "optional" : "long"
        },
        "parkedSignals" : {
          "list" : "int"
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
        },
        "lives" : {
          "map" : [ "String", "Life" ]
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
    "SignalCallers" : {
      "fields" : {
        "first" : "int",
        "retried" : {
          "list" : "Signal"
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
        "isFromActor" : "boolean",
        "isUnread" : "boolean",
        "caller" : {
          "optional" : "String"
        }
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
        },
        "life" : {
          "optional" : "Life"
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
        },
        "earlierOrigins" : {
          "list" : "String"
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
    "Life" : {
      "fields" : {
        "actor" : "String",
        "id" : "String",
        "erasures" : "long"
      }
    },
    "Signal" : {
      "fields" : {
        "place" : "int",
        "caller" : "String"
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
        },
        "tied" : {
          "optional" : {
            "list" : "int"
          }
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
    },
    "Reason" : {
      "constants" : [ "NOT_STARTED", "TOO_LATE", "JOURNAL_FULL" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('inspection', 1, '2027-01-08 22:21:31.182597+00', '{
  "state" : "Done",
  "messages" : "Done",
  "types" : {
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-08 22:21:31.193684+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-08 22:21:31.198616+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2027-01-08 22:21:31.28166+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-08 22:21:31.286699+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-08 22:21:31.30073+00', '{
  "state" : "Receipt",
  "messages" : "String",
  "types" : {
    "Receipt" : {
      "fields" : {
        "step" : "String",
        "by" : "String"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2027-01-08 22:21:31.361394+00', '{
  "state" : "Note",
  "messages" : "String",
  "types" : {
    "Note" : {
      "fields" : {
        "text" : "String"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2027-01-08 22:21:31.435553+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2027-01-08 22:21:31.444043+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-08 22:21:31.616934+00', '{
  "state" : "Receipt",
  "messages" : "String",
  "types" : {
    "Receipt" : {
      "fields" : {
        "step" : "String",
        "by" : "String"
      }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2027-01-08 22:21:31.527149+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2027-01-08 22:21:31.601842+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-08 22:21:31.605364+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2027-01-08 22:21:31.63954+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2027-01-08 22:21:31.655771+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2027-01-08 22:21:31.693219+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.upgrade.Rentals$Returned', 1, '2027-01-08 22:21:32.32105+00', '{
  "state" : "Returned",
  "messages" : "String",
  "types" : {
    "Returned" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2027-01-08 22:21:31.644878+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2027-01-08 22:21:31.870067+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2027-01-08 22:21:31.943175+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2027-01-08 22:21:31.945859+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental java.time.Instant', 1, '2027-01-08 22:21:32.286413+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2027-01-08 22:21:31.779871+00', '{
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
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2027-01-08 22:21:32.003651+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental java.lang.String', 1, '2027-01-08 22:21:32.027526+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.workflow.Failure', 1, '2027-01-08 22:21:32.274958+00', '{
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
  },
  "older data keep their values" : true
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2027-01-08 22:21:27.359752+00', '6', NULL, NULL, true, 1, 1971873498132709070);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:27.381947+00', '{"id":"3022353d-1daa-469c-b26d-16c14a7c9c1b","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1971873498132709070);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 5, NULL, NULL, '2027-01-08 22:21:27.83073+00', '{"id":"a7c5c442-cdae-49e1-9def-3acf7d44a6c7","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"d6891235-b950-4ef1-8293-66c9e103d6b0":"trip:open"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2764318060271005163);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 7, NULL, NULL, '2027-01-08 22:21:27.839328+00', '{"id":"d6891235-b950-4ef1-8293-66c9e103d6b0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"775fe3ca-bb7b-3fe6-8048-c92c2282d36e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2764318060271005163);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2027-01-08 22:21:27.88723+00', '{"id":"311d8305-9ad4-4691-819d-9ee0e727340f","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"8b9a1fd5-57eb-43d1-9c57-3ed910c9c048":"trip:called-off"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2764318060271005163);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2027-01-08 22:21:27.95327+00', '{"id":"697cdc8e-eaae-45a7-9547-63329db93fbc","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"4b7b0656-d646-37d1-94e0-7d103935e588","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:80)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2764318060271005163);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 9, NULL, NULL, '2027-01-08 22:21:27.927472+00', '{"id":"8b9a1fd5-57eb-43d1-9c57-3ed910c9c048","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'CANCELLED', false, NULL, NULL, 2764318060271005163);
INSERT INTO public.talma_state VALUES ('invoice', 'open', 8, 4, NULL, NULL, '2027-01-08 22:21:28.149896+00', '{"id":"a7812e9b-9bf6-4125-afb5-c419470a3bc2","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"95f022ef-c46a-3a46-86ee-97b7dc450f17","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('till', 'south', 45, 1, NULL, NULL, '2027-01-08 22:21:29.66677+00', '1', NULL, NULL, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('invoice', 'fallback', 9, 4, NULL, NULL, '2027-01-08 22:21:28.177704+00', '{"id":"cdeda050-3dfc-48cf-9487-531c94d2c562","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"card\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6f6e91c2-06d8-3938-97cc-32dbef09bf5c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('invoice', 'helpless', 10, 3, NULL, NULL, '2027-01-08 22:21:28.18884+00', '{"id":"142fdd33-80cb-4d6f-bdf5-eec1db7c4023","trace":{},"status":{"phase":"STUCK","detail":"the step \"book\" waits for help: java.io.IOException: the service is down; with WorkflowType.withKeepTrying, Talma retries such a step by itself","until":null},"pending":{"call":{"kind":"STEP","name":"book","isJoin":false},"key":"83ae69b3-4240-375e-ae57-0948355f3a2a","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:276)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('invoice', 'rejected', 11, 6, NULL, NULL, '2027-01-08 22:21:28.239403+00', '{"id":"4a97aac9-a521-472f-9c66-b9752718b797","trace":{},"status":{"phase":"FAILED","detail":"The step \"book\" has failed: no such account","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":"successor","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2025-12-31T23:59:55Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('invoice', 'successor', 12, 5, NULL, NULL, '2027-01-08 22:21:28.246049+00', '{"id":"6bd672a3-c1f1-4807-84d1-8fe05a9af8bc","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"fb63b8f2-687a-34f5-a3e0-67265002425c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"rejected","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('export', 'halted', 13, 3, '2026-01-01 00:00:55+00', NULL, '2027-01-08 22:21:28.285868+00', '{"id":"431de5fa-3e6c-472a-b9e9-172e2bcd4b2d","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"4ab49d81-fb25-3925-b202-536d00fe97eb","until":null,"attempts":0,"failure":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:321)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":{"key":"4ab49d81-fb25-3925-b202-536d00fe97eb","starts":["829b7f7dfffa8900"]},"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:321)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 65, 2, NULL, NULL, '2027-01-08 22:21:31.282881+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('export', 'slow', 14, 3, '2026-01-01 00:00:06+00', NULL, '2027-01-08 22:21:28.304864+00', '{"id":"529f1316-1e01-43ce-afe9-770ecc08be6f","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"cae94951-5206-3259-8a9e-2859e8441179","until":"2025-12-31T23:59:56Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:101)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('export', 'queued', 15, 4, '2026-01-01 00:00:57+00', NULL, '2027-01-08 22:21:28.328313+00', '{"id":"ad987522-7546-4ac7-9938-d24bf6b88426","trace":{},"status":{"phase":"WAITING","detail":"a retry lane for the next attempt of the step \"upload\", after java.io.IOException: the service is down","until":"2026-01-01T00:00:57Z"},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"9658f560-e24a-39db-a370-81cb65891ffb","until":"2025-12-31T23:59:57Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:56Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1834107473974577053);
INSERT INTO public.talma_state VALUES ('booking', 'late', 17, 3, '2026-01-01 00:10:00+00', NULL, '2027-01-08 22:21:28.576572+00', '{"id":"89fbc67c-42a7-4462-9b10-c35bc498bfbe","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after dev.talma.workflow.NothingToUndoException: no such payment","until":"2026-01-01T00:10:00Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"077f6bc8-3efe-37f1-8c9f-2e033bef3e27","until":"2026-01-01T00:10:00Z","attempts":0,"failure":{"exception":"dev.talma.workflow.NothingToUndoException","message":"no such payment","trace":"dev.talma.workflow.NothingToUndoException: no such payment\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:75)\n\tat dev.talma.upgrade.Bookings.lambda$book$1(Bookings.java:54)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$undoOf$0(WorkflowFacade.java:286)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$registerUndo$0(WorkflowFacade.java:269)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:239)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:59)\n\tat dev.talma.workflow.internal.legacy.RollbackQuestions.forEach(RollbackQuestions.java:72)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:50)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:94)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 291061104006259227);
INSERT INTO public.talma_state VALUES ('booking', 'hanging', 16, 5, '2026-01-01 00:00:00.893207+00', NULL, '2027-01-08 22:21:28.557965+00', '{"id":"3ff36683-42f3-47be-baa1-115aa105200f","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S","until":"2026-01-01T00:00:00.893207578Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"033760e7-494a-3e5b-88b1-7a047506db22","until":"2026-01-01T00:00:00.893207578Z","attempts":1,"failure":{"exception":"java.util.concurrent.TimeoutException","message":"The attempt has taken longer than PT2S","trace":"java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S\n\tat dev.talma.workflow.internal.run.AttemptExecutor.late(AttemptExecutor.java:471)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.giveUp(AttemptExecutor.java:458)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$2(AttemptExecutor.java:277)\n\tat dev.talma.testkit.VirtualTime.runUntil(VirtualTime.java:462)\n\tat dev.talma.testkit.VirtualTime.move(VirtualTime.java:431)\n\tat dev.talma.testkit.VirtualTime.advance(VirtualTime.java:257)\n\tat dev.talma.upgrade.Bookings.write(Bookings.java:94)\n\tat dev.talma.upgrade.ReleasedDataWriter.write(ReleasedDataWriter.java:97)\n\tat dev.talma.upgrade.ReleasedDataWriter.writeInto(ReleasedDataWriter.java:70)\n\tat dev.talma.upgrade.ReleasedDataWriter.main(ReleasedDataWriter.java:47)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:58Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 291061104006259227);
INSERT INTO public.talma_state VALUES ('station', 'office', 168, 1, NULL, NULL, '2027-01-08 22:21:32.327668+00', '0', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('till', 'east', 188, 1, NULL, NULL, '2027-01-08 22:21:32.379849+00', '0', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('booking', 'paid', 20, 4, NULL, NULL, '2027-01-08 22:21:28.641099+00', '{"id":"55ca9647-e441-44a7-9f46-002d535b31f9","trace":{},"status":{"phase":"FAILED","detail":"no ticket","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 291061104006259227);
INSERT INTO public.talma_state VALUES ('booking', 'offline', 18, 4, '2026-01-01 00:00:58.822+00', NULL, '2027-01-08 22:21:28.597983+00', '{"id":"f88254f1-8ce0-4b72-a99f-d83b7ea67687","trace":{},"status":{"phase":"STUCK","detail":"the step \"ticket\" keeps failing: java.io.IOException: the printer is down","until":"2026-01-01T00:00:58.822Z"},"pending":{"call":{"kind":"STEP","name":"ticket","isJoin":false},"key":"84654003-5f04-36bd-a1ec-de72d00c2444","until":"2026-01-01T00:00:58.822Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the printer is down","trace":"java.io.IOException: the printer is down\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:77)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 291061104006259227);
INSERT INTO public.talma_state VALUES ('seat', '12a', 21, 1, '2026-01-01 00:10:00+00', NULL, '2027-01-08 22:21:28.733383+00', '{"state":"held","data":0}', NULL, NULL, NULL, NULL, 295021849376420290);
INSERT INTO public.talma_state VALUES ('booking', 'unreleased', 19, 4, NULL, NULL, '2027-01-08 22:21:28.618992+00', '{"id":"361697e8-9716-4cdc-834c-4ed249da1c67","trace":{},"status":{"phase":"FAILED","detail":"The step \"seat\" has failed: java.io.IOException: the answer is lost","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":"these steps have failed or were cancelled, and the undo that their undoneBy names has not run: the step \"seat\"","legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 291061104006259227);
INSERT INTO public.talma_state VALUES ('wishes', 'ada', 22, 1, NULL, NULL, '2027-01-08 22:21:28.756261+00', '{"items":["tea","tea"]}', NULL, NULL, NULL, NULL, 295021849376420290);
INSERT INTO public.talma_state VALUES ('till', 'north', 25, 2, NULL, NULL, '2027-01-08 22:21:28.771085+00', '5', NULL, NULL, NULL, NULL, 888502733450226775);
INSERT INTO public.talma_state VALUES ('locker', '1', 26, 1, '2026-01-01 00:10:00+00', NULL, '2027-01-08 22:21:28.97973+00', '{"state":"rented","data":0}', NULL, NULL, NULL, NULL, 2596770165134323699);
INSERT INTO public.talma_state VALUES ('locker-fee', '1', 27, 1, NULL, NULL, '2027-01-08 22:21:28.994355+00', '{"cents":120}', NULL, NULL, NULL, NULL, 2596770165134323699);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'ada', 28, 1, NULL, NULL, '2027-01-08 22:21:29.000262+00', '{"name":" ada "}', NULL, NULL, NULL, NULL, 2596770165134323699);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'bob', 29, 1, NULL, NULL, '2027-01-08 22:21:29.089792+00', '{"name":"nobody","visits":0}', NULL, NULL, NULL, NULL, 2375619503180607401);
INSERT INTO public.talma_state VALUES ('basket', 'ada', 31, 2, NULL, NULL, '2027-01-08 22:21:29.365693+00', '1', NULL, NULL, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'legacy', 47, 5, NULL, NULL, '2027-01-08 22:21:29.941338+00', '{"id":"b6e5d34e-5f08-4945-97c3-abb1da4b2d3a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"charge\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"1806d6ca-5e66-3522-8b4b-68a84a994ee0","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":0,"parkedSignals":[]},"ended":null,"tied":"BA==","starters":null,"remains":null,"callers":{"first":1,"retried":[]}}', 'WAITING', false, NULL, NULL, 1434020342626980345);
INSERT INTO public.talma_state VALUES ('shipment', 'of ada', 32, 2, NULL, NULL, '2027-01-08 22:21:29.266147+00', '{"id":"a6c43641-784e-49a9-a2ba-df804ff313c5","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"3cccfdad-eba8-3b57-95e9-3ff94d43003e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"ada"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"196e8e63-3e52-3f79-a261-5d0c17bffb69":{"actor":"196e8e63-3e52-3f79-a261-5d0c17bffb69","id":"8ad7c53f-789a-47dd-9315-b7868aff0ae6","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'of bob', 34, 2, NULL, NULL, '2027-01-08 22:21:29.291082+00', '{"id":"48639e20-ced6-494f-aaa1-082c86cf15b5","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"658f52f2-81cf-3e22-9246-e352fbb9fbfe","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"bob"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd":{"actor":"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd","id":"8baf0676-1b86-4c6a-9ffe-c65277190770","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'charged', 37, 6, NULL, NULL, '2027-01-08 22:21:29.465346+00', '{"id":"2675a684-76fb-4380-bcca-542ad3184e37","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as shipment:charged fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"charged fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('basket', 'bob', 36, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-08 22:21:29.390329+00', NULL, NULL, NULL, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'charged fork', 38, 4, '2026-01-01 00:01:00+00', NULL, '2027-01-08 22:21:29.465346+00', '{"id":"2675a684-76fb-4380-bcca-542ad3184e37","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug before the first step","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug before the first step","trace":"java.lang.IllegalStateException: a bug before the first step\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:122)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":{"name":"charged","calls":3,"changes":[],"effects":{},"succeeded":["b8c47c97-bf8b-3b44-8996-0559b8868440"],"undos":{},"firstUses":{"b8c47c97-bf8b-3b44-8996-0559b8868440":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{"b8c47c97-bf8b-3b44-8996-0559b8868440":{"type":"-","json":"null"}},"inputs":{},"tied":[1]},"origin":"charged","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'third run', 42, 5, NULL, NULL, '2027-01-08 22:21:29.639717+00', '{"id":"8c72407f-caa4-4de4-b0c8-2fa3db4d9403","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"8580dcb9-49bb-372b-85f5-f127fb8773b3","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"second run","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":["first run"]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'only parcel', 40, 4, NULL, NULL, '2027-01-08 22:21:29.538803+00', '{"id":"b065364b-1f7a-43d3-9184-87da3ae79a8f","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"fa7c491d-036a-44e5-88b7-6893c3a6bb73":"shipment:first run"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'second run', 41, 7, NULL, NULL, '2027-01-08 22:21:29.639717+00', '{"id":"0bac4483-eb75-46e6-80e8-9bceefa1346e","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"first run","fork":null,"restart":null,"undone":{},"successor":"third run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'first run', 39, 9, NULL, NULL, '2027-01-08 22:21:29.586757+00', '{"id":"fa7c491d-036a-44e5-88b7-6893c3a6bb73","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{"2b1e1079-9aea-3fde-b0e6-3efc46eb1c5e":"NO"},"successor":"second run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'signalled', 43, 3, NULL, NULL, '2027-01-08 22:21:29.676334+00', '{"id":"7d2970c6-5736-45a3-ac93-e9f9b7d0227b","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"88c01e1c-a868-3382-9497-3a2df3c29ef9","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":2,"retried":[{"place":2,"caller":"19666de5-0343-31ac-ba5b-73f1272cb957"}]}}', 'WAITING', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('shipment', 'exchange', 62, 2, '2026-01-01 00:00:00.919011+00', NULL, '2027-01-08 22:21:29.682462+00', '{"id":"039704c2-cca0-47fe-bd6c-f70053b9c8e9","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"convert\", after java.io.IOException: the mail server is down","until":"2026-01-01T00:00:00.919011820Z"},"pending":{"call":{"kind":"STEP","name":"convert","isJoin":false},"key":"3b2d3c28-8b9d-32d1-82fd-1ebc4384f198","until":"2026-01-01T00:00:00.919011820Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the mail server is down","trace":"java.io.IOException: the mail server is down\n\tat dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)\n\tat dev.talma.upgrade.Shipments.convert(Shipments.java:143)\n\tat dev.talma.upgrade.Shipments.lambda$ship$0(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:276)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:304)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"convert","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 54, 12, '2025-12-31 23:00:07.384999+00', NULL, '2027-01-08 22:21:30.621516+00', '{"id":"614d142d-0760-41a4-bd93-d4830a17d733","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:07.384999067Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"e65aab3c-cff6-3e1d-942f-953472d555fa","until":"2025-12-31T23:00:07.384999067Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$addUntied$0(UndoRegistry.java:76)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:239)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:59)\n\tat dev.talma.workflow.internal.legacy.RollbackQuestions.forEach(RollbackQuestions.java:72)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:50)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:94)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:94)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4539675658395998910);
INSERT INTO public.talma_state VALUES ('shipment', 'unread', 46, 6, NULL, NULL, '2027-01-08 22:21:29.704075+00', '{"id":"825f0112-e2ee-4ea3-a7e4-3b09f3558bdf","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[2]},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":{"first":2,"retried":[]}}', 'DONE', false, NULL, NULL, 2567038188020775264);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 52, 3, NULL, NULL, '2027-01-08 22:21:30.566762+00', '2', NULL, NULL, NULL, NULL, 4539675658395998910);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 50, 1, NULL, NULL, '2027-01-08 22:21:30.314396+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 4539675658395998910);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 51, 1, NULL, NULL, '2027-01-08 22:21:30.314396+00', '0', NULL, NULL, NULL, NULL, 4539675658395998910);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 53, 2, NULL, NULL, '2027-01-08 22:21:30.467345+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 4539675658395998910);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 59, 5, NULL, NULL, '2027-01-08 22:21:31.279917+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 55, 3, '2025-12-31 23:00:12+00', NULL, '2027-01-08 22:21:30.649559+00', '{"id":"99de3fc4-cf61-4d05-93ed-f05e17ff0254","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 4539675658395998910);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 61, 1, NULL, NULL, '2027-01-08 22:21:31.20408+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 63, 1, '2026-01-01 01:30:00+00', NULL, '2027-01-08 22:21:31.24106+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 64, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'parent', 73, 4, NULL, NULL, '2027-01-08 22:21:31.582905+00', '{"id":"97b36b01-fd25-45ab-b1f8-3c0e058d6e6e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"06991279-01ac-3ee7-a0ab-bb0803aad715","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'ended', 66, 4, NULL, NULL, '2027-01-08 22:21:31.325699+00', '{"id":"f8d986f8-002f-4f90-9c21-45b8228bb5e5","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('inspection', 'job', 60, 2, '2026-01-01 00:30:00+00', '2026-01-01 00:10:00+00', '2027-01-08 22:21:32.317071+00', NULL, NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 56, 5, NULL, NULL, '2027-01-08 22:21:31.936153+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"447b2f5b-39ff-39eb-b128-bd1adfc4aded","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 57, 3, NULL, NULL, '2027-01-08 22:21:32.018472+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"fd9e4e40-97dd-437d-88fe-70105452716c","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 67, 2, '2026-01-02 00:00:00+00', NULL, '2027-01-08 22:21:31.340778+00', '{"id":"07f0f849-05c9-4988-a741-492b26db4853","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"3ead84d1-f0af-3661-9cc0-283edb0dd6a9","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 68, 3, NULL, NULL, '2027-01-08 22:21:31.366047+00', '{"id":"67704d01-5f14-412f-b40a-115f0e193126","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"89cbfade-4dc2-3067-9c8a-7cd1c11a18d7","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 69, 4, '2026-01-01 01:00:00+00', NULL, '2027-01-08 22:21:31.381174+00', '{"id":"cb23da36-cfdd-4121-9f48-d22bca7beb1c","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"f2599035-545c-307d-89e2-fec1ccca40d8","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:221)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 195, 1, NULL, NULL, '2027-01-08 22:21:32.400725+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'fork', 117, 5, NULL, NULL, '2027-01-08 22:21:31.827499+00', '{"id":"3343d908-ed39-4d2c-813a-be5cb812b82f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"12a29ebe-b5b3-3769-a1cd-ef5dd943b329","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{"2c5bea33-270f-3782-8444-f94188f9b3a0":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{},"tied":[1]},"origin":"origin","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'booked', 70, 5, NULL, NULL, '2027-01-08 22:21:31.399759+00', '{"id":"2d1fdf9b-4bd9-4f54-a96b-6290797b1e34","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"4268157d-f9c6-30a7-9f04-88d7dc5d4ed2","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'family', 102, 5, NULL, NULL, '2027-01-08 22:21:31.841344+00', '{"id":"4f8bf22e-79dc-4247-bf80-9951c6a03a7a","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"9b766579-e685-387f-9bc2-241b40aace5c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"9b766579-e685-387f-9bc2-241b40aace5c","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":"4f8bf22e-79dc-4247-bf80-9951c6a03a7a order:family/child"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 72, 1, NULL, NULL, '2027-01-08 22:21:31.427283+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'paid', 71, 5, NULL, NULL, '2027-01-08 22:21:31.458486+00', '{"id":"4b3a68b2-3452-40f0-a6d6-be7965d7c019","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"9058cdc2-27b2-3907-b235-426c854bce36","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 199, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-08 22:21:32.409636+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 200, 1, '2026-01-01 01:00:00+00', NULL, '2027-01-08 22:21:32.414054+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 74, 4, NULL, NULL, '2027-01-08 22:21:31.483599+00', '{"id":"58fd19cb-486b-459a-851e-65ec57bce734","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0f9062bd-3435-30c0-8fa6-1e7404d0de84","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"97b36b01-fd25-45ab-b1f8-3c0e058d6e6e job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"06991279-01ac-3ee7-a0ab-bb0803aad715"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"97b36b01-fd25-45ab-b1f8-3c0e058d6e6e":"job:parent"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('client', 'grace', 77, 2, NULL, NULL, '2027-01-08 22:21:31.640114+00', '{"all":[]}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 76, 5, NULL, NULL, '2027-01-08 22:21:31.519959+00', '{"id":"f5c77f74-1bce-44cc-9888-e952cb52de69","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 78, 2, NULL, NULL, '2027-01-08 22:21:31.541818+00', '{"id":"73da05e3-a46b-4b7f-ba4b-934482d17453","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"4d73aef5-a3f7-3eaa-abb9-6a883a91486b","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"d7436d2d-f88d-3937-8196-cee63fbc7fe1":{"actor":"d7436d2d-f88d-3937-8196-cee63fbc7fe1","id":"4fe19d37-f900-4fd9-8626-039b97dc3346","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 75, 5, NULL, NULL, '2027-01-08 22:21:31.615245+00', '{"id":"472aa5df-cfb1-46a1-893d-217d121a4d83","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6fb86a99-0c96-3c79-9212-524da72a4949","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'changed', 79, 3, NULL, NULL, '2027-01-08 22:21:31.554374+00', '{"id":"5968672e-5379-4cc4-8c85-537cff507f5a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"c2f5b7ed-b3cd-3562-8aa7-b369b7960b13","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 80, 2, NULL, NULL, '2027-01-08 22:21:31.560086+00', '{"id":"3360347d-f036-47be-b011-4e567fe83bbc","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0dcb81d9-dbf3-39b4-a63a-51459b6300fc","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 81, 2, '2026-01-01 00:01:00+00', NULL, '2027-01-08 22:21:31.570991+00', '{"id":"e55092df-35f2-4813-9fd7-b80d06ae9061","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 82, 3, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:31.581153+00', '{"id":"b522500d-abec-4945-8ee1-098d995bbd36","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 84, 2, NULL, NULL, '2027-01-08 22:21:31.597901+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('job', 'paying', 213, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:31.591963+00', '{"id":"63a28247-44d6-489c-a221-777ca3371856","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 86, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:31.629307+00', '{"id":"1d530ccb-57ca-4ddf-88ff-255be65b30af","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 91, 1, NULL, NULL, '2027-01-08 22:21:31.637445+00', '{"id":"425c129a-8cad-4b16-a34d-b6b682240bb1","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 105, 4, NULL, NULL, '2027-01-08 22:21:31.73451+00', '{"id":"49cc4f4d-1adb-48a9-84bb-be98c264244f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"daad293a-534c-30b0-a4bc-271e4f1e0b45","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"4f8bf22e-79dc-4247-bf80-9951c6a03a7a order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"4f8bf22e-79dc-4247-bf80-9951c6a03a7a":"order:family"},"holders":{"4f8bf22e-79dc-4247-bf80-9951c6a03a7a":"order:family"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'offered', 99, 3, '2026-01-04 00:00:00+00', NULL, '2027-01-08 22:21:31.699574+00', '{"id":"3b77f3da-d2ef-48d1-99cc-e71b1bf4c7d2","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"56014faf-4d37-399a-b28c-11a7aeeca194","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"56014faf-4d37-399a-b28c-11a7aeeca194","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 93, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:31.682757+00', '{"id":"311ddc01-43cd-4f7c-aac8-d945b12a51fb","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"ac044554-1e63-3a69-85a2-31d47d384852","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"ac044554-1e63-3a69-85a2-31d47d384852","since":"2026-01-01T00:00:00Z","entries":8,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"47deae16-5b05-36f0-ac1d-68fef4d2c308":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"47deae16-5b05-36f0-ac1d-68fef4d2c308","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:117)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$1(WorkflowFacade.java:354)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$0(WorkflowFacade.java:349)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:41)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:30)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null,"wholeFailure":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Dg==","starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 108, 3, NULL, NULL, '2027-01-08 22:21:31.74784+00', '{"id":"c12658e8-af92-413d-b8a3-ba36d1b789ac","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"4822ff86-cccf-3840-a469-4f047b3537dc","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 125, 3, NULL, NULL, '2027-01-08 22:21:31.859967+00', '{"id":"235ec264-0e62-45b6-a34c-a0bdde6bf204","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"c2e4e7f9-b003-38d6-95e0-9751e66057cf","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:126)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:121)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:162)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'origin', 111, 5, NULL, NULL, '2027-01-08 22:21:31.822207+00', '{"id":"3343d908-ed39-4d2c-813a-be5cb812b82f","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 122, 3, NULL, NULL, '2027-01-08 22:21:31.845338+00', '{"id":"a97f0949-ec5b-457b-9aea-23bed1d03382","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"59e89c2c-a089-3295-ae33-6b96589a0872","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'importing', 128, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:31.885031+00', '{"id":"7b2b1975-ff8e-46cf-bb5f-3435ff1d091d","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"13e412e2-faf2-3a52-b0f0-168c8c00557c":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'holder', 132, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:31.892901+00', '{"id":"7bbfa3ea-5d45-426f-acaf-a1e7a91f510e","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 138, 2, NULL, NULL, '2027-01-08 22:21:31.929403+00', '{"id":"2c504adb-b23c-4898-8e87-73e548e58ebb","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"986ed83a-1f4a-32fe-94eb-f1e56773ab2a","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 141, 2, NULL, NULL, '2027-01-08 22:21:31.939791+00', '{"id":"06eed910-cc49-4df6-a617-ced548c71f49","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"beb0a27a-e17e-3161-b5fa-6b85b4debcd3","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'declined', 113, 4, NULL, NULL, '2027-01-08 22:21:31.7901+00', '{"id":"ab5edb83-f370-4382-8594-222e2b4935e1","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('rental', 'overdrawn', 157, 3, NULL, NULL, '2027-01-08 22:21:32.287448+00', '{"id":"c28c1daf-1e2b-4b3f-ac8e-8d90e10d7568","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"4f0ef68f-12c4-3819-9900-745e93d07863","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('station', 'city', 174, 1, NULL, NULL, '2027-01-08 22:21:32.336526+00', '3', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('station', 'north', 166, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:32.345403+00', '0', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('basket', 'eve', 176, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:32.355403+00', '1', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('basket', 'ivy', 185, 1, NULL, NULL, '2027-01-08 22:21:32.373972+00', '0', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('basket', 'dan', 183, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:32.383566+00', '0', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 135, 2, NULL, NULL, '2027-01-08 22:21:31.91718+00', '{"id":"2f55be6d-4c1a-4115-b881-40cf5104b998","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"61f20fb3-9f9d-3c9a-8922-4ac4a9a73907","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 145, 5, NULL, NULL, '2027-01-08 22:21:32.011801+00', '{"id":"fd9e4e40-97dd-437d-88fe-70105452716c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6c3bf3f6-c5df-3efe-92f4-d2a9ba376221","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"fd9e4e40-97dd-437d-88fe-70105452716c","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 149, 2, NULL, NULL, '2027-01-08 22:21:32.021405+00', '{"id":"950291d5-e84e-4a08-9ce3-9f97806547c2","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"950291d5-e84e-4a08-9ce3-9f97806547c2","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('rental', 'tandem', 159, 3, '2026-01-01 01:00:00+00', NULL, '2027-01-08 22:21:32.297111+00', '{"id":"4f2d7e88-073c-4861-954b-96ded6c19a56","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"front and rear\"","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"front and rear","isJoin":true},"key":"5bb94caa-20d7-3461-9069-54163dd6bfee","until":"2026-01-01T01:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"5bb94caa-20d7-3461-9069-54163dd6bfee","since":"2026-01-01T00:00:00Z","entries":5,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('rental', 'offline', 155, 3, '2026-01-01 00:00:01.04675+00', NULL, '2027-01-08 22:21:32.272118+00', '{"id":"758ba23f-df08-4e7f-9980-086f03899122","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"card\", after java.io.IOException: the bank is down","until":"2026-01-01T00:00:01.046750377Z"},"pending":{"call":{"kind":"STEP","name":"card","isJoin":false},"key":"65a02dd2-249b-3b5f-954e-8e3018d671b6","until":"2026-01-01T00:00:01.046750377Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:110)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:195)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:375)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:375)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:297)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:295)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:242)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:140)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:250)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:260)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:249)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:199)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('rental', 'docked', 179, 3, NULL, NULL, '2027-01-08 22:21:32.250832+00', '{"id":"d0f20cdd-c777-46ef-9430-e84b00fb600a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"5086a596-e92d-3416-b3fa-b99e0a06bf57","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('rental', 'unused', 178, 2, NULL, NULL, '2027-01-08 22:21:32.299901+00', '{"id":"56f62c3b-80f5-4631-942e-c576ff81c3e2","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"75bdd76f-c3ce-362c-8734-720dfe32deb4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 197, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-08 22:21:32.405919+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 202, 1, '2026-01-01 02:00:00+00', NULL, '2027-01-08 22:21:32.418759+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 205, 1, NULL, NULL, '2027-01-08 22:21:32.395939+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 191, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:32.429037+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 207, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-08 22:21:32.434754+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 208, 1, NULL, NULL, '2027-01-08 22:21:32.436503+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 1289643282373770311);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'halted', 'wake', '2026-01-01 00:00:55+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'queued', 'wake', '2026-01-01 00:00:57+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'hanging', 'wake', '2026-01-01 00:00:00.893207+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'late', 'wake', '2026-01-01 00:10:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'offline', 'wake', '2026-01-01 00:00:58.822+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:state timeout', '2026-01-01 00:10:00+00', NULL, '[{"timeout of state":"java.lang.String:held","content":"java.lang.String:a+%22late%22+guest"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Seat.HOLD', '2026-01-01 00:30:00+00', NULL, '[{"timeout":"dev.talma.upgrade.Kiosks$Seat:HOLD","content":"java.time.Duration:PT1M"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Long 7', '2026-01-01 00:20:00+00', NULL, '[{"timeout":"java.lang.Long:7","message":"PAY"}]');
INSERT INTO public.talma_timer VALUES ('locker', '1', 'talma:timeout Door 1175077997', '2026-01-01 00:10:00+00', NULL, '[{"timeout":{"name":{"class":"dev.talma.upgrade.Lockers$Door","value":{"number":7}},"content":{"class":"dev.talma.upgrade.Lockers$Notes","value":{"lines":["key",null]}}}}]');
INSERT INTO public.talma_timer VALUES ('shipment', 'charged fork', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('shipment', 'exchange', 'wake', '2026-01-01 00:00:00.919011+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:07.384999+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('inspection', 'job', 'inspection', '2026-01-01 00:30:00+00', NULL, '{"on schedule":"cron Z 30 * * * *","message":"DONE"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('rental', 'offline', 'wake', '2026-01-01 00:00:01.04675+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 223, true);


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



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

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1799460235592744-930b9b64-39b6-4e30-aae5-af21f104f130', 'be81778d-1d7f-4aa4-8d8c-af7ee5e5fd19', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');
INSERT INTO public.talma_action VALUES ('inspection', 'job', '1799460262280835-4b014833-cf82-4c2b-8f24-2adf5dfe8d8f', '', '2026-01-01 00:00:00+00', 'ada', 'pause-job', 'pause the job inspection', '', 'active', '', 'DONE', '', 'inspection', 'job', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.001261+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.007625+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.006279+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.001288+00', NULL);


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
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'ENDED java.lang.String 80fdfc43-5805-4a61-a280-3f83256a51ec hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 5, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 3, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'ENDED java.lang.String be81778d-1d7f-4aa4-8d8c-af7ee5e5fd19 hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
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
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 3, 'STEP !failed card', '{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$0(Invoices.java:67)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:65)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false}', '1767225595000 0 1', 'STEP wallet');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 4, 'STEP - wallet', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 5, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 4, 'STEP !failed book', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such account","trace":"dev.talma.workflow.WorkflowFailedException: no such account\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:95)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":true}', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"book\" has failed: no such account","trace":"dev.talma.workflow.StepFailedException: The step \"book\" has failed: no such account\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225595000 0 0', 'UNDO card');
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
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"sold out","trace":"dev.talma.workflow.WorkflowFailedException: sold out\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:59)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225598000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 3, 'STEP !failed charge', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$0(Bookings.java:51)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"charge\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"charge\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 4, 'STEP !failed seat', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$2(Bookings.java:57)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"seat\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"seat\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 4, 'STEP - voucher', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 6, 'STEP !refused ticket', '{"exception":"dev.talma.workflow.StepRejectedException","message":"no such address","trace":"dev.talma.workflow.StepRejectedException: no such address\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:78)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no ticket","trace":"dev.talma.workflow.WorkflowFailedException: no ticket\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:65)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 3, 'ENDED !replied askOnce deposit-bank:ada 38f0f649-bc20-394f-9f79-5b4c2d0260e9', '4711', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 4, 'ENDED !threw askOnce deposit-bank:ada dbe43d54-90c9-3f99-aed9-f365152c7a0b', '{"type":"dev.talma.RequestFailedException","message":"wallets:/deposit-bank:ada failed to reply to dev.talma.upgrade.Deposits$Hold: dev.talma.upgrade.Deposits$NoFunds: no funds","fields":{},"cause":{"type":"dev.talma.upgrade.Deposits$NoFunds","message":"no funds","fields":{"missing":"4242"},"cause":null}}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 5, 'ENDED !threw askOnce deposit-bank:ada d03bbf59-ee11-3c17-ad69-49618c611f93', '{"type":"dev.talma.RequestFailedException","message":"wallets:/deposit-bank:ada failed to reply to dev.talma.upgrade.Deposits$Hold: dev.talma.durable.ReusedIdException: wallets:/deposit-bank:ada has handled another request with the id \"room\" before: it had other values. This dev.talma.upgrade.Deposits$Hold was not handled, and the earlier request may have succeeded. Use another id only for a new request. In a repetition, send the same values, or continue with ReusedIdException.firstReply()","fields":{},"cause":{"type":"dev.talma.durable.ReusedIdException","message":"wallets:/deposit-bank:ada has handled another request with the id \"room\" before: it had other values. This dev.talma.upgrade.Deposits$Hold was not handled, and the earlier request may have succeeded. Use another id only for a new request. In a repetition, send the same values, or continue with ReusedIdException.firstReply()","fields":{},"cause":null}}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 6, 'ENDED !replied askOnce deposit-bank:ada d03bbf59-ee11-3c17-ad69-49618c611f93', '4711', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 7, 'ENDED !replied Deliver deposit:other d2b444c6-96c1-3f3d-86fc-97c0e7dc001a', '{"reason":"NOT_STARTED","refusal":"The message \"1\" was not delivered. The workflow deposit:other was not started, or its start is still on its way, or it was deleted after its retention","isTemporary":false}', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 5, 'ENDED java.lang.String aa26b824-8d87-4966-a604-fc486e54ef08 shipment:only parcel', '"shipped"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 6, 'JOIN - shipment:only parcel', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 1, 'INPUT java.lang.String input', '"wait"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 1, 'INPUT java.lang.String input', '"exchange"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 3, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid 14185bb3-a7d3-38b8-9326-2d3216ca032e', '{"cents":1}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 1, 'INPUT java.lang.String input', '"unread"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 3, 'STEP - address', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 4, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid payment', '{"cents":80}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 5, 'MESSAGE dev.talma.upgrade.Shipments$Go Go go', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 6, 'RECEIVE - Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 3, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 2, 'MESSAGE dev.talma.upgrade.Shipments$Go Go 1', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 3, 'RECEIVE - Go', 'null', '1767225600000 0 0', 'STEP charge');
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 4, 'STEP !failed charge', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"a duplicate","trace":"dev.talma.workflow.WorkflowFailedException: a duplicate\n\tat dev.talma.upgrade.Shipments.lambda$chargeAndCatch$0(Shipments.java:166)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Shipments.chargeAndCatch(Shipments.java:163)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:112)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 11, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222003259 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222003259 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222003259 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222003259 0 1', 'STEP part');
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
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK"', '1767225600000 0 0', NULL);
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
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:137)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:191)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:214)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":true}', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 5, 'ENDED java.util.List<java.lang.String> bb5f1b37-549e-40f0-84a5-fb25366227c0 job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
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
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 3, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 4, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"c15a491e-76aa-4277-a772-388ad4fc1a33","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 3, 'STEP !refused card', '{"exception":"dev.talma.workflow.StepRejectedException","message":"declined","trace":"dev.talma.workflow.StepRejectedException: declined\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:111)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":true}', '1767225600000 0 1', 'STEP voucher');
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 6, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 3, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 5, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'importing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"337a03ce-2a71-33b7-8192-23c9cfb84289","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"98ac42eb-1c58-38f2-9633-43e33ef19a03","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"ea096b9e-60ee-343c-b2b2-17be11382dd2","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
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

INSERT INTO public.talma_failure VALUES ('d7cd0a23-4d32-3a87-9992-7889d45a433e', 'shipment', 'unread', 'shipment', 'unread', NULL, 1886870828746060118, '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"payment","messageClass":"Paid","message":{"type":"dev.talma.upgrade.Shipments$Paid","json":" {\"cents\":80}"},"sent":null,"isFromActor":true,"isUnread":true,"caller":null}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'The workflow shipment:unread has ended after it had confirmed the message "payment". The function has not read this signal, and a retry can deliver it only to a fork. Pass it to another workflow or handle it by hand, and then discard it. If such signals may be lost, name their class in withExpendableMessages');
INSERT INTO public.talma_failure VALUES ('73deaa61-e00e-39e5-82e4-d19262080fe5', 'parcel', 'p1', 'parcel', 'told', NULL, 1886870837368965594, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:442)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:407)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:314)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:221)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:442)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:407)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:314)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:221)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('8d32d248-db4d-3fe3-8eca-333897b1a1bd', 'station', 'north', 'station', 'office', NULL, 1886870844141253630, '2026-01-01 00:00:00+00', '{"type":"Report"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the printer is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Rentals.handle(Rentals.java:127)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:442)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:407)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:314)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:221)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('2eed7f69-4109-3d23-ada8-d01bb3a7541d', 'basket', 'dan', 'basket', 'ivy', NULL, 1886870844446742866, '2026-01-01 00:00:00+00', '{"type":"Estimate"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the mail server is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)
	at dev.talma.upgrade.Shipments.handle(Shipments.java:101)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:442)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:407)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:314)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:221)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');


--
-- Data for Name: talma_inbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2027-01-09 02:03:52.916008+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2027-01-09 02:03:52.962434+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2027-01-09 02:03:53.025325+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2027-01-09 02:03:53.103181+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2027-01-09 02:03:53.158024+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


--
-- Data for Name: talma_index; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_index VALUES ('wishes', 'ada', 'item', 'failed!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!');
INSERT INTO public.talma_index VALUES ('basket', 'ada', '(life)', 'bd18e9f3-7b6a-4e97-92aa-d281e7c852c8');
INSERT INTO public.talma_index VALUES ('parcel', 'p2', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'log', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'p1', 'place', 'van');
INSERT INTO public.talma_index VALUES ('parcel', 'p3', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'counted', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'reminded', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('client', 'grace', '(life)', '904f64be-c268-44aa-b1de-920622f18816');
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
INSERT INTO public.talma_index VALUES ('basket', 'eve', '(life)', '75894aaa-36db-4143-81be-12b6a456f062');


--
-- Data for Name: talma_indexed; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_indexed VALUES ('wishes', 'ada', 'item', 22, 1);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 55, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 58, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 62, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 66, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 67, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 71, NULL);
INSERT INTO public.talma_indexed VALUES ('rental', 'docked', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'offline', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'overdrawn', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'tandem', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'unused', 'customer', 0, 1767225600000);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 211532126636764);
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
INSERT INTO public.talma_mark VALUES ('calls', 'seat', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'till', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'wishes', '', 1);
INSERT INTO public.talma_mark VALUES ('cluster', 'till', 'production', 1);
INSERT INTO public.talma_mark VALUES ('index', 'wishes', 'item', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker-tenant', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker-fee', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'deposit-bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'deposit', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', 'd7af9935-981c-3bb5-af68-5fc87183044b', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'basket', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shipment', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', 'ed90346d-8ceb-3405-9b8c-15ae0d2e5abd', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'parcel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'closed-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'projection-log', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 2);
INSERT INTO public.talma_mark VALUES ('calls', 'bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'rental', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'client', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'station', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'desk', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'inspection', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'rental', 'customer', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/9c1c3a6f-c814-4425-95f3-40e948098a5e', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', '/jobs', 'inspection/paused', 1767225600000000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('station', 'north', 1886870844127010216, 'rental', 'docked', '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"1","messageClass":"Returned","message":{"type":"dev.talma.upgrade.Rentals$Returned","json":" {}"},"sent":"2026-01-01T00:00:00Z","isFromActor":true,"isUnread":false,"caller":null}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886870844127010218, 'rental', 'unused', '2026-01-01 00:00:00+00', '{"type":"Cancel","isFromActor":true}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886870844141253630, 'station', 'office', '2026-01-01 00:00:00+00', '{"type":"Report"}');
INSERT INTO public.talma_message VALUES ('basket', 'eve', 1886870844392820534, 'shipment', 'of eve', '2026-01-01 00:00:00+00', '{"type":"Launch","input":{"type":"java.lang.String","json":"\"wait\""},"starter":{"type":"Starter","actor":{"type":"basket","name":"eve"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"},"life":{"actor":"b1eb650d-4b68-3c87-9c71-99967c73f605","id":"75894aaa-36db-4143-81be-12b6a456f062","erasures":0}}');
INSERT INTO public.talma_message VALUES ('basket', 'dan', 1886870844446742866, 'basket', 'ivy', '2026-01-01 00:00:00+00', '{"type":"Estimate"}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886870844825954616, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886870844848675384, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886870844868460298, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1886870844934261398, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372026332188212);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2027-01-09 02:03:52.915232+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886870815084254548', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886870815084254548, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1886870815201226830', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1886870815201226830, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886870815278190632', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886870815278190632, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886870815651262456', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886870815651262456, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1886870815706473186', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1886870815706473186, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886870815861509100', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886870815861509100, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886870818891806154', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886870818891806154, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886870818903332236', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886870818903332236, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886870818906249044', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886870818906249044, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/receipt 1', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Add', '{"request hash":"fad6e24671254235","classes":"f6e670c9dd21516a","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/refund 1', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Refund', '{"request hash":"0","classes":"6e789e6aa1b965f4","caller":""}', 'java.lang.IllegalStateException: no change; caused by java.io.IOException: jammed');
INSERT INTO public.talma_reply VALUES ('deposit-bank', 'ada', 'ask/room', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('deposit-bank', 'ada', 'ask/car', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'of ada', 'basket:ada/1886870826753955722', '2026-01-01 00:00:00+00', NULL, 'basket', 'ada', 1886870826753955722, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'of bob', 'basket:bob/1886870826888114248', '2026-01-01 00:00:00+00', NULL, 'basket', 'bob', 1886870826888114248, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886870827681793830', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886870827681793830, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886870827681864172', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886870827681864172, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886870827682179718', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886870827682179718, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886870827681795970', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886870827681795970, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886870827978426820', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886870827978426820, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'first run', 'shipment:only parcel/1886870827993238958', '2026-01-01 00:00:00+00', NULL, 'shipment', 'only parcel', 1886870827993238958, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886870828021816220', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886870828021816220, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886870828159140920', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886870828159140920, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886870828159684482', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886870828159684482, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886870828159140922', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886870828159140922, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886870828276573454', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886870828276573454, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886870828276822278', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886870828276822278, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886870828276822280', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886870828276822280, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'south', 'ask/14185bb3-a7d3-38b8-9326-2d3216ca032e', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"f6e670c9dd21516a","caller":"67137b96-ff87-34f3-82a9-9a709039c6cb"}', NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886870831885348956', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886870831885348956, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886870831885588740', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886870831885588740, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/94b310a2-ceda-3ffd-adfd-f5e4e620d784', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"44522b61-e045-3cd2-9420-fd445773b79b"}', NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886870838984854024', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886870838984854024, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886870838984854022', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886870838984854022, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886870839199337332', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886870839199337332, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1886870839235128528', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1886870839235128528, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886870839268670402', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886870839268670402, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1886870839401077978', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1886870839401077978, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/79ca7518-365c-3fc2-aeac-dd3a2aef6ea1', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"6f5c1be7-2f22-39e9-93d3-0a753bc69b23"}', NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1886870841512581638', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1886870841512581638, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886870842058528184', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886870842058528184, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886870842060310850', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886870842060310850, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886870842060310852', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886870842060310852, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886870842059087674', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886870842059087674, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('station', 'city', 'ask/77423e68-1ca2-3496-9b1c-51f1162f79ce', '2026-01-01 00:00:00+00', '3', NULL, NULL, NULL, 'Add', '{"request hash":"bccdfd9c96a18897","classes":"1e6ace02221c9b80","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'east', 'ask/d5792941-1d0b-3acd-94ee-91dc92438f68', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Quote', '{"request hash":"5e41ab087439611e","classes":"381fddd5c9868356","caller":"","effects":"none"}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', '{"request hash":"11034cb940060647","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', '{"request hash":"e0eee860bf0224de","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1886870844934261398', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1886870844934261398, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('guest', 1, '2027-01-09 02:03:51.262069+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2027-01-09 02:03:51.339916+00', '{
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
INSERT INTO public.talma_schema VALUES ('wallet', 1, '2027-01-09 02:03:51.394928+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock', 1, '2027-01-09 02:03:51.417937+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2027-01-09 02:03:51.478269+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2027-01-09 02:03:51.52767+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2027-01-09 02:03:51.721433+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2027-01-09 02:03:51.760604+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2027-01-09 02:03:53.927642+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('payout', 1, '2027-01-09 02:03:53.965357+00', '{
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
INSERT INTO public.talma_schema VALUES ('trip', 1, '2027-01-09 02:03:54.004814+00', '{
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
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2027-01-09 02:03:54.058448+00', '{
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
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2027-01-09 02:03:54.639459+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2027-01-09 02:03:55.739251+00', '{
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
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2027-01-09 02:03:56.126784+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice', 1, '2027-01-09 02:03:57.036807+00', '{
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
INSERT INTO public.talma_schema VALUES ('export', 1, '2027-01-09 02:03:57.078302+00', '{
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
INSERT INTO public.talma_schema VALUES ('invoice java.lang.String', 1, '2027-01-09 02:03:57.121993+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice dev.talma.workflow.Failure', 1, '2027-01-09 02:03:57.768164+00', '{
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
INSERT INTO public.talma_schema VALUES ('export java.lang.String', 1, '2027-01-09 02:03:58.629039+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking', 1, '2027-01-09 02:03:59.905573+00', '{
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
INSERT INTO public.talma_schema VALUES ('booking java.lang.String', 1, '2027-01-09 02:03:59.94596+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking dev.talma.workflow.Failure', 1, '2027-01-09 02:04:00.170551+00', '{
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
INSERT INTO public.talma_schema VALUES ('seat', 1, '2027-01-09 02:04:01.078147+00', '{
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
INSERT INTO public.talma_schema VALUES ('till', 1, '2027-01-09 02:04:01.122211+00', '{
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
INSERT INTO public.talma_schema VALUES ('wishes', 1, '2027-01-09 02:04:01.161118+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-tenant', 1, '2027-01-09 02:04:02.671667+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-fee', 1, '2027-01-09 02:04:02.713266+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker', 1, '2027-01-09 02:04:02.741761+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-tenant', 2, '2027-01-09 02:04:03.491954+00', '{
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
INSERT INTO public.talma_schema VALUES ('deposit-bank', 1, '2027-01-09 02:04:04.203652+00', '{
  "state" : "int",
  "messages" : "Hold",
  "types" : {
    "Hold" : {
      "fields" : {
        "cents" : "int"
      },
      "reply" : "int"
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('deposit', 1, '2027-01-09 02:04:04.255544+00', '{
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
INSERT INTO public.talma_schema VALUES ('deposit java.lang.String', 1, '2027-01-09 02:04:04.297004+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment java.lang.String', 1, '2027-01-09 02:04:05.30186+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('basket', 1, '2027-01-09 02:04:05.369269+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment', 1, '2027-01-09 02:04:05.47959+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Outcome<java.lang.String>', 1, '2027-01-09 02:04:05.803459+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Failure', 1, '2027-01-09 02:04:07.099794+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Paid', 1, '2027-01-09 02:04:07.566463+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Go', 1, '2027-01-09 02:04:07.727757+00', '{
  "state" : "Go",
  "messages" : "String",
  "types" : {
    "Go" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2027-01-09 02:04:09.959894+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2027-01-09 02:04:10.160452+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2027-01-09 02:04:10.233661+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2027-01-09 02:04:11.200026+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-09 02:04:11.211559+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2027-01-09 02:04:19.382016+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2027-01-09 02:04:10.328254+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-09 02:04:11.327734+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2027-01-09 02:04:11.47719+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank', 1, '2027-01-09 02:04:14.731092+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental', 1, '2027-01-09 02:04:14.91139+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2027-01-09 02:04:14.938355+00', '{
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
INSERT INTO public.talma_schema VALUES ('client', 1, '2027-01-09 02:04:15.078507+00', '{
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
INSERT INTO public.talma_schema VALUES ('station', 1, '2027-01-09 02:04:15.095818+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk', 1, '2027-01-09 02:04:15.221+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2027-01-09 02:04:15.287493+00', '{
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
INSERT INTO public.talma_schema VALUES ('job', 1, '2027-01-09 02:04:15.302198+00', '{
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
INSERT INTO public.talma_schema VALUES ('order', 1, '2027-01-09 02:04:15.341716+00', '{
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
INSERT INTO public.talma_schema VALUES ('inspection', 1, '2027-01-09 02:04:15.438935+00', '{
  "state" : "Done",
  "messages" : "Done",
  "types" : {
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-09 02:04:15.899648+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-09 02:04:15.910992+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2027-01-09 02:04:16.164616+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-09 02:04:16.199595+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-09 02:04:16.355586+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2027-01-09 02:04:16.688246+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2027-01-09 02:04:17.263004+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2027-01-09 02:04:17.34667+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2027-01-09 02:04:18.690127+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2027-01-09 02:04:17.885792+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-09 02:04:18.813003+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental dev.talma.upgrade.Rentals$Returned', 1, '2027-01-09 02:04:22.401997+00', '{
  "state" : "Returned",
  "messages" : "String",
  "types" : {
    "Returned" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-09 02:04:18.722215+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2027-01-09 02:04:19.155264+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2027-01-09 02:04:19.18499+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2027-01-09 02:04:20.327588+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2027-01-09 02:04:21.028242+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2027-01-09 02:04:21.742398+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2027-01-09 02:04:19.699926+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2027-01-09 02:04:21.616119+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2027-01-09 02:04:21.646849+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental java.lang.String', 1, '2027-01-09 02:04:21.927092+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.workflow.Failure', 1, '2027-01-09 02:04:22.073938+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental java.time.Instant', 1, '2027-01-09 02:04:22.143947+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2027-01-09 02:03:52.35001+00', '6', NULL, NULL, true, 1, 1058943131276293860);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 2, '2026-01-31 00:00:00+00', NULL, '2027-01-09 02:03:52.620105+00', '{"id":"2b9479ef-187b-4352-85cd-eda5fffc5a5f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approval\"","until":"2026-01-31T00:00:00Z"},"pending":{"call":{"kind":"RECEIVE","name":"Approval","isJoin":false},"key":"e6a905ab-9238-3db6-bb2e-8a39d93c4d44","until":"2026-01-31T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1058943131276293860);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 5, NULL, NULL, '2027-01-09 02:03:54.959341+00', '{"id":"ba5cdd0f-3342-45e3-8ddc-885731acbb0e","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"80fdfc43-5805-4a61-a280-3f83256a51ec":"trip:open"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 347362333359034163);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 8, NULL, NULL, '2027-01-09 02:03:54.99002+00', '{"id":"80fdfc43-5805-4a61-a280-3f83256a51ec","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"ff0b3a7e-175c-3fba-a98b-0a9c48b1141a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 347362333359034163);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2027-01-09 02:03:55.521178+00', '{"id":"4b0fbdd9-5b78-4457-a00d-8bcb3c77e072","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"be81778d-1d7f-4aa4-8d8c-af7ee5e5fd19":"trip:called-off"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 347362333359034163);
INSERT INTO public.talma_state VALUES ('invoice', 'open', 8, 4, NULL, NULL, '2027-01-09 02:03:57.454418+00', '{"id":"8fbb5cce-6099-479f-99e0-d0ee9f786ece","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"68d7de18-d3c0-3c78-9f3d-9ba208418661","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 9, NULL, NULL, '2027-01-09 02:03:56.058182+00', '{"id":"be81778d-1d7f-4aa4-8d8c-af7ee5e5fd19","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'CANCELLED', false, NULL, NULL, 347362333359034163);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2027-01-09 02:03:56.306436+00', '{"id":"f4dfd907-564f-47b5-8c26-05a10ad8e3e2","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"d3f4a9fe-af4a-3ff2-818a-4efa47ade19a","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:80)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 347362333359034163);
INSERT INTO public.talma_state VALUES ('invoice', 'fallback', 9, 4, NULL, NULL, '2027-01-09 02:03:57.855307+00', '{"id":"c603ecc3-9c09-4cb2-9d1f-136c1741a857","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"card\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a065bab8-64df-3132-af25-f82a954b5755","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 78, 1, NULL, NULL, '2027-01-09 02:04:17.220284+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('invoice', 'helpless', 10, 3, NULL, NULL, '2027-01-09 02:03:57.971663+00', '{"id":"694abb4b-af16-42fe-b9e8-ca1d42456aaa","trace":{},"status":{"phase":"STUCK","detail":"the step \"book\" waits for help: java.io.IOException: the service is down; with WorkflowType.withKeepTrying, Talma retries such a step by itself","until":null},"pending":{"call":{"kind":"STEP","name":"book","isJoin":false},"key":"3c6eeaa3-0c11-37ae-8678-71f9d9ecb869","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('invoice', 'rejected', 11, 6, NULL, NULL, '2027-01-09 02:03:58.557015+00', '{"id":"d6dfc711-d21a-4b77-9533-654061c120cc","trace":{},"status":{"phase":"FAILED","detail":"The step \"book\" has failed: no such account","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":"successor","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2025-12-31T23:59:55Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('invoice', 'successor', 12, 5, NULL, NULL, '2027-01-09 02:03:58.598054+00', '{"id":"bdb27454-52e7-4386-a2cb-9d85e4c912c6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"e6dda39e-5b35-3e52-bfb7-bc8d4aa8b72e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"rejected","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('export', 'halted', 13, 3, '2026-01-01 00:00:55+00', NULL, '2027-01-09 02:03:58.818607+00', '{"id":"56ca8cbd-3c69-447b-bb34-261c49bc073c","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"1c8879b4-774f-3ea4-a5de-0d32dfb8b986","until":null,"attempts":0,"failure":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:328)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":{"key":"1c8879b4-774f-3ea4-a5de-0d32dfb8b986","starts":["849b76430d13d26b"]},"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:328)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('export', 'slow', 14, 3, '2026-01-01 00:00:06+00', NULL, '2027-01-09 02:03:58.979247+00', '{"id":"f3fb56db-f7b7-4a64-8033-18ab53598551","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"7c3abc73-215b-3ea0-9654-697181416fe3","until":"2025-12-31T23:59:56Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:101)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('export', 'queued', 15, 4, '2026-01-01 00:00:57+00', NULL, '2027-01-09 02:03:59.195383+00', '{"id":"892dabc0-a4f9-4265-ae01-92d74c1ed243","trace":{},"status":{"phase":"WAITING","detail":"a retry lane for the next attempt of the step \"upload\", after java.io.IOException: the service is down","until":"2026-01-01T00:00:57Z"},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"86ebce8e-8491-32ee-a4f6-bc703fd32cbf","until":"2025-12-31T23:59:57Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:56Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1350461312679625199);
INSERT INTO public.talma_state VALUES ('booking', 'late', 17, 3, '2026-01-01 00:10:00+00', NULL, '2027-01-09 02:04:00.432011+00', '{"id":"a140f586-5d4f-4cbc-bd56-c76a16cfb168","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after dev.talma.workflow.NothingToUndoException: no such payment","until":"2026-01-01T00:10:00Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"2105b522-aba8-33bf-8600-19d4ddd521ff","until":"2026-01-01T00:10:00Z","attempts":0,"failure":{"exception":"dev.talma.workflow.NothingToUndoException","message":"no such payment","trace":"dev.talma.workflow.NothingToUndoException: no such payment\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:75)\n\tat dev.talma.upgrade.Bookings.lambda$book$1(Bookings.java:54)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$undoOf$0(WorkflowFacade.java:293)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$registerUndo$0(WorkflowFacade.java:276)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:244)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:87)\n\tat dev.talma.workflow.internal.run.Rollback.forEach(Rollback.java:68)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:57)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:94)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2394896290664003040);
INSERT INTO public.talma_state VALUES ('booking', 'hanging', 16, 5, '2026-01-01 00:00:00.880819+00', NULL, '2027-01-09 02:04:00.267051+00', '{"id":"70066cea-982a-47bb-bada-783fff06d8cc","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S","until":"2026-01-01T00:00:00.880819221Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"667418ee-becc-3962-973d-e6ecb7970261","until":"2026-01-01T00:00:00.880819221Z","attempts":1,"failure":{"exception":"java.util.concurrent.TimeoutException","message":"The attempt has taken longer than PT2S","trace":"java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S\n\tat dev.talma.workflow.internal.run.AttemptExecutor.late(AttemptExecutor.java:484)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.giveUp(AttemptExecutor.java:471)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$2(AttemptExecutor.java:282)\n\tat dev.talma.testkit.VirtualTime.runUntil(VirtualTime.java:462)\n\tat dev.talma.testkit.VirtualTime.move(VirtualTime.java:431)\n\tat dev.talma.testkit.VirtualTime.advance(VirtualTime.java:257)\n\tat dev.talma.upgrade.Bookings.write(Bookings.java:94)\n\tat dev.talma.upgrade.ReleasedDataWriter.write(ReleasedDataWriter.java:97)\n\tat dev.talma.upgrade.ReleasedDataWriter.writeInto(ReleasedDataWriter.java:70)\n\tat dev.talma.upgrade.ReleasedDataWriter.main(ReleasedDataWriter.java:47)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:58Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2394896290664003040);
INSERT INTO public.talma_state VALUES ('booking', 'paid', 20, 4, NULL, NULL, '2027-01-09 02:04:00.923333+00', '{"id":"92a387f8-39f0-4b64-b3a4-6580cd9786a7","trace":{},"status":{"phase":"FAILED","detail":"no ticket","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 2394896290664003040);
INSERT INTO public.talma_state VALUES ('booking', 'offline', 18, 4, '2026-01-01 00:00:45.449+00', NULL, '2027-01-09 02:04:00.592208+00', '{"id":"f189db8a-1301-4268-9d55-a12eca906c82","trace":{},"status":{"phase":"STUCK","detail":"the step \"ticket\" keeps failing: java.io.IOException: the printer is down","until":"2026-01-01T00:00:45.449Z"},"pending":{"call":{"kind":"STEP","name":"ticket","isJoin":false},"key":"35ef44e7-e579-32d8-9636-6fc1a0e6a797","until":"2026-01-01T00:00:45.449Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the printer is down","trace":"java.io.IOException: the printer is down\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:77)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 2394896290664003040);
INSERT INTO public.talma_state VALUES ('seat', '12a', 21, 1, '2026-01-01 00:10:00+00', NULL, '2027-01-09 02:04:01.189952+00', '{"state":"held","data":0}', NULL, NULL, NULL, NULL, 386400291081445406);
INSERT INTO public.talma_state VALUES ('booking', 'unreleased', 19, 4, NULL, NULL, '2027-01-09 02:04:00.775539+00', '{"id":"82975f6d-c5ae-4b15-adaa-2a6be02b63b0","trace":{},"status":{"phase":"FAILED","detail":"The step \"seat\" has failed: java.io.IOException: the answer is lost","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":"these steps have failed or were cancelled, and the undo that their undoneBy names has not run: the step \"seat\"","legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 2394896290664003040);
INSERT INTO public.talma_state VALUES ('wishes', 'ada', 22, 1, NULL, NULL, '2027-01-09 02:04:01.212655+00', '{"items":["tea","tea"]}', NULL, NULL, NULL, NULL, 386400291081445406);
INSERT INTO public.talma_state VALUES ('deposit-bank', 'ada', 34, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-09 02:04:04.563904+00', NULL, NULL, NULL, NULL, NULL, 1509193932692152383);
INSERT INTO public.talma_state VALUES ('till', 'north', 25, 2, NULL, NULL, '2027-01-09 02:04:01.284505+00', '5', NULL, NULL, NULL, NULL, 4256165135221655315);
INSERT INTO public.talma_state VALUES ('locker', '1', 26, 1, '2026-01-01 00:10:00+00', NULL, '2027-01-09 02:04:02.905605+00', '{"state":"rented","data":0}', NULL, NULL, NULL, NULL, 3479498475693179916);
INSERT INTO public.talma_state VALUES ('locker-fee', '1', 27, 1, NULL, NULL, '2027-01-09 02:04:03.068549+00', '{"cents":120}', NULL, NULL, NULL, NULL, 3479498475693179916);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'ada', 28, 1, NULL, NULL, '2027-01-09 02:04:03.100944+00', '{"name":" ada "}', NULL, NULL, NULL, NULL, 3479498475693179916);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'bob', 29, 1, NULL, NULL, '2027-01-09 02:04:03.586386+00', '{"name":"nobody","visits":0}', NULL, NULL, NULL, NULL, 1277791693734355190);
INSERT INTO public.talma_state VALUES ('deposit', '1', 30, 2, NULL, NULL, '2027-01-09 02:04:04.74724+00', '{"id":"4dbbb7d9-0242-4e40-9f6b-23cb0eaaaa6e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"7611eef7-73b7-32f7-81d9-8e99acbd08e1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1509193932692152383);
INSERT INTO public.talma_state VALUES ('shipment', 'legacy', 52, 5, NULL, NULL, '2027-01-09 02:04:09.116006+00', '{"id":"10dc5cc2-c3c8-4bd8-8efd-54b8284b2002","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"charge\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"441c7ecd-c72e-309b-a643-509d3fea4d19","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":0,"parkedSignals":[]},"ended":null,"tied":"BA==","starters":null,"remains":null,"callers":{"first":1,"retried":[]}}', 'WAITING', false, NULL, NULL, 3181521534236213625);
INSERT INTO public.talma_state VALUES ('basket', 'ada', 36, 2, NULL, NULL, '2027-01-09 02:04:06.017242+00', '1', NULL, NULL, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'of ada', 37, 2, NULL, NULL, '2027-01-09 02:04:05.907875+00', '{"id":"8d1ab429-f840-4738-afbb-d09bfc83b9fd","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"83ff3fb6-70bb-3274-a855-f196e2823719","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"ada"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"196e8e63-3e52-3f79-a261-5d0c17bffb69":{"actor":"196e8e63-3e52-3f79-a261-5d0c17bffb69","id":"bd18e9f3-7b6a-4e97-92aa-d281e7c852c8","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'of bob', 39, 2, NULL, NULL, '2027-01-09 02:04:06.039557+00', '{"id":"6f9146ed-baf4-4e69-a897-9b7b90fc3785","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"46b5aad3-d8fb-349c-9931-e3c82b089c7e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"bob"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd":{"actor":"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd","id":"ed36b747-170f-4666-9537-8f538a750721","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'charged', 42, 6, NULL, NULL, '2027-01-09 02:04:06.890889+00', '{"id":"61b14c27-1a8a-41db-a6fe-bce8b5d7f819","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as shipment:charged fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"charged fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('basket', 'bob', 41, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-09 02:04:06.15251+00', NULL, NULL, NULL, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'charged fork', 43, 4, '2026-01-01 00:01:00+00', NULL, '2027-01-09 02:04:06.918393+00', '{"id":"61b14c27-1a8a-41db-a6fe-bce8b5d7f819","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug before the first step","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug before the first step","trace":"java.lang.IllegalStateException: a bug before the first step\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:122)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":{"name":"charged","calls":3,"changes":[],"effects":{},"succeeded":["6173361e-9a71-3237-a01b-d5c5724b094d"],"undos":{},"firstUses":{"6173361e-9a71-3237-a01b-d5c5724b094d":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{"6173361e-9a71-3237-a01b-d5c5724b094d":{"type":"-","json":"null"}},"inputs":{},"tied":[1]},"origin":"charged","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'only parcel', 45, 3, NULL, NULL, '2027-01-09 02:04:07.081094+00', '{"id":"9a3aa135-4c13-4eae-ac76-c3b8f8a70474","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"aa26b824-8d87-4966-a604-fc486e54ef08":"shipment:first run"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'first run', 44, 9, NULL, NULL, '2027-01-09 02:04:07.242624+00', '{"id":"aa26b824-8d87-4966-a604-fc486e54ef08","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{"99a4e6d2-8426-30c8-a808-2d3f6f246264":"NO"},"successor":"second run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'second run', 46, 6, NULL, NULL, '2027-01-09 02:04:07.355702+00', '{"id":"0418bbaf-3a5d-4577-92b8-f7b193b48eff","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"first run","fork":null,"restart":null,"undone":{},"successor":"third run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'third run', 47, 4, NULL, NULL, '2027-01-09 02:04:07.360225+00', '{"id":"c3b1944e-f07a-4f9f-a747-fd86427cad2f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"cba6f861-c138-309e-b1c2-ba0b074a859d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"second run","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":["first run"]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('till', 'south', 50, 1, NULL, NULL, '2027-01-09 02:04:07.548435+00', '1', NULL, NULL, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'signalled', 48, 3, NULL, NULL, '2027-01-09 02:04:07.595593+00', '{"id":"53624230-6c40-4170-bf7a-252fea4044c6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"1dfc4172-7a0f-3a49-8455-66a1f76b5d38","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":2,"retried":[{"place":2,"caller":"67137b96-ff87-34f3-82a9-9a709039c6cb"}]}}', 'WAITING', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('shipment', 'unread', 51, 4, NULL, NULL, '2027-01-09 02:04:07.756166+00', '{"id":"55bed825-01ed-4a43-9a72-837404101cd7","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[3]},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'DONE', false, NULL, NULL, 4058866810572202095);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 55, 1, NULL, NULL, '2027-01-09 02:04:10.573522+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 4079947956861707080);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 56, 1, NULL, NULL, '2027-01-09 02:04:10.573522+00', '0', NULL, NULL, NULL, NULL, 4079947956861707080);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 58, 2, NULL, NULL, '2027-01-09 02:04:10.828754+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 4079947956861707080);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 57, 3, NULL, NULL, '2027-01-09 02:04:10.980569+00', '2', NULL, NULL, NULL, NULL, 4079947956861707080);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 59, 12, '2025-12-31 23:00:07.26738+00', NULL, '2027-01-09 02:04:11.839105+00', '{"id":"183cdebe-6a6d-4a2f-954d-a029656ed053","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:07.267380967Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"525d3a5b-b4f1-3f56-aab3-56c795fbbff2","until":"2025-12-31T23:00:07.267380967Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$addUntied$0(UndoRegistry.java:76)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:244)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:87)\n\tat dev.talma.workflow.internal.run.Rollback.forEach(Rollback.java:68)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:57)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:94)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:94)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4079947956861707080);
INSERT INTO public.talma_state VALUES ('shipment', 'exchange', 69, 2, '2026-01-01 00:00:01.061862+00', NULL, '2027-01-09 02:04:07.623766+00', '{"id":"791de1ba-d1fb-4435-855d-47546bbe7441","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"convert\", after java.io.IOException: the mail server is down","until":"2026-01-01T00:00:01.061862897Z"},"pending":{"call":{"kind":"STEP","name":"convert","isJoin":false},"key":"14185bb3-a7d3-38b8-9326-2d3216ca032e","until":"2026-01-01T00:00:01.061862897Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the mail server is down","trace":"java.io.IOException: the mail server is down\n\tat dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)\n\tat dev.talma.upgrade.Shipments.convert(Shipments.java:143)\n\tat dev.talma.upgrade.Shipments.lambda$ship$0(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:306)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"convert","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 62, 5, NULL, NULL, '2027-01-09 02:04:16.143049+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 60, 3, '2025-12-31 23:00:13+00', NULL, '2027-01-09 02:04:11.92496+00', '{"id":"c4dd2bcd-5a95-46fe-b4c7-11e96aa4cff5","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 4079947956861707080);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 66, 1, NULL, NULL, '2027-01-09 02:04:15.787638+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 67, 1, '2026-01-01 01:30:00+00', NULL, '2027-01-09 02:04:15.940253+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 70, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 71, 2, NULL, NULL, '2027-01-09 02:04:16.131255+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 74, 3, NULL, NULL, '2027-01-09 02:04:16.719454+00', '{"id":"b9675934-3f98-4aa6-8bbd-856750aea576","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"80771a5b-2d9e-3602-b8af-1f92f14a4548","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'ended', 72, 4, NULL, NULL, '2027-01-09 02:04:16.456941+00', '{"id":"4576d927-ef65-4dfb-bd60-a21453340ec2","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 73, 2, '2026-01-02 00:00:00+00', NULL, '2027-01-09 02:04:16.587709+00', '{"id":"62655806-d340-4947-b570-c04f22e111ea","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"dd65b185-f838-32fb-99a6-5ecb7726d2bb","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('inspection', 'job', 65, 2, '2026-01-01 00:30:00+00', '2026-01-01 00:10:00+00', '2027-01-09 02:04:22.377331+00', NULL, NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 75, 4, '2026-01-01 01:00:00+00', NULL, '2027-01-09 02:04:16.900816+00', '{"id":"b0a53742-f018-41fa-ac87-87137a86d305","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"f9ea8d59-2f89-3b6d-8281-e736f45ba3bc","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:221)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 63, 5, NULL, NULL, '2027-01-09 02:04:21.563625+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"5989c60d-d6fc-3a76-891f-6c5e2834bd59","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'booked', 76, 5, NULL, NULL, '2027-01-09 02:04:17.059451+00', '{"id":"385cbff3-7c00-4efe-89cf-b1d404684c5c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"5b9497bc-3fab-3272-8609-390e76dabf25","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 64, 3, NULL, NULL, '2027-01-09 02:04:21.891329+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"21cf9e72-78a0-4499-923e-f17fb77a1b74","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'changed', 85, 3, NULL, NULL, '2027-01-09 02:04:18.189043+00', '{"id":"41c27726-4f5b-4b1d-90db-998739b1bede","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"dd86300c-1f16-39ab-8fca-a4ec0c123286","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 82, 5, NULL, NULL, '2027-01-09 02:04:17.818361+00', '{"id":"b2cf832c-6a77-424d-9ff5-aa0ce1d10500","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 81, 5, NULL, NULL, '2027-01-09 02:04:17.890126+00', '{"id":"bb5f1b37-549e-40f0-84a5-fb25366227c0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0be25c59-569f-3fab-ab5c-28a8e0f00fe9","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'paid', 77, 5, NULL, NULL, '2027-01-09 02:04:17.402958+00', '{"id":"fecb19b9-f00b-42a4-866b-c545963205e1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"b20d63d7-6935-36cd-afc0-3b9a9639034e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 84, 2, NULL, NULL, '2027-01-09 02:04:17.983481+00', '{"id":"1c4a7308-f1d6-42ec-8ce3-d04b9ebeb8db","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"cf256962-1ee4-3a79-972f-f8fb62101da0","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"d7436d2d-f88d-3937-8196-cee63fbc7fe1":{"actor":"d7436d2d-f88d-3937-8196-cee63fbc7fe1","id":"904f64be-c268-44aa-b1de-920622f18816","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 86, 2, NULL, NULL, '2027-01-09 02:04:18.304053+00', '{"id":"6b92bd83-a8d6-4b3d-832b-a064e9b689aa","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"68ef495f-ad94-3fb8-af5c-f57019924a78","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 87, 2, '2026-01-01 00:01:00+00', NULL, '2027-01-09 02:04:18.383299+00', '{"id":"472b2d1a-60a5-4e76-b622-7b688800749b","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:55)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:55)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:73)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:30)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:23)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 88, 3, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:18.461469+00', '{"id":"3b49076d-f318-4bae-bc16-8986015aa670","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 93, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:18.896694+00', '{"id":"11e0e443-39fc-46a5-b8ac-ca7dadadb4d4","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 80, 3, NULL, NULL, '2027-01-09 02:04:17.547473+00', '{"id":"1e1e1860-7046-4ac5-bdba-dbf46e149639","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"b9effa63-9a57-3835-8309-04aabc7f330e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"0ed6fb27-cab6-42d3-b789-1ed227cd0ec5 job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"478b0f0a-7969-3b98-a55e-0ec9bfe30865"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"0ed6fb27-cab6-42d3-b789-1ed227cd0ec5":"job:parent"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'parent', 79, 4, NULL, NULL, '2027-01-09 02:04:17.671339+00', '{"id":"0ed6fb27-cab6-42d3-b789-1ed227cd0ec5","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"478b0f0a-7969-3b98-a55e-0ec9bfe30865","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('client', 'grace', 83, 2, NULL, NULL, '2027-01-09 02:04:18.170494+00', '{"all":[]}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 96, 1, NULL, NULL, '2027-01-09 02:04:18.971455+00', '{"id":"ed16ad5e-a8a1-4417-a638-106d585248ed","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('rental', 'unused', 173, 2, NULL, NULL, '2027-01-09 02:04:22.200875+00', '{"id":"51a14c40-00da-439e-91a8-237176076c50","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"542625dc-28c4-3e51-82a0-f804ea2bb807","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('station', 'office', 171, 1, NULL, NULL, '2027-01-09 02:04:22.486698+00', '0', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('station', 'city', 172, 1, NULL, NULL, '2027-01-09 02:04:22.549703+00', '3', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('station', 'north', 169, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:22.586275+00', '0', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('basket', 'ivy', 185, 1, NULL, NULL, '2027-01-09 02:04:22.751376+00', '0', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'family', 105, 5, NULL, NULL, '2027-01-09 02:04:20.137689+00', '{"id":"8041845a-dfe1-4cfe-9a3f-3ecba2b4dad7","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"4620b788-01f6-3dfe-8ea0-624299ae53e2","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"4620b788-01f6-3dfe-8ea0-624299ae53e2","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":"8041845a-dfe1-4cfe-9a3f-3ecba2b4dad7 order:family/child"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 90, 2, NULL, NULL, '2027-01-09 02:04:18.639594+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 98, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:19.619039+00', '{"id":"c94d3d64-4b65-495e-a88c-d839bdaf50fd","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"150c53ea-b1b1-37dc-a930-5efe1f101b70","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"150c53ea-b1b1-37dc-a930-5efe1f101b70","since":"2026-01-01T00:00:00Z","entries":8,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"7fde9307-8186-3219-a3ec-e57bf85b67d4":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"7fde9307-8186-3219-a3ec-e57bf85b67d4","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:117)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$1(WorkflowFacade.java:361)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$0(WorkflowFacade.java:356)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:41)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:30)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:179)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:136)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null,"wholeFailure":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Dg==","starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 111, 3, NULL, NULL, '2027-01-09 02:04:20.119829+00', '{"id":"2f3eb384-34c8-4e8d-b9ea-c5e2e38b009b","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"f6bc65eb-5d35-3221-8dc3-8781fa1badd3","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'offered', 102, 3, '2026-01-04 00:00:00+00', NULL, '2027-01-09 02:04:19.767803+00', '{"id":"b1f1619a-987f-4ffb-8908-ffd90dcd99c5","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"1dc209bb-b6d8-33bd-af31-3fe7e906b577","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"1dc209bb-b6d8-33bd-af31-3fe7e906b577","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 107, 4, NULL, NULL, '2027-01-09 02:04:20.020181+00', '{"id":"0dfb9adf-279c-4659-90a7-0e993be87202","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0e265283-28c1-360a-816c-0a900e5510a1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"8041845a-dfe1-4cfe-9a3f-3ecba2b4dad7 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"8041845a-dfe1-4cfe-9a3f-3ecba2b4dad7":"order:family"},"holders":{"8041845a-dfe1-4cfe-9a3f-3ecba2b4dad7":"order:family"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'fork', 120, 5, NULL, NULL, '2027-01-09 02:04:20.60253+00', '{"id":"dafccbd5-8958-4c4b-893f-2286c4e34150","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"86fe4732-3ab4-3df7-8da1-8c6fd7441212","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{"377c5b97-e43b-3245-a93f-02024f54d276":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{},"tied":[1]},"origin":"origin","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 129, 3, NULL, NULL, '2027-01-09 02:04:20.918217+00', '{"id":"ab415607-e43b-441f-979e-8bbe90f18125","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"a7f20bd4-8b41-3f07-9b49-f5d372db47b1","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 124, 3, NULL, NULL, '2027-01-09 02:04:20.764224+00', '{"id":"fb4f932a-26a6-4202-b048-a2cbfaa13c29","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"69cf6fb7-5743-3c03-b0a2-817f64329e83","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('job', 'paying', 210, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:18.575186+00', '{"id":"1f3043ba-e08f-4099-a7c8-a46e37c532f6","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 144, 2, NULL, NULL, '2027-01-09 02:04:21.587899+00', '{"id":"988f46f2-6f99-4c1c-a5db-174bf8c1d543","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"ea096b9e-60ee-343c-b2b2-17be11382dd2","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'declined', 117, 4, NULL, NULL, '2027-01-09 02:04:20.381132+00', '{"id":"86c9ff98-4085-4e36-b944-3a1943712744","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'origin', 115, 5, NULL, NULL, '2027-01-09 02:04:20.551577+00', '{"id":"dafccbd5-8958-4c4b-893f-2286c4e34150","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 141, 2, NULL, NULL, '2027-01-09 02:04:21.484208+00', '{"id":"a07c81b2-9bd1-40c7-bfd6-02f34dd84b61","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"98ac42eb-1c58-38f2-9633-43e33ef19a03","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 152, 2, NULL, NULL, '2027-01-09 02:04:21.91361+00', '{"id":"c15a491e-76aa-4277-a772-388ad4fc1a33","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"c15a491e-76aa-4277-a772-388ad4fc1a33","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('rental', 'docked', 178, 3, NULL, NULL, '2027-01-09 02:04:22.045362+00', '{"id":"7f5e5185-bb48-4782-a5eb-710db304b913","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"b7f8301d-b256-36b8-a9a7-beea052a8c49","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'importing', 131, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:21.1175+00', '{"id":"3eac9557-9a97-426a-aab9-1ac1a7af4697","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"2ea62ece-e0f7-3be4-9ad8-7c33e9ec362b":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'holder', 135, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:21.16767+00', '{"id":"fef9455b-d47c-48b5-abb0-dcd123e88f0b","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 138, 2, NULL, NULL, '2027-01-09 02:04:21.365708+00', '{"id":"24907abf-c06d-4e30-9612-5284393866af","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"337a03ce-2a71-33b7-8192-23c9cfb84289","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 148, 5, NULL, NULL, '2027-01-09 02:04:21.843063+00', '{"id":"21cf9e72-78a0-4499-923e-f17fb77a1b74","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"8b0f11df-fbb3-3103-98a1-a78ab60630ac","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"21cf9e72-78a0-4499-923e-f17fb77a1b74","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[]},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('basket', 'eve', 177, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:22.675208+00', '1', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('basket', 'dan', 182, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:22.819133+00', '0', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 194, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-09 02:04:22.968872+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 196, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-09 02:04:22.99073+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 198, 1, '2026-01-01 01:00:00+00', NULL, '2027-01-09 02:04:23.020788+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 199, 1, '2026-01-01 02:00:00+00', NULL, '2027-01-09 02:04:23.063123+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 205, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:23.202153+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 206, 1, NULL, NULL, '2027-01-09 02:04:23.232789+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('rental', 'offline', 156, 3, '2026-01-01 00:00:01.04532+00', NULL, '2027-01-09 02:04:22.068633+00', '{"id":"e637c4f2-310d-460e-aa2c-c0b833d6c1f8","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"card\", after java.io.IOException: the bank is down","until":"2026-01-01T00:00:01.045320311Z"},"pending":{"call":{"kind":"STEP","name":"card","isJoin":false},"key":"801527c3-2b1a-3f0e-b21e-bb58e2d2dbe2","until":"2026-01-01T00:00:01.045320311Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:110)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:382)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:690)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:382)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('rental', 'overdrawn', 159, 3, NULL, NULL, '2027-01-09 02:04:22.110533+00', '{"id":"585e8521-0d0e-4d44-aa5a-4a0cf2354645","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"cf6fd34f-8592-3144-9a8c-abfea7180201","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('rental', 'tandem', 161, 3, '2026-01-01 01:00:00+00', NULL, '2027-01-09 02:04:22.209351+00', '{"id":"0407d783-98e6-465c-b90f-b0dc55f7e6b7","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"front and rear\"","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"front and rear","isJoin":true},"key":"77e27e17-bad9-3cf3-8c7a-d483f640fb43","until":"2026-01-01T01:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"77e27e17-bad9-3cf3-8c7a-d483f640fb43","since":"2026-01-01T00:00:00Z","entries":5,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('till', 'east', 186, 1, NULL, NULL, '2027-01-09 02:04:22.793781+00', '0', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 193, 1, NULL, NULL, '2027-01-09 02:04:22.936333+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 189, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-09 02:04:23.135967+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 204, 1, NULL, NULL, '2027-01-09 02:04:22.904366+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 3592995254561385407);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('restock', 'begun', 'wake', '2026-01-31 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'halted', 'wake', '2026-01-01 00:00:55+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'queued', 'wake', '2026-01-01 00:00:57+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'hanging', 'wake', '2026-01-01 00:00:00.880819+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'late', 'wake', '2026-01-01 00:10:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'offline', 'wake', '2026-01-01 00:00:45.449+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:state timeout', '2026-01-01 00:10:00+00', NULL, '[{"timeout of state":"java.lang.String:held","content":"java.lang.String:a+%22late%22+guest"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Seat.HOLD', '2026-01-01 00:30:00+00', NULL, '[{"timeout":"dev.talma.upgrade.Kiosks$Seat:HOLD","content":"java.time.Duration:PT1M"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Long 7', '2026-01-01 00:20:00+00', NULL, '[{"timeout":"java.lang.Long:7","message":"PAY"}]');
INSERT INTO public.talma_timer VALUES ('locker', '1', 'talma:timeout Door 1175077997', '2026-01-01 00:10:00+00', NULL, '[{"timeout":{"name":{"class":"dev.talma.upgrade.Lockers$Door","value":{"number":7}},"content":{"class":"dev.talma.upgrade.Lockers$Notes","value":{"lines":["key",null]}}}}]');
INSERT INTO public.talma_timer VALUES ('shipment', 'charged fork', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('shipment', 'exchange', 'wake', '2026-01-01 00:00:01.061862+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:07.26738+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('inspection', 'job', 'inspection', '2026-01-01 00:30:00+00', NULL, '{"on schedule":"cron Z 30 * * * *","message":"DONE"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('rental', 'offline', 'wake', '2026-01-01 00:00:01.04532+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 233, true);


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



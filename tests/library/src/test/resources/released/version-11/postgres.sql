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

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1799559699664665-3f0743c7-f744-4285-aab4-f12f90339b31', 'db97041e-2a19-48a3-88d2-e28cc01614fd', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');
INSERT INTO public.talma_action VALUES ('inspection', 'job', '1799559721005062-c957bf0d-e1ed-442c-a353-bba9176a2bec', '', '2026-01-01 00:00:00+00', 'ada', 'pause-job', 'pause the job inspection', '', 'active', '', 'DONE', '', 'inspection', 'job', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.000185+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.004595+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.007958+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.007943+00', NULL);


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
INSERT INTO public.talma_ended VALUES ('label', '1', 'ABANDONED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('label', '2', 'ABANDONED', '2026-01-01 00:00:00+00');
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
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'ENDED java.lang.String fe1eece1-8940-42a1-b520-940e17e4ebc7 hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 5, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 3, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'ENDED java.lang.String db97041e-2a19-48a3-88d2-e28cc01614fd hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 5, 'JOIN - hotel:called-off', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 6, 'RECEIVE !cancelled Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 7, 'THROW !failed CANCELLED', '{"exception":"dev.talma.workflow.WorkflowCancelledException","message":"Cancelled at the wait for the message \"Go\"","trace":"dev.talma.workflow.WorkflowCancelledException: Cancelled at the wait for the message \"Go\"\n\tat dev.talma.workflow.PackageAccess.cancelled(PackageAccess.java:40)\n\tat java.base/java.util.Optional.map(Optional.java:260)\n\tat dev.talma.workflow.internal.run.CancellationScope.cancellation(CancellationScope.java:97)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:85)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:61)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO hotel:called-off');
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 8, 'UNDO - hotel:called-off', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 3, 'STEP !failed card', '{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$0(Invoices.java:67)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:65)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false}', '1767225595000 0 1', 'STEP wallet');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 4, 'STEP - wallet', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 5, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 4, 'STEP !failed book', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such account","trace":"dev.talma.workflow.WorkflowFailedException: no such account\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:95)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":true}', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"book\" has failed: no such account","trace":"dev.talma.workflow.StepFailedException: The step \"book\" has failed: no such account\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225595000 0 0', 'UNDO card');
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
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"sold out","trace":"dev.talma.workflow.WorkflowFailedException: sold out\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:59)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225598000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 3, 'STEP !failed charge', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$0(Bookings.java:51)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"charge\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"charge\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 4, 'STEP !failed seat', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$2(Bookings.java:57)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"seat\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"seat\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 6, 'STEP !refused ticket', '{"exception":"dev.talma.workflow.StepRejectedException","message":"no such address","trace":"dev.talma.workflow.StepRejectedException: no such address\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:78)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no ticket","trace":"dev.talma.workflow.WorkflowFailedException: no ticket\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:65)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 3, 'ENDED !replied askOnce deposit-bank:ada 38f0f649-bc20-394f-9f79-5b4c2d0260e9', '4711', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 4, 'ENDED !threw askOnce deposit-bank:ada dbe43d54-90c9-3f99-aed9-f365152c7a0b', '{"type":"dev.talma.RequestFailedException","message":"wallets:/deposit-bank:ada failed to reply to dev.talma.upgrade.Deposits$Hold: dev.talma.upgrade.Deposits$NoFunds: no funds","fields":{},"cause":{"type":"dev.talma.upgrade.Deposits$NoFunds","message":"no funds","fields":{"missing":"4242"},"cause":null}}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 5, 'ENDED !threw askOnce deposit-bank:ada d03bbf59-ee11-3c17-ad69-49618c611f93', '{"type":"dev.talma.RequestFailedException","message":"wallets:/deposit-bank:ada failed to reply to dev.talma.upgrade.Deposits$Hold: dev.talma.durable.ReusedIdException: wallets:/deposit-bank:ada has handled another request with the id \"room\" before: it had other values. This dev.talma.upgrade.Deposits$Hold was not handled, and the earlier request may have succeeded. Use another id only for a new request. In a repetition, send the same values, or continue with ReusedIdException.firstReply()","fields":{},"cause":{"type":"dev.talma.durable.ReusedIdException","message":"wallets:/deposit-bank:ada has handled another request with the id \"room\" before: it had other values. This dev.talma.upgrade.Deposits$Hold was not handled, and the earlier request may have succeeded. Use another id only for a new request. In a repetition, send the same values, or continue with ReusedIdException.firstReply()","fields":{},"cause":null}}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 6, 'ENDED !replied askOnce deposit-bank:ada d03bbf59-ee11-3c17-ad69-49618c611f93', '4711', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('deposit', '1', 7, 'ENDED !replied Deliver deposit:other d2b444c6-96c1-3f3d-86fc-97c0e7dc001a', '{"reason":"NOT_STARTED","refusal":"The message \"1\" was not delivered. The workflow deposit:other was not started, or its start is still on its way, or it was deleted after its retention","isTemporary":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('label', '1', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('label', '1', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('label', '2', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('label', '2', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('label', 'reprint', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('label', 'reprint', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('label', 'reprint', 3, 'STEP java.lang.String print', '"331e4847-ae0c-32d3-ba70-bdc80729419d"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 1, 'INPUT java.lang.String input', '"calls"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 3, 'ENDED !threw askOnce insurer:north f96e1b5a-3b35-38c2-8840-d1df4baf7fe3', '{"type":"dev.talma.TargetStoppedException","message":"wallets:/insurer:north crashed before it replied to dev.talma.upgrade.Claims$Review: java.lang.IllegalStateException: no files","fields":{},"cause":{"type":"java.lang.IllegalStateException","message":"no files","fields":{},"cause":null}}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 4, 'ENDED !threw askOnce insurer:north f96e1b5a-3b35-38c2-8840-d1df4baf7fe3', '{"type":"java.lang.IllegalStateException","message":"no files","fields":{},"cause":null}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 5, 'ENDED !threw askOnce insurer:south f96e1b5a-3b35-38c2-8840-d1df4baf7fe3', '{"type":"dev.talma.NotAnsweredException","message":"wallets:/insurer:south handled dev.talma.upgrade.Claims$Review and did not reply. It has to call ctx.reply, or ctx.deferReply to reply later, before it goes on to the next message","fields":{},"cause":null}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 6, 'ENDED !replied Start claim:erased 328b8239-b4d7-3efc-911f-fd968a25c688', '{"reason":null,"refusal":null,"isTemporary":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 7, 'ENDED !replied Deliver claim:erased d2b444c6-96c1-3f3d-86fc-97c0e7dc001a', '{"reason":null,"refusal":null,"isTemporary":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'calls', 8, 'ENDED !replied Cancel claim:erased 328b8239-b4d7-3efc-911f-fd968a25c688', '{"reason":null,"refusal":null,"isTemporary":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'rejected', 1, 'INPUT java.lang.String input', '"rejected"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('claim', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 1, 'INPUT java.lang.String input', '"loop"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 3, 'ENDED !sorted inOrder c0297332-90f0-33bc-93c4-7b6d79187edb', 'null', '1767225600000 0 0', 'STEP bob');
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 4, 'STEP - bob', 'null', '1767225600000 0 1', 'STEP eve');
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 5, 'STEP - eve', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'fee', 1, 'INPUT java.lang.String input', '"fee"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'fee', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'fee', 3, 'ENDED !threw askOnce subscription-account:fees a0eb92aa-da16-3fe1-a0d7-9f9375c10675', '{"type":"dev.talma.TargetStoppedException","message":"wallets:/subscription-account:fees crashed before it replied to dev.talma.upgrade.Subscriptions$Book: java.lang.IllegalStateException: planned","fields":{},"cause":{"type":"java.lang.IllegalStateException","message":"planned","fields":{},"cause":null}}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'fee', 4, 'ENDED !threw askOnce subscription-account:fees a0eb92aa-da16-3fe1-a0d7-9f9375c10675', '{"type":"java.lang.IllegalStateException","message":"planned","fields":{},"cause":null}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'fee', 5, 'ENDED !replied askOnce subscription-account:fees 4a2e1c56-71ca-3b3f-a085-b04160170704', '0', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'fee', 6, 'ENDED !replied askOnce subscription-account:fees a0eb92aa-da16-3fe1-a0d7-9f9375c10675 attempt 2', '4711', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 5, 'ENDED java.lang.String 9362dd1a-7c69-428e-a8d2-b7a6bc596a42 shipment:only parcel', '"shipped"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 6, 'JOIN - shipment:only parcel', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 1, 'INPUT java.lang.String input', '"wait"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 1, 'INPUT java.lang.String input', '"exchange"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 3, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid ffd7d329-c7af-317f-9046-8f8c852f6923', '{"cents":1}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 3, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 1, 'INPUT java.lang.String input', '"unread"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 3, 'STEP - address', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 4, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid payment', '{"cents":80}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 5, 'MESSAGE dev.talma.upgrade.Shipments$Go Go go', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 6, 'RECEIVE - Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 2, 'MESSAGE dev.talma.upgrade.Shipments$Go Go 1', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 3, 'RECEIVE - Go', 'null', '1767225600000 0 0', 'STEP charge');
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 4, 'STEP !failed charge', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"a duplicate","trace":"dev.talma.workflow.WorkflowFailedException: a duplicate\n\tat dev.talma.upgrade.Shipments.lambda$chargeAndCatch$0(Shipments.java:166)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Shipments.chargeAndCatch(Shipments.java:163)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:112)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 11, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222003064 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222003064 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222003064 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222003064 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ended', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ended', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 4, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"SLEEP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL_AND_NOTE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 4, 'MESSAGE dev.talma.upgrade.Jobs$Note Note note 1', '{"text":"an early note"}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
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
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:137)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:191)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:214)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":true}', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 4, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 5, 'ENDED java.util.List<java.lang.String> c2dcc0bb-52d7-4300-9dae-dfdcfe5a6658 job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'changed', 4, 'CHANGED - check', 'null', '1767225600000 0 0', 'STEP check');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 5, 'STEP dev.talma.upgrade.Jobs$Receipt check', '{"step":"check","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BUG"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 6, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 3, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 3, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"b6e9a450-eabc-3ab5-8eed-03172e9bd293","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"25671cc6-7db7-3c5d-adbb-693a9d7817ef","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"28223a52-c983-3445-94d2-95363289e493","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 3, 'STEP !refused card', '{"exception":"dev.talma.workflow.StepRejectedException","message":"declined","trace":"dev.talma.workflow.StepRejectedException: declined\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:111)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":true}', '1767225600000 0 1', 'STEP voucher');
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"1c4f793a-c08d-44d7-98c7-10a672a55c4a","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 4, 'STEP - voucher', 'null', '1767225600000 0 1', NULL);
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

INSERT INTO public.talma_failure VALUES ('92123f7a-cfe6-3b85-aff1-7c4a92da79ea', 'vault', 'kim', 'vault', 'kim', NULL, 1886975118171606778, '2026-01-01 00:00:00+00', '{"type":"Audit"}', 'BEGUN', 1, 0, '2026-01-01 00:00:00+00', 'The receiver has deferred or forwarded this request, and its answer can no longer come');
INSERT INTO public.talma_failure VALUES ('3dda1b90-0295-3d02-9303-fc700497e031', 'shipment', 'unread', 'shipment', 'unread', NULL, 1886975127618630786, '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"payment","messageClass":"Paid","message":{"type":"dev.talma.upgrade.Shipments$Paid","json":" {\"cents\":80}"},"sent":null,"isFromActor":true,"isUnread":true,"caller":null}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'The workflow shipment:unread has ended after it had confirmed the message "payment". The function has not read this signal, and a retry can deliver it only to a fork. Pass it to another workflow or handle it by hand, and then discard it. If such signals may be lost, name their class in withExpendableMessages');
INSERT INTO public.talma_failure VALUES ('ef2493ef-4c8b-33b7-8da8-d11e554d144b', 'parcel', 'p1', 'parcel', 'told', NULL, 1886975131966626468, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:451)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:319)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:451)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:319)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('e441ef39-21ef-3eca-860a-c18beefd059b', 'station', 'north', 'station', 'office', NULL, 1886975134040734128, '2026-01-01 00:00:00+00', '{"type":"Report"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the printer is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Rentals.handle(Rentals.java:127)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:451)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:319)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('1634d9c5-3c95-3304-9647-80de9470e847', 'basket', 'dan', 'basket', 'ivy', NULL, 1886975134128315302, '2026-01-01 00:00:00+00', '{"type":"Estimate"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the mail server is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)
	at dev.talma.upgrade.Shipments.handle(Shipments.java:101)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:451)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:319)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');


--
-- Data for Name: talma_inbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2027-01-10 05:41:38.001549+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2027-01-10 05:41:38.061403+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2027-01-10 05:41:38.102827+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2027-01-10 05:41:38.152338+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2027-01-10 05:41:38.22237+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


--
-- Data for Name: talma_index; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_index VALUES ('wishes', 'ada', 'item', 'failed!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!');
INSERT INTO public.talma_index VALUES ('basket', 'ada', '(life)', '3b63b6e1-d681-4892-ae51-c335683ed07a');
INSERT INTO public.talma_index VALUES ('parcel', 'p2', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'log', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'p1', 'place', 'van');
INSERT INTO public.talma_index VALUES ('parcel', 'p3', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'counted', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'reminded', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('client', 'grace', '(life)', 'b7a01ee9-bbda-406f-9f27-ed7c06a8c428');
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
INSERT INTO public.talma_index VALUES ('basket', 'eve', '(life)', '0046ce53-e009-497c-9946-9e1b51ff7aac');


--
-- Data for Name: talma_indexed; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_indexed VALUES ('wishes', 'ada', 'item', 22, 1);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 95, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 98, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 102, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 103, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 107, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 111, NULL);
INSERT INTO public.talma_indexed VALUES ('rental', 'docked', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'offline', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'overdrawn', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'tandem', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'unused', 'customer', 0, 1767225600000);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 403653808813091);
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
INSERT INTO public.talma_mark VALUES ('calls', 'till', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'wishes', '', 1);
INSERT INTO public.talma_mark VALUES ('cluster', 'till', 'production', 1);
INSERT INTO public.talma_mark VALUES ('index', 'wishes', 'item', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker-tenant', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'locker-fee', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'vault', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'deposit', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'deposit-bank', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', 'd7af9935-981c-3bb5-af68-5fc87183044b', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'label', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'insurer', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'claim', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', '6d5c4855-b71c-3ff9-adc8-bf494fa56b46', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'terminal', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'cellar', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'pantry', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-renamed', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-ordered', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-computed', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-hidden', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'subscription-account', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'subscription', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'subscription-billing', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', '2c5e24e3-5fc2-32d4-995d-147da13d105d', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'refund', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'basket', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shipment', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', 'ed90346d-8ceb-3405-9b8c-15ae0d2e5abd', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'parcel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'closed-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'projection-log', '', 1);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 0);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 2);
INSERT INTO public.talma_mark VALUES ('calls', 'bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'rental', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'station', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'client', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'desk', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'inspection', '', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'desk', 'process/53dc8c59-76d0-43fd-8c58-5d296d80b5cd', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', 'bank', 'process/a36489d3-0a13-45b7-9a60-28c8f528dd71', 1767225600000);
INSERT INTO public.talma_mark VALUES ('index', 'rental', 'customer', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/ad1abca0-adf1-457c-a204-793d945110dd', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', '/jobs', 'inspection/paused', 1767225600000000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('station', 'north', 1886975134040198634, 'rental', 'docked', '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"1","messageClass":"Returned","message":{"type":"dev.talma.upgrade.Rentals$Returned","json":" {}"},"sent":"2026-01-01T00:00:00Z","isFromActor":true,"isUnread":false,"caller":null}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886975134040734126, 'rental', 'unused', '2026-01-01 00:00:00+00', '{"type":"Cancel","isFromActor":true}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886975134040734128, 'station', 'office', '2026-01-01 00:00:00+00', '{"type":"Report"}');
INSERT INTO public.talma_message VALUES ('basket', 'eve', 1886975134108471296, 'shipment', 'of eve', '2026-01-01 00:00:00+00', '{"type":"Launch","input":{"type":"java.lang.String","json":"\"wait\""},"starter":{"type":"Starter","actor":{"type":"basket","name":"eve"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"},"life":{"actor":"b1eb650d-4b68-3c87-9c71-99967c73f605","id":"0046ce53-e009-497c-9946-9e1b51ff7aac","erasures":0}}');
INSERT INTO public.talma_message VALUES ('basket', 'dan', 1886975134128315302, 'basket', 'ivy', '2026-01-01 00:00:00+00', '{"type":"Estimate"}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886975134278074134, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886975134286193976, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886975134292562218, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1886975134306416060, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372025606072468);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2027-01-10 05:41:37.998063+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886975111103042782', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886975111103042782, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1886975111183227166', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1886975111183227166, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886975111249726216', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886975111249726216, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886975111453570470', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886975111453570470, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1886975111490730438', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1886975111490730438, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886975111526975618', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886975111526975618, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886975113774079406', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886975113774079406, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886975113785755766', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886975113785755766, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886975113787409726', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886975113787409726, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/receipt 1', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Add', '{"request hash":"fad6e24671254235","classes":"f6e670c9dd21516a","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/refund 1', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Refund', '{"request hash":"0","classes":"6e789e6aa1b965f4","caller":""}', 'java.lang.IllegalStateException: no change; caused by java.io.IOException: jammed');
INSERT INTO public.talma_reply VALUES ('vault', 'ada', 'ask/take', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Take', '{"request hash":"b8b4c2977eabce45","classes":"2719e1ce38c1c2e","caller":""}', 'dev.talma.upgrade.Vaults$TooFew; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuVmF1bHRzJFRvb0ZldyIsIm1lc3NhZ2UiOm51bGwsImZpZWxkcyI6eyJtaXNzaW5nIjoiNyJ9LCJjYXVzZSI6bnVsbH0=');
INSERT INTO public.talma_reply VALUES ('vault', 'bob', 'ask/8d578f43-2f9d-3e50-a9de-6973351a1ef1', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'eve', 'ask/8d578f43-2f9d-3e50-a9de-6973351a1ef1', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'eve', 'ask/f04c23b9-0af4-339e-a94a-ccfb1aaa95ec', '2026-01-01 00:00:00+00', '2', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'joe', 'ask/f996bb6b-93c6-344b-97ce-da9975fabd32', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'zoe', 'ask/c056295e-6b14-3749-b12c-ce19c2c3ced1', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'zoe', 'ask/79833823-d83f-3aff-beb7-f74e1fa3b218', '2026-01-01 00:00:00+00', '2', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'kim', 'vault:kim/1886975118161945322', '2026-01-01 00:00:00+00', NULL, 'vault', 'kim', 1886975118161945322, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('deposit-bank', 'ada', 'ask/room', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('deposit-bank', 'ada', 'ask/car', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('label', 'reprint', 'label:2/1886975119843242718', '2026-01-01 00:00:00+00', NULL, 'label', '2', 1886975119843242718, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('label', 'reprint', 'label:2/1886975119846204514', '2026-01-01 00:00:00+00', NULL, 'label', '2', 1886975119846204514, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('label', 'reprint', 'label:2/1886975119847257202', '2026-01-01 00:00:00+00', NULL, 'label', '2', 1886975119847257202, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('insurer', 'east', 'ask/30378633-c5b8-300d-9af8-ba3bb9c3206c', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'REJECT', '{"request hash":"934a9cade9852b39","classes":"beeb8da1658eec67","caller":"8cc2dbbc-863e-358f-bca9-6fdc139f6bf5"}', 'java.lang.IllegalArgumentException: not covered');
INSERT INTO public.talma_reply VALUES ('terminal', '1', 'ask/DECLINED', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'DECLINED', '{"request hash":"faa832e144d3d03","classes":"beeb8da1658eec67","caller":""}', 'dev.talma.upgrade.Terminals$Declined; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuVGVybWluYWxzJERlY2xpbmVkIiwibWVzc2FnZSI6bnVsbCwiZmllbGRzIjp7ImFkdmljZSI6Im51bGwiLCJjb2RlIjoiIn0sImNhdXNlIjpudWxsfQ==');
INSERT INTO public.talma_reply VALUES ('terminal', '1', 'ask/OFFLINE', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'OFFLINE', '{"request hash":"9176aaf4dd25781e","classes":"beeb8da1658eec67","caller":""}', 'dev.talma.upgrade.Terminals$Offline: offline; caused by java.io.IOException: no line; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuVGVybWluYWxzJE9mZmxpbmUiLCJtZXNzYWdlIjoib2ZmbGluZSIsImZpZWxkcyI6eyJyZWFzb24iOiJcImNhdXNlXCIifSwiY2F1c2UiOnsidHlwZSI6ImphdmEuaW8uSU9FeGNlcHRpb24iLCJtZXNzYWdlIjoibm8gbGluZSIsImZpZWxkcyI6e30sImNhdXNlIjpudWxsfX0=');
INSERT INTO public.talma_reply VALUES ('terminal', '1', 'ask/EXPIRED', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'EXPIRED', '{"request hash":"96808168b54e8f88","classes":"beeb8da1658eec67","caller":""}', 'dev.talma.upgrade.Terminals$Expired: expired in 2025; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuVGVybWluYWxzJEV4cGlyZWQiLCJtZXNzYWdlIjoiZXhwaXJlZCBpbiAyMDI1IiwiZmllbGRzIjp7IlRocm93YWJsZS5kZXRhaWxNZXNzYWdlIjoiZXhwaXJlZCIsInllYXIiOiIyMDI1In0sImNhdXNlIjpudWxsfQ==');
INSERT INTO public.talma_reply VALUES ('terminal', '1', 'ask/OVER_DAILY_LIMIT', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'OVER_DAILY_LIMIT', '{"request hash":"b2363eec31f885e4","classes":"beeb8da1658eec67","caller":""}', 'dev.talma.upgrade.Terminals$OverDailyLimit; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuVGVybWluYWxzJE92ZXJEYWlseUxpbWl0IiwibWVzc2FnZSI6bnVsbCwiZmllbGRzIjp7ImRldi50YWxtYS51cGdyYWRlLlRlcm1pbmFscyRPdmVyTGltaXQubGltaXQiOiI5MDAiLCJsaW1pdCI6IjUwIn0sImNhdXNlIjpudWxsfQ==');
INSERT INTO public.talma_reply VALUES ('pantry', 'ada', 'ask/delivery', '2026-01-01 00:00:00+00', '"[[], {}, [], [], [], {}]"', NULL, NULL, NULL, 'Fill', '{"request hash":"47713a1b705e4260","classes":"8464ebcde10ebc8e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('subscription-account', 'sales', 'ask/eceae084-b871-3d6c-8d7f-0a612be8efb3', '2026-01-01 00:00:00+00', '900', NULL, NULL, NULL, 'Book', '{"request hash":"910a2dec89025cc1","classes":"aeb928831ff259d6","converted":"43ada14d396047c4","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('subscription-account', 'sales', 'ask/bdc7fad5-7ead-314b-af9f-6e537bc7073c', '2026-01-01 00:00:00+00', '1800', NULL, NULL, NULL, 'Book', '{"request hash":"910a2dec89025cc1","classes":"aeb928831ff259d6","converted":"43ada14d396047c4","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('subscription-account', 'fees', 'ask/audit', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('subscription-account', 'fees', 'ask/fee', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('refund', 'ada', 'ask/refund', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Refund', '{"request hash":"f8a60d8ddd9ed70e","classes":"9efbaaa4cc214fd5","caller":""}', 'dev.talma.upgrade.Refunds$Denied; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuUmVmdW5kcyREZW5pZWQiLCJtZXNzYWdlIjpudWxsLCJmaWVsZHMiOnsiYXJndW1lbnRzOnR5cGVkIjoie1widHlwZVwiOlwiamF2YS5sYW5nLk9iamVjdFtdXCIsXCJqc29uXCI6bnVsbCxcInBhcnRzXCI6W3tcInR5cGVcIjpcImphdmEubGFuZy5Mb25nXCIsXCJqc29uXCI6XCI3XCIsXCJwYXJ0c1wiOm51bGx9LG51bGwse1widHlwZVwiOlwiZGV2LnRhbG1hLnVwZ3JhZGUuUmVmdW5kcyRSZWZ1bmRcIixcImpzb25cIjpcIntcXFwiaXRlbVxcXCI6XFxcInRlYVxcXCJ9XCIsXCJwYXJ0c1wiOm51bGx9XX0iLCJjYXJkOmlnbm9yZWQiOiIiLCJjb2RlOnR5cGVkIjoie1widHlwZVwiOlwiZGV2LnRhbG1hLnVwZ3JhZGUuUmVmdW5kcyRSZWFzb25cIixcImpzb25cIjpcIlxcXCJUT09fTEFURVxcXCJcIixcInBhcnRzXCI6bnVsbH0iLCJkZXRhaWxzOnR5cGVkIjoie1widHlwZVwiOlwiamF2YS51dGlsLk1hcFwiLFwianNvblwiOm51bGwsXCJwYXJ0c1wiOlt7XCJ0eXBlXCI6XCJqYXZhLmxhbmcuU3RyaW5nXCIsXCJqc29uXCI6XCJcXFwiZGF5c1xcXCJcIixcInBhcnRzXCI6bnVsbH0se1widHlwZVwiOlwiamF2YS51dGlsLkxpc3RcIixcImpzb25cIjpudWxsLFwicGFydHNcIjpbe1widHlwZVwiOlwiamF2YS5sYW5nLkludGVnZXJcIixcImpzb25cIjpcIjMwXCIsXCJwYXJ0c1wiOm51bGx9XX1dfSJ9LCJjYXVzZSI6bnVsbH0=');
INSERT INTO public.talma_reply VALUES ('shipment', 'of ada', 'basket:ada/1886975126345828034', '2026-01-01 00:00:00+00', NULL, 'basket', 'ada', 1886975126345828034, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'of bob', 'basket:bob/1886975126477387210', '2026-01-01 00:00:00+00', NULL, 'basket', 'bob', 1886975126477387210, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886975126979024056', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886975126979024056, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886975126979184420', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886975126979184420, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886975126979184418', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886975126979184418, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886975126979184416', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886975126979184416, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886975127108774656', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886975127108774656, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'first run', 'shipment:only parcel/1886975127143892298', '2026-01-01 00:00:00+00', NULL, 'shipment', 'only parcel', 1886975127143892298, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886975127170887480', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886975127170887480, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886975127301516084', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886975127301516084, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886975127301516086', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886975127301516086, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886975127301516088', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886975127301516088, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886975127392745038', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886975127392745038, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886975127393627154', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886975127393627154, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886975127392745040', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886975127392745040, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'south', 'ask/ffd7d329-c7af-317f-9046-8f8c852f6923', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"f6e670c9dd21516a","caller":"d9128b74-51b5-33af-8bb6-4507ed1128d0"}', NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886975129390616144', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886975129390616144, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886975129390836644', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886975129390836644, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/ccb14735-944f-3f59-9e1e-2ade82adbf67', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"21f81d5e-e89a-398d-984c-9b8d5532afbc"}', NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886975132624709202', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886975132624709202, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886975132624970688', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886975132624970688, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886975132666626604', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886975132666626604, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1886975132684794268', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1886975132684794268, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886975132691494824', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886975132691494824, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1886975132726530174', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1886975132726530174, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/6e72521d-7d66-38a8-ba6b-32f37660803c', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"26dc1547-eda2-3a74-b60b-21828fa33403"}', NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1886975133261131352', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1886975133261131352, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886975133476988196', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886975133476988196, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886975133477616106', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886975133477616106, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886975133477616102', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886975133477616102, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886975133477616104', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886975133477616104, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('station', 'city', 'ask/a63b1b53-032a-3275-86da-140d0c3a7682', '2026-01-01 00:00:00+00', '3', NULL, NULL, NULL, 'Add', '{"request hash":"bccdfd9c96a18897","classes":"1e6ace02221c9b80","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'east', 'ask/e8cbed29-ee16-3a73-8e94-3ffb6a5e8e0a', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Quote', '{"request hash":"5e41ab087439611e","classes":"381fddd5c9868356","caller":"","effects":"none"}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', '{"request hash":"11034cb940060647","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', '{"request hash":"e0eee860bf0224de","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1886975134306416060', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1886975134306416060, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('wallet', 1, '2027-01-10 05:41:36.679212+00', '{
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
INSERT INTO public.talma_schema VALUES ('guest', 1, '2027-01-10 05:41:36.836146+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2027-01-10 05:41:36.88469+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock', 1, '2027-01-10 05:41:36.936578+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2027-01-10 05:41:36.990162+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2027-01-10 05:41:37.158265+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2027-01-10 05:41:37.193921+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2027-01-10 05:41:37.215952+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2027-01-10 05:41:38.545615+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip', 1, '2027-01-10 05:41:38.735127+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('payout', 1, '2027-01-10 05:41:38.781506+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2027-01-10 05:41:38.814325+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2027-01-10 05:41:39.045881+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2027-01-10 05:41:39.81893+00', '{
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
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2027-01-10 05:41:39.897841+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice', 1, '2027-01-10 05:41:40.750008+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('export', 1, '2027-01-10 05:41:40.808856+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('invoice java.lang.String', 1, '2027-01-10 05:41:40.842463+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice dev.talma.workflow.Failure', 1, '2027-01-10 05:41:41.344923+00', '{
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
INSERT INTO public.talma_schema VALUES ('export java.lang.String', 1, '2027-01-10 05:41:41.83812+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking', 1, '2027-01-10 05:41:42.71099+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('booking java.lang.String', 1, '2027-01-10 05:41:42.898957+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking dev.talma.workflow.Failure', 1, '2027-01-10 05:41:43.187052+00', '{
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
INSERT INTO public.talma_schema VALUES ('seat', 1, '2027-01-10 05:41:44.292045+00', '{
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
INSERT INTO public.talma_schema VALUES ('till', 1, '2027-01-10 05:41:44.337394+00', '{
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
INSERT INTO public.talma_schema VALUES ('wishes', 1, '2027-01-10 05:41:44.396275+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker', 1, '2027-01-10 05:41:45.198894+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-tenant', 1, '2027-01-10 05:41:45.205407+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-fee', 1, '2027-01-10 05:41:45.21801+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-tenant', 2, '2027-01-10 05:41:45.463983+00', '{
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
INSERT INTO public.talma_schema VALUES ('vault', 1, '2027-01-10 05:41:45.602468+00', '{
  "state" : "int",
  "messages" : "Vault",
  "types" : {
    "Vault" : {
      "parts" : [ "Add", "Take", "Share", "Bequeath", "Tip", "Order", "Audit" ]
    },
    "Add" : {
      "fields" : {
        "coins" : "int"
      },
      "reply" : "int"
    },
    "Take" : {
      "fields" : {
        "coins" : "int"
      },
      "reply" : "int"
    },
    "Share" : {
      "fields" : { },
      "reply" : "int"
    },
    "Bequeath" : {
      "fields" : { },
      "reply" : "int"
    },
    "Tip" : {
      "fields" : { },
      "reply" : "int"
    },
    "Order" : {
      "fields" : { },
      "reply" : "int"
    },
    "Audit" : {
      "fields" : { },
      "reply" : "int"
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('deposit java.lang.String', 1, '2027-01-10 05:41:46.224705+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('deposit', 1, '2027-01-10 05:41:46.276944+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('deposit-bank', 1, '2027-01-10 05:41:46.305137+00', '{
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
INSERT INTO public.talma_schema VALUES ('label java.lang.String', 1, '2027-01-10 05:41:47.075549+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('label', 1, '2027-01-10 05:41:47.138636+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('claim java.lang.String', 1, '2027-01-10 05:41:47.895433+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('insurer', 1, '2027-01-10 05:41:47.954828+00', '{
  "state" : "int",
  "messages" : "Review",
  "types" : {
    "Review" : {
      "constants" : [ "CRASH", "IGNORE", "REJECT" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('claim', 1, '2027-01-10 05:41:48.029062+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('claim dev.talma.workflow.Failure', 1, '2027-01-10 05:41:48.388071+00', '{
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
INSERT INTO public.talma_schema VALUES ('terminal', 1, '2027-01-10 05:41:48.804179+00', '{
  "state" : "int",
  "messages" : "Payment",
  "types" : {
    "Payment" : {
      "constants" : [ "DECLINED", "OFFLINE", "EXPIRED", "OVER_DAILY_LIMIT" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('cellar', 1, '2027-01-10 05:41:49.179616+00', '{
  "state" : "Stock",
  "messages" : "Show",
  "types" : {
    "Stock" : {
      "fields" : {
        "shelves" : {
          "list" : "String",
          "duplicates" : true
        },
        "prices" : {
          "map" : [ "String", "int" ]
        },
        "recent" : {
          "list" : "String",
          "duplicates" : true
        },
        "wanted" : {
          "list" : "String",
          "duplicates" : true
        },
        "sizes" : {
          "list" : "Size",
          "duplicates" : false
        },
        "jars" : {
          "map" : [ "Size", "int" ]
        }
      }
    },
    "Show" : {
      "fields" : { },
      "reply" : "String"
    },
    "Size" : {
      "constants" : [ "SMALL", "MEDIUM", "LARGE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('pantry', 1, '2027-01-10 05:41:49.264195+00', '{
  "state" : "Stock",
  "messages" : "Fill",
  "types" : {
    "Stock" : {
      "fields" : {
        "shelves" : {
          "list" : "String",
          "duplicates" : true
        },
        "prices" : {
          "map" : [ "String", "int" ]
        },
        "recent" : {
          "list" : "String",
          "duplicates" : true
        },
        "wanted" : {
          "list" : "String",
          "duplicates" : true
        },
        "sizes" : {
          "list" : "Size",
          "duplicates" : false
        },
        "jars" : {
          "map" : [ "Size", "int" ]
        }
      }
    },
    "Fill" : {
      "fields" : {
        "stock" : "Stock"
      },
      "reply" : "String"
    },
    "Size" : {
      "constants" : [ "SMALL", "MEDIUM", "LARGE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-renamed', 1, '2027-01-10 05:41:49.796504+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores cents" : true,
  "Purse stores uses" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-ordered', 1, '2027-01-10 05:41:49.815901+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores cents" : true,
  "Purse stores fax" : true,
  "Purse stores uses" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-computed', 1, '2027-01-10 05:41:49.83861+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores cents" : true,
  "Purse stores uses" : true,
  "Purse computes euros" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-hidden', 1, '2027-01-10 05:41:49.88375+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores pin" : true,
  "Purse stores uses" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-renamed', 2, '2027-01-10 05:41:50.412119+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores balance" : true,
  "Purse stores uses" : true,
  "Purse reads cents as balance" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-ordered', 2, '2027-01-10 05:41:50.430019+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores cents" : true,
  "Purse stores uses" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-ordered', 3, '2027-01-10 05:41:50.894981+00', '{
  "state" : {
    "converted" : [ "Purse (Jackson)", "String" ]
  },
  "messages" : "Show",
  "types" : {
    "Show" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true,
  "Purse stores cents" : true,
  "Purse stores mail" : true,
  "Purse stores uses" : true
}');
INSERT INTO public.talma_schema VALUES ('subscription-account', 1, '2027-01-10 05:41:51.472256+00', '{
  "state" : "long",
  "messages" : "Account",
  "types" : {
    "Account" : {
      "parts" : [ "Book", "Bill" ]
    },
    "Book" : {
      "fields" : {
        "price" : {
          "converted" : [ "Price", "long" ]
        }
      },
      "reply" : "long"
    },
    "Bill" : {
      "fields" : { },
      "reply" : "String"
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('subscription', 1, '2027-01-10 05:41:51.551933+00', '{
  "state" : "StateAndData",
  "messages" : "Plan",
  "types" : {
    "StateAndData" : {
      "fields" : {
        "state" : "String",
        "data" : "int"
      }
    },
    "Plan" : {
      "parts" : [ "Pay", "Renew" ]
    },
    "Pay" : {
      "fields" : { },
      "reply" : "Done"
    },
    "Renew" : {
      "fields" : {
        "zone" : "ZoneId"
      },
      "reply" : "Done"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('subscription-billing', 1, '2027-01-10 05:41:51.600718+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('subscription-billing java.lang.String', 1, '2027-01-10 05:41:51.788592+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('refund', 1, '2027-01-10 05:41:52.752635+00', '{
  "state" : "int",
  "messages" : "Refund",
  "types" : {
    "Refund" : {
      "fields" : {
        "item" : "String"
      },
      "reply" : "Done"
    },
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('basket', 1, '2027-01-10 05:41:53.154076+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment java.lang.String', 1, '2027-01-10 05:41:53.196486+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment', 1, '2027-01-10 05:41:53.394673+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Outcome<java.lang.String>', 1, '2027-01-10 05:41:53.666546+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Failure', 1, '2027-01-10 05:41:54.526833+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Paid', 1, '2027-01-10 05:41:54.801747+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Go', 1, '2027-01-10 05:41:54.878002+00', '{
  "state" : "Go",
  "messages" : "String",
  "types" : {
    "Go" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2027-01-10 05:41:56.139653+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2027-01-10 05:41:56.198603+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2027-01-10 05:41:56.237937+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2027-01-10 05:41:56.297785+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2027-01-10 05:41:56.747105+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-10 05:41:56.756489+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-10 05:41:56.837575+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2027-01-10 05:41:56.910801+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank', 1, '2027-01-10 05:41:58.406962+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental', 1, '2027-01-10 05:41:58.532949+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2027-01-10 05:41:58.544052+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('station', 1, '2027-01-10 05:41:58.576421+00', '{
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
INSERT INTO public.talma_schema VALUES ('client', 1, '2027-01-10 05:41:58.600007+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk', 1, '2027-01-10 05:41:58.624874+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2027-01-10 05:41:58.687658+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('job', 1, '2027-01-10 05:41:58.712559+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('order', 1, '2027-01-10 05:41:58.745832+00', '{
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
        },
        "abandoned" : {
          "optional" : "Abandoned"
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
    "Abandoned" : {
      "fields" : {
        "id" : "String",
        "calls" : {
          "list" : "Pending"
        }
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
INSERT INTO public.talma_schema VALUES ('inspection', 1, '2027-01-10 05:41:58.795214+00', '{
  "state" : "Done",
  "messages" : "Done",
  "types" : {
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-10 05:41:59.106772+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-10 05:41:59.113569+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2027-01-10 05:41:59.238926+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-10 05:41:59.251828+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-10 05:41:59.287888+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2027-01-10 05:41:59.392117+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2027-01-10 05:41:59.592387+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2027-01-10 05:41:59.614284+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2027-01-10 05:41:59.768461+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-10 05:42:00.052355+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2027-01-10 05:42:00.088894+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2027-01-10 05:42:00.805941+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2027-01-10 05:42:00.84401+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental java.lang.String', 1, '2027-01-10 05:42:00.890581+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.upgrade.Rentals$Returned', 1, '2027-01-10 05:42:01.028595+00', '{
  "state" : "Returned",
  "messages" : "String",
  "types" : {
    "Returned" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2027-01-10 05:41:59.997601+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-10 05:42:00.003428+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2027-01-10 05:42:00.100278+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2027-01-10 05:42:00.124739+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2027-01-10 05:42:00.437807+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2027-01-10 05:42:00.219261+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2027-01-10 05:42:00.654816+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2027-01-10 05:42:00.811213+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.workflow.Failure', 1, '2027-01-10 05:42:00.952406+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental java.time.Instant', 1, '2027-01-10 05:42:00.969963+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2027-01-10 05:41:37.65149+00', '6', NULL, NULL, true, 1, 2215462391980996305);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:41:37.788716+00', '{"id":"dfb1b5c8-b8a3-4c88-b151-a07f2bfcecc1","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2215462391980996305);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 5, NULL, NULL, '2027-01-10 05:41:39.324798+00', '{"id":"063bbe20-d929-4c55-a200-07523386ced1","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"fe1eece1-8940-42a1-b520-940e17e4ebc7":"trip:open"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2507739549574107171);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 7, NULL, NULL, '2027-01-10 05:41:39.351541+00', '{"id":"fe1eece1-8940-42a1-b520-940e17e4ebc7","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"035d20cf-b4c4-318c-a5c3-f15a3070edbc","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2507739549574107171);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2027-01-10 05:41:39.616859+00', '{"id":"330b9189-3e41-4a54-b4cd-d46401e321f8","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"db97041e-2a19-48a3-88d2-e28cc01614fd":"trip:called-off"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2507739549574107171);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 9, NULL, NULL, '2027-01-10 05:41:39.867299+00', '{"id":"db97041e-2a19-48a3-88d2-e28cc01614fd","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'CANCELLED', false, NULL, NULL, 2507739549574107171);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2027-01-10 05:41:40.068087+00', '{"id":"da0d7afa-c458-4c07-b75c-f32222aeb89a","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"6541172e-617c-3ea2-8706-61c12e00878a","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:80)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2507739549574107171);
INSERT INTO public.talma_state VALUES ('invoice', 'open', 8, 4, NULL, NULL, '2027-01-10 05:41:41.229365+00', '{"id":"45914edb-3dd2-4b89-a23c-f46e6ff66361","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"5337959a-1a49-3637-9f6b-8899339d3503","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('purse-renamed', 'ada', 58, 1, NULL, NULL, '2027-01-10 05:41:50.08371+00', '{"uses":1,"cents":0}', NULL, NULL, NULL, NULL, 796617832821984874);
INSERT INTO public.talma_state VALUES ('invoice', 'rejected', 11, 6, NULL, NULL, '2027-01-10 05:41:41.798086+00', '{"id":"1b446f2b-020b-4690-8914-da543ef0d8ef","trace":{},"status":{"phase":"FAILED","detail":"The step \"book\" has failed: no such account","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":"successor","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2025-12-31T23:59:55Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('invoice', 'fallback', 9, 4, NULL, NULL, '2027-01-10 05:41:41.424197+00', '{"id":"ab98d1bb-e89e-4bab-9d3e-860b87e37591","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"card\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6c25b075-1749-3338-a747-44457704f7de","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('invoice', 'helpless', 10, 3, NULL, NULL, '2027-01-10 05:41:41.568901+00', '{"id":"57787e0c-7143-46e0-a906-1f6ca38cc781","trace":{},"status":{"phase":"STUCK","detail":"the step \"book\" waits for help: java.io.IOException: the service is down; with WorkflowType.withKeepTrying, Talma retries such a step by itself","until":null},"pending":{"call":{"kind":"STEP","name":"book","isJoin":false},"key":"90505f1a-2283-38b0-a476-0c45f8d3068b","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('invoice', 'successor', 12, 5, NULL, NULL, '2027-01-10 05:41:41.822029+00', '{"id":"fc0e05d8-1607-467e-98b9-00500f2879a8","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"ed1ca09e-40b1-3499-b555-641e8af5e5df","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"rejected","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('export', 'halted', 13, 3, '2026-01-01 00:00:55+00', NULL, '2027-01-10 05:41:41.919007+00', '{"id":"82080eb4-f58a-48e4-8377-331d65341828","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"d0dd7634-2753-3ae5-bec2-a113f51dd881","until":null,"attempts":0,"failure":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:327)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":{"key":"d0dd7634-2753-3ae5-bec2-a113f51dd881","starts":["8859061ff12e3d37"]},"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:327)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('export', 'slow', 14, 3, '2026-01-01 00:00:06+00', NULL, '2027-01-10 05:41:42.032685+00', '{"id":"5faa300c-de28-4f23-9fa4-6858f555f442","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"9f6e52b5-7dde-328b-8af1-2bd36a253c54","until":"2025-12-31T23:59:56Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:101)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('export', 'queued', 15, 4, '2026-01-01 00:00:57+00', NULL, '2027-01-10 05:41:42.163068+00', '{"id":"258ab6df-f1ff-4f03-ad45-96808b4867fb","trace":{},"status":{"phase":"WAITING","detail":"a retry lane for the next attempt of the step \"upload\", after java.io.IOException: the service is down","until":"2026-01-01T00:00:57Z"},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"24c29d5f-1bce-3337-8f3b-e077068335ae","until":"2025-12-31T23:59:57Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:56Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 465995396616872738);
INSERT INTO public.talma_state VALUES ('booking', 'late', 17, 3, '2026-01-01 00:10:00+00', NULL, '2027-01-10 05:41:43.45321+00', '{"id":"5e79354f-baec-43fc-b4ee-31761a773337","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after dev.talma.workflow.NothingToUndoException: no such payment","until":"2026-01-01T00:10:00Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"8941cfac-9639-3ec5-b853-62da82cc22f2","until":"2026-01-01T00:10:00Z","attempts":0,"failure":{"exception":"dev.talma.workflow.NothingToUndoException","message":"no such payment","trace":"dev.talma.workflow.NothingToUndoException: no such payment\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:75)\n\tat dev.talma.upgrade.Bookings.lambda$book$1(Bookings.java:54)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$undoOf$0(WorkflowFacade.java:292)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$registerUndo$0(WorkflowFacade.java:276)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:244)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:86)\n\tat dev.talma.workflow.internal.run.Rollback.forEach(Rollback.java:68)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:57)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:95)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 136863830167077382);
INSERT INTO public.talma_state VALUES ('booking', 'hanging', 16, 5, '2026-01-01 00:00:00.966358+00', NULL, '2027-01-10 05:41:43.280601+00', '{"id":"19c0a573-f919-4aa5-ab5c-c7bdf4d0bc03","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S","until":"2026-01-01T00:00:00.966358932Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"861fb70e-728d-37af-bfe9-87d2dfdedfa6","until":"2026-01-01T00:00:00.966358932Z","attempts":1,"failure":{"exception":"java.util.concurrent.TimeoutException","message":"The attempt has taken longer than PT2S","trace":"java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S\n\tat dev.talma.workflow.internal.run.AttemptExecutor.late(AttemptExecutor.java:481)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.giveUp(AttemptExecutor.java:468)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$2(AttemptExecutor.java:282)\n\tat dev.talma.testkit.VirtualTime.runUntil(VirtualTime.java:462)\n\tat dev.talma.testkit.VirtualTime.move(VirtualTime.java:431)\n\tat dev.talma.testkit.VirtualTime.advance(VirtualTime.java:257)\n\tat dev.talma.upgrade.Bookings.write(Bookings.java:94)\n\tat dev.talma.upgrade.ReleasedDataWriter.write(ReleasedDataWriter.java:97)\n\tat dev.talma.upgrade.ReleasedDataWriter.writeInto(ReleasedDataWriter.java:70)\n\tat dev.talma.upgrade.ReleasedDataWriter.main(ReleasedDataWriter.java:47)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:58Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 136863830167077382);
INSERT INTO public.talma_state VALUES ('booking', 'paid', 20, 4, NULL, NULL, '2027-01-10 05:41:43.863884+00', '{"id":"8228bbd2-a0fb-4747-8fc4-a27547c9bc2e","trace":{},"status":{"phase":"FAILED","detail":"no ticket","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 136863830167077382);
INSERT INTO public.talma_state VALUES ('booking', 'offline', 18, 4, '2026-01-01 00:01:04.161+00', NULL, '2027-01-10 05:41:43.58909+00', '{"id":"4e93673a-dea6-4001-864a-12b7dd9c7fda","trace":{},"status":{"phase":"STUCK","detail":"the step \"ticket\" keeps failing: java.io.IOException: the printer is down","until":"2026-01-01T00:01:04.161Z"},"pending":{"call":{"kind":"STEP","name":"ticket","isJoin":false},"key":"314d2138-45dd-3588-956c-3c74bf0addf3","until":"2026-01-01T00:01:04.161Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the printer is down","trace":"java.io.IOException: the printer is down\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:77)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 136863830167077382);
INSERT INTO public.talma_state VALUES ('seat', '12a', 21, 1, '2026-01-01 00:10:00+00', NULL, '2027-01-10 05:41:44.543569+00', '{"state":"held","data":0}', NULL, NULL, NULL, NULL, 2474365427716580433);
INSERT INTO public.talma_state VALUES ('booking', 'unreleased', 19, 4, NULL, NULL, '2027-01-10 05:41:43.722332+00', '{"id":"1c751abc-39ab-473c-8ff2-995f7331e339","trace":{},"status":{"phase":"FAILED","detail":"The step \"seat\" has failed: java.io.IOException: the answer is lost","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":"these steps have failed or were cancelled, and the undo that their undoneBy names has not run: the step \"seat\"","legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 136863830167077382);
INSERT INTO public.talma_state VALUES ('wishes', 'ada', 22, 1, NULL, NULL, '2027-01-10 05:41:44.57787+00', '{"items":["tea","tea"]}', NULL, NULL, NULL, NULL, 2474365427716580433);
INSERT INTO public.talma_state VALUES ('deposit', '1', 38, 5, NULL, NULL, '2027-01-10 05:41:46.668152+00', '{"id":"12f800bc-fdf9-4a4e-88cd-c357097f1816","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"3aed7f5b-2e60-35c6-ac75-aff47895d754","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1196145488603736799);
INSERT INTO public.talma_state VALUES ('vault', 'kim', 37, 3, '2026-01-01 00:00:10+00', '2026-01-01 00:10:00+00', '2027-01-10 05:41:45.922825+00', NULL, NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('till', 'north', 25, 2, NULL, NULL, '2027-01-10 05:41:44.618107+00', '5', NULL, NULL, NULL, NULL, 3983431740448891415);
INSERT INTO public.talma_state VALUES ('locker', '1', 26, 1, '2026-01-01 00:05:00+00', NULL, '2027-01-10 05:41:45.287568+00', '{"state":"rented","data":0}', NULL, NULL, NULL, NULL, 1998753191186713701);
INSERT INTO public.talma_state VALUES ('locker-fee', '1', 27, 1, NULL, NULL, '2027-01-10 05:41:45.326616+00', '{"cents":120}', NULL, NULL, NULL, NULL, 1998753191186713701);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'ada', 28, 1, NULL, NULL, '2027-01-10 05:41:45.347387+00', '{"name":" ada "}', NULL, NULL, NULL, NULL, 1998753191186713701);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'bob', 29, 1, NULL, NULL, '2027-01-10 05:41:45.497141+00', '{"name":"nobody","visits":0}', NULL, NULL, NULL, NULL, 3512661427273906839);
INSERT INTO public.talma_state VALUES ('vault', 'ada', 30, 1, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:45.704591+00', NULL, NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('vault', 'bob', 31, 1, NULL, NULL, '2027-01-10 05:41:45.752338+00', '1', NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('vault', 'eve', 32, 2, NULL, NULL, '2027-01-10 05:41:45.790278+00', '2', NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('vault', 'lea', 33, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('vault', 'joe', 34, 1, NULL, NULL, '2027-01-10 05:41:45.823017+00', '1', NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('vault', 'max', 35, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('vault', 'zoe', 36, 2, NULL, NULL, '2027-01-10 05:41:45.876671+00', '2', NULL, NULL, NULL, NULL, 4500284499157684180);
INSERT INTO public.talma_state VALUES ('label', '1', 43, 4, NULL, NULL, '2027-01-10 05:41:47.366151+00', '{"id":"7f7ea1a9-8331-4d05-8fab-0a53c7d26a24","trace":{},"status":{"phase":"ABANDONED","detail":"it was STUCK: the step \"print\" waits for help: java.io.IOException: no paper; not undone: the step \"print\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":{"id":"7f7ea1a9-8331-4d05-8fab-0a53c7d26a24","calls":[{"call":{"kind":"STEP","name":"print","isJoin":false},"key":"5a62197d-3484-394d-af51-184bddc1b01f","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"no paper","trace":"java.io.IOException: no paper\n\tat dev.talma.upgrade.Labels.lambda$print$0(Labels.java:33)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Labels.print(Labels.java:28)\n\tat dev.talma.upgrade.Labels.lambda$new$0(Labels.java:22)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null}]}},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 2937910595606369249);
INSERT INTO public.talma_state VALUES ('deposit-bank', 'ada', 42, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:46.524629+00', NULL, NULL, NULL, NULL, NULL, 1196145488603736799);
INSERT INTO public.talma_state VALUES ('label', 'reprint', 45, 4, NULL, NULL, '2027-01-10 05:41:47.563904+00', '{"id":"03085a56-1959-4a37-af75-0e9fb257fd6e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"7e9d3fc0-f3e8-3f24-a25c-5642ff0db3aa","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"2","calls":1,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{"331e4847-ae0c-32d3-ba70-bdc80729419d":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{},"tied":[]},"origin":"2","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2937910595606369249);
INSERT INTO public.talma_state VALUES ('label', '2', 44, 4, NULL, NULL, '2027-01-10 05:41:47.555934+00', '{"id":"03085a56-1959-4a37-af75-0e9fb257fd6e","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as label:reprint","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"reprint","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":{"id":"03085a56-1959-4a37-af75-0e9fb257fd6e","calls":[{"call":{"kind":"STEP","name":"print","isJoin":false},"key":"331e4847-ae0c-32d3-ba70-bdc80729419d","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"no paper","trace":"java.io.IOException: no paper\n\tat dev.talma.upgrade.Labels.lambda$print$0(Labels.java:33)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Labels.print(Labels.java:28)\n\tat dev.talma.upgrade.Labels.lambda$new$0(Labels.java:22)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null}]}},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 2937910595606369249);
INSERT INTO public.talma_state VALUES ('insurer', 'north', 47, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 3574582372320679310);
INSERT INTO public.talma_state VALUES ('insurer', 'south', 48, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 3574582372320679310);
INSERT INTO public.talma_state VALUES ('claim', 'rejected', 52, 3, '2026-01-01 00:00:00.985241+00', NULL, '2027-01-10 05:41:48.58876+00', '{"id":"b634f8e4-d554-4eb8-af20-27e830230550","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"review\", after java.lang.IllegalArgumentException: not covered","until":"2026-01-01T00:00:00.985241429Z"},"pending":{"call":{"kind":"STEP","name":"review","isJoin":false},"key":"30378633-c5b8-300d-9af8-ba3bb9c3206c","until":"2026-01-01T00:00:00.985241429Z","attempts":1,"failure":{"exception":"java.lang.IllegalArgumentException","message":"not covered","trace":"java.lang.IllegalArgumentException: not covered\n\tat dev.talma.upgrade.Claims.handle(Claims.java:54)\n\tat dev.talma.StatefulHandler.handle(StatefulHandler.java:42)\n\tat dev.talma.internal.HandlerCell.handle(HandlerCell.java:451)\n\tat dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)\n\tat dev.talma.internal.HandlerCell.run(HandlerCell.java:319)\n\tat dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)\n\tat dev.talma.internal.dispatch.Worker.execute(Worker.java:198)\n\tat dev.talma.internal.dispatch.Worker.work(Worker.java:178)\n\tat dev.talma.internal.dispatch.Worker.run(Worker.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{"65d5e08e-d749-3f07-a06a-cb68133593a7":1},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"review","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3574582372320679310);
INSERT INTO public.talma_state VALUES ('claim', 'calls', 46, 6, NULL, NULL, '2027-01-10 05:41:48.377943+00', '{"id":"402fdf1c-ceb3-4576-b7ef-ce87c2ed5733","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"54b3460a-ea2d-352b-b278-3ed4768e8a72","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3574582372320679310);
INSERT INTO public.talma_state VALUES ('claim', 'erased', 51, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:48.40513+00', NULL, NULL, NULL, NULL, NULL, 3574582372320679310);
INSERT INTO public.talma_state VALUES ('insurer', 'east', 53, 1, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:48.559216+00', NULL, NULL, NULL, NULL, NULL, 3574582372320679310);
INSERT INTO public.talma_state VALUES ('purse-computed', 'ada', 57, 1, NULL, NULL, '2027-01-10 05:41:49.971133+00', '{"uses":1,"cents":700,"euros":7}', NULL, NULL, NULL, NULL, 796617832821984874);
INSERT INTO public.talma_state VALUES ('terminal', '1', 54, 4, NULL, NULL, '2027-01-10 05:41:48.961547+00', '0', NULL, NULL, NULL, NULL, 2669731873390898624);
INSERT INTO public.talma_state VALUES ('pantry', 'ada', 55, 1, NULL, NULL, '2027-01-10 05:41:49.38493+00', '{"shelves":["rice",null],"prices":{"rice":3,"salt":null},"recent":["tea","oil","tea"],"wanted":["milk","eggs"],"sizes":["SMALL","LARGE"],"jars":{"MEDIUM":2}}', NULL, NULL, NULL, NULL, 3023838639735195155);
INSERT INTO public.talma_state VALUES ('cellar', 'ada', 56, 1, NULL, NULL, '2027-01-10 05:41:49.451475+00', '{"shelves":["rice",null],"prices":{"rice":3,"salt":null},"recent":["tea","oil","tea"],"wanted":["milk","eggs"],"sizes":["SMALL","LARGE"],"jars":{"MEDIUM":2}}', NULL, NULL, NULL, NULL, 3023838639735195155);
INSERT INTO public.talma_state VALUES ('purse-ordered', 'ada', 59, 1, NULL, NULL, '2027-01-10 05:41:50.149122+00', '{"uses":1,"cents":0,"fax":"555"}', NULL, NULL, NULL, NULL, 796617832821984874);
INSERT INTO public.talma_state VALUES ('purse-hidden', 'ada', 60, 1, NULL, NULL, '2027-01-10 05:41:50.199715+00', '{"uses":1,"pin":4711}', NULL, NULL, NULL, NULL, 796617832821984874);
INSERT INTO public.talma_state VALUES ('purse-renamed', 'bob', 61, 1, NULL, NULL, '2027-01-10 05:41:50.531589+00', '{"uses":1,"balance":700}', NULL, NULL, NULL, NULL, 2619617652829518940);
INSERT INTO public.talma_state VALUES ('purse-ordered', 'bob', 62, 1, NULL, NULL, '2027-01-10 05:41:50.613368+00', '{"uses":1,"cents":0}', NULL, NULL, NULL, NULL, 2619617652829518940);
INSERT INTO public.talma_state VALUES ('purse-ordered', 'eve', 63, 1, NULL, NULL, '2027-01-10 05:41:51.059+00', '{"uses":1,"cents":0,"mail":"eve@example.com"}', NULL, NULL, NULL, NULL, 2518532413597046718);
INSERT INTO public.talma_state VALUES ('subscription', 'paid', 64, 2, NULL, NULL, '2027-01-10 05:41:51.674274+00', '{"state":"open","data":0,"enterTimeouts":{"state":"open","areSet":true,"anyLeft":false}}', NULL, NULL, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription', 'renewed', 65, 3, '2026-01-01 00:00:20+00', NULL, '2027-01-10 05:41:51.771775+00', '{"state":"open","data":0,"enterTimeouts":{"state":"open","areSet":true,"anyLeft":true}}', NULL, NULL, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription-billing', 'fee', 70, 5, NULL, NULL, '2027-01-10 05:41:52.415329+00', '{"id":"2d340ace-d753-4af2-b3b2-48b385992340","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"a4108050-4b18-3f48-87c1-505d8dd11e05","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription-billing', 'loop', 66, 4, NULL, NULL, '2027-01-10 05:41:51.9453+00', '{"id":"5272ea51-1d69-4edb-9ece-098d44bf143b","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"a0dc3c98-4351-3f63-823a-e5654e8757a1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"bob","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription-account', 'ada', 67, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription-account', 'bob', 69, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription-account', 'sales', 68, 2, NULL, NULL, '2027-01-10 05:41:52.117661+00', '1800', NULL, NULL, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('subscription-account', 'fees', 73, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:52.3864+00', NULL, NULL, NULL, NULL, NULL, 643578094839212343);
INSERT INTO public.talma_state VALUES ('refund', 'ada', 74, 1, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:52.89+00', NULL, NULL, NULL, NULL, NULL, 2839119382179857423);
INSERT INTO public.talma_state VALUES ('shipment', 'of ada', 77, 2, NULL, NULL, '2027-01-10 05:41:53.769629+00', '{"id":"04654aaf-52b8-4661-a606-23c3e4ea9693","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"acda335b-6b78-36a8-be45-0b52f580f074","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"ada"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"196e8e63-3e52-3f79-a261-5d0c17bffb69":{"actor":"196e8e63-3e52-3f79-a261-5d0c17bffb69","id":"3b63b6e1-d681-4892-ae51-c335683ed07a","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('basket', 'ada', 76, 2, NULL, NULL, '2027-01-10 05:41:53.855777+00', '1', NULL, NULL, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'of bob', 79, 2, NULL, NULL, '2027-01-10 05:41:53.877039+00', '{"id":"3d38c0c0-faa6-4c25-b24d-24c942ed0078","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"cfb2bfef-cefd-3087-848e-27eb848d8d93","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"bob"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd":{"actor":"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd","id":"829903d5-7365-407f-8361-6467dfda70d2","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('basket', 'bob', 81, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 05:41:53.978772+00', NULL, NULL, NULL, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'legacy', 92, 5, NULL, NULL, '2027-01-10 05:41:55.807605+00', '{"id":"6ee28983-386c-48cd-86d5-3f18e5ff7192","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"charge\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"5eb5f5e9-f031-338d-af06-a910eb95b5ba","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":0,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"BA==","starters":null,"remains":null,"callers":{"first":1,"retried":[]}}', 'WAITING', false, NULL, NULL, 3683255371453767671);
INSERT INTO public.talma_state VALUES ('shipment', 'charged', 82, 6, NULL, NULL, '2027-01-10 05:41:54.327826+00', '{"id":"a12c5b41-14a7-41b5-979f-f763a5618f68","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as shipment:charged fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"charged fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'only parcel', 85, 4, NULL, NULL, '2027-01-10 05:41:54.512685+00', '{"id":"5258bf23-899b-408d-84da-8c582991bf51","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"9362dd1a-7c69-428e-a8d2-b7a6bc596a42":"shipment:first run"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'charged fork', 83, 4, '2026-01-01 00:01:00+00', NULL, '2027-01-10 05:41:54.34017+00', '{"id":"a12c5b41-14a7-41b5-979f-f763a5618f68","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug before the first step","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug before the first step","trace":"java.lang.IllegalStateException: a bug before the first step\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:122)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":{"name":"charged","calls":3,"changes":[],"effects":{},"succeeded":["3c5d35ce-0ece-389c-8c2e-edc3700f5247"],"undos":{},"firstUses":{"3c5d35ce-0ece-389c-8c2e-edc3700f5247":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{"3c5d35ce-0ece-389c-8c2e-edc3700f5247":{"type":"-","json":"null"}},"inputs":{},"tied":[1]},"origin":"charged","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'first run', 84, 9, NULL, NULL, '2027-01-10 05:41:54.654963+00', '{"id":"9362dd1a-7c69-428e-a8d2-b7a6bc596a42","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{"047fbe0a-7e33-3107-92d0-9d2d3fb616ae":"NO"},"successor":"second run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 257, 1, NULL, NULL, '2027-01-10 05:42:01.298632+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('shipment', 'second run', 86, 6, NULL, NULL, '2027-01-10 05:41:54.734339+00', '{"id":"794e6295-2cbe-4175-9ce7-85de626d3348","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"first run","fork":null,"restart":null,"undone":{},"successor":"third run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'signalled', 88, 3, NULL, NULL, '2027-01-10 05:41:54.805907+00', '{"id":"1b580538-7435-4571-9851-1846ce77a011","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"54dae8af-65eb-3ed9-a226-e1e09dc8987a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":2,"retried":[{"place":2,"caller":"d9128b74-51b5-33af-8bb6-4507ed1128d0"}]}}', 'WAITING', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'third run', 87, 4, NULL, NULL, '2027-01-10 05:41:54.735735+00', '{"id":"89b659e1-aff1-444a-9bcc-9a95805b8255","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"4e95dd53-b97c-3901-add3-c64a6b633ed2","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"second run","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":["first run"]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('shipment', 'unread', 91, 5, NULL, NULL, '2027-01-10 05:41:54.911759+00', '{"id":"aecf12e0-04e5-4f4f-8d90-32053691e0d8","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[3],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'DONE', false, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('till', 'south', 90, 1, NULL, NULL, '2027-01-10 05:41:54.794822+00', '1', NULL, NULL, NULL, NULL, 1031510206183164684);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 107, 1, '2026-01-01 01:30:00+00', NULL, '2027-01-10 05:41:59.037517+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 95, 1, NULL, NULL, '2027-01-10 05:41:56.388866+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 3928987368134798417);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 96, 1, NULL, NULL, '2027-01-10 05:41:56.437607+00', '0', NULL, NULL, NULL, NULL, 3928987368134798417);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 98, 2, NULL, NULL, '2027-01-10 05:41:56.673106+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 3928987368134798417);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 97, 3, NULL, NULL, '2027-01-10 05:41:56.702195+00', '2', NULL, NULL, NULL, NULL, 3928987368134798417);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 99, 12, '2025-12-31 23:00:06.753758+00', NULL, '2027-01-10 05:41:57.064223+00', '{"id":"23d2af0e-df6e-4494-9275-fd9f3ec23e76","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:06.753758637Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"3055a36f-3863-3322-acdc-b47971c061d8","until":"2025-12-31T23:00:06.753758637Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$addUntied$0(UndoRegistry.java:76)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:244)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:86)\n\tat dev.talma.workflow.internal.run.Rollback.forEach(Rollback.java:68)\n\tat dev.talma.workflow.internal.run.Rollback.run(Rollback.java:57)\n\tat dev.talma.workflow.internal.run.Execution.lambda$afterException$2(Execution.java:95)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:95)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3928987368134798417);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 100, 3, '2025-12-31 23:00:13+00', NULL, '2027-01-10 05:41:57.153604+00', '{"id":"6c11f920-500b-49c7-98e2-8570facb5c5d","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3928987368134798417);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 104, 5, NULL, NULL, '2027-01-10 05:42:00.780095+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"b07e88fc-db54-34a3-a8b0-47b613968a78","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 103, 1, NULL, NULL, '2027-01-10 05:41:58.908284+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('shipment', 'exchange', 109, 2, '2026-01-01 00:00:01.088208+00', NULL, '2027-01-10 05:41:54.814428+00', '{"id":"65ae598e-f7b2-456e-8be0-436df1d09982","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"convert\", after java.io.IOException: the mail server is down","until":"2026-01-01T00:00:01.088208286Z"},"pending":{"call":{"kind":"STEP","name":"convert","isJoin":false},"key":"ffd7d329-c7af-317f-9046-8f8c852f6923","until":"2026-01-01T00:00:01.088208286Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the mail server is down","trace":"java.io.IOException: the mail server is down\n\tat dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)\n\tat dev.talma.upgrade.Shipments.convert(Shipments.java:143)\n\tat dev.talma.upgrade.Shipments.lambda$ship$0(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:306)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"convert","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 105, 3, NULL, NULL, '2027-01-10 05:42:00.881523+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"22ad1a9e-f348-4f65-8c91-93674ecf6f7d","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 110, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 111, 2, NULL, NULL, '2027-01-10 05:41:59.211902+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 102, 5, NULL, NULL, '2027-01-10 05:41:59.21837+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('inspection', 'job', 106, 2, '2026-01-01 00:30:00+00', '2026-01-01 00:10:00+00', '2027-01-10 05:42:01.01821+00', NULL, NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 115, 4, '2026-01-01 01:00:00+00', NULL, '2027-01-10 05:41:59.475727+00', '{"id":"784d947c-2b5b-4307-9146-ae69561f9cbc","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"9f205b8e-5bcb-3b40-b3bc-859b9874fda1","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:221)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'ended', 112, 4, NULL, NULL, '2027-01-10 05:41:59.317957+00', '{"id":"f52aeeb9-4f8e-4923-9399-c862fcee2cbb","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 113, 2, '2026-01-02 00:00:00+00', NULL, '2027-01-10 05:41:59.350189+00', '{"id":"330f506b-057d-4255-8a81-71ee0aef5f75","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"88ac4352-a799-3c66-95d8-970a07c90936","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 114, 3, NULL, NULL, '2027-01-10 05:41:59.411604+00', '{"id":"8fadaf90-18b6-49f7-88ac-7c31a3d1129c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"7db346e2-7923-3486-8c15-b49ced80913e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 118, 1, NULL, NULL, '2027-01-10 05:41:59.580341+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'booked', 116, 5, NULL, NULL, '2027-01-10 05:41:59.528288+00', '{"id":"acec33de-d7e7-498e-b2e1-b388f9f079e5","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"5d1768d5-b320-32fd-b866-cf1376f67613","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'paid', 117, 5, NULL, NULL, '2027-01-10 05:41:59.639002+00', '{"id":"607ddec7-a6dc-4d20-aaf8-da05d5a8a6e9","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"d3bb26d6-cf83-3502-980e-3303a76b107f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'parent', 119, 4, NULL, NULL, '2027-01-10 05:41:59.795298+00', '{"id":"5fd5d036-9bc5-4b0f-83da-f2b943cd5df3","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"09781093-1db7-3a08-afb8-3e4a7a2865e0","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 120, 4, NULL, NULL, '2027-01-10 05:41:59.694998+00', '{"id":"6bc2658b-0870-42e9-857c-247f0c48d8d6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"4b7c35e8-e112-3238-bb92-54ec606028f1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"5fd5d036-9bc5-4b0f-83da-f2b943cd5df3 job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"09781093-1db7-3a08-afb8-3e4a7a2865e0"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"5fd5d036-9bc5-4b0f-83da-f2b943cd5df3":"job:parent"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 121, 5, NULL, NULL, '2027-01-10 05:41:59.849763+00', '{"id":"c2dcc0bb-52d7-4300-9dae-dfdcfe5a6658","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"c75fe33d-75fd-3dba-b3d2-e513b3b00721","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('client', 'grace', 123, 2, NULL, NULL, '2027-01-10 05:41:59.901103+00', '{"all":[]}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 122, 5, NULL, NULL, '2027-01-10 05:41:59.758848+00', '{"id":"36c287fd-76b1-471d-a553-0b18e823069d","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 124, 2, NULL, NULL, '2027-01-10 05:41:59.799577+00', '{"id":"cb097a22-e9da-4513-b44e-a5b3385f6d9c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"ed572831-799c-33e4-803e-4962ec33fd89","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"d7436d2d-f88d-3937-8196-cee63fbc7fe1":{"actor":"d7436d2d-f88d-3937-8196-cee63fbc7fe1","id":"b7a01ee9-bbda-406f-9f27-ed7c06a8c428","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'changed', 125, 3, NULL, NULL, '2027-01-10 05:41:59.830844+00', '{"id":"5ef32809-91ec-4918-8888-9364bc35fdd7","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"9d17ce6f-757d-393f-9c30-7bb55b171ece","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 136, 1, NULL, NULL, '2027-01-10 05:42:00.084165+00', '{"id":"c3cf58f5-75fb-42c4-8571-be692a0e9eba","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 128, 3, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:41:59.93757+00', '{"id":"01632e95-3cdb-41ed-a112-ff41018ad551","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'paying', 265, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:41:59.970184+00', '{"id":"984f8285-c935-4690-b04d-7b60091260bf","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 130, 2, NULL, NULL, '2027-01-10 05:41:59.9899+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 132, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:00.070453+00', '{"id":"69d406ed-cbd9-4255-a47b-8bfead35e524","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 147, 4, NULL, NULL, '2027-01-10 05:42:00.32662+00', '{"id":"7cd6fa18-4377-4565-a487-0276107eb31d","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"97adae33-8d8b-377f-bb95-48b6eaf5758c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"e93dd04a-bcdb-429f-805a-c506e4300182 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"e93dd04a-bcdb-429f-805a-c506e4300182":"order:family"},"holders":{"e93dd04a-bcdb-429f-805a-c506e4300182":"order:family"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 126, 2, NULL, NULL, '2027-01-10 05:41:59.865129+00', '{"id":"4a977a4d-2287-4de9-aa06-38cf9c5ec5f9","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"f85d2411-ec00-3b96-890c-d6d3c0ed52d5","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 127, 2, '2026-01-01 00:01:00+00', NULL, '2027-01-10 05:41:59.905395+00', '{"id":"86b14de4-d6ff-4527-bf77-f0be716cc534","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:53)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('till', 'east', 234, 1, NULL, NULL, '2027-01-10 05:42:01.14626+00', '0', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 242, 1, NULL, NULL, '2027-01-10 05:42:01.197889+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 245, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-10 05:42:01.222021+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 249, 1, '2026-01-01 01:00:00+00', NULL, '2027-01-10 05:42:01.238623+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 251, 1, '2026-01-01 02:00:00+00', NULL, '2027-01-10 05:42:01.251198+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 254, 1, NULL, NULL, '2027-01-10 05:42:01.1817+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 138, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:00.191588+00', '{"id":"6bf70fe7-b390-431e-997c-dee1ba0a3535","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"7ae6edfa-12b2-311c-8702-5f76f40aad69","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"7ae6edfa-12b2-311c-8702-5f76f40aad69","since":"2026-01-01T00:00:00Z","entries":8,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"52a71e25-4fcd-3c30-bef3-45fd4e2ef0b3":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"52a71e25-4fcd-3c30-bef3-45fd4e2ef0b3","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:117)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$1(WorkflowFacade.java:359)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$0(WorkflowFacade.java:354)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:43)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:32)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null,"wholeFailure":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Dg==","starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'family', 146, 5, NULL, NULL, '2027-01-10 05:42:00.428833+00', '{"id":"e93dd04a-bcdb-429f-805a-c506e4300182","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"8c84b035-7d33-3577-9125-2df65005d3eb","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"8c84b035-7d33-3577-9125-2df65005d3eb","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":"e93dd04a-bcdb-429f-805a-c506e4300182 order:family/child"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'offered', 143, 3, '2026-01-04 00:00:00+00', NULL, '2027-01-10 05:42:00.239587+00', '{"id":"d580d415-bd55-46f8-afbc-181dacc47661","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"031346ca-bd77-3c01-8f2d-4cd0067dda12","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"031346ca-bd77-3c01-8f2d-4cd0067dda12","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 151, 3, NULL, NULL, '2027-01-10 05:42:00.36726+00', '{"id":"8b769025-0d93-4fca-a18d-1a7cc233f3bd","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"2edc4191-5961-336f-86d3-b08838b7167d","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'fork', 164, 5, NULL, NULL, '2027-01-10 05:42:00.553109+00', '{"id":"f3bbbb09-c88b-4d0b-8f9a-bf3b2a8b17e0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"dd43ea0b-76a1-3731-9699-8d4007152455","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{"27e751fb-23f7-32e0-8c34-230ca6413df1":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{},"tied":[1]},"origin":"origin","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 174, 3, NULL, NULL, '2027-01-10 05:42:00.621679+00', '{"id":"051fc76e-cd93-463d-8e62-7b26016815ae","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"fd30f6e7-d7b3-3eda-8b05-d7614a2d74a0","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'declined', 159, 4, NULL, NULL, '2027-01-10 05:42:00.466343+00', '{"id":"2d9e3154-7a31-45fd-b215-8422e1715372","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'origin', 154, 5, NULL, NULL, '2027-01-10 05:42:00.5303+00', '{"id":"f3bbbb09-c88b-4d0b-8f9a-bf3b2a8b17e0","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":{"id":"f3bbbb09-c88b-4d0b-8f9a-bf3b2a8b17e0","calls":[{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"27e751fb-23f7-32e0-8c34-230ca6413df1","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null}]}},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 197, 5, NULL, NULL, '2027-01-10 05:42:00.865671+00', '{"id":"22ad1a9e-f348-4f65-8c91-93674ecf6f7d","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"dbafa31d-b66c-37f7-8a90-96f7420f017e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"22ad1a9e-f348-4f65-8c91-93674ecf6f7d","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('rental', 'overdrawn', 209, 3, NULL, NULL, '2027-01-10 05:42:00.975091+00', '{"id":"e65a91c5-1ba7-4deb-8ca5-203b6c2eb8f2","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"5f725a08-9663-34e2-92b2-0de651c07dbb","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('rental', 'offline', 207, 3, '2026-01-01 00:00:00.992254+00', NULL, '2027-01-10 05:42:00.962083+00', '{"id":"581a624a-571b-4d5d-a7d5-feb6f06ed282","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"card\", after java.io.IOException: the bank is down","until":"2026-01-01T00:00:00.992254692Z"},"pending":{"call":{"kind":"STEP","name":"card","isJoin":false},"key":"cc604af7-c08a-3dcd-ae03-31efde6cae62","until":"2026-01-01T00:00:00.992254692Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:110)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:381)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:381)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:303)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:302)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:247)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:145)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 171, 3, NULL, NULL, '2027-01-10 05:42:00.595562+00', '{"id":"be33187d-d135-4eb0-a4e2-b669a82a8d3a","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"25b52849-8d42-3e4e-bcb5-d0e8c24e8f86","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'importing', 178, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:00.689658+00', '{"id":"4f6b09f6-9870-4321-8305-4259d071e67a","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"b755d5c0-8621-3565-916f-c93816acab11":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'holder', 184, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:00.705288+00', '{"id":"d146f750-1e73-4569-ad01-e2b0b93b899f","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 188, 2, NULL, NULL, '2027-01-10 05:42:00.755143+00', '{"id":"25560573-99ff-4fd1-bc8d-4aacfd9b5041","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"b6e9a450-eabc-3ab5-8eed-03172e9bd293","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 191, 2, NULL, NULL, '2027-01-10 05:42:00.766579+00', '{"id":"46ee1614-3999-4a2b-b57a-347b59192f5a","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"25671cc6-7db7-3c5d-adbb-693a9d7817ef","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 193, 2, NULL, NULL, '2027-01-10 05:42:00.786121+00', '{"id":"b08e9e17-e4c4-430e-a17f-4e807a6664f7","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"28223a52-c983-3445-94d2-95363289e493","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 202, 2, NULL, NULL, '2027-01-10 05:42:00.888159+00', '{"id":"1c4f793a-c08d-44d7-98c7-10a672a55c4a","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"1c4f793a-c08d-44d7-98c7-10a672a55c4a","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('rental', 'docked', 227, 3, NULL, NULL, '2027-01-10 05:42:00.933232+00', '{"id":"c22fe4bd-4668-4b7c-acbf-4b7f53de4abe","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"c167a01d-82c2-32bc-a9a5-fda36ad480a7","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('rental', 'tandem', 211, 3, '2026-01-01 01:00:00+00', NULL, '2027-01-10 05:42:00.994284+00', '{"id":"0dac98d5-537d-4127-a352-b5cfc3ee25c5","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"front and rear\"","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"front and rear","isJoin":true},"key":"995927ca-a380-33d8-ae48-d0d3ee3ba61a","until":"2026-01-01T01:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"995927ca-a380-33d8-ae48-d0d3ee3ba61a","since":"2026-01-01T00:00:00Z","entries":5,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('station', 'office', 220, 1, NULL, NULL, '2027-01-10 05:42:01.051203+00', '0', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('station', 'city', 221, 1, NULL, NULL, '2027-01-10 05:42:01.059264+00', '3', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('rental', 'unused', 224, 2, NULL, NULL, '2027-01-10 05:42:00.983663+00', '{"id":"b4c453e9-c599-480e-906f-1798c57376ef","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"c17d08ba-992a-3079-adf5-886fc896910f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('station', 'north', 217, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:01.070569+00', '0', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('basket', 'eve', 225, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:01.098859+00', '1', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('basket', 'ivy', 231, 1, NULL, NULL, '2027-01-10 05:42:01.132666+00', '0', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('basket', 'dan', 230, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:01.155291+00', '0', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 244, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-10 05:42:01.210329+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 238, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:01.272935+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 256, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 05:42:01.290029+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 2315356643800846932);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'halted', 'wake', '2026-01-01 00:00:55+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'queued', 'wake', '2026-01-01 00:00:57+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'hanging', 'wake', '2026-01-01 00:00:00.966358+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'late', 'wake', '2026-01-01 00:10:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'offline', 'wake', '2026-01-01 00:01:04.161+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:state timeout', '2026-01-01 00:10:00+00', NULL, '[{"timeout of state":"java.lang.String:held","content":"java.lang.String:a+%22late%22+guest"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Seat.HOLD', '2026-01-01 00:30:00+00', NULL, '[{"timeout":"dev.talma.upgrade.Kiosks$Seat:HOLD","content":"java.time.Duration:PT1M"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Long 7', '2026-01-01 00:20:00+00', NULL, '[{"timeout":"java.lang.Long:7","message":"PAY"}]');
INSERT INTO public.talma_timer VALUES ('locker', '1', 'talma:timeout Door 1175077997', '2026-01-01 00:10:00+00', NULL, '[{"timeout":{"name":{"class":"dev.talma.upgrade.Lockers$Door","value":{"number":7}},"content":{"class":"dev.talma.upgrade.Lockers$Notes","value":{"lines":["key",null]}}}}]');
INSERT INTO public.talma_timer VALUES ('locker', '1', 'talma:state timeout', '2026-01-01 00:05:00+00', NULL, '[{"timeout of state":{"name":{"class":"java.lang.String","value":"rented"},"content":{"class":"dev.talma.upgrade.Lockers$Door","value":{"number":9}}}}]');
INSERT INTO public.talma_timer VALUES ('claim', 'rejected', 'wake', '2026-01-01 00:00:00.985241+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('subscription', 'renewed', 'talma:timeout String renewal', '2026-01-01 00:00:20+00', NULL, '[{"timeout":{"name":{"class":"java.lang.String","value":"renewal"},"content":{"class":"java.time.ZoneId","value":"Europe/Berlin"}}}]');
INSERT INTO public.talma_timer VALUES ('shipment', 'charged fork', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('shipment', 'exchange', 'wake', '2026-01-01 00:00:01.088208+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:06.753758+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('inspection', 'job', 'inspection', '2026-01-01 00:30:00+00', NULL, '{"on schedule":"cron Z 30 * * * *","message":"DONE"}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('rental', 'offline', 'wake', '2026-01-01 00:00:00.992254+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 277, true);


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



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

INSERT INTO public.talma_action VALUES ('trip', 'called-off', '1799563314607430-bcf022b8-28aa-4600-b882-f00047cf2634', '232b5cfc-123f-4368-bb3c-2cc5b65f724d', '2026-01-01 00:00:00+00', 'night shift', 'cancel', 'cancel the workflow trip:called-off', 'ticket 815', 'WAITING: the wait for the message "Go"', '', 'DONE', '', 'trip', 'called-off', '2026-04-01 00:00:00+00');
INSERT INTO public.talma_action VALUES ('inspection', 'job', '1799563336060354-ee7a4198-5128-4d81-9ec2-1f4b58cf6bdc', '', '2026-01-01 00:00:00+00', 'ada', 'pause-job', 'pause the job inspection', '', 'active', '', 'DONE', '', 'inspection', 'job', '2026-04-01 00:00:00+00');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.006923+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.002448+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.007506+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.002931+00', NULL);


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
INSERT INTO public.talma_entry VALUES ('trip', 'open', 4, 'ENDED java.lang.String b631b38a-e55a-4d31-bb8c-6328f8690c9f hotel:open', '"room in Oslo"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'open', 5, 'JOIN - hotel:open', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 1, 'INPUT java.lang.String input', '"Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 3, 'START - hotel:called-off', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('hotel', 'called-off', 3, 'STEP java.lang.String book', '"room in Rome"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 4, 'ENDED java.lang.String 232b5cfc-123f-4368-bb3c-2cc5b65f724d hotel:called-off', '"room in Rome"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 5, 'JOIN - hotel:called-off', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 6, 'RECEIVE !cancelled Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 7, 'THROW !failed CANCELLED', '{"exception":"dev.talma.workflow.WorkflowCancelledException","message":"Cancelled at the wait for the message \"Go\"","trace":"dev.talma.workflow.WorkflowCancelledException: Cancelled at the wait for the message \"Go\"\n\tat dev.talma.workflow.PackageAccess.cancelled(PackageAccess.java:40)\n\tat java.base/java.util.Optional.map(Optional.java:260)\n\tat dev.talma.workflow.internal.run.CancellationScope.cancellation(CancellationScope.java:97)\n\tat dev.talma.workflow.internal.run.Execution.afterException(Execution.java:86)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:61)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO hotel:called-off');
INSERT INTO public.talma_entry VALUES ('trip', 'called-off', 8, 'UNDO - hotel:called-off', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('payout', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'open', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 3, 'STEP !failed card', '{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$0(Invoices.java:67)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:65)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false}', '1767225595000 0 1', 'STEP wallet');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 4, 'STEP - wallet', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'fallback', 5, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'helpless', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 4, 'STEP !failed book', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such account","trace":"dev.talma.workflow.WorkflowFailedException: no such account\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:95)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)","isFinal":true}', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"book\" has failed: no such account","trace":"dev.talma.workflow.StepFailedException: The step \"book\" has failed: no such account\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)","isFinal":false}', '1767225595000 0 0', 'UNDO card');
INSERT INTO public.talma_entry VALUES ('invoice', 'rejected', 6, 'UNDO - card', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 1, 'INPUT java.lang.String input', '"ada"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 4, 'STEP - book', 'null', '1767225595000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'halted', 1, 'INPUT java.lang.String input', '"May"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'halted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('invoice', 'successor', 3, 'STEP - card', 'null', '1767225595000 0 1', 'STEP book');
INSERT INTO public.talma_entry VALUES ('export', 'slow', 1, 'INPUT java.lang.String input', '"June"', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'slow', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225595000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'queued', 1, 'INPUT java.lang.String input', '"July"', '1767225596000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('export', 'queued', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225596000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 1, 'INPUT java.lang.String input', '"ada"', '1767225598000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225598000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 3, 'STEP - charge', 'null', '1767225598000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 4, 'STEP - seat', 'null', '1767225598000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'hanging', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"sold out","trace":"dev.talma.workflow.WorkflowFailedException: sold out\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:59)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225598000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'late', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 3, 'STEP !failed charge', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$0(Bookings.java:51)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'late', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"charge\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"charge\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:49)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'offline', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 4, 'STEP !failed seat', '{"exception":"java.io.IOException","message":"the answer is lost","trace":"java.io.IOException: the answer is lost\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:74)\n\tat dev.talma.upgrade.Bookings.lambda$book$2(Bookings.java:57)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"seat\" has failed: java.io.IOException: the answer is lost","trace":"dev.talma.workflow.StepFailedException: The step \"seat\" has failed: java.io.IOException: the answer is lost\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:56)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('booking', 'unreleased', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 3, 'STEP - charge', 'null', '1767225600000 0 1', 'STEP seat');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 4, 'STEP - seat', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 5, 'ENDED !pivot paid', 'null', '1767225600000 0 3', 'STEP ticket');
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 6, 'STEP !refused ticket', '{"exception":"dev.talma.workflow.StepRejectedException","message":"no such address","trace":"dev.talma.workflow.StepRejectedException: no such address\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:78)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 1, 'INPUT java.lang.String input', '"loop"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('subscription-billing', 'loop', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('booking', 'paid', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no ticket","trace":"dev.talma.workflow.WorkflowFailedException: no ticket\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:65)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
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
INSERT INTO public.talma_entry VALUES ('label', 'reprint', 3, 'STEP java.lang.String print', '"a1d77d9f-0f8e-34fb-af27-e8403a636e03"', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 5, 'ENDED java.lang.String 6fdf57d0-e33b-4e06-8013-796f1c40e908 shipment:only parcel', '"shipped"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 6, 'JOIN - shipment:only parcel', '0', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'first run', 7, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'second run', 3, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no invoice","trace":"dev.talma.workflow.WorkflowFailedException: no invoice\n\tat dev.talma.upgrade.Shipments.sendParcel(Shipments.java:183)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:128)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 1, 'INPUT java.lang.String input', '"parent"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'third run', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 1, 'INPUT java.lang.String input', '"wait"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 1, 'INPUT java.lang.String input', '"exchange"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'exchange', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'signalled', 3, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid d66365eb-1a6a-3db8-86f5-9eab2525b583', '{"cents":1}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 1, 'INPUT java.lang.String input', '"unread"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 3, 'STEP - address', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 4, 'MESSAGE dev.talma.upgrade.Shipments$Paid Paid payment', '{"cents":80}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 5, 'MESSAGE dev.talma.upgrade.Shipments$Go Go go', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'unread', 6, 'RECEIVE - Go', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 2, 'MESSAGE dev.talma.upgrade.Shipments$Go Go 1', '{}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 3, 'RECEIVE - Go', 'null', '1767225600000 0 0', 'STEP charge');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('shipment', 'legacy', 4, 'STEP !failed charge', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"a duplicate","trace":"dev.talma.workflow.WorkflowFailedException: a duplicate\n\tat dev.talma.upgrade.Shipments.lambda$chargeAndCatch$0(Shipments.java:166)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Shipments.chargeAndCatch(Shipments.java:163)\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:112)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 11, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222002550 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767222002550 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222002550 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222002550 0 1', 'STEP part');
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
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:137)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:191)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:214)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 6, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 4, 'START - job:parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('order', 'offered', 3, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 3, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 6, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 5, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 4, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'importing', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"cafe3626-9030-3a97-aca5-49f8a35419c2","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'unused', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:late-parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 4, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 5, 'ENDED java.util.List<java.lang.String> 15435eaf-088c-4ed9-abe3-c0f0025b03b6 job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'ASK pay');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 4, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 6, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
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
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:35)\n\tat dev.talma.workflow.internal.run.CallRecorder.successful(CallRecorder.java:280)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:262)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:101)\n\tat dev.talma.upgrade.Orders.run(Orders.java:88)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"17bdd216-0601-337e-94a4-926e90d36cee","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"98232d28-7f39-3447-ac9a-faedb7a41c28","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"85caeda2-dcfa-42f4-9236-a37a4c470a4e","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 1, 'INPUT java.lang.String input', '"bob"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'docked', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'offline', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 1, 'INPUT java.lang.String input', '"ada"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 2, 'MESSAGE !strict WorkflowType.strict() ', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 3, 'STEP !refused card', '{"exception":"dev.talma.workflow.StepRejectedException","message":"declined","trace":"dev.talma.workflow.StepRejectedException: declined\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:111)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)","isFinal":true}', '1767225600000 0 1', 'STEP voucher');
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 3, 'STEP - card', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 4, 'STEP java.time.Instant front', '"2026-01-01T01:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'tandem', 5, 'STEP java.time.Instant rear', '"2026-01-01T02:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('rental', 'overdrawn', 4, 'STEP - voucher', 'null', '1767225600000 0 1', NULL);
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

INSERT INTO public.talma_failure VALUES ('9dc43bd6-21c3-3218-b160-61fb151b6989', 'vault', 'kim', 'vault', 'kim', NULL, 1886978908159178922, '2026-01-01 00:00:00+00', '{"type":"Audit"}', 'BEGUN', 1, 0, '2026-01-01 00:00:00+00', 'The receiver has deferred or forwarded this request, and its answer can no longer come');
INSERT INTO public.talma_failure VALUES ('ffcd0e5a-22bf-3d05-aa47-8874ca456c38', 'shipment', 'unread', 'shipment', 'unread', NULL, 1886978917051054390, '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"payment","messageClass":"Paid","message":{"type":"dev.talma.upgrade.Shipments$Paid","json":" {\"cents\":80}"},"sent":null,"isFromActor":true,"isUnread":true,"caller":null}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'The workflow shipment:unread has ended after it had confirmed the message "payment". The function has not read this signal, and a retry can deliver it only to a fork. Pass it to another workflow or handle it by hand, and then discard it. If such signals may be lost, name their class in withExpendableMessages');
INSERT INTO public.talma_failure VALUES ('18cc936a-c14c-36f6-b927-8bd1629124cc', 'parcel', 'p1', 'parcel', 'told', NULL, 1886978922266172156, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.callHandler(HandlerCell.java:467)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:448)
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
	at dev.talma.internal.HandlerCell.callHandler(HandlerCell.java:467)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:448)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:319)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('8f8b5676-3de4-33cd-acb7-0d7ba923a758', 'station', 'north', 'station', 'office', NULL, 1886978924765352472, '2026-01-01 00:00:00+00', '{"type":"Report"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the printer is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Rentals.handle(Rentals.java:127)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.callHandler(HandlerCell.java:467)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:448)
	at dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:319)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:198)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:178)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:126)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cfd5752f-296a-33b7-9725-b8d4275454b7', 'basket', 'dan', 'basket', 'ivy', NULL, 1886978924943946404, '2026-01-01 00:00:00+00', '{"type":"Estimate"}', 'FAILING', 1, 0, '2026-01-01 00:00:01+00', 'java.io.IOException: the mail server is down
Stack trace: java.io.IOException
	at dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)
	at dev.talma.upgrade.Shipments.handle(Shipments.java:101)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:42)
	at dev.talma.internal.HandlerCell.callHandler(HandlerCell.java:467)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:448)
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

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2027-01-10 06:41:53.027757+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2027-01-10 06:41:53.080459+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2027-01-10 06:41:53.125108+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2027-01-10 06:41:53.173788+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2027-01-10 06:41:53.220078+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


--
-- Data for Name: talma_index; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_index VALUES ('wishes', 'ada', 'item', 'failed!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!');
INSERT INTO public.talma_index VALUES ('basket', 'ada', '(life)', '916f8fc1-88c4-4bed-ba14-de3a452183ef');
INSERT INTO public.talma_index VALUES ('parcel', 'p2', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'log', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'p1', 'place', 'van');
INSERT INTO public.talma_index VALUES ('parcel', 'p3', 'place', 'depot');
INSERT INTO public.talma_index VALUES ('parcel', 'counted', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('parcel', 'reminded', 'place', 'nowhere');
INSERT INTO public.talma_index VALUES ('client', 'grace', '(life)', 'a6e76262-ebb2-4d71-9f90-4d14086740a9');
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
INSERT INTO public.talma_index VALUES ('basket', 'eve', '(life)', 'a21217d5-51f2-4d5a-a452-85133e349b41');


--
-- Data for Name: talma_indexed; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_indexed VALUES ('wishes', 'ada', 'item', 22, 1);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 96, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 98, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 102, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 106, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 108, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 110, NULL);
INSERT INTO public.talma_indexed VALUES ('rental', 'docked', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'offline', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'overdrawn', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'tandem', 'customer', 0, 1767225600000);
INSERT INTO public.talma_indexed VALUES ('rental', 'unused', 'customer', 0, 1767225600000);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 428315561323926);
INSERT INTO public.talma_mark VALUES ('calls', 'wallet', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'guest', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'shelf', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'restock', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'hotel', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'payout', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'trip', '', 1);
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
INSERT INTO public.talma_mark VALUES ('calls', 'vault', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'deposit-bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'deposit', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', 'd7af9935-981c-3bb5-af68-5fc87183044b', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'label', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'insurer', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'claim', '', 1);
INSERT INTO public.talma_mark VALUES ('erased', '', '6d5c4855-b71c-3ff9-adc8-bf494fa56b46', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'terminal', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'cellar', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'pantry', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-ordered', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-renamed', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-computed', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'purse-hidden', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'subscription', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'subscription-billing', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'subscription-account', '', 1);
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
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 0);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 2);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'order', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'inspection', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'rental', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'bank', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'limited-job', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'desk', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'station', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'client', '', 1);
INSERT INTO public.talma_mark VALUES ('calls', 'job', '', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'bank', 'process/e5b2cb91-0052-408d-95e5-2d1e23a820a6', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', 'desk', 'process/a26b0a6c-8b75-4fcf-9776-0c89f632958c', 1767225600000);
INSERT INTO public.talma_mark VALUES ('index', 'rental', 'customer', 1);
INSERT INTO public.talma_mark VALUES ('crash', 'parcel', 'process/c51969d2-f0dc-42f6-89c9-8dbe1b286095', 1767225600000);
INSERT INTO public.talma_mark VALUES ('crash', '/jobs', 'inspection/paused', 1767225600000000);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('station', 'north', 1886978924763820430, 'rental', 'docked', '2026-01-01 00:00:00+00', '{"type":"Deliver","id":"1","messageClass":"Returned","message":{"type":"dev.talma.upgrade.Rentals$Returned","json":" {}"},"sent":"2026-01-01T00:00:00Z","isFromActor":true,"isUnread":false,"caller":null}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886978924765352470, 'rental', 'unused', '2026-01-01 00:00:00+00', '{"type":"Cancel","isFromActor":true}');
INSERT INTO public.talma_message VALUES ('station', 'north', 1886978924765352472, 'station', 'office', '2026-01-01 00:00:00+00', '{"type":"Report"}');
INSERT INTO public.talma_message VALUES ('basket', 'eve', 1886978924916423110, 'shipment', 'of eve', '2026-01-01 00:00:00+00', '{"type":"Launch","input":{"type":"java.lang.String","json":"\"wait\""},"starter":{"type":"Starter","actor":{"type":"basket","name":"eve"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"},"life":{"actor":"b1eb650d-4b68-3c87-9c71-99967c73f605","id":"a21217d5-51f2-4d5a-a452-85133e349b41","erasures":0}}');
INSERT INTO public.talma_message VALUES ('basket', 'dan', 1886978924943946404, 'basket', 'ivy', '2026-01-01 00:00:00+00', '{"type":"Estimate"}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886978925229270952, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886978925248299210, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1886978925267370622, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1886978925304101298, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372027813656327);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_relay; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2027-01-10 06:41:53.025346+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886978901707231652', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886978901707231652, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'open', 'hotel:open/1886978901760460296', '2026-01-01 00:00:00+00', NULL, 'hotel', 'open', 1886978901760460296, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'open', 'trip:open/1886978901799407676', '2026-01-01 00:00:00+00', NULL, 'trip', 'open', 1886978901799407676, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886978901992575066', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886978901992575066, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('trip', 'called-off', 'hotel:called-off/1886978902021256506', '2026-01-01 00:00:00+00', NULL, 'hotel', 'called-off', 1886978902021256506, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('hotel', 'called-off', 'trip:called-off/1886978902079348914', '2026-01-01 00:00:00+00', NULL, 'trip', 'called-off', 1886978902079348914, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886978903912633150', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886978903912633150, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886978903931662852', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886978903931662852, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('invoice', 'successor', 'invoice:rejected/1886978903932968690', '2025-12-31 23:59:55+00', NULL, 'invoice', 'rejected', 1886978903932968690, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/receipt 1', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Add', '{"request hash":"fad6e24671254235","classes":"f6e670c9dd21516a","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'north', 'ask/refund 1', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Refund', '{"request hash":"0","classes":"6e789e6aa1b965f4","caller":""}', 'java.lang.IllegalStateException: no change; caused by java.io.IOException: jammed');
INSERT INTO public.talma_reply VALUES ('vault', 'ada', 'ask/take', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'Take', '{"request hash":"b8b4c2977eabce45","classes":"2719e1ce38c1c2e","caller":""}', 'dev.talma.upgrade.Vaults$TooFew; caused by dev.talma.codec.Fields: eyJ0eXBlIjoiZGV2LnRhbG1hLnVwZ3JhZGUuVmF1bHRzJFRvb0ZldyIsIm1lc3NhZ2UiOm51bGwsImZpZWxkcyI6eyJtaXNzaW5nIjoiNyJ9LCJjYXVzZSI6bnVsbH0=');
INSERT INTO public.talma_reply VALUES ('vault', 'bob', 'ask/8d578f43-2f9d-3e50-a9de-6973351a1ef1', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'eve', 'ask/8d578f43-2f9d-3e50-a9de-6973351a1ef1', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'eve', 'ask/f04c23b9-0af4-339e-a94a-ccfb1aaa95ec', '2026-01-01 00:00:00+00', '2', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'joe', 'ask/f996bb6b-93c6-344b-97ce-da9975fabd32', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'zoe', 'ask/c056295e-6b14-3749-b12c-ce19c2c3ced1', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'zoe', 'ask/79833823-d83f-3aff-beb7-f74e1fa3b218', '2026-01-01 00:00:00+00', '2', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"2719e1ce38c1c2e","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('vault', 'kim', 'vault:kim/1886978908146402096', '2026-01-01 00:00:00+00', NULL, 'vault', 'kim', 1886978908146402096, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('deposit-bank', 'ada', 'ask/room', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('deposit-bank', 'ada', 'ask/car', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'request whose data are erased', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('label', 'reprint', 'label:2/1886978909737735156', '2026-01-01 00:00:00+00', NULL, 'label', '2', 1886978909737735156, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('label', 'reprint', 'label:2/1886978909745620204', '2026-01-01 00:00:00+00', NULL, 'label', '2', 1886978909745620204, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('label', 'reprint', 'label:2/1886978909744258752', '2026-01-01 00:00:00+00', NULL, 'label', '2', 1886978909744258752, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('insurer', 'east', 'ask/fd9c7e81-8383-3881-860f-af8ae0a004de', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 'REJECT', '{"request hash":"934a9cade9852b39","classes":"beeb8da1658eec67","caller":"ee8a8229-19c4-330e-bd54-b7f9bc4deca6"}', 'java.lang.IllegalArgumentException: not covered');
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
INSERT INTO public.talma_reply VALUES ('shipment', 'of ada', 'basket:ada/1886978915833795330', '2026-01-01 00:00:00+00', NULL, 'basket', 'ada', 1886978915833795330, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'of bob', 'basket:bob/1886978915964614932', '2026-01-01 00:00:00+00', NULL, 'basket', 'bob', 1886978915964614932, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886978916363814004', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886978916363814004, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886978916364623388', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886978916364623388, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886978916363814006', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886978916363814006, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'charged fork', 'shipment:charged/1886978916364606954', '2026-01-01 00:00:00+00', NULL, 'shipment', 'charged', 1886978916364606954, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886978916516617366', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886978916516617366, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'first run', 'shipment:only parcel/1886978916532023742', '2026-01-01 00:00:00+00', NULL, 'shipment', 'only parcel', 1886978916532023742, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'only parcel', 'shipment:first run/1886978916551589562', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886978916551589562, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886978916664043490', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886978916664043490, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886978916664043492', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886978916664043492, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'second run', 'shipment:first run/1886978916664043494', '2026-01-01 00:00:00+00', NULL, 'shipment', 'first run', 1886978916664043494, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886978916770950746', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886978916770950746, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886978916770950748', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886978916770950748, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('shipment', 'third run', 'shipment:second run/1886978916770950750', '2026-01-01 00:00:00+00', NULL, 'shipment', 'second run', 1886978916770950750, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('till', 'south', 'ask/d66365eb-1a6a-3db8-86f5-9eab2525b583', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Add', '{"request hash":"5e41ab087439611e","classes":"f6e670c9dd21516a","caller":"8af76ce0-b08d-34a8-b780-b27e6e6c708b"}', NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886978919451592872', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886978919451592872, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1886978919452520504', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1886978919452520504, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/e9a6d33e-ca20-3b6b-94a6-6e34b04e3cbe', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"3790e299-11e7-3bfd-918e-ea51362be23c"}', NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886978922975431742', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886978922975431742, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1886978922975660496', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1886978922975660496, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886978923069482290', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886978923069482290, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1886978923083858722', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1886978923083858722, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1886978923102174394', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1886978923102174394, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1886978923145893760', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1886978923145893760, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/a18251bf-bfda-3b24-a2d6-c93ef1a3772e', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', '{"request hash":"560bdac295a7871c","classes":"d2aea35a13e08cee","caller":"153912c4-5715-3dc9-9858-a3e010bcf87a"}', NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1886978923610857232', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1886978923610857232, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886978923847646192', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886978923847646192, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886978923847646194', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886978923847646194, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886978923849291752', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886978923849291752, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1886978923849291750', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1886978923849291750, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('station', 'city', 'ask/ab5e439b-b05c-3adc-9c1d-7507b00bd871', '2026-01-01 00:00:00+00', '3', NULL, NULL, NULL, 'Add', '{"request hash":"bccdfd9c96a18897","classes":"1e6ace02221c9b80","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('till', 'east', 'ask/7ce36e75-11f4-3fe0-bcd8-6c21db7dda6e', '2026-01-01 00:00:00+00', '1', NULL, NULL, NULL, 'Quote', '{"request hash":"5e41ab087439611e","classes":"381fddd5c9868356","caller":"","effects":"none"}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', '{"request hash":"11034cb940060647","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', '{"request hash":"e0eee860bf0224de","classes":"d2aea35a13e08cee","caller":""}', NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1886978925304101298', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1886978925304101298, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2027-01-10 06:41:52.121233+00', '{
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
INSERT INTO public.talma_schema VALUES ('wallet', 1, '2027-01-10 06:41:52.229218+00', '{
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
INSERT INTO public.talma_schema VALUES ('guest', 1, '2027-01-10 06:41:52.254895+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock', 1, '2027-01-10 06:41:52.302814+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2027-01-10 06:41:52.330653+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2027-01-10 06:41:52.361944+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Approval', 1, '2027-01-10 06:41:52.45373+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2027-01-10 06:41:52.467931+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('hotel', 1, '2027-01-10 06:41:53.680942+00', '{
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
INSERT INTO public.talma_schema VALUES ('payout', 1, '2027-01-10 06:41:53.740799+00', '{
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
INSERT INTO public.talma_schema VALUES ('trip', 1, '2027-01-10 06:41:53.796717+00', '{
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
INSERT INTO public.talma_schema VALUES ('trip java.lang.String', 1, '2027-01-10 06:41:53.824939+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('hotel java.lang.String', 1, '2027-01-10 06:41:54.028611+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('trip dev.talma.workflow.Failure', 1, '2027-01-10 06:41:54.726531+00', '{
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
INSERT INTO public.talma_schema VALUES ('payout java.lang.String', 1, '2027-01-10 06:41:54.819297+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice', 1, '2027-01-10 06:41:55.513162+00', '{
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
INSERT INTO public.talma_schema VALUES ('export', 1, '2027-01-10 06:41:55.572074+00', '{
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
INSERT INTO public.talma_schema VALUES ('invoice java.lang.String', 1, '2027-01-10 06:41:55.633308+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('invoice dev.talma.workflow.Failure', 1, '2027-01-10 06:41:55.937406+00', '{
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
INSERT INTO public.talma_schema VALUES ('export java.lang.String', 1, '2027-01-10 06:41:56.386305+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking', 1, '2027-01-10 06:41:57.025706+00', '{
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
INSERT INTO public.talma_schema VALUES ('booking java.lang.String', 1, '2027-01-10 06:41:57.178685+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('booking dev.talma.workflow.Failure', 1, '2027-01-10 06:41:57.482557+00', '{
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
INSERT INTO public.talma_schema VALUES ('seat', 1, '2027-01-10 06:41:58.174466+00', '{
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
INSERT INTO public.talma_schema VALUES ('wishes', 1, '2027-01-10 06:41:58.241214+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('till', 1, '2027-01-10 06:41:58.271521+00', '{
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
INSERT INTO public.talma_schema VALUES ('locker-tenant', 1, '2027-01-10 06:41:59.108932+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('locker-fee', 1, '2027-01-10 06:41:59.146664+00', '{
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
  "messages of other classes are rejected" : true,
  "Fee stores cents" : true,
  "Fee types cents as int" : true
}');
INSERT INTO public.talma_schema VALUES ('locker', 1, '2027-01-10 06:41:59.166219+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('locker-tenant', 2, '2027-01-10 06:41:59.627705+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('vault', 1, '2027-01-10 06:41:59.968205+00', '{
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
INSERT INTO public.talma_schema VALUES ('deposit-bank', 1, '2027-01-10 06:42:00.643764+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('deposit', 1, '2027-01-10 06:42:00.705801+00', '{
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
INSERT INTO public.talma_schema VALUES ('deposit java.lang.String', 1, '2027-01-10 06:42:00.753151+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('label', 1, '2027-01-10 06:42:01.452704+00', '{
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
INSERT INTO public.talma_schema VALUES ('label java.lang.String', 1, '2027-01-10 06:42:01.468827+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('claim java.lang.String', 1, '2027-01-10 06:42:02.154988+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('insurer', 1, '2027-01-10 06:42:02.202553+00', '{
  "state" : "int",
  "messages" : "Review",
  "types" : {
    "Review" : {
      "constants" : [ "CRASH", "IGNORE", "REJECT" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('claim', 1, '2027-01-10 06:42:02.280121+00', '{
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
INSERT INTO public.talma_schema VALUES ('claim dev.talma.workflow.Failure', 1, '2027-01-10 06:42:02.712515+00', '{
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
INSERT INTO public.talma_schema VALUES ('terminal', 1, '2027-01-10 06:42:03.18835+00', '{
  "state" : "int",
  "messages" : "Payment",
  "types" : {
    "Payment" : {
      "constants" : [ "DECLINED", "OFFLINE", "EXPIRED", "OVER_DAILY_LIMIT" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('cellar', 1, '2027-01-10 06:42:03.609062+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('pantry', 1, '2027-01-10 06:42:03.653792+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-ordered', 1, '2027-01-10 06:42:04.227866+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores cents" : true,
  "Purse stores fax" : true,
  "Purse stores uses" : true,
  "Purse types cents as int" : true,
  "Purse types fax as String" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-computed', 1, '2027-01-10 06:42:04.24724+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores cents" : true,
  "Purse stores uses" : true,
  "Purse computes euros" : true,
  "Purse types cents as int" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2027-01-10 06:42:14.9834+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-renamed', 1, '2027-01-10 06:42:04.263431+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores cents" : true,
  "Purse stores uses" : true,
  "Purse types cents as int" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-hidden', 1, '2027-01-10 06:42:04.337597+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores pin" : true,
  "Purse stores uses" : true,
  "Purse types pin as int" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-renamed', 2, '2027-01-10 06:42:04.846216+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores balance" : true,
  "Purse stores uses" : true,
  "Purse reads cents as balance" : true,
  "Purse types balance as int" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-ordered', 2, '2027-01-10 06:42:04.935764+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores cents" : true,
  "Purse stores uses" : true,
  "Purse types cents as int" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('purse-ordered', 3, '2027-01-10 06:42:05.308222+00', '{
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
  "messages of other classes are rejected" : true,
  "Purse stores cents" : true,
  "Purse stores mail" : true,
  "Purse stores uses" : true,
  "Purse types cents as int" : true,
  "Purse types mail as String" : true,
  "Purse types uses as int" : true
}');
INSERT INTO public.talma_schema VALUES ('subscription', 1, '2027-01-10 06:42:05.749787+00', '{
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
INSERT INTO public.talma_schema VALUES ('subscription-billing', 1, '2027-01-10 06:42:05.828636+00', '{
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
INSERT INTO public.talma_schema VALUES ('subscription-account', 1, '2027-01-10 06:42:05.851487+00', '{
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
INSERT INTO public.talma_schema VALUES ('subscription-billing java.lang.String', 1, '2027-01-10 06:42:06.052213+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('refund', 1, '2027-01-10 06:42:06.878785+00', '{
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
  "older data keep their values" : true,
  "messages of other classes are rejected" : true
}');
INSERT INTO public.talma_schema VALUES ('basket', 1, '2027-01-10 06:42:07.205918+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment', 1, '2027-01-10 06:42:07.342333+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment java.lang.String', 1, '2027-01-10 06:42:07.359897+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Outcome<java.lang.String>', 1, '2027-01-10 06:42:07.612631+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.workflow.Failure', 1, '2027-01-10 06:42:08.352372+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Paid', 1, '2027-01-10 06:42:08.688838+00', '{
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
INSERT INTO public.talma_schema VALUES ('shipment dev.talma.upgrade.Shipments$Go', 1, '2027-01-10 06:42:08.763948+00', '{
  "state" : "Go",
  "messages" : "String",
  "types" : {
    "Go" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2027-01-10 06:42:10.223941+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-10 06:42:13.78159+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2027-01-10 06:42:10.316796+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2027-01-10 06:42:10.504598+00', '{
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
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2027-01-10 06:42:10.571971+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2027-01-10 06:42:11.300123+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-10 06:42:11.31787+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-10 06:42:11.398586+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2027-01-10 06:42:11.511186+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2027-01-10 06:42:12.94241+00', '{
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
INSERT INTO public.talma_schema VALUES ('order', 1, '2027-01-10 06:42:13.01781+00', '{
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
INSERT INTO public.talma_schema VALUES ('inspection', 1, '2027-01-10 06:42:13.084378+00', '{
  "state" : "Done",
  "messages" : "Done",
  "types" : {
    "Done" : {
      "constants" : [ "DONE" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('bank', 1, '2027-01-10 06:42:13.401087+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental', 1, '2027-01-10 06:42:13.435119+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2027-01-10 06:42:13.481223+00', '{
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
INSERT INTO public.talma_schema VALUES ('station', 1, '2027-01-10 06:42:13.499+00', '{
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
INSERT INTO public.talma_schema VALUES ('client', 1, '2027-01-10 06:42:13.517135+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2027-01-10 06:42:13.762489+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-10 06:42:13.898039+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('desk', 1, '2027-01-10 06:42:13.549068+00', '{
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
INSERT INTO public.talma_schema VALUES ('job', 1, '2027-01-10 06:42:13.60075+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2027-01-10 06:42:13.890799+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2027-01-10 06:42:14.310031+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2027-01-10 06:42:14.333621+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2027-01-10 06:42:14.795624+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2027-01-10 06:42:14.803093+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-10 06:42:14.833349+00', '{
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
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2027-01-10 06:42:14.891919+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2027-01-10 06:42:15.436898+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2027-01-10 06:42:15.687941+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental java.lang.String', 1, '2027-01-10 06:42:15.776754+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental java.time.Instant', 1, '2027-01-10 06:42:15.958033+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2027-01-10 06:42:13.928813+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2027-01-10 06:42:14.053634+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2027-01-10 06:42:14.595105+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2027-01-10 06:42:14.88495+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2027-01-10 06:42:14.913981+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2027-01-10 06:42:15.205534+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2027-01-10 06:42:15.639073+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2027-01-10 06:42:15.647555+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  },
  "older data keep their values" : true
}');
INSERT INTO public.talma_schema VALUES ('rental dev.talma.workflow.Failure', 1, '2027-01-10 06:42:15.931012+00', '{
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
INSERT INTO public.talma_schema VALUES ('rental dev.talma.upgrade.Rentals$Returned', 1, '2027-01-10 06:42:16.140486+00', '{
  "state" : "Returned",
  "messages" : "String",
  "types" : {
    "Returned" : {
      "fields" : { }
    }
  },
  "older data keep their values" : true
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2027-01-10 06:41:52.79603+00', '6', NULL, NULL, true, 1, 34639842615610311);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:41:52.890109+00', '{"id":"aeb83207-c1db-4378-ad9e-8c4722cbd5cd","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 34639842615610311);
INSERT INTO public.talma_state VALUES ('hotel', 'open', 4, 5, NULL, NULL, '2027-01-10 06:41:54.289985+00', '{"id":"b0407bd9-fa5a-4917-9351-6a7409885a16","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Oslo\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"b631b38a-e55a-4d31-bb8c-6328f8690c9f":"trip:open"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 1456676328821644052);
INSERT INTO public.talma_state VALUES ('trip', 'open', 3, 7, NULL, NULL, '2027-01-10 06:41:54.329074+00', '{"id":"b631b38a-e55a-4d31-bb8c-6328f8690c9f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"b1405d22-14e9-33d4-a7df-076320ae58d3","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"hotel:open","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1456676328821644052);
INSERT INTO public.talma_state VALUES ('hotel', 'called-off', 6, 4, NULL, NULL, '2027-01-10 06:41:54.54899+00', '{"id":"88fc4dac-35c6-4bb5-b2af-00a2d5f7d2b5","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"room in Rome\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"232b5cfc-123f-4368-bb3c-2cc5b65f724d":"trip:called-off"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 1456676328821644052);
INSERT INTO public.talma_state VALUES ('vault', 'eve', 32, 2, NULL, NULL, '2027-01-10 06:42:00.153361+00', '2', NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('trip', 'called-off', 5, 9, NULL, NULL, '2027-01-10 06:41:54.78294+00', '{"id":"232b5cfc-123f-4368-bb3c-2cc5b65f724d","trace":{},"status":{"phase":"CANCELLED","detail":"Cancelled at the wait for the message \"Go\"","until":null},"pending":null,"isCancelled":true,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'CANCELLED', false, NULL, NULL, 1456676328821644052);
INSERT INTO public.talma_state VALUES ('invoice', 'open', 8, 4, NULL, NULL, '2027-01-10 06:41:55.880072+00', '{"id":"f05d833b-5784-47ee-96d9-3001c674df56","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"31dd4fde-afc0-3d5d-9ef5-610dd5f6fbcc","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('payout', 'late', 7, 3, '2026-01-01 02:00:00+00', NULL, '2027-01-10 06:41:54.936057+00', '{"id":"576851b3-f5ce-4810-8e8d-4bcd84cdf81a","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"transfer\", after java.io.IOException: the bank is down","until":"2026-01-01T02:00:00Z"},"pending":{"call":{"kind":"STEP","name":"transfer","isJoin":false},"key":"40b41e08-31e6-320f-9dce-3b47996d2bf4","until":"2026-01-01T02:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Trips.transfer(Trips.java:80)\n\tat dev.talma.upgrade.Trips.lambda$new$5(Trips.java:63)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Trips.lambda$new$4(Trips.java:60)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"transfer","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1456676328821644052);
INSERT INTO public.talma_state VALUES ('vault', 'lea', 33, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('vault', 'joe', 34, 1, NULL, NULL, '2027-01-10 06:42:00.198363+00', '1', NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('vault', 'max', 35, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('vault', 'zoe', 36, 2, NULL, NULL, '2027-01-10 06:42:00.274508+00', '2', NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('vault', 'kim', 37, 3, '2026-01-01 00:00:10+00', '2026-01-01 00:10:00+00', '2027-01-10 06:42:00.435682+00', NULL, NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('invoice', 'rejected', 11, 6, NULL, NULL, '2027-01-10 06:41:56.331664+00', '{"id":"cbacb295-e79d-4324-b741-0cbb7e33d80e","trace":{},"status":{"phase":"FAILED","detail":"The step \"book\" has failed: no such account","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":"successor","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2025-12-31T23:59:55Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('invoice', 'fallback', 9, 4, NULL, NULL, '2027-01-10 06:41:55.993963+00', '{"id":"20b98693-60a3-4b9a-87c0-3e9873fa30f6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"card\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"477735c4-d7f9-3c3c-86a9-d78c71b2926f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('invoice', 'helpless', 10, 3, NULL, NULL, '2027-01-10 06:41:56.081434+00', '{"id":"4e63fe5e-aa04-471c-94c1-0b8b444efc33","trace":{},"status":{"phase":"STUCK","detail":"the step \"book\" waits for help: java.io.IOException: the service is down; with WorkflowType.withKeepTrying, Talma retries such a step by itself","until":null},"pending":{"call":{"kind":"STEP","name":"book","isJoin":false},"key":"c47467c8-974b-35e9-a7bb-550462cddf5d","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$collect$4(Invoices.java:75)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.upgrade.Invoices.collect(Invoices.java:75)\n\tat dev.talma.upgrade.Invoices.lambda$new$0(Invoices.java:44)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('invoice', 'successor', 12, 5, NULL, NULL, '2027-01-10 06:41:56.360749+00', '{"id":"450dd2d0-73b4-4851-9f16-0377f672783e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"2003e285-490a-3d67-98c8-ab61c0a0dd5a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"rejected","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('export', 'halted', 13, 3, '2026-01-01 00:00:55+00', NULL, '2027-01-10 06:41:56.477585+00', '{"id":"87201c0d-8ff6-43ec-968c-1c1bb38d9be7","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"4d74dbca-b76f-3c69-92a2-6e7e7abd3827","until":null,"attempts":0,"failure":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:329)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":{"key":"4d74dbca-b76f-3c69-92a2-6e7e7abd3827","starts":["8d877cd9ce9011be"]},"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalArgumentException","message":"The step \"upload\" has returned null. Return a value, or use flow.run","trace":"java.lang.IllegalArgumentException: The step \"upload\" has returned null. Return a value, or use flow.run\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:329)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('export', 'slow', 14, 3, '2026-01-01 00:00:06+00', NULL, '2027-01-10 06:41:56.555727+00', '{"id":"67a6d24c-f877-40b6-90b4-56165a350a86","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"21341062-c3a5-3129-8013-5a7dd0b52a2f","until":"2025-12-31T23:59:56Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:101)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:55Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('export', 'queued', 15, 4, '2026-01-01 00:00:57+00', NULL, '2027-01-10 06:41:56.663935+00', '{"id":"9a6e35be-3d8a-4f53-bddb-079c4e35e366","trace":{},"status":{"phase":"WAITING","detail":"a retry lane for the next attempt of the step \"upload\", after java.io.IOException: the service is down","until":"2026-01-01T00:00:57Z"},"pending":{"call":{"kind":"STEP","name":"upload","isJoin":false},"key":"43c5224e-a259-3b42-a0ff-2659c6b355ea","until":"2025-12-31T23:59:57Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.Invoices.call(Invoices.java:94)\n\tat dev.talma.upgrade.Invoices.lambda$upload$0(Invoices.java:85)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Invoices.upload(Invoices.java:82)\n\tat dev.talma.upgrade.Invoices.lambda$new$1(Invoices.java:49)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:56Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"upload","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4280455544300070535);
INSERT INTO public.talma_state VALUES ('booking', 'late', 17, 3, '2026-01-01 00:10:00+00', NULL, '2027-01-10 06:41:57.653289+00', '{"id":"7853a1d4-9bfd-439c-8ebd-10fe6953b8a1","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after dev.talma.workflow.NothingToUndoException: no such payment","until":"2026-01-01T00:10:00Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"58489a2e-8da6-350e-9c77-576adb3b3f73","until":"2026-01-01T00:10:00Z","attempts":0,"failure":{"exception":"dev.talma.workflow.NothingToUndoException","message":"no such payment","trace":"dev.talma.workflow.NothingToUndoException: no such payment\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:75)\n\tat dev.talma.upgrade.Bookings.lambda$book$1(Bookings.java:54)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$undoOf$0(WorkflowFacade.java:292)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$registerUndo$0(WorkflowFacade.java:276)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:244)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3744605294559817435);
INSERT INTO public.talma_state VALUES ('booking', 'hanging', 16, 5, '2026-01-01 00:00:01.135935+00', NULL, '2027-01-10 06:41:57.553618+00', '{"id":"fa150bad-d3e8-4bdd-a76b-1f93736d596c","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"charge\", after java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S","until":"2026-01-01T00:00:01.135935902Z"},"pending":{"call":{"kind":"UNDO","name":"charge","isJoin":false},"key":"ac34f780-9b0c-319a-9c46-a38466b91849","until":"2026-01-01T00:00:01.135935902Z","attempts":1,"failure":{"exception":"java.util.concurrent.TimeoutException","message":"The attempt has taken longer than PT2S","trace":"java.util.concurrent.TimeoutException: The attempt has taken longer than PT2S\n\tat dev.talma.workflow.internal.run.AttemptExecutor.late(AttemptExecutor.java:483)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.giveUp(AttemptExecutor.java:470)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$2(AttemptExecutor.java:283)\n\tat dev.talma.testkit.VirtualTime.runUntil(VirtualTime.java:462)\n\tat dev.talma.testkit.VirtualTime.move(VirtualTime.java:431)\n\tat dev.talma.testkit.VirtualTime.advance(VirtualTime.java:257)\n\tat dev.talma.upgrade.Bookings.write(Bookings.java:94)\n\tat dev.talma.upgrade.ReleasedDataWriter.write(ReleasedDataWriter.java:97)\n\tat dev.talma.upgrade.ReleasedDataWriter.writeInto(ReleasedDataWriter.java:70)\n\tat dev.talma.upgrade.ReleasedDataWriter.main(ReleasedDataWriter.java:47)","isFinal":false},"refusals":{},"since":"2025-12-31T23:59:58Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3744605294559817435);
INSERT INTO public.talma_state VALUES ('booking', 'offline', 18, 4, '2026-01-01 00:00:55.369+00', NULL, '2027-01-10 06:41:57.741341+00', '{"id":"804160b2-1506-47cc-8639-7e97876a3ae7","trace":{},"status":{"phase":"STUCK","detail":"the step \"ticket\" keeps failing: java.io.IOException: the printer is down","until":"2026-01-01T00:00:55.369Z"},"pending":{"call":{"kind":"STEP","name":"ticket","isJoin":false},"key":"7ad91e62-966c-3892-af19-06e0e471d3ff","until":"2026-01-01T00:00:55.369Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the printer is down","trace":"java.io.IOException: the printer is down\n\tat dev.talma.upgrade.Bookings.call(Bookings.java:77)\n\tat dev.talma.upgrade.Bookings.lambda$book$3(Bookings.java:63)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Bookings.book(Bookings.java:63)\n\tat dev.talma.upgrade.Bookings.lambda$new$0(Bookings.java:41)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 3744605294559817435);
INSERT INTO public.talma_state VALUES ('booking', 'unreleased', 19, 4, NULL, NULL, '2027-01-10 06:41:57.868166+00', '{"id":"d5486e9e-1591-4848-b5d8-fb5179aa130c","trace":{},"status":{"phase":"FAILED","detail":"The step \"seat\" has failed: java.io.IOException: the answer is lost","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":"these steps have failed or were cancelled, and the undo that their undoneBy names has not run: the step \"seat\"","legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 3744605294559817435);
INSERT INTO public.talma_state VALUES ('booking', 'paid', 20, 4, NULL, NULL, '2027-01-10 06:41:57.960069+00', '{"id":"9a2a7c8f-f0e7-4e7c-90dd-01d470fd76c1","trace":{},"status":{"phase":"FAILED","detail":"no ticket","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 3744605294559817435);
INSERT INTO public.talma_state VALUES ('seat', '12a', 21, 1, '2026-01-01 00:10:00+00', NULL, '2027-01-10 06:41:58.38198+00', '{"state":"held","data":0}', NULL, NULL, NULL, NULL, 3818677340155374578);
INSERT INTO public.talma_state VALUES ('wishes', 'ada', 22, 1, NULL, NULL, '2027-01-10 06:41:58.425892+00', '{"items":["tea","tea"]}', NULL, NULL, NULL, NULL, 3818677340155374578);
INSERT INTO public.talma_state VALUES ('till', 'north', 25, 2, NULL, NULL, '2027-01-10 06:41:58.481149+00', '5', NULL, NULL, NULL, NULL, 768019103860834593);
INSERT INTO public.talma_state VALUES ('locker', '1', 26, 1, '2026-01-01 00:05:00+00', NULL, '2027-01-10 06:41:59.284322+00', '{"state":"rented","data":0}', NULL, NULL, NULL, NULL, 1274547183422473002);
INSERT INTO public.talma_state VALUES ('locker-fee', '1', 27, 1, NULL, NULL, '2027-01-10 06:41:59.341586+00', '{"cents":120}', NULL, NULL, NULL, NULL, 1274547183422473002);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'ada', 28, 1, NULL, NULL, '2027-01-10 06:41:59.357185+00', '{"name":" ada "}', NULL, NULL, NULL, NULL, 1274547183422473002);
INSERT INTO public.talma_state VALUES ('locker-tenant', 'bob', 29, 1, NULL, NULL, '2027-01-10 06:41:59.737689+00', '{"name":"nobody","visits":0}', NULL, NULL, NULL, NULL, 4252017587376406872);
INSERT INTO public.talma_state VALUES ('vault', 'ada', 30, 1, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:00.055403+00', NULL, NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('vault', 'bob', 31, 1, NULL, NULL, '2027-01-10 06:42:00.108207+00', '1', NULL, NULL, NULL, NULL, 1172469834450898913);
INSERT INTO public.talma_state VALUES ('deposit', '1', 38, 5, NULL, NULL, '2027-01-10 06:42:01.071538+00', '{"id":"eae2d948-649a-4785-b0ce-6f129aeab711","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"17bc7b67-dd77-3c3a-bd61-15c3bf2140b4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 138880621975311373);
INSERT INTO public.talma_state VALUES ('deposit-bank', 'ada', 42, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:00.962984+00', NULL, NULL, NULL, NULL, NULL, 138880621975311373);
INSERT INTO public.talma_state VALUES ('label', '1', 43, 4, NULL, NULL, '2027-01-10 06:42:01.691459+00', '{"id":"29d58036-d8ee-4521-8918-2017222fefc1","trace":{},"status":{"phase":"ABANDONED","detail":"it was STUCK: the step \"print\" waits for help: java.io.IOException: no paper; not undone: the step \"print\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":{"id":"29d58036-d8ee-4521-8918-2017222fefc1","calls":[{"call":{"kind":"STEP","name":"print","isJoin":false},"key":"7df3cc19-3c90-39b6-8f38-2fd63a65da7c","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"no paper","trace":"java.io.IOException: no paper\n\tat dev.talma.upgrade.Labels.lambda$print$0(Labels.java:33)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Labels.print(Labels.java:28)\n\tat dev.talma.upgrade.Labels.lambda$new$0(Labels.java:22)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null}]}},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 1690757561037201365);
INSERT INTO public.talma_state VALUES ('label', 'reprint', 45, 4, NULL, NULL, '2027-01-10 06:42:01.929942+00', '{"id":"0a84bbd3-2dda-453f-805d-57cbd4d1d923","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"1bade2bf-13bc-313a-bc34-4c2586ac6d5a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"2","calls":1,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{"a1d77d9f-0f8e-34fb-af27-e8403a636e03":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{},"tied":[]},"origin":"2","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 1690757561037201365);
INSERT INTO public.talma_state VALUES ('label', '2', 44, 4, NULL, NULL, '2027-01-10 06:42:01.910291+00', '{"id":"0a84bbd3-2dda-453f-805d-57cbd4d1d923","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as label:reprint","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"reprint","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":{"id":"0a84bbd3-2dda-453f-805d-57cbd4d1d923","calls":[{"call":{"kind":"STEP","name":"print","isJoin":false},"key":"a1d77d9f-0f8e-34fb-af27-e8403a636e03","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"no paper","trace":"java.io.IOException: no paper\n\tat dev.talma.upgrade.Labels.lambda$print$0(Labels.java:33)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Labels.print(Labels.java:28)\n\tat dev.talma.upgrade.Labels.lambda$new$0(Labels.java:22)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null}]}},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 1690757561037201365);
INSERT INTO public.talma_state VALUES ('insurer', 'north', 47, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 2433913536045924063);
INSERT INTO public.talma_state VALUES ('insurer', 'south', 48, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 2433913536045924063);
INSERT INTO public.talma_state VALUES ('claim', 'rejected', 52, 3, '2026-01-01 00:00:01.108726+00', NULL, '2027-01-10 06:42:02.934962+00', '{"id":"4bfc3d08-280c-4ffb-9392-e556b524b15a","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"review\", after java.lang.IllegalArgumentException: not covered","until":"2026-01-01T00:00:01.108726883Z"},"pending":{"call":{"kind":"STEP","name":"review","isJoin":false},"key":"fd9c7e81-8383-3881-860f-af8ae0a004de","until":"2026-01-01T00:00:01.108726883Z","attempts":1,"failure":{"exception":"java.lang.IllegalArgumentException","message":"not covered","trace":"java.lang.IllegalArgumentException: not covered\n\tat dev.talma.upgrade.Claims.handle(Claims.java:54)\n\tat dev.talma.StatefulHandler.handle(StatefulHandler.java:42)\n\tat dev.talma.internal.HandlerCell.callHandler(HandlerCell.java:467)\n\tat dev.talma.internal.HandlerCell.handle(HandlerCell.java:448)\n\tat dev.talma.internal.HandlerCell.handleNext(HandlerCell.java:416)\n\tat dev.talma.internal.HandlerCell.run(HandlerCell.java:319)\n\tat dev.talma.internal.HandlerCell.activate(HandlerCell.java:226)\n\tat dev.talma.internal.dispatch.Worker.execute(Worker.java:198)\n\tat dev.talma.internal.dispatch.Worker.work(Worker.java:178)\n\tat dev.talma.internal.dispatch.Worker.run(Worker.java:126)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{"c8c75e97-8de9-375e-a21e-0eaf4d7d4a32":1},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"review","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2433913536045924063);
INSERT INTO public.talma_state VALUES ('claim', 'calls', 46, 6, NULL, NULL, '2027-01-10 06:42:02.699939+00', '{"id":"a307ad81-a6b0-4dc1-96a3-d18a501113f5","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"1e41bf93-3b58-3f20-a831-e7ff78cfea9a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 2433913536045924063);
INSERT INTO public.talma_state VALUES ('claim', 'erased', 51, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:02.73217+00', NULL, NULL, NULL, NULL, NULL, 2433913536045924063);
INSERT INTO public.talma_state VALUES ('insurer', 'east', 53, 1, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:02.900488+00', NULL, NULL, NULL, NULL, NULL, 2433913536045924063);
INSERT INTO public.talma_state VALUES ('terminal', '1', 54, 4, NULL, NULL, '2027-01-10 06:42:03.407031+00', '0', NULL, NULL, NULL, NULL, 4288232365578136863);
INSERT INTO public.talma_state VALUES ('pantry', 'ada', 55, 1, NULL, NULL, '2027-01-10 06:42:03.822638+00', '{"shelves":["rice",null],"prices":{"rice":3,"salt":null},"recent":["tea","oil","tea"],"wanted":["milk","eggs"],"sizes":["SMALL","LARGE"],"jars":{"MEDIUM":2}}', NULL, NULL, NULL, NULL, 2346559751758621802);
INSERT INTO public.talma_state VALUES ('cellar', 'ada', 56, 1, NULL, NULL, '2027-01-10 06:42:03.870567+00', '{"shelves":["rice",null],"prices":{"rice":3,"salt":null},"recent":["tea","oil","tea"],"wanted":["milk","eggs"],"sizes":["SMALL","LARGE"],"jars":{"MEDIUM":2}}', NULL, NULL, NULL, NULL, 2346559751758621802);
INSERT INTO public.talma_state VALUES ('purse-computed', 'ada', 57, 1, NULL, NULL, '2027-01-10 06:42:04.467311+00', '{"uses":1,"cents":700,"euros":7}', NULL, NULL, NULL, NULL, 3723525724160784160);
INSERT INTO public.talma_state VALUES ('purse-renamed', 'ada', 58, 1, NULL, NULL, '2027-01-10 06:42:04.539775+00', '{"uses":1,"cents":0}', NULL, NULL, NULL, NULL, 3723525724160784160);
INSERT INTO public.talma_state VALUES ('purse-ordered', 'ada', 59, 1, NULL, NULL, '2027-01-10 06:42:04.584252+00', '{"uses":1,"cents":0,"fax":"555"}', NULL, NULL, NULL, NULL, 3723525724160784160);
INSERT INTO public.talma_state VALUES ('purse-hidden', 'ada', 60, 1, NULL, NULL, '2027-01-10 06:42:04.624433+00', '{"uses":1,"pin":4711}', NULL, NULL, NULL, NULL, 3723525724160784160);
INSERT INTO public.talma_state VALUES ('purse-renamed', 'bob', 61, 1, NULL, NULL, '2027-01-10 06:42:05.028114+00', '{"uses":1,"balance":700}', NULL, NULL, NULL, NULL, 2309356691462637168);
INSERT INTO public.talma_state VALUES ('purse-ordered', 'bob', 62, 1, NULL, NULL, '2027-01-10 06:42:05.059027+00', '{"uses":1,"cents":0}', NULL, NULL, NULL, NULL, 2309356691462637168);
INSERT INTO public.talma_state VALUES ('purse-ordered', 'eve', 63, 1, NULL, NULL, '2027-01-10 06:42:05.461521+00', '{"uses":1,"cents":0,"mail":"eve@example.com"}', NULL, NULL, NULL, NULL, 4363071922376608815);
INSERT INTO public.talma_state VALUES ('subscription', 'paid', 64, 2, NULL, NULL, '2027-01-10 06:42:05.937512+00', '{"state":"open","data":0,"enterTimeouts":{"state":"open","areSet":true,"anyLeft":false}}', NULL, NULL, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription', 'renewed', 65, 3, '2026-01-01 00:00:20+00', NULL, '2027-01-10 06:42:06.026369+00', '{"state":"open","data":0,"enterTimeouts":{"state":"open","areSet":true,"anyLeft":true}}', NULL, NULL, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription-billing', 'loop', 66, 4, NULL, NULL, '2027-01-10 06:42:06.192353+00', '{"id":"24a8a40c-dad5-493d-995e-3e30da4d19dc","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"c4b94a07-f56a-3fd8-8684-c0e838d9f3e4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"bob","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription-account', 'ada', 67, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription-account', 'bob', 69, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription-account', 'sales', 68, 2, NULL, NULL, '2027-01-10 06:42:06.401416+00', '1800', NULL, NULL, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription-billing', 'fee', 70, 5, NULL, NULL, '2027-01-10 06:42:06.601656+00', '{"id":"a2daff21-029c-4cef-aed1-16e55c540a3e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"String\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"String","isJoin":false},"key":"60c6f672-cdb0-31d2-903b-acdcecad3ca1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('subscription-account', 'fees', 73, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:06.584857+00', NULL, NULL, NULL, NULL, NULL, 4259336197859247301);
INSERT INTO public.talma_state VALUES ('refund', 'ada', 74, 1, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:06.994725+00', NULL, NULL, NULL, NULL, NULL, 3030376939568754097);
INSERT INTO public.talma_state VALUES ('shipment', 'of ada', 77, 2, NULL, NULL, '2027-01-10 06:42:07.701757+00', '{"id":"0378a050-ad3b-498c-b67e-d779f08293a0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"aab36655-6ce4-3133-a489-23db51882538","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"ada"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"196e8e63-3e52-3f79-a261-5d0c17bffb69":{"actor":"196e8e63-3e52-3f79-a261-5d0c17bffb69","id":"916f8fc1-88c4-4bed-ba14-de3a452183ef","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('basket', 'ada', 76, 2, NULL, NULL, '2027-01-10 06:42:07.797527+00', '1', NULL, NULL, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'of bob', 79, 2, NULL, NULL, '2027-01-10 06:42:07.814661+00', '{"id":"8432415d-b4e1-45cb-8947-cdb94fc931e3","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"6758d1a7-0c7b-35e1-9847-c24da575e16b","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"basket","name":"bob"},"before":"{\"type\":\"Shipped\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd":{"actor":"ed90346d-8ceb-3405-9b8c-15ae0d2e5abd","id":"f345f900-4dc1-4099-885c-f22268b35272","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('basket', 'bob', 81, 0, NULL, '2026-01-01 00:10:00+00', '2027-01-10 06:42:07.907778+00', NULL, NULL, NULL, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'legacy', 92, 5, NULL, NULL, '2027-01-10 06:42:09.63425+00', '{"id":"1c4c3b14-e29b-4d07-a785-89997209b44e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"; compensation is pending until flow.compensate(), a pivot or the return for the step \"charge\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"09e4a529-b4ea-3cbf-89fc-f8629e25fd81","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":0,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"BA==","starters":null,"remains":null,"callers":{"first":1,"retried":[]}}', 'WAITING', false, NULL, NULL, 755641183157774270);
INSERT INTO public.talma_state VALUES ('shipment', 'charged fork', 83, 4, '2026-01-01 00:01:00+00', NULL, '2027-01-10 06:42:08.195804+00', '{"id":"15b8d61b-75f2-435c-add0-7e2d25766848","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug before the first step","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug before the first step","trace":"java.lang.IllegalStateException: a bug before the first step\n\tat dev.talma.upgrade.Shipments.ship(Shipments.java:122)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":{"name":"charged","calls":3,"changes":[],"effects":{},"succeeded":["a292d8db-a1ad-39a4-8961-64ea8ce9918f"],"undos":{},"firstUses":{"a292d8db-a1ad-39a4-8961-64ea8ce9918f":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{"a292d8db-a1ad-39a4-8961-64ea8ce9918f":{"type":"-","json":"null"}},"inputs":{},"tied":[1]},"origin":"charged","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'charged', 82, 6, NULL, NULL, '2027-01-10 06:42:08.190173+00', '{"id":"15b8d61b-75f2-435c-add0-7e2d25766848","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as shipment:charged fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"charged fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'only parcel', 85, 4, NULL, NULL, '2027-01-10 06:42:08.343925+00', '{"id":"1d53c53e-3cc0-457b-a9c6-4e7b08a9c227","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":{"parents":{"6fdf57d0-e33b-4e06-8013-796f1c40e908":"shipment:first run"},"holders":{},"told":[],"lives":{}},"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'first run', 84, 9, NULL, NULL, '2027-01-10 06:42:08.466424+00', '{"id":"6fdf57d0-e33b-4e06-8013-796f1c40e908","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{"9dc9fefb-da18-3567-b7df-9e06526c058a":"NO"},"successor":"second run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":{"hasPivot":true,"hasUndos":false,"isDoubtful":false,"running":[],"differsByTime":null},"callers":null}', 'FAILED', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'third run', 87, 4, NULL, NULL, '2027-01-10 06:42:08.571479+00', '{"id":"387d135a-9012-44c9-a03c-7d2dcb11731e","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"f411592b-729c-38b0-b4a5-0c3586d13f48","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"second run","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":["first run"]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'signalled', 88, 3, NULL, NULL, '2027-01-10 06:42:08.698057+00', '{"id":"c9174f78-b24a-4dde-bb89-1aa006bcbfc3","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Go\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Go","isJoin":false},"key":"ffb83858-e18e-3468-92ed-0b9dc1fbd7a4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":2,"retried":[{"place":2,"caller":"8af76ce0-b08d-34a8-b780-b27e6e6c708b"}]}}', 'WAITING', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 108, 1, '2026-01-01 01:30:00+00', NULL, '2027-01-10 06:42:13.745866+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 110, 2, NULL, NULL, '2027-01-10 06:42:13.856048+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('station', 'office', 212, 1, NULL, NULL, '2027-01-10 06:42:16.187667+00', '0', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('station', 'north', 210, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:16.250911+00', '0', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('shipment', 'second run', 86, 6, NULL, NULL, '2027-01-10 06:42:08.566035+00', '{"id":"0e6d7ce3-75ec-4406-83b7-fb4538b49210","trace":{},"status":{"phase":"FAILED","detail":"no invoice","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":"first run","fork":null,"restart":null,"undone":{},"successor":"third run","earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('till', 'south', 90, 1, NULL, NULL, '2027-01-10 06:42:08.675042+00', '1', NULL, NULL, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('shipment', 'unread', 91, 4, NULL, NULL, '2027-01-10 06:42:08.794094+00', '{"id":"01d0478b-eba9-4fa9-ac94-812e3159829c","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.lang.String","json":"\"shipped\""},"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[3],"abandoned":null},"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'DONE', false, NULL, NULL, 4064490825280085584);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 96, 1, NULL, NULL, '2027-01-10 06:42:10.784184+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 3714460196375519209);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 95, 1, NULL, NULL, '2027-01-10 06:42:10.814165+00', '0', NULL, NULL, NULL, NULL, 3714460196375519209);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 98, 2, NULL, NULL, '2027-01-10 06:42:11.173024+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL, 3714460196375519209);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 97, 3, NULL, NULL, '2027-01-10 06:42:11.243076+00', '2', NULL, NULL, NULL, NULL, 3714460196375519209);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 99, 12, '2025-12-31 23:00:07.349574+00', NULL, '2027-01-10 06:42:11.723947+00', '{"id":"0b19240f-d499-4570-917d-56ca2754f55f","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:07.349574014Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"f932aeda-1403-3755-a1e3-756cd4f804ec","until":"2025-12-31T23:00:07.349574014Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$addUntied$0(UndoRegistry.java:76)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$attempts$0(UndoRegistry.java:193)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.UndoRegistry.lambda$perform$0(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.resultOf(CallRecorder.java:244)\n\tat dev.talma.workflow.internal.run.UndoRegistry.perform(UndoRegistry.java:186)\n\tat dev.talma.workflow.internal.run.UndoRegistry.rollBack(UndoRegistry.java:176)\n\tat dev.talma.workflow.internal.run.Rollback.undo(Rollback.java:86)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 3714460196375519209);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 100, 3, '2025-12-31 23:00:12+00', NULL, '2027-01-10 06:42:11.821464+00', '{"id":"8d7cf520-8705-438b-96c7-54c184e60622","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 3714460196375519209);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 102, 5, NULL, NULL, '2027-01-10 06:42:13.872127+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 106, 1, NULL, NULL, '2027-01-10 06:42:13.664073+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('shipment', 'exchange', 107, 2, '2026-01-01 00:00:00.814218+00', NULL, '2027-01-10 06:42:08.719261+00', '{"id":"9020710e-89bf-421d-9ddc-21e782df5953","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"convert\", after java.io.IOException: the mail server is down","until":"2026-01-01T00:00:00.814218914Z"},"pending":{"call":{"kind":"STEP","name":"convert","isJoin":false},"key":"d66365eb-1a6a-3db8-86f5-9eab2525b583","until":"2026-01-01T00:00:00.814218914Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the mail server is down","trace":"java.io.IOException: the mail server is down\n\tat dev.talma.upgrade.Shipments.failAtFirstRate(Shipments.java:148)\n\tat dev.talma.upgrade.Shipments.convert(Shipments.java:143)\n\tat dev.talma.upgrade.Shipments.lambda$ship$0(Shipments.java:111)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:278)\n\tat dev.talma.workflow.Workflow.run(Workflow.java:306)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"convert","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'ended', 111, 4, NULL, NULL, '2027-01-10 06:42:13.959515+00', '{"id":"89ff3c9d-6d03-4b91-accd-6c8a11b25f65","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 109, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 117, 1, NULL, NULL, '2027-01-10 06:42:14.29504+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('inspection', 'job', 105, 2, '2026-01-01 00:30:00+00', '2026-01-01 00:10:00+00', '2027-01-10 06:42:16.11462+00', NULL, NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 103, 5, NULL, NULL, '2027-01-10 06:42:15.610556+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"3742e68a-9979-3bbb-9903-4217ea33612d","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 104, 3, NULL, NULL, '2027-01-10 06:42:15.749958+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"063ac4f4-d70d-4af7-b512-67476cc0a356","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 112, 2, '2026-01-02 00:00:00+00', NULL, '2027-01-10 06:42:13.996904+00', '{"id":"78269072-927e-4092-a165-c17bde04ad9b","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"614723b7-c586-3737-b06f-4aef1bd77752","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 113, 3, NULL, NULL, '2027-01-10 06:42:14.060671+00', '{"id":"3690b982-a557-4b5e-ac2f-03b519cb91ef","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"7877d580-8c25-3761-83e1-4f5dbfc1150f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":{"first":3,"retried":[]}}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 114, 4, '2026-01-01 01:00:00+00', NULL, '2027-01-10 06:42:14.135101+00', '{"id":"91390365-fe76-42f7-84d4-36f90ef2ad05","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"4da37c9b-8432-34de-9dba-3166544b7d8c","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:221)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('station', 'city', 213, 1, NULL, NULL, '2027-01-10 06:42:16.231748+00', '3', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 236, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-10 06:42:16.52474+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 121, 5, NULL, NULL, '2027-01-10 06:42:14.578684+00', '{"id":"421d7d8d-1e0a-443c-b001-7380104e9188","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null,"starters":null,"remains":null,"callers":null}', 'DONE', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'booked', 115, 5, NULL, NULL, '2027-01-10 06:42:14.224545+00', '{"id":"1954673a-bee1-433e-afdf-50eb3a152b23","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"2bd9c89b-cc75-355e-9e66-36d62c4a8200","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'parent', 118, 4, NULL, NULL, '2027-01-10 06:42:14.589127+00', '{"id":"e9a8e53a-b338-4ff4-8111-e5e7bbfb365b","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"3e0f1347-983d-32aa-8921-e1fc63931540","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'paid', 116, 5, NULL, NULL, '2027-01-10 06:42:14.372992+00', '{"id":"b0fd24ec-a8d7-4924-bb80-9639c001f1cf","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a593f6e6-1fe3-39fd-873f-cd89af958b36","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 120, 5, NULL, NULL, '2027-01-10 06:42:14.663566+00', '{"id":"15435eaf-088c-4ed9-abe3-c0f0025b03b6","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"279cb66f-0c99-37b7-940e-3f8915b74c8d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 135, 1, NULL, NULL, '2027-01-10 06:42:14.876503+00', '{"id":"507d3cf3-ff01-4234-bb0d-34aaf0829303","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('basket', 'ivy', 225, 1, NULL, NULL, '2027-01-10 06:42:16.35523+00', '0', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('till', 'east', 227, 1, NULL, NULL, '2027-01-10 06:42:16.379059+00', '0', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 240, 1, '2026-01-01 01:00:00+00', NULL, '2027-01-10 06:42:16.550905+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 247, 1, NULL, NULL, '2027-01-10 06:42:16.680567+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'changed', 124, 3, NULL, NULL, '2027-01-10 06:42:14.674721+00', '{"id":"bfaffb0c-11ea-45ed-aa42-40750c6b6dfe","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"e47cd745-fd10-3202-89b6-9d646038aa63","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 119, 4, NULL, NULL, '2027-01-10 06:42:14.483079+00', '{"id":"da5c48ae-dd03-4bd8-8f97-726904988f11","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"2bc8e863-7349-3929-aef8-d1a5ce066ca6","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"e9a8e53a-b338-4ff4-8111-e5e7bbfb365b job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"3e0f1347-983d-32aa-8921-e1fc63931540"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{"e9a8e53a-b338-4ff4-8111-e5e7bbfb365b":"job:parent"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 123, 2, NULL, NULL, '2027-01-10 06:42:14.638562+00', '{"id":"9495fe1e-f273-40aa-912b-9532ccb8a787","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"5cb883e0-3c47-3475-b435-d104179a5499","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":{"parents":{},"holders":{},"told":[],"lives":{"d7436d2d-f88d-3937-8196-cee63fbc7fe1":{"actor":"d7436d2d-f88d-3937-8196-cee63fbc7fe1","id":"a6e76262-ebb2-4d71-9f90-4d14086740a9","erasures":0}}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('client', 'grace', 122, 2, NULL, NULL, '2027-01-10 06:42:14.733205+00', '{"all":[]}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 125, 2, NULL, NULL, '2027-01-10 06:42:14.698761+00', '{"id":"e4da4c60-37bb-4f1a-8a89-2452e63d1a62","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"803228ea-72a1-3eff-93cb-27d63a657d23","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 126, 2, '2026-01-01 00:01:00+00', NULL, '2027-01-10 06:42:14.722964+00', '{"id":"dcc81c78-e2b2-4ffd-a124-a5274e667fe4","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$0(Execution.java:55)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.MessageGuard.lambda$around$0(MessageGuard.java:54)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.OutputGuard.with(OutputGuard.java:40)\n\tat dev.talma.workflow.internal.run.MessageGuard.around(MessageGuard.java:54)\n\tat dev.talma.workflow.internal.run.Execution.lambda$run$1(Execution.java:56)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.Execution.run(Execution.java:56)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:76)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:32)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:25)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:188)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:145)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:135)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 127, 3, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:14.754502+00', '{"id":"71e66993-2afc-4725-a2de-2c2df89abb5c","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 129, 2, NULL, NULL, '2027-01-10 06:42:14.782565+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'importing', 175, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:15.473151+00', '{"id":"67ba1143-6594-40cf-9020-e20955361327","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"5688567c-d44b-3647-a4f7-c4cf4eabf38a":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 147, 4, NULL, NULL, '2027-01-10 06:42:15.076463+00', '{"id":"cbff0a62-6760-4b53-b22a-a41034a97d72","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"99ed0711-174f-38e4-8608-455e9d1cd64c","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"d32fb3a3-a658-4907-b78e-ebd5b5b88d5e order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":{"parents":{"d32fb3a3-a658-4907-b78e-ebd5b5b88d5e":"order:family"},"holders":{"d32fb3a3-a658-4907-b78e-ebd5b5b88d5e":"order:family"},"told":[],"lives":{}},"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('job', 'paying', 252, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:14.772174+00', '{"id":"a4161242-aa39-4ab3-9a84-0e14a769bbd1","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 131, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:14.861002+00', '{"id":"2916f9f7-d792-403d-b0bd-618ce2df5f93","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'family', 145, 5, NULL, NULL, '2027-01-10 06:42:15.174348+00', '{"id":"d32fb3a3-a658-4907-b78e-ebd5b5b88d5e","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"f81b5c05-7c2c-3a78-8af1-23af8bd0a598","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"f81b5c05-7c2c-3a78-8af1-23af8bd0a598","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":"d32fb3a3-a658-4907-b78e-ebd5b5b88d5e order:family/child"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 168, 3, NULL, NULL, '2027-01-10 06:42:15.371337+00', '{"id":"c029c2c5-cb16-4505-8ff8-0a2a4f5baeee","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"ec1e314c-e064-3ddd-a662-4c6e2c55f810","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 137, 4, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:14.956625+00', '{"id":"683efb8b-f0bd-460f-8fd3-04e82ba55c7e","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"98140345-eba1-3b66-a814-8d88bca38fb6","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"98140345-eba1-3b66-a814-8d88bca38fb6","since":"2026-01-01T00:00:00Z","entries":8,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"e0d7260e-4fa9-3c5a-9b4e-89fb6eed862e":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"e0d7260e-4fa9-3c5a-9b4e-89fb6eed862e","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:117)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$1(WorkflowFacade.java:359)\n\tat dev.talma.workflow.internal.run.WrapperInvoker.around(WrapperInvoker.java:24)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$async$0(WorkflowFacade.java:354)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:43)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:22)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:32)\n\tat dev.talma.admin.LogSubject$Loop.run(LogSubject.java:23)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null,"wholeFailure":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Dg==","starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 150, 3, NULL, NULL, '2027-01-10 06:42:15.11196+00', '{"id":"17ded189-1ef2-45b1-a3f3-f71a7c5aedb0","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"0a4f6cd0-976d-392c-bcad-c2dbc9c65578","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'offered', 142, 3, '2026-01-04 00:00:00+00', NULL, '2027-01-10 06:42:14.999138+00', '{"id":"5e0ff98d-dd86-4da6-a601-d82e49b529e8","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"dfe07d2e-46bb-35ae-925f-19373375f4ed","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"dfe07d2e-46bb-35ae-925f-19373375f4ed","since":"2026-01-01T00:00:00Z","entries":4,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('rental', 'overdrawn', 202, 3, NULL, NULL, '2027-01-10 06:42:15.989257+00', '{"id":"5ac1cedc-ae7e-4429-81bf-f6cdab29dd7f","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"ac7b17dd-c855-3d09-bdbb-64eb0f1b6287","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Bg==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 233, 1, NULL, NULL, '2027-01-10 06:42:16.463569+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 235, 1, NULL, '2026-01-03 00:00:00+00', '2027-01-10 06:42:16.493598+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 242, 1, '2026-01-01 02:00:00+00', NULL, '2027-01-10 06:42:16.580105+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 245, 1, NULL, NULL, '2027-01-10 06:42:16.444042+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 229, 5, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:16.632136+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 248, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:16.667898+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'fork', 163, 5, NULL, NULL, '2027-01-10 06:42:15.321531+00', '{"id":"987d939a-774e-4e56-8e8a-51133472766b","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"ecba398c-8c26-3c26-8961-36d3fe378687","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{},"succeeded":[],"undos":{},"firstUses":{"4c3e2b11-275a-3cb9-b58d-b9d0b3326529":"2026-01-01T00:00:00Z"},"refusals":{},"children":[],"replies":{},"inputs":{},"tied":[1]},"origin":"origin","fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'origin', 153, 5, NULL, NULL, '2027-01-10 06:42:15.306826+00', '{"id":"987d939a-774e-4e56-8e8a-51133472766b","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":{"id":"987d939a-774e-4e56-8e8a-51133472766b","calls":[{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"4c3e2b11-275a-3cb9-b58d-b9d0b3326529","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null}]}},"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'ABANDONED', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'declined', 157, 4, NULL, NULL, '2027-01-10 06:42:15.231481+00', '{"id":"2d949624-ab35-46ab-8c1a-3936a58c7397","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":"Ag==","starters":null,"remains":null,"callers":null}', 'FAILED', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 171, 3, NULL, NULL, '2027-01-10 06:42:15.412265+00', '{"id":"fbb58cfd-042c-40b0-9415-61e2e77040d4","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"88f4da25-f2ff-35f0-8254-55078a39680c","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:132)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:121)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:133)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.step(WorkflowFacade.java:128)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:164)\n\tat dev.talma.upgrade.Orders.step(Orders.java:121)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'STUCK', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'holder', 180, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:15.485864+00', '{"id":"bb39982f-7213-4c7c-84aa-5a1d9eba1dbd","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'RUNNING', true, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 188, 2, NULL, NULL, '2027-01-10 06:42:15.621956+00', '{"id":"3282e248-1ece-4902-a08c-1699715a605c","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"98232d28-7f39-3447-ac9a-faedb7a41c28","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 196, 2, NULL, NULL, '2027-01-10 06:42:15.762486+00', '{"id":"85caeda2-dcfa-42f4-9236-a37a4c470a4e","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"85caeda2-dcfa-42f4-9236-a37a4c470a4e","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('rental', 'unused', 215, 2, NULL, NULL, '2027-01-10 06:42:16.031816+00', '{"id":"52697705-379c-434c-aa12-bd774858944b","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"6133d9e9-1d2a-3f8f-830f-7d7a86c87dee","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('rental', 'tandem', 204, 3, '2026-01-01 01:00:00+00', NULL, '2027-01-10 06:42:16.005501+00', '{"id":"1e0c48f6-cdee-4451-9636-28577373839b","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"front and rear\"","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"front and rear","isJoin":true},"key":"f7cdee10-9f53-3055-8852-7a9f920e09ad","until":"2026-01-01T01:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":{"key":"f7cdee10-9f53-3055-8852-7a9f920e09ad","since":"2026-01-01T00:00:00Z","entries":5,"endsAtFailure":true,"onlyEnd":null}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 182, 2, NULL, NULL, '2027-01-10 06:42:15.52963+00', '{"id":"f58f0061-b00e-42eb-9645-ca355300c97a","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"cafe3626-9030-3a97-aca5-49f8a35419c2","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 185, 2, NULL, NULL, '2027-01-10 06:42:15.581013+00', '{"id":"9c0706c1-b99d-4e28-939d-e11486ef220b","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"17bdd216-0601-337e-94a4-926e90d36cee","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":null,"starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('rental', 'docked', 214, 3, NULL, NULL, '2027-01-10 06:42:15.851604+00', '{"id":"2e1eb57a-2d05-4bb1-ac2b-387e9ed544b7","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Returned\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Returned","isJoin":false},"key":"94d9d095-4958-3c62-bf0b-d70dbe5df52f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 192, 5, NULL, NULL, '2027-01-10 06:42:15.715241+00', '{"id":"063ac4f4-d70d-4af7-b512-67476cc0a356","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"46168119-b23e-3c50-8867-cafad030ced6","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"063ac4f4-d70d-4af7-b512-67476cc0a356","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{},"successor":null,"earlierOrigins":[]},"wanted":null,"cancels":null,"deadlock":null,"child":null,"uncompensated":null,"legacyCalls":null,"parkedSignals":[],"abandoned":null},"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('rental', 'offline', 200, 3, '2026-01-01 00:00:01.09906+00', NULL, '2027-01-10 06:42:15.91087+00', '{"id":"aaf74cc9-10f0-4979-8ca0-f7bf38cb51e3","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"card\", after java.io.IOException: the bank is down","until":"2026-01-01T00:00:01.099060481Z"},"pending":{"call":{"kind":"STEP","name":"card","isJoin":false},"key":"649dcfdb-fa0a-335f-bd6d-5fe65f2b62f7","until":"2026-01-01T00:00:01.099060481Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the bank is down","trace":"java.io.IOException: the bank is down\n\tat dev.talma.upgrade.Rentals.call(Rentals.java:110)\n\tat dev.talma.upgrade.Rentals.lambda$pay$0(Rentals.java:103)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$run$0(WorkflowFacade.java:202)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$run$0(AttemptExecutor.java:383)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:689)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.run(AttemptExecutor.java:383)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$4(AttemptExecutor.java:305)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.plumbing.RejectedCalls.around(RejectedCalls.java:68)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.lambda$attempt$3(AttemptExecutor.java:304)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:303)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.attempt(AttemptExecutor.java:248)\n\tat dev.talma.workflow.internal.run.AttemptExecutor.make(AttemptExecutor.java:146)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.lambda$perform$0(WorkflowFacade.java:257)\n\tat dev.talma.workflow.internal.run.CallRecorder.stored(CallRecorder.java:257)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.perform(WorkflowFacade.java:256)\n\tat dev.talma.workflow.internal.run.WorkflowFacade.run(WorkflowFacade.java:206)\n\tat dev.talma.upgrade.Rentals.pay(Rentals.java:101)\n\tat dev.talma.upgrade.Rentals.rent(Rentals.java:88)\n\tat dev.talma.upgrade.Rentals.lambda$new$0(Rentals.java:63)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z","halt":null,"exhaustion":null,"join":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"card","isJoin":false}}},"extras":null,"ended":null,"tied":"Ag==","starters":null,"remains":null,"callers":null}', 'WAITING', false, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('basket', 'eve', 219, 1, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:16.293479+00', '1', NULL, NULL, NULL, NULL, 910083703568003277);
INSERT INTO public.talma_state VALUES ('basket', 'dan', 222, 2, '2026-01-01 00:00:10+00', NULL, '2027-01-10 06:42:16.39625+00', '0', NULL, NULL, NULL, NULL, 910083703568003277);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('payout', 'late', 'wake', '2026-01-01 02:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'halted', 'wake', '2026-01-01 00:00:55+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('export', 'queued', 'wake', '2026-01-01 00:00:57+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'hanging', 'wake', '2026-01-01 00:00:01.135935+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'late', 'wake', '2026-01-01 00:10:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('booking', 'offline', 'wake', '2026-01-01 00:00:55.369+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:state timeout', '2026-01-01 00:10:00+00', NULL, '[{"timeout of state":"java.lang.String:held","content":"java.lang.String:a+%22late%22+guest"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Seat.HOLD', '2026-01-01 00:30:00+00', NULL, '[{"timeout":"dev.talma.upgrade.Kiosks$Seat:HOLD","content":"java.time.Duration:PT1M"}]');
INSERT INTO public.talma_timer VALUES ('seat', '12a', 'talma:timeout Long 7', '2026-01-01 00:20:00+00', NULL, '[{"timeout":"java.lang.Long:7","message":"PAY"}]');
INSERT INTO public.talma_timer VALUES ('locker', '1', 'talma:timeout Door 1175077997', '2026-01-01 00:10:00+00', NULL, '[{"timeout":{"name":{"class":"dev.talma.upgrade.Lockers$Door","value":{"number":7}},"content":{"class":"dev.talma.upgrade.Lockers$Notes","value":{"lines":["key",null]}}}}]');
INSERT INTO public.talma_timer VALUES ('locker', '1', 'talma:state timeout', '2026-01-01 00:05:00+00', NULL, '[{"timeout of state":{"name":{"class":"java.lang.String","value":"rented"},"content":{"class":"dev.talma.upgrade.Lockers$Door","value":{"number":9}}}}]');
INSERT INTO public.talma_timer VALUES ('claim', 'rejected', 'wake', '2026-01-01 00:00:01.108726+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('subscription', 'renewed', 'talma:timeout String renewal', '2026-01-01 00:00:20+00', NULL, '[{"timeout":{"name":{"class":"java.lang.String","value":"renewal"},"content":{"class":"java.time.ZoneId","value":"Europe/Berlin"}}}]');
INSERT INTO public.talma_timer VALUES ('shipment', 'charged fork', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('shipment', 'exchange', 'wake', '2026-01-01 00:00:00.814218+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:07.349574+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('inspection', 'job', 'inspection', '2026-01-01 00:30:00+00', NULL, '{"on schedule":"cron Z 30 * * * *","message":"DONE"}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('rental', 'offline', 'wake', '2026-01-01 00:00:01.09906+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 258, true);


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



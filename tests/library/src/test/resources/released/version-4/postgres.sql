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
-- Name: talma_check(text, text, text, text, jsonb); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.talma_check(kind text, type text, name text, message text, value jsonb, OUT declared text, OUT stored_as text, OUT stored text) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $_$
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
end $_$;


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
    rows_epoch bigint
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
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.009958+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.009361+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.009598+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.009674+00', NULL);


--
-- Data for Name: talma_call; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_call VALUES ('restock', 'start', 'Need', 'Need', 'dev.talma.upgrade.Shelves$Need', false, '{"root": {"is": "named", "of": "dev.talma.upgrade.Shelves$Need"}, "types": {"dev.talma.upgrade.Shelves$Need": {"is": "record", "name": "Need", "needs": ["article", "count"], "fields": {"count": {"is": "whole", "most": 9223372036854775807, "least": -9223372036854775808}, "article": {"is": "optional", "of": {"is": "string"}}}}}}', '{"article":"text","count":1}');
INSERT INTO public.talma_call VALUES ('restock', 'deliver', 'Approval', 'Approval', 'dev.talma.upgrade.Shelves$Approval', false, '{"root": {"is": "named", "of": "dev.talma.upgrade.Shelves$Approval"}, "types": {"dev.talma.upgrade.Shelves$Approval": {"is": "record", "name": "Approval", "needs": ["by"], "fields": {"by": {"is": "optional", "of": {"is": "string"}}}}}}', '{"by":"text"}');
INSERT INTO public.talma_call VALUES ('shelf', 'send', 'Add', 'Shelves', 'dev.talma.upgrade.Shelves', true, '{"root": {"is": "named", "of": "dev.talma.upgrade.Shelves$Add"}, "types": {"dev.talma.upgrade.Shelves$Add": {"is": "record", "name": "Add", "needs": ["article", "count"], "fields": {"count": {"is": "whole", "most": 2147483647, "least": -2147483648}, "article": {"is": "optional", "of": {"is": "string"}}}}}}', '{"article":"text","count":1}');


--
-- Data for Name: talma_ended; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_ended VALUES ('job', 'ended', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('job', 'late-parent/child', 'DONE', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'declined', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'restarted', 'FAILED', '2026-01-01 00:00:00+00');
INSERT INTO public.talma_ended VALUES ('order', 'origin', 'ABANDONED', '2026-01-01 00:00:00+00');


--
-- Data for Name: talma_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_entry VALUES ('restock', 'begun', 1, 'INPUT dev.talma.upgrade.Shelves$Need input', '{"article":"salt","count":4}', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'ADD_UNDO - flight', 'null', '1767222000000 0 0', 'STEP flight');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'STEP - flight', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0', 'STEP hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'STEP - hotel', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'ADD_UNDO - car', 'null', '1767222000000 0 0', 'STEP car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'STEP - car', 'null', '1767222000000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0', 'UNDO car');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'UNDO - car', 'null', '1767222000000 0 1', 'UNDO hotel');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222003103 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222003103 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222003103 0 1', 'STEP part');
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
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:232)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:207)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:231)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:112)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:107)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:64)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:120)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'START - job:parent/child', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'START job:late-parent/child');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP last');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'ENDED java.util.List<java.lang.String> 795e9e14-f50a-4f18-a5dc-7a7139841dc4 job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'ASYNC - stock', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - risk', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - tax', 'null', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'START - job:late-parent/child', 'null', '1767225600000 0 1', NULL);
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
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1', 'STEP part');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'START - order:family/child', 'true', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:232)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:207)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:231)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:112)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:107)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":true}', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.PackageAccess.failed(PackageAccess.java:29)\n\tat dev.talma.workflow.internal.run.Calls.successful(Calls.java:218)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:234)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:112)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:107)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0', 'UNDO charge');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'UNDO - charge', 'null', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"fda87190-bbc8-3aec-b4d4-f0d7b6964509","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"b368b433-13cc-3dda-81c6-8e466d3ee483","key":-6232971331865394562,"priority":1}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 2', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"b6057912-af96-31a2-95ca-b57c8d3557c3","key":-6232971331865394562,"priority":0}', NULL, NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1', 'STEP ship');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0', NULL);
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"c4dc05e7-5ef3-46f5-83ec-190d285f1c34","key":-6232971331865394562,"priority":0}', NULL, NULL);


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

INSERT INTO public.talma_failure VALUES ('6cb31d6f-f7b2-363a-89d6-ec28e39aed2e', 'parcel', 'p1', 'parcel', 'told', NULL, 1885922846191171922, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:383)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:352)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:266)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:175)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:233)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:186)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:136)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late
Stack trace: java.lang.IllegalStateException
	at dev.talma.upgrade.Parcels.handle(Parcels.java:109)
	at dev.talma.StatefulHandler.handle(StatefulHandler.java:32)
	at dev.talma.internal.HandlerCell.handle(HandlerCell.java:383)
	at dev.talma.internal.HandlerCell.step(HandlerCell.java:352)
	at dev.talma.internal.HandlerCell.run(HandlerCell.java:266)
	at dev.talma.internal.HandlerCell.activate(HandlerCell.java:175)
	at dev.talma.internal.dispatch.Worker.execute(Worker.java:233)
	at dev.talma.internal.dispatch.Worker.work(Worker.java:186)
	at dev.talma.internal.dispatch.Worker.run(Worker.java:136)
	at java.base/java.lang.VirtualThread.run(VirtualThread.java:460)');


--
-- Data for Name: talma_inbox; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (1, 'shelf', 'south', '2026-12-29 14:56:19.352815+00', ' {"type": "Add", "count": 5, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (2, 'shelf', 'south', '2026-12-29 14:56:19.386156+00', ' {"type": "Add", "count": 6, "article": "rice"}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (3, 'restock', 'begun', '2026-12-29 14:56:19.41804+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"ada\"}"}}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (4, 'restock', 'waiting', '2026-12-29 14:56:19.448184+00', '{"type" : "Launch", "input" : {"type" : "dev.talma.upgrade.Shelves$Need", "json" : " {\"count\": 7, \"article\": \"tea\"}"}, "starter" : null}');
INSERT INTO public.talma_inbox OVERRIDING SYSTEM VALUE VALUES (5, 'restock', 'waiting', '2026-12-29 14:56:19.476894+00', '{"type" : "Deliver", "id" : "yes", "messageClass" : "Approval", "message" : {"type" : "dev.talma.upgrade.Shelves$Approval", "json" : " {\"by\": \"bob\"}"}}');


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

INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 5, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 7, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 12, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 14, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 15, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 17, NULL);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 220764094408107);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 0);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 0);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885922847784046446, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885922847790892592, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885922847797387864, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1885922847812936186, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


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


--
-- Data for Name: talma_projection; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372025669650605);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('shelf', 'south', '\sql first', '2026-12-29 14:56:19.351371+00', NULL, NULL, NULL, NULL, 'sql Add', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885922845047281834', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885922845047281834, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885922845047281836', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885922845047281836, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/9ffce383-099d-3c98-a5d8-bb14549e7ae0', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885922846588975700', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885922846588975700, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885922846588975702', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885922846588975702, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1885922846649306682', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1885922846649306682, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1885922846665976942', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1885922846665976942, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1885922846705112890', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1885922846705112890, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/7d1d8bc6-af28-3a65-a1ec-d03a06a452a8', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1885922847092788148', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1885922847092788148, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885922847335748518', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885922847335748518, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885922847336724870', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885922847336724870, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885922847335748520', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885922847335748520, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1885922847812936186', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1885922847812936186, NULL, NULL, NULL);


--
-- Data for Name: talma_row; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'Zoë O''Neill/"東京" 🙂', '{"deliveries":[3]}');
INSERT INTO public.talma_row VALUES ('shelf', 'north', 'stock', 'tea', '{"deliveries":[1,2]}');


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('wallet', 1, '2026-12-29 14:56:19.001588+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock', 1, '2026-12-29 14:56:19.061519+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded"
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
        "parent" : "Recipient"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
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
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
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
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('guest', 1, '2026-12-29 14:56:19.098683+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf rows:stock', 1, '2026-12-29 14:56:19.112578+00', '{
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
INSERT INTO public.talma_schema VALUES ('shelf', 1, '2026-12-29 14:56:19.138643+00', '{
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
INSERT INTO public.talma_schema VALUES ('restock java.lang.String', 1, '2026-12-29 14:56:19.262605+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('restock dev.talma.upgrade.Shelves$Need', 1, '2026-12-29 14:56:19.270572+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2026-12-29 14:56:19.761871+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2026-12-29 14:56:19.804344+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2026-12-29 14:56:19.824711+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded"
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
        "parent" : "Recipient"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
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
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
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
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2026-12-29 14:56:19.867545+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2026-12-29 14:56:20.129596+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-29 14:56:20.133351+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-29 14:56:20.156109+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2026-12-29 14:56:20.204222+00', '{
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
INSERT INTO public.talma_schema VALUES ('client', 1, '2026-12-29 14:56:20.789557+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2026-12-29 14:56:20.811769+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded"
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
        "parent" : "Recipient"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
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
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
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
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk', 1, '2026-12-29 14:56:20.856476+00', '{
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
        "refusal" : {
          "optional" : "String"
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
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job', 1, '2026-12-29 14:56:20.86629+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded"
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
        "parent" : "Recipient"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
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
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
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
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2026-12-29 14:56:20.902567+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded"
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
        "parent" : "Recipient"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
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
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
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
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order', 1, '2026-12-29 14:56:20.934468+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "Rerun", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "ShowPivot", "ShowBlockers", "Deadlock", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
    "Start" : {
      "fields" : {
        "input" : "Encoded",
        "id" : {
          "optional" : "String"
        }
      },
      "reply" : "Answer"
    },
    "Deliver" : {
      "fields" : {
        "id" : "String",
        "messageClass" : "String",
        "message" : "Encoded"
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
        "parent" : "Recipient"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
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
        }
      }
    },
    "Standing" : {
      "fields" : {
        "isOpen" : "boolean",
        "isPastPivot" : "boolean",
        "children" : {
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
        }
      }
    },
    "Undone" : {
      "constants" : [ "UNDECLARED", "NO", "YES", "SKIPPED" ]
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('bank', 1, '2026-12-29 14:56:20.95183+00', '{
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
        "refusal" : {
          "optional" : "String"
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
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-29 14:56:20.970254+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-29 14:56:21.073705+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2026-12-29 14:56:21.197242+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-29 14:56:21.203317+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-29 14:56:21.22478+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2026-12-29 14:56:21.313886+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2026-12-29 14:56:21.445553+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2026-12-29 14:56:21.462046+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2026-12-29 14:56:21.623103+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2026-12-29 14:56:21.766146+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-29 14:56:21.771442+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-29 14:56:21.791005+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2026-12-29 14:56:21.841084+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2026-12-29 14:56:21.844905+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2026-12-29 14:56:21.865623+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2026-12-29 14:56:21.94316+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2026-12-29 14:56:22.14765+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2026-12-29 14:56:22.369476+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2026-12-29 14:56:22.495942+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2026-12-29 14:56:22.501633+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2026-12-29 14:56:22.52905+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('shelf', 'north', 1, 2, NULL, NULL, '2026-12-29 14:56:19.242069+00', '6', NULL, NULL, true, 1);
INSERT INTO public.talma_state VALUES ('restock', 'begun', 2, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:19.291843+00', '{"id":"ba621274-1c4b-4c18-96ff-eee3687c21a1","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 4, 1, NULL, NULL, '2026-12-29 14:56:19.916588+00', '0', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 5, 1, NULL, NULL, '2026-12-29 14:56:19.948027+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 7, 2, NULL, NULL, '2026-12-29 14:56:20.104845+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 6, 3, NULL, NULL, '2026-12-29 14:56:20.205614+00', '2', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 8, 12, '2025-12-31 23:00:07.7429+00', NULL, '2026-12-29 14:56:20.289672+00', '{"id":"06494803-b57a-4e41-9628-faac1cef1a16","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:07.742900518Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"289a7c81-b73b-316f-b5dc-ccdb8bd4610d","until":"2025-12-31T23:00:07.742900518Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.internal.run.Undos.lambda$attempts$0(Undos.java:152)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Undos.lambda$run$3(Undos.java:136)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:207)\n\tat dev.talma.workflow.internal.run.Calls.resultOf(Calls.java:191)\n\tat dev.talma.workflow.internal.run.Undos.run(Undos.java:136)\n\tat dev.talma.workflow.internal.run.Flow.fail(Flow.java:463)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:112)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 9, 3, '2025-12-31 23:00:13+00', NULL, '2026-12-29 14:56:20.325702+00', '{"id":"5136cb3f-4ad7-47d2-ae99-22f0e807be7b","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 13, 5, NULL, NULL, '2026-12-29 14:56:22.481065+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"2a0987e3-028f-3d6e-9609-86e673648d11","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 10, 3, NULL, NULL, '2026-12-29 14:56:22.564369+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"821b69c1-ffc8-4348-87e0-903f560215c1","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 14, 1, NULL, NULL, '2026-12-29 14:56:21.086584+00', '{"place":"depot","notes":[]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 15, 1, '2026-01-01 01:30:00+00', NULL, '2026-12-29 14:56:21.127+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 16, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 12, 5, NULL, NULL, '2026-12-29 14:56:21.176995+00', '{"place":"van","notes":[]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 17, 2, NULL, NULL, '2026-12-29 14:56:21.182675+00', '{"place":"nowhere","notes":[]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('client', 'grace', 29, 2, NULL, NULL, '2026-12-29 14:56:21.753335+00', '{"all":[]}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'ended', 18, 4, NULL, NULL, '2026-12-29 14:56:21.248557+00', '{"id":"2817b21e-68b6-4970-9a53-cc4797597231","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null}', 'DONE', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'changed', 31, 3, NULL, NULL, '2026-12-29 14:56:21.675319+00', '{"id":"32f99e0a-0945-4c62-b7f3-20d71646ea93","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"7b0cee6e-99b9-33b7-8534-945ee22901a1","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'parent', 25, 4, NULL, NULL, '2026-12-29 14:56:21.639796+00', '{"id":"b8264384-9d44-4267-8623-ba8cfeffd216","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"6a8c8c21-cb6a-33e4-97f0-b13ebaed8f8f","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 30, 2, NULL, NULL, '2026-12-29 14:56:21.653473+00', '{"id":"14354b28-220a-4da5-98d1-70f984394de2","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"f52f8bf8-94a7-3598-90db-a261ca2c19fa","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 32, 2, NULL, NULL, '2026-12-29 14:56:21.692453+00', '{"id":"9fee123b-072f-4394-a991-6bbb7e0225ce","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"a87d9919-dc66-3aea-a543-56e114eeac49","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 33, 2, '2026-01-01 00:01:00+00', NULL, '2026-12-29 14:56:21.708902+00', '{"id":"81a41b9a-d107-4377-b9c6-e32a21e7e2f4","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.Runner.run(Runner.java:32)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null}', 'STUCK', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 19, 2, '2026-01-02 00:00:00+00', NULL, '2026-12-29 14:56:21.281003+00', '{"id":"c225b944-6bca-4f3a-8774-82d8ce42a1f4","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"506848ea-b720-3cfe-80be-79eddb68ca33","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 20, 3, NULL, NULL, '2026-12-29 14:56:21.318606+00', '{"id":"e4dd6fa9-22a6-4c5c-a2be-36253568c331","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"507fa48a-65aa-3c5c-9100-6d38af598e03","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'booked', 22, 5, NULL, NULL, '2026-12-29 14:56:21.393275+00', '{"id":"bfc824ab-5410-4717-a698-7336c9bea1dd","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"651b240d-8a3f-3472-88ba-3c2e40d109ce","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 21, 4, '2026-01-01 01:00:00+00', NULL, '2026-12-29 14:56:21.350252+00', '{"id":"9b867a11-65cc-4ab3-bec0-31dff3b4e63d","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"3af789fb-eead-3616-95c3-542c56065961","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:222)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:232)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:207)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:231)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:112)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:107)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:64)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:109)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 24, 1, NULL, NULL, '2026-12-29 14:56:21.432461+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 26, 4, NULL, NULL, '2026-12-29 14:56:21.539256+00', '{"id":"06437e89-3839-4368-a588-b10d15335990","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"2a2ebebf-895e-3180-9f54-29b50d652826","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"b8264384-9d44-4267-8623-ba8cfeffd216 job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"6a8c8c21-cb6a-33e4-97f0-b13ebaed8f8f"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'paid', 23, 5, NULL, NULL, '2026-12-29 14:56:21.478477+00', '{"id":"8fdc99d3-59aa-43b1-bf9d-ad355ccff831","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"07148938-97b9-3a16-8de9-3e99652b7c31","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 38, 4, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:21.812375+00', '{"id":"0257f412-4b50-4f51-8bd2-476d31a9c938","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"first","isJoin":false}}},"extras":null,"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'restarted', 67, 7, NULL, NULL, '2026-12-29 14:56:22.300051+00', '{"id":"f8142e7f-1055-4b6a-b7a7-ef61270751f3","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"d3dfab7e-148f-3735-ad0f-e074a9233f1e","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{"739e4297-05e0-3be3-9f99-703070e8c120":"a96c9125-8d17-3fb4-9b9c-4a7c923e9b27","408fbd9d-9225-356c-88d1-510af28a0e00":"def8cd8f-92bf-3481-9129-b7eb797ecd7c","88be6e45-082e-3a0a-a670-bb798e5bfa29":"88dfece9-57bd-34a1-b04c-c8eeafb220c6"},"past":{"name":"restarted","calls":2,"changes":[],"effects":{},"succeeded":[]},"origin":null,"fork":null,"restart":"c71cd234-0f38-424b-a0bd-49cfe60e174b","undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag=="}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 27, 4, NULL, NULL, '2026-12-29 14:56:21.597825+00', '{"id":"795e9e14-f50a-4f18-a5dc-7a7139841dc4","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"9de53bb8-0273-3166-a4c6-47190ca51069","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 28, 5, NULL, NULL, '2026-12-29 14:56:21.713216+00', '{"id":"5b44431f-6f64-49bf-9bde-d80be40009df","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null}', 'DONE', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 115, 1, NULL, NULL, '2026-12-29 14:56:22.604581+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 117, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-29 14:56:22.611256+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 119, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-29 14:56:22.621275+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 121, 1, '2026-01-01 01:00:00+00', NULL, '2026-12-29 14:56:22.635144+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 129, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:22.682715+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'paying', 134, 2, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:21.74059+00', '{"id":"b6bf4ec3-037b-4876-9525-d967a0a0778b","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 34, 3, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:21.726436+00', '{"id":"6ba44204-6966-4c62-9c3c-c5ad689fc9a2","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 36, 2, NULL, NULL, '2026-12-29 14:56:21.756456+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 45, 6, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:21.914942+00', '{"id":"5b74d9f6-3553-49c2-b946-53974620763a","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"7104cf38-0c62-3b81-ac5a-20e65d1e9f68","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"16f46f9e-e445-3f13-86e6-b4307b9514b7":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"16f46f9e-e445-3f13-86e6-b4307b9514b7","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:110)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Flow.lambda$async$0(Flow.java:325)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$1(ParallelCode.java:35)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)\n\tat dev.talma.workflow.internal.run.ParallelCode.lambda$runner$0(ParallelCode.java:27)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null,"wanted":null,"numbers":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Dg=="}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'family', 51, 5, NULL, NULL, '2026-12-29 14:56:22.034633+00', '{"id":"eba4bee4-5b08-497d-8af8-fb852abd4557","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"4d89b9e5-385d-3ac2-97f0-c487e58058c0","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"START","name":"order:family/child","isJoin":false}}},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 42, 1, '2026-01-02 00:00:00+00', NULL, '2026-12-29 14:56:21.835114+00', '{"id":"952a375c-bbbc-4afa-8f5e-8a84e2b5cd91","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'RUNNING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 53, 4, NULL, NULL, '2026-12-29 14:56:22.025084+00', '{"id":"cf6fb50b-1867-4896-bd4a-5bbe95a25244","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"88846ddc-1f9b-3b5f-b371-553d6551423a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"eba4bee4-5b08-497d-8af8-fb852abd4557 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag=="}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'holder', 89, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:22.403997+00', '{"id":"a7415b19-4a90-4c70-98e4-ab9aed8118cb","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'offered', 48, 3, '2026-01-04 00:00:00+00', NULL, '2026-12-29 14:56:21.95785+00', '{"id":"03bce4ff-ebb3-430f-8d6f-d4851b92c01d","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"1cfc2f61-156d-35ca-816e-cda3d5d71c4f","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'declined', 63, 4, NULL, NULL, '2026-12-29 14:56:22.166948+00', '{"id":"85b34149-3508-45e5-a8e1-c37d2a56b54b","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null,"ended":"2026-01-01T00:00:00Z","tied":null}', 'FAILED', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 79, 3, NULL, NULL, '2026-12-29 14:56:22.318858+00', '{"id":"c34951eb-cc06-4bf9-bb51-59f2088f8cb8","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"2e990e88-d33b-3f94-b077-7d19caf80943","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag=="}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 81, 3, NULL, NULL, '2026-12-29 14:56:22.342824+00', '{"id":"f57d22b9-e786-4501-bbd0-093540c8151c","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"c9ec5aaa-4c37-3132-aea2-92bbb04d3af8","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:232)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:207)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:231)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:112)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:107)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag=="}', 'STUCK', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 102, 5, NULL, NULL, '2026-12-29 14:56:22.549281+00', '{"id":"821b69c1-ffc8-4348-87e0-903f560215c1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"dd408227-9799-323b-844b-c70d0fbfeea4","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":0,"call":{"kind":"STEP","name":"charge","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"821b69c1-ffc8-4348-87e0-903f560215c1","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag=="}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 108, 2, NULL, NULL, '2026-12-29 14:56:22.572364+00', '{"id":"c4dc05e7-5ef3-46f5-83ec-190d285f1c34","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"c4dc05e7-5ef3-46f5-83ec-190d285f1c34","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"desk","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 124, 1, '2026-01-01 02:00:00+00', NULL, '2026-12-29 14:56:22.650358+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 127, 1, NULL, NULL, '2026-12-29 14:56:22.596004+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 112, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:22.67022+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 130, 1, NULL, NULL, '2026-12-29 14:56:22.689671+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'fork', 71, 5, NULL, NULL, '2026-12-29 14:56:22.268042+00', '{"id":"26c98ea0-4d16-4180-a5e8-0404f7909fea","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"26af18e4-3708-37af-801d-05fb24b0a990","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":{"place":1,"call":{"kind":"STEP","name":"ship","isJoin":false}}},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{"a1596655-439f-37fb-9379-819e0c118755":"the step \"charge\"","898a5678-bd6c-317a-9087-0e9d78c70cfc":"the step \"ship\""},"succeeded":["a1596655-439f-37fb-9379-819e0c118755"]},"origin":"origin","fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":"Ag=="}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 57, 3, NULL, NULL, '2026-12-29 14:56:22.068854+00', '{"id":"fecb9ce3-52e4-4bf8-9893-5b391c98de5d","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"8398d70e-c602-3ff3-828d-85b26f2b2047","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:125)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$run$0(Attempts.java:204)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:427)\n\tat dev.talma.workflow.internal.run.Attempts.run(Attempts.java:204)\n\tat dev.talma.workflow.internal.run.Attempts.lambda$attempt$1(Attempts.java:177)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.internal.run.Attempts.attempt(Attempts.java:175)\n\tat dev.talma.workflow.internal.run.Attempts.make(Attempts.java:105)\n\tat dev.talma.workflow.internal.run.Flow.lambda$perform$0(Flow.java:232)\n\tat dev.talma.workflow.internal.run.Calls.stored(Calls.java:207)\n\tat dev.talma.workflow.internal.run.Flow.perform(Flow.java:231)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:112)\n\tat dev.talma.workflow.internal.run.Flow.step(Flow.java:107)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.internal.run.Runner.execute(Runner.java:96)\n\tat dev.talma.workflow.internal.run.Runner.executeUntilEnd(Runner.java:79)\n\tat dev.talma.workflow.internal.run.Runner.lambda$run$0(Runner.java:38)\n\tat dev.talma.workflow.internal.run.RunTask.perform(RunTask.java:21)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":null,"ended":null,"tied":"Ag=="}', 'STUCK', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'importing', 84, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-29 14:56:22.388005+00', '{"id":"4ebf2798-95a4-43d4-a26b-a39fce55a358","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"299387a2-69a6-36da-9a3e-adb0defd88cf":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null}', 'RUNNING', true, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'origin', 60, 5, NULL, NULL, '2026-12-29 14:56:22.25731+00', '{"id":"26c98ea0-4d16-4180-a5e8-0404f7909fea","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null,"undone":{}},"wanted":null,"cancels":null,"deadlock":null,"child":null},"ended":"2026-01-01T00:00:00Z","tied":null}', 'ABANDONED', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 91, 2, NULL, NULL, '2026-12-29 14:56:22.43213+00', '{"id":"269a5951-4617-4b2b-ad09-0ac6251884d1","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"b6057912-af96-31a2-95ca-b57c8d3557c3","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 95, 2, NULL, NULL, '2026-12-29 14:56:22.464232+00', '{"id":"1a48a7df-6c07-4564-ad13-3f250dce97d4","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"fda87190-bbc8-3aec-b4d4-f0d7b6964509","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 98, 2, NULL, NULL, '2026-12-29 14:56:22.48682+00', '{"id":"4fa6badf-f270-4d4e-9203-a501514ce5ef","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false,"begun":null},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"b368b433-13cc-3dda-81c6-8e466d3ee483","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null,"undone":{}},"wanted":{"limit":"bank","key":-6232971331865394562},"cancels":null,"deadlock":null,"child":null},"ended":null,"tied":null}', 'WAITING', false, NULL, NULL);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:07.7429+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 142, true);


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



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
-- Name: talma_entry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.talma_entry (
    type text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    tag text NOT NULL,
    body json NOT NULL,
    times text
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
    has_work boolean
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


--
-- Data for Name: seen; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seen VALUES ('p1 depot');
INSERT INTO public.seen VALUES ('p2 depot');


--
-- Data for Name: talma_batch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00.008778+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00.000469+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00.005843+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00.002616+00', NULL);


--
-- Data for Name: talma_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"', '1767222000000 0 0');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222000000 0 1');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'ADD_UNDO - flight', 'null', '1767222000000 0 0');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'STEP - flight', 'null', '1767222000000 0 1');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'ADD_UNDO - hotel', 'null', '1767222000000 0 0');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'STEP - hotel', 'null', '1767222000000 0 1');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'ADD_UNDO - car', 'null', '1767222000000 0 0');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'STEP - car', 'null', '1767222000000 0 1');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa","trace":"dev.talma.workflow.WorkflowFailedException: no visa\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:158)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)\n\tat dev.talma.workflow.Runner.run(Runner.java:19)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767222000000 0 0');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'UNDO - car', 'null', '1767222000000 0 1');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767222003318 0 0');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767222003318 0 1');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767222003318 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"SLEEP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL_AND_NOTE"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 3, 'MESSAGE dev.talma.upgrade.Jobs$Note Note note 1', '{"text":"an early note"}', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 3, 'ADD_UNDO - flight', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 4, 'STEP - flight', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 5, 'ADD_UNDO - hotel', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 6, 'STEP - hotel', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 7, 'ADD_UNDO - car', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 8, 'STEP - car', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 3, 'ASK Deposit pay', '5', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old","trace":"dev.talma.workflow.WorkflowFailedException: declined by old\n\tat dev.talma.upgrade.Jobs.lambda$tip$0(Jobs.java:201)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Flow.lambda$perform$0(Flow.java:207)\n\tat dev.talma.workflow.Calls.stored(Calls.java:156)\n\tat dev.talma.workflow.Flow.perform(Flow.java:206)\n\tat dev.talma.workflow.Flow.step(Flow.java:90)\n\tat dev.talma.workflow.Flow.step(Flow.java:85)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:64)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:109)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:120)\n\tat dev.talma.upgrade.Jobs.tip(Jobs.java:196)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:160)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)","isFinal":true}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'RECEIVE !timeout Note', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'START - job:parent/child', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'START - job:late-parent/child', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'ENDED java.util.List<java.lang.String> ea43d45f-b9ba-40b8-abc4-26625c73ed8c job:late-parent/child', '["first by old","last by old"]', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 3, 'CHANGED - check', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt check', '{"step":"check","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BUG"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARALLEL"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 2, 'ASYNC - stock', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 3, 'ASYNC - risk', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 4, 'ASYNC - tax', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'offered', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"OFFER"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'offered', 2, 'STEP java.time.Instant offer', '"2026-01-04T00:00:00Z"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'family/child', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 5, 'UNDO - charge', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PIVOT"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'pivot-stuck', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'importing', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"IMPORT"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'holder', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-b"},"id":"2766f54b-ad47-3fcd-9c34-c5fea7aa9bc3","key":-6232971331865394562,"priority":0}', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'waiter-a', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 2, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"order","name":"waiter-a"},"id":"fc5e102d-0489-34f4-9964-55c5ae457f33","key":-6232971331865394562,"priority":0}', NULL);
INSERT INTO public.talma_entry VALUES ('order', 'urgent', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY_FIRST"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'parallel', 5, 'ENDED java.lang.String step 1 stock', '"stock by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'family', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PARENT"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'family', 2, 'START - order:family/child', 'null', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'helpless', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'origin', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 3, 'STEP !failed ship', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no such address","trace":"dev.talma.workflow.WorkflowFailedException: no such address\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:43)\n\tat dev.talma.upgrade.Orders.call(Orders.java:124)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Flow.lambda$perform$0(Flow.java:207)\n\tat dev.talma.workflow.Calls.stored(Calls.java:156)\n\tat dev.talma.workflow.Flow.perform(Flow.java:206)\n\tat dev.talma.workflow.Flow.step(Flow.java:90)\n\tat dev.talma.workflow.Flow.step(Flow.java:85)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)","isFinal":true}', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'declined', 4, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.StepFailedException","message":"The step \"ship\" has failed: no such address","trace":"dev.talma.workflow.StepFailedException: The step \"ship\" has failed: no such address\n\tat dev.talma.workflow.Calls.successful(Calls.java:167)\n\tat dev.talma.workflow.Flow.perform(Flow.java:211)\n\tat dev.talma.workflow.Flow.step(Flow.java:90)\n\tat dev.talma.workflow.Flow.step(Flow.java:85)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)\n\tat dev.talma.workflow.Runner.run(Runner.java:19)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false}', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'fork', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'restarted', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 3, 'ENDED !pivot charged', 'null', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('order', 'pivoted', 4, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('order', 'waiter-b', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"PAY"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('bank', 'limit', 3, 'WAIT 1 -6232971331865394562', '{"workflow":{"type":"order","name":"urgent"},"id":"77e3dcdf-fd24-33da-9cd3-74cfb49c15f7","key":-6232971331865394562,"priority":1}', NULL);
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 2, 'STEP java.lang.String charge', '"charge by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('limited-order', 'served', 3, 'STEP java.lang.String ship', '"ship by old"', '1767225600000 0 1');
INSERT INTO public.talma_entry VALUES ('limited-order', 'next', 1, 'INPUT dev.talma.upgrade.Orders$Plan input', '"SHIP"', '1767225600000 0 0');
INSERT INTO public.talma_entry VALUES ('desk', 'limit', 1, 'WAIT 0 -6232971331865394562', '{"workflow":{"type":"limited-order","name":"next"},"id":"1d503239-d8e8-4af9-8094-e4d8aa879e7f","key":-6232971331865394562,"priority":0}', NULL);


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

INSERT INTO public.talma_failure VALUES ('9fb77010-077b-3dec-9310-e2e18232a5b2', 'parcel', 'p1', 'parcel', 'told', NULL, 1885792737333309202, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile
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

INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 3, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 5, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 10, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 12, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 13, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 15, NULL);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 966463802092277);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 2);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 2);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885792741049629440, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885792741072115056, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885792741094672808, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1885792741114310130, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


--
-- Data for Name: talma_migration; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_migration VALUES (1);
INSERT INTO public.talma_migration VALUES (2);
INSERT INTO public.talma_migration VALUES (3);
INSERT INTO public.talma_migration VALUES (4);
INSERT INTO public.talma_migration VALUES (5);


--
-- Data for Name: talma_projection; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_projection VALUES ('parcel:seen stamp', -9223372025305748054);
INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885792734926645566', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885792734926645566, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885792734927368228', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885792734927368228, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/1977df55-a8e3-3551-b2e7-0eb7b73d5d80', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885792738180514364', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885792738180514364, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885792738181639740', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885792738181639740, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1885792738322427136', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1885792738322427136, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1885792738354719154', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1885792738354719154, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1885792738494870076', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1885792738494870076, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/77d568dc-ebc4-3c8b-9817-2e945e5de960', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'family/child', 'order:family/1885792739474552862', '2026-01-01 00:00:00+00', NULL, 'order', 'family', 1885792739474552862, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885792739993414220', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885792739993414220, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885792739993976788', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885792739993976788, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('order', 'fork', 'order:origin/1885792739996646344', '2026-01-01 00:00:00+00', NULL, 'order', 'origin', 1885792739996646344, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1885792741114310130', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1885792741114310130, NULL, NULL, NULL);


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2026-12-28 04:28:16.946424+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2026-12-28 04:28:17.006698+00', '{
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
INSERT INTO public.talma_schema VALUES ('wallet', 1, '2026-12-28 04:28:17.045826+00', '{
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
INSERT INTO public.talma_schema VALUES ('guest', 1, '2026-12-28 04:28:17.066351+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2026-12-28 04:28:17.08757+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
        "isCancelledStuck" : "boolean"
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
        "lineage" : "Lineage"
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
        "isOffer" : "boolean"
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
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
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
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2026-12-28 04:28:17.119517+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2026-12-28 04:28:17.625485+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-28 04:28:17.652648+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-28 04:28:17.739855+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2026-12-28 04:28:17.857429+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank', 1, '2026-12-28 04:28:19.096984+00', '{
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
      "parts" : [ "Acquire", "Release", "Unanswered", "ChangeLimit", "ShowLimit", "Refill", "Dismiss", "Audit" ]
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2026-12-28 04:28:19.131875+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
        "isCancelledStuck" : "boolean"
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
        "lineage" : "Lineage"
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
        "isOffer" : "boolean"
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
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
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
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job', 1, '2026-12-28 04:28:19.314342+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
        "isCancelledStuck" : "boolean"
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
        "lineage" : "Lineage"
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
        "isOffer" : "boolean"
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
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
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
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('client', 1, '2026-12-28 04:28:19.148692+00', '{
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
INSERT INTO public.talma_schema VALUES ('desk', 1, '2026-12-28 04:28:19.202519+00', '{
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
      "parts" : [ "Acquire", "Release", "Unanswered", "ChangeLimit", "ShowLimit", "Refill", "Dismiss", "Audit" ]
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
INSERT INTO public.talma_schema VALUES ('limited-order', 1, '2026-12-28 04:28:19.349225+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
        "isCancelledStuck" : "boolean"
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
        "lineage" : "Lineage"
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
        "isOffer" : "boolean"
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
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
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
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order', 1, '2026-12-28 04:28:19.377823+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "SkipUndo", "RetryNow", "RestartNow", "ForkAs", "ShowCause", "ShowValue", "ShowCancellation", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Reserve", "Inherit", "Forked", "WakeBranches", "Overdue", "Wake", "TellAgain", "Expire", "Admit", "StepEnded", "NeedsPermit", "StoreValue", "Look", "RunEnded", "FreeThread" ]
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
        "isCancelledStuck" : "boolean"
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
        "lineage" : "Lineage"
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
        "isOffer" : "boolean"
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
    "Stored" : {
      "fields" : {
        "pending" : "Pending",
        "next" : "Next",
        "pause" : {
          "optional" : "WorkflowStatus"
        },
        "finishing" : {
          "optional" : "Finishing"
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
    "Entry" : {
      "fields" : {
        "call" : "Call",
        "value" : "Encoded",
        "timing" : {
          "optional" : "Timing"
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
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO", "ASYNC", "JOIN", "CANCEL" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('desk dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-28 04:28:19.439138+00', '{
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
INSERT INTO public.talma_schema VALUES ('bank dev.talma.workflow.LimitCommand$Ticket', 1, '2026-12-28 04:28:19.423167+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2026-12-28 04:28:19.764632+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-28 04:28:19.782494+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-28 04:28:19.841796+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2026-12-28 04:28:19.997932+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2026-12-28 04:28:20.296968+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2026-12-28 04:28:20.360499+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2026-12-28 04:28:20.758394+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2026-12-28 04:28:21.164651+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-28 04:28:21.179072+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-28 04:28:21.247056+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.util.List<java.lang.String>', 1, '2026-12-28 04:28:21.357872+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.upgrade.Orders$Plan', 1, '2026-12-28 04:28:21.379138+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('order java.lang.String', 1, '2026-12-28 04:28:21.423007+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order java.time.Instant', 1, '2026-12-28 04:28:21.554685+00', '{
  "state" : "Instant",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('order dev.talma.workflow.Failure', 1, '2026-12-28 04:28:22.042429+00', '{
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
INSERT INTO public.talma_schema VALUES ('order java.lang.Integer', 1, '2026-12-28 04:28:22.544051+00', '{
  "state" : "int",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.util.List<java.lang.String>', 1, '2026-12-28 04:28:22.808251+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-order dev.talma.upgrade.Orders$Plan', 1, '2026-12-28 04:28:22.825199+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "PARALLEL", "OFFER", "PARENT", "SHIP", "PIVOT", "IMPORT", "PAY", "PAY_FIRST" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-order java.lang.String', 1, '2026-12-28 04:28:22.87814+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 2, 1, NULL, NULL, '2026-12-28 04:28:17.162472+00', '0', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 3, 1, NULL, NULL, '2026-12-28 04:28:17.20017+00', '{"place":"depot","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 5, 2, NULL, NULL, '2026-12-28 04:28:17.484722+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 4, 3, NULL, NULL, '2026-12-28 04:28:17.52974+00', '2', NULL, NULL);
INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 6, 12, '2025-12-31 23:00:07.87766+00', NULL, '2026-12-28 04:28:17.999812+00', '{"id":"78cc6ffc-7143-460f-9342-f46f6f8aaa25","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:07.877660021Z"},"pending":{"call":{"kind":"UNDO","name":"hotel","isJoin":false},"key":"e83cfa22-44df-33e1-a650-37824348571e","until":"2025-12-31T23:00:07.877660021Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$book$0(Jobs.java:184)\n\tat dev.talma.workflow.Undos.lambda$run$3(Undos.java:68)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Undos.lambda$run$4(Undos.java:72)\n\tat dev.talma.workflow.Calls.stored(Calls.java:156)\n\tat dev.talma.workflow.Calls.resultOf(Calls.java:141)\n\tat dev.talma.workflow.Undos.run(Undos.java:72)\n\tat dev.talma.workflow.Flow.fail(Flow.java:409)\n\tat dev.talma.workflow.Runner.execute(Runner.java:113)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)\n\tat dev.talma.workflow.Runner.run(Runner.java:19)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)","isFinal":false},"refusals":{},"since":"2025-12-31T23:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 7, 3, '2025-12-31 23:00:13+00', NULL, '2026-12-28 04:28:18.047254+00', '{"id":"0b1afc15-2e50-40c0-a882-10c67a9cb87a","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 17, 2, '2026-01-02 00:00:00+00', NULL, '2026-12-28 04:28:19.943899+00', '{"id":"4d9247b8-2f17-4603-b4cc-5dd5e6fbfd83","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause","isJoin":false},"key":"017333d6-0755-3e56-85b0-9dc41ab2f496","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 12, 1, NULL, NULL, '2026-12-28 04:28:19.556866+00', '{"place":"depot","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 13, 1, '2026-01-01 01:30:00+00', NULL, '2026-12-28 04:28:19.631726+00', '{"place":"nowhere","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 14, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 15, 2, NULL, NULL, '2026-12-28 04:28:19.727149+00', '{"place":"nowhere","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 10, 5, NULL, NULL, '2026-12-28 04:28:19.753265+00', '{"place":"van","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 18, 3, NULL, NULL, '2026-12-28 04:28:20.009801+00', '{"id":"f4df380a-cd39-4034-9a90-a2e18f54bf55","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"b1544dad-40c0-3550-96ad-ecba9cc1a231","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'ended', 16, 4, '2026-01-31 00:00:00+00', NULL, '2026-12-28 04:28:19.888354+00', '{"id":"8b7e5ad1-6781-4996-ae8a-bd9ea1bd8687","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null}', 'DONE', false);
INSERT INTO public.talma_state VALUES ('bank', 'limit', 8, 5, NULL, NULL, '2026-12-28 04:28:22.774416+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":3,"serial":1,"holders":[{"ticket":{"workflow":{"type":"order","name":"holder"},"id":"986479f3-92bc-348f-97dd-75137a2c98f1","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":"2026-01-01T00:05:30Z"}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false);
INSERT INTO public.talma_state VALUES ('desk', 'limit', 11, 3, NULL, NULL, '2026-12-28 04:28:22.960416+00', '{"rules":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"declared":{"running":1,"runningPerKey":null,"rate":null,"ratePerKey":null},"waiting":1,"serial":1,"holders":[{"ticket":{"workflow":{"type":"limited-order","name":"served"},"id":"d0a4ff12-dbc4-4842-bfb0-a9c141d91100","key":-6232971331865394562,"priority":0},"serial":1,"isOffer":false,"since":"2026-01-01T00:00:00Z","until":null}],"window":{"parts":[]},"windows":{}}', 'LIMIT', false);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 190, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:23.268903+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 191, 1, NULL, NULL, '2026-12-28 04:28:23.279562+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'paid', 21, 5, NULL, NULL, '2026-12-28 04:28:20.376518+00', '{"id":"1d67431c-bae9-473c-ae85-1ecb8dffaea1","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"019db77c-8bbb-30f2-ad9d-a2165bc4167a","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 19, 4, '2026-01-01 01:00:00+00', NULL, '2026-12-28 04:28:20.08375+00', '{"id":"3083fe4c-e6e2-4c5f-ab3e-eca89a83a7aa","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part","isJoin":false},"key":"d74ac5a2-c388-3f04-8a8f-32388d55f44e","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenWork.call(OpenWork.java:51)\n\tat dev.talma.upgrade.Jobs.lambda$step$0(Jobs.java:222)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Flow.lambda$perform$0(Flow.java:207)\n\tat dev.talma.workflow.Calls.stored(Calls.java:156)\n\tat dev.talma.workflow.Flow.perform(Flow.java:206)\n\tat dev.talma.workflow.Flow.step(Flow.java:90)\n\tat dev.talma.workflow.Flow.step(Flow.java:85)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:64)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:109)\n\tat dev.talma.upgrade.Jobs.step(Jobs.java:218)\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:151)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'booked', 20, 5, NULL, NULL, '2026-12-28 04:28:20.190445+00', '{"id":"7d74449b-1383-45b7-8a07-854841e4ac10","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6084a3a5-1110-39dc-9671-d8bfccaf471d","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 37, 4, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:21.290036+00', '{"id":"f9aa41ae-3977-466e-b07e-fff34a08bfd5","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 22, 1, NULL, NULL, '2026-12-28 04:28:20.266826+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'parallel', 49, 6, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:21.558433+00', '{"id":"9173f045-92f3-4a58-af65-2d9f8e37c20a","trace":{},"status":{"phase":"RUNNING","detail":"the step \"risk\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"stock and risk and tax","isJoin":true},"key":"d56af797-7e8a-3e0e-af1e-9e2509caa6bd","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":{"phase":"WAITING","detail":"the wait for \"stock and risk and tax\"","until":null},"branches":{"37031add-c39f-3b1a-b2a2-ac83d034b3b3":{"pending":{"call":{"kind":"STEP","name":"tax","isJoin":false},"key":"37031add-c39f-3b1a-b2a2-ac83d034b3b3","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:124)\n\tat dev.talma.upgrade.Orders.lambda$async$0(Orders.java:110)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Flow.lambda$async$0(Flow.java:279)\n\tat dev.talma.workflow.Branch$Code.lambda$runner$1(Branch.java:53)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)\n\tat dev.talma.workflow.Branch$Code.lambda$runner$0(Branch.java:45)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"next":"BEGUN","pause":{"phase":"WAITING","detail":"the next attempt of the step \"tax\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"finishing":null}},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 44, 1, '2026-01-02 00:00:00+00', NULL, '2026-12-28 04:28:21.340836+00', '{"id":"1129f1e7-c0f6-4ce1-bfdd-39ad5f47d885","trace":{},"status":{"phase":"RUNNING","detail":"queued by withMaxRunning","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'RUNNING', false);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 26, 5, '2026-01-31 00:00:00+00', NULL, '2026-12-28 04:28:20.802899+00', '{"id":"fa7af075-2c97-4b93-b72b-b7b6f62813f5","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"},"frontier":null,"extras":null}', 'DONE', false);
INSERT INTO public.talma_state VALUES ('job', 'parent', 23, 4, NULL, NULL, '2026-12-28 04:28:20.619169+00', '{"id":"cf6c26c3-ab0a-403c-8e35-97742fcfc290","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child","isJoin":false},"key":"308b044e-3066-3be1-a98d-20063315bf2b","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 24, 4, NULL, NULL, '2026-12-28 04:28:20.518623+00', '{"id":"49839292-5557-46c9-8a40-e83eb8f3f214","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"d413833e-81fb-398e-a632-adb4de322233","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"cf6c26c3-ab0a-403c-8e35-97742fcfc290 job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"308b044e-3066-3be1-a98d-20063315bf2b"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 28, 2, NULL, NULL, '2026-12-28 04:28:20.829587+00', '{"id":"c77e4a59-804e-46e9-aa7f-686ab93b9453","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"514dad27-d120-3357-a7fc-af11be75af31","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 25, 4, NULL, NULL, '2026-12-28 04:28:20.671388+00', '{"id":"ea43d45f-b9ba-40b8-abc4-26625c73ed8c","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0a46c8d4-c2b3-3200-bbce-0a2f99357cc3","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'changed', 29, 3, NULL, NULL, '2026-12-28 04:28:20.903395+00', '{"id":"5eb4d862-68dd-4b32-87ce-b74c7041d1b0","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0226a7bc-cc29-31f5-9fc0-a18ee730c73b","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('client', 'grace', 27, 2, NULL, NULL, '2026-12-28 04:28:20.910918+00', '{"all":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 30, 2, NULL, NULL, '2026-12-28 04:28:20.954084+00', '{"id":"277e8bae-3a12-41e9-99ed-b93c27513664","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"8dab00a2-bef4-38ce-b6c6-c34286557304","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 31, 2, '2026-01-01 00:01:00+00', NULL, '2026-12-28 04:28:21.013445+00', '{"id":"c9b9e018-017b-4f4d-a7a3-1b0d69c9db8d","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":{"exception":"java.lang.IllegalStateException","message":"a bug","trace":"java.lang.IllegalStateException: a bug\n\tat dev.talma.upgrade.Jobs.middle(Jobs.java:175)\n\tat dev.talma.upgrade.Jobs.run(Jobs.java:137)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)\n\tat dev.talma.workflow.Runner.run(Runner.java:19)\n\tat dev.talma.internal.LoopCell.oneRun(LoopCell.java:165)\n\tat dev.talma.internal.LoopCell.live(LoopCell.java:126)\n\tat dev.talma.internal.LoopCell.run(LoopCell.java:117)\n\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:460)","isFinal":false},"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'STUCK', false);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 32, 3, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:21.056441+00', '{"id":"c0dda66b-b844-4067-9718-51bb1944a991","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 34, 2, NULL, NULL, '2026-12-28 04:28:21.131534+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('order', 'declined', 79, 4, '2026-01-31 00:00:00+00', NULL, '2026-12-28 04:28:22.075087+00', '{"id":"83d200c0-1a73-414a-a7dd-904e58ee3b55","trace":{},"status":{"phase":"FAILED","detail":"The step \"ship\" has failed: no such address","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":null}', 'FAILED', false);
INSERT INTO public.talma_state VALUES ('order', 'family', 59, 4, NULL, NULL, '2026-12-28 04:28:21.774215+00', '{"id":"3723d224-3513-440c-900d-09475efbb814","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"order:family/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"order:family/child","isJoin":true},"key":"b5e7a379-505d-3827-8009-a7f7629213a7","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'restarted', 84, 7, NULL, NULL, '2026-12-28 04:28:22.385261+00', '{"id":"33c8baab-47a4-4e0f-ac86-70d741a68083","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"10fa5f07-21c3-32bb-9cd4-0a0f311240f6","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{"e8479018-3a68-37a3-8bcb-c82dfec18c19":"71705c31-79f9-3b37-b271-fb2ec97fed90","67f14501-5bc0-3863-98f1-3e8f5bc52d2c":"7f643eb3-8147-3773-9030-b36f22670749","c6f0f976-c3ab-3370-aa1b-2b249558af76":"6ae569ac-e55b-3d5a-bd8e-49dc1bbcadb1"},"past":{"name":"restarted","calls":2,"changes":[],"effects":{}},"origin":null,"fork":null,"restart":"63a5a79c-65ec-458e-87bd-f9315ab3844b"}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'offered', 54, 3, '2026-01-04 00:00:00+00', NULL, '2026-12-28 04:28:21.608953+00', '{"id":"92cb765b-5e99-423e-9341-94a2031ba32c","trace":{},"status":{"phase":"WAITING","detail":"the wait for \"Approved or offer\"","until":"2026-01-04T00:00:00Z"},"pending":{"call":{"kind":"AWAIT","name":"Approved or offer","isJoin":true},"key":"7795fdfd-d8ef-34e3-aa8c-37f23b8fd8c4","until":"2026-01-04T00:00:00Z","attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'origin', 74, 5, '2026-01-31 00:00:00+00', NULL, '2026-12-28 04:28:22.273366+00', '{"id":"2b09cf57-d041-45d2-a022-25d80b96ea30","trace":{},"status":{"phase":"ABANDONED","detail":"it goes on as order:fork","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":null,"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":"fork","restart":null}}}', 'ABANDONED', false);
INSERT INTO public.talma_state VALUES ('order', 'waiter-a', 133, 2, NULL, NULL, '2026-12-28 04:28:22.726356+00', '{"id":"2fdc9ea5-2c05-4688-b616-d62630a727ef","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"fc5e102d-0489-34f4-9964-55c5ae457f33","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'holder', 125, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:22.620325+00', '{"id":"9583d498-768a-4781-af5b-a565b363b3c8","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('job', 'paying', 201, 2, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:21.104048+00', '{"id":"b27231ca-7f81-4c3e-b478-0da449aec079","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('order', 'urgent', 138, 2, NULL, NULL, '2026-12-28 04:28:22.782651+00', '{"id":"59552bb8-8e18-42c7-8447-bc3558cd36ec","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"77e3dcdf-fd24-33da-9cd3-74cfb49c15f7","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'family/child', 62, 4, NULL, NULL, '2026-12-28 04:28:21.735896+00', '{"id":"2d6f2305-2db7-42fe-bf09-d8f233795adf","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"072f8f37-cb1c-3829-ab76-d1543bab9a28","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"order","name":"family"},"key":"3723d224-3513-440c-900d-09475efbb814 order:family/child"}],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'pivoted', 106, 3, NULL, NULL, '2026-12-28 04:28:22.443262+00', '{"id":"e23577e4-7cf5-4b06-92ad-952bb7eb8782","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"67bf82d9-5307-3a09-9a14-75a0a3ce5051","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'helpless', 69, 3, NULL, NULL, '2026-12-28 04:28:21.901909+00', '{"id":"132274a9-162c-444b-8537-09e1b330cde1","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"c202add9-398e-3775-bfe5-ff990706baae","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:124)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Flow.lambda$perform$0(Flow.java:207)\n\tat dev.talma.workflow.Calls.stored(Calls.java:156)\n\tat dev.talma.workflow.Flow.perform(Flow.java:206)\n\tat dev.talma.workflow.Flow.step(Flow.java:90)\n\tat dev.talma.workflow.Flow.step(Flow.java:85)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'STUCK', false);
INSERT INTO public.talma_state VALUES ('order', 'fork', 91, 5, NULL, NULL, '2026-12-28 04:28:22.288805+00', '{"id":"2b09cf57-d041-45d2-a022-25d80b96ea30","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"0a049ef4-9886-3e4f-b50f-922d1c7baebe","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":1,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":{"name":"origin","calls":2,"changes":[],"effects":{"996d5aa8-a2e3-3f0f-98cf-3915a1cf76a5":"the step \"ship\"","4572e276-7463-30c5-b1ba-71e496e3cc7e":"the step \"charge\""}},"origin":"origin","fork":null,"restart":null}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'pivot-stuck', 111, 3, NULL, NULL, '2026-12-28 04:28:22.490149+00', '{"id":"2089acc4-db37-470a-8cba-73a946ad6ee2","trace":{},"status":{"phase":"STUCK","detail":"the step \"ship\" waits for help: java.io.IOException: the service is down","until":null},"pending":{"call":{"kind":"STEP","name":"ship","isJoin":false},"key":"6890ac97-5add-3ac8-a160-694e48cb63f5","until":null,"attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down","trace":"java.io.IOException: the service is down\n\tat dev.talma.upgrade.OpenOrders.call(OpenOrders.java:40)\n\tat dev.talma.upgrade.Orders.call(Orders.java:124)\n\tat dev.talma.upgrade.Orders.lambda$step$0(Orders.java:114)\n\tat dev.talma.workflow.Attempts.lambda$run$0(Attempts.java:167)\n\tat dev.talma.workflow.WorkflowType$Options$1.around(WorkflowType.java:442)\n\tat dev.talma.workflow.Attempts.run(Attempts.java:167)\n\tat dev.talma.workflow.Attempts.lambda$attempt$2(Attempts.java:141)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.callWithoutScope(ScopedValueContainer.java:162)\n\tat java.base/jdk.internal.vm.ScopedValueContainer.call(ScopedValueContainer.java:147)\n\tat java.base/java.lang.ScopedValue$Carrier.call(ScopedValue.java:419)\n\tat dev.talma.workflow.Attempts.attempt(Attempts.java:139)\n\tat dev.talma.workflow.Attempts.make(Attempts.java:84)\n\tat dev.talma.workflow.Flow.lambda$perform$0(Flow.java:207)\n\tat dev.talma.workflow.Calls.stored(Calls.java:156)\n\tat dev.talma.workflow.Flow.perform(Flow.java:206)\n\tat dev.talma.workflow.Flow.step(Flow.java:90)\n\tat dev.talma.workflow.Flow.step(Flow.java:85)\n\tat dev.talma.workflow.Workflow.step(Workflow.java:86)\n\tat dev.talma.upgrade.Orders.step(Orders.java:114)\n\tat dev.talma.upgrade.Orders.ship(Orders.java:94)\n\tat dev.talma.upgrade.Orders.run(Orders.java:81)\n\tat dev.talma.workflow.Runner.execute(Runner.java:97)\n\tat dev.talma.workflow.Runner.executeUntilEnd(Runner.java:80)\n\tat dev.talma.workflow.Runner.lambda$run$0(Runner.java:24)\n\tat dev.talma.workflow.Runner.perform(Runner.java:40)","isFinal":false},"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":null}', 'STUCK', false);
INSERT INTO public.talma_state VALUES ('order', 'waiter-b', 128, 2, NULL, NULL, '2026-12-28 04:28:22.682238+00', '{"id":"e9dd743b-8236-4943-84b1-79d8dab684f8","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"bank\" for the step \"pay\"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"2766f54b-ad47-3fcd-9c34-c5fea7aa9bc3","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('order', 'importing', 116, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:22.597941+00', '{"id":"58b5ef6c-e832-4559-b160-fec136eb7949","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":{"type":"java.lang.Integer","json":"2"},"checkpoints":{"ba7c311c-c709-3dea-8f4e-f00abbdffbca":{"type":"java.lang.Integer","json":"2"}},"ticket":null,"permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('limited-order', 'next', 156, 2, NULL, NULL, '2026-12-28 04:28:22.966017+00', '{"id":"1d503239-d8e8-4af9-8094-e4d8aa879e7f","trace":{},"status":{"phase":"WAITING","detail":"a permit of the limit \"desk\" for the workflow","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"NOT_BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":"1d503239-d8e8-4af9-8094-e4d8aa879e7f","permit":null,"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('limited-order', 'served', 147, 5, NULL, NULL, '2026-12-28 04:28:22.907159+00', '{"id":"d0a4ff12-dbc4-4842-bfb0-a9c141d91100","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved","isJoin":false},"key":"6e89e9fc-3ce5-3fce-94e1-015f99730a88","until":null,"attempts":0,"failure":null,"refusals":{},"since":"2026-01-01T00:00:00Z"},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null,"frontier":{"place":0,"next":"BEGUN","finishing":null,"isCancelledStuck":false},"extras":{"own":null,"branches":{},"published":null,"checkpoints":{},"ticket":null,"permit":{"limit":"desk","ticket":"d0a4ff12-dbc4-4842-bfb0-a9c141d91100","serial":1},"bug":null,"lineage":{"keys":{},"past":null,"origin":null,"fork":null,"restart":null}}}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 167, 1, NULL, NULL, '2026-12-28 04:28:23.078508+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 179, 1, '2026-01-01 02:00:00+00', NULL, '2026-12-28 04:28:23.188487+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 185, 1, NULL, NULL, '2026-12-28 04:28:23.049915+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 170, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-28 04:28:23.103857+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 171, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-28 04:28:23.129103+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 176, 1, '2026-01-01 01:00:00+00', NULL, '2026-12-28 04:28:23.156222+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 159, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-28 04:28:23.248182+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:07.87766+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('job', 'ended', 'expire', '2026-01-31 00:00:00+00', NULL, '{"type":"Expire"}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'late-parent/child', 'expire', '2026-01-31 00:00:00+00', NULL, '{"type":"Expire"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('limited-job', 'queued', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'parallel', 'parallel', '2026-01-01 01:00:00+00', NULL, '{"type":"WakeBranches"}');
INSERT INTO public.talma_timer VALUES ('order', 'offered', 'wake', '2026-01-04 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('order', 'declined', 'expire', '2026-01-31 00:00:00+00', NULL, '{"type":"Expire"}');
INSERT INTO public.talma_timer VALUES ('order', 'origin', 'expire', '2026-01-31 00:00:00+00', NULL, '{"type":"Expire"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 217, true);


--
-- Name: talma_inbox_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.talma_inbox_id_seq', 1, false);


--
-- Name: talma_batch talma_batch_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_batch
    ADD CONSTRAINT talma_batch_pkey PRIMARY KEY (id);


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
-- Name: talma_inbox_actor; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_inbox_actor ON public.talma_inbox USING btree (type, name, id);


--
-- Name: talma_index_key; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_index_key ON public.talma_index USING btree (type, index_name, key, name);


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
-- PostgreSQL database dump complete
--



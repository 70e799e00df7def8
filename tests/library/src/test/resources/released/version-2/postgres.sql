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
    body json NOT NULL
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

INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (1, 'parcel', 1, '2025-12-31 23:00:00+00', 1);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (2, 'parcel', 1, '2025-12-31 23:00:00+00', 2);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (3, 'parcel', 1, '2026-01-01 00:00:00+00', NULL);
INSERT INTO public.talma_batch OVERRIDING SYSTEM VALUE VALUES (4, 'parcel', 1, '2026-01-01 00:00:00+00', NULL);


--
-- Data for Name: talma_entry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK_AND_FAIL"');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 3, 'ADD_UNDO - flight', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 4, 'STEP - flight', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 5, 'ADD_UNDO - hotel', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 6, 'STEP - hotel', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 7, 'ADD_UNDO - car', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 8, 'STEP - car', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 9, 'THROW !failed FAILED', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"no visa"}');
INSERT INTO public.talma_entry VALUES ('closed-job', 'undoing', 10, 'UNDO - car', 'null');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('closed-job', 'closed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'ended', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"SLEEP"');
INSERT INTO public.talma_entry VALUES ('job', 'asleep', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL_AND_NOTE"');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'receiving', 3, 'MESSAGE dev.talma.upgrade.Jobs$Note Note note 1', '{"text":"an early note"}');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'retrying', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BOOK"');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 3, 'ADD_UNDO - flight', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 4, 'STEP - flight', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 5, 'ADD_UNDO - hotel', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 6, 'STEP - hotel', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 7, 'ADD_UNDO - car', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'booked', 8, 'STEP - car', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 3, 'ASK Deposit pay', '5');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 4, 'STEP !failed tip', '{"exception":"dev.talma.workflow.WorkflowFailedException","message":"declined by old"}');
INSERT INTO public.talma_entry VALUES ('job', 'paid', 5, 'RECEIVE !timeout Note', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PARENT"');
INSERT INTO public.talma_entry VALUES ('job', 'parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"');
INSERT INTO public.talma_entry VALUES ('job', 'parent', 3, 'START - job:parent/child', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"LATE_PARENT"');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent/child', 3, 'STEP dev.talma.upgrade.Jobs$Receipt last', '{"step":"last","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 3, 'START - job:late-parent/child', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'late-parent', 4, 'ENDED java.util.List<java.lang.String> 92e326b1-5533-4a8d-a11a-3e07a69808dc job:late-parent/child', '["first by old","last by old"]');
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"APPROVAL"');
INSERT INTO public.talma_entry VALUES ('job', 'ordered', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 3, 'CHANGED - check', 'null');
INSERT INTO public.talma_entry VALUES ('job', 'changed', 4, 'STEP dev.talma.upgrade.Jobs$Receipt check', '{"step":"check","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"CHANGE"');
INSERT INTO public.talma_entry VALUES ('job', 'unchanged', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"BUG"');
INSERT INTO public.talma_entry VALUES ('job', 'stuck', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'crashed', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"PAY"');
INSERT INTO public.talma_entry VALUES ('job', 'paying', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"WORK"');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 2, 'STEP dev.talma.upgrade.Jobs$Receipt first', '{"step":"first","by":"old"}');
INSERT INTO public.talma_entry VALUES ('limited-job', 'admitted', 3, 'STEP dev.talma.upgrade.Jobs$Receipt part', '{"step":"part-1","by":"old"}');
INSERT INTO public.talma_entry VALUES ('limited-job', 'queued', 1, 'INPUT dev.talma.upgrade.Jobs$Plan input', '"NOTHING"');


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

INSERT INTO public.talma_failure VALUES ('a2c2964c-8097-3fb2-ac91-ff32d24b5ed6', 'parcel', 'p1', 'parcel', 'told', NULL, 1885687342481214520, '2026-01-01 00:00:00+00', '{"type":"Note","text":"fragile"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused fragile');
INSERT INTO public.talma_failure VALUES ('cbeab3f3-194d-3346-8b5e-f66d8b50fdd0', 'parcel', 'reminded', 'parcel', 'reminded', 'note', 0, '2026-01-01 00:00:00+00', '{"type":"Note","text":"late"}', 'PARKED', 1, 0, '2026-01-01 00:00:00+00', 'java.lang.IllegalStateException: refused late');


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

INSERT INTO public.talma_indexed VALUES ('parcel', 'p2', 'place', 4, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'log', 'place', 5, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p1', 'place', 9, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'p3', 'place', 10, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'counted', 'place', 11, NULL);
INSERT INTO public.talma_indexed VALUES ('parcel', 'reminded', 'place', 13, NULL);


--
-- Data for Name: talma_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_mark VALUES ('store', '', '', 976025087952610);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'seen', 0);
INSERT INTO public.talma_mark VALUES ('index', 'parcel', 'place', 1);
INSERT INTO public.talma_mark VALUES ('reader', 'parcel', 'log', 0);
INSERT INTO public.talma_mark VALUES ('head', 'parcel', '', 2);


--
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885687342786185272, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885687342789202574, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 1885687342792036088, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1885687342800819874, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


--
-- Data for Name: talma_migration; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_migration VALUES (1);
INSERT INTO public.talma_migration VALUES (2);
INSERT INTO public.talma_migration VALUES (3);
INSERT INTO public.talma_migration VALUES (4);


--
-- Data for Name: talma_projection; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_projection VALUES ('parcel:seen', 2);


--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885687341867882786', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885687341867882786, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('parcel', 'log', 'projection-log:of parcel/1885687341867882788', '2025-12-31 23:00:00+00', NULL, 'projection-log', 'of parcel', 1885687341867882788, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paid/till', 'ask/48b9e8f8-583d-3023-b3c1-143d95a11510', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885687342630044450', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885687342630044450, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'parent/child', 'job:parent/1885687342630044448', '2026-01-01 00:00:00+00', NULL, 'job', 'parent', 1885687342630044448, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent/child', 'job:late-parent/1885687342651392658', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent', 1885687342651392658, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'late-parent', 'job:late-parent/child/1885687342655652602', '2026-01-01 00:00:00+00', NULL, 'job', 'late-parent/child', 1885687342655652602, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('job', 'ordered', 'client:grace/1885687342670879576', '2026-01-01 00:00:00+00', NULL, 'client', 'grace', 1885687342670879576, NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'paying/till', 'ask/abfd8afb-9110-37ce-a1de-4aa5fe8facd9', '2026-01-01 00:00:00+00', '5', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL, 'Deposit', NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1885687342800819874', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1885687342800819874, NULL, NULL, NULL);


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('parcel events', 1, '2026-12-27 00:33:06.620822+00', '{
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
INSERT INTO public.talma_schema VALUES ('wallet', 1, '2026-12-27 00:33:06.626439+00', '{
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
INSERT INTO public.talma_schema VALUES ('parcel', 1, '2026-12-27 00:33:06.628922+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job', 1, '2026-12-27 00:33:06.636607+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Wake", "TellAgain", "Expire", "Look", "RunEnded", "FreeThread" ]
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
        "call" : "Call",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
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
    "Start" : {
      "fields" : {
        "input" : "Encoded"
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
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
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
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
        }
      }
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('projection-log', 1, '2026-12-27 00:33:06.644177+00', '{
  "state" : "long",
  "messages" : "ProjectionCommand",
  "types" : {
    "ProjectionCommand" : {
      "parts" : [ "Hurry", "ShowFailure", "ShowPosition", "Advance", "Skip" ]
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
INSERT INTO public.talma_schema VALUES ('guest', 1, '2026-12-27 00:33:06.648118+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job java.util.List<java.lang.String>', 1, '2026-12-27 00:33:06.75859+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-27 00:33:06.768094+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-27 00:33:06.780123+00', '{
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
INSERT INTO public.talma_schema VALUES ('closed-job dev.talma.workflow.Failure', 1, '2026-12-27 00:33:06.794092+00', '{
  "state" : "Failure",
  "messages" : "String",
  "types" : {
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('client', 1, '2026-12-27 00:33:07.238546+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job', 1, '2026-12-27 00:33:07.245996+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Wake", "TellAgain", "Expire", "Look", "RunEnded", "FreeThread" ]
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
        "call" : "Call",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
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
    "Start" : {
      "fields" : {
        "input" : "Encoded"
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
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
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
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
        }
      }
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job', 1, '2026-12-27 00:33:07.252728+00', '{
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
        }
      }
    },
    "Command" : {
      "parts" : [ "Start", "Deliver", "Cancel", "Abandon", "Show", "AwaitEnd", "Launch", "Watch", "Ended", "Wake", "TellAgain", "Expire", "Look", "RunEnded", "FreeThread" ]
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
        "call" : "Call",
        "key" : "String",
        "until" : {
          "optional" : "Instant"
        },
        "attempts" : "int",
        "failure" : {
          "optional" : "Failure"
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
    "Start" : {
      "fields" : {
        "input" : "Encoded"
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
    "Wake" : {
      "fields" : { }
    },
    "TellAgain" : {
      "fields" : { }
    },
    "Expire" : {
      "fields" : { }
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
    "Call" : {
      "fields" : {
        "kind" : "Kind",
        "name" : "String"
      }
    },
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String"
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
    "Answer" : {
      "fields" : {
        "refusal" : {
          "optional" : "String"
        }
      }
    },
    "End" : {
      "fields" : {
        "status" : "WorkflowStatus",
        "result" : {
          "optional" : "Encoded"
        }
      }
    },
    "Kind" : {
      "constants" : [ "INPUT", "MESSAGE", "ENDED", "STEP", "ASK", "START", "SLEEP", "RECEIVE", "AWAIT", "CHANGED", "ADD_UNDO", "THROW", "UNDO" ]
    },
    "ActorId" : {
      "fields" : {
        "type" : "String",
        "name" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job java.util.List<java.lang.String>', 1, '2026-12-27 00:33:07.321296+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-27 00:33:07.323163+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-27 00:33:07.335166+00', '{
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
INSERT INTO public.talma_schema VALUES ('job dev.talma.upgrade.Jobs$Note', 1, '2026-12-27 00:33:07.35766+00', '{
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
INSERT INTO public.talma_schema VALUES ('job java.lang.String', 1, '2026-12-27 00:33:07.408188+00', '{
  "state" : "String",
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Failure', 1, '2026-12-27 00:33:07.415019+00', '{
  "state" : "Failure",
  "messages" : "String",
  "types" : {
    "Failure" : {
      "fields" : {
        "exception" : "String",
        "message" : "String"
      }
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('job dev.talma.workflow.Outcome<java.util.List<java.lang.String>>', 1, '2026-12-27 00:33:07.476508+00', '{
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
INSERT INTO public.talma_schema VALUES ('limited-job java.util.List<java.lang.String>', 1, '2026-12-27 00:33:07.525931+00', '{
  "state" : {
    "list" : "String"
  },
  "messages" : "String",
  "types" : { }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Plan', 1, '2026-12-27 00:33:07.528192+00', '{
  "state" : "Plan",
  "messages" : "String",
  "types" : {
    "Plan" : {
      "constants" : [ "NOTHING", "SLEEP", "APPROVAL", "APPROVAL_AND_NOTE", "WORK", "BOOK", "BOOK_AND_FAIL", "PAY", "PARENT", "LATE_PARENT", "CHANGE", "BUG" ]
    }
  }
}');
INSERT INTO public.talma_schema VALUES ('limited-job dev.talma.upgrade.Jobs$Receipt', 1, '2026-12-27 00:33:07.53278+00', '{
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


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('closed-job', 'undoing', 6, 11, '2025-12-31 23:00:06.734847+00', NULL, '2026-12-27 00:33:06.831041+00', '{"id":"17744375-4e98-4c24-85d9-6d94a1c25ef0","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the undo \"hotel\", after java.io.IOException: the service is down","until":"2025-12-31T23:00:06.734847841Z"},"pending":{"call":{"kind":"UNDO","name":"hotel"},"key":"f78e6fed-5751-3f5c-9203-f37a1066f0d8","until":"2025-12-31T23:00:06.734847841Z","attempts":3,"failure":{"exception":"java.io.IOException","message":"the service is down"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('projection-log', 'driver', 2, 1, NULL, NULL, '2026-12-27 00:33:06.662079+00', '0', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'p2', 4, 1, NULL, NULL, '2026-12-27 00:33:06.679553+00', '{"place":"depot","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'log', 5, 2, NULL, NULL, '2026-12-27 00:33:06.740717+00', '{"place":"nowhere","notes":["p1 depot","p2 depot"]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('projection-log', 'of parcel', 3, 3, NULL, NULL, '2026-12-27 00:33:06.749549+00', '2', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'receiving', 16, 3, NULL, NULL, '2026-12-27 00:33:07.359305+00', '{"id":"9e6f9c73-2bc5-4772-8085-531d5526d145","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"d484bda2-6ec6-3c76-af5a-b21d992b212b","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('closed-job', 'closed', 7, 3, '2025-12-31 23:00:12+00', NULL, '2026-12-27 00:33:06.84477+00', '{"id":"958fc17f-896b-4425-b7e6-f58d73f8d98f","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('parcel', 'p3', 10, 1, NULL, NULL, '2026-12-27 00:33:07.278586+00', '{"place":"depot","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'counted', 11, 1, '2026-01-01 01:30:00+00', NULL, '2026-12-27 00:33:07.291712+00', '{"place":"nowhere","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'told', 12, 0, NULL, '2026-01-01 00:10:00+00', '2026-01-01 00:00:00+00', NULL, NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'booked', 18, 5, NULL, NULL, '2026-12-27 00:33:07.387288+00', '{"id":"d76facb1-e8d2-46f6-a2b7-f82c819f8049","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"b4843d9c-b9bc-3ca0-90f1-35a1c0638eca","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('parcel', 'p1', 9, 5, NULL, NULL, '2026-12-27 00:33:07.313894+00', '{"place":"van","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('parcel', 'reminded', 13, 2, NULL, NULL, '2026-12-27 00:33:07.317205+00', '{"place":"nowhere","notes":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'ended', 14, 3, '2026-01-31 00:00:00+00', NULL, '2026-12-27 00:33:07.340376+00', '{"id":"798a68f8-5f3d-4e2d-9c77-903e204475f9","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"}}', 'DONE', false);
INSERT INTO public.talma_state VALUES ('job', 'asleep', 15, 2, '2026-01-02 00:00:00+00', NULL, '2026-12-27 00:33:07.347272+00', '{"id":"3ab5dbc9-2bf7-4ca5-af60-79975b1da81f","trace":{},"status":{"phase":"WAITING","detail":"the sleep \"pause\"","until":"2026-01-02T00:00:00Z"},"pending":{"call":{"kind":"SLEEP","name":"pause"},"key":"5700cc90-62c4-3c86-abd8-0bb9d3e0faa1","until":"2026-01-02T00:00:00Z","attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'retrying', 17, 4, '2026-01-01 01:00:00+00', NULL, '2026-12-27 00:33:07.372549+00', '{"id":"dacf9a19-742d-42c6-86a0-f113a69e1fd3","trace":{},"status":{"phase":"WAITING","detail":"the next attempt of the step \"part\", after java.io.IOException: the service is down","until":"2026-01-01T01:00:00Z"},"pending":{"call":{"kind":"STEP","name":"part"},"key":"a4c65df3-7eb5-3ab3-a5c9-863d1606541b","until":"2026-01-01T01:00:00Z","attempts":1,"failure":{"exception":"java.io.IOException","message":"the service is down"}},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('wallet', 'paid/till', 20, 1, NULL, NULL, '2026-12-27 00:33:07.401255+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'paid', 19, 5, NULL, NULL, '2026-12-27 00:33:07.421232+00', '{"id":"46d057ee-1854-4b15-a83a-641a4ab24989","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"effbce4c-ca6c-3255-8892-44cff6feab5d","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'parent/child', 22, 3, NULL, NULL, '2026-12-27 00:33:07.444508+00', '{"id":"8b111064-fc09-4d1e-b564-8afcf4d6c365","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"4e9ea07d-4044-302b-83aa-be0716198161","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"126e7a24-fe64-493e-a716-95f2511fd564 job:parent/child"},{"type":"Parent","actor":{"type":"job","name":"parent"},"key":"6d496b2d-bcdd-3a03-9223-bfe41b1e6c1d"}],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'late-parent', 23, 4, NULL, NULL, '2026-12-27 00:33:07.467733+00', '{"id":"92e326b1-5533-4a8d-a11a-3e07a69808dc","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"e220474d-ec4e-3b3d-8bdc-9050e5d31353","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'parent', 21, 4, NULL, NULL, '2026-12-27 00:33:07.548625+00', '{"id":"126e7a24-fe64-493e-a716-95f2511fd564","trace":{},"status":{"phase":"WAITING","detail":"the wait for the workflow \"job:parent/child\"","until":null},"pending":{"call":{"kind":"AWAIT","name":"job:parent/child"},"key":"6d496b2d-bcdd-3a03-9223-bfe41b1e6c1d","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'ordered', 26, 2, NULL, NULL, '2026-12-27 00:33:07.484059+00', '{"id":"16e83f55-601b-49fa-be67-821a2cc25120","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"7a5f497c-b945-3372-9560-69d66588989d","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[{"type":"Starter","actor":{"type":"client","name":"grace"},"before":"{\"type\":\"Ended\",\"outcome\":","after":"}"}],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('wallet', 'paying/till', 32, 2, NULL, NULL, '2026-12-27 00:33:07.52149+00', '{"entries":["payment"],"balance":5,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('limited-job', 'admitted', 35, 3, '2026-01-01 00:00:10+00', NULL, '2026-12-27 00:33:07.537143+00', '{"id":"fc7402d2-5a7d-455d-927e-8d787af072d6","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('guest', 'gus', 52, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-27 00:33:07.567615+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'late-parent/child', 24, 5, '2026-01-31 00:00:00+00', NULL, '2026-12-27 00:33:07.572057+00', '{"id":"2b5ea891-d50f-4a5e-b225-7a1315ad6470","trace":{},"status":{"phase":"DONE","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":{"type":"java.util.List<java.lang.String>","json":"[\"first by old\",\"last by old\"]"}}', 'DONE', false);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 61, 1, '2026-01-01 02:00:00+00', NULL, '2026-12-27 00:33:07.582387+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('client', 'grace', 25, 2, NULL, NULL, '2026-12-27 00:33:07.583672+00', '{"all":[]}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'bob', 67, 1, NULL, NULL, '2026-12-27 00:33:07.558112+00', '{"entries":["opening"],"balance":5,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 70, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-27 00:33:07.601843+00', '{"entries":["gift"],"balance":-7,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 71, 1, NULL, NULL, '2026-12-27 00:33:07.60405+00', '{"entries":["gift"],"balance":7,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'changed', 27, 3, NULL, NULL, '2026-12-27 00:33:07.492216+00', '{"id":"27d602e4-c7fc-4064-96fe-513879f841e7","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"8d0377b0-cff0-3d7f-a834-c1baf64f05af","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'unchanged', 28, 2, NULL, NULL, '2026-12-27 00:33:07.498875+00', '{"id":"4609cd5d-4e87-426c-be0e-eb649935f944","trace":{},"status":{"phase":"WAITING","detail":"the wait for the message \"Approved\"","until":null},"pending":{"call":{"kind":"RECEIVE","name":"Approved"},"key":"b21090c4-3442-36b0-a7bb-33db66d3e0f7","until":null,"attempts":0,"failure":null},"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'WAITING', false);
INSERT INTO public.talma_state VALUES ('job', 'stuck', 29, 3, '2026-01-01 00:01:00+00', NULL, '2026-12-27 00:33:07.506667+00', '{"id":"8bfc8175-977e-4d7c-a52b-3682049670a0","trace":{},"status":{"phase":"STUCK","detail":"java.lang.IllegalStateException: a bug","until":"2026-01-01T00:01:00Z"},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'STUCK', false);
INSERT INTO public.talma_state VALUES ('job', 'crashed', 30, 3, '2026-01-01 00:00:10+00', NULL, '2026-12-27 00:33:07.512193+00', '{"id":"5f11e36c-e344-4095-aa96-db34da53b423","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 49, 1, NULL, NULL, '2026-12-27 00:33:07.563329+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('limited-job', 'queued', 40, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-27 00:33:07.542576+00', '{"id":"a2373bb3-74f8-4a9f-a185-fe8454045ab0","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('guest', 'gil', 55, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-27 00:33:07.571778+00', '{"entries":["welcome"],"balance":1,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('job', 'paying', 85, 2, '2026-01-01 00:00:10+00', NULL, '2026-12-27 00:33:07.516145+00', '{"id":"0cd97307-ef45-4a77-b7e5-e681f6373de8","trace":{},"status":{"phase":"RUNNING","detail":"","until":null},"pending":null,"isCancelled":false,"restarts":{"count":0,"size":0},"recipients":[],"result":null}', 'RUNNING', true);
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 58, 1, '2026-01-01 01:00:00+00', NULL, '2026-12-27 00:33:07.577455+00', '{"entries":[],"balance":0,"profile":null}', NULL, NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 41, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-27 00:33:07.595346+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}', NULL, NULL);


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('closed-job', 'undoing', 'wake', '2025-12-31 23:00:06.734847+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('parcel', 'counted', 'nightly', '2026-01-01 01:30:00+00', NULL, '{"on schedule":"cron Europe/Berlin 30 2 * * *","message":{"type":"Count"}}');
INSERT INTO public.talma_timer VALUES ('job', 'ended', 'expire', '2026-01-31 00:00:00+00', NULL, '{"type":"Expire"}');
INSERT INTO public.talma_timer VALUES ('job', 'asleep', 'wake', '2026-01-02 00:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'retrying', 'wake', '2026-01-01 01:00:00+00', NULL, '{"type":"Wake"}');
INSERT INTO public.talma_timer VALUES ('job', 'late-parent/child', 'expire', '2026-01-31 00:00:00+00', NULL, '{"type":"Expire"}');
INSERT INTO public.talma_timer VALUES ('job', 'stuck', 'wake', '2026-01-01 00:01:00+00', NULL, '{"type":"Wake"}');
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

SELECT pg_catalog.setval('public.talma_epoch', 103, true);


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



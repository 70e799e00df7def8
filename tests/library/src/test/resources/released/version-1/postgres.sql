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
-- Name: talma_epoch; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.talma_epoch
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


SET default_tablespace = '';

SET default_table_access_method = heap;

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
    message bigint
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
    body json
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
-- Data for Name: talma_message; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_message VALUES ('wallet', 'ada', 3145728, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 1","amount":1}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 4194304, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 2","amount":2}');
INSERT INTO public.talma_message VALUES ('wallet', 'ada', 5242880, 'wallet', 'bob', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"transfer 3","amount":3}');
INSERT INTO public.talma_message VALUES ('wallet', 'carol', 1048576, 'wallet', 'dave', '2026-01-01 00:00:00+00', '{"type":"Credit","text":"gift","amount":7}');


--
-- Data for Name: talma_reply; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 1', '2026-01-01 00:00:00+00', '100', NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'ada', 'ask/payment 2', '2026-01-01 00:00:00+00', '120', NULL, NULL, NULL);
INSERT INTO public.talma_reply VALUES ('wallet', 'dave', 'wallet:carol/1048576', '2026-01-01 00:00:00+00', NULL, 'wallet', 'carol', 1048576);


--
-- Data for Name: talma_schema; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_schema VALUES ('wallet', 1, '2026-12-25 18:31:35.021943+00', '{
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
INSERT INTO public.talma_schema VALUES ('guest', 1, '2026-12-25 18:31:35.131659+00', '{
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


--
-- Data for Name: talma_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_state VALUES ('wallet', 'bob', 1, 1, NULL, NULL, '2026-12-25 18:31:35.096244+00', '{"entries":["opening"],"balance":5,"profile":null}');
INSERT INTO public.talma_state VALUES ('wallet', 'Zoë O''Neill/"東京" 🙂', 3, 1, NULL, NULL, '2026-12-25 18:31:35.110331+00', '{"entries":[],"balance":0,"profile":{"note":"two\nlines \\ Zoë O''Neill/\"東京\" 🙂","level":"GOLD","since":"2020-02-29T12:00:00.123456789Z","number":9223372036854775807,"limits":{"day":100.50},"partner":"wallet:ada"}}');
INSERT INTO public.talma_state VALUES ('guest', 'gus', 4, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-25 18:31:35.148351+00', '{"entries":["welcome"],"balance":1,"profile":null}');
INSERT INTO public.talma_state VALUES ('guest', 'gil', 5, 1, NULL, '2026-01-03 00:00:00+00', '2026-12-25 18:31:35.166615+00', '{"entries":["welcome"],"balance":1,"profile":null}');
INSERT INTO public.talma_state VALUES ('wallet', 'erin', 6, 1, '2026-01-01 01:00:00+00', NULL, '2026-12-25 18:31:35.179343+00', NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'finn', 7, 1, '2026-01-01 02:00:00+00', NULL, '2026-12-25 18:31:35.196464+00', NULL);
INSERT INTO public.talma_state VALUES ('wallet', 'ada', 2, 5, '2026-01-01 00:00:10+00', NULL, '2026-12-25 18:31:35.229561+00', '{"entries":["first","second","transfer 1","transfer 2","transfer 3"],"balance":114,"profile":null}');
INSERT INTO public.talma_state VALUES ('wallet', 'carol', 8, 1, '2026-01-01 00:00:10+00', NULL, '2026-12-25 18:31:35.247651+00', '{"entries":["gift"],"balance":-7,"profile":null}');
INSERT INTO public.talma_state VALUES ('wallet', 'dave', 9, 1, NULL, NULL, '2026-12-25 18:31:35.254885+00', '{"entries":["gift"],"balance":7,"profile":null}');


--
-- Data for Name: talma_timer; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_timer VALUES ('wallet', 'erin', 'bonus', '2026-01-01 01:00:00+00', NULL, '{"type":"Credit","text":"bonus","amount":50}');
INSERT INTO public.talma_timer VALUES ('wallet', 'finn', 'interest', '2026-01-01 02:00:00+00', 'PT2H', '{"type":"Credit","text":"interest","amount":2}');


--
-- Data for Name: talma_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.talma_version VALUES (1);


--
-- Name: talma_epoch; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.talma_epoch', 9, true);


--
-- Name: talma_message talma_message_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.talma_message
    ADD CONSTRAINT talma_message_pkey PRIMARY KEY (type, name, number);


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
-- Name: talma_state_wake; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX talma_state_wake ON public.talma_state USING btree (type, wake) WHERE (wake IS NOT NULL);


--
-- PostgreSQL database dump complete
--



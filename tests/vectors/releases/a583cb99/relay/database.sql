--
-- PostgreSQL database dump
--

\restrict 47JiewPWXW03Q3wXMokGIyk0ll2AbrHMCwvEvzfcnLK1oPCAZxMp6lyoiWFOjZU

-- Dumped from database version 18.6
-- Dumped by pg_dump version 18.6

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: open_circles; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA open_circles;


--
-- Name: relay; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA relay;


SET default_tablespace = '';

--
-- Name: activity; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.activity (
    circle_id bytea CONSTRAINT activity_columns_circle_id_not_null NOT NULL,
    node_key bytea CONSTRAINT activity_columns_node_key_not_null NOT NULL,
    changed_at timestamp with time zone CONSTRAINT activity_columns_changed_at_not_null NOT NULL,
    score integer CONSTRAINT activity_columns_score_not_null NOT NULL,
    counted_authors integer CONSTRAINT activity_columns_counted_authors_not_null NOT NULL,
    contributor_count integer CONSTRAINT activity_columns_contributor_count_not_null NOT NULL,
    member_count integer CONSTRAINT activity_columns_member_count_not_null NOT NULL
)
PARTITION BY RANGE (changed_at);


SET default_table_access_method = heap;

--
-- Name: activity_hourly; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.activity_hourly (
    circle_id bytea NOT NULL,
    node_key bytea NOT NULL,
    hour timestamp with time zone NOT NULL,
    score integer NOT NULL,
    counted_authors integer NOT NULL,
    contributor_count integer NOT NULL,
    member_count integer NOT NULL
);


--
-- Name: anchor; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.anchor (
    circle_id bytea NOT NULL,
    author_id bytea NOT NULL,
    time_ms bigint NOT NULL,
    signed bytea NOT NULL
);


--
-- Name: branch; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.branch (
    branch_id integer NOT NULL,
    parent_id integer,
    model bytea NOT NULL,
    height smallint NOT NULL,
    is_split boolean DEFAULT false NOT NULL,
    edition bigint NOT NULL,
    children bytea NOT NULL,
    summary bytea
);


--
-- Name: cell; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.cell (
    cell_id integer NOT NULL,
    parent_id integer,
    model bytea NOT NULL,
    centre bytea NOT NULL,
    is_split boolean DEFAULT false NOT NULL,
    is_emptied boolean DEFAULT false NOT NULL,
    branch_id integer,
    successors integer[] DEFAULT '{}'::integer[] NOT NULL,
    is_filling boolean DEFAULT false NOT NULL
);


--
-- Name: cell_voice; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.cell_voice (
    cell_id integer NOT NULL,
    reference bytea NOT NULL,
    is_home boolean NOT NULL,
    circle_id bytea NOT NULL,
    voice bytea NOT NULL
);


--
-- Name: circle_change; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.circle_change (
    circle_id bytea NOT NULL,
    serial bigint NOT NULL,
    stamp bytea NOT NULL,
    kind smallint NOT NULL,
    entered bytea[] NOT NULL,
    former_members bytea[] NOT NULL
);


--
-- Name: circle_moderation; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.circle_moderation (
    circle_id bytea NOT NULL,
    record_id bytea NOT NULL,
    encoded bytea NOT NULL
);


--
-- Name: circle_statement; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.circle_statement (
    circle_id bytea NOT NULL,
    hash bytea NOT NULL,
    encoded bytea NOT NULL
);


--
-- Name: circle_voice; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.circle_voice (
    circle_id bytea NOT NULL,
    node_key bytea NOT NULL,
    meaning bytea NOT NULL,
    affirm integer NOT NULL,
    dissent integer NOT NULL,
    since_ms bigint NOT NULL,
    changed_ms bigint NOT NULL,
    cells integer[] NOT NULL,
    taken_down_by text,
    is_due boolean DEFAULT false NOT NULL
);


--
-- Name: circle_vote; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.circle_vote (
    circle_id bytea NOT NULL,
    vote_id bytea NOT NULL,
    encoded bytea NOT NULL
);


--
-- Name: collective_hourly; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.collective_hourly (
    node_id bytea NOT NULL,
    hour_ms bigint NOT NULL,
    resonance integer NOT NULL,
    counted integer NOT NULL,
    circles integer NOT NULL,
    people integer NOT NULL
);


--
-- Name: collective_node; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.collective_node (
    cell_id integer NOT NULL,
    node_id bytea NOT NULL,
    gained integer NOT NULL,
    gained_ms bigint NOT NULL,
    node bytea NOT NULL,
    centroid public.halfvec NOT NULL
);


--
-- Name: collective_place; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.collective_place (
    node_id bytea NOT NULL,
    cell_id integer NOT NULL
);


--
-- Name: collective_word; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.collective_word (
    word_id bigint NOT NULL,
    entry bytea NOT NULL
);


--
-- Name: consensus_node; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.consensus_node (
    circle_id bytea NOT NULL,
    node_key bytea NOT NULL,
    model bytea NOT NULL,
    label_id bytea NOT NULL,
    label text NOT NULL,
    score integer NOT NULL,
    counted_authors integer NOT NULL,
    contributor_count integer NOT NULL,
    member_count integer NOT NULL,
    affirm integer NOT NULL,
    dissent integer NOT NULL,
    centroid public.halfvec NOT NULL,
    label_affirm integer DEFAULT 0 NOT NULL,
    label_dissent integer DEFAULT 0 NOT NULL
);


--
-- Name: contribution; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.contribution (
    circle_id bytea NOT NULL,
    contribution_id bytea NOT NULL,
    author_id bytea NOT NULL,
    reference bytea NOT NULL,
    sequence bytea NOT NULL,
    epoch bigint NOT NULL,
    is_indexed boolean DEFAULT false NOT NULL,
    model bytea NOT NULL,
    signature bytea NOT NULL,
    text text NOT NULL,
    embedding public.halfvec
);


--
-- Name: guest; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.guest (
    circle_id bytea NOT NULL,
    guest_id bytea NOT NULL,
    code_hash bytea,
    proposals smallint DEFAULT 0 NOT NULL
);


--
-- Name: guest_link; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.guest_link (
    slice bytea NOT NULL,
    link text NOT NULL,
    circle_id bytea NOT NULL
);


--
-- Name: guest_proposal; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.guest_proposal (
    circle_id bytea NOT NULL,
    text_id bytea NOT NULL,
    text text NOT NULL,
    proposed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: guest_round; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.guest_round (
    circle_id bytea NOT NULL,
    guests integer DEFAULT 0 NOT NULL,
    votes integer DEFAULT 0 NOT NULL,
    stamp bytea DEFAULT '\x'::bytea NOT NULL
);


--
-- Name: guest_vote; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.guest_vote (
    circle_id bytea NOT NULL,
    guest_id bytea NOT NULL,
    text_id bytea NOT NULL,
    sequence bigint NOT NULL,
    stance smallint NOT NULL,
    signature bytea NOT NULL
);


--
-- Name: highlight; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.highlight (
    cell_id integer NOT NULL,
    is_rising boolean NOT NULL,
    node_id bytea NOT NULL,
    rank double precision NOT NULL
);


--
-- Name: job; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.job (
    slice bytea NOT NULL,
    kind smallint NOT NULL,
    key bytea NOT NULL,
    serial bigint DEFAULT 0 NOT NULL,
    asked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: migration; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.migration (
    version integer NOT NULL
);


--
-- Name: node_edge; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.node_edge (
    circle_id bytea NOT NULL,
    node_key bytea NOT NULL,
    other_key bytea NOT NULL,
    similarity integer NOT NULL
);


--
-- Name: node_member; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.node_member (
    circle_id bytea NOT NULL,
    contribution_id bytea NOT NULL,
    node_key bytea NOT NULL
);


--
-- Name: open_circle; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.open_circle (
    circle_id bytea NOT NULL,
    founding bytea NOT NULL,
    name text NOT NULL,
    preset smallint NOT NULL,
    members integer DEFAULT 0 NOT NULL,
    contributions integer DEFAULT 0 NOT NULL,
    fingerprint bytea,
    result_hash bytea,
    computed_at timestamp with time zone,
    result_stamp bytea,
    sponsor bytea,
    takedown_edition bigint DEFAULT 0 NOT NULL,
    hidden bytea[] DEFAULT '{}'::bytea[] NOT NULL,
    CONSTRAINT open_circle_circle_id_check CHECK ((octet_length(circle_id) = 32))
);


--
-- Name: takedown; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.takedown (
    takedown_id text NOT NULL,
    kind text NOT NULL,
    is_active boolean NOT NULL,
    changed_ms bigint NOT NULL,
    circles integer NOT NULL,
    decision bytea NOT NULL
);


--
-- Name: acknowledgement; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.acknowledgement (
    space_id bytea NOT NULL,
    reader_id bytea NOT NULL,
    device_id bytea NOT NULL,
    sequence bigint NOT NULL
);


--
-- Name: box; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.box (
    space_id bytea NOT NULL,
    box_id bytea NOT NULL,
    visited_day integer NOT NULL,
    digest bytea NOT NULL,
    last_arrival bigint DEFAULT 0 NOT NULL,
    stored_bytes bigint DEFAULT 0 NOT NULL,
    is_reserved boolean DEFAULT false NOT NULL,
    CONSTRAINT box_box_id_check CHECK ((octet_length(box_id) = 32)),
    CONSTRAINT box_digest_check CHECK ((octet_length(digest) = 16)),
    CONSTRAINT box_space_id_check CHECK ((octet_length(space_id) = 16))
);


--
-- Name: box_item; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.box_item (
    space_id bytea NOT NULL,
    box_id bytea NOT NULL,
    name bytea NOT NULL,
    arrival bigint NOT NULL,
    sealed bytea NOT NULL,
    arrived_on date DEFAULT CURRENT_DATE NOT NULL,
    CONSTRAINT box_item_name_check CHECK ((octet_length(name) = 16))
);
ALTER TABLE ONLY relay.box_item ALTER COLUMN sealed SET STORAGE EXTERNAL;


--
-- Name: chain; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.chain (
    space_id bytea NOT NULL,
    device_id bytea NOT NULL,
    sequence bigint NOT NULL,
    hash bytea NOT NULL,
    covered_sequence bigint DEFAULT 0 NOT NULL,
    covered_hash bytea
);


--
-- Name: checkpoint; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.checkpoint (
    space_id bytea NOT NULL,
    checkpoint_id bytea NOT NULL,
    giver_id bytea NOT NULL,
    parts integer,
    stored_bytes bigint DEFAULT 0 NOT NULL,
    begun_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT checkpoint_checkpoint_id_check CHECK ((octet_length(checkpoint_id) = 16))
);


--
-- Name: checkpoint_part; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.checkpoint_part (
    space_id bytea NOT NULL,
    checkpoint_id bytea NOT NULL,
    number integer NOT NULL,
    encoded bytea NOT NULL
);
ALTER TABLE ONLY relay.checkpoint_part ALTER COLUMN encoded SET STORAGE EXTERNAL;


--
-- Name: confirmation; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.confirmation (
    space_id bytea NOT NULL,
    device_id bytea NOT NULL,
    encoded bytea NOT NULL
);


--
-- Name: envelope; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.envelope (
    space_id bytea NOT NULL,
    device_id bytea NOT NULL,
    sequence bigint NOT NULL,
    encoded bytea NOT NULL
);
ALTER TABLE ONLY relay.envelope ALTER COLUMN encoded SET STORAGE EXTERNAL;


--
-- Name: lease; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.lease (
    key bytea NOT NULL,
    process_id bigint NOT NULL
);


--
-- Name: migration; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.migration (
    version integer NOT NULL
);


--
-- Name: process; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.process (
    process_id bigint NOT NULL,
    relay_key bytea NOT NULL,
    address text NOT NULL
);


--
-- Name: space; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.space (
    space_id bytea NOT NULL,
    person_public_key bytea NOT NULL,
    quota_bytes bigint NOT NULL,
    stored_bytes bigint DEFAULT 0 NOT NULL,
    CONSTRAINT space_person_public_key_check CHECK ((octet_length(person_public_key) = 32)),
    CONSTRAINT space_space_id_check CHECK ((octet_length(space_id) = 16))
);


--
-- Name: statement; Type: TABLE; Schema: relay; Owner: -
--

CREATE TABLE relay.statement (
    space_id bytea NOT NULL,
    hash bytea NOT NULL,
    arrival bigint NOT NULL,
    encoded bytea NOT NULL
);


--
-- Data for Name: activity_hourly; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: anchor; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: branch; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: cell; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: cell_voice; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_change; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_change VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', 1, '\x96c85ef51488aa80', 0, '{"\\x0450606e51702e73e70928d88cfee72386fcc04adfb010251ed08059371163b3","\\x6ae28d2113982a456b1954f69ee85bef4805795fca5bb3e2e3fa74a3ee95481c","\\x506c2dbca9f36e610cb582e43bfce0940c6b675effcd6858cea3da0f03157f82"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', 2, '\x1985303e8c6d1cb2', 2, '{"\\xe377445969dfe25242bc19cc43f9ef63e70f7a319c79b94f93264b1ce192b4f6"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', 3, '\x3eb295da2fe00065', 2, '{"\\xed064aa0100d1f457f251bb74e645b359ec7369542c4081f7da1891f8fa3fde0"}', '{}');


--
-- Data for Name: circle_moderation; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_statement; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_statement VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', '\x0450606e51702e73e70928d88cfee72386fcc04adfb010251ed08059371163b3', '\x9601c410104f5925f00e3e4ab018da94d9d72e68c420e595a480517a3c50132ffd55d8a5f0fb288525af050eaf6388e61cd0e441ed4491c4204d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d99601c420412823922d1d5d42c16b2f4fa4f985d6c6e0b81461a99b60e03fc641655a4ae0c420be8832f70a63355b7dc574c49189474bd819adf9d21c9bb7c5e34165bd8bd714a342656ea6777269746572c440d18240583cecfe8d485fe0528c073be98065ebfaceee0781f1e9a725a55777e8515ea0da0fc4b455eba4f3e63789c9ee0224c8f0e515097bac7a983c7f3b180bc440aa7ec34fb7e2031b8d865573aac6ccc7142e8c4a5e412b5b00b3df24075f54220a9178426f8724688cddfa5b9c2a070d6f9cb6f44ce79ad00e77d94dbbfb2f0d');
INSERT INTO open_circles.circle_statement VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', '\x6ae28d2113982a456b1954f69ee85bef4805795fca5bb3e2e3fa74a3ee95481c', '\x9601c410104f5925f00e3e4ab018da94d9d72e68c420e595a480517a3c50132ffd55d8a5f0fb288525af050eaf6388e61cd0e441ed4491c4200450606e51702e73e70928d88cfee72386fcc04adfb010251ed08059371163b39304c410ffd5c7d40a1ef82e02a2f474d5b7b2a59192c410c9d4666af7d780fd6dc8796c39ad676ec450e8b0a7c67b2492e371c164c67702e40c40d3371258b8b7d9895ca2edd24cd02ca8fd8d539ecb3c6353dad6cb1c8e76f43d0cb055812627724cafe2bed485052ec2c4b1eaf733a10341fcbbf4235a9d21c4403e48d791c94aeec54e554d728c9c5908d2cd1bc43d665b67b53af8e4d6c5f1f325ae9fbd318cfcc26eaad325b3c25c49eb54a0b06e6bb874def4bb88c16b2b0e');
INSERT INTO open_circles.circle_statement VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', '\x506c2dbca9f36e610cb582e43bfce0940c6b675effcd6858cea3da0f03157f82', '\x9601c410104f5925f00e3e4ab018da94d9d72e68c420e595a480517a3c50132ffd55d8a5f0fb288525af050eaf6388e61cd0e441ed4491c4206ae28d2113982a456b1954f69ee85bef4805795fca5bb3e2e3fa74a3ee95481c9304c410ffd5c7d40a1ef82e02a2f474d5b7b2a59192c410c9d4666af7d780fd6dc8796c39ad676ec4506b9623fcb25ee446015ba8dffe275a81d41f671ee8241cde55d5f1658623376e5b3b3fd3d2f3ca4f994709ad539647fb4747d6a9bd5ad9007f7260f9521e64abb82eafc5e2540656256629bdd8f2e8a8c440d84df339000f63ad21768f9c65db6495c45dddd56fc0d46e20330cb256fc0f9b1f66d0157701e16c658af9184435bfaacd1514cf736dbec46dac7a124b92510e');


--
-- Data for Name: circle_voice; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_vote; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: collective_hourly; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: collective_node; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: collective_place; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: collective_word; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: consensus_node; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: contribution; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.contribution VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', '\xe377445969dfe25242bc19cc43f9ef63e70f7a319c79b94f93264b1ce192b4f6', '\xe595a480517a3c50132ffd55d8a5f0fb288525af050eaf6388e61cd0e441ed44', '\x818c6dd27edc1c67219e6016f49edf47', '\x0000000000000001', 2974, false, '\x9a49414c24f5d6ee', '\xf050a4d37672778da3a216fdae2e7a6a0c61bbd07e8373cbcbb58283cc82105f993128dbeb039360bba395e8f443767fc301b2041f4eed05acaa596a4e868205', 'The mill', '[-45,36,-44,56,-24,1,41,-37,-17,-17,41,-36,46,-52,-22,-30,13,33,-22,-57,-48,-7,-18,20,22,73,-50,25,4,-44,-6,51,37,8,18,61,26,-4,25,-19,21,-47,26,-24,-7,5,48,-26,23,29,5,20,-9,35,17,14,20,-17,-14,35,-35,0,-90,55,15,-31,-10,18,-15,-36,32,-41,-5,4,-6,6,43,-39,6,-21,16,-9,27,-11,-53,8,29,35,59,-3,-22,-24,-70,47,22,16,-22,12,-41,122,-4,21,5,-30,51,-27,-47,36,-6,-24,66,20,-44,38,10,-29,27,-58,-28,32,24,14,-94,-4,-57,12,-7,0,-87,-45,52,-10,21,14,25,-11,16,-3,44,35,-69,5,41,-48,-26,0,5,-45,-64,67,-35,-2,1,-21,43,-41,23,41,12,44,3,-13,13,23,-11,-29,-32,-29,-62,8,2,36,-32,23,24,15,32,1,16,10,-13,41,23,-9,3,16,9,-8,3,29,-7,127,86,-1,-11,-10,-3,50,-27,-18,23,31,-21,30,18,47,-66,-16,56,5,-23,43,12,23,-40,0,23,-24,-49,26,30,19,-90,0,-4,5,17,67,-11,1,23,2,-38,86,-30,-14,10,14,2,-20,62,-11,0,16,-1,14,-24,-38,-37,0,-49,-10,-68,-42,36,-60,40,-14,-5,13,57,10,13,10,21,-15,-5,49,-45,1,-22,-25,32,40,-47,13,-29,-38,-48,-7,6,-24,-24,18,-10,45,18,18,12,35,-18,4,-57,19,20,32,-1,-59,-32,42,14,34,-22,-33,53,-60,-9,69,-21,31,38,23,0,6,26,-65,-9,-21,33,0,-50,19,-40,-26,23,23,5,0,12,63,4,-15,-51,21,-6,-51,-54,-50,-23,-17,37,-12,48,0,-21,7,-35,15,22,55,16,10,-36,8,-89,-28,-19,13,14,-22,-27,-12,24,11,-35,20,-19,-16,6,-19,-25,10,69,30,11,-29,3,-7,-38,17,25,-23,17,53]');
INSERT INTO open_circles.contribution VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', '\xed064aa0100d1f457f251bb74e645b359ec7369542c4081f7da1891f8fa3fde0', '\x412823922d1d5d42c16b2f4fa4f985d6c6e0b81461a99b60e03fc641655a4ae0', '\xee39b29fac67f60e87dbaa42f258ccf1', '\x0000000000000001', 2974, false, '\x9a49414c24f5d6ee', '\x3e06fd163a0ba2a8b964b9a0db0fb013284fceab38045a69a738ad21b36de1a41d5a7bcaf8a0c723137342366b59c47714a6c434e3a7a2fc0aee02f40a166401', 'A mill by the river that is old', '[-19,69,-56,41,-25,-2,15,-27,-47,-42,23,-60,-23,-14,-72,-3,-23,21,-4,-39,-8,21,-6,8,29,54,-56,14,37,-10,5,92,8,-8,56,54,20,20,14,8,21,3,21,-40,-33,34,35,0,46,23,-2,-31,-40,8,-21,9,-5,-20,-16,40,3,23,-98,11,-24,-45,-5,21,-6,-74,26,-12,-27,-35,-38,-51,47,-24,-39,-33,-22,-26,57,-15,-35,48,35,2,90,-37,-10,10,-73,12,71,16,-15,24,-29,42,-1,12,-3,4,60,10,-47,58,28,9,30,-15,-34,42,2,-26,-18,-70,-41,16,30,4,-76,8,-30,66,79,0,-46,-68,9,8,38,-7,42,7,16,-29,2,-15,-87,20,16,-77,-13,-61,51,-52,-43,4,-48,-54,18,-42,32,10,32,18,22,-6,16,-26,-36,38,-5,-14,-8,6,-15,34,20,21,-14,-10,52,21,27,-16,15,5,-29,55,-39,-17,-20,44,-8,-7,27,45,22,102,127,46,27,16,24,21,-73,-40,27,38,23,21,51,13,4,20,45,0,-37,95,48,-17,-7,-49,37,-18,-17,8,-1,-26,-3,0,5,28,16,81,-2,-28,48,41,-10,41,-52,1,5,35,67,16,43,18,-31,6,-27,64,0,-43,-15,-9,-41,-73,-37,-59,-2,-65,59,-36,-72,-11,70,-41,29,31,19,15,45,32,-38,7,4,0,22,17,1,27,-13,-21,-27,-46,22,-7,-44,-13,12,26,-20,-5,45,59,-24,-19,-73,22,49,25,-2,-62,-9,38,12,66,-8,-18,66,12,-5,20,-7,-39,27,-18,21,6,7,-79,-97,17,12,0,-20,6,-58,-29,37,-15,44,41,5,9,-1,8,-50,2,-4,-67,-47,-86,-32,-35,53,-1,40,2,-68,-10,-20,17,32,-12,33,61,17,16,-5,-39,-60,30,-51,-25,-27,-9,-27,-1,25,37,-38,-40,-33,-36,14,39,102,29,14,-24,-20,-74,-42,-18,12,-50,-8,33]');


--
-- Data for Name: guest; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: guest_link; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: guest_proposal; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: guest_round; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: guest_vote; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: highlight; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: job; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: migration; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.migration VALUES (1);
INSERT INTO open_circles.migration VALUES (2);
INSERT INTO open_circles.migration VALUES (3);
INSERT INTO open_circles.migration VALUES (4);
INSERT INTO open_circles.migration VALUES (5);
INSERT INTO open_circles.migration VALUES (6);
INSERT INTO open_circles.migration VALUES (7);
INSERT INTO open_circles.migration VALUES (8);
INSERT INTO open_circles.migration VALUES (9);


--
-- Data for Name: node_edge; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: node_member; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: open_circle; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.open_circle VALUES ('\x4d87a68be123e53a7157c1e37c16a7573488543b6713f1596c05691ed88d93d9', '\x9601c410104f5925f00e3e4ab018da94d9d72e68c420e595a480517a3c50132ffd55d8a5f0fb288525af050eaf6388e61cd0e441ed4490980bac546865206f6c64206d696c6c00a3416461c42032772efbe7a0528b814788261ec05de7cf74e8429ce5712e65c8e088176df62294c410c9d4666af7d780fd6dc8796c39ad676e9192c41006696f1812b87561a074cc0db41ceffcc4501ccb131725e21c0d0c4b56952a6657f3ce503bdec2ea34cb835a00aabefc4b4537c66357503f66680c4d0a470f4b8b6c3a04925332d765daae9570ce4bf147f30b0a4ebf3232ea47225374b8a3f0255c90c0af3132372e302e302e313a3339313437c420658209697820158f83fc5a426358921689e02b15a290081c3dc11a3f33121cc6c440af97a75e424f65624e50481f95b1a301852729d298abb9394fd3efa21e0ec2f158015bdeed7705dc03b769fbca6b6e6abd2036b87e91664c7ceb58296c94e000', 'The old mill', 0, 2, 2, '\x5d44de591de915800668140ce7c050179f9080cc44584fe6d5928d7b4999fa6f', '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '2027-01-02 18:30:51.886+00', '\x799c7b064d4ff813', NULL, 0, '{}');


--
-- Data for Name: takedown; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: acknowledgement; Type: TABLE DATA; Schema: relay; Owner: -
--



--
-- Data for Name: box; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box VALUES ('\xacedaedec2a3190b83c65f0280c680cf', '\x12eb0f09cd967d2dd7fa6cc97ad696443d8494759ffb06f0ff3d99a50c6cab48', 20670, '\x2624cdd4de43fd656df7cb4580a51f46', 4, 16848, true);
INSERT INTO relay.box VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', 20820, '\x6ab28eeccabd2eb570bed9485da91553', 9, 6676, true);
INSERT INTO relay.box VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x57d62467b8b8d0b62ab9e16da43fa27bb2b4547597c158bdb756436b5c536532', 20820, '\x00000000000000000000000000000000', 0, 0, false);


--
-- Data for Name: box_item; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box_item VALUES ('\xacedaedec2a3190b83c65f0280c680cf', '\x12eb0f09cd967d2dd7fa6cc97ad696443d8494759ffb06f0ff3d99a50c6cab48', '\x489607d8e09a9dc8b48dcfbbbce6c7d5', 1, '\xff3ef9b7e9e0a33c0b1cbfd96e6c762ef1b241a1fbc72b96fd7713a3d038a624ee98ad89e9e12c947f20850322d6a901d5e56936e28b5b37476318397a0dd4dc7cf6aedd2be72f3036d69ffa6ccd36f24c2ea54700e45a268836580a802afb48bca336dd988e717e0fdd1b71ed1fe2542497aac7a8d04ca9b96c0b33e0ddd47ca5a1f11d8d866c00a82a8daf51316d6622be45e0cf13be756ffe23918a40ace2dab776d45196c0a3eddc0ede83d124b129d61b9a3dae06fdef53f97d8c13fe2185bcf6d037eb3f066740ab927231bb2cdf581236e500e4f5cd9bce1dd434058dc11acc97e0d7be8430543830e2c70a64889c1ef0911120b24324a5039a2a986c7f39bd8ea4731c4743fa84cbf6e2da2808614ee7f489562ed40f64943e7387285e5757a18c16cb21e5adb547311398db52155ca7bbfd4fd0f460704a0b9d4650cbfba857d634fe53a2ba333b958af7def59152a70b136dc7861722f29952d87f26655312cf3af44d3229d36fb6db9d1b24baa045fdf28799c1c271e3e0a4419f7e8a53728372bd2a50f255c96f90ea24bf4fea2298df5f53592dcd7b654f04c2f3c27ecd991cd424e61a0576283a97115981c10d793dc33b3905e6574169b1d4518e4381d34ed791f0b97bea0a5ad03e5a12cb8760a132a14b0679deda0a8e41ac8e1a15af4cebe33318290d8f2ea956ec528c51f3b1d80dd2bcabdc5ae63c680d7e4982408fc846b25a89ae661fe06b96f4d49ab27d9a9079cb544109f9b7cb716b5ce78414ac733b4ce199622999d9249e35353f3e7f79aeb5c0a02d86b598939f24b0846053327e623709c7572ecd2d931b97b6e1959b0071ee824d0889233f82a2ac1f5b632ee75d02b0513b5c81de66ef09ce718f40d6354d050a92f5d7431b17f69241129774a172be1361e4af9842fd5d85e8a8eb633a33e41694197133799f536be68e05c3033fdcf5525eccafdfb77899fd17ef25166ae7d2e846bc52304ba7d65b6779bd99b2fa1f14f7b41910c760669c93798d3ef65d534a32aad9a5290e7ed18944ff38272798c3bfb6752d802d4260f4c27669dd4f2b657aa305df38869eef3eacee2d083997f0ed8e30663fcd21ca3f4c8ce03219f6b8caeb2abc7846d51cf7d083a62f357520876d4096ab2b7b14d4cdc08131f5f3f615a8a5845721064c4895ca62e1ba4a20a18b74659199d196c27456a1b47199620c50b41472bc0de5b94e62249665b62d4def5003c4ce19c61c22f88e29f36be38276b1f75bfb8aefcb1891acdb4efe6134c18fd4391f8b209aefd8d301244d7d50cd3f3a4c32ada10dd368d199ecb3b92cd727e9a0656bc7e3dc5561c4800b5d669a124a35a28bcd42412878e16f2b4543eb358f3767263be7a429c19000a7562b77a6848f35a97b89ceb24954545873cb7937e285626c0b3b6834601178a537c84d68dc368fabbbb3918c9b1554ebf03ebfb5b11ef9be75f1da87a5c00cfcd30db60e4c70954010ddf47f9d6fd6c9acb9c12a1140eaa53ac286b329743f47b97f88d9887dc0ada38f1e2bdee43cba10dccab47ee18bef3c371e57a4cc0d3a3f369837891524ace625584713c80d0b6524c2eb569210e9c445f8bd6a2b89f2d28e3b71c0116186ddb19529ae595e7befd11167f4072ca718faad113e10b31439ce5424c704f0f7ca442de90c196c01db62f6c2ff29afbfac3cb771b573d1e80156a0672e606e8459a89b583b1ec2732ea27b84de54e2552c1ed56359eb2ef8617cd5458e49603bc9f5eef8985c5aaf51bc6b0134c8d6b9d63aa9095b5681a9a454a5de96c919d28865f76cbe4de5645f405119646ff7e00383e113d261ffbb661f3c75cc817027cdfa36e847a75fcf3e632327b9f0ca912e1103161b186bb5dd9da452f08393fad5a108a0ba28fd965744ed601bd1f6e7f1a1362d12e3c56a33cb507fbe1e136e730c76d572dff0f503b750db92e8e75e9ae2c952dab8473264600e3188e816fa2ec90e102d43617cc49579d908a3bb17bfa5fc74a375db226219457a4e57d1b0aa18727d70121b0edc5cd0c99415de9513cd81f1516a0fd1763dc4c5245d532d7a549bfdd12ee798234bbf7382ccdc5590376c865399aafe8bba1a17bd2876310ebe9276cf20a8d79519c7e42fbcbcd2edcfc18bd8671fd1b6c6a7180ac98aa4d9e4b8325dc8bebed0afd1f23aeb093ed733f9de90aaa12abc307c9c925ff45f6619fac062cd123ee2ff15949ab325cbfd946978a956a45e5333e0db20fb8a26fc2a1d483e63c572c7a26a4c6a80f83b6bb46a439759cd0ee7a6d2566c29aadbcd3f095f79a021ae2a709339e212aefccceb5194cb248ddb936b2a55026538ee9c3b27075be36dbc3c83d2110279dabb9e4d1e2faa760ed2d7ff01e25c1327bcbe4c338a70a23c50b9995c20c72e70632932c9600bb233a328fb87b672371cbf075931a98dceff3a45caa4f18078c02531add8c303eaf99caa6062f115e890f47686b6300830af3df6bb22d6931fe57ecdc324a2d3191d3ea01ffb52dcce0731ec514012bb87b105e2e4af79aa3f46c94da8c82b30501fad4f4b3d52536f631e806208c313cc1cc4538dcebb80fe5222eac959a3149505c41248fd3aa68c22359fec1ff023128299380dc0579829354ebd3210b03cb4a45f0e72e473750845326779e5df9f36c87063fcf681e0941202f7f0bd586914f09c31e9b52c876ed7f1daa2f1543b96e8308138f4339505f0909382d752f8ef5ba0fbd77b7823ec36ea56a2d186ef41201db3c8e682caf36472478c6e279eb96eeaa28235a14173afd9d0d0ad33214d874cb3dfe588f1f29fd525bda0f0c33979c393297b5b3308da0b8c757b0493255c236231ab074d0068a09bc79c5ab8fa378b18bfc752eeb94df8c53698e64494c52cff9b9bd3a063fbb30a7c9ed90749edeffc7ceb2c4b4dc481bcf850124a564112ae6a31dd1ba695fb4cd55dc5c7ae9f8a4237728852e9d0c41598b8984003747b8c9473ce98785b7f21325a6794e2302ccdb22474d560b5d0915402f9277f7ba48549c6e5f466ecf5829048d0ec841caae4ededd147cac82b222939c06307e1e8260bcd7a252b2bf88ff27792004fa7503a774c70876c3b001e2753e163dfc2f5744b3c334af55bd7c18ca5a6de60a99c12d0c27c27f818d34b45757acb912516c351ef876c702e59362144b44880c53748473f53049aff05d8415d8f1d86ccf80ee44b0cce1d225230476d37e400b0e4b7df2c4db1dbdc280fe53b94b8aa3b1e488bc25f16841a0d84b994613a836446420b751196001e0082aae07eec63cd0f1aa5841ad4d10531886308cf12eb529879cfabc6abaaea0cb723d2af59d310a66e2838f8dbf47ed47fcb95904896db4ca74cabb7902dc08027b893cb6c1fb66c2efa351c85005820c8b5792ffe6dce5b2dd90cacdbed49db7de3db25f9b815e82a75322ae99befc7e76a028fd8979a3865ad3d5e785c13d82ee757256f8af03fdcae8336a52e43547b94681298cf03209f385879db9a604dad584c1e88270ff950a67641d3c537b6b480c81b871e4b796fb5192616d4fe8128ad4421728166569e50fce0cfa0a16c18189ef98690ccfbf4b392e5164bb4baf3d76858fa92050bea04348110b8d753297fb176f1b3dcec49fb2bf9818c12dc75dd66f137a980e28eef134b060ab2137d97addc9bb85b40b18f278747eb76cbe59dec8669d201f77056833b122e9f2e0d89b369af20aad8c77df799508a4efb426eb061be5afe20f6722d61ccd8ea485d4f39837ca04d7a436f436463ec80121a02adce99a3f63cdcdd2abea4ec2fbc10db409b6b36731a9b015ee8e0873f9f47d7b8f89f1e4a74208b915c514ccb15427d5f59d4f33c77a94a4c871638c5b783b9af92130e903292b57a562b7eb603c264521785d26a6dba9cc1f5843db1d3462d3c2c4411c93f24255bda1bf5bbb72352319f087ba38c258c57de06b7b29750e8f34383ee94dffe3cfe5bdd3f722281f56b33b2bd9fed7da9a43eea4f916aadf9d176fa1a4666efa081ed632c7dee7af7eab37175c3224de454fca38e0d822715ade7c3b3c23a15e05c4e2ea61989ea5b7a32dd40ae393bda6c70b16c702d1a47a94823fd4b8e46ecb8ebef1f6b83cf3620ad5e9d15daf34eaa895dae45de8babd71d8a58e641f8c4b5b9d5b6571f2c10c2db077acf6b46deecd51d4f1bbe7749f66f31bd29192e5c94a77beb9f1446bc2d9c01337b7b8888590c96e3a0448e553e6033604c9835383be728344d3d6a4f64dbb8a64abd97647ab635ebd1414da6bf0212455d2c7c09626f5a5a482e41af212e4a3bb8513fe3e01747074e9e3f87a6cbba8bc12e72c825c833726ff55b6409846bd0d700b472468795a28c38efc3b64fd5cdd4300139a9929db57327397726eb60ac095a6a2444bbee66058263c4cb1c1fc5216fa9c8a27cfb5cec42a2aafb8e6bdd5b557ee0b36232980f498baba8e5441630a328bcee6b74bb951ea9ef11eb8d4129357ed8e790520aae2bbe0ca752d6f03f1b7cd5bacabd59c0fc2cc90651aca5037db1b87de537fa3d9eb4e4931f9232827083626e2ae0a5ab4c04603e9c73512256fdfc5ce2c7f46242291020715b8a506e1e126f1b2d754b6eac001b71437585370fc0bb91a388a1ded352c2e240aec2fc1097eeab613f1e08f36505918b2cc45fc9268d0197aa7581e50c6044f1eace69204bd9a30db272601ca0d2ce2b51ca91e5001f4f984185598915b4f3b3f3478ead3904d8904daf8c6e7f4fb0c7951fce3393eca8a0d1f36cece91016a0c0cb992eab9b438bf0ccfda5d5e1fbb218e83512894f0fda9cc7aaa45fdda5a60539e6de9dd418cb43b2e95d0ff632f673ba7a9bd247c71584259cb7679ad38cd97474ef072ca7139716fd96790b6881db4244ae278f1bd032fc3fb3c2f0968df180efa109d50417e1c2b960f3477a11b75040e76b537b0d0287b8c6b628a1ff6d4d94cade3586791378be4ffad09d41a13c49fa54aa87790e32e858ac67e107121e6e0c27aeaad27566f8d6dca2d77f791c45099ec64f9d75eb09f1bd3388ff3812a339b3407a092fea4bbb6b477d1896dcfbefdb0d40baa0d22ac2825643250b7a624ddadd81d08b50289ca0ff705a1b691f0ce3325b93c6a119dfa0a84baa66b0e474f19ba2b1887caf1c8e5cb4b8a96c95102e49202e211a12176293f12cc4c3944cb846b54087c429ea182a0a58e0ee282d02c99be634ef38d0cca3b3d997610cbf8c87d3c05f81fe34d9541e0eee7f75b358e70415e5b583f7a284a86069688ab76f7503881c7d779f8170a14c3dda62a9ec282057152c5da941ec5fec441ba4a542785f8e5f1920c4253cdad1eb3b80756231f3834b34673a731fa76634f7ec7084927a15d666cc46ca7c27aa5da317c13bc2866cc4bcd6aad75f0c14538065a87387313ced3fd7ccf791a80b73a98fecbac1ef4e7ff0fe90551a7ae9c9fea790203d9b421ab40137c69ac1bd67023c33ac56e809aea0bbdebc87e67b7a691af7aa8456202b1b599dc64ef08d92d1deb5ddcad439b4394d5ffb19659fd4ffade7c4c1c7cf41f01b8c7aeb0c419f27a4478244506269f4e4463f308bb5a1c8d546cda738fc6f8c2d0de3b9838e3cf089b7830ee67b94607006e7038c1aef2781f8e27bc32fa44d36ee9c79401e38222d7889974044857b1aef10ccfc008ad79f9324e43802eafa9d73f20901de1325dfe9998a86ced2ac0160702da4516bc8247df7b7e6833df96c6377b846482c10e8c9cbb0c8ce3c65469fbeb2eaf8c3605b36fbe5', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\xdaa164ec9b74fecc3f2e390e7bddbb48', 1, '\x516b87fc3022f1cb79305950bffb9be0bc4308f020dcc02215375a52bf94d9845d37ef67d2229b3d993d2ad363dda299dfc43f7c1283ba1e8936b6fd9d8c060bd3d70013780c71ab1c8a4bb0182ac1f8bdb0c0c8a068dee1e8477cdd11635cb3c1c71821928a9c9576d3fb77fbb94327c5fd0b69df189eb995ca87e29cf4bf0d20b6e24a16a41c63dea646570660d2753326aede1b6b312551db9e6fbea975d91f78624ccd0c568109fea0466fbe049470933ddd5b4ec92327e5dd0640c030e1f7dbe695723cdbe055fc567d7fbe39d19527fa3ccd7a5ed9234a226609b8bbf8bf5fc29426ba0b1bbb70aeb50dfa97aec08bf2be0f87655528769ce30982b631839973003b3beab6f82e89c7da64ab8afcf936dbf1eb8af8336d49ff1c2e2c67fac0813d629b38b2502f83b87a9d98da91885938469af4ed81fc0257f5cd066460e06f96d9ee848b441c6659cfff02d437ff052cb86603124c05f5426639c202a3e8b436c183a709157bdfe7793c42837d597b8bf902d393d3f42be5f9a88a35abf008aed591ad2a7a8932d45f980e61a55932f7f41a8dab709f260dd1daf4c6ce41b57c19a884df3220a9fd2ab20c6e5f89225eba317db7258abddae6a76b5f10ca39593cc487b4b2bd48f232dc0598181c2e2bd10f490662d5ba07c9eddf77206885067e2219648a9686e4b20adf3bc175f740410ff3fbe6c819923a6560fa55e781054a579daafecc7f1c1b0dec10', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x18539c31064e9b981593a53b33a52b55', 2, '\x9cf2dba8148db6185416535d390e4edefd417ed268831167b27113fa16b0254c4fb543181d4392c63a7fd3190a90cc7b240b856eb3ac3930558ce2a46bb836817037dc332fd1835983277f693048693e8c8b9dfe05b10a1ad10dd0b98803681d96be5b1123afbd24c4febe820da50f04f78d7ff6a99bef67d2bdb50a280ca057005f4bd2d4ed557f45b54a4594850c201953facdf6a1a71d4e296ca64276fc7e4a6f48cb970621f342a07c2a8c13aeb011745f13e10455034a5299f5423c4487bc1f73d3a1a4f6ae5bb389a5b80f654b41edf9b6d4d0ccfe6403d64ce294b4fa046e6d75b11ea566f27d7ec89889a77e909c539b07a96623857f85f9e908eda3a5fd88a1fe0142edd53ef7038d4052edeb24d0fcc85670ff4bf9036203ab654beb4e5c1a9cedae5ffb9d4eef6c83a811896b94691075f4d577ef1c65be160c1fe04454f2f36c478d87f20c8f93f325cd7b48589a41ee04b1908b3457184252df399f598813e0eb89f2636cd389cb05540e922cfa0ead46d404ce2529721ddac1c893ad2f2b65b561add3ffd53dad7288f7e2ac24547921ca4ed66790f1aa1dc1077c1792f04abfee7f3ff3afa007c727f6cd9cb6ced5f74236891f1d502acfe775cc1e5e097678947257ce88d5c2deca823acac4bd6cd5409022ab61dc3c6a93909c1d5b20d3dda79ea52e9bb1982c8b1fea4464ff77a64f660efb5ddc6abcf91ab813e5854dd2909917c51227ea0e1c', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x1ee4ca25459d8e4f99937ec05527bc97', 3, '\x385c29a15c52f07f34d2a3196d62c08091c70d2628445848a6eb52f67ae1bd15e30fc67bb14262711850c7ad4e3420e3b23eb9ba411b0a31efd43b2880595595fc217a24666d2cca0b3f9e03198c9082a477d83476f36b2be356c4529f59b68f699cbf37d22a5659e99e01bef737a6ae50add11f0d31631db40f23a0773c571e0cb938b60be087c59030821e309494df94ed61079f108008f35989a58b8b5c04b329b2e83185d69169dc5368356c1992da7bac1de58b4f05afa53f6b9bb5d9207a2734fb23329b53894f0f06a6ca19bd4571909b3c5e739213fab792f984d07162a8e9178a0a3f078447acd13e0519a18992c3bf158d6a1bdd7bb562aa3ccb043bf70c2c047c4e6764ee178d1c277d2eacd61aa0c4a4b4c04397346532195dc9bd2f886f00c8b6cbea50efc79a73264f2eab610e36bf8cbe4c9e2cd89360f22bbcdfc57bb6b78a3e6e271000b3ff5a5d3d357e225a75fd1ba04f9b2083afcdd0b4ad592ad2b95df5189afd3750b4ae3bfc5541ebc0a1ace45b85fe7188413427d941359f9782d9436ba3da12e0fdc5a77b8a156f8c77bcf6623ee2402bbae3a093cf9bcead313523b96d18412652787f185ff07b0e500095eb04fd4bbe68785c2006d44e7f8b1389c87523377ba497f07a1d81a1ef38e0b03b1c852880cbeb95c998a84d9c71956d9036dc91fb846585c0eb2837ebb07f79df23101caf278c365711437763d5bb1c91cce3cc3e05e08a', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\xacedaedec2a3190b83c65f0280c680cf', '\x12eb0f09cd967d2dd7fa6cc97ad696443d8494759ffb06f0ff3d99a50c6cab48', '\x7de550b7744c246c16037784e54a012d', 2, '\x9afb722e8c0dc8534d023149febedebf6d3303e91b3a85616162d83f272c2b469f46e0fc68f7fb88cd1857af3987e4d94d3b59f7b3db80e410d53d4c51adb9429af47eef82db86b531ad4cbbb458546cfc0b3457ec289dec53282ecaf141c6b5c76b9af179046cddee4820356db79264397f3a0afe8aabaab8a7f2a62ca1be857bb2b7fde1c2bc50130d1579e5c27a3f0ef6c89b5f35892dadaaf629b56bc1f021a90efdad6958108fa8bf7c564c3011ca85944a6252c4a4ca211995aec550af48dac81acedbd96f534e6b61f37699c7f8a28fd3f253eabc59eb530480188ad1c8ca4e1cca36371367b2a5a5ec5f8e0698bad8c50053e7d49223e756a04a46a1a704d6c431a9bb0a7da7bcce188a79e3dabc8e3c21a0c3e9194e9e26b606bc000071493ea5b954dda638cf57e93fb306a9c62104e8db77c89c2c6de6ee86c83a6d2c9daeae6f9bf6adee96e9d5b0eecf27d1e325f40c47171c8876305e325bcbfcd346260d9d27869baf76fecce902047dffd01cf8269d32b5bba79f2984ae091c54db2b3ae2a44634c0b5dc6fe51b48e994a8f561f610d7fafeac04c17cb14f2f831aaa75c4cce9fdee973726a39757427869e17a1217dde608eda68fffdfaaccc73e9c505ae716ce80068b1ab7c8bcd0d77716de4c09097c5ae4bfbca84f549fb7da87163fd6db154eb65819f7dee4e17b3b9db7ff96527dee276645c7629116f4d6951e900feca66f3e2d18d97fd33b642e405162b9913361913f117c259f10f72528bd789cad84fb10c76f137a182bdd74403948ac8a8d1b9662f401870285883086fc794518286ba56f209fe4759f4877344bc853051ff86c60f7bfb9ae70b1c129c466339853f01f08e53da8c321cf69a04d53a5a221328a320dd79b5e46b2c90affd75680ea5f43cd1ca2a379100fd97d7405a2880b3b5ace298841dcebea60dde5644f0ede08f33337a982ab0e3e7639f1b0f2e3840c3eea5adbb0dfb1d65cdfe728f245a3b7546afaa43c8528e65777285c9df8647216c8e3cca87695711ad22304cf8010cc8b3f5daac70dcf455654af9319be0de8fd7dbf16ee596869a8c167c8cf5fd4fa42e5757b228528a4f414dd3c339439de62b178227be3a1ae8533a599a029172384a75ba3e7e57df4da6c206bae27159dbc880e84caf91254f81b0965bf62fcf7bc09ef66a8e61e2feb26979f4ac1b6817bf34de1565ce7389a9ddc3e198fec0e96d4c38fea528ef2f1e9f919cf7d35b8417b916ca23a93c46433d424f8c88970f28d9722958c18717c55ddd1d26ce41d92ff8a1946265024f0327c51cbe5af0122210b85077e4742615bfc21f3e6f7197d9f43e4542f24072ccb43ebfd84be2414147a32e6bbe5b47e66231bf7c0ff5c9e2a632b5d55ec6955993263d66d1afd897adb1ce87cacc0c858f98e779c97c0734af242a62391c8e8d258ebf2803415123a6d3008e6a33888dd60cf92d757831583b9da89b417e1cedc833c1c1c91383e0eeb5d7a0f6e2dfeae7f4d55e9288fb5f5d7f69311b9a1f6c3eb992a3605f7bb745615ccb457ebb3901d8df967a6e9832aa475a432c85e19a581de65d5913f99bb12aecfa9d905d18fe3168fcf228cced0d3c24f8909b31a8e8d188a4bafdadace3830cb09c4b7dac6f2dafb6482bc626566e10a17e653704992e1ea76b9cbdcdd44d36e0b2a6f5c2963593de9eb77633d43b1a2462cd0d606f53be41c9fbfecec918ab7a25d1cc5c66b0387b6496a7e1a95570d02660a762755283f5b3d766966ab742e574830031505985f27ec163569749bb57c8d31391342f41f70d0b585016461b1fca5ea98851c83c362dfe4b50855b746a24f38af3093fa21a203c059c8e58f53ba10c103f2dc25a6815c2c403304ca10618d1f57f5e03e7015455c76918a1a2c7f771ef29a79a9495ba7918a8bb866e86ca009ba45c9ba870c24bbbd8d32eaa3547f98fc39c559139faddc5f908eff653e2eba059d2b5a512edefb7fa67d4893192ad080bd0fa795a1b546dd1e242acadb42687d3d9283b406b48711465727ffc144b29eaea853b2629d188c653ec142a15b6a9f47c6d3b9068d815a4e91c3f71e7d83ab077a32be345c0fa07747e8f408901505092c2a83a88c2632ead0aef4fa6bb56d1797478c333c662730f28ab492b8bcf27351e6618d496320b1ef5d850f3c936d5a7818fcb28733f3f09a2d5d8879a70372c95da075f24e31bb7faab11a4082af8b4adf28a55ce080d26866936916f2bbd98c8d4ceb88d29617c58258ef326f1c9e5e02f4897833575e6b3fb27b167334ed3ed7f845fea81bc97bf51ffb124ba61a839ba7802d7654e2f10821a112692be99b54906000347d45c0b64accb598562111fc5d359ff7b2c12a40d7554650c8df0f7a66657cfbd97ade725dd7777d6dc45e26c4a8a1808f13be9c702868c139fa3a989802f27fd5256b0981b7c3c9d3420f404030e5cdcc01834fd8ba6f866e57c170fd272a849ac809095935e389cdbc9e12cd8755323701fc3cdd79b22a1beb38bd168eaef2dba0571b58cb39167fbe0dd0dd56515b1d451e575a609ff9cf07db5d5d07ee0410f3080ca04a8c67a5f75b1a404a19afa16d9667a1e4c27540a553ca3cb9eb41212ef586b505b2c216b3b05bb7f3e3fec20846214bca3a78022d5ba83310baa0e28a420e6694d96088c9492c69ad0c80000ce657d0bfa38e7a450fe335d52a19c89c649c9b65466dc1755490e864729e0f08a58b48558b46e4b60cf10e759df9e008bd68fd36410c181867996885822f07bbcf3553db3ea7e2d78757becf41eb57e6acaf8dfbd8935a9f3691fd9c5819761f768c33b65930c2b200668917abcd65e3f8d5d1699bc754bb553b1c27e6163adc049c39363323b49bb6dd59ca6c59a2399475f76687065e9c1f9668446fbdc6612ae6bdbaeeaa2b8c60fa40ede562da4bf4569658dc9cf85ab90197f5fc6105c8433f9c17987e7bb07991e889b35867d27c8a9da16849e631abcd3db6213cf1fac2b7787c4b41bf69e69e73a2e7907009cd96d5dc02b2a7a1161bce0b8fac1d2476d532bf1ae9c694bcd18ecabae1b3099414511c218cd8b4c23a54677a9005ab020e3cb58c6b8be86a3f83159a9ae306a73a8d8e32850bf7404379608961656b499259f7ba1159b85776b3405255e4a65dbbe377522d20e8f0d32920aadb1ff91712b4967fdf9c5311068a10e9c9b50a5f92ddf28bdeb4956e0b7e953c406626fc260a4e78ca9d901e4370efe5f982ef017df1554e0af041225af26fbb5d7cf82430fd1c9deec05a42dfeb8e52767879378a264ae164e0fc97d2ea318df09b0c388271edaabd7b8cd08db1ba5d71de2898726571e1e0949bdbdda610b993912ae7b93e972c5d9ca1f94bedf84ef48f6fb48cb5a4b02cd4f3c441c714fbca63528d3ef1b3e0b9bb84b44e01cdf7ebbbbcc8ca597e2316ab708503c48c5bca339f4b6e49708e1a9ce975a735590f8a46da92ee2b4ba90161af46483a3fe6ca1ed0e2292dbdee6a261b16494c6ad2f8b8b9e7e8ae7b78a4f168621ea8bdd3b36b05999da6ed941dea9596d6a0c5fb6f9e622b46710d45c9e7b3e574662c60310ee7e08a263467a5c09628af2b46092e00816f7c130ddce06a6d724b4365195e0f8cfb4543198270662668710a5b813aa1c55ff25dadcdefe0f8e8be9a2c7e2102499a7857ddd2033a4af508163fefa8648b844277f3e83e6015a651baf5c61eec3c9842bc7193a62c48207e1d05c014ef1aa33f97c14799b7f99ac15cb478d516615be7f9619736dc8d93c7447aafdd4900e5697cdd8af79d4653f45394321d7d199cfc0725d5f069ba560e90153696ab1c7f2d67f08e0b020aebdbfe811b446b8de1711fbc83fdb6da9e7e53f78bd9609857b466650d3c34b95e86fc19141a13720f9ed98d584175753098e6e8421098d28345eeb18eaab18daee33f33e4c0479376e7e8785d8178b51e7653509f943de06bb04dd7f422b193ca7c4e5e7ec30fa3d59e9e7ee25d108d3ff208e72e78046314b933a7052fc0d85c49d08a3f05af673be5699c04ec09944fb65c317802729ef300fdecefdf8c52166e54ef3bb6a6c25de47d0c666677419bc726e8673acbb61835ac74708d632d8dff54fc0a641fb6d8e58def49ffea064ce7ac04d64746502e07b65f232e79a9620651b7c82a22ef5561b7f6707acbe64514e3d34f93bade58b1b285e2428743e11d4723baea9cacf2acfb6fcfc588ae04802de54f998053c613c036b3261eb10c126aa3e24a6d117151fc0937076331bc0c589ef5d0dce7fccf6f660124b66cbb8beebf19594c72baa67220f2145574d25fd0d3d6cd9a287cfa49483581784544af27141528c3e8aae0578a0ff135e9af307fc32a8efe4246918b2ff36ea16dad557bbab141e67616b0ec91e2542ed92e7203d78d47631d8a7e248d0c88d1f9d7efd145e089bf5bd6a83a6a975e90663659dc7776c7669c62310a825975fc6180df7d465da9ff6366d751923c5594b8e027101199d4f7fcf82c02fa6b0d9de2066edb9c8ae7e91a14b650ae8d56f0fd2a93c96236c2dfcf9b0375ccb436e6a8f2057fb3a5ff0bc852c273759dad7fa3ea5056371afdb52d453c1a7dfeb0c8796b9b9715251806f045a5b53dc034f3894d32393f0f7565c71bdb996a153a14bdeb1e52648049a1605b5857cf0d48d0e5088c413c985068951e148ae7fa53c442c0d493efe6dc234f225914d91f086208043ec1592e8eafab5d6719a4051fc4a3f0c6ad9cef969a51bffc2a62e39a9165eb93a35797e172583b449b681aef724ac4048bd1d25299f029c5c9e3a2285c3f0f90a3403aaaeace5130ec95f1055395d6362f168393cd82e19412012a1379908a0330fce3a5ad7877080b8b4f024f5f6ce21866babecb1af0630c0024165a18c3e5918e3addf5f6bc50b6c9ad3c834f8a452aab1aa067470ddf8e3c64f415ec56cd7dae4ccca792cb256cfae0f08598b73d0a889314f037bc5770078906eaead44178a4ffd1b1de33cf37b65ecb889359849af62f35a055d3d6d130c21e6bfddaad55120860d59b398f97117446e5e8f08e36469fa4afc3cb4990f4a225a3082b7b0d6ad81a1221e82419bebd3289094c58f52a64acdbef37d1d9cb4b015d4ca38cb3882ca594d27f30d25874d74bb7fa95add0097b111c3c61b120528ef0572126ec4d65a7630761a3fc5fbfba57de47b4508df49b0aaeef5d2481d199a9ed1250213210606cd5fffc8bbf6a0d3fb4a904833d8af125da38a419f8621e0823bb07ea24293c3f25473eadae129b903fd18e3c67269a2d2b1ad7fe034fa2b70ed32138700025778c774c23b0a87b3fb2e90954a6befb7f74b74d8d85ea4bff68a93019632b075225670b13dff3de8f14e9020c69bfd7a7a0788886c5d8c63953c5083a225bed629a4682229d03a364ac2b4f42506cb6b68777bad30cebbb1444411d84274dae32afd6fcff21660ac22a759bf43d378c6520544af45ef025330d65f03cb9c47e96c71cec25f5203fedef014ebbd9b908abbecfea89cdf97f7152932cff00d387a7b64fbf9b0199c113430a07712b5acb34f992ee9e23f851d5b72e7e5717b691d21aaf7546cc275f15d0c6522de84d59c496ca4df547e6d3a648a516f1cf9fb6a1f2d814797d6594c3b8d5a849ffe3d0dd579bc5034c5932f2bca8ff9a2f7a9f4df95eba2d02435b16864fe31f8f495d6459c6c733dc73a14bbc3938263094c73f4bd52282a5e7ef4eb8964da054458badedb152a8d10cfc1e7adcb924faad63dfce8eb26ec6', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x8c4bf7f2cef3e10db947e0af3227b1de', 4, '\xa76d6f8658fbb7aee33286c50146987ad8603a250ee281f6e164d3953778c9e8b726834b9a9006e98f5e8fb4a2bfdf2dcf519b395193ae05b3f616485a466433356a7f2c70c4eaa0aab93f7848d908865c7b9145cf293a483e0a0cd0c074f7714b3408415cb2e1c3616775c4c797458e9ae5bd05d8a49a5f28396734b07a37b141b6aeb5791826c524540d1e7c724d4b2942a8674ea8b33c886c777e0d09b4044cb6f402a05e183de6b018fe1ffdc3b370aaa8f1057265ddf79a1e89e6e6eee7dbcfc92667c6df159607c534f105b4498e2fe0f35fe6c38f3943821d7f9909aa7dd4a6f2b85a3f1a3676242a10de96e5c94a1cedb384f0eda37758085f2a21fa575722a2ab72ebf155c5dac996efe9328058bfe525ea2a6599b74d95dbbbc4c040817460f171d6a7d2cc06862a69f4b4638f3b7915a81d34610614571aa81f64b66301c4e165ff85f28b40356df5626129135c4f2ef19f217d83fd5c32c0e948d85c61869862cb22751c5efa576dad6094ea2d88a30e15e43e9f4128adf0fa6f56701f40c0590200dd229ca7df3004bc05c73e15247480f96da22059536c2d555401764ed1045780461b4b3aba72d5bd519f7e7c5c18a9921441858ebbdf6de73e1d724dbd8b9ba5fb7497fe45b85f4ecce04d100914c7b50eb307b731bc447deddd6511ce85cdfc1293f2a95893a2506f489de0c333c61c14de0562ad3c23d8b8e164c02cba4f7cffbee020475f107f', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\xb515cb670365be82b18f65c098df2b18', 5, '\xe7444d3542c3baa80add4fd5c41c93ef2819f630999eb80df6d520bf623b0b5354a4292fe0eba22ccd233474ce2c8974d2cc89ecdd72b7f1b422af609dabfecf45e6adb64c99bf16f02c5e6a58d61798d7ca1a760bc171bf8658082795a1a93cb703937ec69d872e04281e9dbf0ad1231835d27f5d3b198b7ea6719c7977e8aae7e570e8955d94680a308ef95fb285e930b15eba5a3a76772054ef3ce92fcb26c1fed5a1bf35fdfae794126f63b67d64b1d34551b43ed675812ef8679a4620be2022d055b21548286e7aaa6d187edc4b8e412e357d501a7361edad7d08e653ffa3ca8b8895c15997458633708b28c6325b38d6e55f8117aee3158a10f766077da65da43592a6ce2efd5212ea2246bc1bf9866b352e83909d4502e31d4c158d91ae9f38aa40a364effe3c42b1333e76aafadeec9790a42d5988cee8be09eb81a91e64488d3a6e528ea7b6109699af096846fc1ae79776af29e7fe1f745fc24abd88bca8daf26ceccd444dba9138c08337ee04e38d8167ac39bc82a686402d427a8fe4e3d37cbe07d8582d2a7ed1158a4206219f348a31f3a8ee81199ae2342c42bc48fa38e5892fdf0c3e268c4c33efbc5a78886507c81a63367101baceea2a82f65ee50149d74720bdc65fad85c2fc2bbad764dd18a2b2289e4cad3111c89999faa40eafecdf8584fa156143c8bf7225041e345e41192451b445fc7b646a12af757c67cacfa67f41f0a9739a02ec748b', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x9cf444094e8bc68bd83842f0ff49a77a', 6, '\x36a255ca9a97024c41174d7337940749c29ef068c05c6d9bb6c41de60d745d348670942f030012e2e464497105e7c352177254eaf4e76dde438a01df90d982c5cd01824475ca9681df31f1fdaff72606a2b55bf2156fde2caae1e10d600d62f29a18b4e538c2606f645ba16d0a39ab141dcf78385d0e7990e2c10841319908c8a5bb624f739529b93d65cc552db8b048c9e2c42c62414e85b7781187d99617a85d528d0ec15e4de8aea910610c48c07c3cac6612947558e7fcc790f261812b9be21e7551d080f910386bae7cb965b3381e26c4cb5dd28821f4870b63e30600febf0fbe3a99abf0a6d6bf9f789da5ff96247b4f4cb2250f9e7993a5ce797a2278c81e284c3068d03bccecfef9a7214f919519f9fa1b69960ba96bb740c6abbee05fa8c017cc460a4fd4f9a1ecf94e6fa78a600cf2b120b148c401a8fb205d1cba0d1d5f8d47e741a760cbce0f976ddad6569a2402e336e1ebca46b8678414eac4db86ed417e10a8b7a5f212d8739e6521e72faf2cd91895e32bdf727b06b63f20016f8d0eb8c5020c70baa599736ff4d40e9bcd72bcb89a5278a3c61d44720ceb5e4bf333d29c7df95c01220ac1602e4dd64243474e8ff46acf26e6fe24190a31efae9c73ebc71954bd5a3dfdc0efd9e8c01ee818b0858648a7c3b1228f486344e66ba38e09a1db64b45e3c924d1794d9fd9e4c71d49ca6f6d4ca306955000fb1c3e2e5abeb7f32c9c1b061acaeeb1290', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x42be0a302f2d5a5164f82fc6b4ba943d', 7, '\x9e9b723fe1e0b2c49b41090059ab377c74c92c56572aa0eff364416a2488c4fab1a7d709cc5271ce82c1dc78f984d5925713432d972ed4aa89835d73f5abc3a8aa734283cc4e6af9e6f4c66bd2e4febe4d23e38af3b3265682076970347f5e30d0c62f5b72c93bf95d29c54039757d2a5cfea1994b63741d2d175b721bd240e68b73787062b213a75ee1ebca7eeb657d398bcf7e7e09e468d63195f90c9f6563de2d144d3c5c66f6513c49f80159afa3dbfe03b0b87f3169b9b5b99985e3aff374762de1ebf40ad525565d148774a87b5fa99fd466da930eccfb16e65f31bfc2a68c840eb68a1dfac1e532d2c94581f7c19030cb9c1b85580a81d8ee6fc077c8fe2f088b679ce67481bab913730964d51b39a4398b290f6ef7928902b72e80e0c88c0440f38adfbe9d16c2bd80b2a5236b08fd7f3c74d4c3e69d496be736f15980263e8cb739b1711f618694426a92e8c8b93a5406a6b8b5c55f082cb66122eda4e9dd165ee955f6c3b9b6b9704feb72b9cb2f4a840b93e30c12a069437620fa7485175ce2789434c24ede000c5de99ecee8eb5a141f69f4366e5678a7993cd7407d0b158985a3af8f42198fa0a1f5580250463fa4b3a9c63497d8c57e41ad515256d47152bc8fba9b73f86e735ab3d36c3a9b26dc283dfa1350acdfe81494dea98a2b09da2786787dca44576ec959f27736949c7823deb1738caa077d386b0c66238815f1a8ce63d21595db803474c4', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\xacedaedec2a3190b83c65f0280c680cf', '\x12eb0f09cd967d2dd7fa6cc97ad696443d8494759ffb06f0ff3d99a50c6cab48', '\x01100022e539e810e45e7c9936e54843', 3, '\x6bfbc2faa0f70ee1464d40b03d46a108f1a1c3a4cc89f75b599bc08802c597c1752db8916b800b83b2f8d80388e61802166155cc3a5f9b1fb64f19d627cef4ce5b3646536151043898bccb1928b1594ad791594625a5dc7b6fc97de17a01347e56b50f37d21b9bed0fca6a3b08006395d9c863815eadd587653ee7e71cf4acf7c0bf0b3df306568c51c4b76a72f0533b331b4cbc48f7c1fa8a62f55a38d0a5b61073047f9850e629c953686b094543a2b5943dedc90550299aa495d52a0d6f68fc060f0ab7490497a0cf1b49d6929d5d6c4619495e5edd25aa2799c67178c7410667fc4b0e8c6cc6d79a14ff3ac04af60b3fd2e284b79a05795922d19035204f9bb04037a88659201cd4810b8047c51e8634a3c554f3303df2de83c16cca6ab26737742f8efddc7dee18c5620b4f13925c90dd071e8ee954d7e240f6634ac44de5305d72ca67ac6c35d4df3ab29234998ed0f533550fb9f150de3e673337d0a3917ccac5ca8ff33441f4fee0e4c6563a152b003fbaf019b772a4c9af8fae9004c65e73342635adecc086d16a273c3fa1379b25fdcda4cea9d1b900b35ba4465da4fea3a614fd21d27f1bb05585a7cf4ac04bb1944913f2aad8ad2a4a5d4bfbf10ff128a6e1dbd1badee123821bec5520f830f02bb7d0d3249052511a10712f2fd026ad3fdc291773070d7623e8ea3d3430d9f6f90bdbb4593e06bac88810ebfc464004abedcff33b7325732fd4db15d519dd2242d5b7536826e44d91fa97b6c26c11609d73227215f32df4ebcedd87cd5a50ea4abfbea606c96c7eee3e0462ed0caee8cd129e3c09afe77f6375c9fa15d19316ac1d65e1485ad4de69fbf0e0420e492a94c3e287da3137ef69db83553e5fc39bc4ae3a2b8f7746d661c68ffe41f952146935f1896d0f6d44b67f1136fadf1dbca7b3b6a79f456b56642342a06d93cb186f5ee5216ae4fd2a024130a7074b094fc34d434d235dd687e06dd0b7f3553d94d8718f51a175804230101f5f0fcad80b1ab006ac83eb10089b04460f4e363e10a077ccf5373d8a5bd625f963b1f04364cb99c1b17283ac19b8f8362b9898ab5c520f33040696c5be2295668512363b4e4088137962fc6d84a5b9af78a7daba8f583b90b1ba7e3eb1ff25bfb2600d6b5808e776f817073cd3ef61c9b926bb833f3eafed2e638cb20304c53e0e9b8f72ce01790f8b6598228b2062d45c703a7cfe9b50cd839263a2eedd191c8608696bf94fd742fcdd3feb50e1775e12053f5bbfb67e344986d72680432c29d6f5afb1f8ab291da051aa92c3550acc3fa974cc2916d4a760e91fc74305e47045809f2541f18b8f1a1a53c473228676de5cc67dc24ebfd69768308f2a89e7bbc51aa9b64db6059835b3c2c09414208c0ebaf2daa03b31678e8f80b7055f04420234ebb781568eed6ed2fa8b497b37d17fe6b58928be0ac2f56999fd85331ec0f8a5ea5fa6e2bf4e49ee1ebeedcc4c4d9bc36771c0aed14349b8f8c6eb5c8d45cb248f859328d4e9c437b16f861b465b151d302d237ab810ab280f724a6546f395f8702a40397c493f3ab3cbb0e466a63315276d14f6ec3e68fa3c16091de27bc9ae79e853046e031c28ba82b48c88d5d416dca87f56a907877d8209ffc89a103c065ea5f9bf659efaecaf630f58f5235afb2649349b54bfc404ca68fa66352e149d1395a5de12f27bed3663feb7b8b551624cccb32911fb343cc38c105190b722de9752a891b48659b29952ce50d97d69fd02eaa94a832860567e76ba0135fe70db805f730e5b8eb7d5b59e466294ee734f60b7340d06f64c9f1edeb3bbcb4e870e251e6a8b85afdefced79200a609198557de747edc32f26dc03eede53d292752ea6be7c0bfc50930ae6e1279e613957db9a2406b3e8716507b5a0c4f2ffb6bca9701dc76e40626b3e884109f04a995b7b10bb528ed2f56739d2fb0a013241259e382a3a68f10aa53ad5f61829637573c0157917de6ef98a35806583585697bbf81c2c889ea6a33b19aef4a1d6b8e00708dbea3033e346f4d79961031d8ccfb8e2d2dd3d94b04c2600821108c69e17c5221e71cd2161f84fd5bce1be372b27e4bc4d0e2abfd56ae9973c7f1db07874534da6900908f002b1ea10dfe06edbc5e68882b5429cd5f5c8d7a40c37eea8de6496660d0759a9c0967170010646ae4fd142cffc965d9898e5fca9d7feb5d20174dc7f7aa4f0fbff8c2d81ad4ae739e13b906d70e3274e426e8535aada1eaed42ad2470fbcc8a83173e92e3354bbc565e31fb35eb9dfb50c5b0cc07dad3f5b4d1c1aa3e07047dd30a91363fce6720fc2c6f42d8fa2a9424557bd7689f4fc1bee026b60f7c7cdca94487b399a7a3ecdbbf59a23adc0bc09ac174fda961122fc5d2c7f088cbb68c59af1b1e8c309d187903af445a9e7304cb0195896f38b5999a45eab3b7a365d93f42592a62784af05108aa49ce880208e09d7973bcb7d3f7c733a4dba69d81468cf789058561bc1fb0df260208125a8d6d78bfce4e9d1c2251c2cb4f33091dbfb69759d2fda6404808adb7467f1be30fc493296f39048f9528ffd98120952f0c31f63d59b7eea31dd1ffe13bf65bf86105d3744c089211cb72187c4f1d100c2c4ab7aeb8e00fa3915839a4ebc51492662100df6663c3364b67b3051e10a1fccc836dab2a4f4d6eb39a91b1a55a4119a1f3d8d3c07f8ec9fcd54634763e53d0ea5b01043bf7a078f123cac50f5805c2adf0a51c281ecd59591fa7abb3c89472172efc1dbbc2591ac71a894e5eabdd413faf0136ba588bae69f821e6d86c9e3edeadb17ccec3dce07d7b45c19cde4e94ead83f2e060bad6f4ba1c7d9dcd07edb1c32768fa0319bd99d4fb0f708efa307bb3cde326df9825a9f363693cb6ce475543ac8ebce60176b7d2a4183776ef82296c0a4356d71d968ba2b65955f461048b9a844b6d2ae0af697aa90eb2d94b08ca0e0aa4a53c93b734bb1b370dd94d18ecee1f2549a43e4e9b3b83199150b5981fa999c5f849d5ab9879ef248a06971179aa2981bc19e55fe8747f8ab4f9d119d7c3bb07b459a97d7ed2b350993b2dac0d78a9b0a290c555c8512f2753d925c57a88ffbf4d1cefc36172088d2f1198558e194946507e14741c13924e025d0ed7832e2c8cf5669c93a4ea615b355a4236d80504d627f387594dc331e07d9c18489a6d85adab3e8372a6306f71f3cf239cda8718ebe38fe7f07844fa1fe4359db863c6298c42f870a01bc63d98e0f7fe82cc03bbee578adc2b9d6d4cfc23b5b3a835fae5647d741b3c4502c614e9168c811add53004ea49cd325c1c721786608a97a031342e34974ceb0e20da086db2823eb6edd9a9841dfd8ab35faf924eb8e0b33fffcb138b0c02f6ef63cf8ae6004a647c912254e335583695050a75a5fc141119a5b49cb9853634f5d7e57d7daa5a4629ac238daa4d3ae6750c50fc4bf44f037f61d39a9b5951421cffc5ea19b59b65a7b0e99ea1d7ab59ceabcae1000dfa043e6f9ead1af0757c051e37bc3986e84a2b7673ce502afb1efdb74b2a192077020f9a1a11325ddfebb09a4a59c72e756182f9cff152924305fb4e08608226af856a8fcc13d02eea6a2113791f8776a4e682195b81f245be17e85744d22032db0cc4ab409b8f0564691e3e7baf9bf3b9069c8f87e7d811cd8b3c38fb9c7de32b1f7712b1330bcaee469e12de6d6c3a7aad9e5aec4fef1d3f4a66c6f8dae9a311aeb1b0af8d9026ec0cc5f22b57d475779646ea0e6d7f78a03e016113d1590064e6ece2ede5173733e1eef0384535af8bdfc9d2f76bbec1b6f8b407fb2ba2c719d6fec93d25c3f21608da392c9380cc05e91c412f86740459737070acc76f17b31a226e43cf7f10cc39e861a43032e8685af396814c1ee6d7b864224349be4d5ec759ff2a2659fd5cd5d5f427dfa0c6b565541a17f19622363f464fa5f70d899dbf369419b2a1201844b7f9da314621c32bf9f54568c9f496f59d6b32662d74d2854684863503a430ed2cbef66d597b34b530b769d56f3e19ccfe90132d627108514d22365841b2a9736b15dda7e553efe82908d2cd1f349234d17aa51cda615d9d2a68e660c8bd48376ed52ed73066d467139bb91f3909cbb59fb93e1388fb59b56a05d8a7f3c723a179760354f43092bd1b981d3fe446e97b84d6e3778fe27214135d7501828d98b71f0d9d8b5e3235248f3d13569da904f69a7043810837848a8c01c5f5e2d82331c98e31176a360961cdd6cd1825f41140c4db8892baec6b71ec77c6efdaeefd1ae523dde536ed715d9f3c79962b101672285eb9b72a649949875dd2f27aec165f48aa060b1cbf0dae598955b69b2161a53c168784723e7e36c54ae5cac8f8eb6c5ea81feff01fb91eb07657bea59f967bdcc293276bf3f719dd70456d9ae15aa5d6eaf7efce147839d9dcb6a58a34e81caa7c41d127d6ad9dc1fdafc77a1b5d24bd3ddbf95db4eeb0f564b719634b4528cf70421b4e29ce50037cc409486b48facdb884a3ecebc8c5c8514e215a298026fa0409ab6a39636ba7f6b701679db8144e2404dc14004151d213a7cfde77901b7e2e12396ecca6e3d33c45fcf9f7d180275dd78b3fcd441d8f9dbcd1a6d829bb07001f3cf3480073eeded7dfa5c0553f4df237d1b78b0682c166bd54d33e4aeb1a8ef03c94517164f7dffb70518e6215d055affca51d3ef2ea0987d6ab8a47af0ecd81316ac78b16663d1f4b3810cac0d5f33a9a5aaea471d3a21e692fafb99581c147c57074f93fb1ee97689ac606c6939a5a24d2bafc6a12129ddf169120b2ad9925ba5da20101c16cd9e7559da601c628d045d1d81342c028f5298617cd453fd57807154524bbcea1a9e950466edac7a05e42d53a0819bf62f7405a598c303e71430ee3a80eb639a5c7f3c292f8a65191103af0367712c572767d0f5f483b5146e77157b9f226bdf507d6471ad520583562d73fb064e75888471328e70c4e992f45863c439e4ec3df954757e90e8bfdf686e59749a6904c90e6964e701f4bb9e7a784bd66ff1877c578422743ad9bb141d8d2f20dbc14fd0760a462c0f169b9cf2702a373789c3ee154a53240152f79fdfe8db820c85c3c06fb4cd8d90dfe0d74402c78293f6c6a199ca12c60d6fe58b562b8b48b67bdd6e84215310bda315d155faea571afeb3aeeccf5757d750d9434b4cfa1b4b8549e25698c43040b840664abe05cf45f5ce3e08d3444e6a66ba9823c8b08a1162ebcb10d182439d1bbded05f92efeec66a47569bb4bbab8994d4be3132f1f6cb54f8e6468729712b00f91a9b1cdeec77ce377136709c443893e5a1cd0eddf129d8895d8b2f1f311ffa8f7112a5eb4e9f5168d0275a5901cbecaf4993b1a658b869cd5f776f7e8d34ad33c4d65900e0d47bbf805b959a356066b2ecaaa039dc4406be73d2d99a8e196232584d3d794f934a59e53cf83633ac554af53dfe133e76ecdc60afc70447ba2f3a77ac7a0376a087720f4d31c13c5f0535f2259b965b8af8ee8c106326dfb5d0b0c0d03dfda06eda9e40bc0c3c4674d89931ad2c11bde5cf200d72efc840ea38c75c28b1012a7d7088705656496c1373bfd2890c5fbf395e98bcfc4a1536b971ae09f81f79e20ba6f88dd6729329c50ce69c1516e7f6ae19bd3c838b4b559ad1797ef448d48f8cbda12628f16d8d5b64edaea50eff2b09541e42cef9998c01aefb4d440c3edf3c71bf61227e0f176cb142f391f398fcb015947005546cb11fc69307519e72a666dad00a94cd76ba4a8d43c219f601474e4161a913b99d99402b25a0800c6', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\xacedaedec2a3190b83c65f0280c680cf', '\x12eb0f09cd967d2dd7fa6cc97ad696443d8494759ffb06f0ff3d99a50c6cab48', '\x12479a99afacacd12b270fe3efec91fd', 4, '\xc322e0ecd1aa4c3c36d1646307d89d1cb518e99e92da32085e459a5a5f57b0017c3ac1e75a4186d7e786d386b332291bcca59b5a39e9fcb1c8dd5d3aae20844c93908fbcaae0e88382a12b2359620db9f2d216a6717f387c5313c6ce36c9a658283bf357ca98c13601555737db10d970a993a1cb058ed9e5aa686fe3297837cfa531632d1dacfbbd73882a4565ed234dbe691cb9379132f575f2cff839ab5a58f55def74431feac11a024a30de36543eb9516a0824a96fa954342bad1939f54f5632001bf60ac4d1df3c357ae790cdb05ec49a9904213b90e243de2dcb0170a15072e410e0b8cbb8c9da1a1f4cf0c14827331c40679da3a3312ecf10ef182e6eb3ac787503f78ae95abf99f48763ab2a9828e1e47425c39f046106efa76da5b0e4ebd507f71c5122bfbb17c1b31769d3e54b9d3648f18249452379f796881b1ceb7246a4a58a6051ad72881d5d177acb47450f20dedbedae542b629d818b58a22732ac0e187a7efcf5654500cac02d3fdc9c15023368183df57a8617d279f346b4951415e7bd18c60ce09cd003ce28d0a377813ae7913dc345803eaa1c73305ed89541f1faedf6ba55314f5514fe40e149c022a94b04305da5d75d435f5978171a02ac7bf7fc146eb38fa23a68b85eec80919d31943341a8cbd60acf7d5cf774e74e355563284d57ac8d1978e0e79c2f4387883cccbde9cc48ac7606404683b6694271a1bcb07db61574e68794d7d798e2a6cc6e887fafa3c71eb4c59fa1d5d02b5ddbddf35bf278b823a8835a5919782e70d08d7a444d813665d14f8654151a0dc164dfe73ed04bb0b61ec703c11aa9cd40f636218a36a955409c4b5236783a2e57b262a87600bf00cc9b109fb8d95896f179ca57f37e49f21d0dddc5d3dfe0028c70306e5be52e0847741596df599f7c8e3cc5b9ab676404264034a1ade10777fd57c4dbf0af362cc320366355c82b6fe4360931b0d9cab6513165b86181e84066a7b190bb2ca4bcb725123fcb74511bdbceed1f790043702727e795b035d64d3753c6f04226c9f4063af3394618c01ec0d8ecd670293b720e238d2edee8648150791d9841952e3ba1f254e328d79cbc7cc6772dc8812b4de64ccbf972c4f354e73710f71931b78826c9761c7cfe7eed0fcf83e0805cec5dacf758c8dc20121808cb8cd0bd1afac76a9f90688ddbdb8e7df694c84beeb358c09f853084382961e643d656ebbc20bbf8106c54b764fc9b3dd3bba2476559fcdf471bfcfb08c571535d63990245238d388718b5a8077717cefd861eee23430520b62da8897a3bb6ba6fa3dd220c1212f7aaa5aa7bc387f04125b76bf1335629a6e5aff88d20d1840db6e1a97326b1d5932cbc65277a3835eaf1b5ee17c22dda6b77d8ff172307d0761ecc5ccfd731dbb41325c6780f2c03cb51d03cd02fff92bb4fc7137555feab61cdad3d836f06788ba4c101917052ad2d0031efe297d163493a4bba615f4003cb9d882f88938fd1a890224d2bcff96fa4102c4994adf09713e46dafa3535a659c29753db7322cdf101b99a8e4d3fd17b904055bdaefb205c540dbc7f008bf8217ed60a124fde1e2fc83ac6e1ee1d8a70b8f22fdae987b7d38f7b84818958f1d8677d983048b7190afe2f216ac6f7b4812c7eb68b1c26944384bd24ea846ca20cefcc869f5c85102d0157b5fe47956b23a9e177a47a4683ece09034c1a160028ef771dff6b67f644b91dbb1b0d97c9c19779c3ad640b5a7bff0dc38ebd1e24fc0059eafb9c702ec80060521690a8e387a30a02b5ed20379822a7c8b9ad2fa5773a3d8bb86ae12de9309a053198fa0550c1a1c277b4b0bc0c83a4941f95d150e2914bdec655060b82c77ea4ca0932d1c25f409c35b166e1483b79796cfdacbdfce91c31b013894e00616fe96a6364fb9adbbdbd2684fd50a026d8a12ac3dbc4bc8a1c1a67ebbeadbafb82b0e602c9d42cf89f10245ac4d6368576a063b45f2ebbd7afb7094bd7ae94089a8098c3619ac1bd9a020f6ec4eadbc784286b92acae19ac3f669fda5913236141b76922c3e6e1b5d1c66e69aa74fd0706733f14e512cc37f12c5346304a3fbe468283a7fb709570403964874b971cc27d075031e93ea7b851761c741e071b3c747cc52bcdb9d1d3312415c558495c310af69dbb1183c1aa5d49729dad015232d9cf96bcfdba29740f1b0ca9ab1ec713513a45614c131e39e68041dae2464cf73dfaf653aec45578f767843bbb8075c4e8dc125b057f858d5f0de622054dddb398983191977a8b802d2764b643dfe094b83efcc4b201637f139f636ef3b1304b3ec9e82720c5ef36886e97866e11ce02e5477d5668eea00274825343fe4ed6731ab1836f9216a818285684cfd87014910eedc5e59edde9923a85322f770e7926dffc3ff001931f6fb024b45196f5de89e2c645de4ebaebd5c13f0aea88d37c13a8eb2e31f70082453d7400dd82e0aa9184933038001a9305f1aa0cd6684525714f619ae149e8212c3c2d97765d2334d421c6d1ea04476214904e3a104c81d938cc4ae7f3a747fae7207d045569b592601695ddeebadd3b582fc08058abaaee2a04558bc8b5bdd259fb33dab967eb264ef91f3379e5631f47f30179187afcf3c1e85e47483ea2f9a985318f731848d437180f1c05958f54bc372baf21d2b27125ea00810f9f56e11ad192f928d37b5b332770f7cdbb9ddd86921063c3a15b251b93df2e9fb0a0709c3b2f681c5ebc1c0096b70fcc4f452d0f357c68c148e734c4a839b95326ba2cdf3f5709f72b56a32305e5a084787e3c0208492036e021f5560c0a15b100e05256a401e7a25b676211af5f4283254fd7de99fc15155ba70601a480a07e32a750da3dd204b4622e448c3a341e705d7cf7f1d3c0e842af4a706c2305749b8c06dc20d92279a0609ed8863be58b06bf075c440e9a7820dcca43dc40df6af96d6fa861154fbd7cca985ac98157c0e3ba61d6e08172a022030ece283aa99391cd0f4e73cb6e4bfcf465dc669a3f1b66409e5c60bd921dc64b96d7a4436550b0b6d31d3584a2c4ebf1f0ae5a6228247ce6a15e23d88a41e55e953c4d0c2f8ceb9ccf82d0dad3fc4922b13f913fbad869aca4463830f015e2034ef39eac7dd0b202a63bc4f01300e4e2e3925c5f4c147d34b01a39ffb7686dc4e6f77aff723c8c96525a114f9b08353133687c2f92794210c167c2cccaa4845571749346cd0d8c92e121eb1ad4fe151900401ba9e8cfab78bbd3a73362aa618968f2e6616d115cc205f78a2e6fe57a08e8fd7a024f527f5d11d01d153bce4e6610dc2a13db1ff78522bef3714a66a584ec0403857b66ff7f925218f6fd1735abc013c343bec7402e4ff88ebf41323bdfb3e143ea0b028411dbcffdda9afd478ef56569fcaadf648ffcce831b10d7f9e1598b8ac434ce40e2cae4db5e646d7d5f61f5210eac2a307d4905562623fa89311b4cbdef246d95c1902876a9409bc4a46e6b41436d0702bc8bcc5ce6922d3445bc71bbd87421b6d03d031032c4edfe203671b24ed4231eaf3be765500db507a8fe76de0990c119613f42b5871a9884e6330a708c2bf565e04fb19759bcfcdb3be19dc5ec4fa02039137a318eedd46bf0a7ae9f2c1777911183f307ac1c430d91c809f8319c91db710408da25a5217214de5a20aae5fdb624827cdaaea91f57c921d3af7c3e9a8afd7af9f00da56ee69b8934555239d43ad656755da51b57b18fc0d1a04223b4b4b2b7711c876b0a3fb2f5abd54cde317a4ece1d4fbbf76b685ec4fd1ea43e2b8698cc34d5513f0ec7b1116d98b07612ca2e7a196e364c5ac0406381970eb6dd7752855b5a09c16c1aadaeb0f28315c9eed9c7a2798c50cc47250008d665368b760af3126ba5419193b3c21e4c1333f4addfa186981e923eee80764cff5df7baacdffe903d92c6f5e2cc9dbcde591b04801abcb2f5af878174d7ef832688e9f717566144d935587c9526265b86fe9c856e2eb2924f6506dab9a41a886770494cd2a50ca5e2c5e7a3f0183fccc33a1049cae3f7469275f6c3fb8008f7bb4fe132ad1f7667b3bb64b8d804fc14f05c7e1b9d9c64a191a0c30c029b350fb08d19c14541b279f79b78fc74777339cb8e1ba1563d84f9d23561d7b40bf48666b51130c7b40859d8f0f7d93a0632e447ab20df58b0ad99c265d519bb330e2422a1543533644a8e5dba33a676fe0f4d1d98067c9275fbd51595affc5bb8cc00852eec91bdf1716866666c54add25241e96ef8f6ee0834fe474aa2b72e3e8cef0e242aa8c56f00910a2d6627051759f15c7a039d65c40cd634017e45caa6c5d6081c90dc346f2c4b4f044b172ebca9ab5b7e9859971a1ab7266ce083ed9acca14f740536a69d52a29f7c5e6870b7ecc4bed3a7f034fa3dc72ca8d17d4694d35b106ba7d33bf93dbdc2beb689c2df819125c67da462cafe59d16aefeed206de7f1e5798e00a33fffead133a10041716145040652eab152c9a82765aa5d154cb474dafa33e556f5c872a53e1ea1500329c06c147cf78e88d883f3572363f168960750d125b5c5b6000503c571cd6c6e9a0797ab0a156f561e02281314f81d7bcacfa597d228f5bace555ac168a7cad116534a1a59de7fc372c07244fe82db1853eb663bf2a8298dfe53ec9b8fe5b07bcab0ad13de11175e2003b4018fe08ce66e444ed7d5f54d677871cfacaa46e1cb7270065425648bcbf254d59db47b05e23ae24b57582e67e7c90b4a3ae29b38dcb4a6e3c2d0031d9d6557f8904b14cd79ff3d364eac3310d7efdf451f29f34b8057137a95bb1d01ce486eaa86c98872a4a9527d8658028ca0a163ab04ee32f52f1b6e2b07e07eda7281cb623eb5680ea0e3c394925dff4cdc903e5af5714959060e59aa33e3c4eeec01e8536aee03e1a9f39be77c7f6aea83d7bb6e3b4068331597c143d8cadac417d3b184c83972d55993750118f28a233e44e1e24a5cc6473b283fb868a8e7f60471fe18b1ca15a01573f4b4d6663a35463d9d0f305c3cc451c72f9d46e692849fc71df8d2240724ef2bf43c1743209309766cfc14b12a8a407d0d64a4501460875581623bd099f64beca6dcd552d522a9160a8bc9138cd83c918c3b81000635f988f2a7cde586e78cf275c4be7c55fcee7bc2dd636dfbf3983168ff23179994eb04bb3dfe5c925289e22b02a515dbcc922439cc43291c981c20778d3b3f1c67ef8456470a1a952bdfc05f9a8054c579bb527e922d906fa533ad7430c50af815041ef183c489205b9b11318e0333464033418ab2bd2d6d8b396c4d27c782004da416402e47ad137c3aaad41f0863f9db29a9e2e3874f869ef1b1b7fe5f184c58d41560ab5428fc207e22febfc8880f5f5d1a7bc8a82ea0d5884146d2d8d3387897336555235fadaec106d80d66da9adba550833508a11165b72a82ae0cfce845c0a9e5dd5e4411cd50a6aa742b2f53995de35a4dacedd57e6613b864159a62bc5888054121787331bf8d65b3cd70683a41c483d357d54f3b7a444e805193ee45bda5664b2aee33db87c28bfe75520a13191d05d6df7716debfc7fbcaad5249d5c45d990d24e9f6a5af3bd15b9adcdf19cef6f9242dec565cf22180ef32e16ef509d4f32e6fd72f6cca48d776a3493e4cdd00d4034ab5f51e38be01985f7feac02de723ebed9004ce70d87d3d7d344eb8ddd7b51cac5e765c06a2237ac9b2eff3e150a14dc225e037fcaeb29b149da7cb98219cfb0d6481eeb51d0aa7bbc9adaa0329509da4392526e1072c706fe66ff229e4d270af5b41e4e3616f56cc5c4f98057', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x0fa3f8e63c95e360902d70d29a5818c6', 8, '\x6bbb33a97a902753d9f86608ee02e232b104159a2bf538b7456cf00e66d4095d2837f33d8cf3ee567202fb6da57d4f63535e1eb82237bd6a10a67142b7519cd76c5bc38defd246804c22c8349fe235046dce35a028e1982364ee31a41f5e381eaa9a68cb77bbb4f7848a74395415eec5ea157f9d1178ee5fcf784b2c72849dcbf2151d7271c8b77912a85e40c08ed14f19b9cc6609c237f5d2c45bc4682906425c226510a43b9d8ff1469383c2adba723e8c3b144a8314f0c591157950afa94e07c89c9c121a26d3ebb7cca8e5dfe0787219c4f51ffa48549a5a7cb6466e723a777904754d6ba7b154e08fef63a3d165876d23de198774ae981af96756b686827e6aa53de7450387ca88184a0949a5b80f61e5fa53d91feae10be050305979a19f72b65941c9371cd8178ac5ccd9d4795ea8cd144c9d185757e6d9e6db620911f261475ffb36ba03309fc91c93106be5241fe981e0770efd6d975de729c46938fe68aec8d12448625d87720f4c46c750144d78dac128505b130489f36d215b7df00b478daf8e6d701c2d5c1567d7e30571b1da104e625a2e0096296e8b4968427e6781838353dce7c827ddb4914e14d24ba4bc255b5929708e6f7b7f82d9dabd1a9f4a2d141614e1d4a081a57fd71afe1f9d9e1fa395453bb648855fe5a5cf34aca6649c5465c4008b20161b6bcd3a10684fb244869391deb27907a7d3dfe9c7e963f6d30d92bd085109c7082a9bb95362e309efd6c8e2707e69cf22e800897ef9350c007a3f3fd8bf3aaaae8aee4bd83ddea0278b3da9f63833f18bcfe9fa2eb8d15032704723ef8ad525aac9ac0f3b43ad201fa01b5e6a9ea39f1b5f0bb7fa836a8d76fdaf4aabd167aef76afc3556fa783533533a3a943c322671f63736c7ee60a2b5467ca952bb3e906908b9721bf1fa0257bd980097e1f5eb58cb974b77288cfc7490404bbfff7119119d80df4cc1e12c1da061c13e5d41c4462e621fe314974484c549e8ec373fb5840e0e41ae7e57835c4101139b4c76ee4d9228ca47f940e444570ee749dce44d7dc2e4cd87df3589c720568aefe12300a108c960e093909f4d7022f26d717e5d51bfec2a571dcc4829eec65fd0498dcf6d45fa25e6e574a88e84819bf7bf5a25093a777a67d8737852c04089859f601e1fa581ece062a3bef0374682970748edaa98d5c16f1320989eed7a8d5f858249e8a3fad42942905f800aacac9ad42accb26fbc58ac406091165d4fb52d474eb58a58da814060aec1aa5d64a4c415fc0da4346df0a2958e9fe738a349bd6dcabb0e3b92eb10c2166b21da561973ee17daa4571267546f5a58c78039e072d2a6977c0e157370a1f7f5ad07e07bc1cdfe1cac299d8c0958b96d77302a35f123a8ddc50fd33059720e3750594d05b3ee359a462d0e895195b1cb8adefc25997b74685b2942b4235794fc3abda93d15532d3df5d2d423fd', '2027-01-02');
INSERT INTO relay.box_item VALUES ('\x255e522ba804857fabf98b7e941c6be1', '\x280b5d3937463acb9d5672893d74cd0b307f7fb92c95fbf11130bb9d3c2b6f2c', '\x5e13365e82bfe59be7b5a3363ba5889e', 9, '\xb4a0320b935e5c84628ac4a5dd0378e540a0170501828baa07fbe1173477223a5b1771df5c552b80bd18f95f5bf2400b0dbb704ab91d6c45c22140d39fc61e7bd509ead6385cc2444803aed11c9064dde760c7147611f95859efd82723d2f215cf2817936e7f8ded2e9700d101f625b01393f43777435987ca08ec9ba8be5a3eaeccf9ef28a13a2be3c45e267fa5a96cdbde70981d0ac4d78f56f273ad60d8b7363958acc3b5e21c40b32db4da074070b415686a660247426ef4e2dfd0a919d74cd12476d6e8aeba6291fbcd2de32f6328f312d947d5bbf964b248072129fee533f5a127d293e391944efa4b9c23328555c5803007917bbc44af0bef552d72c7a53c1980015e36f885d61634f33f97c14a3e4dc826aef4031849fc5cc2f044c1edc6c989def15f1aeb56d48e5ab006727e666b1d27c9e9369608e8ccb677effdb3b751dbeea025df21ef9b7decb5e1b63945cb8aead4f4c6703e5a454e630b3573095928c61a79f16a95d403bdd5fa335b04e687f85c7fd4a6fb103eb90b66a2060728ac0556dbaac9edcddb41daf2593a4b1563711963444143594437e36bd795f82448c349319570bbf276488d40708e69afa7c070e4f28d499b8a8cc4d793f4bec5dd746de2b9b4de39b9478cac8b6170e2e9d75baf9a755b8de653c116881df37e29f045142fbf810b19fbfcf603bb22515a5d51aaa89c8ee5b44eaf37e049a1a4907d78147765b07887cf3994fcfb58fefe714183ef007ee2efe4799df7a5dfa056c56ae2751911f40d04335cd2f2966332f116f83fe4e46b5ec6c0936e6ae6be733508c0033e1893be01558d15c437b487896229914c53f902599d42a388fdee1470575f0ad31cd00d2a2e9172b1a48d66308c6e4675bc156063e213dbc6a92ac9803c9fd5783fab01b46ff9778a87cbba1adb3517396a61799ecbea8c31e372c63e8c0bb205b72c6fdaaff1a9e05195c5fd00df3848bb5a68f3ecf64f05fffa5723140349a14a0f8cdfd366a96f35ef831af5594dab812bcba252cf933927c2ec07e8924ccc913dc1f833cba6a1538ae56401371ecc91ac0b956be74a17f35333590d7a2042929d27d70e1da5a79b3781b5c8ee0c55d5bcb1590b21ae317d7efd26073d610ed261285fc490f0bbeba035865f08f7deaa042f35c24b50a268ee12db6c44d4b99fabfb151bf7d9a1a8eeb680445f90cfc8960831ea97df23922b4383cb8c8cdb9bf56f896404f6a99bd9e5d663f17f018f7c79a962ab5c3d4ea67f9422d5094d8631102ea79d5056b2d49b2841b08bba2a6e76aaa00e9f72bbc8d6c74dca975bc08e477de3101ab1ecd2ae43a37212ccaa64ab8b46bd52c4b82aaf36c52fa60e093fc8cdd264f1dbbbeae03ace3d3ed1f24af3055c53c69d293b654a1a4fd9f389cbd47c23735427dfbb252ed3385a26037602bafb67c8b2c1caf11f1428f626a4658de0adc40b', '2027-01-02');


--
-- Data for Name: chain; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.chain VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\x491a155aa5da6db23483aaf57ea0af94', 2, '\xd297960a6d9d9171cbb31b54499d436e46dc3e4aac61f18c7e5c88ea70e40e52', 1, '\xa699f4f75aab8b39084489211b2cc30d30154b9a3fa8329ad936906ea659c6c1');
INSERT INTO relay.chain VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe6e70b21697d720cf58ff81e9bea6474', 119, '\x16ae95b6f353d4971ccbcc68ec488f9ae1a0cb5289bed30ac525da7b079e5025', 116, '\x0000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: checkpoint; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe0c0151fecc386ba44a361c335b80fc1', '\xe6e70b21697d720cf58ff81e9bea6474', 5, 4545, '2027-01-02 18:30:42.636503+00');


--
-- Data for Name: checkpoint_part; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint_part VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe0c0151fecc386ba44a361c335b80fc1', 0, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea6474c410e0c0151fecc386ba44a361c335b80fc100c4106795b19f3bb0f46902a0199507e3ba54c4208c602e7cfed3263e5ef9cd8dfee80505a71319aa0b813a0da718d281573cba37c488cc6e2ffce740a6623de2f9185cf6a48ac7fbf9629748fa0348e1dc31abab2d207a83b1f69ee6537009e59bbe041aec5d0db62b1660dc3b752574b7759d928bc1426ce355ab9edb147eb4bd1bb4a2f27bc0bc7003184ff0da9e8c50fd25062193abb1af5d95b27a344265cfbce776959458c328864ef281bd75239ee4f1edc0bbf28ee10cafe1f3eac4406991c5d1f744f4eda8980ac4d14d536d08330af6689b5db57ddc8a7b6bdf8daae3b6e8ad566a1d0569746b5a88985c2960882395fab35ad4829364121fa0a009');
INSERT INTO relay.checkpoint_part VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe0c0151fecc386ba44a361c335b80fc1', 1, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea6474c410e0c0151fecc386ba44a361c335b80fc101c4106795b19f3bb0f46902a0199507e3ba54c42003c26fed84009309e1b4814901482a896a5d97827c8147bd72c61f4f4a9020e5c4688efd624be7e5ac29ec41df158095815e9fd81228b6f1c3725fdcbecf43f2e0dbc25596db5faa970ec9658c330b509b749cdb62ba7303b2d953ffafd44219700f356ce79e03d7bb02becef9c6fd63c78371302a7ef4bf13b3e6d380686b05b24496aa0703eb9ad05fc44024f8effb8e9507454527967e70e751ba841e0f2f4c6d4ad6fb4be55865131a587ea8f6e533ede5407a903ae0508153e24a8c64f19fb6e2d83e4f3e899843b702');
INSERT INTO relay.checkpoint_part VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe0c0151fecc386ba44a361c335b80fc1', 2, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea6474c410e0c0151fecc386ba44a361c335b80fc102c4106795b19f3bb0f46902a0199507e3ba54c42054187902468b4a6f1048089bdbee64317af771beaed41c0aadd4a3d2fa30e6ecc50d10ab3b188824878d22074c09aa6c6e233e1f5c3dfeb4320ec51589bad4ce645192424a8a8b4c095803b5de8cdf5efd8205cc49757d4c0fb42210d23505a87a20192f0debf3f341cab30b079652c513b00dcd835e3db65eae4eb902dcfede8df3642a49f9fd6405d1b868c10ac7dd4f25c8e4241bd72b0ba726e9c9ba0c31d7ee2865b0aac193a1763e90940a1b0fcb50ea9bfe4b28e861e9399484f0aba0a251424a94ae04c808f1a3f111d23daa49e88d5ce07e13c72a7685ea2d9ac31308cdfc4752850a4c69e612c895d50d85af645abd170e260ef53cb75c3d0acc6d9c737749c1a1f0f5881a4e46738349b379b3e82576ca6bad9ddf690c23022385f203d05726fb638ecf38861ac55f9a5a7ab41447b488b8d532e8612685b69e1144e2ec21a8b0bfa0aa202975551c98d67c01f1dc90183d168107caed2ddd2bfc2da3d745aab4bfee179a40a36e6ae2447f56c8b848c6f549a5e2876890a48e63b39bb65eac6fa81216db69707047adfa22674bdaed77be3a32ce5bd468394c909d0395220ba461c3c8efe6fea684addafd271d07dbfdd8eeacc4595d47dbc0b45ecefda27a4426f9d3bd0ad37c6514c91f69536bdf779b4e6dc7e49c0284b6757a5802832b212093d286a4a34d65006a9e7cfa4e97cc0a0ee520262e875d17ce2e59940eafff870a59064dd0d0f4cc28a6c88d745a2274535564e543fa2aa28c862802a37a52990c316b9f8a2958e8a0bda8f2c7d90d766fceae0d0507331fa7926aa7c74dd705bb34bd888d5ea35e2c02f9d83e688aad9e87a9ef86206bb0b0cafeb85d2a65edd4c47e17ff58b6ea4df6e235201df15586740b6dd61174e4a1f1f7e1a8ca42aa0fb6a91f16735d9f7637c079d08100c20aca5cca9bec1552979d8120c604ad093e3942b5055679b2bfa328184f4f1ccbaa42a117ccd0066f139ee26199972818fec64f63bdfa5006318af02e4628b7a1f3d5bd6d133f94ed6c4f3c7de430e55b82583c3db3c9a73f9126cf4e55de7e7eb52a954049c2aa760bd377918c8734af66fafc31680d7d319909f69d3f5826c7919a70f1b8c46e47d1f4689408665adbbc84748c3f79791a375ca9a47cae1be72a75181b6d1edd2ba202a472dd9cc37f4f708e7ee3837fd8c97a96a7d9883b44efe896f31409c1b6adb2328a775f890882a5c3d2b06f3a16c9cbcfc39c380845ebfb994f3731ac559488109a5bd4646cc7c63566de7e7a84ab47db28b6d3efcc75f1068bde01e1f3dbbd76b7e486eddad157d5e14e6c554621f87b97eb01d3ef4da6d80694832c01e14806d7a4d12e945db3e099c3c1830e0a3a48cd01b8bfe35f7272a947830ccabfa0407373482cb1d62325f18583edd2e6cd8f615a4274cf3e6b27a3fa1a9e9bbd5af8e7b8e14414c8409205fe82f335f33cc2aa4844e0db46b0754a160cc18e1dfbecebfa194fdbfb35471bfd3636017f5ffdbfec5631ceff45d792db7dfe166f0982023a08f03570b1369ca7d1738706be5ae8ba38a46260a5835df9f51ed186dab747b8b7942993c82d9482fc97399ac4172d8e81f0e2d004f51f4299989d1349bca82a475137ce986a7c0a0ce5628178842fbd752eb4f17d825d1615d1027e4de5000de056f8e30ed86a8ec3a0c80dcec8e72bdd08ea1399b13a739c7442ec1bb61e6f4cb140847e47f29caacd3ec619043e3b112142869ab067dda35566e8a0dff93eaeb6eb7103c8e110ad18e5e5f4a2e0b967de4ac9f6abc27cc20b4538aa947421acfdebea0db974fe12557c39474217188342b68c8382a936b1cd4f291e42227860795715fc58d363b11ab4eb5bcef7721db47ef23cd268d5d829f80af461f02dd3cbc593dedac679db13e65d40dece98f1f86d18cce87714a66158fcac9ed239398c3e9f9735d28d812b060820c03ecdde1175f747f51529c63334a68719f20fec0fa7a99fd4056ca318de81dbc8c3e0ea1c53ab746a91655fcb0cce6f5ba24261daa15fc12e5477555ba040457f0fbf8b6b7188789e9c05aa245234bb7ce2b63ec21f527b6ac3e8b76b96d579728c4f6f624f7b4dcce373e013cd3cc37efb03f3d04c32485b5f563ad37c5738a2f83e1c32d93b182c1a6d4f5b9fc70344405922e12d50b693629a5b19cb3467792fb7b9609a95d2c4b4b8d6567ac9b99836c5b4a17d58ec0c957d25beb4fee13099004a3e9658788f3974760edd91800ec8528a086ff51d10a5559bfe33b54d24471aaeb48c9b820aff9d4dbe62be52dd1608869953fa31c34edaa1cbf46988f2f3df1ac063e1e9b2381c95a588e23d873d9446030e9e67216b3c418455b2eb2c70fced10085c6d7f03c294ec7ca12d03f30862c426fc8bc84f253af2255e5cb98451fe2b8ffd24af8e49eda7fd2f9d75f78ff24d04cc8c488ffc6d939841a6378f0bf36de69ba0017f212793a898583ef3b9a603feff45a62c862c01dec516ccb51eae3e8b688e736e84d4613fe70031d3aa0a7636fd1dfa3a1137af60a5bf1468db3001ba992847e5e2d531ad41e3f6585e497bab806a99ee11884d8533765c0331f9e967ffb4573c25d7afbfc2d4fd6942b18805bca3a90da559b3777c85b3a700c67e907e30f368a1c56e6acaffb21ba020dbe06aa6afb5e0fda19b63435cc37b5f9369894ab4769dde61a9731242188d925332bb816f3f74a766068804ae09c19edf99b0ee146f2763a67a044d7f39243a1f6c764984c43aeffe457b18d9e14aa5c0fec8469a4855556d38cd89199d2dddd341c4660432154e8b52fa2b6e30e94d258efe04feec36b9706906d34fe89c3709366ae2f4853b6696b29d2b1ef868875af7189fb40fdb37cf3022b360c1da64c4408d1cd426ede7be638047309845d726650f960a3d501e991cd116bb45d2bfb9579c6b0765031ffd4d9e89d1df447dde381679a49dcce0e8d451d9955fd6eaccde19dc4b15b09aeab8e653defe449dae2fcb5564dfa4edbfb803de68c4e15edd88234e438427aa7f10c82fb7899dc0607b7d18f6284a0546e089b61ffdd5b3d456214641d302ebfc93f30dba5a6b7dbb8fed861232ac9726f4e2bec7b0e4354857b7bf60ac81126d6b780dca56ea9f76011b1002b3edfb39d9e07c363f9bba8add846f5ca55507313f4162e0bbff74792682d2df3932606b096ed00bfbb9fa8491feb236c7e22f612c9654ad8f1fbb7db2b968f7747b16017514d1ef19c28f569b3df2330ec74234e9b058f50bde4cbcedd4927cc56b7fe566f22881dbe4060ed3dd389a914613ec40368db0ef6a8ec5d01b01f25e23c90600a4e07377ef540533678e1200505447bb4c4b07b4206ddfc66b2bc6b566b4f1bb028f41c8a3371f035695145f72f87ccd1f29a0e76d3816c34cb5e66ff454fd397d5cc1eaf287a7806423a67aed40effdc5c24155eb6927e0df35fd0766aab69e926baec96d105836509686598ec5b4a5f36ba5c8a99d1b3028c1d9778a05a70d564d38b4c54add8c6f15dd4ae936c60ae5b3db5890505576bac07297c5031c3a359c45ba89a9436feac461a317052869d7a9fc073e8e1145b196a2d0b4fc9396f74880581e6e067a4f9344034575175ec55d1c597aebf392a5285ac244315c523d916fc8da58919edeaa04572e8dde01bd4587a30395a7e97a28753a84b107f39a30e0de5da904bf3dac7c1ac4eeada571907c87e52c1e328b1b7ff5bcbe896d3121592d77dc2961fff3881e4c57d790cd3ef79f8405e46534ba0680fbf29e28f0a26a32b975b8e13574d8833573b37fd25c92d1820b2875eb588332b20c40ed93a99a3991ffa598e23a52ddd99605e90457975c692c8a9bdcecff50a306a3fa69b84ef4badd10299f3e32e764ca5f71c1501bbcf151968790a73613a9253a4c6b183052d5f06bd01eb4e92c8caf9141dc67ed5669c24fc29b8772b22f825499301c6215b6a0a4506d2f0fb487163b63bc5cb9965c46dd35e453a4e4613f828c01095e884eee07e1cf489948945d3629709f165dfda23ccaaa6876ebe4a99c6f66971e6b49127ff44282b663ee6d29dcc594540cef06e1ba73fa64c50a317264d2bf4a75e80b2439d9fe023d2031a275a104c1e580b1b424b9ef64f3e6dce88385f5d334491aa0122c56d95d3909169e30ddf309453bf1e459c82728757d095b7ec3c42676de26d174c6b9b2e3280891936c4c7d854dabb18558c7e9b47d1fca21b71303b478f11559da9355ceaea242b9f142521312263fb598f4fae73c224ab5162f0d12c7b284a5bf458cbcf18ddae3b0788e0ba312291f102ef9766e3985ea9b0aa46c5224e0e395f3826e5d5b7a4098079a2c0aa8ee66c59988f56e99c1f61125ef3b3d5dabdf87d6dd10c8d85056f0b821383d3dd03d42a294c5e49a2815bb4c2847b07172997dad58ba77a7760a74493b83efe16be4e5c4066364da912c68cdcde6509954bc956006fd149f7ba571b43a745607f83dd1ec2979a21b41bdc8c4ec9b5afe363bda7f37e39cd3473ce3e41880d42b29362a244053117dd3db2d77d8448f5be6b7f42247f35f77f971d311ff1b919e91ee1728da037f58c12232d54f1063a487e519e11d03f37a337fb93f58cd81e49a9318c1e98fb8d2f811533a1943d3fe7ffbad1dfec12aa7894cc670bbae7e9044ab07b9a9a0962dfb729232b223b66e902248e2640404d1f53d828c343462085ae57e4de0989aec156b3b407b6c1b26242f3f406eaf6cb41cd1a325e2c44003b3ea1a5f41d03acc30c56d2b3880183a66edda4b988d6a4631182b12e74e2eb69afa02b781268f49a8fc44968f49c984916ed5ac844bb6d505afc9efd0aa0d');
INSERT INTO relay.checkpoint_part VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe0c0151fecc386ba44a361c335b80fc1', 3, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea6474c410e0c0151fecc386ba44a361c335b80fc103c4106795b19f3bb0f46902a0199507e3ba54c4206a6d694818ef33a1579a7e9bcdf5e83f20af70b9085746aeb413442589ef3a97c434474974287a835c8dc01200910c061d765adaf588535fc29eba6fec42888b4e1ec06f681548640968aab49ba57964b7dd013415eac440600a064c67bb75779056abe7616f778c0bb78b07a339cca199f101c51cb583064547e637e60dc9ee9f0e5e206d2451627de58e6b0dd8ae9878d73bdc93b4bc0c');
INSERT INTO relay.checkpoint_part VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe0c0151fecc386ba44a361c335b80fc1', 4, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea6474c410e0c0151fecc386ba44a361c335b80fc104c4106795b19f3bb0f46902a0199507e3ba54c42098bef068c76d19ab43e3e52efeb1a9c0945fa4501007edac9bc7c38eeac269a9c417975600b64ea8e718a6ff3d1593c2e63dab58023ea13d32c440abb578f0eea844df5a0b44b56655854e029376360a900741002dc4cdee1319b6d6ce8dff54487b2d607b030fe778d6341129c5344c319dda3f440a9f38aa150a');


--
-- Data for Name: confirmation; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.confirmation VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe6e70b21697d720cf58ff81e9bea6474', '\x9501c4203de32c3ef1520d8d8ca196776e115d829b55b98d88ae599de33d46654c98d1e9c4106795b19f3bb0f46902a0199507e3ba54c420fe9068535f4c09172d4eb90bfd62bd5c5716d4fa5ab1f9ca40f03164e537f111c4970be0146b6321f7a55cfc67d32aba518ca403826527b9eb0f070311a06fd9db5d978eec44bd7f00c7af5512b0d81458813954ef1782f0bcfc355d5bd26b0d8859807e421c1894f9c89f6e8b256a5d2ea6e0e4099218e9a3d726189c286c4a06a0367d66858c816ccba5e94600b445dec049b27290b32241620d5b94fb80027d40053d47518d8e02a3f6f47dc701c3527ba7cc8e1ac40bf494033111792bb18e947903b24de982475c673bcfb9d030459d14f59b353bb6df2e1ebe50aaab943e316cb2aa54fd6d3310ec6669640175e4fd0543b59696fe0e');
INSERT INTO relay.confirmation VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\x491a155aa5da6db23483aaf57ea0af94', '\x9501c420fda0d2631277a19cef4fc40f3fd5e0093ddb316053db88af9266446def7cb4f4c4106795b19f3bb0f46902a0199507e3ba54c4203c46e2af69c40721307e2c84e3557826943ddabb07dc11dd6f0cac4f5bee150ac49759fe56ad7f35726e7bb67b42c217bf0e92a10cf74e3843fdda25db80b0dd5400916cd360e1933dcf1a3a71dd637756123247038c71a724f2558a198dfcf2b4c58a7f165d7f485765a91434881584bff5822727f15d153ca93ce4d404c56cb3cf5f416973f59bb363006bc927789efd06b9d19cbb6b0b62dadf7fa099e4498d5bd29fa062188dc89fed245e966e3ff84a16761c53351322a7818ebc6a05d441d658ceb473b1f060dabced88ed55f21d28789604221706adee8b3df0466e76484afeca53c5e5ad445a8f35c2f7f835c3a92ea4394e19a00a');


--
-- Data for Name: envelope; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.envelope VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe6e70b21697d720cf58ff81e9bea6474', 117, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea647475c420db33b0d37710adaf6936ff6b387c21a6462aec65ac961532489c23aca84d1701c4106795b19f3bb0f46902a0199507e3ba54c42058681b49c406cb4d3002433679a1ef94819bf6b31251b1c21ff5cd7faf61911ac501c001cbcef9500615ce4eb297dd6bc07de0f97f5979b335135ac971f92b4ade9f08b3a63d71e59846342a347b5d4345be6b081fcac7b7e9483215dbeddf38dc4041715976f92b8f7f615e97768a77d93dcec7ab33b2d53b7dbd14e1765cb0794a8fd662c2e07cbc30fedbdd666c3fb4aae9240308928d2debeca9d5574eef89030fe75759cd78b5420aaf1120fff686b6e44b2670a85e37bcd3e9f8247f6df06cf408a17fb351ec485225e1a7c843bb51715ad5842b24bc85771d5ca7bc4cde76e192554fcdea6c0f0dab61f8eb1c5450bf4bfce7e816cd4222aa2b462462975536abffb53ab0193a42dda2e9c57ab416168a79f5eb837e7f0812021b3b2bd3d39462d8a4ee91d4caa59fd042df29d77c4f96726f56d8b9cc3d19c2b46b8f47858aecae45172d8ca36e2260caa27f96ebedbb22eaaa7dc032413bbcb9a801fe2050d1c9379a77671f334a8e256b12a8ffa4cc2c432cdcff324158aa31feacf6fa5b225eed601785d70188b65d981ace368cb1f1b163c7f1af5ae83683fef73e96ebfc858b485df69cbb6bb137c5dbefd78d94d2b6b02e613fd8ee67e661415fa9f7b6e20b741eb85abb83a28a5c95afe5100bcfff0f04d352e40cdea4c9c81e8213c44015505b50718bc1fd66658358402e117173d5ee821536f7260996149aba109ff2ac5d9fdf17719adba9c866cbb1f25c77b4990b3e2ef68bd04e98e41b1ff6c000');
INSERT INTO relay.envelope VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe6e70b21697d720cf58ff81e9bea6474', 118, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea647476c420a01609dbde08af6f6b491e43b729d114e17231ea2f8106cc890853db16e634a7c4106795b19f3bb0f46902a0199507e3ba54c420d2e7b38c1cb01eeaa2db0e1b2cf8defc38ed6f063fd95a6ee9774498953b60f3c4b0595e1a624d2071339b5ac2a9e50cd8a23f69ddca2f5a30a5240e38b81cfb9b2051e1c24fedb066fe3f6dd7a53038a859b5cf849ff38b9dfdbaef8d9b4d53a51c500a1adb960c370ff1eb303c05f5a8268731f93b442f6a03d1fb24cee5859d366d95fb5d6bd84ccdcf278a14989a39861a1eaa253956970980d564a51b9da8f9f235244fbb117cbd3df29b9300bcba29e8d935e44a4389a7603be15b982aa673fe39c182d5627e6ce258ec2826f962a9c4406cc0c51d0c338af8a293edda071a9ad2eab1f2374d44f55c424b4913590d08dff3eb271b4423cc8bb85f6dcb5d13399e9af7d8958b79204667cedfbf4c681a0a');
INSERT INTO relay.envelope VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\x491a155aa5da6db23483aaf57ea0af94', 2, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410491a155aa5da6db23483aaf57ea0af9402c420a699f4f75aab8b39084489211b2cc30d30154b9a3fa8329ad936906ea659c6c1c4106795b19f3bb0f46902a0199507e3ba54c420cbec8022c5312d1288764afbfbd54f26cba5ab2109cd31fe19601ccac0d37454c4e0ea8c19456c43f5c66dd57a5084d8f4ebdd53f4593d5c33f63224f869414798fbb0a2155bb3f0e2d3daf4fcf91ca8a0301ab882e9378e27e15282a7633d4ac8976c8104ea3520b07de1ba3f4c9a9360c9e82b1ecec4841acf6c2d3ab3ee0cd590b3bf72303fe9f21fe0a4742ab8a419cdfbdb6218ae7d85c20a78e08c09caea94baf2d36d2f4ee23b81479f1b8e07ce0ddd2e4a351ae218586c9428893ecafc48e10a1b07c9203dacedd2658298b167317c03211efbbd62952d3e6a80716ac904885e5fd178b588516eaed54d5d77eda760311f9876ac9e66b472368187643074c440a1194b55ab0a01652427f37afbf79cd2cb02ccaa8b8f43377fe0486a43fcbad99d3358a7924f6f2baa12f2fd98a3a6639ccd71516b2dcc265228232cebf4cb0b');
INSERT INTO relay.envelope VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xe6e70b21697d720cf58ff81e9bea6474', 119, '\x9901c410269ac43dd65defe3d4afb683e6c3a1dfc410e6e70b21697d720cf58ff81e9bea647477c4203f6445c0945a3d93b8c27072188457e9129254dc661e7780bf0a55be1a1a8f5ec4106795b19f3bb0f46902a0199507e3ba54c4209325e9c920b77bf0e6af29b3795b9e2ae76abbc14c0901364883888bdb883263c50160046ee1b7a654f0fb3229baf56c5f4bbf2ceb0c361c5d21668db19ca2a43987902e1cfbdc0b165ac160cee191b3d018c777a3b36ea9c18aa7b595c4c8f3da28814d746e211197b70351f3741b10db402dcda4382d8377ad71f94bfd61e18f052194b6fe698dd053ffb0b6bb36c3f91d0d11820ffc401e20602540a2a99c87d0ed81f0fadde9146e79710b178dc1bdfdf9a9ad4f900773010021368b12b09bd76359a238688434ad6612773e04d069b623b8e7c9126ca7f717811eefdd596f281493661ab0c936f5dd693a64b39ad5fde05632e30f5c97882281b1fdce01266f72a6443d37fdd2966e38ef6324ad7091f377d2813e2f0d3f6e6a8b17a07bed7cf1f12dffbe7a81299cc471941ccc6d9cdffa5b8a58f8a0db04813d89dc47494b732c94b7a60e7314a6f4abdf880c11e4cf7018ec27a6dced032a32d73e740c6bd243cd437807f12793f54edfc2b2b6761bb2be51cb0772d49cd63ab2b1353f0e9ec4407a8405d8d2cb0cbba9b117e7ec855e13d20717a1661e6d1264b3b70d47d2dafe0facaa77d9c95e655dc09b1278ff4ffedaa29da233e376afb78d1ac215c04c06');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.lease VALUES ('\xec92976e6a9238f3089c0161687f1280604a6aca79378717039a1f582b3993fb', 7877636433288129882);
INSERT INTO relay.lease VALUES ('\x01090131fb9c5d64e6bbec4457a6485890ba0524f31136698f3af788e995db6d', 7877636433288129882);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.migration VALUES (1);
INSERT INTO relay.migration VALUES (2);
INSERT INTO relay.migration VALUES (3);
INSERT INTO relay.migration VALUES (4);
INSERT INTO relay.migration VALUES (5);
INSERT INTO relay.migration VALUES (6);


--
-- Data for Name: process; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.process VALUES (7877636433288129882, '\x658209697820158f83fc5a426358921689e02b15a290081c3dc11a3f33121cc6', '127.0.0.1:39147');


--
-- Data for Name: space; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.space VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xb134b38b3c616cc810d535911c50e716a3e6177482af200d1dce887bba9f60b5', 1073741824, 7927);


--
-- Data for Name: statement; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.statement VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\x3cf452032de32b20125ec189751ac9c94d5ea3e05d1b5453790ca78ab3b764c8', 0, '\x9601c410269ac43dd65defe3d4afb683e6c3a1dfc4203de32c3ef1520d8d8ca196776e115d829b55b98d88ae599de33d46654c98d1e99094009701c420b134b38b3c616cc810d535911c50e716a3e6177482af200d1dce887bba9f60b5c4203de32c3ef1520d8d8ca196776e115d829b55b98d88ae599de33d46654c98d1e9c42090eca3b1eb4a1c9b9ba8f15db64eb4d9366ea949fb4bdeaeb786d93dd0adc623c4206ce8370e8c23af0e835cca66be8ba547013e7d9b511e25b966fd851c9e057e26c440c6a2d0ceefbc3de1a8338de245d35b238c71a2c4e311a3b57cefb3348917616b3cbe700a7fe8c877990e55fa5cefd40b205f54b751dfe7ad4de4d734d55d2c0ac440df3bfb16b394e243e35b582812f548de1860d54aee003e7cae5089410059434158d927682fed2c178fa142ae9e0ba3b2943677f6a276c8b0aa1c53a77cbacd0a91c430f5e7227427441472b7b3598d739c6d7cd0291c1c6ffdd1c4026a63b7135e53b1dccd874a7c548fb4ca90d293d3890de594c4106795b19f3bb0f46902a0199507e3ba549192c410e6e70b21697d720cf58ff81e9bea6474c450291ea0e7c88c758c1ca4df4bd595de1c4181b36cf7d6c9aa5bf43d736cd00c33e2fd27aaea8890539aa5b54311368581eb4dfb7a4f2f4602d97bc9427fed0efcc6d1e24fa5315629545945e48a2a6c7a90c490f5422a01e76c2ec073e2f36a1e038f05fe0b0d98d8db8f9828f4c3a6469bb05d4b53feddb97a68417114b84d7e71d41186035c24f0a25a78d2d2e28655f7c56e792a52db24b41c88d35fa93f5a9c19edb79b92088ba729baecffdad2603d7674193c0ee2c47b6364fd411454e9666fd4457ad8a81e95ee61b2282619975e5797606a11989c9a060609fed60865ca99c2c440d83e8c57678c328bf774b2b2a252beb9219e17c45b6275e0b3e46a217b996d4b218c175169be0cbae54c02d565f8ee375f6169af76f68a25ac1e9ea3568c5f00');
INSERT INTO relay.statement VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\xc70ec71591232744699b438ef1c7b19f164f95ece5c1bd21ec368f52f4f50747', 1, '\x9601c410269ac43dd65defe3d4afb683e6c3a1dfc4203de32c3ef1520d8d8ca196776e115d829b55b98d88ae599de33d46654c98d1e991c4203cf452032de32b20125ec189751ac9c94d5ea3e05d1b5453790ca78ab3b764c89601c420fda0d2631277a19cef4fc40f3fd5e0093ddb316053db88af9266446def7cb4f4c42023dd0576eeab9245f1b5f60be33924fb034496d2b8b7c54dd9336c986502322791c430893f2ffe784d43a3fbc613f5793e9d2db279f6594007f5f666e24f109fa6f94e7d01db5b667c775b0303e5896efdb544a561646d696ec4406fb45b2c2b218949ef1d2b8c834f9bb7f386b359c1be8ae863cbf5aa0e2cadabcb20364b3d16492aa6f0934de0c6b15f99291115c2e48008e6793ee9f29feb0dc4406d64ba95a242277e091c1117b36373885f9de812cd6da6e28e415f9c1c0946fe8acaf10b858e34d69c9c13c06751a71e3112a551cecafc0a2ea4b24467feab08');
INSERT INTO relay.statement VALUES ('\x269ac43dd65defe3d4afb683e6c3a1df', '\x2fd20cfcf604a1bf07ec0d97ba5d60b7e9e1e73f4cff909e1b150f7435beac6c', 2, '\x9601c410269ac43dd65defe3d4afb683e6c3a1dfc4203de32c3ef1520d8d8ca196776e115d829b55b98d88ae599de33d46654c98d1e991c420c70ec71591232744699b438ef1c7b19f164f95ece5c1bd21ec368f52f4f507479601c420658209697820158f83fc5a426358921689e02b15a290081c3dc11a3f33121cc6c420c86449e22104d21fbfc37e273514c420e629002a6a987744d0fac6474442805d91c430f37455a5be7cf406e03f353d7128653ab592452e2aef467c35e17bc0d61ec488a2937952adc7ce339669e4ade885c573a572656c6179c44022bb2195479c392f64db9e2d3bcd7d06352920aae124ae04557f5fed690a6fdc33ebc5559ae9717adb16a0606785d1297011e7dc234b5076c473f17a6c284c06c440ef4884b23a2167fd906c2f56f1588369c2b34847547e057280ab838239795576b58ad12ee1fd7833c5ad11ed2c746508d0a1c573ce94a135423ecc2c8d286908');


--
-- Name: activity_hourly activity_hourly_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.activity_hourly
    ADD CONSTRAINT activity_hourly_pkey PRIMARY KEY (circle_id, node_key, hour);


--
-- Name: activity activity_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (circle_id, node_key, changed_at);


--
-- Name: anchor anchor_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.anchor
    ADD CONSTRAINT anchor_pkey PRIMARY KEY (circle_id, author_id, time_ms);


--
-- Name: branch branch_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.branch
    ADD CONSTRAINT branch_pkey PRIMARY KEY (branch_id);


--
-- Name: cell cell_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.cell
    ADD CONSTRAINT cell_pkey PRIMARY KEY (cell_id);


--
-- Name: cell_voice cell_voice_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.cell_voice
    ADD CONSTRAINT cell_voice_pkey PRIMARY KEY (cell_id, reference);


--
-- Name: circle_change circle_change_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.circle_change
    ADD CONSTRAINT circle_change_pkey PRIMARY KEY (circle_id, serial);


--
-- Name: circle_moderation circle_moderation_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.circle_moderation
    ADD CONSTRAINT circle_moderation_pkey PRIMARY KEY (circle_id, record_id);


--
-- Name: circle_statement circle_statement_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.circle_statement
    ADD CONSTRAINT circle_statement_pkey PRIMARY KEY (circle_id, hash);


--
-- Name: circle_voice circle_voice_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.circle_voice
    ADD CONSTRAINT circle_voice_pkey PRIMARY KEY (circle_id, node_key);


--
-- Name: circle_vote circle_vote_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.circle_vote
    ADD CONSTRAINT circle_vote_pkey PRIMARY KEY (circle_id, vote_id);


--
-- Name: collective_hourly collective_hourly_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.collective_hourly
    ADD CONSTRAINT collective_hourly_pkey PRIMARY KEY (node_id, hour_ms);


--
-- Name: collective_node collective_node_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.collective_node
    ADD CONSTRAINT collective_node_pkey PRIMARY KEY (cell_id, node_id);


--
-- Name: collective_place collective_place_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.collective_place
    ADD CONSTRAINT collective_place_pkey PRIMARY KEY (node_id, cell_id);


--
-- Name: collective_word collective_word_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.collective_word
    ADD CONSTRAINT collective_word_pkey PRIMARY KEY (word_id, entry);


--
-- Name: consensus_node consensus_node_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.consensus_node
    ADD CONSTRAINT consensus_node_pkey PRIMARY KEY (circle_id, node_key);


--
-- Name: contribution contribution_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.contribution
    ADD CONSTRAINT contribution_pkey PRIMARY KEY (circle_id, contribution_id);


--
-- Name: guest_link guest_link_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.guest_link
    ADD CONSTRAINT guest_link_pkey PRIMARY KEY (slice, link);


--
-- Name: guest guest_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.guest
    ADD CONSTRAINT guest_pkey PRIMARY KEY (circle_id, guest_id);


--
-- Name: guest_proposal guest_proposal_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.guest_proposal
    ADD CONSTRAINT guest_proposal_pkey PRIMARY KEY (circle_id, text_id);


--
-- Name: guest_round guest_round_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.guest_round
    ADD CONSTRAINT guest_round_pkey PRIMARY KEY (circle_id);


--
-- Name: guest_vote guest_vote_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.guest_vote
    ADD CONSTRAINT guest_vote_pkey PRIMARY KEY (circle_id, guest_id, text_id);


--
-- Name: highlight highlight_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.highlight
    ADD CONSTRAINT highlight_pkey PRIMARY KEY (cell_id, is_rising, node_id);


--
-- Name: job job_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (slice, kind, key);


--
-- Name: migration migration_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);


--
-- Name: node_edge node_edge_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.node_edge
    ADD CONSTRAINT node_edge_pkey PRIMARY KEY (circle_id, node_key, other_key);


--
-- Name: node_member node_member_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.node_member
    ADD CONSTRAINT node_member_pkey PRIMARY KEY (circle_id, contribution_id);


--
-- Name: open_circle open_circle_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.open_circle
    ADD CONSTRAINT open_circle_pkey PRIMARY KEY (circle_id);


--
-- Name: takedown takedown_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.takedown
    ADD CONSTRAINT takedown_pkey PRIMARY KEY (takedown_id);


--
-- Name: acknowledgement acknowledgement_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.acknowledgement
    ADD CONSTRAINT acknowledgement_pkey PRIMARY KEY (space_id, reader_id, device_id);


--
-- Name: box_item box_item_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.box_item
    ADD CONSTRAINT box_item_pkey PRIMARY KEY (space_id, box_id, name);


--
-- Name: box box_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.box
    ADD CONSTRAINT box_pkey PRIMARY KEY (space_id, box_id);


--
-- Name: chain chain_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.chain
    ADD CONSTRAINT chain_pkey PRIMARY KEY (space_id, device_id);


--
-- Name: checkpoint_part checkpoint_part_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.checkpoint_part
    ADD CONSTRAINT checkpoint_part_pkey PRIMARY KEY (space_id, checkpoint_id, number);


--
-- Name: checkpoint checkpoint_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.checkpoint
    ADD CONSTRAINT checkpoint_pkey PRIMARY KEY (space_id, checkpoint_id);


--
-- Name: confirmation confirmation_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.confirmation
    ADD CONSTRAINT confirmation_pkey PRIMARY KEY (space_id, device_id);


--
-- Name: envelope envelope_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.envelope
    ADD CONSTRAINT envelope_pkey PRIMARY KEY (space_id, device_id, sequence);


--
-- Name: lease lease_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (key);


--
-- Name: migration migration_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);


--
-- Name: process process_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.process
    ADD CONSTRAINT process_pkey PRIMARY KEY (process_id);


--
-- Name: space space_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.space
    ADD CONSTRAINT space_pkey PRIMARY KEY (space_id);


--
-- Name: statement statement_pkey; Type: CONSTRAINT; Schema: relay; Owner: -
--

ALTER TABLE ONLY relay.statement
    ADD CONSTRAINT statement_pkey PRIMARY KEY (space_id, hash);


--
-- Name: circle_voice_taken_down; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX circle_voice_taken_down ON open_circles.circle_voice USING btree (taken_down_by) WHERE (taken_down_by IS NOT NULL);


--
-- Name: consensus_node_best; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX consensus_node_best ON open_circles.consensus_node USING btree (circle_id, score DESC, node_key);


--
-- Name: consensus_node_label; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX consensus_node_label ON open_circles.consensus_node USING hash (replace(label, ' '::text, ''::text));


--
-- Name: contribution_exact; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX contribution_exact ON open_circles.contribution USING btree (circle_id) WHERE (NOT is_indexed);


--
-- Name: contribution_nearest_384; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX contribution_nearest_384 ON open_circles.contribution USING hnsw (((embedding)::public.halfvec(384)) public.halfvec_cosine_ops) WHERE (is_indexed AND (public.vector_dims(embedding) = 384));


--
-- Name: guest_code; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX guest_code ON open_circles.guest USING btree (circle_id, code_hash) WHERE (code_hash IS NOT NULL);


--
-- Name: job_due; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX job_due ON open_circles.job USING btree (kind, due_at);


--
-- Name: job_due_in_slice; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX job_due_in_slice ON open_circles.job USING btree (slice, kind, due_at);


--
-- Name: node_member_node; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX node_member_node ON open_circles.node_member USING btree (circle_id, node_key);


--
-- Name: open_circle_public_id; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX open_circle_public_id ON open_circles.open_circle USING btree (sha256(('\x6672616374616c6974792f31206d617020636972636c65'::bytea || circle_id))) WHERE (sponsor IS NOT NULL);


--
-- Name: open_circle_sponsor; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX open_circle_sponsor ON open_circles.open_circle USING btree (sponsor) WHERE (sponsor IS NOT NULL);


--
-- Name: box_item_arrival; Type: INDEX; Schema: relay; Owner: -
--

CREATE INDEX box_item_arrival ON relay.box_item USING btree (space_id, box_id, arrival);


--
-- Name: box_visited; Type: INDEX; Schema: relay; Owner: -
--

CREATE INDEX box_visited ON relay.box USING btree (visited_day);


--
-- Name: space_person; Type: INDEX; Schema: relay; Owner: -
--

CREATE INDEX space_person ON relay.space USING btree (person_public_key);


--
-- PostgreSQL database dump complete
--

\unrestrict 47JiewPWXW03Q3wXMokGIyk0ll2AbrHMCwvEvzfcnLK1oPCAZxMp6lyoiWFOjZU


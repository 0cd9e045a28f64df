--
-- PostgreSQL database dump
--

\restrict JXczgvWv4ItFmVSBjI15jInDw2EUrDhCTQeuShood74xNxXw4fVxufO4p9SA1ve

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
-- Name: cell; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.cell (
    cell_id integer NOT NULL,
    parent_id integer,
    model bytea NOT NULL,
    centre bytea NOT NULL,
    is_split boolean DEFAULT false NOT NULL,
    is_emptied boolean DEFAULT false NOT NULL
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
    cells integer[] NOT NULL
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
    centroid public.halfvec NOT NULL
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
-- Name: highlight; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.highlight (
    cell_id integer NOT NULL,
    is_rising boolean NOT NULL,
    node_id bytea NOT NULL,
    rank double precision NOT NULL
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
    CONSTRAINT open_circle_circle_id_check CHECK ((octet_length(circle_id) = 32))
);


--
-- Name: work; Type: TABLE; Schema: open_circles; Owner: -
--

CREATE TABLE open_circles.work (
    kind smallint NOT NULL,
    key bytea NOT NULL,
    serial bigint DEFAULT 0 NOT NULL,
    asked_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
-- Data for Name: cell; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: cell_voice; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_change; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_change VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', 1, '\x0afdf92babdd3eee', 0, '{"\\x0334a6d6c9cdc41f2b1862156e274ea22bf1976b670e434fe1cb146d93d72ac3","\\x2168d23deb8cf4ee6af5eb884b210e982c4cd451680d56f6cf557c8dff3e4113","\\x1e1b8c28e2d78920eea9c425efb67b564f870a1d03c76b83f8074515cc20d3ff"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', 2, '\xdb9e801b0be3af60', 2, '{"\\x117404d73a1668f728c748b99ea13ebe22b61cd1d170e9037887402ab6073579","\\xaa3ecbd22d4f8820db352102eb446181d3ca8e2e231803de371a079249679135"}', '{}');


--
-- Data for Name: circle_statement; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_statement VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', '\x0334a6d6c9cdc41f2b1862156e274ea22bf1976b670e434fe1cb146d93d72ac3', '\x9601c4100b7bb8c15002374e054c67d0b141a0eec420aeae163109f14ae2db1f0fe984635ecd85cf128b47a1b621c4e884ac171003eb91c4202fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a9601c42054916a163389a4f477729b11838aa7ca9fa2ac33304185698fa0a33d05011e93c420f7185c9efca496bc60d14fa500628ca1833f9669762afbbf48629985c19a146ea342656ea6777269746572c4403872692412009bd9ea861c37f39d01c42d00a2d574e4065799cc83418e323c1c23acd069d55b118a7effa8ac4bc29844673e91371fd7045d66e386a97e57bd06c440a4fdde678c68d8e58399e7621e549631bf7d3b70426ebe6c7b1a31b9aaeed8435eaf7f4a53a58e97670987895858b13667ac04ef81220d43026383f5662f7601');
INSERT INTO open_circles.circle_statement VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', '\x2168d23deb8cf4ee6af5eb884b210e982c4cd451680d56f6cf557c8dff3e4113', '\x9601c4100b7bb8c15002374e054c67d0b141a0eec420aeae163109f14ae2db1f0fe984635ecd85cf128b47a1b621c4e884ac171003eb91c4200334a6d6c9cdc41f2b1862156e274ea22bf1976b670e434fe1cb146d93d72ac39304c4105dfcf29c08e9372618db5220303cbe8a9192c41052dc7a62ed9717c121313783ea824d93c4504452d6b46d51e1951ba16c397f5ef7b123d6c0082b4ea4413f6a851c774e6f393edcf87a0720db080d31aaee31793d8058dd17b14daba17d7e649bbdacdb99417728cdb5ded8c3d01417e6149e845d75c4402a7823aed7e6bea08a8b11ccb1a1e9c8fb4bbe26af156b025a73b8a62cb65fc4cab2148040524fc861696ded8825087f359480127d18bae14b2062814730e80e');
INSERT INTO open_circles.circle_statement VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', '\x1e1b8c28e2d78920eea9c425efb67b564f870a1d03c76b83f8074515cc20d3ff', '\x9601c4100b7bb8c15002374e054c67d0b141a0eec420aeae163109f14ae2db1f0fe984635ecd85cf128b47a1b621c4e884ac171003eb91c4202168d23deb8cf4ee6af5eb884b210e982c4cd451680d56f6cf557c8dff3e41139304c4105dfcf29c08e9372618db5220303cbe8a9192c41052dc7a62ed9717c121313783ea824d93c450e27194d77df3134a3bb9d72dce701816b4b6822dd40120836eabaedfdfe4cf463b2b198c20fb81e045d298b55db92b4735cb6d9d73f517e439b6a3eaa3f5a7785f6923d23f8bcd2cf2caa52560894d76c440db1136b3535a9f834f2468404f97dcb00ea502fe2693fec9bb97d9c2a435818a43e6c08d8f4a7c005da06fdeb8fde9f1b22360a46430fc4f3fc6255175580806');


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
-- Data for Name: consensus_node; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: contribution; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.contribution VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', '\x117404d73a1668f728c748b99ea13ebe22b61cd1d170e9037887402ab6073579', '\xaeae163109f14ae2db1f0fe984635ecd85cf128b47a1b621c4e884ac171003eb', '\x29467c0f02a27116fe914427aa16a632', '\x0000000000000001', 2973, false, '\x9a49414c24f5d6ee', '\x171d020747da5a3094e8a6bb034ff71fb91be4793429c14656a88b7ccb1dfbacd09d3dcbcdad0b522fd330254a64ca1993dc338bf5ae63e20b2fb8b1131ce205', 'The mill', '[-45,36,-44,56,-24,1,41,-37,-17,-17,41,-36,46,-52,-22,-30,13,33,-22,-57,-48,-7,-18,20,22,73,-50,25,4,-44,-6,51,37,8,18,61,26,-4,25,-19,21,-47,26,-24,-7,5,48,-26,23,29,5,20,-9,35,17,14,20,-17,-14,35,-35,0,-90,55,15,-31,-10,18,-15,-36,32,-41,-5,4,-6,6,43,-39,6,-21,16,-9,27,-11,-53,8,29,35,59,-3,-22,-24,-70,47,22,16,-22,12,-41,122,-4,21,5,-30,51,-27,-47,36,-6,-24,66,20,-44,38,10,-29,27,-58,-28,32,24,14,-94,-4,-57,12,-7,0,-87,-45,52,-10,21,14,25,-11,16,-3,44,35,-69,5,41,-48,-26,0,5,-45,-64,67,-35,-2,1,-21,43,-41,23,41,12,44,3,-13,13,23,-11,-29,-32,-29,-62,8,2,36,-32,23,24,15,32,1,16,10,-13,41,23,-9,3,16,9,-8,3,29,-7,127,86,-1,-11,-10,-3,50,-27,-18,23,31,-21,30,18,47,-66,-16,56,5,-23,43,12,23,-40,0,23,-24,-49,26,30,19,-90,0,-4,5,17,67,-11,1,23,2,-38,86,-30,-14,10,14,2,-20,62,-11,0,16,-1,14,-24,-38,-37,0,-49,-10,-68,-42,36,-60,40,-14,-5,13,57,10,13,10,21,-15,-5,49,-45,1,-22,-25,32,40,-47,13,-29,-38,-48,-7,6,-24,-24,18,-10,45,18,18,12,35,-18,4,-57,19,20,32,-1,-59,-32,42,14,34,-22,-33,53,-60,-9,69,-21,31,38,23,0,6,26,-65,-9,-21,33,0,-50,19,-40,-26,23,23,5,0,12,63,4,-15,-51,21,-6,-51,-54,-50,-23,-17,37,-12,48,0,-21,7,-35,15,22,55,16,10,-36,8,-89,-28,-19,13,14,-22,-27,-12,24,11,-35,20,-19,-16,6,-19,-25,10,69,30,11,-29,3,-7,-38,17,25,-23,17,53]');
INSERT INTO open_circles.contribution VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', '\xaa3ecbd22d4f8820db352102eb446181d3ca8e2e231803de371a079249679135', '\x54916a163389a4f477729b11838aa7ca9fa2ac33304185698fa0a33d05011e93', '\x4456842bf27e9f190cda216c7eb93a3a', '\x0000000000000001', 2973, false, '\x9a49414c24f5d6ee', '\x7205dd90bd3737306d7d277af60d12e4d0f1a62990ecf390aa1dc9753b8c60af5478d1aacf73811d0c400857b9a58674fcc918bcfc400f62d266d0a950221007', 'A mill by the river that is old', '[-19,69,-56,41,-25,-2,15,-27,-47,-42,23,-60,-23,-14,-72,-3,-23,21,-4,-39,-8,21,-6,8,29,54,-56,14,37,-10,5,92,8,-8,56,54,20,20,14,8,21,3,21,-40,-33,34,35,0,46,23,-2,-31,-40,8,-21,9,-5,-20,-16,40,3,23,-98,11,-24,-45,-5,21,-6,-74,26,-12,-27,-35,-38,-51,47,-24,-39,-33,-22,-26,57,-15,-35,48,35,2,90,-37,-10,10,-73,12,71,16,-15,24,-29,42,-1,12,-3,4,60,10,-47,58,28,9,30,-15,-34,42,2,-26,-18,-70,-41,16,30,4,-76,8,-30,66,79,0,-46,-68,9,8,38,-7,42,7,16,-29,2,-15,-87,20,16,-77,-13,-61,51,-52,-43,4,-48,-54,18,-42,32,10,32,18,22,-6,16,-26,-36,38,-5,-14,-8,6,-15,34,20,21,-14,-10,52,21,27,-16,15,5,-29,55,-39,-17,-20,44,-8,-7,27,45,22,102,127,46,27,16,24,21,-73,-40,27,38,23,21,51,13,4,20,45,0,-37,95,48,-17,-7,-49,37,-18,-17,8,-1,-26,-3,0,5,28,16,81,-2,-28,48,41,-10,41,-52,1,5,35,67,16,43,18,-31,6,-27,64,0,-43,-15,-9,-41,-73,-37,-59,-2,-65,59,-36,-72,-11,70,-41,29,31,19,15,45,32,-38,7,4,0,22,17,1,27,-13,-21,-27,-46,22,-7,-44,-13,12,26,-20,-5,45,59,-24,-19,-73,22,49,25,-2,-62,-9,38,12,66,-8,-18,66,12,-5,20,-7,-39,27,-18,21,6,7,-79,-97,17,12,0,-20,6,-58,-29,37,-15,44,41,5,9,-1,8,-50,2,-4,-67,-47,-86,-32,-35,53,-1,40,2,-68,-10,-20,17,32,-12,33,61,17,16,-5,-39,-60,30,-51,-25,-27,-9,-27,-1,25,37,-38,-40,-33,-36,14,39,102,29,14,-24,-20,-74,-42,-18,12,-50,-8,33]');


--
-- Data for Name: highlight; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: migration; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.migration VALUES (1);
INSERT INTO open_circles.migration VALUES (2);
INSERT INTO open_circles.migration VALUES (3);
INSERT INTO open_circles.migration VALUES (4);


--
-- Data for Name: node_edge; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: node_member; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: open_circle; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.open_circle VALUES ('\x2fd4f59a293dfd11606c279dba5bf841c304667bfc3520190546b8cc29d5eb2a', '\x9601c4100b7bb8c15002374e054c67d0b141a0eec420aeae163109f14ae2db1f0fe984635ecd85cf128b47a1b621c4e884ac171003eb90980bac546865206f6c64206d696c6c00a3416461c4200f200fc888d21aaf86e289dc33a29c03ffeb9255d6728db0f7e15527c8d5823894c41052dc7a62ed9717c121313783ea824d939192c4102016e51d95cccb5e1d6f02c11f2296f6c4507532a257a8ef3ead469cbdb7994d4163e598ee558bebdc24937f10f3bd75e40022635c6873d58b3ea545fc097a6b2386e3ac3c323224f3f097ede94d5de3a4a73d74f2a927400b99e75f3d9915de370690c0af3132372e302e302e313a3434363039c420bbcb5d4092a4deb0d147534e1725fb4b259108be3d8f1a0ebb55339d082f88d4c4402ac1420ae947107c03baed3b362abe9c284fc69174d3ccdd37f8df642b4326eec1037472d516b67c7441f0ae73c606283bb5050e801b9a4ed1dc5419553a380f', 'The old mill', 0, 2, 2, '\xca57c29c6e8bda12f9b2728ac2919e67785d3284b6ce5478fe23b9ef4867a3ce', '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '2026-12-26 18:39:28.614+00', '\xb3520f1d6eba6951', NULL);


--
-- Data for Name: work; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: acknowledgement; Type: TABLE DATA; Schema: relay; Owner: -
--



--
-- Data for Name: box; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', 20813, '\x79b12e4460c7992e5b125f9334c5bc06', 9, 6676, true);
INSERT INTO relay.box VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\x4cf58f94e1d2dcc5b5df25e2dcbc1c309b238fe2339545f4f387255803d9c445', 20813, '\x00000000000000000000000000000000', 0, 0, false);
INSERT INTO relay.box VALUES ('\x2470e2979f62008570535820ba55506b', '\xc201d528170f9b55b3374ee74696c425eaab864414c3b04468ef39b4d5f5069a', 20663, '\x7be17121fa1dc0fa7f200dfa84e311a2', 4, 16848, true);


--
-- Data for Name: box_item; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\xc6866f11db1c28c5b567511601a535df', 1, '\x2759d12422185930ed0ecd507bc533eb0e103d977b88695bd081ec6d3e86235cbedbd6d0166fd8bcfaf57b01c4274c4b81d586ff8be18650814f9061dd77cf263c9c46927604b2da2b71b80a72f3c4a545e2fd67ca1a60dabfb1b8629d9ec52186e623b7cc679711198088c3238f00134a234302e51aba2c67008c2db35b1c9ead56536bfab403a08c5051c833e9e6095d99e89875f9ae8901ddc196ea783f1c2ab87365515d301d19a17e481a5764cd2e5319483aed72016c8241ba74b50a759d8798442a497080360b9796fb60cf2cd17c606b4c0d0744ab4b939dea9a92ac7f3ff39543a72d25536c1649a17faf7097e8ff7be5139055bbba667d995a6d921f3f27f1288e49376457ed010b4bfe1270ffb084a03d96f886de698f62d3ff1b7c01ecfb01e6ac5af0684d90b86a87e27f601a8506f658c4bcd03d52c625b4651e743f40194a67b95f17e6e6800b252f38c2c047e2715edcdebba38de75142384ef628c4c23152c6e8b12cd09402c277ed1b75513848d8f8d583183d6791a513d15cbde31999f04d421dd5be572d6e3c6ae6d29c10f759b0996c8e5e01588d65a0d45de7de9ad3adb8d4713e5edb8c88174f490bb622d024828632445f053bd31dd3bf0081c329a9e5d1825bfdd3e7a5d7b0b54125224ffc8268160884858b26cf2ac86da6e4af6c9330b2c62b671a22bc5784d1ae24719077f5d2e5970fd2cd729c98fe7d574aabcf789d81161dd0e7', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\x08ae752e1492f1fc641dadc4adbba16c', 2, '\x1df60423767d0f024d65863be888212136162dc3f99041550102d44f2670311bb00bdfe2b6f87a9ddcb94106436c78ca909465c2e56a6e8a99b0d832307aef1286acf5b67f457275c22a775625546832904e339ad280c759fe72871a60e053074adcad7af6cf42148e6ef5b6ee62abaefdf02cd9a496d7fd866d2d7dbf9e3b7cbf090acc84a66ab4db363e6f59663761067b915cf831e639e596160389440b7da10772a0f3715d7e3d47a4551c44999cf7ce87bd7f6f9e6948e25ac0116ef12e1ed4fa88fa24e394dd5a9d106a8d1cc30812f83e10c1ffc7cdab450e6d4e478e3d3d055dc09507df134f3c2e10ed4262ad8773e4fa51abfe3900459ffbc8a343afcf5eee8046faf94c0f50eeb0ee47fe0aaa2f29383ad77cc1df77dee902a403506bb7924e6627e06d2c1a14127bc1f75ca6f8b912651bbd8d12cb3f18a95d7dde04a6df69f4a8f4fa9decfee5c699c6e6c8eaf213b11d99cf7a41bf2e0a346fe33d857cba62cec1e97f53e12d102db45bb0563745bde9fc532b1a6b6e027f1b2aec7a1d94142a0b108bff4de1d71aa006cbe44dc5e0f85077cdcc3b91e1d59801baf5e1366db2885d5e67471380d4e89a17a766fa45bfb0b7ae57162a55328704d5fbb44cba578a18696d49874b24be9d4b1012cd2b49239cd263cb6af962e9afa862a559a111cb4091ce56bf087fb1d9c71727082f3364dbc45a2c70ec52c08a9d28f9f3108c959bb850fb91165379', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\x778b33938470c0d7f234654030a85a93', 3, '\x3a00bb9c4ec5b86c0310723cc208aec1bff2761e1386838cb8e3f7ed32a3df7e6d86774188b38af5b1672e6efe856e036a1e25b101721e179fe5053d2571f74e920e56cd418d6a7a29dd434778fdf0f1f1597d946a08ce7cb04912bd66c167bbdf676786e72430b0f75552645ecf7b4966185737c33748dfaebb569c21ef6e5b7ee31861afbfdbf9acbf6f571c3f926e3a4ed90a4433df064c6f7e2401a3b0d8290db9a99bbc6c4a25d042d0691cd3f7cee17648868ae643ebc17b219c01306d5011e0ff16b0cb0ed42994359fb52ced778f385d9c87da7ab5391e7f967944471a7bb0958af574960b8b72c7f306e03bfe13fc946237a4eaad48fbd3031182fa3d04935745ec4892d5a243a8fd28da665c8436fb19f15baaa6ee6c0bf77dbf794dfbda59d356cd34d0cd081ccb55ff4be6a07e44ce626b91800ab060892727b1941f68d0a91797257bd8d36b70042d966077c97f7462b51fcad8988d0d50f5b051c13a934445ce8a3aea1c1100301645cc59c0ec8f5891ffba16bfc98915ebdfb5343a7ac0eae83cd8792f8e5d7186eee9d6813f95fad8bb9a86f82d0cad8c0bab8ea5206ce7269414cd6da8538cf397a075492e95e1f77bd960c6018ce10f155167321fce3ce446c05e2b64bcbf23b27671c7aae5138576680b1b34df2ea647bade590d78e73683a0c1f4634e970344e5688b4969859c345bcf9edfdcaa5ff034f9a3d72d08201a1cc35cff3ccecd72', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\xa4f82d4090a9e5b2a85e797a828b328d', 4, '\x0c781431314df13890bf3624ffab019c8f4d68365291065d67f9118d81d461daf9f4ef216701043a03c66c4b6674bddc9f30978076120a6195f6452edb2e7ae4edd56a7b10502ac16ccc52711d5474c26cc55184ce4a474d460c1c2f2f887f4f2abf3995b742ac9c1c55dad736dd693b211b23dc32d3cf3ec93ee43a433d1872d05bce659c51bf24b4da4074b4cdc7a50d550d6920d8c9052ff9433707c5cfa7236c35a543a257a79f52d33a31bf28c24338f5d65e7b2fb39294d9482464142e8df0a0985b004c30478921dc9230d7ea875da199a8fff97b7c93b6b792d8246765b72604e5ac64f116bcfb861a5bcf292515a12fb137eb12093e17243f3c144da4b85f1ed16b6b4bd3379751c79690876379f60b693a4ae3a16e6b3494701ce1eacee0af982e997bc2dce8206eade90737c351280ac34006c858fb96253d2462d9db69043661652be665b2fade1824cdded584da46d00185a6be1dcc85d18bbc0575cb34ac405a020b781aea3f58a75f909ce64ba37e30b2692a2adbbee672d5b86d6eec98d306b63b4c35eb5a88d86beacefcf6ceea805e529cbb3cfc9c9dd78743b735ccb237842824a8e9324b8678abb3cb4402039c0f5fd471ded587182e9d95aa95ca7a65bd5e3e4b9421adf7df96c492a8b56e86b36c30bebccd0b63dfbfb672c39ff01d0be77a71be0296a77e4096673094d7037e3956061ce5270e9effe6b94e0ec9b1c244b93c60df0a3cc2', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\xd44ed4b6117c62d80f183ac438902a09', 5, '\x7461825093a00a46cef24c402289cc026fc0db21c1b2b86be608897cc6a6860cbec4578a02cd95b267962ae03524656b9a43df89b88b387d8cbe373c2fc9a3eddb1fe6bb373e1a34c3b8c61d0f08392b3fda04349157c61e9c7fce8604d67b5de8448b38dee3f34c5529a56294423c00e8deb15ce3b4defa5470a5a9bc596a7c947af5b466584e5448e0caf8687132cd1099da707c69a79ef29f97671c7e4ceb4d6d1c0151847aa6f2bf227d46419d748ad30f84a36745b28ce9752779b0f540d08a9d97dc8dfd3964ffb980e0a7195ba96164185cb55918b907ec2c890fb2fc3ea0382b50976d75fa519809f0254d287e6b517d781132f844e1a5f5e6feac96f3337e983780904961145b6ce24480be9570a754ffe867e8cfabb52ba057911f6e7019ea7bef26b4e7c54058222e7fbabf8b2a16bad97dbf7e45625963199f2882842cab3e180ea895f168c83036356534fbbb8801be3fb73df8892f1b5b6e598ae1e330752873727062a51fec67bd0cdfa223a8d6f1a2f3fcc648db0d57084d59ced60e5efabf53c6deaa59e464b356f9991b1972146715a46f09adbd12090588eb0de132047eb4dd870791abb5f6bed96df7f400c75484d417c9452bf3376ffc23847a9fa3d859629a683efc1305a5316989ab4521c7aa5b0697b77145ee679c63dd988fece90da4ba1cad6f5289e7bf18c5ffaa81a99fe786ca68b9c1b97b98281e1e7b9820e95b7d60134f024859', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\xd7a2aa59afd774d61611dbd2068fbc4e', 6, '\xbf4dc4428dccf87eafabc708210a2aaa5eedab7d0773f0d696b28c5e7b3f831ed9939efcb007d8aec90ac4f7d61a7a990a4970521cc945e90d1b5603fe02b273df4ba223414294eead457b72c9e44ee934fe7ffb7327fefdd77012e4005b607327fa19ab8f20c3c269794f3de1c223a3635958caca20573cf2c1ba52d8eaea85006f491f76b953d30038f46af1606f795ccbad9af9576904424e95d78777afe565287c3e2f7d78e62d59c6a908d9185e5e6e31e8104ca9ea30bd561fd61e2193df825eeb18bcc3c9d5a7791e1f8e65e4db27538031b458c7cafdd727b1e84605c96ed4c9eb8627b047e15f483f1a3e5cf2e1497749068369225cb15fcfb260bf14985d0269dac6a8589edf20fea5f70517ba367524e22d215f7523c439190e1a769ce4339d29f85464f62e5b563e36a2f5d93201d0dd0fe6dffcdfff475d37fcbb65cf3e30d643a1c35d501c70362725a7cebb8424035546e728b104f7a36953623831c82751dae72dfba0f634747a5129caf252bf5f633cb2d877dce680c919c4d6f669db2dcda8eddf59baecc368a6bc014229fcfab04786e3203585d510e00590ea3c4fcb750e93b940b42a6f6839e81bc26a2a997a73ba9f86004f98e04dc72fcf368bfbf89da7cb7695719ff9e400ce16d1985d5cfae76c8842a4e39099a8e0ad3dc54d7b42b6b8cc278baf62b249e3c0825c736af4d9c1a81231393bc8b253ccc3821839ab31d24ad6b7169f1c', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\x738d484ba4c91c793e9a97d0593fb8d9', 7, '\xf6079585d9a325ff7dc924894788c8a5a46a96ffc32f5daeac4e66c8207e8541ffd4576b846f7e88a883f4e28cc96f16ee701b6081e0af68cf5acff61e8c0bca6415679dddc3c87db935d5461e6d061696fb44715ef0057a5d26277ab8249b7f4b3dcca248ab4f32b5d5ffbd6e2ccaad9eaf1412276dd2b6acebe4fe692ed60a1f2a8ea669b136c4f014e3fabb0efa7735e9460f1054038df5188a1bef86170a2754d4886e2b03da75c77480c06572fb60d7d81520a448c6b9bd3595850a6abf7059ef0646c34c6ab3c422d56b254900ef9878ac2752ca4dd8b17899c2f831e423ae3c6342b5f294e37dd8c901a99fbc5e31c44501ba0f71effdb4e8e394fec4ecb1857358933c0387f74424032e5388c3c89655dd14493167c6c70f2e29726016bc218b17d8c281eff415d18349c0d000a854da46e80a5ec2bc2cbf7a198f576bb2b409570a2ddaa65f40d652b39335137fe6df9ce1fc3b0110d1ab27736a1ca8b2caa814e52f9914ea4a10b508bf8c8fcd360bdc53fe99697e1392748eb2474344dfc353a2d0153dddb22791dec48e9bf5253a6f80617fe1556c0796450218625ebd0a46ed362550900a01a9586a97603e024cfd9afd4aa82e66f8732615a88392c75eb3d1ac00c48b8103f746a2d171fd8a969c860e06552dcf8afe6b0cfe63779907bef67dded73b50274544af15f05b9e0cf5d176f54f76bc4d52a9c30572798abb2ba870dd4ada523b3c66d833', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\x7afdf89b3ef3419a0a6a0e76e6329dfb', 8, '\x979219377bec7937068eb15648215ef396e8bd6e2c9a98a3cabcaa73889a550aad5fb08a4b1c6f3d9f8c79f2a23a016278dbb8e77d8da62ab489d1cf1fba0fc5348f3788515ec2ff278922991f4926136421bd638d53dbe45689a096b5f7e413491bbeac98d05516143a49520d417737ab1882c2368340fdade6795ceb25a25d6fbe1abb44a54504f151bf8b88065cc784e5bbdcdc26f0ac25b4e5ba3ebb21dcf68cc6d309dca4565bbc8204ca9ca7d47c715cd673c45169765e392e7b652b09bb3958fc128d6c4249d59017bb93dd3804a198c376066d8bc3d859bdcb8bb68ef5cc81f1e1c342473e602fee7e5a4d595d72165370e8100d8faf12e6d8764875628a67315a012e61160dec7e1f9a14b332fe3d95516fe8b04690cf310c43696f4e4238292766efc8fefd1cdbf9e4b042abe88d47e175c79119d228c3a6aaeece8e28d97254004bea93ccba991199aeae0cfd45823244e0c1682e4f13bbe3d7f15a5cfa232111a5d8778b7fa97af19784f91e71e2f0be5ee3cfa869847429af3913ba6c54f19ac2e4256534e5f8d9df585bef96737bde49205138f1371cc320d9548f17285ba9ab5770808e429ee51cab16f80599a9680aa7790b4622fab07758003c59ffd935f6bed5e2eb6058abd913578d008beb21a4c743306cae9a232029c9e29daa66e7706db2003dc9a44712322e091c96fe3df1c9912df4604df15c17d905c11cc0413b157307a6c4c9ae7fb7f9824447b5bcc82b12c5790ecedeec402d7a4a8b168da8f853cc6169aea189dd3b1f3bb1236a5f7fdf370f681aac454051cd72d80d3c9bfad9809ee68d86c333a1a227c09a5a52ca6dbf3f752831a3d62a0b25019208f8a47328f3c548fce066f08d6ed071c9877e7ec26635d3f21c44b92605c539bbf671a7b5813d78616043b76ac5ff360e0b8f695eaaffc69443eb69429b2277fd599fdb799c8f1653c7047c29903159b219bb75fd1458ad3366265b41ca7e69247e7b6b7f57805da04c92b71fcd86f6ad222c5bed41e8bccc97c6ff7ebb7fca5de74aeb0723d36164d2db7cdd0a25b80f181a7b9ef073bdf4e38542cb32b97f4a7a0c7c39950111ce81f5a41498dbc9a00fce79233e75483616855c78743fc2834c629ba1218b58920c92b53c08da4ce061be02f9b8fa6ae0db3daaa0dfdc5cf12d8ee5573d63f5d95266948ef7a785f11d900f8ff5d9740d7ae76a8be960c3e7e3cb04b3b1b3e305aa8b31dd4fc45d750503302f0cdde89be4051de1e453104b5ebd0ae0c1e50153c4afa3cab9dd6a000a928666cfbcfd80edc279d6540b4be47ed720f43f4a63ac10ba26d4dff6da38712280e43bdaf9746cfc462af1f429850bf80129e6367082f1b0938c091da9784889d33893f613668c581fd25da85137b44d40f89f0128646f435fb30065695dc284114a638deb9fad2d5643fdfb3f71538612e2cd196d6c18d1', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\xa0544d04e782819582185ed6a59d94e6', '\xd72c9c189561dfa566d9d5b26450d65bd1162ac547bb341da016cb950af58d51', '\x6e76e4979f012e9ffdfbc7cbabeaf3ce', 9, '\x8b457e640b4a0798debf7fc109128035d9ec6fb1214e7e6e57c02eb4321856560e2091af28745b709609393e27223f64dd7e8857038037270cf762f6a40b44fe1be0c4d43c8d9f992a9141947656bc0a5b91093b77ba6619e012cba117e2a67d0df2335adfb9f320b2ec75a7c1219e86b7cfc07f5e8cd9c41d5efc6e5fca0e0742a8dbc169054fa88d883441625ec643f85952c6413afe098b461baf2a1939e2b9031938b64433dce23d51be5d4e83bfefc964942276837cecfc7f686a6d130f91834ac80803e07ae27c19ef3f7e3e40303e4e402408f50071f734e570692a6a6eb07510368b42e6f42d2d95d4729e992e2cd30b0eb5cd6355a44bb91f6959bacd191f09e615a319cc06fa52e87bff86d31b856f234314c96ad17f86a02312e175be69f52833d566207226db63b7243601df3b952e6855650d644240a3ffff545456d1c60ef54a0172b9d58a7cf13a5958d7a0e38c40fbe2cb507f6f4b4e5c4e0aa9b42a88ddbf12492c9b5988702428b1fe4225eb3a4f58c345a0189354e7aec35fa5d3f900214bac7f64b3ee2c8085f62aee26ee7b1b1c64e4573706dce2be0e0bc19fbb45a45416de23a3c03996219616fa03f2a1ac2cb5a4f79f4aea7d2b6b00f78f83b4717627dac6b42122ac1391a5e4c57f4494892272f61d5ef1b972113895c02414e90546163e5ed4bd46505cdf400707fd755973455149f5811cddd99369199f2b40d33b785b620b702a60c71cb105bbf5c5fa4ed325ad3d7ab794b5b65ac63e127c94a4939d83968131c43f8351e8221ad002b4a141ea60aaf665220ca718554b5c39a7b76fcae58d4814637f7727ce4678494b77d609cd29a35e7f09009f7aea8f2cfac1104908655276fa9d4ef691408261204777d32a4d70f3e2681d2ecfed1bcdb923ad6f174408bd0854b936ba2f6ad9c44109a80130207fad5a310b3f8549cce2c24dddba80519bad018359f4d9058f1b79a825dc3d89ad1967b52ae2889f70bdcb81bee37fb4b24443273d43e8aa239959fc83588eaeecaa413a834f2c87f5230642416246d3abf50d45869b5ad049c74d321ad7384c9a2fbcbdf561320d78d673cb1ea0460094dd19581f2b35414d89dbdbc7fbc04613df8c6410c537252a5d5d18b7d1e981e163159beb21d42936591c46e456b949aff19f3742b3a632e9f06b79b030554c4bd0daac70f6fd6d276dc88f825c715c3273a737f8bb95f6bdc3ba32d33eebdafd70d7435b9d05fd514b1843ee2c53d43e68254403e63bafe310c368a0cff119259bbb11974c4435ccf1f168e3e8f9cbe46449643843f522f5600ac07691bc9a441908bb3529aa5c36b0448dcb28bee1d0ad5d232e45577afa36a5ec407f515a8c779c1ac681c2702d1180711f7ce6a8463a38fe9fec96746eabf62c17a65fe5424c245267dc5228c85344a24ba7ca58bac777d893bcdf5760d036a01e602f25dc', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x2470e2979f62008570535820ba55506b', '\xc201d528170f9b55b3374ee74696c425eaab864414c3b04468ef39b4d5f5069a', '\x1e547e1c799c59f6ec1a39ebbb1307a6', 1, '\x82a486e53240d16489df6f56965b5526e6ca159e0862c04718534d116ab5f091e3c1bb2eb54b041e6a01d23d0ed4f20043557f715adbfbbe756d117d2f118eaf20ffd4cdad32fc5137a22efbb45ab8b3619c27e7d858c774934930c1a55fa3b673548dc963022935037fc4661a470c54bf52204ec44ee92ee1ce3589e07a0059adc4b96b9ab908cfb7d561acb928b05a99e1029283dc8f7d0850d129c9c97574d89cb7e3a894e619f862fb0c24181d853340da756002814adb7fc35504569b43561463326ecd3002e57db851b7f1e463260763aee105cabdc557ea2be2b3219ff94e85fe023ab764d1609f3ed5ca93a4d429efdaa72860c0b126f1696110fdcd91f4ba75935c90571317c298d4ca30eea4d98350e99ef9fd4f1b61c14f0912153e56a45f8a3d1107df3521136bca18a97544839bddd4a2192ab13dda65240f4003fbe6c3dc8cf65e4ea43f1a2c1aac0f26cc990ae896af00ee54c5dbd3b80d78d9507d08f7fd70ab9ea4aca68771758a940d5c24c7c64011cf860ae377527a5c840d862707dae91012cb03236226cebf14a8748b2ad6a6dbdb54f157095046883b1b76d6e81c6433d838331d01d79c303cb65ba44460e8055957917c49f24798dc948def0825e0f505939e1f77a841ad4948f6e51ef07eb0ee9f17c01f6f7a0f6e86841909acf4fca0f92d25e2651e41e07ee277b27855f485cc041ca6bef457714b77a29d57bc6bf05616e215ca672e1f3fec7272731098b27acf18b03ce5da9af8c9d4de4bcc02f7360fe5ad815c007f64e46f840f6687d672dca576eca6928c2e97c19807dc4ff432a0ffc90f2090f785223862af72fe3b3f720debac9a2a5570ca1ca12f176a5114cd754e6982dccb0ac2b7bb5468912bc8b187b371c5f5b022b0e1c584d9525571d1a682297779968398b5613816885a156876e670de53feb7e2bfdcdcf5c3495c27baaa142df39d14c143b7e6917641a1e6e33f9def652d7c47133422f108320fa8940692b40ede15ef85e7ecf15bd4a43f6bc74e111616b7219bd6b3b66b0f250de11883fcf262c28e5cb3f6b9a7577612f585ee0fa4562effefe9765ea47f56ff5af60c7292375bd43cb09965f975a4a6bee8e7cd8efdf564ed99ffc7f0a3f5b0d8f979170d4571bbdcbf91e2bdc927e86ce000306df485b361b0111d77d791d72c3227f641043b0c69ca914d887d45bd0db18aa9807ebda9e6a84aec5976c773be7d76d635ff07f1d17f9cea878fbd355f89a223afffc171e42f6990b25383b48d42d9ebfeae8c615906d1f5543501799ec8051035ef2b6795e275ecba2dd3608d68c9e99bb07491710c917828ec81d89eff6df3906d85451f6990ed839a8db1e12211215c4c225c5d28157d929e8bb0a9d278aed98b2f1cbb05b804e0825368131f9c659a4855da54f6c47445ba004b0d5fd9c017e1867c5708575f93a599e7bf562954de609dd0837fbde5e8d463fa1b3a3fe7f00a322a089a4bf52d6456866114a9c2ad288cb77d83e63e163856c6b948d37cf7fcb9280b8569ba5ae46ce03688d7bfdcb7dcba28bf3ac791f779f7d0fea849d0e667c1e924fef85b32e50e2410aa96828b5d97fced6ce75f7ab72c8eab5d95ccec12459e65fa659cafc3818edb1fb60de8208bec2760be64aff0acaad0258925505f9545de044e57e649d04b352e13e4ed56273a858e4d3d2a1477bb805b32cdb239faa8eef699f507338b015f7e536e1aa5dd080b98cd7ea8e8e58d5f0115f20037764519c276c4d49868d80ca9f52dc05ba3c713144bd5d5ccca664ea34d2d60f32eda3c101540e72812ac7d62cbcc821a50887774f96e465dab988be8c54e740a940a05d806285e850cb6887df3b7d9eb597ecad8012991ffdf2dc94662edee436dfda854e0d96090557b93be17c4a73fb103a6c842ac7db11e08685315afbf047c8a3677990996de48f6182458a6d036438db747a567059ddf800a8149e00f5fcdb3d1a498fb7348f3c85f0da64df692f7104b890e35a51ef4bfd4f008018e0e501171ae09d671b2f3c4faf7f12235a1371c87e6070019b21650a6608a1d15e35cb12fd994d25466d4c747e979c211e3918b0ab77bc48055d3526613886d0377c8f8a7f95ec600f08da97ae83fb02c2a656f5de2139bb3aba6cdcf3d8233fdb3ea79f700ba3ca882783c7f0b6cc49079110f27241ef9970f26351c557fca1009d2d06abedb6db4a51d0754526c577c69fe2049b318bf451b28d15b65e34aea75961025c09d2e2847b7f4dfeb50c802fc4d4184bb7e0f66e7f31bc0a241c010f297abeb5180c20a67496ed9c5bd64b2f8d3bb739e7d69e1d208db1d63b1e411d8674c12fd7a717665caaee0904fea4a39dd5407798a9118d51f4c020f33990985ecc08a49e80f5e303f18701fc4ea878efc4a85bd8d0215b14641e9f2495970190521d35a4bb1e11e074ec733b0839c39b4c59f1347979483b750462a45a6d665925478efa512db8212f884817dac0b7dfaa16613977ea89b2ac9b132d13a824e8fbf2aef08838c699863f280a2dd5c45d7a966a2774fb42569d9489059d2c7c3c97f01611e8339d9148facfb425e090f83770fe16ff2ab1c0dc6291b73ff7c2e8d7dc3567bde77517bdd97a469a29d1ba2584f8b83cc1694bd1d9415518a37e0abfbb17f001053eb2b74dca965ca922455525b80bdcf7543f76d57f048b0d29fbcfe78e6d2e25ddd55e7702ee3107bdd763740455cb513883ce81a7b150b2d8362742a2ed6e347fa6b754ae26ce879a15079a2cda4ac95bbbc98b5eefdf99f2d10b028ee624283ab742f8d594fc855e494dee23c69ae7b37a1ef73c73f910d6ea7b8554e861285cd345403d6cbc08361db61b3ce13e2994271a8aea454b08733fbba5518bb3330dfd63155fcce2856527d7246c9095211c5f5e0a41e3e0d2693d8cb09a991d1f9cf0bed1b31c40a55c5994c75ec34adc1530becbc1e301e739d48d9373d103d1c5a9b103f550e260696bb8c36e7ac2f354e59af4f0108ce559afd84d51da85aa585203c6baf07af9f5b986a6ae3f795d754f2d33bfd5a2907200d27ede3aebf105fd7d1e2d60aade802890ce6628a3cd759c2e338baf8de839dde723dd308e3774c4dcafd4fa9ddeeb91f8da11eea0e70803545980a0b99a71cbe7314596aafe76ac6dc030ef138dd041d65000c25c114199ae7f9063494b3b11b795d43fb43a9b74d67fb0e8b4215616367e9493ebee9745454a5bd47f97ca4a4ac47bebec965ae910ec56da52accef18ea0cfb9c923a2f26b0b43b999d9c92ee5cbd3fe80e8b4fb1ef6cdbdfd2ff3a5072ed180dbc15fda2bddfb4227c16179ea0fff52fe80433bd888cc6ee0ca8afa570720a978a16d80db20d6e80531ca4762984d4ab5f9a0bfe604a7803dc367479206c5c8b7141962d4f62eda27bdc7429115f25e0c2074d2023144c95ab1b543c2162341a53771a9648ca880c8cd13b1fd0956e77453b8b410edbb83d53e5d4a98b0e2f65451395e8a45be3fba951f4364e29e0d75108c10a9cb66a19017da2ae599665a7f69eb2295ea8672755302ee0118d6fa0ff2b3ced632cb3feb9873505347092d68f15490ba8d8f95e88a2431627bcae033054794904f83efe16973cd294b33d21fe18b95d5e2ee8afc3569ad807e3f202667e032c7941bc9c8de7f82a62de9901fb50f754b34707c1ef6d55b180e712503e8c12139270949d749b4ffde362e47a349fb080e61b26b4132e3c5412f2094c38d6fb525ff181892d8abb1cae7f1eb12c621f44646c56a4b0fb3a6318aea50761ad8806f2dfe077c4e41ac4837c144a089c378718554ffd207d1f055adf5183ca60c8020db72e657040fff8966f4702b5fb8bfd4545c928f8c48dd786733f17fc9bcfe5699e3cd92b4d9ae0a585942a88552c9d9be62dfd6e806aa1769815f23d075a5a561472f42c6c07b77bdf8ba82c97d046fce0e5fd265d469127dbae89224c2a37e1bcf6d1785937cbf444cfe6d9fde0fbe2e5052b4166189982b311a9c35710e86efd99e40521b53b05f631c6c7f30f6563143ad7b96dd99b39977e0e457fccdd30c9aad80687f1bef2120b457159af3d98449eb13cdefebdb942955bb9147f30c91ab1902ca3021184cc8f4c794cb9c4e466f2b20cf570b4c0190b878e5a1f6d495d3ed2b44d512d6c34d08ff454909be25df90714eb8439271331e8122ed25e0d42e7395252359582e4a5852dbf3d1788e15c91208b698f0cb387513e5d364bbb6677ae82a42fe42bf7b9b8aba513aa11b7ad7c4fc134d4b4dab3394228967f988628692aa6a68e36c4005d4116f3398b38a58ec425db32787f2acc3cd5203c493116d7891a37c8001b8c51637c0547a29e7421ba2017a241f45f75052d934158f2d0843928cbdb0653cb9b59bb3f460ec7532b217f33b98c55173778217322b4e8430d74e7dca83ab38afa12637924fcf948691faff0b8c6dcd1ae5ad5c0570979040bc951f9665e686a2e4f899806e941259c0ed4ee2b2183fdc04603ecf02f1790118296b56c9b7065d3cfd5fe6dc4f805035525913d70716d4783ca9cd8d27f7fb00a14d0bf98a96b74e8d0a74545ff27233689dc32111a26086aba6bd2296197cb4db6f9627530f62ee86d564d2bb1a1ba42236a84d4bab3179c76e1780cde5e4e584d624b3dfd456ebc885147c6a06d96ecf49c059948dc674f323dcbf01582bd5552881989f2727882df5f5c88b4c51d7baa9749e177cca7e542414a2f7caf069ae5b336f7472a2fe5628ff86536f03b1f8b31b4c17f50749eca472f6a5d30937eecd533759f4b50cb0ea0e268f54cfcdbef89a69236e33339d755383cdac29c148c76f2f0588a7e6c2e49fcfc6075d829b5e96d9803b6978d01e5616edba58a331e99a304896003aff461d85b10c64b9a06d3e401657327d2d59f83a3ceb380fe5ba3d48d621b267dd9ac835733fcd44c5bf00df630c020ac82ee1b570e67bc2c9d83a92190a9c2195a347e24da2e09ef6d4c783fd32acedfc0ee2f38b4d6b2b0a3637b705074e4b7affe7cccbce2a442a9ad0b8d0db209d247b564452ce38f03ca4f5f70f2ff95e4db5630f564e3f8e14c1e54210ce0bb3f4265477ffea226803d80a2a8ca776c81dcfe99a2bd8a1d590251a0ac63a0d3c10c39e3adc6717c10bc537475703a6519b2c9f87f85f8ec12ba39801754b08e8e23ff7af84a61b3fa9f183a8650715d88172676e24bd1b95efc9569f5aad5df6d999a329ff8149c5c023c3fc1a3cab7c6e01d7ef8a98ae33ed40cbbf2f11a2e281c24a829a6c934d32afa4b7b1b43e78200b33964946e87f6184dc4d559ceefcf8fcd0130271d0053c62fa7fdb0d5fc917fe92ed4ae84036ffadb502dc203eaef5ca970cc3d0d4ce0dbb0847b9b71fa138336ad6b1e1165d97888ee260546651ea8b48659bb57eeff2a1ffcacc87a30dd4d7184d18b710e9c7ad9810b4e47087ebde6917c610bbfea2512d10e0e0ea53b0c5fcbc6b543092a8c53fdd81372fcf9dd18e98bb2b166ae1ff5143eb9747f3a176e1b8cd522ce984ebe16dfeca221d1d830b456b00dfdd26013196d0bd17baecc0170b6968d4f85ae916c5e1642f5d0df58723cd6242dd849580b64fda31e3ae1eb62a3befbbee723a8f1e72a5eb555a2d37a4dbe734a27cc19a171762d87bce09bb64c1833b78ce067cadcef3a8270fe71de2ef6a4462555f64f2ac2f5d0a14c2eb344372f7fc6ad4b354814a00814b9658b9f72e7b8e5e659c2ee0670e429e52acd62782ad53c1792bba8d989461f1da450aa9e73aa9b', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x2470e2979f62008570535820ba55506b', '\xc201d528170f9b55b3374ee74696c425eaab864414c3b04468ef39b4d5f5069a', '\x48a0666b7a2d2fb18ddd0edea10b47aa', 2, '\x56eb5a42f9e573ec24075ff0463be6fe5b926f68063a05f7916849fc265cce3ac0d8fda70abfd05a0a8b5610f656d3ef9a693b092cd007488110d5e7bf7fde5f148afe0a753651d0b69fc5e724c68a250b02903a350e1e4db16fb216b9ad2755245902c7fbed41340e272a2ac25d6fd525d5ba49c9562e5929a1da7cba2b6c2e0a1580c002e0b47eed49f72801da18af4c8fd3742ecc5609cfe21d3e96556e7a136e2ef3f85e5472099dadc191ad99f8d495daa9eca5fe9688f009571d968633dd87208610c12b7442d9a26f34516302cfb0f081b9236813cfdf17e8184b6e13257f92f98033c6f325286031fd989a47299ca1193fd08dcd0b4ce0c2e3bab2078617bda45ce402b8b4ae18044130be0ad2921d0cd7845672de0d59bd67bd083cfebb1a3738efe047df1ff9ab16bb1289f2e35fda230e221dcb32d360667e60936ba29a1dd96bbc9df5df1a1cb7ed27b13faf0e7f05c64f8e419578b09413a89bd1a3d6f60084e7e945457ce9cd144c05fe6246db4987aec9a11f523abe62e131f5720f07cd10a9502bc81d68a7101d0ed9ab6262d0ce9d5305f5edf2530f481b21b9b2cb36af140439390ad738189446939516fc32280f2df3c75a9bb526f3b1e4b00b4be07957ec237e542490c21b6af8504ac377816bc9fb443e0e05d43ab33d6cdd16e4837eeccf6b1c1fe187b7c35cc31df01fb2e4405b274d0f6c50b6469eff30fe6d47e4629d9a1d3777c931e87500935d9e712aed6ca5019d47db2c5eb46d7deec0710fc02baa052c71e770d3d69d2f82510223f0ac75d82d6ee1ea0bacdb6437d785bed382cdd3538fe7a7e1c1681fae85abe5932459064a90df74061c3807f5e387475dbdc35f965a19e7ebabde5fbb33f83ced43839ea0baa820dbb0d3724b7b05ddc4465bf86ff23d0b96e3a4fc05d5568b66f2a00406e80a1d0cec55edc569d950fafb14f9090234c9086dc641daed8f160e5b399a589fdba9617e8bff376e3ba38c2caa5290775eae13368aca57ae565319b336b05d8af99619eaa352db2ef3981901b308ca8d5cade4717ef2b469cf7d702cb655540bda5d0ce816d8141afcb33a23b9db60e5999694aa96779ac5ffe176f1917773c665fca612a59f8ca9f25ae08d680f94d41d42c9535cffb4b7b35bfaaa2c77f98392e558960c71d1ee0fcdf460567712893da1cf82eecb172970405f7beca5c089ddbb0ee377b698499564df1e5b55c8e534d225cc3cfda362385dd3ccdc1be9bd12c99a92ea7f694975c433342fec9b2adce9d61887c6128165b2e1f85ad58f33ff47bd035ce4b5458f35b268ce18915d4e74fd56a015c908b0879992f389b698a2b906840cad65282a97c0bb0a0df2ff1cf8939a21a741bb9f10ebbcd2c1347931cd48a6c2269d1b74266fdd6ab4bdbadf9dd5c2375c05c76fe6ef118868e9938f8ea5df13d9380cceb803d0abbf8c9ed04aa4b260c7918a8dcb22a1373937e914bec1788fd477a0d5d51dc24386f8809ddace85d7d1afae1dc3e61cfbb24f0c890e206b05e29a1a7e77952e7d07d4b9ac7456bc74e50ce862f8dc8846078e348935e53bc51ab2c76401a09ae4ea252f60baf49fe6be261023827beed27c8078cfb174c9a361a43178764afcabc20aea33fa783258a6e1f17f6d39c799b84d60bba67772d3a25047fcce154acafd20cbb570e8745ef5a3c6832d0fb97af6ec1ccaf88d43301ec87e8d428512f8eb4885d017b766ff5f642bf9a200d2402b9cb36f4fe5a0302e73bf2ead4ff24e514d134d84fc33ac54d6cde4ce6c5feadb52f0c7e6e9ed4536b4e93218ca5ac073efb9537662d923faffbe5b6f7b17a498756d48cfb8eb94dccef0e3aca81b768d1aa020e8d4e69461965b17520e3a0beedd313c66cce761dca703f8d199aff028e2101a8cf97dfd808bbac8dc010fc1401bb1761081092a748418e64141dbc7c78d4736fd9113200fb1d5d106e5d4ad2719404137c8c7cd9dec3b2663864193a7ff988ac33ec1f824cb5b661938b1a396e2487eec5fb99468d4730f9bf6564ada4060e7a538c58a7ce5be1fbce51910d0c98f6ea074fbb7160bd3cbbfe7ff00e47806a21ad3dfc900e85f5f64b35ca17c43c272e0d21d80ec05f463a85a609f24fa3a28cffd6b2a092ef31ef43ea3bf7c3cfdf0f9256ede4db34337629d76bbdf37a39085700524f02fed2a5bb66da31feaef28ea67decfd326fc3a2b45f1ccd47df15da92873bc9e07193a3c4357e4cd9f7c8dea1f618fa4870c40b040f17807b9d4bd7e499ec3f6f8058711005cb1e8319496893205c743d5288ce2044de4f93f289f129123407b824e84eac5ccd891469472b78911dab253447cfa5b99555a5823531b0c9e781b1b03aa62ea591d191e53efe4140f6f2143305ecbab283fc42c12bd42409424d25eda15e35752be38686d25c404ab70ec4e00b34c84b755490b75ff469c0106bdd1f52ff23a2e8bdb1b9955784be0c757349d0593e4d2d50a7822fed659b0be78c7162415958928c6705805b504fd0eb8844bfa1890937d2aae4789995bf63a609df1255f5a712e126615e0634565ec021b49875d99d121386ec9fef5dba0f6fb96c7a554e21f38d0f2ac49b6d8ec5ec8e40c7fea7cc72e9197111d3810b0083a8ab5f36d644dfd376ab833de5540366fec471eaafb7bb06f8788064aacdcd82dc20e29ea66b3f5b85e49ef0bddccaa90f13c1159292c3dbcd3037b93ce52efff0c866627ebd2e4751484e094c1854714b7ee2115ff072485157821b5853110dc85b4680cca80847a72f39798404adfb938e3bf1509186f4bc47c10b5b76dd64112d089548adf520655b0f891adcab045c8be9359677f241962a34a2e5fda81f342f0cd2bd37939d629c0e64a4e5daf98b36c3d9ca03a00268d82928da8ca9bc08e0bfd580a86d047da67cb90423906bdd973c5528fe838dc446cc48affa32ad0237ef0229dfcc894ec6eb0dd54e081345ca5da137354571c7859c46622a3c93f695da44449e1898f7b57552238923cf6b12a76034f9eb057b625c8845b2ad6d8b12b9da0fa8c459dbbc2102e892f5682f931fc7ebb2b26a395a44af935dbf72b9c006c750cbfb937c7f58c0c5dc8305b9fc4d21d0ed118f8061865776d6afc8cbffd25d56dc7271543af66f0f4c80a651d52110257b14985fce75bb00c1a2515fb9f36652567f7b408ff6e2b4fe13e46b8434492dfd4ab9180c965f797d99dc25da3d23c6c6f41aace3cba403bf7bf43bd09b1b9793f11584a975710ff32a8445b626c6705ce60594f414fb8c9d879bde9fd674ee30e393e2b6dfbc02db59af23e5a8ca84915c16a6e339e354eb9a7d9779ec0e774c35f63a1b7fa179b8b80148f77185bfaf71725d423649bbccb2f55b1a0d3f7372eb8ad8685f4fb67cb509df0b7fc4cecacb142c87d65438c6375e49d327255d80b1fe79d57155b014bb52e969d8f842d34db29f7ae8cce7696bdce6a81e91daa34183500ec25c134f999ae4df4a24b003eb2e628734386887ce2d2cbef3f99530406a389257c730e4905e6c1896647d0b1e4df7fd5364af9d2fa78fd655db392a6fa182ec1d28a4fbcbd3429c4effbc09db2e49254e3e1c1b58bdc31136678de97a14f285d850ae9885acc653c55831db47bb52002620119700b3ff5a5d1abefd56b3d02d0d9715d24d0fd70bd7d243e81d6d8adbc82a1171d0f3385ee4e5c4f3a82156f8de632574f33c9fdb018ac4dde96578e78f34b618d2a0dda359c622bfca25e425a1e67b7250295abcbcb94abbea11ce5676c5b60d70bdec1a539a83e40b6dc202d472e47081b419fca76b74732d4eedf215440d43ee8b5f425e1d0917775a891d7872369b172c88acd545dd2a0a7bd48d539fb14ba15f095757ffcb433794abab32921de525d4819c2d3f5ba74399f29b598590ee5113a2e375fe23c23d2d3b300c7a220d9efca6dc9ee4c3a8871ff54875b1bcff9794b68015c07f3f6a8e97786cf15e4ca1b143b873979178eb1bdaa2d8a446dde8cdc62357357c5f7ae3fc3caad1203e9b56e6b08ee7a501880565b8416f55ceb214e5c17b17ab0ab49270dd93e333dd64cdb446d6bb489f35c1b1dd46e5165fb75f68b60ecaffe8f0c81ed66e390e95839de608eb9e9b8a180fbf053b8488e70392f635ba0f6a769e636b97b587646ab4d5614eaaa516dca7cdee1609e020dc96dac7f286ae6e51054ed6545d570c476ed510146f4dc5d37be714f342818e1be5632df7e9f3d37fa63f43025de0f181c4f2ce8d3aa08881e02ebae98a353b3965504790106a678534f1ec2a09ea21529a899692b285f9869b95071328fd2e478bb244a26a6a3520ceeeb8f1c4dd1dab1970ec8817e60c01b69f7a9a95602840c8fd38dd5e1ca0c95970bbad39bf038dd5eb47f7cada4f3ce60bf85d1cbff3a068bb3b1bee2a8c9d1c434b7a185e0d5a4cea5d771da5081cd026da448a59277921b68ea186b049f0a0afb614579ca87f782439fd5d274f894c6f3666e9a7de197902a256ff826aaa5a77d6d5e4808951bb482ea444e0cdfb5605f98bf4aca3afa8647d3af4bc6c678d679ddc008c6a004fce46722e5b8d4619efedc08b8216320f98ef01705681ebd95d3ee678a07cc9360e209e383b2ff6594d33c64162a9e3d745c97c23187bb46411bd83a8924ba5c368c4860d8b2f5352bfa7de71737fb08f3a85ff5ca6c93da6111c1200f5ada58adf6332795ff07b58767072a6e53fec7207db56036af6f188b6544fe1a250d8302e8598f20b43f7ed4cf2db52115872cb7e32f7f7f4b2110d60abe44eac040f7ae6e8b46e4380c32bc00eb81223f5744e7574c306e71faf95c8c05aa8cec9d1d09a11861500a2b2d5e4ea0981b008b2bedf6d275d71601aa01e415a5e9f9aea0ae374d90a71e51bf6e3417d06165924e98a4acc73208f363f185d47071fca581101d7d287c3787dec9a6daa3a96d8991f9c1e1390c87bfee44c72c30ea43be42062894d53d4288a680ff2eb2d4c4f94ea9119cfbf08d00e12f671898839c2f59a064700809decc802a28575a24803637a8e725604b99a75f718915296b33682507a01fc7ff7076f85cb8875f7047cd1841c809380844215fcdef50093c686970b3bc97bdfa6eee6ef91405e9f32b9d63c0d0169e9711ceb662f54c4ee958662e2ac79b5f2d4221ab8674954c72256cf171b17c3e906196f113378c9cf83e018ecf315691d0cad0fb8e5afe2e833ffb5835f0145ba44024768c6dca6a1c91163cc7b4918aa63fa91c2b091403e3d595f469b8858fb746c799f9df790b46e963ddc811f49286ebf9fbbb41c85705d1dd35609f7dad707eeaa93428eb0a8f370135dfd831fb0e1488109e06cccf3e81b683fd8c01d24d7a6985cc7546f10d243f100117d8c57e96f070d50ef4badfde350552c6dea3d2c8c58b7b9dfd9c9acd4e8014bb0982bd5b9756c6febc452ff89c38cf327e2fbc9f753e1a85840528e419db4ca154580885bb85594c4d798b6dadfaf9bb8d96e0d606c80d0d37020b4bea5b319848833d9fb0b769bc4cc1afe34eb7ddaf0e0e322bc5fb78eebabe65dfa1c98cb5958fc869b529a30dc3cd2b60949f4ffd277b15c9990cfd8a73d157b548bd3f8da4b3f83923ea0317a8a18118d15147923868f961e3bb62a5d58a91e41b5119fa6c3aab1692f1b5174648941ce03be8f1cc027c493affc7dafb601c69b2c85f19b3a1a07231f9269a361dbbaf501f2efe8631789d231b5e8219526eeb6a3f6c5834ec510e6724c82a9b78a1c1258fa3e4e05c957b841ceb00b0338df594', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x2470e2979f62008570535820ba55506b', '\xc201d528170f9b55b3374ee74696c425eaab864414c3b04468ef39b4d5f5069a', '\x4d73d6ae7557b6ef4f362009ff4ce5de', 3, '\xcf666f9b397b6809f9a1bd7b9c0e6a480eb6fd7e455122c362f3a0cacd1ec322075a4319b6dec115f3f5ac2103d4126ad404436a868b3e1c46b04ed65845b139aa870bfcc22f30c69c092be195647ea1fed496fdd730e0e2e27ffe904f8f49b78d904fb140c2daa79a53ef84441c3087737efb1012146ea83730ddd039409745f97a214d3a1b6d62facb21feb495a715acf618a3a7426e249df2db6ead352ad8207ae3b7ee04403ea85c5aaea07b1411a3c2a42acfdf48d9a8cf4d694a1fd1258201fe644fea45f9b31cc6fc2441d8db11533ffa67abd791adf54df8dbc31c1ec910c220e46b523fcf586d1cb859875fae4282438a9ac0793dd1f2695a351ca5a98b89c8b09ece86c2ff8e369e4cedab98e5609cb943dc26fc4f452cb124a6407225c93e712792d9fa6e38c05be12934ccd4556ce65d62b4df25379c3c7f4eec7e450d6a4850a8a56ece2dd1cf583e5f80c521b6a30e3fa952b9d9f94807766b61cb920ec4c705dca9a9ac1a4dc948726f1bd8fa30ff0771dd4a3ff20294677e80595692c3301826b775951d3cf16ef9d7c675ba4393996eb6fa4427e8993f67e46406e9f1a7b3204e281aa85ca2fa0a89d58bc5a2fbace014b5ce4bda60bcf00acdedb7c5fec9d2bdd4d8cf4089632e7c76fc7ece18621adec379ffe0f91df32275cbae52b9204d3bf5e23d12a5352191b4430b2da177d0a51c467320213a209419a4031d1c19193120e9dee9faf0380810a41ee8fee287c2698ce6765ac83223cb52a446cddee8e194235fe675feda65b5d3d9b7dccfd54aef4acdaa1c7d02a267cbee9cdd0c570c12fc68fab9019a4a8ea32186b8862670da4405514509eb8743e5e0f28ec6417f638f7db292cc34714046178166402d8a09510a0db33191cb28effa687dec12a1033310a36674f35324d57eb9269f31ce6e193e2b1bf53ecbae47e8c6affc62faf496f95bd12e14dd601bf8e2f75d967646995b78532be574557059067f1fbd91e9351b6d0ac1103e05ee8ce8952d843fdde8abd36e75833bb1907dc408661967639f39b679fe98cea2894d66fdcc6f3052450c76c2e0da6a10afb4f44716c843b183cfe2c91609928b26ba683a533bb8a88e2e92f6250b378742df67c9775b59554d0b95fc316c775540b3e45e2f7403aff01715fb737f663196ae14c28ffe6d447a23b4dac737e2e0ca178b6b2b7f59f2042f5e40e4201f927a067ce99a2d50eb4eeac834e6ef499e8bfebfbdb6dce69c6558f9fe743aabbc9c863d87edc0535da3f79a9d2131263a9f04160f035fd061cc66af363243c3806089ec0b217a799750de4142b57c2ba95d9ab4f363a2e0dacc3a814eb6e38ece78220409b435965c87b31bf88e44e0f6860e2c4d24947bfdf2d4186e582acba25a0c415bcee8d840b9d8f2839cfb8d5a5f877d47c0052e6e7aa9fce2e730cf7c49d71830baabf10474a8145bef25573056b5fddb504494dd4ab5f3910eb1775a05abeb3caf08c5594aa0e0f92b61cf109488caa612d0aebb085c1398513c9ddf67bf23e1928d0ca2076afeb6828148a8835fd753d9c8fd0983f053d8733013be8c5789ea26ec4b1f0f3d1726afd443c24c7e76c9d361108ffbf5737e2b67f764996d0dcd26ddb96e475b934cd37ed4d7ca0dcc93f8eb8e7b04cce18c37ceeeb70506df4d59586565435add6391547d47da894d1f9969c849320884b0638dab801f405115eb45d5c7907cf074d45e264b61ae50dcd2aae129ada44685d346f0c9544b96d4a711f76346e37b4d20c75e23b8f6d26731cd3b9de9334d4cf2b88575184f7b29fd6af24e9a5ef3a52dd5df9c28c21e635f689b61f3c4959cfd707845c5291239d7ee5f68eb252636ab7e3b3faf323a525ad7231caf0879fd5f4068079a951c7531b71a11a9e3d6965fb4a267741c7e8da7dcb6e996c66c8fc972b1f62c1eb44b8d8b8b3566b0cb7d5edad5711af93901a1964349bfca666050cdd60d1a5eb5de7ffc6a6eb10f182f34843804f01d3cb63f1841be2bd5b38555a99a06bcfb6ba7ad57a619369107e47618da97bae1a47c6adca71f86398ac87d246e5fab08b5e55108231db09ad8437631b27873bd372559ed6ab5557db950645be771b7ac55b8e9987c6d9e25b768043433a75ec6f1cf45a5212408522e916314bac3cdad48e0c9d603a2eb9ef7acb827d08351a31e16786973b97807af9c953341cb633a5e4a3a49acb7f1373cfba0cc37a6b24541b46b883daca5dadb8b1a778d9a0bf8cf0e0fcc11a9675fa2cd207ab90787030df688be87d0ad3e4295df7d7c1d790a1597922e1bcacb01eacfcf3c4c385badabf3ecd18fe8bc5bd3ceecb35663dc099353f0d2c5d979cb3a57317c7bf5cebbb0f702defe74ef906affc89b57155d603f368e2d53a2c19efab07c7bdef1b9177b7c66e3691faab6d4a4d1cad45cab06fdec251da5e6f3eb241728f6099bdcfe7845b4f4d5684f5ec0b0829204ffa498b22325b531a9775d1b71c1f39a8df8368c346e12740df4e147c1f6c831e761d0ad21c63708afa4468077aa85c253cd9d4226810ea254ca948bbfddfa46438dfce8c4bb9d3a1e7e90bfa8f150efd86d8d6095096043577b0374502e3f47b70771967f27d7e24166d9d0d11e566e1aeac06288d81c85c88b44f5d577a100c8e21a357fcdbce633b098d9f80928c1cf9410ef7198fa88cab195610b12b4c3ba839d833c292cd86f376249c225f26648e82b962d795d49568bb381da92793cba334e07822bcdcc8cfcd1b71a06632ee319e93400bf8e3bb549426da71829c62ea65feb97477f66d369140575fc7a31f81842afd34637b878c67ae575f2b45e62939b6dca4743b97f33ddb80504a710ddfcf704e832d77cf3348c389aed6f67b1c46308eefd8ef672b833b2a0b0d3ee78622901f6b5dbee509391479f504bddc126fb65baf571604415e24145e5ecc1d0a87e67eeca61b088de75ce1371aa81279d64c353d7d354b54a22b0118eca84247121f87aad4bab22607387a6c4470aa0bf0e614deb89789a825fb960c683e8d3db3bb0083bc8e8b1a14768c332f43417d024577906fd9f998295dea6f640a1c41d97a93ab8f7d745937d4f2ef586816aca88a3f1abe7480a2a41d4e0ae6e6c6f4cb262c68bbaff3421f4915abcffb0d45ba7fa198edfa23674d9d1bb4e3481b18fe0d17ea1dde87a066bae58b5d3e7c793229f336e4359e73c38b50c6ea452dc66332156fad6d2cfe5a83d8565349f5779d4fa6855dd15b4836ec94b24416ad41526b81559822b09a829171c1e81cc20b65d7444d1d21fae51f4a6fdfc13eaff738feb64450fcf07454bf8e4da800f88e43119ab17f0d714557d55a062716707f36d630c1a9ad3d41a909f59638f2e567dc60008efea75a0be0c07e354030f500aab4eff1cb4e17ec8e0b4fa01c9be9fc456cb778af4a3185dbd94102c9e785c39d007008f3238a5ae081fcd2542dd0c06b05fdfe4470498fe480555b090051c098a6a4106a08894ec733999552c1f33a3a7138cbb12fc34f4459181c965b5fe0d9d85ab0e004cf34054dd8dab3309bb55bc43f8abc5cc316881ddc7d93ca4136fa0c25b3c88d2b10a97696bad503c36b84c93f4448f7612317e6efbb636e8be51c9516286e72579f3529658bdd5096e06c112b88002e6b7f27d9a2e54566348225f82bca98ac06fd59fa15ec6d75fa99d9c3f8a1e2cc234ce3cb46f06a0567fd5db66a9ec70eab2e0a473d8c3f07f7c3528b20f2973f4469266dbaa326791eaaf353a0307de193d325d91f94134962e0dafb417f396bd139d20b3dad8cdb151d1d0f41fd68685073bcd3a0699d1f102a574ae1215f1f8362d2810397c0f1357dbc94ad6cef483fc6928e1a18e15a89c30903ab3b0b6a50c21211d65b165412b6c3079d9dcc16a6798202c518586a1c32fc7fec14e732b38c186a820b466dc1c5aae8f7f251adfc732d899275373b47c0d153f752d306922ca903ad56c92baec997008844f326c29d85b5d6b7c9551fe9ae2999a31941dd6f66e3735ef2338fa635067b585810e7f615c54ffaef636ecd62bf7514e2906f33d2c99e311c44fe12a7c7595c09f38e7654e4892ccec142cbb54026ca6af9e144ccc331e40c744fdb47a676f1378b397eababc2c76ac5d761aea4743845f5317e2870c7cd364f261c3cb89cc8665023cd3532ca0ef0d30355d7630e56a209a92f9c16cef2011215d11adb77fd1dd38588092d5bd3ee91fa9fbd703e934d69bc3d5552d1f202e79217d9d660162596e6072329d616b267c3db1465679d57b67464b691988f86d39d32a24f5192055d18b1c20b1e0da87d87cc1d05ea2588e988d4a0844f20731721a637b3e2d3b996db7e0e941679d8a7cf48a46cc9f71acefa11c35e6fcdcdc26de7d5681753a6a6bbca284c3e76819d6b10a3bf23a21a5b03886ee8dfe2634f4c80ecdd148bc85174a28ea8099f0e6a000c1297d8c7704e4abb0c808a04c30346922e053a01e770a116752cc35e01cc5dedf4685f34188a234187bf5d7970329dab44f6c2a6618d796699f9661494950bed838c61d563b022306bb737fd41542bdaa56eca9e5f97b5c7d22c4101e95583e91b4a9ba8a204db3d4ee8efbf2dfb6439059ffd6c029f345e5e604ad715807a5bd5ab05c2f4fbcb53d33101c4cdb716dc45fe8ef8b61dbf32267b7ff17833218915caf0b973b0c32b677247524888936150e540f9763b3d88dbf34602352ec754ec917a9e2b953f3055418343a805b421dfcc767684568df8f72bcfb0d0b420033638e4d29a7a650865ed493c701611123f20e2eddfa963cbc5aac0aff6ddf2e523560101ea54f9554e6c5830c1baeba3c186dda316c2811dd10a7df4fa5f7ffd194e12b9ec4180db25f3b53bf9f06df65418fbce3eb366edfea279d4143a7ff5790281477666aad5d361eac36d600f21dd62144669d17f2b35586f8dc7c9a00766a73f24c2929de5c61d6eae8ea9eedd3faec8d35c4f1f17b25079a262ea761d1680afa7dee05c2fe32f8c394c1869f19e0c98cb8ad735a1a7dfdb93d71e046a452a0ad6544e236554e3347e10d1cf186af5655732ddd880ce38c6cbdbe842fe38168e0d3ab85b27b746ced80b94511dc462abe4c93bda84aabb6fd8b4d0353511fd7224c6317926620a0f6af7da32fcbfe4be1e66faef4b2fc69487c5cec212de9fe066015bcc2129460caddc8fbcb34d693c490610a65d92fa880c07d989ff06d925ab787097c3be76c3d719ecc532d65d715ff10b3e64f09ac0458e7ada0e5505538ff71459a85b31df58e0a1c67733ccf759d04321fb3d9b78193321da7a4e737d3b4c747464b37c01b5e0852dd586a8a8752d8a558ad5f9aa915f33215180a5298c1d29748f5e6953748c294485ff5b1df5a83a477fe8b3e227aa6b5668a0160947bff6602fbdf751b297b438f3b938447a8290c57b730dd81b4fdb43b68c72c28ec09e28df90622d402e8cfaeb438af3f687f5443292dd4ddb2c9d934455f1a27fcbd7d96c562f9a25baf2e4d6dca98b9ff7d4d3d882f60dcac0136e9cf39a1771cb6e9a9ed5747a5a2f750d7000faa0821532dc0add3b6276dcd845b456e616b2c0c8d83ba3936f2ac0eed1708ba2cf4f6ff86dadf01bb401635dc70d49afdef8728d3d9fd0fef26accf2ea1df1b92bc580598e101e5e00e13b6f1827690553f752de9e6941f9b618c7e072271030e0cef998e7ea46cf88da8b0619eb5d7996ae80768f209ae5fb4b20411d70c8e6c694f68a6eb7821e1a2db4235a4c9bb049bc22cfa42ed01ad2aa589', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x2470e2979f62008570535820ba55506b', '\xc201d528170f9b55b3374ee74696c425eaab864414c3b04468ef39b4d5f5069a', '\x6066bff88cfb005251d11ac661b7b470', 4, '\xe1f94ed385cd621c5863a0a1018e73b939a2a6873b4ae4c8a94c7e18dd2cb0083388b9a77f11c996e4d50aa5a9ec0de478a22c21f804fbaa6a315b510f822e64d96a91a4568049296cc957b92964cd0c065c15de4ae27356adb8dd6fc5aebbb0f2cba88654d3fa0fb083a1b157e549a937b838935b9667ad54292ba7872b6ada5322f073c1e2aad95e5b131247842bab8fa95916cc228599a2a4c931c08c83a1aa0d91755d5e76cb5a633ceda9acea19563c0c6a5a13d50e1fcb5bb78e2f83dd87d227cf34b6ec75f05029b5c3920736b931f7fa4f70f23a282e4bddf0302d8f350fd74c2723963624c080c56ad58399085f9f88effa3dcffd88680b17e580954d61269e8d82efe6545d1af0f8917e6368ac82b6903294ea8ced4af95f233dbbfc3eeacd8bb3cf2f2a9dc024f17b6bc7efd77d7179f004ab68c5fd14e0b91746f4e7d1bd58ed39ad14f963039496e426dfb8b08ddac46f19c089f3536ae94e5b1edfeabad8a5d5140b6fcd00f690c5afe01192ac677e36aecc6d26ff19ce6b595f6f612b70f9ad10efa5a8b4909067a251eddbe3a08486206c92c7c5d1ac703d36ca25da194d37a0b71748536053848cb77fd6169a494f67b950067282276e6baf533b2bb984c89185fdbfbd86d1b31d7646670fe956a3a592047f85064f1744aae91eafa71ee150235b1a439d11122f61439a15561cd6bb2f9e6b2cbd78eca14c3131c8be6e5a914489666c3604a51c9854bbd89b5869a25c140d233a578e881800abad815ffb4efa07059332183362e99cb725aaebac93438fa9eb07cb981d84cb4a0f2644d2372893831f6e07680899dd025903884da06396700f7a4014ad99c6b5c8f9690dd1b7794cfc4edb8db4ab5a33e6497389fbc3c595eb034cbe9570b81b1da257cde8dc94b1cac5c7ff4a7ee5b79437e7566e9e5b8602d3ff4f9fe29fe774db1ac7049c4a98d4f9c1c02046a952ac03828ed49ca71258e29abeb33ba07e95bc220a5c320830c8d9eb9e860cd117d859a90bad71246567d2d997141a6b06bc910695ac77113e4167e22b0abbcbb33319947c41935aef1e220ed4930d189ed0b441fb990bbc19134c83f6c909d4bbf3429c7e2f0f69c60e22547224b3ce034cb63fbe7a6c26a2541a02a2345538a2861bf5a5b8f9694fbe8acc48d4b26fb74034a1b5e9f564ae4bb45958b78d3a89287caf99f5b949f54cb158c8cf8770cb9ea3cd0e125f8e08d0788a33b5274ad05bbd81ef6e538753de93968a0accf873bf306a7de8717034fd48f204bc54256046233e83b37720083beda7056ff72b8a99cb744d58fe2f477264802f53c50fa6ee9f2036f644b3a8d25eaeb311188902ef518c0573c992f0b86eff738924e549824d536c1c9482d48bdfa574da7130a586d35e6db0eeab62276b86906ee707b42770e5a23a81c8104c06bf4d8bea8ad6709238df4afdc21841e026b7250a947f5c8be702e11e7ddc54d664679c3f02c3e90ee52713fb2626588b73e20fd90babaffbaf3ee412b1e9ce6c8ec5f835d54979318635c4f920a725fd8a82096ff4adbc5211cab37247d1d39ee8a2d744a5bab6911587a66a6123e52ec70be8db8d92ba5d3aa77cd44901cdf377a614c6685887f828f06774104843e17f3b09217fcf26825b36c8cbf5e36cd1c552d7ce22eaa8429fe558cfb76ad73a485481d0fbfceb41bb35a5f2eec63d7b76fa95139bbeeb8ed07579bd87331615aecf7d9dc4ae254971e261430f15282ea12f5672456277ca54c8db650685078fba18768e0a6765b9a9a5ff12f5a9bd76668d8d492156df30e5996139c8dae0fe69b22e5723596cac3953409c9c95f3a75a9303cc40421eb008afe1c2a8f1e4564dd7e818715def9808475dd8cbd986121ae1ea0b320f7e62b2648e6ad0a7a1633ba58d127fa087cf249665017f4a846c95e3d371ce5e95b36e00431dd1113869ca00b2f1bcd7f66fa7e29f364019385c41417d71d260ecb742a1fd6ef319a70274095657d89852e55d1c259b9e3b3788df8ab43219b4c2e0dad95ca47929f50f047e0b8cf638ab707d51c89f8d502624aa0cac8b1610b33df69f6468f85b5644a9577dd1c66d72cf80c79851f505522d3b270d033fe3a915065bd7c26ed4e383a621729498c7436ed94ff5924c464b09aa0ccf0decf757e47eedaf5e8bcb4ac54f34afc4f1f847e3d14b6b15ddddfb366486b65ca2a235e3d9fa2012b5ea5ad02326c3a4150676eb1d14c0011f5f5d6d5a617ecdeb04efe22873ceec0c285a553eea5834f0160f004d2eedb5c5e82ad0d3ca72ae0055d041b78afa3cdf1b44b50ef366b2eae126d9e43037274c652005362052545d8d28b5624ada5e34ca3a7b2e76023fa83d06dcf6c57d6b7d74fbf403d1ae18924b394054a83374ffd32bd140d2bd4bac47a08712f1ef9e7f4b72448a02b3a4047adce21fa34e1fe316174917136a3216cea60ecb40662f997759c76b8847579e07610a8c6203245481a436576ce4d4760d1e70b6b705799a2f7ea693a64bb522cfb037e0a242187f9129e88eb9859252a66922c4cf4d4a7dfd12c4121b71da617b1593ad1c7a96fb0f14dee786aebfba93b29e5096984783fc467d06073b3ce6dd99eb1436feb73f89fe9424a4c36e72d0c105ee425a72bf660cb7fdb4659466700da94732c4391752dcdedba3597fb3d0abcff2e0cb5bc1b94bc564ff63d54703b4404e6bba384c24c10cdf0162d21bb6f24cece09001aaedbed8172407030b32e398db4120cd5055e4f8558ddd0865aeb46ea469a9f5ecdae5647d78595675c9c1626ca1f8709a9385ada134eb22c97569e555e5e9055eb5975e20f2557da07fc4d94f40ebe415156d25e4224a857704b6d188ef1a4bb8b244fb8e72c0d10a17c41d497ac016bc80d4f10e09f14fafcb5f3144b1c23fbff412064ebb401259ddea7e21b97eac654a7e6bade38de8177dbcedbfb568af1717654f603ca2fc155610d7dfdade4c2b66f38d634f410f837cedeaa93670e641fa25d25b5c15bf13e2437f27ed2a948bebf717058fdda67e1f3086d9984ff85ba46ae45f93bda70a777d9fb2e9d9cb7bb4e59e9eab19d3cd6e8b06a92ae37676e7a1cf6a379d6d3290dabe95e568605ce61454ce620408cf3dabbff8e0655eedd582985a88aeae4305f1acdc70fadb163f8f9ff6ade786d41d6aa5f4ae9967926ead6ad7e09a6378bda89f2ccde81eb8e66133b123bc4bbc3161e4209e8d7f3d5416dd66dcfdb1cb40679a093daa8cf80d18b2631b85d1a5dfd147873f5bcfe67b97ec156d4d00369c7f893370a73a5b6c625de5e973e76791effa883bf9f054c099b68cbe3f52cb6d2d5c2146822129ff5de5fc4f6d8fe9359448a53a9ecd5ef67f0eb02c826956afd53d7236064fa6e80a66065be647711afb1c118f3eb0375e8b4dc45d5afe73918db6f2cbf1ee1f7b15f6734b292041ace8e65359246bdf9f95aa0987dc1426da0483f898d7f7c6bdf40eb4556f4c2ab4f9c49cc8f3b64f5b4e3675d8969601284f6803fe7a953cf7582a1ceb6272cd23b54079a20643e1e24c62f81bfc0e2e63123b8cb548b071cd203d4c8d196e66a89e3b19b1938eba788b9aa1311eb7702cdeda11b73a95c9bf99a22d8d33de7f5010be2c7ab23cfbe7d4e700b7482228a22472355ad75ce2fa1a1db72b27ec8651cf187899f6ab19d3c854586d838a89619f99dfbf51467ffa6f0ab33838b89a205a739512e589b361d721fc76ea093909b40e179dc6e70fe290b1aee9c3cf3abf48ed202a4e109f22e98485a45207c90107d39c3be412631b54af63fa03ef0c8d1cd45aaf6cc628be800cf38c7d025bb3ee4b56c6ff28e7101879e0d8e35bbcf92b7dd40a6234223d6b708ac257d04cc8c00d0ca90a27b41720759af91683d62a2a9f8bc8c5e4b7e7f4ccc396e78d0cb2e36d0512ed0f1a9313b86a26d4caff42f8910d1e8dac8ca145107e827f9d226b9a89c05736346d192ae9bad74f50e5ded456c23fc5537a00f0b6c8843114a118cd4ef277923f906d64cb184dd6e6cc504d986f15a2838bf1b42284f2a090d788b7459adf23c34da4ac2e88d5118d817f4ba85df96ed7ef23171a4ea4f1d392c781fe64b31b713787fad6f4ebf8eff3d98f3dc4b87f8c86eb3fd7ac4ef55a7b11b6ae20c771cafb4d1556d3be5f456530f1c4373edb021a9e093db4a1efcea01da86ceade2367df0582af79f4da63678f62ff5b2b7fb3c48cae74d53492440937c8b6a4aeb4abfc1ffc8dae213286d1cbfb58e6f5cc7a85d541960e9afada1eb14d36bb29601c982efdb7156682c3028d19d014d1220742912558efbb95869788b1d0eb086ac95aa3d3b5ce842fa1e0230c3f97f14b6556e5648bce8882ce56be65f7454ec539496d549ba8749fe9697a0c0c643cc6e192fbd6b3ea4c534ef1a54609f1000ac8908fff5ec6e00bb9da7bdb30edfbb3a3440919a797799de35892ffb680426b3a2b7eaa2c530dcb210a5b1e41280968255a38b6fbaa9e0cf43baa1b1d52d07f46318a29c021f0dafbf9c68b885691aa74ece30870b68c18eb5768053a20ee56935baf6d54ea43afbff22886dd4164be162aa06ef754486160291a2e69b64709575299e78049773adc2592492223cccaa5b73958651a16cb5ec265a1966a9cc4a0a1c601793df562e0c728d923e22bb1d29b7d462038f686372a2f7c720ceaf92bf6823b8fe9004393f6b06eb805ef185133276273a9b85415dfe5a769693af13fac811af1f7c6f0081668da95441f315bacea84622cbed1366582f11664eea80c435d84158ee76b30a6d703b4f3228079f3499835710baf7d6fc765ce8efaf4601b35f2632d5076350909c59263b28fa27c9f8d0f77230282ede6631c08d39fda07c19e850d2f53bb3c60aac9dceba80e101275bc9c51a40bf7678a30b9c0f25c44ed1e19bc604c3c97e79e1acf22a70add8886ca0dc707de68f7f31bd4c5031c9e9ed4831cf151eb0835e13d18438de33a9e55f3c8c19ad79738cd9bc802c0e1dad67d9c0a893c0130921ba119589db04b91a5876afc4692d4d8c625f55548ef313246bcaa34068a79c862d480abea0dc3935a578f83020414941d2f98cb3215c61dada856c245011f24190350e6ac618670b245ec5a9d2c0a1e0123e0bd68e3a8e8079406d6dae49986994a7b296218c4c48f9ae11227be2dfca607bf0314b6ed3c2657bf1ca0b63f48806b5519a6d0fcaea5b481754dde527a3f110355acf24c090fbd2b8a3034c38d03a5084e26f8b59e5d7dca16a3ba7a61c603081bd440501499dc3115e99691d9ed4b05793737d7b104f5cb80c3c626947e1108eb78c9a1a623fd606caca46b6f6c3d667f2e0b8f094f8f496171f58024844838d8f89c1871ab31982f349dfd230515073882cbfd0d288d75b91bb410d0f362c062afa71a68be64b2d05709de491a810226f2faa0cee47423586be36c95f205805accbd47ebfe064308f6cb108abdc4f60e215e3c48088ce07f3546d4ee7b663a791471e03674a81c3604213e7aa9826e4258c393fd2b0555fb7e33077014f553d7de3d3f84321e7231d91f3bad654efa206d493e7c2f2f30add3084f0f59ed802f429079b83a0cff0a6d4ecc360542f406025c8c0eaeb5ab4d72099acb246cff2e403fb2f903343ec126bea48038840b536ba3ec2b340b0842a6fea61151c233754b783f408581feabcfd504b60ee71a344590c9d9e88ff8d07618acb06da3d82e3212d6d8b4366ed2eda5f6b216193fe3b07b0f2d404d00e48fe806d02c3b0ab4790b3a453780d4132c', '2026-12-26');


--
-- Data for Name: chain; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.chain VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xb76b8e070dd85fc5df083e140f5c1e54', 1, '\xe0aec6d8d8420ad1a2e14ba59141357164d1bdaa14058fcd117cd41d96d1917d', 1, '\xe0aec6d8d8420ad1a2e14ba59141357164d1bdaa14058fcd117cd41d96d1917d');
INSERT INTO relay.chain VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xe86ed55b99f2f42597d87d0df0b4978e', 118, '\x1737b54775756b51ba9c2c9683b2bd2ade7cea9ce55530d91b2285ab09c3b1f0', 116, '\x0000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: checkpoint; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x30dc8bd3994f8eb22dfbce84412a246c', '\xe86ed55b99f2f42597d87d0df0b4978e', 5, 4393, '2026-12-26 18:39:25.769169+00');


--
-- Data for Name: checkpoint_part; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint_part VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x30dc8bd3994f8eb22dfbce84412a246c', 0, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978ec41030dc8bd3994f8eb22dfbce84412a246c00c4105231423719e8d2794e628686243bac8ec4203f06b7171233fd34b8367bd31b3ef2bcb163681c8888f199f49c2177df58bc25c4882847364f152e890d2b006dd1f10eb300cceb864ee765847b54c62cdc5ece2bc232c169646b42996e87588d19f94cd96fd203e4fd3df0cc9bd3d7535279c7c0c3d42586a2d9111297c7ffbaeebc4fccc4fa8c5f9d23cb1fd0137c01c1c2d011b73eff09f3fd0e2110120b0101d4ca8da1798cca79694f502f6c2be8e69e6108926a65f0022d180b08c44010be6533f021b855b2be79842f6bad20911fc82aef7cc4435c2e833100ca2ea8313b2ad8b62f71c6b39b19669a9075d7fb1f843387f1306a7e2fa4aaeb15890d');
INSERT INTO relay.checkpoint_part VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x30dc8bd3994f8eb22dfbce84412a246c', 1, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978ec41030dc8bd3994f8eb22dfbce84412a246c01c4105231423719e8d2794e628686243bac8ec420e5dda48c8b37c45c253810d85e93e8b10567677909691a184a7daf7e8247c3fcc45089cdd98eb654a3481e625c0f3b23401e2b64840e19e8db8b91381ff9cb5a7f8a716329c38f0f94048790088d24a4839c0da97397dec17d8cccd56326f53b76a22d6c76827b191fe04b81afbf86491b13c440aacd4a83d1a38581ca71db693b32e06628a78a561ca54e2516a10f37fa76b4d2f7a0b81661eff7941063159da4f45784fd8801fa3e5bbae20c102f23c99b300c');
INSERT INTO relay.checkpoint_part VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x30dc8bd3994f8eb22dfbce84412a246c', 2, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978ec41030dc8bd3994f8eb22dfbce84412a246c02c4105231423719e8d2794e628686243bac8ec42036066f29abac2737864b4ca690ecc00ffe86359b8c76f41ee7e1a6715983446ac50c90fd49c115f0cba1708bbb8e768db493655c25d8d92e56d356311cfef70a0cb7a3c95f716622df28724ef621fd30fd193296dcc926b3c2ac0242562ee3bac1a1758be8eadf70f65f0be5a57450ddf2725802d95bd09196e766cbb75cffc3b2009911b3633d0d68654d7a9ff256b1f4194575e9cee3bc20a4eb61ca741e861f4f972f6bc4993c6966365f8a35520a76313337571904f4f658aaa47ba74c7bd4bdaaff2c934aa9326b16a7bfcb244e49e1b7674ea211c98fc0e7c9eec3beeee6f718d8fdbfe6076a597bb36e4001b12a84eff6c154cb9fdc77bec6d4e98ca27ebd12c03ff2df99324d96d0d58e8721b9c83493f3a3cd233bab182dfd4f1fc592ae8f3a5e040140efd8f01751496acfa018506bed9a893216f6f7024811728dfeb7e1e7c99d173a87a8542c6faccc07bc8e4a4de157af19aab953e20db4fff01f77c291ce2c430999ca687a4c75ab5e2ae824deb51ce43bca0a18654ab0346d83cd7c1f5d715d04c06b63a9e3a48d2636442b0df43de4cd6541d72c782e74111dcfeb3e8d11410c1cc78a9f2721293f7127745932fbc86293415837d2294a74e7df4fd5224404009517d0c684123d0f722ed2bebf77c52ccc6c6b193b015850ded685503f3661ffa6742de13805359782107f033ef35109296c8e935af17d27af01ce0aff0122eb455f1f537dc0cceb652b35c4c3126115ed09e671fdd909e2a0840fe8d5c4b843f58c591adf8791830f7cbaa27ada85882ea314125872ed037505b754eeb95e54d5043826a0f059bfbc26464629c92a22aa85abeaef7257a5cf0bee248ec0667bbb4ac1e61256ccfb410f8c6d48866903c6375cffc45d53aab6204d207774297fb2125fb0dcd1d7ac80f0ff8d85dbe6691b4d4b8c4f49a03dc18ccaa8678a4672a7a0636a698fb24f76bdd45d26de648662a47101e4d3e06410cd3358c17afd0ed7c4c92c1e1e37b66b5e27a3724ed46ac35f37233914a00e90cf207bbbaa1ef22fbd1cc3b08a37963158502bee5cb933cdca1ddf24e1110654bb125b24704771cca3260f06635442359ca32f24b655285e430216b3149cc389b7a5216fb6d1bb73cfd52055656384b3bfe0968aafc20b43fe37ddd8bc1cb713b40e38595951f8b694ed399f9d9503951e3323bd69c429ac3cc77933785886cf5abc50140349e60686d8741d6c7405d97c1d1f1c5fbffd8cba4d76088b618fe3135bbfa48eb3556cf093d529c7bb00cbd0eefaaf5568124866ecb55fed22b461ec9d0c8a12f5f85268c4a250c69a58f20e3ce3bdae2ca2a4935f2e9e84076041db6e88e28cfb1ea58f370da22feb1e8d038060c5845d9e588178c3e8727afc2e9bec985b07d68c3850c84161e2c98655849bc7c88e3e6191b9759c604a20e540e40540249db5168bf396da75c64db2cc8d77ffeeb1106dba6db88570f222d9b6d4acff084524eb17e6b76d47e9e47e5504dbc2a21be331c1a1087353acb495bf5ac3ddb29d2944658d3943195352bfddaa9550a087d1a087c4186acf3428cf4e3daf8b1751eb89fa19ff6c4682865f713c8dd483cc8f7188c32d0277f8f2b659df462424df2d771e48cf3362bea19b420b109734dfe793a3bd7e6de3d899fb57970760ebfe436218ec5b62cada3e7c52791fb7ecc52c37074df587dc8b238b54cdb4bb4725a9402f4eb74c0ed98c0079886ba86c7dca1a46b5e8ddd0b0a582e0db3c373eb7ec6f070e5838f0d34bb5cae2fbe174de1efd8d623284fb64d834727c2d6ed728ed3991cbbeb9d893940644ca38ec01a4058f5fe134edf7db7f5bd0f723028f4d89048c55932627b8952e31f767717801e5b81728dece8e505bbb1ea245452dd3bcb3c4f743ebc5f734bc86c3ced1316b1e4cbe6e426bf07ba0036f4194decf5a1b910cd8cab8bbe6c07cabdda642685fa87d95c1f4136eb3ab5814fa54bb9487618d0acceb65335474f82ad58fb0a14e2c95e944ca25e9d7cc20439c2481eaf6fedc54edce82142c74cac38fe89a8a31c7604c3c47aecea6a4dc71d906439f321fe7c8e4ce48eab99225031ec78898de7ffd0f124509a6007c04bf4cf1efccf248e72d2697e36f8d8cc4fba6ba49908184e05fb90083ca7e9bc346cd1cca5591fe9a6927ec2189d144d3eb801e4a550d1e1253b984a430f994c816d26414a7ad01ee7faccc70a7783e013179b405ffe71c745622f7d1f71c225968d30651b9556acf3e64b65b2a22f6794c33920f748ef3e27747c36346936bd187943d4bc581da1d94cbe44d34f96e695a16b74eb4de0a2f76e7e967fc4564a1e11cd1e68a63526e8ff104eb7b91d47e74475de023adec0fe904d97f8e68f3782ab39b0f895f56c0be4138a018e08b6d291f3ab2e8def3b931d225f27ed9f9dfafdf34a5d98fda3a5c1dd2562a3b12c939f350db9182f53cdbbc9ccc7de1a366e2fc959519bb3288d3eeffdd20dfe27fde0648e50c8ac91afacc20110b4bec9d33dfe9339f4abb0b8c49553bc9531f967dad9b9e2a42c2070b7ec4a3d443e7525ec1418095e176f55cdf3b1a2f191803ef78f5d6e78095559cb46acd3ca251506c686ba7e6707241c3940ef456c4542ae80b2cb24594242e51fe66f3f6f4d657ef37effa0ceab06e0507c3510050ab318fbdedbc7465e88b37bf0be5297a5b44ad15a5d6ad4861bd698fe8c7e985aee43b9562468008b6f5e909ee33cce1bc92ca39f6abbee2801ff735acfda4b562470ed35306f30a454cbefe3bcac911ed133c3f315a1cf4c3ee55d6e3fadda65e25341975347aa59831a3356639ec998aeaee41d55b9b1e2f9644a67a9dba40a8b6c0ee9850603b82d0b8da475367480f34b1f14613faf66f9e9c6330bc8b0017665d8f007d5c0dbbe791373cd1c82d5d2ee24073b8ec48ecc45129708204ea609b72da8c8760c9e5fefffa3aeee9413bed3d203ced3595786ff1ce04a5f2a367e0a928a7dab4eadf6d490ebe94dacb0e9e449b23d38f30ccf52e631ae7f4091b0e2e6edf2dc983726e36cf6852f6fe3960db714091697397bb1574a1e0d15453d5a034fcf494c1ab20c6f324a7003d9cacbc9e67d9c6c1727d58c45bbb47176bb9a29657641267172edce35e8c1bc8fc0bc192e5edb63e7a97d35c5c4d148ce331e8701d852e5ee7937d27333922d10756ebdfa6b1e9ab71d11a54c0ca172b31a696bd7f3c7d75eee5d0448828eaa3f4150d48b98403cd32df013201c64d08fcaea7cc38f4cd0952ce57cc8cfbf8dcf968e1c1474c070659740c16914f081d5b1cb52cab348cfe1c8ac2b36c335c82e802e2b56bee54d9b292c7a7361a50383322b7ef5a784d433c5ff333f37cb20820b46fed7d766d8177dc4340f6ad777389f90fa91cf9e30c93829ac8cee1b0459bcfed24b95b16a3557bc868b1d5bd9fa5113506237de8557d813daf0bb3fc11de309e88783788a3d5ca792a116afe859151cfcd97740efdf975dd58aec60ef896a88347ad70608bb142bb40170edb31a0d387a57c660bdd4f5c94924ab7e67a582da81ca461be26c2e7cc63c896a643d96922cad96c0e8f09eaf6d28552b8b7bef9c9539df02fe229dc70769a544abd12f552719d85f4661c2c0bdad28ecf54bbace0ecbaac90addf2c812b513041df238f7bedd134639e99c0630d655ab48586214c875c3c6965c6505561f10480e024150191777315b94b5f3db5e6748b186ffe3cadf33ab35689345144163ec518bc14f3547b895733f8b57f5dcb98564804bf11f8f18c5c69b057798d5de024cdc8516aa1f365461686189cdb561b9646e26783d45db29a72579ee9529055183d9d50a9886bb042b5b8805c3b86ae8bc22909e1bdc864c3569c91536582c28f64d2f0d0d301a90e03557d5917fd78d94ea74bcdb57b8d1e661ad2d856ed1f0a605295804e16748af1f98ed18421bb9ee4b9c657a5f935adf5f064c18b02a44329f51ba4a3f4fa97192a41bb9b35334634aaeac2629d35bdde65709d6fbb1c4ff78287a2c11ffcce7f25c90763b26a1a1e1261a2655da372285a2fa99afaf8e4af721f8a0e889f9d850c27ce2dc44854b4a0fd4183a0edb9409d852da7ca5b8d1e23061cfe2052218b6cf76f600f164a063ed8e5f176a476eeea2cef262e694c51311d84b7cbbe63d62a1a93bc440bd295ad93a9d2e08740a4a6fac47f1b679024c20a957529ab1a021124b88e1cb5d24d65b300a1041f066a3c213f24f48a0b2e7bd4b52e0c0a2385209814f5fd83eaa89a505ef5a6bb207a93e78b4f0846db221145d282350d115407bce50af27c7b41d0086a254bcfe8f09d15d4b5833a39a7191ed9bb389a541e214e16f19377e6926f6bf8c873215852509a8808a4dbd166de50263875f6d0ecc6accb4d87e991c1573f23965b0e0a64c2d49722ed4dae7d274b9b9f2b8ce675e0a7260fd271e532b786d7757c9faa10310550496f0c56e7655f56d4293fdbd901d6472a8a4136cb381ec4f78d3d43e7350432bacd9abf50c8b886bd12b2143dbfe6ac629eb558c4bdcce5cd3b3f2551411bc660c5a4f3ff425fd5702ec4406fe71760fe382cc88b21ca750fd2f60adee9d672aa40ee65ed21008c1cba26cbd1c9d8155863d803391710d971b2aaff4cbd2d009f03b5aa82a230374160fc05');
INSERT INTO relay.checkpoint_part VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x30dc8bd3994f8eb22dfbce84412a246c', 3, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978ec41030dc8bd3994f8eb22dfbce84412a246c03c4105231423719e8d2794e628686243bac8ec420f5f16bc2e1b9c4356de1e7643211bd6bb7ff032041baab05dfef7f7bc9e20e5cc434ad1dd1c5eb0b3e88f602ad7794cc4e5cdb1c3530a69a49f17312a7397208d9e2bf59c5ade3174fb3f03d25678d91569e0e56e4b6c4408d83787c476751f129ddf350252aa096300a6d9a13c003a40f5bbe0dd1894a5391cf500b3bb6a45b05d5d85c7ea232701f6375bf95a9e2ed49cf7d0baa6f490d');
INSERT INTO relay.checkpoint_part VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x30dc8bd3994f8eb22dfbce84412a246c', 4, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978ec41030dc8bd3994f8eb22dfbce84412a246c04c4105231423719e8d2794e628686243bac8ec4209cb263041436636b65f24c0dffef4fac9ab8cd1176f54cc74a4f9397b243cebdc417c9df9d182ea7ddc2e81af3cbc4e11002eca9c64c3d02f4c4408167965e3d568fdd680b2f8a5bfaffe59b65fa91de751f641302519b16a04310d8db3b2328f2941e864d2ce5cc31327ff26ad3f26f6430c87e41f00fd28a470b');


--
-- Data for Name: confirmation; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.confirmation VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xb76b8e070dd85fc5df083e140f5c1e54', '\x9501c4202bce46a7f8c1ac6656506c4e6b166d0a5e1b54706d1bfdd3762d89a0b89ccb5ac4105231423719e8d2794e628686243bac8ec42023e89f2f3b5b7a37fb016c365032595edab1f68a9f54ac09d5e3c1f64ff5d4ffc49772dd7d37717e84ba21a4b1a9f15693a23e0f5d4f59006a4814016ca142d4f1e072e48a592a835a52124d96ac79f1f88e7739929992c98e267afe7e137eca118b8813c533740cce4bef9b3455fb96186c7dd0d03ca02ed3b56774baf4c156f4f9b3ddbc6dd0811f7557997e0f46de12639c7579f11b375da20d9163db8bd52dcbe7fe60b1650504762f14031f181fe8abc7d6170b45cdd3ac66531cd11b90c5a3e07f6934e7550d12cd9c1f28e381bec8a00e5b51f2d564b9870ebe779451a01532d041328b9c53832bd5b36876fff36fd09a325bb9d808');
INSERT INTO relay.confirmation VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xe86ed55b99f2f42597d87d0df0b4978e', '\x9501c420722881554b1b699cb975867f09ed031c5e21db43beed5dc70c5352601d2a6696c4105231423719e8d2794e628686243bac8ec420ce9c44b181aa603e7ac2610e7942fb091cd98a7d1407ffaddd16c474d64816d2c497a6c72e7a6549a7a170a8af18937af06cf2b6be148bf8abcacd990493e2fee0a846c69d48d155311a3aff95dbfe47bd8d7369d28f60536a6aba858841875d47331aaf98097c068ee1df8abbc6097334590f95dd65ee5fd2ab42b97ff6232672f60b25268d612e81323573d257627fa7324da69aad0a539044c037942c93cedc248f6611ec4645ea16dd22d7eeb91688a83d4d64df36843d706e9e15c8d899c61843f245c5eba95d249323849dc223cb4e105d0f1822bdfcfb460c444e9ef953a782936bba43aca6f3a6d549b4a44727e8ad8a8216f78901');


--
-- Data for Name: envelope; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.envelope VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xb76b8e070dd85fc5df083e140f5c1e54', 1, '\x9901c4107164f7cee3bc680119bca22b1756086bc410b76b8e070dd85fc5df083e140f5c1e5401c4200000000000000000000000000000000000000000000000000000000000000000c4105231423719e8d2794e628686243bac8ec42049382eb1929733e3039e1497e909c3e5305f9f59a4f1de51ea83a0e8c0e8e81bc46854c7589a8d22bad1304aeaaf06bdb52f99fa4a16f60b95408b0473bb214e01a92d6e0190015e8f772eb95bae434591cc12435be6905ccc350f0506cd4782fb774af804ee6ca28bfa7c6490d3d4951ea08862e6dd1a4ea6562db376fd8d616f6a88e721ae9bbcfa4ec44001bca8e6dda73dcbd1d40cfd492ad348ca02e22fca048fdbe3cf155da57b7746d9e27a0427786f7e15904b3f6d0ddcff61f15e6b658c797a1a1da3f41418dd0b');
INSERT INTO relay.envelope VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xe86ed55b99f2f42597d87d0df0b4978e', 117, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978e75c42020f96cb7994c80b97fc41cfdf1528c4d28779e155a1569f750b8bdd3ef76d2fdc4105231423719e8d2794e628686243bac8ec4207508f603967529fbd7592662fa3d566a5507c2576df6a7790f83ac69d5d5ea0fc501b07a9643039dcc3c03e7481ec9f2933903108267c5852c90bc613aa171ce5ba40be1844fa716408387504e2983aaea3f7f14fbf954adea7de7d1933f5f593b3879b8c3ea4d028cd86d6112e947069d010652ff4c4291cb0a426e71d56cf9dd003f6fda1518853f8e2d5bbbd732c9d698ef0770e0417c34e85d06d5d70c294a8b74d82f9b7384a4fcce8002b01164d977b702c69e1c951a5b6e4b629ab887bd5a0807f8a2f528e8084327c45a1c9053fe152f5a5aacc2659d1278d417875e84a0e7a91491f427c75079f022845d7b5a884c76ffb31677358544abb1613c6de90a2c782dd960033f1cc8780db4167d8046aa85877a391602709d9715697f741ec8c2b5576cc7727d8aba6f5dddecb7c91faa402f4f6be36c9f50bdf80b79703f1d9eb53ecf1441249cde1a87e9f349e8e78d71aa439fb9d2032e8d3e27446f8bd92ff1c780c3e2793c745a3533c09131786b0c89be8174f7921fc1e9afb934d08e63cc13643e30c8379785564c61d0eff33cb22d1af028105c0ffc6032fdf642ef9a411bac4360a999ef648571c5e18dda88493582271aa6d59aeb01392e0c7bd4d852b1384f3ac9ef3ea6466c8099caca64c440b21dff68427b085010968f9b55592ebf43851bbc269affca3f8e1a6f9da699b44989cc0cd54be4713a88aebb1dddda871048e18b4704fc911cd900577dd73904');
INSERT INTO relay.envelope VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xe86ed55b99f2f42597d87d0df0b4978e', 118, '\x9901c4107164f7cee3bc680119bca22b1756086bc410e86ed55b99f2f42597d87d0df0b4978e76c4202ca8a67f2c37f102f428402b376fdfbd74305e66cff391103b6ad592a2a3f275c4105231423719e8d2794e628686243bac8ec42027a38101586531b71806ad9435d11229e11aa52f9637b48e634293ba7a131682c5013073e118ec6128a20982da092ab4dfad30aca73214c1583f6accd8fac28763d0bda289b0179cc009a3db3211966e9cd03a45e3680c1347e44e033cc0675c9f89f3586c6788544cf72a48bbe8c7c10f5c77c63f04c24ee6c0ce193cf51a27d399540a56395cbdeef547c3ca7a476f24434eebeb590168ce978c8ffe42da1e49ac9b3987d28f91ec6cde689b9496389b0ab20cba978d5435ddd345dc1d90842f2896b272c943ba8ae81f182ebbcfc9f87bd345518a9ecba54e7089b73356fb071a9a6bf11c6a6b87f9d960c1a617f6a1ee24f4397d6a69ae8fcae5742e5080d360a9bc4721315df2961d46862b0fc3d40df2a5eb7ce9f1cd4c5b05feafaa5c01dfed8c55c32214d95aa181f95fad03a370361c3e21aa17e161643e227ef8c65527a799a4ce3d127e5ae3d03de84ece6c37f6c44053c06810c8d63f8d963470557ed61e670f766d17485b83fbf68f5b22946ccf809e039c731352adf851c53a1f391ba74038e0a79a1b07bb971751fb79556dcb0f');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.lease VALUES ('\x30bbd46c425b32513493bf1237fdf7acbbdd926e84f5acf176bf277582ecf1f7', 7661515195751792580);
INSERT INTO relay.lease VALUES ('\x67ca48283641478d36188728ffd2fa6035e8c4e578bf61e7fab598c9c95758aa', 7661515195751792580);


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

INSERT INTO relay.process VALUES (7661515195751792580, '\xbbcb5d4092a4deb0d147534e1725fb4b259108be3d8f1a0ebb55339d082f88d4', '127.0.0.1:44609');


--
-- Data for Name: space; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.space VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x90981343776d8e38ef05d5a1c443dd4f6a1905be9d0b249affce8921f02276af', 1073741824, 7222);


--
-- Data for Name: statement; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.statement VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xc70d574b89c188160025f8cc1eb3ac29c21b711e1487de2b1298ad3a5b14b93e', 0, '\x9601c4107164f7cee3bc680119bca22b1756086bc420722881554b1b699cb975867f09ed031c5e21db43beed5dc70c5352601d2a66969094009701c42090981343776d8e38ef05d5a1c443dd4f6a1905be9d0b249affce8921f02276afc420722881554b1b699cb975867f09ed031c5e21db43beed5dc70c5352601d2a6696c42021ea0d5daa5c094986d26fc65592b97543cdfc2300a37f0adee9c806e00e444bc42058bec69e7bdc0540d12124b4ac53e01ddf405194e4c20edd8f6e8c5bf581364cc440d7c308fbd60c5ea39798fb8481394b4b37dc34c05fcb2333da0186b08ae4b5c6e164dcb6b3dc219bc6e39748b14ad698e4e3279b6e082d43b437a0140fbcb804c4404f0d8f47ece3b23f81a7526cbca2c913bb1c39de13e2aaf330d17dc28692b0326935c0f31d9d591e49431f439b1ec45b15aa17f08367fddfd38d44fed1314e0091c430777da5ccf551f85e65f47ce048d64c7af222577c0120d2b337835de52cfaad5c5700c50e91870e8d9a90b073b7cbb2e194c4105231423719e8d2794e628686243bac8e9192c410e86ed55b99f2f42597d87d0df0b4978ec4508db0d841a930584f08eecdbe652cd46e7ef1c7f8c5cacaaac7bec278a3f3141bfa9ed7fe68a1352fe13850cf6efc1a2e2435d86412c3abb69f5fcd731cd4420f435a5f891b4ccd0e3a0c79809527ef0d90c490bf029f9dbbd94280c847cdc7162f50ee1e8c6ecb9c0fff34a97b1481206a9d55fc0c56144ede9e484e4c9127ad4169b8e8901c626a26066167e9c92d2117a90579a58a27b1e2c8ed21c80f6f91be90c2d3c5cee65eac7e51f2075d7dc6f4a042a114047ee668a0397977a360f310abce40096af24df7fa1ceadde6c2f4379cec3b276eef606cc8b080c521bfc74864ddc440e0837837d71fe43449cc71a1f04e25f0c1fb5dac0d4fc959e34f1e28b5e1449c769d60a76b8bc759b24a6e2d685ef46e9f5b65c266269abbb5ff74c4d3306c00');
INSERT INTO relay.statement VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\xc69edb8d7b599c634d1a697615e63de960502484dc51a7feccd7366740f95779', 1, '\x9601c4107164f7cee3bc680119bca22b1756086bc420722881554b1b699cb975867f09ed031c5e21db43beed5dc70c5352601d2a669691c420c70d574b89c188160025f8cc1eb3ac29c21b711e1487de2b1298ad3a5b14b93e9601c4202bce46a7f8c1ac6656506c4e6b166d0a5e1b54706d1bfdd3762d89a0b89ccb5ac420dc89780a61c3769b9996cde530c091d9a6ca4fad754fc9623aa4efe1cadca65891c43099b36f962ae187efd9d62b1ee8a5facddace8fd26c09aa4d438c89ee529c079ca2e00d07d0a7f99fa9802d0e02b22948a561646d696ec44062d6441300fa5f641ce28fba2b0b7eddcc62146fa154bfebe83323a8620f050b49c03d558a0c33b1fa7a89829999611c559f556946dfd8c1458b746d95ebf90ec440c82bcaba66d80b5588baee4924d7a95ed6a3b2bd2711d6f8458e1c010aa834d36c65b5ae2e884a41b74629a6c1b763a2de409d3ac4b33eb213a0baf52302eb07');
INSERT INTO relay.statement VALUES ('\x7164f7cee3bc680119bca22b1756086b', '\x8c2ac52e0907ec514dd8e3ed4c7be14dd59cc5da7ac02f856a29b36f089eb012', 2, '\x9601c4107164f7cee3bc680119bca22b1756086bc420722881554b1b699cb975867f09ed031c5e21db43beed5dc70c5352601d2a669691c420c69edb8d7b599c634d1a697615e63de960502484dc51a7feccd7366740f957799601c420bbcb5d4092a4deb0d147534e1725fb4b259108be3d8f1a0ebb55339d082f88d4c4208bc7144398009617f688298dad9ff92896b545d8846e39e0cdfdbb1ed058251d91c430b94fa085cb6ea117fb62d50ccfbc62f881b9703d17af22bf73b993dc5c0daa96f083674b14d15f2e7b059a548c0c93a3a572656c6179c440506c2857d0cb0f6cb1dace7ec3cf4d0e9822bccd405af61ecb24ca582e1856a84715de707bbdd9840d54a65f7c0fe4be6e45e7928547d272529a93136273dc09c4402110e6d114c443d4f0cb895310ddfe3f15a591fd319bdbd1105e5521f82b3275f7161c444486a21a49e1f6704e88c3a7cbc8d4457cddc081713a86dfb36f2c03');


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
-- Name: highlight highlight_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.highlight
    ADD CONSTRAINT highlight_pkey PRIMARY KEY (cell_id, is_rising, node_id);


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
-- Name: work work_pkey; Type: CONSTRAINT; Schema: open_circles; Owner: -
--

ALTER TABLE ONLY open_circles.work
    ADD CONSTRAINT work_pkey PRIMARY KEY (kind, key);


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
-- Name: cell_emptying; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX cell_emptying ON open_circles.cell USING btree (cell_id) WHERE (is_split AND (NOT is_emptied));


--
-- Name: consensus_node_best; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX consensus_node_best ON open_circles.consensus_node USING btree (circle_id, score DESC, node_key);


--
-- Name: contribution_exact; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX contribution_exact ON open_circles.contribution USING btree (circle_id) WHERE (NOT is_indexed);


--
-- Name: contribution_nearest_384; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX contribution_nearest_384 ON open_circles.contribution USING hnsw (((embedding)::public.halfvec(384)) public.halfvec_cosine_ops) WHERE (is_indexed AND (public.vector_dims(embedding) = 384));


--
-- Name: highlight_best; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX highlight_best ON open_circles.highlight USING btree (is_rising, rank DESC);


--
-- Name: node_member_node; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX node_member_node ON open_circles.node_member USING btree (circle_id, node_key);


--
-- Name: work_due; Type: INDEX; Schema: open_circles; Owner: -
--

CREATE INDEX work_due ON open_circles.work USING btree (due_at);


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

\unrestrict JXczgvWv4ItFmVSBjI15jInDw2EUrDhCTQeuShood74xNxXw4fVxufO4p9SA1ve


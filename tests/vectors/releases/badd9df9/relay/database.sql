--
-- PostgreSQL database dump
--

\restrict vefjcI9OjxsQkfw0BVSmbCDxzuY5eGDS548Hn98lE6xhbU7FK6q4jZwkLCtg70A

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

INSERT INTO open_circles.circle_change VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', 1, '\x3812e5117fa855dd', 0, '{"\\xadabb5600e7704fcb0ba7f868f4c63921255ec8b402072c9d926e1b9635014d4","\\x7393a8b60834656446e2df534407045afeed3796ea4b3c73edb81e19c742d53e","\\x46c15ba07f8eaeb0ec59ef1591d04faf3db5fd189e4c0e98771fc95c8f7a6737"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', 2, '\x3eff25117164ff1c', 2, '{"\\x6fb8be3e9a7264fafb4d8a2f60bce4fc7760153c39adaea7d27343c1d291f819","\\xdcf6cbf20b0905023ef8c742545920215b9b2f8385eff64f058b0b7e0acc5ea2"}', '{}');


--
-- Data for Name: circle_statement; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_statement VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', '\xadabb5600e7704fcb0ba7f868f4c63921255ec8b402072c9d926e1b9635014d4', '\x9601c4108b74d55d076142b550a9fd2ac7ab6a50c420d0cf5cd9d16dbfb7848e7fde3b62883072ccb47efd96f4ab7500941c18ee517a91c420ee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e9601c420228e8224509c37107313d198ba623dd7c9a94884b06760b0a04b1ae93cb15c6ac420a6cc6fda9144fe266654a11001ff639ab79eb05ba8580e9afcfadfd5ea43227fa342656ea6777269746572c440aae7b4d4c451d2602b4736b4a8bd19191ae122c8ea5aff03870df1a2b2256152566f4eb308d01f1993b66b3137a682792c86b35a7bb71e0596d1b3af37b12d0fc440d86766c8e14016be2bb4a930dc31528e3aef3958e974851c619fba4a93d609d12a3308d49dbdba858a581cf4111bb57adfdcfc25b6365fae846bdd2472826502');
INSERT INTO open_circles.circle_statement VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', '\x7393a8b60834656446e2df534407045afeed3796ea4b3c73edb81e19c742d53e', '\x9601c4108b74d55d076142b550a9fd2ac7ab6a50c420d0cf5cd9d16dbfb7848e7fde3b62883072ccb47efd96f4ab7500941c18ee517a91c420adabb5600e7704fcb0ba7f868f4c63921255ec8b402072c9d926e1b9635014d49304c410969c87fe364a8ae85c132cae55e0f15a9192c410042aa73cf4471f8f8561b99be483835ac4505e6c9afc4a5f666c637077d917cf41dc6088ef1731cfaf1b2fbc98960590305ef71b6aed88ca3e6ebf9f6ca57ac0c722faa5d0de97b4da4a76c5c32495b53db94ae42424c4cf1540ed241370c4f9e7cdc440595018a61602b2edaa9ba15b4b33098bcd30c554a169f6cf8ecbdc61c8492ee0e11a2de4569482c58ef4f67782152bcf11e45e6d0c7c7be1cf5484ee26532e0c');
INSERT INTO open_circles.circle_statement VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', '\x46c15ba07f8eaeb0ec59ef1591d04faf3db5fd189e4c0e98771fc95c8f7a6737', '\x9601c4108b74d55d076142b550a9fd2ac7ab6a50c420d0cf5cd9d16dbfb7848e7fde3b62883072ccb47efd96f4ab7500941c18ee517a91c4207393a8b60834656446e2df534407045afeed3796ea4b3c73edb81e19c742d53e9304c410969c87fe364a8ae85c132cae55e0f15a9192c410042aa73cf4471f8f8561b99be483835ac450359d9a7c158f26e6fb442dd05b8c8b28ca46741cc90f1b86008fd9012945936d134b1d45e7d533f2d2b92a469b6ec66875b48b2eb6e8cd6d206808c6c6186022e6bf195c641d5c7ac5596ee30052afc5c440bc53d4f20335c0c6a3bf0f1e4d95ccd52c9b18c315686641c503649274f3ff6b20e726467d96b28ffde612d1929b0b1d5bc3bb3e2e4ffa2a79267395b6c3f50f');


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

INSERT INTO open_circles.contribution VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', '\x6fb8be3e9a7264fafb4d8a2f60bce4fc7760153c39adaea7d27343c1d291f819', '\x228e8224509c37107313d198ba623dd7c9a94884b06760b0a04b1ae93cb15c6a', '\x13f5c08cf68471c480fcef8799c5a398', '\x0000000000000001', 2973, false, '\x9a49414c24f5d6ee', '\x8b0e98f66d4ed7477b0d4ea76a757a8a79d0240085ef75d92b95fc922eda7ed0c2c932a7ab17bcbd422d88610376eeffdb4c7da8c3bee6dca7b10215698b3e02', 'A mill by the river that is old', '[-19,69,-56,41,-25,-2,15,-27,-47,-42,23,-60,-23,-14,-72,-3,-23,21,-4,-39,-8,21,-6,8,29,54,-56,14,37,-10,5,92,8,-8,56,54,20,20,14,8,21,3,21,-40,-33,34,35,0,46,23,-2,-31,-40,8,-21,9,-5,-20,-16,40,3,23,-98,11,-24,-45,-5,21,-6,-74,26,-12,-27,-35,-38,-51,47,-24,-39,-33,-22,-26,57,-15,-35,48,35,2,90,-37,-10,10,-73,12,71,16,-15,24,-29,42,-1,12,-3,4,60,10,-47,58,28,9,30,-15,-34,42,2,-26,-18,-70,-41,16,30,4,-76,8,-30,66,79,0,-46,-68,9,8,38,-7,42,7,16,-29,2,-15,-87,20,16,-77,-13,-61,51,-52,-43,4,-48,-54,18,-42,32,10,32,18,22,-6,16,-26,-36,38,-5,-14,-8,6,-15,34,20,21,-14,-10,52,21,27,-16,15,5,-29,55,-39,-17,-20,44,-8,-7,27,45,22,102,127,46,27,16,24,21,-73,-40,27,38,23,21,51,13,4,20,45,0,-37,95,48,-17,-7,-49,37,-18,-17,8,-1,-26,-3,0,5,28,16,81,-2,-28,48,41,-10,41,-52,1,5,35,67,16,43,18,-31,6,-27,64,0,-43,-15,-9,-41,-73,-37,-59,-2,-65,59,-36,-72,-11,70,-41,29,31,19,15,45,32,-38,7,4,0,22,17,1,27,-13,-21,-27,-46,22,-7,-44,-13,12,26,-20,-5,45,59,-24,-19,-73,22,49,25,-2,-62,-9,38,12,66,-8,-18,66,12,-5,20,-7,-39,27,-18,21,6,7,-79,-97,17,12,0,-20,6,-58,-29,37,-15,44,41,5,9,-1,8,-50,2,-4,-67,-47,-86,-32,-35,53,-1,40,2,-68,-10,-20,17,32,-12,33,61,17,16,-5,-39,-60,30,-51,-25,-27,-9,-27,-1,25,37,-38,-40,-33,-36,14,39,102,29,14,-24,-20,-74,-42,-18,12,-50,-8,33]');
INSERT INTO open_circles.contribution VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', '\xdcf6cbf20b0905023ef8c742545920215b9b2f8385eff64f058b0b7e0acc5ea2', '\xd0cf5cd9d16dbfb7848e7fde3b62883072ccb47efd96f4ab7500941c18ee517a', '\x981326e6e4e969b92c01b2085b65ad58', '\x0000000000000001', 2973, false, '\x9a49414c24f5d6ee', '\x2d43d077b149e8fd7b370291e950a88e8c62ef5c8e498e462958541c1f27a8f3ac6ab92fa94c6bfe0670e368d0f74a23a2fdfaf73ce1e03dfbbb01ad18b69607', 'The mill', '[-45,36,-44,56,-24,1,41,-37,-17,-17,41,-36,46,-52,-22,-30,13,33,-22,-57,-48,-7,-18,20,22,73,-50,25,4,-44,-6,51,37,8,18,61,26,-4,25,-19,21,-47,26,-24,-7,5,48,-26,23,29,5,20,-9,35,17,14,20,-17,-14,35,-35,0,-90,55,15,-31,-10,18,-15,-36,32,-41,-5,4,-6,6,43,-39,6,-21,16,-9,27,-11,-53,8,29,35,59,-3,-22,-24,-70,47,22,16,-22,12,-41,122,-4,21,5,-30,51,-27,-47,36,-6,-24,66,20,-44,38,10,-29,27,-58,-28,32,24,14,-94,-4,-57,12,-7,0,-87,-45,52,-10,21,14,25,-11,16,-3,44,35,-69,5,41,-48,-26,0,5,-45,-64,67,-35,-2,1,-21,43,-41,23,41,12,44,3,-13,13,23,-11,-29,-32,-29,-62,8,2,36,-32,23,24,15,32,1,16,10,-13,41,23,-9,3,16,9,-8,3,29,-7,127,86,-1,-11,-10,-3,50,-27,-18,23,31,-21,30,18,47,-66,-16,56,5,-23,43,12,23,-40,0,23,-24,-49,26,30,19,-90,0,-4,5,17,67,-11,1,23,2,-38,86,-30,-14,10,14,2,-20,62,-11,0,16,-1,14,-24,-38,-37,0,-49,-10,-68,-42,36,-60,40,-14,-5,13,57,10,13,10,21,-15,-5,49,-45,1,-22,-25,32,40,-47,13,-29,-38,-48,-7,6,-24,-24,18,-10,45,18,18,12,35,-18,4,-57,19,20,32,-1,-59,-32,42,14,34,-22,-33,53,-60,-9,69,-21,31,38,23,0,6,26,-65,-9,-21,33,0,-50,19,-40,-26,23,23,5,0,12,63,4,-15,-51,21,-6,-51,-54,-50,-23,-17,37,-12,48,0,-21,7,-35,15,22,55,16,10,-36,8,-89,-28,-19,13,14,-22,-27,-12,24,11,-35,20,-19,-16,6,-19,-25,10,69,30,11,-29,3,-7,-38,17,25,-23,17,53]');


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

INSERT INTO open_circles.open_circle VALUES ('\xee2c737bb179948fce43fc13e0a26745cc9f557839d6b4da2da71ebcb91ad02e', '\x9601c4108b74d55d076142b550a9fd2ac7ab6a50c420d0cf5cd9d16dbfb7848e7fde3b62883072ccb47efd96f4ab7500941c18ee517a90980bac546865206f6c64206d696c6c00a3416461c420b7edae76cc95789786f25707c5fba828405c41fa8e3c9b1262d3ae3a932f541994c410042aa73cf4471f8f8561b99be483835a9192c41057718591b4161cc1f7142d667e7efe60c4505dd158897cf0ee4feda7fd5d128e077378f52cafaabe8466ce54aa5da0d40d69762f8f71358d3bcd60fee9f7cbed43f161d5a51d105afef7d5b8893465f54c0167fea67305cbd781d5dcae029dda15d490c0af3132372e302e302e313a3333333335c420f207d1986ed4575980bdf74f53245962d31b2e0ee91de3bdb7d1b1820fc9537fc440cc7271099e820882912f6b6133ead27d4319ccd261f5d1cde38fc5c01d0fc7d08c82bd355b4ac9212accce1336de6075c93536d52f916dfbeec116191bb8ca02', 'The old mill', 0, 2, 2, '\x22a0be22eaf74f12cf7ea111579afc0f1ea430afccac8547f7c3de2643a32590', '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '2026-12-26 09:37:41.598+00', '\x523ecace9b402dce', NULL);


--
-- Data for Name: work; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: acknowledgement; Type: TABLE DATA; Schema: relay; Owner: -
--



--
-- Data for Name: box; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', 20813, '\x68d96fbfdfd363e7dc679b7b1b86c154', 9, 6676, true);
INSERT INTO relay.box VALUES ('\x8faee0407e4c166487666b2a6a891f22', '\x224de02dfeb58ea6248d32590ca5a67ba5f6721cf3574cde42e80b4f0e159ef1', 20663, '\x4fa54517bb2263ba4d8780f0e7d6e6f5', 4, 16848, true);
INSERT INTO relay.box VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x748dff18bb61d51910d3dfb029ca19b96403f81a780385d9454dd09bf33763f5', 20813, '\x00000000000000000000000000000000', 0, 0, false);


--
-- Data for Name: box_item; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\xbfaa779c7518af0b0d843e6d1bcb0a9a', 1, '\xfbde3355d5f5079f48363584344282cc5098cd67dd5a92221bfb1a4a00d432168e383eb46c659607fadd731341bf3655c4b24b73ed33d0d732c657a6241a262dfb7f62d08307450b6063ed37cf93bd10e1f1f7365526c11e05bfd4a04217e355449824fdf1228bdf95076818943c231cddc4bcc8d15020f60c8091aac78619ec809f0bb69f20458daa45c00ea08192096e430e6982cd86c088d26f6cf6ba41f810ac7108c2d5e8ad43d57274c38785f27536417005fc4946570e7b6305da4dcc7968ae7d5864501be50987b127ba44a6b34251f1b4a3aaf14bce833c78126a0de86ade80017594d2577bff7e601e0ffa0283f68d736ce9d607c4bf371c48627bb9331a295f0fe6c783e754799a1b70fb51fc91e11b67f7a28452aa2cbb684a43ef8c33db13150f073dafb0b555c3e256ffe0e5569060464f58367cadda42354bd581b45f2cdabaa9f5462eade2ea53271248adab58c76be76b55329bf894c0de36c94b1c3f6efbd6ecb426b286ff2129aaf53318a4f0469d1b1290872d582e57c3055753c09dba51eae4ed6388d88d1642807f637e73b89914df7a5267e5312d4aabda6f355443937a70377736c9f86fc0806fa7e55818e8c96ceee3e54a0227cb2d08b512c65192a136c8b0a34aa6b5de21a1913a06b8c7c3175e4772332514bad45a47063b549fa7598d8f2aa5a8568c0768c31816fff1b6661830489324355d4162ae42bc1e981078ab4a29174ca8', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x1fbd003ab46f61aae69ce73374fa5a01', 2, '\x8029aec29acf95a434d21f8ccf14164fb71d748fac3d54dc0b38826deb19502a6e0d6061041a4700f65e399a56d6e6d584a698868462c7894b5ecf9a6437b24db95f48d272a27b4e83ec6fbe9dd120e69aeb6f39b04de1b58cc49bdd66fa65b486a55c3dcd49f835a122404c92ddcc5b13978b760700810ce81153db05e8e6983a7fbe8b594878db3d92ff52ed91214fea50feea588fac24b974ab7aa4f85e8890d8e47b1e1fda2af959df899e8c0da7e1dac0fad0a515ffa39207a20513aa36ab09e3ae976062b07495a1d7e4ac21f57d4dcac8c2b80acec2e9d3bb3b2f241976756d6474664473850bdc416d552abb7856c222a05dc1d1274b3d4e3eb4e6414130517d687e5975a1e466b8ba2cc7bb8b3b57530297787839ede6940a26783c1e79a34ddbd82284d1412cc767ff5576b9ed0da0cff3dd5ad03b2a2edfdc37745a88113cbbcf73fa2ff1096f9a3ceb495944d2a4d1a4c381885fbbc133418f7de21b9fbb1c7e2b30c683bc0be57dff6f7a562bb7162b3b2bf2d9cdc4b95b486e801a3cde09e414ea8cbbf19f8ce9d898c42533a8f8684858b22d898c33cf9819e90f65583cdcb21ad0c4a714ac071a66102aef16628ba58d8926bb9a2a5e79bc5956788b0a00c3bf80db7338ef844b1d68192d1ff1c06f8a7fc1cf9f768b706b3343638f5f68ac64ed9b6476ce5220abf7f9f879fd5ac4ae96d27c194c71d9c27c8e496962a5c69fc96059adebc67951', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x1ae0dd1d7d2748b770fef756e856fcb9', 3, '\xbed04fef74c032acf34597cb7e89576a4c9b0f8a5acab4b1cf94e630631f96a47791a56bc45d182574a38fbcfedf9ebbe165f508e851075f5c7895d389c521d0b62187a2c6f081e0675df58397efcc9230d57b0f6a8c5ce26a48abbb13696992a5e70f1bcf77a0ee9343c5a2c944e58deb0aa492112c38e66f166c1485f5551d32d46f2e90146b6cef609183bc4f214d431784dfcc66bda007fdbc8e2c89a125a843da6fa702865dc682283e02656e3ce04d05688a9aa13bc270248fc3ac577cfa1f3c49ecc539fa07369bb12dc3da6755e163e94cd55b111650f45ea952d02bc849d79b116435fa67d1fee1fa3db82eedf7ccb188d4882135e5f07b2f53e7bf8daae285966c21a1c5f189736130035620c084f0206d5568a596e01caee9964f8534f60a30d7d5db4dc92ede94ffd1dac3a83aea0a6f3ccf1ef363ef668ea8c5cbba725b7a519559ec34772ef3d54a3e95da196efeeb27fc77c29b52e4aa42baa16fcc68e90d870ce133111463cf7463460c6145dcfcfb893bca5ac16b31c4cb22d691952a38c5557dc947c44918e2dcc9c05da6caa9645b00852e908ba6f01c924ae7c36a65f2b0c7bddeb1221853ba0caf3d35c1fa8666a8ff7d46ae4f236d0a5d976a0af11ff9e7a5ad86d62e3cf65796122157c6a4d4c9d53e910c682f8e5c6e1a64056d5daa38afc9b1f0dfc8b4458400a27a96f54c9724d70671e82ec20d53594a43d71eb927b4600868306e04', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x8bc2aec5c0a4508ba8a7695d6ff193da', 4, '\xe5f9ed4c9966111d4381b2caa99348a0569c1e8c160090b775a08f0c5c0e4e0cb3a718e56903da2c8654a59d9b847afdce614719c719cd73db059beb805dce3bbab975b7a5b5f964ea75a3176d121be60e4531d702c02500198b16c78f46dcf9448a91f364ceb4ccd4c939ede073f0a8c36cc9274f8098211dff0b0edd0716a5b97f3fca1e99148fa787c722998274f9d958d8a07e95178ff5776d09f90fc1f2e15b99a44d2ba7bc1c6b6d261235042872ae67f91f3002fc164b3b5691293bf6b55fc80b3bd415d2da65c5b60ca33314f53112698e49d3646151ead063bc3558f0f518891945d34d4ca0b9cf9cd3be648b4c5272bc522b5af17d3781062bdf71fcf15ed455a1d5c3904913175cdca1fb5d505e6542313a2436aeb1e151914a659a62d64d52843b9daca5682ab8cabf08cded0cbbf50108a09e84d81b4637255498c2340dcf324c57236a1da6637c7f8e934438471aa7ad93ff9c6d241accfe5ff74905d6656ad306c3fd2f862c9b7f9603bd7352162de5f82a0aa550e15f52d05f7767e58797a6acb1b123c4d5d7663d67e090ceefd09b199e72fe160be092d0aec3d86e5285f3e263f652c60fd7ef44358920d568163baf420e2d9fbc08c57d56c6f60746487d85dc75b7a8b9625caac4297bb450b5c67e2772ddafb5571291974956436b2096483f39fb7bb8d95de7687d0baebda8143fc044819f65181e2d71361a891db382694421905af4d8da98', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\xbbc4ed51bdd7ad9379f2afb87ac56d7a', 5, '\x20647be4b74798038705b97d726978c029a9c95ec6ce397201a0f254da14a1fc0992e8f7aa1cd486f3edd26955c69b9753aa3816e3697535f334abe1dc284754a440e3519ce00cf59dc3bbd99513885b49a0473cf1a7ae1a44bb2865ca1ed40a4393a12dcdcbe8c58f6e33677113927b0188c37431faec6f17576981ab6a6f8ede4b478604bd9255bb805fba2287374ed2d320512b1512d0ed07b93712efadcf6c11cf46e52fba1cad10e35302b5b554c3aaa7d30225538c87198150a10f897e6762a09c6abfa2c96781489992eb5196c06edf619f63148baf172c3b1b909f5c78ec2b44dabebbbc51defaa6ea655a4d721c5b5d8038d8e4f4fd9a3e9fcfa81325debca48729ce40071cf0d2969251b47fa487e1f476f85c47220f35ee36bd3208380c8022be726b5d77faa6b3ce1d1e69e4ef54393635da5abc4e9ba1685e37499244e149c795f27d3dbd134d9d492505096c4cf4f7e8e0d27734a975e139097bce974f271dfef1b6cc392c949f4a2c37845e8dab4498249ed29b3843d985a180e20ea71f4c5a13af18caeeec871f34227fad6e2a9c7c66c5563bd4c24ae58f83106988755828f99818bc3c610889687d56c2ab0923112515141549ef583ae0d7909d58ae34ff2d2a312db1e12efdda905262d0ef3c6cd9f66647d536bff67e2d34e59b345d5f59a1f4566b40762cef83f2c10313fa1cddd406fabe5b84ea660e878e86c6bfb53a495a880b0c2496f0', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x90112a83c65b7492972603901edec8bb', 6, '\xadc9d2d3971d3cf2fdd0aec822477f8309c6c5151cb6184e67b60aa7df267ccc8fb21fe27b96f31aa9409ee5cc5967548fc54126c4f363f1c4abfcb975244957af338b49d78b596f0e3843199c966f8a0cae64fb598f819c05ca78ffdc8bfdd0d4f46aae9ab902f1474e27c010b39ea33a7d738ec66f8242696048eb0e343874c25ce9598f419bb686d25e12eb059dd1668f482e2813a6d9c2607620cf3a8eb5ea642c09caccbf62496b8039e57d9ad50aa1ee0e386602b2dde15cefdeaa9ab205c848e90b1bf013c6aac70efb077c9b6f8b3bd179d63e8dd2efdaa95ed62f5ec14bf9fc884460d2b47ecbb55762693c6aac8ebab9594dca26e154b80f977c4bcde75bad2215183cc961673226ebf802c97fa27abce5965716f5b9d41b2d9c6f673561d9e6362c1dbb3a43dba2da423f6a97bd4f9ffa0789af688a1c8070d27ddbda9b94d2f18f864eb80a7d3c60e41e8a8f08a0ba0f0f6a95465d792ff60e77cf157f9b553ec480263e3bd701abf366d4b4ffa481a497568fb909981d5bb42d53ec3d92f2d72e48bb591ca4077f52582fad616887524a8aff6ce1be34c3e89c729c8b5215910d4e0f2761baa470b77b88a5796a3f31061e8b257465a0a408c1b8986e9f4d63833611c677ee2b714244b1e0c050f4c536dfb83527b0e57e0a14b0f4167f38d16c7baa814b96f8e70ef1467bc9b1e086ec9ccd204af4e8258fa9a5a9eab47bfdb9d9098a21010fbde635', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x478430785d94f6c62421c2af59017531', 7, '\xeed039fa5e62ca6b88eee6efd891e0a228ce245ca2733c2f11cca9d12ddd01745d6a3b317dc3a5ee291bba8ec23f8460857fe759f0580edbec8bcf4606098507661ed1546e1b90f59a6ef0b754cb54aeb1de54cc164122cee50a49097df039360f75c656ef87385e98d7845e109a0bec7b0045dc00c2a5d9b3e64b1dd8ddf714deed5adac610de9b5a2dca2d1d13e6b5aa8cda74f9f8b3ecc6545b9f204341787ad9d420d9b407c78aaacc43c714e5021d680e17e136f6902f1c8ee0e3c090b707fbcd3cf0e39ccfa43948190674361d866f5d8ba1b5b16e446625e7c9a059b59334a81a330faf13240c6998923993fe77978cc27c026bc1d22bac6b1550e9777b23e3f0962da5755312c5f087b876ccc200cd3bd484e64d4d5087eb457611ab815906520959c62be7a787017a25d91b4b30e57172747cd79c50eeab0be25c47fffaf9ec800e1a91d9cfea911441477744e56ddf0d219e11e6d470286ab22949d0ca25b9e84e4cfb1c0a674b60221dac8b6cf81c9f7c0424f0c7a1c9019ebd8db6e571efed4d82cdf218153c1299c16ec72dc9fa350005c3317aec8de4b18cf4f630d98b05801eefaa3b55138fc1ebd49568303c8e966d8d9043988a54b68763e4aa71fce813784ac41b0d7a3b499d07418b93f1b9a95f55e73d04545b641b63cca1534d840cc8b1c46aed07a114c08c66bb8b74ad682cd7e1d2d542ac86ed7a3b65f46cbcd7e76f0c5671a10ed55199', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x0704cc9695274d91654634e8cefd5b63', 8, '\x23b96a3e54ff16f3b97519d90b0ffec2fa3b5bee7ea7a01298fa62917d2855b64e4e734b9487710e4a37d79e6748659fbbd3b0b7993097c0498fcbcc716a127be33845de01ef9191e6cd48bc04fd146241fd16abfb38eb42537ab462a50f37e2a6dc60789d0d818f15f45011bc8d804ff7438927e2321dfd9bcee3ed245f743d30ccdbeb1ef1fea2bc4e1d087a1c4d78e22977661b152c863a70eff59b9316a754cc974e82112b20c30ef88601c59f551852a0d33337a6a34da3c5e582cb9ec8663e1e6fca09c16c675b1b6b39647a8a5b3fb3b007c0ed799ea121465e08249c9bcaf480eea921457b4cc1509aebdb922abdb52686279772e57fafe87c05752eece4f3e59e4be98aa92e7b129fef9e9f4ad7a28aa5f3e6fffd2e77951e2cba77c0bf93a7d18ef55f5e84138f7faed3ad85dd7cd4e499fda05e9abfc701febe79cf2ce39dcb043de472225967fbbc7e699f07b1afc0cd7ba6424e30fa16441fb1fc6bb7515d6f24768d7075cb78e226cc56ece93aafad70f0b5d49982b7bf922dab654c256162afd7077538c25ba96d1238a1a2d905e3752b22e238758872c2c7487f7c7de5038bebaadf317a097f362520d69c4e644836e12479a25d0444a450f45dbe52f61d6a28c24d14f957827a14b1d41ebf2cc065cecf962e98c1f664478ee622c7f81b3acd129ac3e782aedd7fe427205465436bf1c3afc0574f47a6318fc8cafbcbbd9d6ceeab604cd1803379e2da1a5513552fc8712b553d1f5f0c2129e12a4c4660a0cd9d5e6d4f1f9fdfaa1cb9f5ffd2cbbc1d13a12794cc86c1e6c6786d08883e3ec97ba6b472622e77ed4df434ff9f5b0f1ddba498710aa602355e52739ed6a7442a6deb1d9f36ea64b4078d9364d40d532515a8266de4f3d6065a6055296791638825ca6b89a6f5087318dbeed4058b21b96fab56abf88564fd67ee39308d734aa953725ac11fcd86ff0862b989c945914b9b21c27cdb6f10965887261cb880eaa028823ff80246cdd438a1abc11476016fe3375eae2cab482ec33fcea7950a421b82d8a86c91df05c2fbd33d787425d5c0e24660af5037cb1576f3ce162a1548da399457a696ba2771b9a1a596a78f94e60d9e1bfc1b7abdee5e10be43b59e97cc453bc59977d3c812167ab2dc422216e15d5833bac698b687d429ef187f7ee2502f926910064d39617e42e22661f6673fbb7f6cd536f601d206954a8651b4d479d8f5ec349f60cf6edf8fd7e69586bf65303883c46e881f27e2ad64cb9b3d860b158f5da3ceac302447ecdd2504dbb7078aea427a0fda30512dcd5dd2f6d587739ca8cadd4ce4b09e13ba9f7a4213e452a6292f6012cdfbbb92e3cabb2da3b8e92862a0acf438f9128b2b63cdd97eb62e60ac8ada87b15adf0cdc7861338805048c2442c16175d9726e36bee6f1e3c971b16f8f32f2b1634baf6df5ff21fc963a6e15c8f73d6357d8', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x278ba4ebc56d0e09395f68915bcff29d', '\x73692f7d8e1a60834e0962f26fd78b2b99027a8da9aa01b90adbb550f2fb0c03', '\x32b950fd1018d72c4095864100f7753f', 9, '\xa2476e32c07f9edff0049560f314a50faa5d0813ba520f17b9d787c413817daafa60e52313cf8e74501d07e13479345311c81bf29a8f0c4e63a9ce0e4aef0522c75c4f9653bbec2adfcc5d069355d14bf4e2a6a9c9921da66a346d83f2ea8a70b1eb7d9bac612eba96c16ec676c855280228be09196dbde895d96aa9063476e64d1a7bf2749b98cfb45f3b374e0996231865adf5c85027d1843944548b26011322db78176cc01881ddfca51eb2048a0d4172b47a0d1ac0f976190892ac7b05f154d829c57f983b6e025d1991adc8f30b2ebf19f56842914d3021f4161361533cd657836effca7f92223b920b26efbb74d037b2ea2b5dc861ead7629d5186576ca88eb3f948b6b26929f0ac6168ad53fd1c1575b2656c022d6ebe6d691168dc45cb16437c93937584a7a49b8dec9a3c89dda696a8bac82660ce78cf60e6d2b74703bffcbb70d7d4d503d08840d80ff530274c605ec4e7baf474183c426ac7cdf28c2b086830e70ff59fb5a086b22e4e8aa12c5ca90dfe50b63896190a026c1662ace8c297a5c00d0b10e77002c432d1f9aa96924a420030d8bc860578b746c81a22950254437d0cbcb811c4ce34270e4eb1e0554b02a6072bed4dde103d2d383d8694599d306f0919de641daa680fb85ca0d4b068d1294a799f2d2566e5c27fbc69222142d747cbd0b2cb1c8d31b9520d2ff0f26a13d316208348ed6facfd42ba5a58bd72d1fa5ae4e35764f624da15cb2ef405888caa5c5a169a3243cc02289837dbf989bba18215184a7eb240847b1b6aba13970f907d3a1694ea121aca919315feff0fc445ef661c21467120703f9029d286d5ab6235703d1531c357fa70ee1d387e8cda856cadc0fbf11137a829c0e8a7c2f9c2f6b7b1beb5faee5fe97d37a52d00550cf38ab97ccccea640a965c1a171f639ef2c1522140dddaedc3f0b00c49ebda789717a06b15fc7285a0b1bf0b81fc2466b90418aebc8d5e6256dd095ad1adb5fd3434ca0671404072189a30a32c194282c998b9f18b88a4cf18e1b2bdd3e3754045b99b20bdebc4f6b6c208572062fdaaf991fdc9c86f552fa9464bd971ab691ce9ee87b3e3f961691a4cc89f5c502e7f1fd971c435cf5f2529652a71ab360ac3efada879cf46eb5f544835759b9a9ea0e4775d2f392c33be11a9ee966c61cbffff4e3f844d941ec4370dc0422e8a60adb0eb7ba0068074c10062d4ff9a21991b8b01ada8415c2faba919650ee1678b12ea88ac019e45b5122cf4fc87dbf1f41fc64a8a1ccc9bf80113c7afe9feaf80233906af18d2f430fe07196edd6fd3cf0b86191f36f22707ba80710f50fa4942a8612baf898d160a66581b7cf6d8b687c7fd1a42ef7e289ed151380f4c89859edf098d3f46ed4a675421cbc03e04ce9e5f10ac789ef791c4a543a9a02d8b1650569d054b54b3a678fae521ada7b8499bd2a40010d5c15918b2660dbca', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x8faee0407e4c166487666b2a6a891f22', '\x224de02dfeb58ea6248d32590ca5a67ba5f6721cf3574cde42e80b4f0e159ef1', '\x748bfc5f9d9c6b4ee235bb9f57f957d8', 1, '\xc2f4b1f98b279320ea2d4f612d1913ec7bc111da5450bc37015b3887d9e026d1f0944681b18d23c1935762eb74afa238c60abf8ccd8444b0b1c8f4e6884c35e871ad58df7bd28cbd31b872165015fcd13f3b448f0ea90712a3455a42a469c5244566afed69d09dfb2f963fcd254a979ed36280cf570529caebe535feabdfc57a88c8c849a5320726ad0ae14dd240e642298afd926b42889112bab67146e12122ef6d101c2f1e43a15ed0967a13fb8471cf437a41a34e446d554dbb4bb5020d73a4405c338ca4ec5fc215e98b30404e0e10d5042ae080c1aabc404d4ccd6b26b84bf52bc07e596ee6c297fc7dedffbca9690041f719da4d152af350007602288a3ca873bea633c5eaee762fa2c1aa94cb2d2bf7add4fffccfd57d1336dd394f340831dc9015f5b53e2a01a338c253b7214a02e2de8faef21e31e622fecbcbd4a0b24c42002d4879802c9404b0ed7ad201c7c623fd8d3e133734d24526c4a6aff8343938c7991b6c56fcb8083048b8dee29595ba3794fb8ded7695aa08da96b21b238494b4b1c52178242bfd601eead3fbcb306a7371cb498d1b5969b0422421a7ce6598e3449fc5216f5dbb548bce4c1901a3e09d678e6216b43498c63fdc51348afdbf1018589ea483798bc3e4b71f682685c21ccbfc11490257e4d4bad44ef7be115d796370ac385533a09bbc931835d181de7374980ae8e5bea43160e74fe3901011c97009e79c62b0be758cfea66f08eaaea7fac3185806a78e1f3b75e48251df71eab00934b720915625508de87845c63b5136c7c4708994123966760dafc7282c12857626fa63208ea0bb0938075cca3c02140ac514c06443d6fc4741f389042b2f05fb58ae1e6c13482d753578b80108d252279aef0e91a567e687bab57179782dede3b9b2a9c28d1ed01c86cb9302170325328c0ba6e3079139dd77d3e3493eb77aa6ce20283c8f6f070e6fa910c777f94232c081861f91d80c2077a84ac3a1296f056b560f255c7ce7d6a0b799613c7e0f9b1211c15da4ce644c72714d3e2bb121e6386b2ff27852eaf45ea4ac1adba5742fd3324c24954501a1e4da639809628cf1fa376d2155dffd889670c3ec434203e6b4782d046eccf05cd472d74456a5812a7ea9dfd4ac088415def4deb654e600ff1103f84a5a7a5f38017a5fd5cf2e11f66ca7dc9bbbe8e011e96c3413d4bf1fdf434830808bfbce54b7d55bc75a6e15812274035b5d56611b277ba96d436652ab45d7782a4cc0aea6eb9575cdb485f28ed1b1fab662170d73a77d0a9e3bdce8e94849506688e5ba94ea1552edeae4a2d7912d5019fa0e43d46e1d1ca3ec42e4bde649c8cf17e478429376d44ffb94383465feb637814ce4383194dea6307c61662a96cd7eef0a45390d24c3943ec04b7d4be3e3001e9b8a365b25b97b9b94f8993aef501c404deb300f4189514fc3242b41b42fd371ba513041d9e3fa7aa80dbb962a221bb9f107e9261504380562db59653accf7e4517ddc4d5681c63e98bfc8b289c2c9164e6b10ec059a57ec7e6613f0ad8948a680518da7eec9ddcad68393fb2cc3e7bf0e4dec43f5ab7239c1288da07f8262ccc5f0ef7b6adfd29a5670d86094433657b6de9522721c44c18a6623ae66b47046b492086aeba0a14b0ba420886c51d4b3d2280db21bd28990ec3d92a0a1258c5939544929f48572f8572efdaf5c38278745240f17218bda3a5bc912fb9ecc00330bc9290732e037225425a3a5dc75a9721c4f8f0f8a5f9d46c398062ba6d5552a1c427607b387a79fd2709adc3866e0d6df23c008cc222684dc5e633922f95ec76093576ce154a89d96a0a5945f7c1026fabb8c24fac6412187a2e2f06a8fc7c33b4b53810e2b1ace259e777fdfd3068b86332113659d76c0ef2cfb5464679dc46106109dde149df9e6f749b7b537dc4591b1680ddc5dbbf5dea829d410d0f64008b539e76a106900686832bf18866308a2604383d88ee6e7a8aa07c34363ffe7b1b9e185059701faed8897f91cad76f90a6b26aad7c0e87201bb21fb076079a22d22f53fae66644f7b384201ec5f33bc7481535dd2090ab26902f89e6466fb39b90707d464b962481bf47804965ea61e29d67c5655d92621f874d48ef8bdaa287dcc6e531d5a1742b6f82a7698ea84b46a637812bb76e618866db23792b00e6019679ddadfc10fc9b138297a067e756a983ebb29e3f9011436feb457d890f6a247399ca09a24cca670936f14d5b63a30e830a682f728afb2df0a0aa55d4f34d30af0a99012b5fb020c545886616bcaa63df2999f8bcc2e96bd2d7ad223bc857aa6155b9e2d32ca925b1a470a98f2eb1db988ace3cf2c56463ee9d973243a10a7b0e4cc28e09f3607aab49ac56cd4ebbc6ec963878dcd0ebb9c2de3b97807367887dcc4f6b3b78f8e66a589301f55af873dd155b2b1b2d3177b7bec8f28c45defd9b443d84f375a2636a3e376b764cb359471f8fc25254591cdba3565faf09ee30040b2ea67b38f44a5910424add2ef0c270e5752d4f1ca24ba3cb214181cddfb84c2583667b4ba0087b344608e3b454bddf5af39f71b732f625654c785e5c952f5570347b7d223b6a8c268fb50a859d2d723bf7cf9ab2baab7d37e4bd0401b9aafba317d11c409d38114a1991333f02b23dbbcd25378b2da22588eb98ce7d36d0b98dc42672940b7f5f66755c72d0de04aabc9471224fd5e269ff3854240c03950811b4bf475ad6e49e044ec7c73bb3f1920d429cce74f85528981787879612682c410329dc9c017fb04b4f251f00281d387683b08fc431a5e5806a8ea53dd345d6d941847e4e067582b85011e592e164efe74b8416aa742a4daa8ef98e0977409deb6f0133cf1c83bbebc21349379b53e5dc4c9861a8a45ed74d3349a4e267013391f340035f298b3e878f408ca359801a87b70b09b4f665d155e549fa70865e7af19ceb296d7343736c81c91c5eadf3ab81643f4758883dac6d89af299586fdbad39f18b595e6b258c16df594ce8a17d7c78ee033f8d275e78e215e1b5b033388d0ef98000f0ac98cd5c58fe6f0bcad4e869234db22573122d1a55a9c52c7a465424fb3ec0934cbf1df5246f526db0d897b9b8c070dd540d721f0583f394c5e9f11f2a928cba06132621d7b61c448ccd91f63e47d4946cf6cd8a7bd812aadaebb99e9e7e0f7b0c381f7394bbd0db444e2dfc5f26ccbe45edf9bf8214337c5c0666e58335dd642fdcab3742ec791c203004f4ada9576dcfb9470db5255572f9c9ba9cce56a769f5e6993df536a3a6c3e8c1c35d49146a7dd2a4552e38e9dc3f025aec26ed67398eb3b1e7578d037584439518c37ffa3588caa93b47d0626bd642ac47d3b74e372955bb69be98a4d914d3b729e7b14af7f7564d9da70557540afb3efe319e78c1449b2ed97a81e0c0ac289c46a93c9323feedb228e32c9317d0acb2307f858e782efdd44395d37c3fea2082e7683ab7c6b52235ff8f2929959c299ec221efa455d163aebfaa23846ef17f7ebcb33208105d48c67df899207eeaa7f0a9cc96b02faf83f16799a9629ecf95eeeb8e5cebc278e1411225785950536668064f01a75f270638f70cd6e712fb3e4522257e6c93ab5b51c04627b942586d9c0d62a0d54a8006dfcb500d6a98f1d422a6e5fa9396d65e6ae4108b1bfb73aa6fc82204b894638fa57e251b1f42a8ed5ce8bf4c5ebd512f05a31b802b47c4a7fbc0202c8f2bc770272bfc5e38e2ad5adf733fbfa033780627822aa2a0f340b7a0ec5ca15f540b8fdb14f71372b0cf53044afc0e23c5d1a4e4b6c8ef9e39ae9e6b0e9e763642f2962b3810dd7d103d0c138e3ff44f1c286bacb3812532709d4a6e07a54ab454c65d9b531de902c35babb0f6e038e5ade02fb3bfd4c2c3035084ba844ba1c64a63647e47520dbd9da4c4f8f3dba62748951a0a792cc67cc7e32932435641b6522aa654ad3703b8ff9255f46ce753f36b9a4954d39ca7feb385c7b6661c1394232ab2541abf147a973252e8dafebea14512a6f53a3af1c8fee10a2ccb56be5528ca8c02143d4862d405350b9e09044e39c9944a2e8d55a17350f878610f1afedac7b4be1f65c10d0799b0cc297fa1b775b225c356a3b2aafd81b9919b82ef73280f207155f9c081055e9260e8697349097bf8c16aff13c939bd7e334187d64c4aaef945cede6acd6d5600f393d25f5daa558f589c64175446edb2562e3c868f4cf15dd8f7a90a5d343bc0039320a22cf173ee6c53fa2448d31677efba61980cca21d3dc050dab5c50c9c719c085095e6f7bb25091cfb35f7530f5a3d531b0c40da708e7f893808dde996aadd6ee45c4d8971b56be59f1d555ddc4b8f864b441bada8ed3986fe4a1db1af90f05824525b22a3cda8a8a697e9df1d1d01a910c064952b43d9bd97eb8c05dac462499d5a4fbacfda0260fce20b20d91fd3c3d6a2e869a48fe977a2e53b7d65f51d9cde76db5c69506aedefebf9685e60be6f785dc00ec826ebeb4907ddc56c5165b9c8dd0e406a7a61595ba8d2bae81cd2018b1c873298e8b9cecaf9df7adf5f7592ef73366e370242a2aa93fd58b6fb8b699a153840c54f0d02dd29fdc93ba8b380ed2304afe70d1d4ef2238e02f50abbb17968bbda9c42eea790872aadac1be4c40765e7a3668aebe3818751625fa4dae404f2412e7f4e2d90a68e94b0227b2fcb70a4a4a64525ada76d7dc1cb08e55cf6904f013f21a3f84d3eeede417606412c74bf5513d6d530f1043c83b179892e73cb1f67d93e9dd49942812a240b54e3cbd649c732282839bd50e6f7642d67b018491790866b94ecc34bb2f4ef4d5532ecf1a4097239fe0d5a3f7e8a32027e29ad5a9e01660b31ee5e36d6075b24a9223bdf98d4f66dfd0ffd583f940871de2868ac3deb7859a7ca4bbd6aa7ee419547b87238788e4c84819119457d5acebd7b3f56b61bff5bf5768dfc60734faadc841cd33f3f93928efef5f3f833490cd72e19793a487c49f9e9a54f2fa2ceb2d3ad91b77c2c5eb1fcb3d0d63c37b76df8bc93b50fb5adc3b7d014e030be9e5b1a6960f8ebcf90437b23c5134b7e4164581b388d062551d6ef3dded2ab4c5b24338d82a3323d61d130c7bf00aeb90283391e80175a2ceeb78a657407be9ea40571a72d3566acbcfe5182552106495e2a8c0360d4b8c3c6224022baf1f1fcd76c6e516ff057b0ca00869581b5cb5ac0d748002366e187f9d9fcfe5983dd7b58b815bea7b2ac9bc4881dd5fe9ced018f2377d7425d76208457a848d81e71ce8278caa04b97f352f6ff4a6baa15b30f66d29899c3956f0c90693e82a375d2724135df165cdf1d6a2dc906c2f7681a823a80c3a92685da2223cea4d076b81f994ccdeb7d03ea7f7f05a6c4c4d0cae86b8cdfb49335b4612190f5c936a372aa1da0e6e3ca15c65768435b12f2686a7930ecb04b785d0443d4cbcf7c96010406f8df2f1e5538c690445973b8a52dbacb0b5f7e3c6c14368dcb2cc027e258310c877c20e6f6791c54b83591440b7317314622dedf8065febad351d8c7c346607d82799997d0298446c3460db39920bf76afcb8416eb8f194cd61b626a241ff491513b15aad060832c541631bfcfa86967716caedb7c176b25b78714bf7b4152afa504e9c1622d0d7ca468faeafec50404dcdd24c81ae9fed5a517eff9fe8e57aca7efd98b8e78c490d41770d2f67346bb9b70be081be26515cafda471c2e547301bd3fdfcbeee0cca3a114e0e9d1871fe0c2311be2167b24497303fdc276ee1a8e476d2770c6083ea1067abecf017326e43397d74494ce1b', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x8faee0407e4c166487666b2a6a891f22', '\x224de02dfeb58ea6248d32590ca5a67ba5f6721cf3574cde42e80b4f0e159ef1', '\x3ba257cb1951edaaf75eae2234b7e8c2', 2, '\x2145cff35c7e4569de9ac6aa1d83556df82db699ba80a960bf1de1ccd6fc45664cf29467f511cd2aa14b6480d08d656fd08b3bb1e735e8e57e95b1dd3929632e3c85f099fe1baec7df1922440a445bcadbe1522cfa52df6f9adeb3174c741eb0fd34ab381c603062a98c563bc40d462e5c8d017b95b04db2df80ed7fb88860bc8bfa044fb6e4bb490613598f2bff95ec8f78e503a0a8289ac7ad21cffeb377883cb8b6416d7a9bc3388e5f5d46b68decce70860a330e1e218fcd95eac505303fe21b5c357926362e3f6a77e24dd3ba0e53413e05b5a366a81e9f5df6bb44be84393c4e9eddbc88a0e35aca2f04c6f7a44eb9292c1109c604698a425108ab7dbd18605784de2c0be16c9bd5d50fd4ca3d23dcdb20c6f915b7d19e1fd216eed6ed209d06aa6f7a7113a86143a9d22f1ddc6f609927363074d4aad4dd3e792344882a73ccfc4fbc624511a98a02d2a6867255014b8cfc4270498e5267d299c5db5848bb6b74e1749eab884d1b0317f1bff861eaddcc761c0287967380a5a86ffa0bbb4a6831144e3f9253e221d6f1293e672c505c1ba659fcbb991353053c6cdfc3c4dd1c35c5a82f4f8076619170711f3d65b2eaa14a975efdcd36769115a8f82a3fd86c235555c75309fd62480a5a0850029421a170db1eb36c890d08f2da81b1eb5d3271367e69b9512a523c1833aae9a77de3037049b60d225f561505063be602d3f125899ed5f5b31cc4af025b53ee107a245d62c2ca0ed8a0f5d31b790c2afdc283b388d708c279b141c212637b8b827240ff551393befb6e898c18e2732514e98ecb22a21f39d0038681d90766196b5358cf4c81b6f33345e50d30dcdade8201e4579e5f8f73ec9ced84100f0a722e3f09200a1468f22a074af4728fb57d8dc5e761d331bfc99ad1226ae52d3426cfbb138640448cd0693b1079820e7153dd1ef0c4d2dc70f2f67d9042c03143b4bc1a70e7580cd22149a8d0e2f01cdc6872ff7aa1de5013cbec3daeb1b19384ed837772f8caf1efffd11f18ccafa4560c808e61379f2b7516ea0a5a0013f2fe8047e076b32ce22739e03b9463b573340888b48f14da4b05e67b37911a71730a690282deceb97163a5ac40bdf0cd3492d3a741e5e2cfbddda097d947f15e55b797ea5dd640b22d49a7d5967461dfd9b366a942c860cc40ae5808e395bebeed669483dae827e5e9d99b1e2e52b92c266db839f9473355ec2dc62d0e7788674d522ef7341db9b454c30f5ab922a981b57aa23c71c248f9c93d1cc8c6c07773c9b028b8756fe90161ae62ea2dcee20e85ef30e25299a1b0cddfeb3dfd6b405a1bf34dd420f46fbb1a9e13f314735cee6f6220b3446873885cf4c895b569658a790d3a0b7a3d20469bed159e5ae91c96c3e07dd42c5ecc178aa1c4b2afe52554f94c23fd32f58ffd5979a203b425febe6c104fe40ab61663ab96a5bf5fcd3b21667b3231b4656c04c4c4e5eb58d312aba34e9cfb7839749562f9f37c2f91014f1dbb2a17567b7e7bc534e8aae736850fd54d984c5d11eccf9ca2d0b1279db9b6e4f9ad16ba1aa6dc0cbd2aee796c46813889e300ba5d0019c27adc09be7341d4f51172c7fe6317e7fa0e7e7fce6a95229edb4455cad8d46a3324acb10a9cff3e886a81191ff2da979a1215d8c46eb8cfa6a30fb3a6be4a842e2b93cb76aace4236038d1dc2e146aed86e16308271b093f61200de56288477e82e559afa83516a4ca02c6d01824ca9a19f1c2d98c8eb57d3de2f4120b0712b8dad8215da6da30ef9c20be5e696b553b54bf339535a979910d1b808d3b3fdb0d2312111aebf028e63d4578d5f280daeb4e1fc9c81d4fa072bcb2851beef797b7b0a0009a8a635f498a43c1153e85193e98f1df5a6e4fcc330a99f166bfbc06bed807c2f5a3f25db9c284ab484b95574092bc6bc307f4b1ea33e6ce909c2894c287c88a32ffe2b48ea008ffe7066091d899269b45ef1010e091c1f79ff7d713e46af0b080a50b3a0d04ece13603dd79c6e6d08ad65599076bcabcf32ac1f08e81c9e67b567a4f3e63f4dee47dc83068b0c4d6caf03ee25f9813c8feee8d600cb83070e08712b9097399f816ab40d32657c9014db865766d84a1e538ccb328518d7b6b4b0e3ee4d6289582fc540cfe040c73110d406bd4351fe7f72b0bc784aed30ddbc07f04ac6261cf352dac0b69df3aa69572fb225ed8d0ace608ee43558a78032fcac9c7e8920e9478a01f924cc7231eab10d31087fcc064b29c0f62fb1ea9318ae46d90ab1f8ce2b6f8afde8029c8420891f0262805df4f95267c0ac7198cc5cbbe48ced844eb1eede8d6b79a69b881f176363f916266cc83c0a3d40890e2388a976f4d12d6047091b4fa2407f066c076529027ee8bdd56befd579c4db73deb31adb397de19adcd11173cbdfca4a7eee89d00882aad50b2a28376c68b7c68eb632ec524b3de72abb1cb47ca59b96a976c5d410ddf4e18f9b2f34c839a38787a383bec83806921b22be65787f97c0afe26da2ba15387b0c82403e902e1d6ff43715078af5d033011c66f23212437589e048d961ea25b305bfac98648048ff6ceebd5de89e96f46d9a28fc5b3f63dc99d946d66a688be21605d5acbab6f9bac28ea236fcf3acf6c613f54e9bb58e7f91a7e81767f8a5d827bf46ed27313b9b9a89145d23fd485c7c0886fb9ccc10e5bc3a297230e8dfd010714eaf2dfbbff6719c54ca0f69c3b06dde473465740b94ac89fb14deb3d11a71d673475c3bb3889b2934ac741ed9ec6142e8890d17398028f34a7f1e7d7484a12fdda492644ad900d7460a0a52df5d9b5bebb97d093b6167346ef5ccbb535e6fbf83223e04dfded6509a394d4735bd1feb6185b9e35ca242d7e18d956c6d497d544cd64832c62447ddf104414e62f274ff8260dd6d210ff6925083cbe32ab637f507dd69fb19075428a8ad9dde3e339d07ab97b5dfd896fdeba2dc2a02bc6f34df1d2c287934a04918dd47ab24eb4305ca7ff38fb4932f558b7e50c6f761c52e364e24011e9016695be4f8d2447f71854c61beb4cb5b2b884295363af0a9ef2f9669cdac4fe027b5a150f7ee1fa66ce6d8b3e4b0e678c4c901b031283141318b571692dab144fe802db2895f0c86a1e1c168232abad137297cb8d08f27936eab4a599d8be932dfb15d388e5361fb9183dfe1e0b8f4bc18bc2a2feee5319b4a619bead6cd2b9ab3d43de06eb64b4cf319e5f2e48e1a3fff232fa9a6d79699299276a6dfc9d74ba5cd3c45f137171fb3439b3964957cf321ad6b118d01ca259e0f2f9cc84cd2f20a580930ecab92711a598b0979dd27ab47cbc1baeef5d6105bc478197d8706a138c60b0c362d570f8817f51ff9ca9fcbe00e3e27d656a95e7d11d1670085f47ff06dfc35447ea9f25799842caf499872246d5868952b6c3704be6607273d088e1aad7bcedce66e8f9cdd7d7b4e55cbc3037d46c8b12154785697a14c6140088ee56a2f95e40154a305440b45d8c8c2da6017ca5d26e8e61c9e844b9d2b7dbf28b1b0587c65e43be8084dbd81376b82953a83bea0b9483a07904d40eb37f2d86046112839cd2128357bbc320473d27622c817585662c8009e9d1a5029b0c7eeb2a9784621dc1f9af245dfda75f54db6093da6c7834e7301d83ef7133ee8ea97bbeaf31bc2de5a3f60185bb3d1a8fb1ccc43ba0771c9c34523565df92e2c167c297b4f5c32dc0697bbb0725d4a612d3b7d9db3a1af526864fa58e82ae508c9b3995062bef277b44fb6d39fa40c396159f9edf8b8ebf4b1b16728be5180de8ef009a02c01e3a2ce4740526bc205fd934d43bf5aac08eb20bafe74d3ac1c7983efbf4e9d94f30eaf27048e7485daf99e0aba97d44dda52eda33a1bcd25e85d47089876559fb91f5dea698484ea7edc6d117433a932715200fe60b8d5765a38286808e638ee1e9e93b101071b28025e4787751a1798e1efcdb3981d0cf9ec0e72675fbce92f16b5ab45dd8bd917f01af0fe49130821a9b2341c20a38e8e83ae8d790c5e7f294957771ce342fb5fb09875460f6cecb3db887f6efc9c6ce0d6e6bde8f5e66043203de616caef7be9975bdbf8ca09e5da4b067c3963fc5f192b329a43be298de0c3c494eeedfef6408d3b42763191ba645238dffda605ca7f7717cff84a08a91ad2e17a635600aff7fe30a6aef5c6e854a3f931a09dcb18a6e9c060fb2b3a263e00ca8797068cb37b5a686ec72eae2e71e38743a73e2c95ad6191941767e9ebc447c89e986988340112283a34565bbddebb1b55757c23872b5de4fae33b1a33da54869f825c2a51bc2c55935dda35eb95796ec21c253cf0c552fc0db387114e81a86f1ca4f58824f675bd4a19053e7c429544460ff9286128a5d01bb3ae44da0ac089f36d38fa575ba9c319654b61861d2da06fc0742e818731d5f3eba311efadbc34ca3ef8d8220676d879315ef0aeb6f7c381fd46823ca8023515cba0e23ef79481c9ecf34e11f4a04bae0c0a74ed4b60adb3d244fa4cc57eadcf1429cfa4ba0793f44af5662a0d6e363dd4e94ab5ca32eb2dd0495974c1a5872bae2943eacef4596a4f3d9f4582490fc18e5cd8c0a3474d6c68efefed05dbe23bbcedbca5912db05dc0bd766b256849a1026fe204d2237d8812a1f53f3aab83d34efb8a5658efe0cfd943ff2ed62a9140c57ea22cf2a9c7de685658dafc3a94dced2de32ef94400b9a3c60043e9bb27018fd710a78b8025ea6abcd79fe8068218926b7311b523c83716c45706ba6f65302968830fa03795d197bebff2b0d9a36c7dc0aebbcd6c91395f2c7158798b3a95d4652df2bdcf8b618490d7d3516ff9359c24dfb56fb1160e616ef5f4c2e93cf5cdd79c1878d4fb3940e7bc268d26b593b697b90c825aabd26efac9ce56c09bc027977924767f0a12d21e5f5ac1fa943f20c82f348103ed0ad57423a971f84e4d63289c7436ab63bab23bd34218bf3387c8088f1ff15e080f1942e82febb6a68e3dcf9265dee6247a9d2822969a7eef0261fb69eace46d0fcc896d1129f8cc78be3fd8f7bb0d2621c32225e56c3992dfcbe9b85c42376e88f013ec5aecf97f75829df7150c8795531951cc434f4c4c34598392bc32b82cafd5670abaca976debf98317f7505815ae0f2da1e5df120e0a613e4e540f3ee56f4a819dc4ca9926893602402d3451da86b66f1fb1e672f12cfed04d5844afc4423c76ac9f089d060e9a8189cb93607134f3bd3eb0daaa24034d0c4456006b39d97a0e88f584941e58915c5ec39dbc58390ef0224af4cde75ddd26e0f2b8790a53ecab86060fa362019029685122a5f16dc8d1823bfca0e30d53642639e04c6fc4ad8c13588548231cc1c7547ddb4a40fe5a6a269412a2d69dd3e8614d9202c8ccefe0af9e991b37fa6c3e8a6cdc96fa3701c4d2c10d8b76a9eb0a0ffe35dace5d6b27a15e65351d60f6b0b5d4e38f071fdb96c0dbeb08fdd65886e1185f8757875aee2d259bb7436c96407f464a023da57f8a16edbf45d608a8b27e19efd54e1dfc7895d80a604e0268344efa6bb3261df577f10e00b47a574a3b31748723f281b9de4a2a65c84ee128b246f61ff1bc6e63c146d8148642967d79ec464b87d346e07901dc816fb5dcc7c1b6cf370c13ef26e946fda7869d97aac8ef3c44b7bc3c6cd9f6a1ec35a3ac359a78ccaa77bfb21702ffdb1b87a3a4978f64c231fe5059157aec8807380cb25b10c6769c5e0c3efd0804c2fca54eaefd7dfa5ae2b0fa51d991e9e230e9db8a0228539d349398dc686027949166354169e131057958f9311bdecd088fcd4', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x8faee0407e4c166487666b2a6a891f22', '\x224de02dfeb58ea6248d32590ca5a67ba5f6721cf3574cde42e80b4f0e159ef1', '\x728012294780717eb0b8e060937e1300', 3, '\x54504bf5a2328f5c1217e4ab59d05cbec7cd5be9514e9fb879c0ad43c830d9f36a6cc680cf4c5c742a734486136644565ce7351e7e6fdd2dcde7271440ad61918af4a957fa6c51b7cfa1f90fc827ca619cee28e590529fd25dfcf1bd599c1c754e2d8fdab8e6796e00b33f6cb64fa5aa3d27076fd152087cccd168a5f37f0d0c928c342d911c394e319af372c5b23823026f56e31c8ed52d72876c4929be699c9427340465b9baac9e91335ad30b514122fd67b5ea2683913353ffc71622987bec76eaa8571af2b729d1088c87821e5294e3a4091861ff8c78e5ff6306b8b3262c635599736a66cc2ef285795f43bd7d24b0bea785482b7ea8fe550384cfab9995cd41c09f3fb42a8e184a47efc1e13d09cd6b74eeec9d6fb04b232bb248bf449fdcef904f631fe48aea3d994b8cc61aeda30a8b5d9bbf303c925bd7b8361a1def9c48325b717c8a459fd53b632af88363da6620acae1af448de0f615c8a03ea4dfb73ac8f7560c0dc2729061d900b710c3d05614a4532c54036817f20a23663d0f7b04fe41999fda9769a1742b3dd21f527523176ccef2c9eafa918e76973281240518883bed57f4770c8a02284635f6a174333dfd347f6e86f0633a3bb871eef8fb0bfdd2b4daedfa1e05b3d996ad386fe050b8b131c71992695eb2e247bca470b1816b57a213798cffe009f7e289bbc1e068784ffb28fcddbc382013f1bd72c08190bc9520caca5f5cfcfb8c602fc6bcaff90973c0598bdb1b1e399defb8edaa26068d176b4c23a87b4b54615f9ea9443cb1dbd3c3bcb62b3b2b8c36bf564c7d5eb545eaa218c328644d8a66652d58e2144637a113df3b9ccc77da442c40f6544060e4d721f2da198cc9331b35f4eed5fd28ac04f10892f3a26f6f1edfcb130d4838c6b937a40722bd052b2d3c48dd4aa3d30f564d749a4b05394f64709f1535e27db5e8eff3ea4233fd70427b998c6745ef14a2e902cc9d95d3d4ed8a632c60cf58284830c6b190fd5dfd0f1a94053b4dfc24ebd791cdc8b827ef3e004f9badbffb634e0a3927f09d29f96c46ca076d84ffebac8d88e1fd39bbd4f2322bb90f32865d4a7161bb54269a6aff7b2d2814ce6e99ac0ae54c8b6af9d9625ca42a714e7197a4f7f4be17607e71062c86d4e93f6a95e64c6763bb43e0bfaa4942dc22a207716450b1fc056120b22540097abdac53431f47ef6ceb7caa0e5a4a97d54534b2ea54b6531cdab40293fa55054848c0540ef624fcedcf733b3f5a9d47014979fbfb17c57d3b38c1adbca0f1101c4f30a6d718bb8e1d275bb8d272421197dbe85d2a25ac31b007073f80367bd399cfe8c8551cf492358aa838b3f87fa761c6e54210527504ffd63fb7b3c30c41994e5ec4d05d1d6811ae62b5b2798a5082948e4a3c1d2ed1d30cb119d3c974c5d6069756241bdf503b9e91454031f4557797460b38fcf4ec2de3441f2b6a9bae29ecf23cff39acc056848bfc1ee2bed13ce7beefe51eccade910ddb4944c15b4b94036f40ee61191fefbea9334932ed8e4e9f646a5d7af9e394ffa48525e3e3d5865b2c62335e281f0b6fc40ca9a0a88ee3cf219f8d2961138960347b5dcfdb88fb71eff445859d33af4d8538dadc5c8df1686835a04a6ab84676408625fa91f1864a4e806fadba753b760a427faa5eacee56dd3ea396447829448529d127374514272cd571ad37e3a258281e8f0d2a635a40563ca51c5c3f6ab8699f93f88364ce3dbe57915453f407aa93b7bbf1e03a66d77cd21624b8ef298e1e99e001b87c43b57c91828ebb64e0016b44a274a1c5369985de1e6a33137ae425b17b798a0cb6ee719c80304bbb177dd568899841cca3b4300e8460d8cc4ad87144749dd831217efc33a829113ce5d95b7d01d929c706860d80a531f673ebc88b865f277a7b05825079bf7cdf280ac8b913b6c2313582cec84b88d5c37d3f938d873d414c399077bfa1ae9b291b8808e03c90641996884137c620f66f5d203a267428a0731b93eb4a51a52e74e18d735f319a5973a07d965229bb86eca2d7cb02460ee7e28ba9f102d366c9a3ae5b6ff721c371ce735437d53784deb0d6e7f203f944bfce6eef7e84f2dd7a42ee3253a25243ff8324a66fdd1f4bd7c1d47b260959d14a5f687c90a12580be6d3f201e6aaff443840847bbf5926e6c09acd958a2648a98de2ff3778750297330d04afe4e255a579d6de3f639b76fc537d9a69f65b2496d2b3ae90835dac7157aba3149498f707d786e0981e6a5cbe61942169e846e2d0efeda221c9f72efdeb785a851e03bb9e59a8f1a348f1be310caba7de0bb7dbfe27e35e470d05d56fb84fe41a7ec75f14a0f73c94768aa496184ea16537002f8b1f2953e22060a129b4c82a38ecdae5f72bd89a09de647f7ded81028b75a0b3bc41948a5b7577859f354f1427bbc7758dfd0921bfce2506070d735be15935d668a8dcf93efa3fce1b3f32123a0f35710a06b4d9d9fb390ace41879778c5a9845cbd71dee7edd16f693730eeab0a11210a8befacc79162bca178bcf4e5c7edabe81ac942f7cb56cfa21c044a284ba608a9391268d7d691b859f8b7538d6dee114dfb95a7ad4c6dd4eef93f6916ddb042ec84edb1f61b980d7b357febbbc747c8978bbd6e2d88fd384167ee7c7b363083c38bae54f0f32f9535ccc2c1535dadf53a0e1113e601184db0b67d7b1bb99a1f1647ffa63ee0bb3148b28a80dac5c9381902ed85358943bc262951793e33402a2d79cc356958d631d3600d5d2875a985314422e3bbcfc46876364807534105c641149976853dc54015b235ae6d0c0ab88fbf614828340d2e1e8d55edee594588bf3730acb1a1dc4bac394b9423e6e5001ba983f034a322c4a57c21b424e4463a06f46c2b31b271a364b31585e961ec3d7247e0e5e62edfb8f70f282276d3093ea79ef7e82009c22d209b9220a12473f50cc840662d6f850c8b8ed34ee86e16be49acab80ac9b3afc139032204383df5ee4d9352559cf8be9ad6a9d271492eeef772cc0303bf357c560ef482b27f8d0cc6d720cb6b40688ac41b22ab44254853a4a663940effb556cd636930c81d2953262580312718ed930414d7a5b1a241395de255438470f13cb4ce70fe5483da2902f32dc107757514412774824fba38fa00cb7482a39ed8c38f57149736fdb44b24da20fcec0770821a686ef5f3ca2651590965b6ff79d8e84a8500dad6080a1ba2265e52cdade20fdd8d1402afd1f8edd67a053a52b32ac1ea588ec3c4d2190fab732e8b0203d9241b975f3916b0ffe30691ae93ac369415cc02554d6a649c13f2214ab47e6b3ff52e33291b75e825a84510969aca5faa268cd4882833c070a886cf3c1db3d8e2a4c84f57958781f44280db9c8d42fa64aef716720c402468a8ead6159f7efb89b4cc35667e2efd7865a6de29835f49eb7996fa82f249ee10ed0fcece875ce212603dc1646003dbfe4bcd6e4985d42df5a322764188db8482334cd903cdfadafe7ee3bfce1056c3258540ce4ada3dd583f8aeaea5060220f69e025dbe2f02b5c96fc0f57ea954fb067186b1c3b18e18ac4f9e585820ee818916a45ebca7d38ae48ec256b06f042ed3979a8bb3d908d350147b9649a378d4c31e3fb6ec17653d021dde363fd3f0231f0086b646dfa5f01a07696988ab503e150d93a73510f1394b9c510c6a8be15f13d3d6868f807bba6564d189f5e2df4e2002292692fe5f0e15dcbce068724ffb5435f4ff541f3aafa37f6d55edf0a0cc0e9c647805129be0670136816dba7dafe5051ce1e71810b26fa77feae21f4941055e9a4b8fc2b342c8ae6db2ca4af75bdf26d4ed9e6c3b78372a6e34e790cfd6439f07e6460ebb35f77861958eed08ed198a6a1b28644a335f0610976198bd9d6dd33cbca8b9a63cd1367d0a07eec965b163e72d658d5f67c3640a3bed2a57f80fde7528e68490311ed5e9d590065f956b9d51e6924e37a1a56d74a1ab3b788b7d77f0031cc24857a6892cf9af130b2846f0aeda03160a21aad317f4dfeeec8c93439eb971b3c643aa19a36087bf941458166b94fe63263105b126939e99178ebc6d9f9dadfb3d43d4ddccbf55d0126ac4aa64b41accf5a66647a0dc3777cb2d98b2832a7317f54cc9d84472589b75ddf7a678dd3fa13b94e7a09fceb53e53c3d774a56417abf963a2eb3bf78733f4ce48384558e12660b7442e9a90a15cf41b8b64f8252a1d7e972cf8e1eaf4639cce7908ec565189b1e5d215fe9e8a2d99bced3021df7603156d4ee34d8ceeb0f298b60e9c97a7bd1fbe312018c9ba596bbc56e771db333f8e5a9f2cdaa278c72b3be1ec54c82d3f6e2b9085c685b32205704abbccc4ae209459bf531a85f24515ff511ce6b70e15fe243baacb9ed9cc4dbc6d9305a200102936b1484f89c1b5db6e70f3ef05f024fe74b8cfe442a687964b00a97e7161f67bad3f139c988fcefe5cbb65d1fa86bd7faa373815bdcd5180cbf70d658a75c74d78a7e7ea3dc9b70c3950c87ad6658c1887f0ef3bcd1972cfe2c3fb7c418d4518dad8c8f45efc1b1d725661896505af01a3c1f6ca7eca9f7f486fe12b2e0f5ad799a21e1f1e756f0b7ffcadeb5014cda3bd7b54c27975661d2f117febaf1c68973343371dea92060556a96f68bd928fea867e7d5a36a62f144ba55495777b88aaa7dbba230171102f368c0017a1688f380e8d0cf8784c2926541976a22d44d38c9278c3ab142526afbaaff3113f2ee46b08ff240256eca24804cda29e2297186e398928250f11d9eb6ac4fb8a6ea50b00ff58752d5323009efc368dd625b7c424f8a1e63cce4a1454c8cf5fbb2a6ba2c0c253d440bc85e219e9b6c77d88a3f23b3b52d8c7801dbd4ca58427b43f6557404b8c51dcdcdd7af673630d769009a6689cd0f39a46ea6aa77348d941c13a494fdb203d6a69dd94a4bbbff2421c40504ce06483ee09b7c4229d75ed8ad41670867e866b756820f29be8d5f7e5fef2a51893af7ad3ac4424cae206b9f30613cd0b8f533872c58426488d06d04dd8dccbeb321d272afabd96332268d6eda386a19f878be1f9a9aa5d198df2115231479fc60131f6f411922ad400be31235495adad38aee31866103dfec5fd01aa81939ebb2eaf9d406926886806b2617ad182a2d4f1c8052873851852b50a95a18ed6a5cb48bc4b34a2a3b7352a459d44f6bc7e747fb95ef9dee1cd888d21340f109a609da19abdca824555f1fb20e595cc1760fa76bb94204895abe1a369efb88198748b53edd743256486e97afd9102a4bab97d4028b3ba4c5bdcf15fb9f24b0b228846efb2981489b6749c4e8ce654606967b2527eaeea6824537ae3699ed578e2ee589e8eda25e295e007492dac34124ab69ff3ac697402eb613dc21c7b215ca37e3eccca43d1da4109b22c6c6935487a921ba3f9f2b63f502e1a79b8e95b35ca34fb57b76db59ebfa4e47b0bd0fc893b6aa9c3fcff3304af7237a9b53ba87f6829e45b2c9ec9eef9fdc9481eb0d82e7718b1463a501b54c1b1a7f4cb67ae158fb01ee77b9ca64143f3cbe4ea918be6984f773c65a62dcaa95a683434136270fafec6a773dd1f714c965987177722021517ef268d9cc4dfa06fdf131d4f5cb97f5e908e6355dcb1877a1728f6079ec4ac189101bf594c90540c90523aa0ede47d1014ff9dc65fc54aec9bde78ca1ec977c89af262e3af0bedf46ff2ac3113d1fe6ebd17bbcf6ef14aba884f33c6d6d84900454b7d0ca18cd759533b784d453d1f83aace85418fc6948e46923907b3d4eb922397abf32eb3d044c472f1e5b4b60c06', '2026-12-26');
INSERT INTO relay.box_item VALUES ('\x8faee0407e4c166487666b2a6a891f22', '\x224de02dfeb58ea6248d32590ca5a67ba5f6721cf3574cde42e80b4f0e159ef1', '\x720cfcaa786f9420e854752d17e64aef', 4, '\x34a90baf33429d495afe8ea127164ba1c00263f63aa0eb192d204a346a6af0aa392601ac70803be9515ff3963807a46c8d0db8fca9d39d7bb39806705db5c8b69d561f9ca5c76e2825569a62cf33021a860fdc8c5a587956546fed7031df2e126bf80a64914b04d628d2c4d6ae4bcd72cd306c30d8e4a69cc9a32178811aebc3711ed3f84cf96f8b78088b56a20136f9f42f566646451584af9bacd92ba1e954fc64855c1fc8f2ce4c107505cd274bad10a9cfbf4c7eb65f10a30b77f7d0ee4b1e4992dfa78cdcaca0a90c57d04ac64b21cd8cd29056dc5a97048fcf929e9619d20f19807a85ad068e43b1ef2dc15d2373ad72d7ed70d1b829f1ead7299943c533fc7725bb7b0a431855a163f6575bd176dab51e8a467ac5143cdb1d113a0120d893d517263fd4cac3ff042174e8c9a6d73c91dc00dd5b404b69c102c1019d24eb9f66ee832de45edb456e3e09dd7b52edc6bcceefd6b3e4c9a19884a384c6ea22b730007c6b46c4ee0f93b8ac34d24e4b806971f396cb0cb7dd92b0328da7c8ceb41dbfebb612340738a35973d9fb0a190c4884cddd54ac633a3f133af022033fe1233866e6c696efdb3aafc62e64639585c4bd1817931775476bc1ad854cad05c0a6289387063e9eaa43dce5f82ace1031dd160261cbb6858087d0979c59406c6a3eea178f22af627f61558b89592e3622ca0ec8787d7349f6c4cc51d60a5478da38b752c6e5e5b876b0a6b5a1909825ec8b9e9c8fa242005c1de46ef4616a3d30f1df858250f6c1ca9213a475d3d2c904e6e3689ff30f18750e6fc1b3ffe546df1678748abb8af34d2ad7d60bd11eef70ad2a5649f31f837eeabed8adcba472b5b1335860bae494254e02a3972aa81dedea16d22ca2d113bd81027ddc364b9c9bccfcb79675803acf857386fb655e743af92e032781b2f51a1a2f7b69c7a60915e24419bccdd8349aad3c0f971ba3f52676d11fb4d23dbb7bd826327a942ac6a62ef7f562541a0c40ee9d28cb00543cfc02604c110a734a0b26ad1ab603825973792709f4cef1a813947b32398ab979f763b120876fcb7b45c807aadf95186d85ec1e186079786ade384ac09f977f2f4b5653b5855ad0ab3e043e3dc604ccbd65384440d69b964c20aee244b9091821b7eab8d8d67e8da2938906f0e3fa295812dff25556b9b2c865a0f3c2dd28a569a5e7e8082b9efe79af93e396a982d63f4f1b43225207b1e3aa58772f1a9f9b2da6c13dd3730b23ec70f75d746ad9b35ba77feb5fe143204d66a333e4dac6a0155563c7b8e3a9117b87e7895798a6182978c1ccff0578711a8002f5925e9cded25a5b34e80cdaacc0c0e5773a7ca3cf825505a8d393034e4d76d77806f69dd751b94fd6584fc00d953c65bafc3c324d67f09698e6a2d071864e9bb96fa186e51862e8cbc3d336e51a86f00ed999bdd53c62bfef6b0ce462353ae34b679f5e4971568c828cc2fe2e1e0cbee581ee0f1daf71e7dcbb593ef38b5d9261cafead89f0d191ac8196971772e44f585c82124153245dfb955b1a6b33572dcd8b7f668a0f6b1d9847ee1f9705f342bb3d96738fa0506b6e7102c68b4a3d6240f034e886a5944e5489ab71bcf1040b44b83836ad99ef3b894394c440edf714b1570255a3727557a2ae9063e7290830200475a6626c96abf0387069b62210c8f94c85c1ac3364c5bbfd393223e5c3d7e82638f7f0a0ddb2b33b749640526da87c81750ace90fa938a21833403f02de5017145cf4e9b52dc0e0812160c75d84abf60d83bd2ffdacb53a713b1052a033940e4e469bd465f030afbe9e89c761c25913502fb8fffa2a26a204af372293981aa45604b82cf72755522805d9337d03d77ae51d762e364b4f638cbc166aea9ddb243c377a05badc8cb8cc636235dbd1fc1a370ccbe5163d3e4021defcf63effe0538d6cd3355762146f55a926f960a4a562b9dc0ca259a167b7e5cb9f5bd8892e451f6c2d6dc8f5ef6238eec720eb0cdb3ff7dd3cc3eb54e7686e890a3daf482ec916c2055881ecc158db05e4a9445f55ee2a7c3d05a7c53f810f589cfa5a09a4c59b00787bf43f0c3a23067b7315e5986fcf6ebf64cc343a7038d096df6c02cedf5e3fcf0b9bafdffc54034dd7de397e7bbf33bd0c2456f4f9ff0759cb4496b98f4ed5abcf1af3bf773d6f5d921d6a5d599075edcd48c36b0719115960f3945c0d7f00676957ed5a960fcc959cd6fd40a183cae5e076d39d450f82cb040690e40449ed4e32eaa3c928270928d7acf9f83cd2b70fb3008fc512f448a738641512605aa9f8e2e00731fea83801c593f61ed56880e9e4cbdbfae2d2cb921300ddf92e4f6d8ed67f9b7bb41c5eff6b307701fdd24be26c6d11cc23ae56c412508041e1e830c91b1d2cd3c93adfff8e23afa72579e4deb2ea5d68775bc2bf955d72f46645b5d33e96ab0e84699f6e98bd7197270199783e7af8337f1a9cdf73e3aa3661cce6f987ed74b4f4bb69b2944879fe5ad08c92b2c022b6364d0eadae83fe113c9a038e3eaddc62ebae62d8d709a799dc1c597abfdf6973499692173523d51fb0b25b7aaa5ff15f2ab38c643101fcd070a49d6902944c9d1470088e3c054b31a4f2322cbbfcb8249137d8e46ce3b6ee82f0699fc75e23e85115930b1584d1060fccae3c4d77d7262d1aac69518f4def53eb4173d96d18dbbd8e3fc5114e8043860c4c95da9182e069def5c699b23f1aac5a095d65f9bbdafe373a962e60931a12a218bc7134bccc5c93caeae988027993afbaec55ea62673584c4e98536bf2a393a467ddeee1cbbdcd04c0cf1900c0de3f963376adc41eb07f330493e64dd3c7d90c4cbb4ecdb51d0a2f48d939dd3d345b84dd56a4328648828b17ef89c6b1dfb75a910e0b61f72d2feb77a5ed7def40124aa04ca54a48768a179c3a6196d507d4eb983e3b0a6302b8c1a0d430c8c85f0e73487d6f143a5c0afdb695d3a75fa81f45af1a2c1fb284e9a428a93abd2795b464f297d419b657ab8e27f51d95874a191db3de3f5dea48e8045ce353479102b79739f05cc900b78a8cdea2042934af1f204c15a82d5907d030d48e7c772fa2c19a04821678e399bddc33328444f46646d925b3b6b9c1100fd9aac70617279dc38d283a45541f6cd45a2255efa33065e74b78ea38f724f015f294961c4a9138ce33816d342067324a28c28ee5917ec1ba721cff41376409b44ef033d798d261781d82b74bcb63603f1c8479052cd4821e862a8c1fd095794cc4b73337a1862a021993a766dede6358182fe0ad40dc62e8822a10ecdd66c3124e8e6dfa202ff3dfc4685fd49aae852cb7386bd6b5c78fecea2b25f8bc28dd4438ae6ac3483a61c78b90ae99a7e952105a7302479bc11b9bc33b9a10796fe294cc71d642290c4425b3ce4a238a96cc32aeab44835eee37a685d430ef430be03d0058f43daaf235e54f93df3299169c6fb00cbce0cedf28096038e87f52a7d5408d91b17b7dea4cab503c286fac57bec3bc00ebe7f98de9ad48c441c6c3e53072fd433da9ca15e4f4550126a11fe88c2dcdc44c6aa865e467df8d8fa4c997f385eb2fde6e206c01f42c6dcd0a08b5eb76fae4e620dfa7dc6287496948e23977ad91c7a6615cae1edd6f728964536fa980426a47891bd059401dc5db841cf422a21ed32ec61f1f8de0b61a165b739d230e1dd4ddd5dd685085ebdbb1db0b9458259db5e9fe80fd3876f6ace73b0c1ef23411fbc187bc2a984762813aeeffacb20f0ba32cb36dba81886829078a375ff3170546fdc424da5890bfcccfed0e001773d3f44ce3425426685b06dbbd25de05b30da6ad6b958e2517a48dd1b642e764fdec149e8e4c56d98600e0e6ade36480a6568b0e4ecee937ff9c314f150762328afe947add73fb9b08c6c83fedfd4c66cceadbce1ab053e5095c93d96924590bae3e4f5a20be34a15cf7a3102cdf03945b3412da7892ae8cdb4c99e7d478f40c3313c6041308e0d464f61412d5a72d3de441f5fff219ae71823ac5d933ef433d06a197d4936547d3ed0bcfa9c1ca37f40c02abd55c1c7ee69d322316f1ef47ae2355e5baf9b6710d82785a37e0c4626374ed9e402b98d4f98d411e3cd16286417d40f87fec8ba21e52b6ab2a17b31c63f5246c1c7433f1b5c7adbffac45ae7e3f9519e80569c1eddb66a4cb4d1b19ede2a8cc8d54ae4ae3a0861008972d51d7ef6bc5f1fd31c4560a23def8f46573c561732a53ee2c0890dd9817865e70ab3121e116c7333c4c888898e756322d6f5da1591cec43598cbb84dc80e19f345543cb1ece3b8bb69a42b63a90c24af4f64a25bbeae5ff30d3851957219f54ec90e859c61b6122ae93cd0f1623dd53b0520b4c5e01cf78b11aacd619acfc19c52c1e4a31f63474c76075a5a34fb102a4f6b34c46193958dff0c2d3b21738aef376a0610547f9d71b772adacf7505d0cd3c1332eac145afddc3d38dc5b3d52718d9bbee030786961574a9c70ae7949205d1dbcfc26126509f5e7d9fe187cc314df8913d0064bb2c0d537484846537ba0d8660f571bf278e0454a3f2860e17cb0a8e09d807e4bea65fab068611bb9a75d43c0887a3381addfb600ac03cddcfc4d67fb16b01fe6dc439ca847b695b73c8f883bd5aa9384d5ca31b992fcf1fe15d347090893c9c2db0297b8fd67ee262d29afb7cfde052921b79124c1b2e514bb8379b321eead2272374bb6418aec3d6510b31314df343eed42ab85e8f784ab0e97f49ddef43b9bd014f1c4eb53e5bc8c9c1d1a79a5978343b78e84e812048245a3d3213be79028b943699f0559e229a0d3216c8bae88b7d240bc10342fda727e20d11af7a8f7df36f4c2dc85c68d7e6c7c5f1f64bd2c5b3e5a15aa4d9b5aad0c535a9f051b7079977bb8c881ff828dbc96f22eccdd598e9efdab29d0813865227be0afdd22bf6f0b3b68ebab77d4f1c1c1aa0f8ebc675ae65c411d904890c1ab1ffbd17b1d8cc2f25e3aac9e67bd5602e18ef9a70a875764ad0687f80b569856b679eacd6a7cb295e52729cdea9cf4787b04e4985195766cf9e6082ba1bb563d2020043eee61b56d5f1736934a307ef5c630a725c463e6c82aecb54d2743d355643f3da3d8ee1f51f94e7cae2d45042739e9ce18c7c2be4c08829f9f074ca1a3fa280a68127c547365b1618d3cae57198fe5665face1099c4ce7c12ab92bee6122e324edca5f8470067a2a01dff4fd782727b527d3cf67c679ef16120ffa58c02152e0b1b4e23d1f3b34cf4b72b912ead6f5ff9be9898f1c92404d950b71308c64e1793e66c153c568f257766f11a94721a3bfd6b7f5117c0814acae2d2ceeb0185b6fe46a71de29ea8a38fceb7985a8d80c05ac7a989a7e2fc579414939b6b48fe4ff760c8392b04edd6b4f5e72ffc379b1a3991c324111819c2f00028ce2884069b2a5760141150e34985d3f58eeed81ed20125e9737b7eead452f1f426d76c50abb8a5ca7afeec7dd7387e5cbd4faaa2472cf8eb4965813a8d6c2a3bd4ad629701d871a1b3f885525bc6f285b47b3c0444fd05a293777bce661fd090179a6fe91ba9d572a91e1d1183fb6540e2321dd69120d4f86c3564dc8682aa5757dac9ee02b7a9c0f477cf01eda7700706c8d1705e57da3d15e3727083d436e452dc3bbb6ceda39e99ab1b15422fda11d2d05c4d7c6e99c51f119c4f49cec51d6f4023311401ae5e2b470ad2b91884311be30c83ccfe37b56eb924351809c9d5d4eed92486f93aa5ece49decb242422873fc72a27e9f89c0d6906e64cc7900b83d8a637f1d24a424d22796ce2b741c6baa691', '2026-12-26');


--
-- Data for Name: chain; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.chain VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\x034519099c0774251e376c45e929edaa', 1, '\xc6ce3056400e39c734007a7af0fd534afdc8ad16c63a7369000a5afd1e7c4176', 1, '\xc6ce3056400e39c734007a7af0fd534afdc8ad16c63a7369000a5afd1e7c4176');
INSERT INTO relay.chain VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\x06c9a44eedbda543a6fb4d0d6032f2c9', 119, '\x5c666c3c26097531cba084dd131503990bb55028eea3ca1982de5743b31eb388', 117, '\x0000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: checkpoint; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', '\x06c9a44eedbda543a6fb4d0d6032f2c9', 6, 5414, '2026-12-26 09:37:38.431771+00');


--
-- Data for Name: checkpoint_part; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint_part VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', 0, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c9c410ef94b95352374bff231e407df14e010b00c410880a517e2523a0fcf5e1b91ef73a170bc4202277eeca0e4c4b0d6e92a7ab3ab3f7bfa26b982c86b1f52c8462365478e689d4c488d961a617c1a8678b1630ad3bbda69f958aa16e62794ebb65155bfd4874311f555fa2ff17f18e2c4e3ad7bac14753ff9e4303690af8a7364e2042984389a87aa766a9514879d3cec0901ca267a0507dea8320c7125f86ac21a3bb34f4ed995a3256dfc685924c6d9f53089b8f69eb873a3bb5e06b81e492fd01bf9137e7c9d1a6f1373b854cf47f3ec4408e052ebe62459fb89726351062c0c053dfbf8d4e87c61f59de43a9d03b854c09d7206a82d0050b5b22fb8829fece91209712e5afd31319e2e675328af10c010d');
INSERT INTO relay.checkpoint_part VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', 1, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c9c410ef94b95352374bff231e407df14e010b01c410880a517e2523a0fcf5e1b91ef73a170bc42012c54452969000fc4b88abb1c2205d68a138bf1a30c23b475cd252c568d1c72dc44c70251ed8f1c21effb266ba920afd8f3a4548955379eb57bc7364fe66aa0fd55d721e8bfd594bf4b459935e3051f1ce904b717ef4f92ef5bfc83734a388154df9e2c1ded3307cdf1ad3b1cfc7c440953a65b8c0dcd981f41d224f7b3e9a770a7af2dcb9f0e6b454009bca7b95d06a4a5066ad6068c5952ee107ef4e399ba004b47ec5faa74957c7e4a13d70cbe804');
INSERT INTO relay.checkpoint_part VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', 2, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c9c410ef94b95352374bff231e407df14e010b02c410880a517e2523a0fcf5e1b91ef73a170bc420e918c54e28ffade5fb2eb54c82f798e1875d3b0c76315f24ed227fc9be5a1a72c450d45e9e372c96ba0ff8a74a5976aa1c3bf214bb8932b87d6443bd6f5ae20c815abb4d69733f647a5bc2b65b476fcda17acc463080dd3cbf697a11e000ec3bd78eca280e46d30cc3a52bdc2d3d47151e52c440285b768242f441610c52094d27fcedc4ec564366b1b8bef97f9a3148153da40a5cc04bb41044fcaac21b5c86484123c0e58e38e17811399f052a95d2d5c72f01');
INSERT INTO relay.checkpoint_part VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', 3, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c9c410ef94b95352374bff231e407df14e010b03c410880a517e2523a0fcf5e1b91ef73a170bc420e272d48d22a187e2fa8e2cced2da053a4656996eb499cb71b07244cfc7ea9b34c50f904aeee0585267b2bcb9aa33d5fd9a27656405848fa08c6115a332f485f86de2a3d8fba05c101aa17eb01b02a5a842b8f3ef7a59500a58d800d89462935b589c14252c80dcba925dccfde2e6b1c5e0362f21fd3e2bd2eaf346a9d5632321c3d7c49b4b94d399038c1932d76316f6effec094112d4783a1d7767198d025019515094970aaa607493983a2fea00e7cca1b94143ae99c48925c5b6c9b3b8c464d7b3b3e490258ba6f540e3eacec6a4c7fced6186fcc4e2048f5b70be0f5fce9fa8897c6e77c42bcebf837696b127a50f36b4ac8af50a594161285fbea67a39fe758eb04e6abf183ff02fbd0b3e15b10442c8f36378bec206f973918d943f282f01f5fcfae59759038f9eb83ffad66a87adb17abc94dfdf661d575537a822b24f21680530b75a16f73041a97f5e8f8b9f678e0213ef3a037b2241dec3abc781c6742a8673af77fd50d458d0dee789c4b2492a081176096154f041d476bfaa20090e2468bc49cbcac04e00bce30efadf9b25128efd3a8f13858258d69e9a079eb7045797259f7da0e10cade645fa7982b282f5c321cf1b136d1231a35802040b73b5e7c2aacdb24a9a35ee1f574534a4371625e7bd88dee49fea0db539d500bfa486c187a28c5724fd61d7980cf3cd4f75def5d5fd10de760d2c62cdee0f5822b5e19d9b5e63533f62501785385395a390ba0b196472ead9dae1323eb2170efad8959de3edefaa6b45935f85a7aad4c7a663cfa951c57725c323527fcd7773842d7835a62652dab39ce1075d6e336c06d6b6bbb3a579c17b0409c6d68e0f6d2c0500943fb2e49292842871682d2b5cc3b48121eaa6e8f2abd4eee498bfe93c1da50c30bf419a47beebeeb4768d55f088dd91f37f912fb571c7218143ba8140fd016c6ea65f89b9c0f9ea9b73cb3fc36aaf06802f0c8d2a009b6f76cc50d11e32f6d9314f9b493d04bfeae263627afac134eb0e4e4eb69ef2bd2b45ff1ff472b9e11edfd00098149dee6ba10139bdb9935509609216afe394834d418a6f4f52231cb499bd764be619bd7064443615cbf9c5699901084a7ff4e75bcad74a17949256788d10bdc4d219fbe4271799433db1c0a1c1c3809c9457c0c50492d2786c31001acd4f277545a9aef7dbec5632c3c1007de4ad292d2c34ed075147107751eac1c89a91ea8be534654ee556b0201a6bfd1480a34bd14c9579585592ead5f3c3263ef8594c28741727ef5d6d8cc06fe791ceb5e28aa7f04d24bb24f6549e2c0054897ab5fed39684371307650c3dedf19445b8104d28d54356cc37684426a7c1cb62ca6b596a91f69a9955a79925a609a513fe8cfa6870943926d9cd96039a938a27b660606310e0cb7b256765026602d87761c53191cb3afc3ccf9a9120432b121e0981f1d798d1f692c42148b68e29230a03168adef64e884016111c782b0de66a8c2d6c802a50fa5c723815c0a7c0e5c53ef3039666515442a2deb49d7863b99f901f3249a61869ef95a13bd8589cd512c96e4a80af5efdd3fbbc609f0f32bd9f44297a2c8b80ecece30e3f995b85b2eec003538a76a9b7388a688a3b737093a1c9ab217a32625bff2c98a6b8433b1e219c3387561e64fde60079f100c49ee908389bba729572bd23478107e317598e92a9be3c9ea5bee6c523c61ee5e414f40133309304c4f8b9161f60e8809f1b3923218b8cf9f16bb6be125cf6c8f57a82580830dbe8604bed7040df86970c26f5c81f6749321b1015bb0ebd5bce3aa91f15c00a6ddd663fcd74f82b336ea3c58727bf53c063fb86132c5e9b34a5b52bd17e6eced70f014d8112c5587fd3e9a00e8937a16a12ee900a09a6827b68cf5cc78320990178e74d68dd816633d8e9bc533349141bc843ce00248cc56d65511759f64a69179b35cb361015f1046156fbf9863ecc36a9779a2ad416e23811686c45aebf1157c56ed51d1cb9f136a0cc1fdae1e894f96625aee480cc829664ec04e40888c66033362ebb9ae49afef667fc245109844823d1145cab37da3aea8f766660a811b6680210825a727292e91cce56491184e178eb89ae405ef5b6f89fcb4b11924c61f28364a248249ffffe9db1c9c0e961a2cd7f798754c63e0e30ed0d1f8006bbfbebfddff60081582c0e9cd8e3c1e36804b807d826e7ec588ae9b57053816b58ff914ce14731a807bd184346eabd78f452e0e4b6332106c0707a53a89e25c06f8aba061cf87cf0310d9dbaf01df3e84bcc976defa12d1f25334d4d2d942d96fa4e94e28fc9a2bd532423836ae71dabc3bce17d8773a1d15fd7d1d150df7a425c47af361daef8795021d95b4c479089c2c12b8bec53938ea96345a7975af9956e3862dfe87bd854adfbf3245126ae3044d1edfafa2e020b093421819074d7180f8a22ad708ebbedfd3a784e9e81025c44d30d52e714606765df3c0ccddb631016c97d9e97b9d5c7f57f429702f52051a835d56949c5cbba29e72384bfac5ddba13c126bacdb82080a155c1019aed28d5b66227b2ea5be0c91a12432da500ceffdf8e6c7d3243588af16ec7ed5896ff865c86e7eb90083085cd9cef1abb5a0b9fd950704436e088fe7936e73ee7aa8a151f8c373e8a11597bf904b6c3d67ea0debcfbbdb621cd6c9d95b79b323ebd7a05ebb1b404503917f34e5f76ca0ae66ed40a2406220d118d14fd16d297142a7ef7c57d6fbe66d1ddb23ec930460d447f8049728e608e4e1200e171abc4f19dd26118034ba310e3f2b6e4d4d11b5e1c1cbb5368f392a478e273ef46009a1e0a9704da8ef681b5128cbe2a21457987ad634d185c2cd5412df92c39cc2c9e1174b49da352db1f34f716cc4b06ce0529f1146a5c79fbd30213be1987748e836c4641bf88d5cca37139efeb94b8fcecd26c62235e5b4fa1c4f3450e0edd72790bf2d83b3f790d3ea72f79416d2fcd7683b23b8e03bb4e5f909ed89f913490c19f06fbe265074ce1a6a65749d482614841c6c980fd82d56580c2e06544e64ce17f286f987ab16f3eefdd2959f337abcb617d0de820a058d223b36eda6418e55dca4d4bd8e520276da8300720e2ca622934fb6871fe3760e6cd71532395eb87d874531063eb6b75cab35ced403048d3c2264f0dda7c963d043dc163abd595342ed6ae0e519891fa39614a5e49a796a7026958c19b160c8e6095468f5fcdc0a6abb22a4c5ae205e50f4a2dd1d866a2357a3574aab858bc5e2443ac2b3f8f1aa1e3e5223b86fd43a191d594a87ce25f35b143dd8d32fffa9a4df16cf51415981f857927cc38056eb70cdc147f1c10e07483a6c1f34b977131be3b673713e3f6a4892da3346eedae8f498ba6e3464951df9fbb788c8f275791823dff5f0db8efd887ce601ef7beaaac22372b7db5a42c434e28f0e9e9009a903517848e74601c5f2bec940a8e058cca2567875e820eef50ecb8fef5afe2774180482e65bcce207561812d47e95529fa04e5f38e7a65dd443fddb869c234112316db476bea9064af0bea0b82fdfc437e0672350c896be6e7af9e99cdf8d23de7dee5a5d98f1c2a40749780d5addae930b1ebfc96b1f85f50bae5c6a867210361084a095b1790b9e3ca8cd246db196ef39aa4cb07fbf882a8e536b2ffef127a92b909cf8c880286f7ce8393644e38b39e360191ed51dab0959edb3dbd5171cd4676145232a95afb8c35ea3a38d2335374aa6b21bf4f5be054cef65040f228421e6f943e7d18d95e8140bf47b3806860f8c0718f8e0d2a0b1720f6115e7ac125dc183fea2b5b90c21bf4099487c2f76a202b870261d187acfdc124abb6d62b80a87deabe7dea740d452fac6d11b6d6492dde0af483860676d92aa747855a097d10cf5172930ac7229c53aa8c698135ac0538efe100205961003940b0400590704702069a4e9ba56c107ae8c9c3ddd6415f5585b6a0f28d5e38c31bddd6da7b4709e565f5b8fea606fe9a968a7e27a1370fdb5955b59abde9aff4d4272b3d58218adcf50fb1d954dac6e894f7593220ce86d3287dd5a33125ad140307a731419c94e1bdc142df06d78afb589a18a90493c39f239d45a059aa46eaa76ee26bfa8255f070e9e5ceee58d31f6e599c78827a66d7c008f4e460025ba212f808e3cbe98216970c1345136859beec30560fad8f366d5e4d883cfdf1d2ea4e284cafbebcf8980e3b30e70f96d923a1636dc45189a4718db6de446b6ba7648d87623e24d4c4b809faef6d4726cc8b25e3211843ae83abcf6d4d68f97b090c33139af8ae6f0a5a13cf3609ef2f1a2a66562873fdca0033671f069e54f8da4a4023887e1bfa54d67f57e4561122a17539cea3799ce2ab5b0915c8756d94bf34945b46f5365d174454f37b63c640b85d24d7d8da0e507de130d1c4406f0bef6fd5e044d2a1a61e88fe73c32995d7637d9de2f122ba1268849432e8e351fc6e03374b8468e74cd4b0a12f2cfb56477d5c71d197dd93b1ee42f43df4d304cd61c942e89b48056c1b3f3a520ab51ea015a070f7a3ede9100ed37da6ceb39750a34108a4bcf264d3131984c0943e445b315d62030911a2058a0833376b38885ce270d114f9962bf2b8732cb03086bbad19e46b9a8f7f5e9d3a4a3dc4bee9d0a33b82a1fef1e3fdfbd56202df28b33e8d72566cc86dd1a049fccf9dd14462906dab1c027cd4d190d82909ef4fe2e8aab430eab9501d61a65f17b7a2cdabf2621e2e694ff635875093fac722684074a2824004f0f799df6aeeabb1738ad4aa726bcda071c366315fc565ac2d07ed6c54660d5d9aa067b3b63878e051b7a37cbf47d44ea22806d094e8d52010beb194270ba9966003cd8179e672814fb82fb350ad5c2a4f7d212cfe41c3ce0b7443c02da9c3411f225a485dd13471c5db5cd0fdcf92744bb273c56891ef1fae29b61019c58724ea0e98f28bd681ae6df6885e1cf497414577085791879c7744d02a5158ed17e630746506ee6e634e89af70ddbd8576a9baf25c6a5cff398f288bd07334dd092d30afb3643809f766fde7cb75ea541f3d941d864bf7ebee2e79f80760e3a60d5bb0fc966d335c10600d798a3a3d36c6aa7367b6824c8884fbb70c5d5dfa8737acd4c03e416d58a6c737264b15e67a51ab6442b81f8105a9d0c5971a39c34e6a7a5729f4ccb04d92bf75be73316ccd3b279caf4690d814b4afc97a1e3c75b7f86780a7461cefca0573c9762571878312375027259091f2a6a312f1deed724135e1b128929bb106e1ce05f93084c786e5ff985c1cef5492f1db29ba258f15e4275f2a895f4daeef19e793d760e18459fbaa23b29df320148d07d4f5d6974fd70f532aaa28b512295424c5e5ebbb16d5e5f300573b2d09adf7884ba808e40e84b6d63c5483e451cd16f317e4a26af7b45f3fd23d6d1618fa77bf270d0c468d2bf671e4dde3496bbb5e78afe4b135204df35dac4370ecb14655c7851c7a0f4eb9e45eb54a5f8e3f80b3a0738ac90eb65e58cacc554b93e88f2d842439478e3cc67787bab525b3c68b32d22e1c05c9215d785e276e75211ec62d6dcca9775027916af4648552534c2acbafef8795ae5f0360e2e3d7e5baa4ce2f0fda5c626429db8b27c685afe89519fe39e156a0cc3503a7ecb0ba8b42bcfd72c6f46a15934a65fb5fbd2bc278c4402de38d2511912dd0a746004dd05cc4914514e0b8e9ae2f1e6cde8d036eb544472b88eee29939b6fbcc5fa95ad1c8e1be29f184c0f68a3c0ea33267027d851a03');
INSERT INTO relay.checkpoint_part VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', 4, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c9c410ef94b95352374bff231e407df14e010b04c410880a517e2523a0fcf5e1b91ef73a170bc4204c231fc6913e21b8c1d5e336c4f38023eb7c07ff0e6d40f2dd081058830ac657c434449f631da83bfa1975b784452b3c33d72600d065194817babe3fd8c0537cac8fe7ca6f39ef930ff8fa3650b302c0c6a23cda3383c4401e7d28100a50ba15f866e261a5b848909883d10d5c70c8d96f2b2424b1c467ea48221f414af39ddb0c38d21a87e6b081e40a7fc6580a9451166d8237c027c30b');
INSERT INTO relay.checkpoint_part VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xef94b95352374bff231e407df14e010b', 5, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c9c410ef94b95352374bff231e407df14e010b05c410880a517e2523a0fcf5e1b91ef73a170bc420c8d83ac0eb82468299f2d0d7ed06597778bb7619c0b730006a450f652523822fc41707bfc518e517bef98d5faa92df55fcbdee8d7c53a32b7dc440cb74c8fd438daabccebb5b09372bd293bed237fc26eb73236e791b90eafca3b7ff7c71fa9fcdb7dde8dea14820d97eed59f93ef774a2ce4000bd64f7f05c8f02');


--
-- Data for Name: confirmation; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.confirmation VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\x06c9a44eedbda543a6fb4d0d6032f2c9', '\x9501c420db30e1b9c7a39cb34baef175412d2cfeb73c158a5b1f9ff82648908bbe9e0082c410880a517e2523a0fcf5e1b91ef73a170bc4205a1f81113399c9bf55000830f508339f6ff616bd7b302f1793bdcd13d534d9aac497ed9dc0be2fa0000787ff0062d650ff04fda36734e9c1a879f3775b203077e45bca992dfae6a354a7f3e1d0052c6651d116cc390b3c101bfd5d5364cca69658da2e21f4435012b012efcec20dfd294c05fc795c12b9e5de747fb67d277f2aebf5fc454e52974a6ef27ae628cc185edd63923076a4683877cf47dbc0d833d31e3d6658b863a9f3d4d9530ebf99e2dc382f9fe68a1787f83ff612454826f28c7abee010abb81bfa4c8119091de9c1b2aa84cce5f144aeed4446015c6b49a59f08f0f30e1c2ba76503c75ae836603e3bb43bdd0e69aebb210a');
INSERT INTO relay.confirmation VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\x034519099c0774251e376c45e929edaa', '\x9501c420c8fb12b8d8480a22f3c85b65ecaedac99177b8385e3ef9fb15e13dd047ab1ec5c410880a517e2523a0fcf5e1b91ef73a170bc420955e1a880608f27ad9d3ff1be364c60c68d856e48dbb5cf240baac78e7e79d54c497bec7a36739a243a15091b38e414c6360171ebf27ca7aa450d1973923b4515c25757d019f6692506d993381723d765933dacdcf7b6ea3ca201140f2ccef127c4d9f5861877df43f7554004949d04bab0979168bac4673b6c2510978d6f47db94ab3c7b5f08a01224d1a858e9e17f528f19d13796a879235b85fca8ade129ecfd849261bf00c817381b69d750c205f12bab3ff7f10843fdf398a0698a7af0dab4c1f330a25304c2a8098dce9bf887916cb70c215a1b9a4c08796aa73cbda5e40b7f9139f332eee147e8638261e02b8c3d8e2dd16b876c202');


--
-- Data for Name: envelope; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.envelope VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\x06c9a44eedbda543a6fb4d0d6032f2c9', 118, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c976c420b90d33c5062891ac978313f6d4f90f8597ec3a21e214bd2b91162806f9475d02c410880a517e2523a0fcf5e1b91ef73a170bc420a070d558298d5c4ef93b811fc0385cc4492cffd83973cac65168f763b5893fbbc50190b103d711d487e552ca83f8e6bde3cfb63b354f0eab7e156e1808a6c42905c4a56d4edc7a55a6820e1a1dff6201409dc40391d72315c305d86a63803b1c536ffc5551697a996c0c357390a3e2911d3703ca46005f7de8085d17c8b464b13c145219ba376a865f7576730a2e91dde929c3d7f9b623057a388f39a47e5b6444da94ecc8069cd872d5894bb61b1fffb15b52ab815cc81c1b7acd65062671d14064b7c6601906c8d3bc7bc0eab64099efc35f9c8c9ba4f405c80b7b46c4bb1eb14cdf6fb92a7fde2eda49c36116fec306b5ed3cb8be4a5ee5259e7cac652f9ef5632df2d2308abd396783ca4cd2a93f5ff274645e17ab404a02319089b0644ae64bf903551b5e5dd16b1353c7c1a4792d904b1f9861c6164883bc1ab20ad9b8c73b80b8b0788acdd5fcf84d4b60b9c2dd6e597cb3113746c21cd545043d978effb1acb0f06a76aacd385e514f316af94063821c1d45fd0cc743e9316c4fe048cc574cba71af967f2db64138518d3b38bd8dd72994dbad39bde5a8032c182b9516bae97879d57dcdbef14abc9af46b8a425c02c4400305a122c5b50b1cdff8697bdf8dd987c4eae7dc79d308d57c117a37a922bdcb9d5b94879cdaad25d77b3ad751928ad57ba414a36e6cecd61459d3e1ba180907');
INSERT INTO relay.envelope VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\x06c9a44eedbda543a6fb4d0d6032f2c9', 119, '\x9901c410dc4b751a513e9eb53514553f73d44277c41006c9a44eedbda543a6fb4d0d6032f2c977c420a387b2b805dff8a4a522f14e09c5ea05a9c6c7f085409cc17171f3c481104ec3c410880a517e2523a0fcf5e1b91ef73a170bc42032de683a8cc78d8e692cec7016d286074394224cd172773352463c7cf42c77e1c50130106142a73162619865986cb33963f5c2ddb3aeb4821b8e67e9ccd0483e1d4def2ee630d413e885943af691ee789aa6e1181d3618e5c9f4066de1c4c2a0bb0c88670e2b54dec41c29beebb6ab1f2ab4156ae99ecb7fa768b8f406124a17b02205e17fb270af570a23c581916f10b3224ee20781028a7fd8335c3e66959b1771223675f61b8a64f880d98bcb9cf9da6b8b6ee99d0d5b6207104b2bf97ea2e88387dd6c716edb0fee2333e30a880ad626067ca6b71b5f2e7f5e67b6e2f51d5e27cef8a5b73cb8f7a8916a8d9504c26528842f6e296a21a862087450f1297b1f8ac3eb40c8e51e55b4fee7330cd21f0a864a85f80f3ae9596244812599c47ae59abb76baa30921d1f0a77cc345b6e5e9956e9c3ebf0a5cd1c285020181391a9ba86d4359eb13dd14f1a72a5e635765d887c6c4401e773a744c880f6c3ba89a85e2deba588651b52f2210fa4b0d522da7d76ffac46cdd83e7b3587201776ca3a139c4376003b80e7489c534340791047eac8abb07');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.lease VALUES ('\xe8bf6f33362bd6b38ed90ec20a00abe796a4c90718b2ea836a0bbc12df017bd1', 6460763973790229721);
INSERT INTO relay.lease VALUES ('\x78e96de196f8c4b94fb04a2cce95352200b333c477290144dd41692882478fd6', 6460763973790229721);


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

INSERT INTO relay.process VALUES (6460763973790229721, '\xf207d1986ed4575980bdf74f53245962d31b2e0ee91de3bdb7d1b1820fc9537f', '127.0.0.1:33335');


--
-- Data for Name: space; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.space VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xe3d2ed6d8c3428a00c50ff01ada37ea70452c8c68ea010cab724a0920a1745d8', 1073741824, 7914);


--
-- Data for Name: statement; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.statement VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xee58a3ad29d3cec4cba87e0e761d56991cfefcaf67c7d090c056d446bcdbdc2c', 0, '\x9601c410dc4b751a513e9eb53514553f73d44277c420db30e1b9c7a39cb34baef175412d2cfeb73c158a5b1f9ff82648908bbe9e00829094009701c420e3d2ed6d8c3428a00c50ff01ada37ea70452c8c68ea010cab724a0920a1745d8c420db30e1b9c7a39cb34baef175412d2cfeb73c158a5b1f9ff82648908bbe9e0082c420fad83dbb01c5da17ec525992da15c5cfe2041b4b018aa9402f5dc36543d27027c4201a90e169cd0522a78a040e88b3360d354a48b0f8415d429b17b1ae9e60811b0dc440dd7cacaca07ed8687b2297760704e743dba99f2388983bff6e12c1e338acb8297dd76b0a803b3422324c552190f3fbf649552703ede3ef44d4ca18925829d505c4406d6e5615fa523b19438dd69de493dcf9b055892b44a6cd705084d4bde61d726bb791030c218a008a2a74cd61347b9f15a9559fc8f28f35e5c88ce62b53ed290b91c4308e5a282ec6adaec1ded1b41ad1013576ba4e4752085a6fe1717fce50f770a6bd1d04c54af8e68b81c638b51ed8d0a13894c410880a517e2523a0fcf5e1b91ef73a170b9192c41006c9a44eedbda543a6fb4d0d6032f2c9c450ca8f9636cc11df0a021ac26762ab530e2a49ea68529f676713810005ec63852604eb185b7e6ebc02ea32b791e9a1cc1be4ef3c41b0ffb6908c6622c4e20f5cb50ea52b6651e6805da6d1c6f0b43cf85990c49022346f9e8c543a0960a96c965c481846ba3dab5175ff06b7ae8fb267e8f61603f04d6421700dac47aebe2f7f649c793b34dc84ab08ededef7fed9e72c3742734824d95b71944b21ef05ffdeec1115f558d8a955b18074391f65ab16b461f17974137d9c95f56d2d5b1d7896ec614aae7d9b69bbc0b0f6ec0b6af67a180abdbf74feb563ba91f33cf8cc49d10f98a13f2c4403e529b23c389ea7422693a2e4436f9fe62fd660e72f8264d88bfd0cac45ac98d25c102e4ed5939e7cef684facb01089270b794614410b72c619a6f5ccec77403');
INSERT INTO relay.statement VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xc8360ff5f48167ee291a2038b4cc75efeb8c0e58d7d6cfee4d82d7df7c3859e3', 1, '\x9601c410dc4b751a513e9eb53514553f73d44277c420db30e1b9c7a39cb34baef175412d2cfeb73c158a5b1f9ff82648908bbe9e008291c420ee58a3ad29d3cec4cba87e0e761d56991cfefcaf67c7d090c056d446bcdbdc2c9601c420c8fb12b8d8480a22f3c85b65ecaedac99177b8385e3ef9fb15e13dd047ab1ec5c420a5cb65b532f3d8ef762a2e8e2a2b7fb06f38891e64dec6c691155fd83d8a363d91c43049ee164ec6776ea32e24832bbe7e6f0e207c6a7712666a5162bd37085e66c41fb4d0062bc259757d3ad109f13bb9ac09a561646d696ec440b7eb3237b80effc03a62e35dea5d72479479e98672aac67d977e89a854169c6b8bef6792d33560905c4b69410b807769d268b15c17b153db2dce80013cd92803c440f9c0f9f7ccb5284062f17594c44bc5601b687cf0313edede869c766862f5d0defb508aba21282c6c0a4657da424d1c2a324ac90a1ab392ea8f3c7d2efdd6ca09');
INSERT INTO relay.statement VALUES ('\xdc4b751a513e9eb53514553f73d44277', '\xd59cf94f32b33a6544a77fd2f8a53d0fb801950f2bf9fee8d4f11ef177ccf9d1', 2, '\x9601c410dc4b751a513e9eb53514553f73d44277c420db30e1b9c7a39cb34baef175412d2cfeb73c158a5b1f9ff82648908bbe9e008291c420c8360ff5f48167ee291a2038b4cc75efeb8c0e58d7d6cfee4d82d7df7c3859e39601c420f207d1986ed4575980bdf74f53245962d31b2e0ee91de3bdb7d1b1820fc9537fc4206c1d0eeb0cbad2d0ac19f8ac7bf163cea5fda7239fe6b196e31f2d92fbab484a91c430e93b67278df81d83d2265ab6afa3429c73268f0dfdf32e9da3e37a011d9e28136721291b5876fb2ba33047eb550946e8a572656c6179c440ad3a6ff5b654a2f644f691e717d7177ef2665afcdeb7dee4abefb3cb8752408503c699dadbcf58ee88278fe72ea48f78048c4a73487c34b8c2ee0cf3ef33c109c440a6f7f369fe3edcd3ccc2ff2c8eed83e311705c0c2530e5730a488b291accc6daa3dce4752fe733f375077b3e5f9a5e06eb84c4184e8b5135d73ee77473dc1407');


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

\unrestrict vefjcI9OjxsQkfw0BVSmbCDxzuY5eGDS548Hn98lE6xhbU7FK6q4jZwkLCtg70A


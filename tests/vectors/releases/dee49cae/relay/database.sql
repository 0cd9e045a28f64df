--
-- PostgreSQL database dump
--

\restrict 2exWEvJwVitKuVrgVv5VJbjLdAvdZboBEJuVmGkUQ0iTJcSDjKEHbBwKqS9VsI5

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

INSERT INTO open_circles.circle_change VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', 1, '\xb6bfd3c5fb400ce6', 0, '{"\\x2914dfae8aa355694843ce0e17da4d7faeb1aedf77dae9f3444f0569ba07e8ad","\\x9a3d0e2cf86b43ad19efe53411f99e52c280ec3bbb2478a7f3eca1bbea8f74c9","\\x0d7b6e7996e5be34a530c9ae6ad91bfe711941d203daeb60c4140a657cb9175e"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', 2, '\xaad1d8ef993db2a5', 2, '{"\\x325427424fd2b91b3eb6d099629be82be0cd6381230179f0ff00323e6a42eb8c"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', 3, '\x3e3d57b315158546', 2, '{"\\xc1ed8d058b248c8b162d38faa782a39b30e9fd3f63e871addf4ea2d1d670bfcc"}', '{}');


--
-- Data for Name: circle_moderation; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_statement; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_statement VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', '\x2914dfae8aa355694843ce0e17da4d7faeb1aedf77dae9f3444f0569ba07e8ad', '\x9601c4100f9ead7a4b02e0f0fd50915f51b23c2cc420edd37ec17a28a410e64ac5c99d6f10c9584010c2987daed6698fa7d7479749ca91c420c4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c3179601c420ac39943ac541150f37c3ea0ad96755538f6679fef77a1ef206b4c8bed9c70755c420ca5beb504868e5dfc874a07d72c53d4c202d07d0ebde0c9d06db5f192074f85fa342656ea6777269746572c440ce375443cf164d1b9757fbf2da69430c5efb00f1eff8798f48d4f1a017f5b99657005ae48f40cd2bd36c75cdeec900421a3fb2e02a9f0ca172e36f4aac352d03c440b447241fe69b66aa87ef8a11d4d412ea367ffdf14a293c2b9a2be4f664fb4778693c1168a4291ab1316679f68b3e7886f01a92dc38659c64b0d739a7d91dd308');
INSERT INTO open_circles.circle_statement VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', '\x9a3d0e2cf86b43ad19efe53411f99e52c280ec3bbb2478a7f3eca1bbea8f74c9', '\x9601c4100f9ead7a4b02e0f0fd50915f51b23c2cc420edd37ec17a28a410e64ac5c99d6f10c9584010c2987daed6698fa7d7479749ca91c4202914dfae8aa355694843ce0e17da4d7faeb1aedf77dae9f3444f0569ba07e8ad9304c410cce4cf8c2799f937d6c2634715fc6b8d9192c4107829bfcb45a9ff33487776e1a6113996c450256b86693f7e4d1836fb29e22235695c32de33842a63739aff55f42026916107d591d17745199273ab6520e78441696d44126336054b9ab5d4b86f68f8e5a8f244f63016bf0fb966c2cb668f145c3996c4406ad337caef491ecde76dc85e112b0ad5309b420d4b4536316f6ea00de995d40d5e65a225247eed2c3df9e7f6d0ea15c0033c97cba75d2a06660fad3af97b6208');
INSERT INTO open_circles.circle_statement VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', '\x0d7b6e7996e5be34a530c9ae6ad91bfe711941d203daeb60c4140a657cb9175e', '\x9601c4100f9ead7a4b02e0f0fd50915f51b23c2cc420edd37ec17a28a410e64ac5c99d6f10c9584010c2987daed6698fa7d7479749ca91c4209a3d0e2cf86b43ad19efe53411f99e52c280ec3bbb2478a7f3eca1bbea8f74c99304c410cce4cf8c2799f937d6c2634715fc6b8d9192c4107829bfcb45a9ff33487776e1a6113996c4507c0a2ee98f99b7f1596a926c06248ab699aaf07c0fa08668037ce05a3776694f8f537607ed4dec1043789e5ed29bf6ffb71288ec136d99881dcc5c570da2a184805f90310dff1f626c497dcacaddc4f1c440b95619cf0bf5aabaaa62be0591501c323018604ee27f68da3da5d04544212b55b0b9f40d0f8054ec26484b155f3943be4c1e22935e6ac8085d56c2d4f7ca300a');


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

INSERT INTO open_circles.contribution VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', '\x325427424fd2b91b3eb6d099629be82be0cd6381230179f0ff00323e6a42eb8c', '\xedd37ec17a28a410e64ac5c99d6f10c9584010c2987daed6698fa7d7479749ca', '\xbf5245a5e89fb913a56ca3c25806e816', '\x0000000000000001', 2974, false, '\x9a49414c24f5d6ee', '\xc61259c6983e57a59a5fb2393f7c3f169912eb327dc39da2d7e92edd3dffc89b20c75a3a56b9b8de4aa8281da8ada718c9ee2bce64537c42586dc820aa1a9f0d', 'The mill', '[-45,36,-44,56,-24,1,41,-37,-17,-17,41,-36,46,-52,-22,-30,13,33,-22,-57,-48,-7,-18,20,22,73,-50,25,4,-44,-6,51,37,8,18,61,26,-4,25,-19,21,-47,26,-24,-7,5,48,-26,23,29,5,20,-9,35,17,14,20,-17,-14,35,-35,0,-90,55,15,-31,-10,18,-15,-36,32,-41,-5,4,-6,6,43,-39,6,-21,16,-9,27,-11,-53,8,29,35,59,-3,-22,-24,-70,47,22,16,-22,12,-41,122,-4,21,5,-30,51,-27,-47,36,-6,-24,66,20,-44,38,10,-29,27,-58,-28,32,24,14,-94,-4,-57,12,-7,0,-87,-45,52,-10,21,14,25,-11,16,-3,44,35,-69,5,41,-48,-26,0,5,-45,-64,67,-35,-2,1,-21,43,-41,23,41,12,44,3,-13,13,23,-11,-29,-32,-29,-62,8,2,36,-32,23,24,15,32,1,16,10,-13,41,23,-9,3,16,9,-8,3,29,-7,127,86,-1,-11,-10,-3,50,-27,-18,23,31,-21,30,18,47,-66,-16,56,5,-23,43,12,23,-40,0,23,-24,-49,26,30,19,-90,0,-4,5,17,67,-11,1,23,2,-38,86,-30,-14,10,14,2,-20,62,-11,0,16,-1,14,-24,-38,-37,0,-49,-10,-68,-42,36,-60,40,-14,-5,13,57,10,13,10,21,-15,-5,49,-45,1,-22,-25,32,40,-47,13,-29,-38,-48,-7,6,-24,-24,18,-10,45,18,18,12,35,-18,4,-57,19,20,32,-1,-59,-32,42,14,34,-22,-33,53,-60,-9,69,-21,31,38,23,0,6,26,-65,-9,-21,33,0,-50,19,-40,-26,23,23,5,0,12,63,4,-15,-51,21,-6,-51,-54,-50,-23,-17,37,-12,48,0,-21,7,-35,15,22,55,16,10,-36,8,-89,-28,-19,13,14,-22,-27,-12,24,11,-35,20,-19,-16,6,-19,-25,10,69,30,11,-29,3,-7,-38,17,25,-23,17,53]');
INSERT INTO open_circles.contribution VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', '\xc1ed8d058b248c8b162d38faa782a39b30e9fd3f63e871addf4ea2d1d670bfcc', '\xac39943ac541150f37c3ea0ad96755538f6679fef77a1ef206b4c8bed9c70755', '\xa5bce8d5ed8635b111fd5562b70ff14c', '\x0000000000000001', 2974, false, '\x9a49414c24f5d6ee', '\xffbbcc14a5ae27bef58bf1cd9e5e5ce2b88393f48f2c355af72adb03029423dac91a3373b1f0fba2b9f9fc627a3b5e2390d424b0de6fab72c9a7c1ade208f20a', 'A mill by the river that is old', '[-19,69,-56,41,-25,-2,15,-27,-47,-42,23,-60,-23,-14,-72,-3,-23,21,-4,-39,-8,21,-6,8,29,54,-56,14,37,-10,5,92,8,-8,56,54,20,20,14,8,21,3,21,-40,-33,34,35,0,46,23,-2,-31,-40,8,-21,9,-5,-20,-16,40,3,23,-98,11,-24,-45,-5,21,-6,-74,26,-12,-27,-35,-38,-51,47,-24,-39,-33,-22,-26,57,-15,-35,48,35,2,90,-37,-10,10,-73,12,71,16,-15,24,-29,42,-1,12,-3,4,60,10,-47,58,28,9,30,-15,-34,42,2,-26,-18,-70,-41,16,30,4,-76,8,-30,66,79,0,-46,-68,9,8,38,-7,42,7,16,-29,2,-15,-87,20,16,-77,-13,-61,51,-52,-43,4,-48,-54,18,-42,32,10,32,18,22,-6,16,-26,-36,38,-5,-14,-8,6,-15,34,20,21,-14,-10,52,21,27,-16,15,5,-29,55,-39,-17,-20,44,-8,-7,27,45,22,102,127,46,27,16,24,21,-73,-40,27,38,23,21,51,13,4,20,45,0,-37,95,48,-17,-7,-49,37,-18,-17,8,-1,-26,-3,0,5,28,16,81,-2,-28,48,41,-10,41,-52,1,5,35,67,16,43,18,-31,6,-27,64,0,-43,-15,-9,-41,-73,-37,-59,-2,-65,59,-36,-72,-11,70,-41,29,31,19,15,45,32,-38,7,4,0,22,17,1,27,-13,-21,-27,-46,22,-7,-44,-13,12,26,-20,-5,45,59,-24,-19,-73,22,49,25,-2,-62,-9,38,12,66,-8,-18,66,12,-5,20,-7,-39,27,-18,21,6,7,-79,-97,17,12,0,-20,6,-58,-29,37,-15,44,41,5,9,-1,8,-50,2,-4,-67,-47,-86,-32,-35,53,-1,40,2,-68,-10,-20,17,32,-12,33,61,17,16,-5,-39,-60,30,-51,-25,-27,-9,-27,-1,25,37,-38,-40,-33,-36,14,39,102,29,14,-24,-20,-74,-42,-18,12,-50,-8,33]');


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

INSERT INTO open_circles.open_circle VALUES ('\xc4bf50fc7b0e5da6423d0346e2884e15173aeeaf407732910c7f9b222fe2c317', '\x9601c4100f9ead7a4b02e0f0fd50915f51b23c2cc420edd37ec17a28a410e64ac5c99d6f10c9584010c2987daed6698fa7d7479749ca90980bac546865206f6c64206d696c6c00a3416461c420774a1e115f8198f34c05a807904247b4216a7e116269f3e35177fec5ff1a245d94c4107829bfcb45a9ff33487776e1a61139969192c4106466305a4e43639bfed0e75a11cca45dc4506a69c53a367673b5dd89de6edf88728ca896fa42eb682f7a160ceeed87c4c91e8b97f1e2846842f516b94d4e3a15cc1b0d8bf4cae935739f203a3a5113a06049db6ad59eb4c3821a3ba8a5e09fea12cb90c0af3132372e302e302e313a3230323738c420205a4cbbdc8fb745c8f399d3150383c83d8235ff66f294fd9d26457a9c3af49ec440e273ccfefcf9b21810c2f8adcf9fe1c21b65062ad3d0217b28edcfebf047c69dff28f7481b4684c9b08687d701c2f0f989471160467af31a3d1dee8d4743d508', 'The old mill', 0, 2, 2, '\xff6f824b80aeca694ec79acf264718b8ee088782d31308ce5629752fbffbd58f', '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '2027-01-05 15:11:38.187+00', '\x3333cde838b508c4', NULL, 0, '{}');


--
-- Data for Name: takedown; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: acknowledgement; Type: TABLE DATA; Schema: relay; Owner: -
--



--
-- Data for Name: box; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box VALUES ('\x21c41ef5d0c5bff9b62729e6d8bfc958', '\x661da34ff0594592b13308d3c37504471c14c733844cabd1f43f2f5740f3e84f', 20673, '\x28fca0c31ebce69a1e4695fc695d0b1d', 4, 16848, true);
INSERT INTO relay.box VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', 20823, '\x32bec39109dfea089579b5a47a3e401a', 11, 7932, true);
INSERT INTO relay.box VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x8ee304a6cb1a46c18d17f7db010d748677fbb1565c0b09ba5038c914fb11f67f', 20823, '\x00000000000000000000000000000000', 0, 0, false);


--
-- Data for Name: box_item; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\xd26273911b7f719773acb02cc79c98af', 1, '\x494acb02f534f6015595309e38137427a1b4810bddd9e8208cb786c2648f3ebeb7d74542d161febe29c091b2314d58756e97abba3388c3a7b0933c4e372abec058937cd9d8df152672ec80f8174c19348903f3d08077b687b03693e9f4e73908179fdd6fbe5f94d0eb9053f6ce0585320178306ab547d46ad84ba34f4ffabba3a00cd6369bc7d2ee7692b7e2b6e4aa9ad764297eb878c491562dcbe08abb96314b5cc5d9c3a82746cb8150f282debfb42fc3574f6838e000557069d5fc42e9187cd2fc0d55df42c59181b835eebeb9d3a128dbfc68a5e1ab8de2f5be0c2b02234b21f2a41e74e745fec5d3add5a0ce2692a6118b45ca3f7bab2344974637d6aa557e06058ebf0ee582f2afcf20ec9f4fbde11657b3b8e11acafa58b5e85d5c02cc1c352daf1017d0a2a762affd1b311c2245ef49278a003ea82ef701b39b83741b3245356a9b5d00a044666eae90c669de497040cb7b9b6059240c588cd2302e6f97b05bf4fa1250102f5296562c5410e5884c5fef076107a2bdbce5f5c03ec1725358f9bd382026e7dbaa208396d573b9ec1f7a570677e4609f480d0109f8ede65561560790563da94da5b09e50d4f8b2e8767e2e387a9e60d965fbfb002e2c957cd1f6429312a5549c9b10ed3a96c5d8bb933866ce18522ace66cb3e48a7676eb51bbadcb693a46cdce73cb2af00fdd32a54cc9d8224d82d6cf85d3e62e21e4faf3c241168104467052ede5ab1dcd0', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x224d22ce1da403ac0d94f2c66e957e28', 2, '\xc4af0af3a4ee3c06db6059f84ffaea17057f9daeb65a785a80326b8b6beac021df84e9021544c336eb57d591e4c0c6e791b36818322cb79664ed93bb510b8d00930232244e804d1a8d3094bdbb8e64dd98bddafa9de85ca71b9e37f1b52c528d43343924612da010f5b5406ab6f1a8fc03dccb78347ed8d2d1812ed05d7964c97ba64a24038399df13cd9136e48c8aa75a9b09e0430bcf52b6af49358aec4b2892f4f3439a517d40b96a18fa97126a89b05783af87900b357d023375c13e8c584c26d1945229d5a36c6965252b80178f23996403888bb854b8c19133e407570ffdb7edc4440672c4516a4356e77557bc63748adf6c2ab250b771c8ec2e2553cc2f9fe960cb19bbfc30897fcc7799b6c8d8c203d5183a5a371c5dcb2ac97a452db897c13975e69e2b3bbcc1e9538c51476fa804a04ac952826096766925f5ef80e55717e9c2a365bc4ec1e3bd5a64d4578823685e06afea791178bd39ce1000d9c4e2042885a66e665b88d519fff6048277e94f9237edaae5c647082a8ad583c103f3aa681d596856ba4f3d14d2c64d2d07bd937eb8e749ca8e70997f23456d2b733fd9fbe8fbb0278d5a24f8bc6cba08a51531ce315e1c7cfbcf00c9a72bee162a459d85d495afb9e860207f40aab2812af585f8335adcf9ecdee1e0c4181face641c2e9712f1a44af16cf1a326bcb894d2383a4507ce302d72c9ae5dd431908055ca41cf412a5dbc15ea776fdff8f18', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x583a18c0eb8cc50acc98bbbb9a491718', 3, '\x9a69b58fa185c3d974d81dbca3c1f88160c937db6b2399807300c3da1b5d8309f576ac67f8e7240c9f73813f05d5a30155f1747178fe6bba3309d3ce43d1d7a48d1221340c632d88439838355d4332816bbb871df751a813267500fc2fc7c509dc1e987e167bd02e1994af54942e77c7860af50fb942bdc89fb6333c1efeae119b9ad23beca635d8a86bd2cecaa0a9c4e7755c22280c2c219c58a866b3b76d2f4e6608d1700793d08e2056a01f8a17db920988b9f6b67f891d019556d795180508dc0bbd01d069c5ef220615d3da9c624ece9f3c21a35ce0c51131a21370de48f6ff05c64e2993628f78af31d3da277a8f7296c0bec7ecdd2482bce671538bcb2275b2baae80a7b2d3d3fec5724b9ee4b0b2c6251a18e6e8d230f73355df02a2f423879f5979d5b42a6b90f38d0daa9230b1225e957f001b0cf0dece99f72053061e59ea491547cfe171ed299752081fc6c9b18cfb41d87dfe278d0be14ccf420ff13664520071d16b797f591b79da45cb9c76929d7ee3d23be69c65b4ad6589cb5fd58752b9223abeeaef780a946ca12477e848e99b4b9c42167fdae5d03b48093f369010e4a7d6da7225c3254011df4824cf76c4c5cad7933bcf84d86555dae95435fbcdff90422ec2fdaaa2c40489a5b23b420d11eb6f839467be13ba968f333979af21806f8b8e98da8eb9e2e141d17ea590161c1dd183700d25f5d20df13a41954edfc52bbeb0d193084eadf41d', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x8e2de4e982b05321193afbf2caa61e8c', 4, '\xa07ca5fb72007c85b866d9e5c1e9932f0e3dd3c6f8d71d6ccf80bfffa3a4842fd30eb84c047ddeebc20eaddc46e91d2cad6ef5d362c3f9dd8802636ec446ac5101cbfb6bcd70a731b920262579614c50f8d6278ab68198e69546dd2f4b2ac588520446514ea1e03df897a89011c1001045447f2e96c7c900188d8508527ed0dcc19f107b8fccd2639524a97aa48919610b62662220e9302532ad54f0f1f13dffd5af8ebb88f2d78a11571d1c6c0a2a175275a1a24c4f67df98d1ffd8c7fd4f196792a2265c2bddee0ba36307979d848d723c56cdc592bc1c5e37b8aa2224937c98853eee19954055958fe82513a79b4897f2158cf4d3e27a4edc2b884a0b72a56d6b4891a4fda363040497bfcb8d653e6b25547c61a4c27a4bcf6956a41de903c37847f3e4a1467081335ec1edddd60ea04cd634dab6904bfa6111f8850affa0620643f2533ec76a30501a3a941abede7c0736af9733bc32e096c9f2bcdb1757fe7cb22bb83a9a815375389e906af65b2dfb418e22aacf779b3e585ef63e5bfa014a86845201a3df56ed599bc2266f0074d91bee9c94b9f3692e84dc7200030ef2273280e58704c67e03fc6c76b3eea4a1135abcc3a0a49dea1e1726d59aa704a25b5f941598d890727d3bdc7b703cae1bdf7a49468f3018c6e34dc87aae85b61959a115f51ef12d29459125520012f5fed6e1603e8f49d913a0a64e8bd1a5b04c2401de29fac7a15cf6202dfc9bfa3a', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\xd04c3a04467aeb565f2cfabbd82573e5', 5, '\xdde4e2e960fdd81b466e667e3d1cf1eb65e41b91da38189f341f30120010dad7c33209f679f819c4ffd750069d4570a3f4edc54ce63f0db63d5ffa04fac03861fa7773d1140a321e6e805f702218f44ea2aad475815f53c4a25031ce97e1cb9977ddc8b7ae63ab0026f1bee634b6f676d0ae07713c7b986986d555d516862a89a5770c9a776853ef3c793c5eb460dbe379a8677f9a2686801c2a19063f53c82bb5929e14e3dbd17273cf7d99784c51b3c17711c32cf6ea1f5d8b0b7b549268e81547952b91f42c19f7a24663696c26505c9f18c5ee96366d25862a967e3c3108240ba081e1d8a7f63c95e7fb12ec69d2b1205e8656ab5905c0984a339625432cbcddb77b236df02d15727395f5ab1574c27e45264c8b6902daef5631cd6b9c975cbe2945b49f532bf4ae2f7e2215d823f5de380b70dcfe2b957c0c2692de386d3ef1d37773b85a455a808329805f189bcd7f54cc56b9c89ce28c4dfc2b5f4f1c10fb53352f9a0d4d67402fc4bf6eea7eb3b22905cdeca26a56ee2ee10f52d42b2a6df6f5463e2dd76aa1b518a9b76a60742162d98376819908da3e01be1024d07d09bd02269e81ee389343371caeb1e2de91e82dd7e55dda84ce36d611f80e6372a253e7ac30e5c69f423f3b06c843ed4d1671e18820462bef7891779301795e16336e4ebac78159d513d80d65c10fad41d4117efcff310428698e2def9e24a93f731984f8d02303824d7f8671ab178d', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\xe7192bf1b6e604b802142a5df47db713', 6, '\x11a3c075a98aeb305f4df277bef54867fbce072422d195e9221f8e580d0305a957f9c6346a7420ea130c206f79ed47746282d3e5fd0f34a67ca11d9d548976db74e4cc78c11f2aa6f645056c9031167499ec2aca08e668477450f38d3f485f50cc3f2c7279156ae06f5296b553f918bdd6a363445b90b0cede523c15137f96eeb50512d3234c4b08f846fbe98c1dbe610e94411f715312f968ed57c576f25e8ae3ce354c0947d5c2e32da56022890e453b9e86a50e570741e3ae392bc468b0afda7e5950a379fd2fa0cec22094eefd67fb6fdfddba37aed3cc9e9acaaf79a99903d1a5452df68eb0903bd24e62172dc6c5db5aa7179cea26c8a5a8fa1a5e2b24293cf0f8a4eb8fb2539e931259bd55a625d43317988ecbd37b989a3fb34d71d10f81f979745259a460da76d9c2d4d45ab0689e6dad33dc842cb63b741ef16ea0413e147fee03121f4751deeff912303af5e862da4f516fb309a816a61e458cd3db475ade2cc1527a1b858286657b198a81492995bdbb2d08e231dc2ddde73cb7e5adabf1041d24733dcd1aa3efdb6cf17fd24e4bd990b87ae30349697dc0ba2fe32421235ba3327fb91c0b8b1f38b29c4201de152076892e974c80e4ad28e54733c1b9268b02c376449bbf1a5f4ecdd6bad07d269dbe9b60aa724ca8b7c442b2051821fe7c7728067e5734a54b6571e60fc5082e99d2c88b579872d515ca2016e204b7c37f78c202a840341905cc82d0', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x40c51bca684b8d11e769280f062162d5', 7, '\x53a9bf77920dd23f358c2ebde4d7142dccf780345cc77fa2a5c0987aaa1a39cbee5446dea695f26536bfb54a6c98c494765b2afbe5a58a8d9a18f043cf9a99386a28e56dced3be996a298be724a476113f14a7b207ba762adce81405b4051d92e249ed4d8862ba411281c8a47c6eccfc600593f6d451ecc376b6f8d2c5a1e0713e0e8b65141e4ed27873d47f5808963af619a3f02987e8cc02f061a9dc9ec5208310dc4cd7ca0739ae6e66ee157a17bdfb9bc612fc41ecdea802f0229f797eb3c7a9330aa00ef03598aa359e655a760c3b4c5787409594a711cf26ffed6d7467af39a8aa6754ec2278f34e9c54d6acfe3e73fcc3c634058bbc4d3d32549728a7a775ec508c9be4a375720b2883948f141c1d57845f044d5cad72534fec6e0c920fa2698f87faeb78ed0e5e8ed7e74bb6692c125dc26a5d85a0cc1623a62796531afd4a5652906daca5bcfb2abb41428fe36a2369d2d7fa1a40cbaa0117820082f4f64b3f624b513be093b47fa8504f314be0d12a59a39811d142eebd37798a7c5527085197ced4db6fd1b5cc3c79d776d11a6c352594195e9affc1222a73523187f31e3dc973c5d68e1525a6c8b7fdc01f57a853f2a0d50a15750e3c205a2dda0357a8cf388da520eeffdfa4e491be559c7dedc588a206ecd3779729e8cc925226c21bcd5e35ba997f20a69b0f179a760f00558471dfd6b6477da6ee29f74c0332d546d4e78d3d9f30d54caa15113de2', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x21c41ef5d0c5bff9b62729e6d8bfc958', '\x661da34ff0594592b13308d3c37504471c14c733844cabd1f43f2f5740f3e84f', '\x25c02cb550fb79bf160cf8e286a8d4b2', 1, '\x22ee1df910a36e2c1726db8fca25270abf8fc56a9ab5e3c5bbaf84678dcc126c58527e2cff35bb39098872fef4fd1dcc1e244d3884c7caf349cfc8ce20e8e3f6c81b1223286abdf9866b8b46fb2017238333a6b6c1dfca854f13c29d53e368d87d0f57df9b83eb568b95cef765a85ec638c31ba1680c313f94d2a0626b87c724b814e091535ed7a3d0e32c559f0d7d428c9202745dfe94f4ee63d9f8b8f63ac8ebaf7fee95b808d3c12d14619ecdb35667e0ee801059abf73e936411fe4a869d6f128ac864ed3097953a8b12faad69177d09ec4d798ddd719bf901af6a6864871faa39ae8fad7e1ef5a1addb25fa7ad6712e615199f2a0da5f2eae583b9013b21a7dbb58019d91c58dd9c399b2a973c69279c7314ee418edc9a63218a4129b8271bdeef0805d9d807699a4565d236510a478cc45fff2166763de5ba968c78bd3bc1396f6bde31135e6974bbe14552a3c4d69e6465204fef3eb668bd9dc20c5f2328d1b0f2fe99275559f1788e3ed26f690ff6afddd6d478d4ace648b257c1ad83932265790019d7cfad94e5fa467147ba4843e447027f407b64af34670e5d379dfc06cf9fbc938d228e41060723d2ce8c1362c84237a954746236472ef6d9f2e7e932b0107e13766be424386b4fc87d6d6a1290ce54107b38b869fe80186adddd08afdf8034958091e348afb396dfd6e65c217325371d7e85de11bfd03287ffe085a3e77801c32cb20b997dcee3d23bfde60b46e70bcd74e70eb4f53263f7dcdc3b7f3aee4442c6b2198c5bc85ac747ebdc9885f17cffbed38540309e826aa4ac0939a9f0cf16deaaa5ed5f7e68160ca48aa689038777162de8dbed4405f3928f36b2209d437849d60e8dc2af270000ecbcb7fc68296132ac450879b6b05c67ccd45c3459ff524f130d4e82f3b79284054fb6fd844527622630e82027d5e9da9c8d8e989e62c074975723912da5359e53e7b8f02e07c265b6e873beee9a9cb6dd2f637d351faaaeec54b6724cc91147e8ce781d0e9b5504d22e8aadb472f1a900238c9304b93c3f4a4e1f8e753454a418a7e5f42f3986239cb6729e1add2a1bad9c63964d0e3cef9f15f0af210dd3cf79c040ce40be9cd28819d5a166b59b8a4ff9d61cd687d480ba6023924eadb532df0185feeab906468c1187742565391baab486a78189acf14bc8990a982222dd07f19fdc495f2d726f12f18e907af0d21e6b572fcd33190bf3de3752607762acd0bb163cd5738c7fa0f33b62dfc3f57acbc6ed6c3762ba5d88a65bcc55d8bad2ff89961b145d6729ea6eaba9404f649750de7ea527b124a79d9756d7f5df047593f431cb3e4d93abf120f6037000850856202b08d2b2cb5fed98ac5ecfeec60c39ed9ff3dd4a1a219a8854747728df899e2a5b8071b52a896534b27bcfe1e79a315f05d6f70b7ba6af958743684b4b1c0218e25d80dc3c444a30b6dd42425bf8bff1efdcd993207e75085825f36f4109119afe2b5311f58a782f5861f821faa0deed948b9b8ae2e47796bbc078ff8f260a13fe971f05c7c3bdb905c524e4d290ec71d5f4815981db962a200041476a06924b18000dc0ef23bdf9ae50e1b781b012622c67e1135d4c565b3d39c5b40b8f237d127f649dceab996607191fa70824cec56597693d33716484563498b66b923ed8b597939ea60320a30916f5eb3fe2abf09e8cced95171ec3c9f10e1240a5c08a6ecf1cb8a25ac93e55bedac0041b2857fb45a3dc6241b6ea5950237a72be738457bfdee5c4f48fce8acc6dea7895343396ad430b5f5bd540da3f20fd923e1516b62a3e1853e14dd37bc432bcf9d784217b374609442fa886f6c5758b733e0da189b743372df40bd05dde7c634bac753b107bd36cfff4a91868168b4c454b02cb10864f946a1739905e37b141eb9e7319f9d6e1e4f09dab48e63432258dca830286c631d302ad1c9cf8cbd019feca4fe4d4e8382c148d8b4353ebdef220dfc57a6f5c5e6268f402a32483e89dc45a639d38705be06d89ae86eea5f5534df9b200b2bce5d94a9e358cbc8bd897beae9d004a58dfd6d9d688119120cd835dd9b96913cb6053a6212ed5edbd79c59531f7e6b2b011f05e4a1d2eb6f90c4f1eb3cb4c7a98d8f3ba178142e3447b3bcf8bfb687ca4ad09ea9add185f971edd4db8ef200573e7dd79dd4b6d62235600ef9d8cf71e94d6cdce40c39ae268d35795c120a404fa6c64477574227c182f7bb1081cd8ce60369017e299f9f70749f33377861e5139e17308efa71d5351d4063be6ef4741da80a9c63213ec874a9f55bc188557d5e2ad6f035c32fff7cf9d7885bb2d5e3ab5d4c9b6c6a7a5a8e16b3c9dcd0c963983a3996572147f50bc19c272481660032e1812d615c3dd73fc90174ed36fd91de3116911ed82c8c6c094e21a57bdeae0a8381592bc77d5bbd20e0cf54e5d98b400500393d1238323f669aaff4d56930755180fe14bb2dbbecbf786d53dffbb5c794971649aa5f4491dc01856ed3266a82f2f6d091878cc63e8821554a4b3d5fa7f00f6906c2b6abf9d91397dc649bf34e0ae1a84b4f214a6cc2968fe574b518abedb7b92c6b8397d3ed19763281d1dfa2ef67244030da1aa744208836e2736623fdd568744eb9a67bf17b97f4ca762f21ffaa8ee9004a763503e0266f27914b1299a64970b32081387a91d19b5d825f39c5120f57ba95fa503a27e86d83a531ac09a7e08089545b48dc09125d75eb35b0748e822a6038c47990fb147338fe8b4f7b0fcd87ce6ba9342ed7df95ca3ba7f22e1d0d9e23a33875507810e47ff102a9da1b360df0afbfa97263a4ccc360c096da9016d56e264ed2fd91701e8b61b0a8e590d7a67fdb6c6954d819e554691e259b9f3852f1028412910b54b9f3852543cfdcfe147e6f50a283cbcb7eefffe5e7df1a2da1fc2f504b9c6fdf1bd2c773928b369c9d4db6ee38b6b21e747b82ab9bb73dc7df8968d435ddbbe3d58b67088b0eb068342d256c2519893f0f67d18b7b4c758864ab9d7d4d684c4d72e44ddad82c94f0ed99a109b225bd4445ebfd3b4d39d1a06da9fd87a5b6fbf72fb6580c1606ec6db528b2de4c77ce0dcbc9ea43a0067ca495b8b6385c863a095e632e739df9d5298b9361f3ec2c36ed05b4398bb398fdd65ebf681e473a41f1a2595c15379a01cbb7edc236b610c5b109e3aadba3a9a1c82a14967a4163141f0fa4d6a99d215c12e92fa5dda680c79ca27095487bdd7fb3d0feedbade54c0e905559069dc5a07b79194552309547f5dbbfae186e34ad134ac38444295e33824d80ea6908f0c201daec800a20c06307b60915eff29034f7d1159a8486a29bed2fcc79914b52771fec1184227cafa1f8030c08ef83fc9861b1641dda82ea288e4cdb688b9671683bd3e174ba6343f03389f52bddca79aa912b401ecf1651ac2e927ea5326e50f95cae474d5462069631f50a0e6ce043e78966b52d0b2a7192d9582bb08f18011de7a54c00800e44410f173c1a8f524cb2ae2125caa609d1b0bc12c1b71d0e30286ec6d9a88a5954613ca37dc8d85a5f403593077bacd4ec500f190df897d78974908d154641a6d28f45402da692e2dbcd445342e56965a26bae5a737b5d55b632da6ef888dad3a8804a16abe397de9506dcdc0c9d68e934b966c0b6653e46d58ec097679136350d71e8fc620dca6b023b39b507aaabac3bfe7c2ba99e5a91658aa2892f442c5c5e2c576c74b2d0c5ae09f9c1b9365e704631485cf90ea019e44c3428aff521e0c98aacfa4fc98d9b3f6c5ffce8ad4cdcd2b31129a1bd9393fef1033103bc960dec3352a2fd52102d696318adb8860ae699b21399a0b89ecde8da429f54bff6cf207c3829d1668989155bf51ad947265a2a11ccba0ccdcd4c365a9fdc92760dfcbfe49eed006c82222b8b0d9679bf8a5270b9332431121ec8f352d447bb8fff4cfc8f87037b693306341173e8177880d38154d73f9b5fd013a2760e98e3ba85935c6679e930a5026d5df62e0ebc07abe97ca886f3ad815282f90cd81db3da397adfb816adab1f097fdbb5606c5bfbcb2d8c69d4dd925d508037fae7e5815587efd505f2b0b833d524ccbbd25355f5db51bf9de16d909dbb1441d255b24738c45e32594273ffd41a27f77b067653d63393ae72349c38e88816d1a1e62ab1a271b2134b634575908357cc0527524e49227f09606be9eb4b02c95d0aac17ef4c2694db4a352719c5d8894374da330f6d58fc8e7b2a4d8beb9dfdff722d06a5aaa2d786ade26d55df555d11ba25b319354b63412bef8c9f6ebac175d1f3236f4d00045f72cf8a1b531507c75fa039dddf9f7b43cf6d830426e9ae57199191c8bd518523bae9d000e4eaab3cbc57aea2a426c11d3ee376b5b3f309cfb056f1bd771431fdf0ee9f8f4ad52ee7e48d70bdd23cbadf7b142e8656b0eec3e82c22bcbf82d3e94d9d145e7664e9a10ef008cf839f592fd8f2417f07cdf9eb9c491c65efb12ee5fc9c60c5053d09cbf1ebbf3cb72aa4a5608e42ac35dc8d24fddba10e62b31b7c32afe40c25a9625e4a819a6b46d2540a9c905110c4f236cd674a20218df6ab2a815b69e2ae698902f344bcd3542b2d8626eb786eedb612409e7eb09e4fb346875401dbaa618b28d8b8b5dea87c96f45a8fd600a10d7ead4197d7c130f696399f76aa865edc2016627fbb0085a28800ad226b9394dbc578d570297d17c9c4047832249881d533bee32129fd1b4bb024a0aecad767c3dfc99cc0dd3602b04fd8ee8bf79f716edbf6cd48b1cc523f5dfa8d156343f53c2d9b5ffd217df7ad2b782ac2351b5b5ef6f2a597264f0165eb2a4b8fd5ea5c4b2804a31f812c6277d43ce8e93371cfd63cfb445ebbcb4d407655d5877d87a52a4b107416c52bb7d1914f03f8f84837615c1f387456fb62b93b9069e53a8a50b615f54a0976b870c0e2bf51787776a7b3ea86ae698dfeb7cee4178d34e9d78198b7e31693aa92f0d38ed9c5e9899bf06740eb60e1fd30ac972b72d4fe59ee3190f36e304b49717e1c476f32d92413bd92e6e1e2a6867896817f7c86c89e415b48cf9a6e6cae4571e27c2ccddb0c9ce6cf0c31ba014734ee201849e9c2d3e065a3c4a1babe1d38a44fa555b9fd796658258044ce851b6507fb6c029056363fa8ab303d500e40fb3831c54c6bf82d45aee14624af5f1fdb2b145ad015155aa7ebc197375e9352118d35f045169577abdacdd65791d57513de7818e163205f394c1cdbde02aced077478d2227948d30edeab507aa4697c95265fc0d2e6644d2dec07d42812bd9ced4b7cbb605f047bf1ef765ea5df8f1424b6d47db6e6cdccefe177bf208662a814460e358ce39b5b3b0286fe351391b6f54135f79e40c1c5b50e26e21d23d623bee72d0ab49ad2ee9d2ceb113f0bfff2cc06b81e2e8bbaea65e55ad5268b3880e569002d9b546f7f80b13ebaedbc8addc9c10263cab9ede7379bba0db3fcf97a71f900bde8e3f9c5b42e7eaadef21b33d017d7b3063923a6cf3e0ccc7991284dfec1b85a9faaf581a7adbd487c09fe86a62e2b0be257cff4cd983eb8a4beaae2bff29a98a8316187ee1af292e1ffef9bdb6c21c0fbff12a1cb111088deb6df591ac8117b2e880c7d43d4dd445d26d810acb817c6004ff73ab48df2f6da56363fc07fba9de7de7e227f1490e5d9591d1b8bfb41d1cc5c00f943a3d0b8c9f5baaff9b5965db4cfd7862c7ae182096ff2e912ef5313fb1b3daa71c87d208aada5a08d8f90375c1bd7dd493589f3628240673fda5d6b6e7b9c1d8badcb62d26891034711eba3408270f8d7f8df', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x21c41ef5d0c5bff9b62729e6d8bfc958', '\x661da34ff0594592b13308d3c37504471c14c733844cabd1f43f2f5740f3e84f', '\x0449ed73ede3458864304bd5f4e322eb', 2, '\xa1c8ab1d86a470f2b620343cfd4f648078e5609530c8a0457bf8bc788d192f60f71b129a0922ca3666f0dcfc1ba5ca9051ba4ba00bcf528a1750ca4d03a2424dc3ade7d78243bcacd349a816d90a352c173c0eef38c990a7cb1399fe204059323bf281cf5aefbda71d8592bab76a6eba6bfa0e15c04a388f30ad60bb298084ab27bbc9544c5dc018163b058d3662e822c57b26f8ee23c671eeea91f4f6481350d485385dbd74c9675cf8673a6c3aa2dc985c587f364b03af71a58e98817315f20006c5264b43ce7155694db443738613d167f5935b4c51c49f91a5aaf220dda6e21684ff09c5c0309ae80c56bdee131ea9b62ff38f9e9698206d1be2090686ae1c54bb02feb37b06328d0387f3fe67ff2094ee8e2dfa00390ee637c2cc4a0e7ad95aba9b83254f1c5939aa9a172dc5709957405b98d0f31db18dbfb4966011c1aba1cb69f8b5e374e930b72d512f3f851dca5fa264c93223f1202a662e918f55c109d8afdc95040a6fa28474f154c79a47d5dc35bb1b3ca1bd04ab113bfc9c2b5fbb4d5101d64873fe34c29a5c792b4ca3b4b0e6f9270241dfa0daababd88ed90c2a2975200d47aeae3b718fe95fe937c7ae0cc61715a4b44f7e2da14acc0c3c2d148e1408f688ccaa391e4e0bcbfc82a69200be402e05fbff4f5d97e2b322de46c21c4a707e486060f13a2f3b3032a3f5cac739ce15a50f1633b7280604d77d9944453c11a7ca37bb4266b79ba8384cc62a080f3c4492e2dd7bc54f9501208f4e71aca675fee26d69e38ff880efc61166b3f70e757c34e408107e9d86670098d815801be426fed0955d647dfb4f51137992a8f7d8c72475dda0a7604ba77b741c03a9c2e3b568cb4e49c67d91540b533efbe805bff33e253c1606281cc6838ff31f0505bdffdb70d10a459d3d942e3eaf7e7b2fc1f59f7b3bfd4f80f1036db2b08ad48c46dc57f4e7f9886696c58efea152e69dd685a3dd3d02c6d0f08bdcc2786cf37076140357256cce8060ad31a88f948b5e48fa22e7b61ed3062b998543efcc3464df54b2d573362b2182b8a586314e12aa2b28b58b6ea58c511f4600c37045d856dc5679a1582f77b81bb297615930d8ddefbe14e54dd549f8ee17656723e9f4b9e2ad118f38b92db5573715c37b8a4117ec1f9ff70946b07f52cfa7bec1170b9b88c4f4a716235c9d7f1a39fad6c502ee983c5f2af360a556355d4823f6c5f07564b5e168b85e99ad1ebbb123695626ddefbdb0de8a8275a4b634b5adcebf716a2d22e96cbd367eaba3197e6229e62334cae76e7f877bdcfb40b2299d8f2375f5984cbbe5afeaf04f5f3d4c9152e0d40d6c54e5923bc51a915b4efca16a5a7837ee7d6a621c97c9eebe52a8dc9d2a073f54d0bde83e70902e97a36dd7240ac133e903f9c83deb5631e59374831ddd16f07ddf5de83bafb0d4d1dafff906ef87d70e1aadb79f165ea0ac2c7a26df43fcddccc705afbb95234330ea6700993a2bbc3d7caa589f734fdfb6b0fd63272e8b1f24501e465d9688248e6e176dbf3e4dc68ad9653a22a00e86970f85e5afa59c8609bb5c4449ec609473564a98b55ea362abdf68447fee0baae9a5450783d4b8a9e8104897579d2a423ba3a186548147fb76e8c8a1e303e46af2c4880b2223112c86baa9dc62cec0ecc4a037db3de1d13ff3573eed0adef54e8b1d8f69ffc69f69375ccc8dc089a9d767e5f0e84f9df91d491563d2b49cb6a11004f18bdc4d21175b59b8410cc54f73d3dad0bd38b9ad80f58bfedbb602775dbab54ad9647f54166f1eda5c80159dcac8f66ec1d780e44673dcb82f0913809b1f75b97fbd03c69e66730c11dc907b33ad0e9316967f882488bf0e4677e52e06a131477587598fffae771be2102f2c6f295d5513c858377057da7392503f930a156fb271eb5ba7eee0b438231a86374d71564fa00b828682b64fd1cceb1a2e38541f81bb51593e8adb1fc919806510d3064725daca913c0b88311670b656354558d3cfab6a09b9215a56ae84db3810ba2ebccec4fbc00979770173b9270d77d425fd4aaf1ae508a060e69c19cf463d8c7063d67f0af26995c60a0afd8835e8a1100c13641a98f34b0cc9ba1de769bee00f63bf51a23b95d2c4c20684be677a2c7d4fa67383cc54ee0631b324dd5f30f85790d5775cb74a19bcf5cdf3743c49ceefe06280fc267227b3b4205b702c8e0f20d6820e28fa9edd04ffb27d3176f5bbd3bb362ea5b4dd392b4518acb73e890d7cb75fadfa5015d6e0b626d6c8e0a7f57bc032a0afd54f5d71e239c167d2b87cfbaf46a59f49a4ad547708c48dc02b91952f24fb291b01d352a770734a7cffcc9dc5fc21a54c21a1ac90564272b03775e309bd998b8815c381e667e1999465d2840b24a0ac0eb775ceee5ef9784a81894d9cbbb2f335377ef2437e0f6db465144cd62fc8fb5548cb4080344990f467739306571c478fbc5a535ca76cc6225abd7dc00049aacacc42ee7edb5badd6d5440e0915992341be0e887791a277691f269c0ecc6e5725a19c6b1e26873830e754087cc0ffeca8854ad25e34c30f3c58235c01ef47dc9b32b9dd7aa9dd25698a197652c0dcae52f15748c6dc110022e365d66a76bf35c87ab8fd0ba325f33dc93439948a78a1c43c4c2109429435712cd59d6ca590df8e38e4f9b09a8adfc22320979f304c957c08d742eed30f14b1fb906c78f07a424ef3268f884659e3718a19f7625064a5df3fdb4562bb215bc1cbdf7665134bdeb2eb7446ff748c36c273d67c96124ecf6372e284124dff4663205cf6fb65294652006c260d84ea19661625bb9196359238e22c84300880c53ff86c1fd79f4b1e9985f19a19c45a133e9230a7da67f4d3738247d25905b25888f8657eee9e3b413a6868d1cbba58442e06292a6f29cb59ad237da24fc2a2f03a5ec269e030b6a6d8ba83929910c7c65967d728b98b8016bfcc136adb85efc72d2fd212054a8542625ce56389fbf18933a1318ab82ff09e10b3b7b3d729854706f8c30153610d96474f6ad818d36a264e620df3cc0bbfefb26f2241ee48852d2e192d2ff6897a67372393fb8e26c17f195a346c733c2ddc7d6c9a532f40c95f5d6dd2aafb7915cfd5ef53a6918b83c982d14e2f0de026fa89c4bfe297ca5a0ad3d53fd0fc62d2fe866d436b5cf788cca6c94c952d80533dc1c64a5f8a14041c2dc3dfced74b94abcede8d6a6121746c85d76580424682181ded4b249e95475456249250e2eb46d687af42cf257b422a2f297f278d2a58b1e50f98b51621655fd2338f1e88b2e5735059759175e820cf4eda857107cd697dc6be06f3f6794fdc1d75fe3bd7d5cf480ea417cb0bf12d5a3a9a6aea2f049416e9cee720c9580d3de0ac62e66a3e430e773fc344b761f9af09d91e4075d459cea53eef8471e274b7e5b94b5f66f3024c19ee83ac0e49d92e222c5dd8e5e6bd7c049b6b34f5e794cf785e947df8583ef8f1c15062a65d0cf872f1b1b205f20d1b9d7965d15be3234695a3be3ed664325d33ad3fe07f7f273d66d2a3774e4cdaace15c22787de185756d1d21497b872ac15114a8e785f26a0cae6c6a49ab8fdc89652f8c67a0b699c84c98468f60ae4108dd5435b1530da1766f0f005e9d8343e6c7f7dbe63564b35cd319744e61b406f33dd930ee583dcf754a27edcb5109cddb5eac09d15c4efc4371587bf7fceb8aabef6b03e1666518cc7276fff890256627e278ce673d6884ae49783b51ce705b95fd8be99cefca192ba368c84c3e80201c3d2649b18160024e7bf205c79ba23ab7295710f3346bc44751f8c31b5d182d2d5c0347875dc8692c08e663a8b5dd33a5952143e765c65247b8e90c9ffeab504afc56482deb2d9218d86f191137760cb91bbc5a1d39819fddc9e7de89edc79ff09057ed5044852c74a89b081e9c71d06daa1ed3a40d137a01cae079ceb9f4662a3ba466573ef948d7e35383ce282aa3057a79ba1b0b8bd14ef48c09f7bcc6919e36bd0b0c9df64c1e6dab1b223791ad01b909f7c4e117da619a0c9c9dfce83a20452e3dba971927e481d1a289fbc13458d76171173dc55fd0c443210777910366d291204d576fcb7240f5d6d430c92de2c133a9180ca47d9b8f68e0fd6ac15a8932c2d3af4b3d8a68b31d921a2d89db5966cbeb8e0669a7b3e7c03a09836f34daf6ae49319f62d0f32f1266483ee5fa2410b221fe17a36113ebc10f4b80bdcaa1321a40a6c7236ae65ce0dcf4183fb15a2b4b4c36c1efa90137e8526d8a38129f2d40e5c78899ffe187e4a036f60cd25d7aef0531f592fd4071547fb81f55631f11a0a8845378d4cd220356a931fc2704177b28c5d44019c4aa26d20302bfb1b496e048896c5f17d4169a2ef7361c4b2d44b53b1af841790e48a060afc08e281c5a62a6baca99ce1c93a607f930775c2f78e71d824bdd7ae42a966ce54a73bb59313f2b70780f35db66f774d8ce3e8d5925d95e6bfae4ea5133c04227bfc2aa87516c3e67cf566e9fb1dd635007b564b35eb26eb8d2f47607ffd4eaa76a94c8a165c887d2fbc704701270503da7dc55c467c885cc886338493f76deb1563ebe25e01425ff71ec8509b1ebe3bea94fd365f53e97a4e7a510c0224f5b78576226d9674796db71f22cd8e51a05355d44f4a44bc1236ceb7768a8694cf19389b6fdfbc1e43c2f1c502fcdfae865aedb54efc35733ad84f3fec98a8fb6c0d3819ce554f50f9d9a5596b279e0d96a05aba039397b6f125747f47182e711f2a758184dcb3ab1d26c65bddba56bc7e592f4744b539c915d70d5d234c5265180d6ae23953db18512887184263f1b0d6b110e67ed7a4f12158a5c4f554e0c66529d701997f690036c1decfa1b2c0014929c8bd64281e6e9f9ece2502f36108e14aa280145be1a3f7ef934f9f7c7a00959a126dfbfe2ae4688e5812936b7628a67c59e0d0a77a85095984898465e4c777ff3d21bd1be0df0b3acc6769b3066693a592aae269e88df6e98eef58425b834bc757d37c11b2c6cebed61210108eb55c18fadb45004ad4ec2f824f5e8dea60c78b92552e7155011e35e49ef0d8609e1c67735d6dc76672c181852386d7beab037bba997efc84617d8feda42c1163e4bd76c776f341154d1c3406bac00d6139f0e6185399ad91b131bb933a2c08cc5a5b39855c8ad7df2054c0f53d8bb28857f7616f9226ba5c6fcc53576e62a2fcb8412ba22f9ae3f78631fb3623230a20f85a7dddace74febb0db8b790b5a5351f37148939e8c5516301cfff38c1bd4b1bc3ecec6d062a9fdafe483d5566f2a90032242be9ddef9ed36f6ea19551e38c6fb0e97339f1c52e2955be59fefa07cf9cd0fdb0e59ea1c536c2398cc09a6b76a9033c9e156cb964ed1e0eb39d6d7ac7967f6b5495deaf12347743d68c4fac03df5f2750718e482f6c3b41e3f555263ae532ca4a48439a65e05f7abca189d4a1062c31c0bc95c75addb1cfc980970258f3babdd674e5e9f6517c44214c119452c493276f85bb9dac0ca987a8b350fd49f935a16b46b3c1ab0b8ab6f8cf01c5237d539c81ff9159abee9f7e7fed3e1db20582526af10067814790f0a683ff7f577166b1e1d17aae5d94fb6f1ad18292e50a73bd6ec6cdfdd9e8fa112fe4a39fceeb9c5166b4ad55aca76c7bd19cc1718dcdf1545d9a68bebe4630372dd1d77d582d00b5cb7dace599bb411aa6aa850ae885bfd0ab28006d95b44985a45bb323a9e00f884ef7a6c024053f9acaa1b9489a7d8a623dd4645dda6560a76216ea3b6da62418dfda381c9eecf5d41d6eb61c178534e452b3e399', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x21c41ef5d0c5bff9b62729e6d8bfc958', '\x661da34ff0594592b13308d3c37504471c14c733844cabd1f43f2f5740f3e84f', '\x6384bd1abbfeb7d26185f10156094cd7', 3, '\x9fb0cc85e8a68fa1380cc14f02fd6480152a33eaf68e72c9d2e2e1e8466d833fd0892d752fd55f3fac5c38e45c7a4e44a7706873867d46b09bf6b637fff57786cf90348d44686a6a67afe2766247850d7f028957cbc4f39e591c6c2cee6c558c229a0f17144bb62b34b50b57d865bbd23d7a52839c18f0448eb21d8fb7a4f370afb1790de313272d3d3cf7f63648568543a44b15f80fd6051de09cfd383acab93344a8b096c8fc824678173c980cab9b1175658f7b9f8e71573da5f0a166325605efb5be2abdffefab1c42a8a459ba070e7a9c9a54ca2e090878bc0c674420c96eda410868d4bbc4d0f3616f326f0bac74335c9decb65b5b5dd735b189122f8671e0fd08080f6f09a3f12056e6010ee76df85935d2ce860d08728b98f0e21c1f89a12e2d3a90ec56fb67aa10e1d5451403c4d27868e5d7583b4f23fefde6a997963e2d1b1033fe4b34a96c039543d7de6f0f1ac684df25a9e7f9702a8f30534edd2b1e7351073059825e033f1630e3d61fe0c0f240a34a05859e254a10e50e906c2f66598176916466d2c9c3e36f2384276ef5623b23d718ad94c6ddc02361dfc6a84593e98b29b815edcf41add9ad97eba3785680b61321c279aa1e8c8c50d6efbd19045b888299769532a2b92cb83645b32ef65f4eec52ecb153c77bad9af9e625f0d574dd6589b05c49c8b8046784c8a97d980c541827a4bd148aa40baade3d090ad92168b3b7245257b80c270e54736ac16dc43dbc7cc690ec5b781c9f07bedf53f455fd514e5024d6959def160a123275599d5d191b32c450fa753f1b2210c85e52d2d8baeb92ea9b026bc70c6bc30921f4a477622c1bd1857fba1e5d6a30fcb7a5c117ec4cf5e46fe4a692fa0e5205c5414d9d0b669e4c17f6ea59f77a4a9f6116f5a288de682e6c94bdc304091b5e9d2125da46760234abeb9db98a29a0cf2c2339cb64f9d47ea466b79002956de6956a6f13982895cdcc644633d15bd7d2f2872e1d0461e1909144fa89e4b87e26993c588384720f36fd07daabd3c4c4c9a36c7dc4aaf09533b22b32a3875207cc4e1ea7bf064ca170c6bef3b43af7c6e3266a8496c8965bdfa7a400dbc7ea399c833233c65f02c71a54b9f2b51e558919d1279df22a2b2aaeeea6e3e9d78d239ad19a212a0ef4eda24a5a8395c745487319a942e157bec9cc01fb8e520acef51e80b261402ff23a538c8b9b0860d1bd376a44203722cf4fdca054fd5aa5ee2a46a0c74d691d5e8ce8d3e110505ef4ede643801cbcefc5ac8b137dbbc9c99ce82f58d832c36196d55c33d42bb3e9ca09b6d023e67a05f72ed4c4452cc1a367acbdcd316062d60e1db5a89efd8f6086fa4740a8a4f99b4b3c557ffc62100a11ea67a948d53fd804760ac4a72d9b99c322dfa54eea6404b17c018773f6b63f8f6d6e1024c4f6f57335d5df51f80894ceccf3611af42b3f2c52e7739118054534f62bd6d8ca847fdc927c3b755e658ae8101e45147c5743654aa70e8fe68ec019ad84f04d0bba217305b6015fe7be1730c7ca51acc9688e882436af213fb53fdf525dba69560af6495fd0ff121640ba5f73e7960e0b959320ff36a007db3533adf3864ea9f69f324b8cbb61ef9556e6461cf8016aea0eb7e73100be89c5597afe3b48acdd159d996a17bcf3b1110993e9f36d2c907e1199d2bc68a6d9aff221ac8c635788e880d636531b6c462503e5f4e0603995c0b812c324ca1723023d2df6e4a366587380e58f294e4e4350b2999a42e5eb1e3477bf97e003ae4f0bfabd62cb55ed0822ad201aa6078bccd789aa68c5e104d2b2091db35f406b9a8f23fdba4072fddefc7db674c08c00aaffa33dd8d3e5e7f780caaa5b5132e89032efb02dad16335087fb1709580b329a2180726edf423d923824fbde770ee5d4a0257ab62e6d57e7bf3e2e35563fd53ed5987c883e16e622bd6e875f80e65d47e515af6208fef0a007cee49d514936e8254c70f64104a7abe3c29504863fad5e87e05d5b7bbf854cd37dd868b59c0e2be1fbb0bec68810ab3ac0572cc0bc573dcad07cc62792b455f985a74aaaeab52d75b975bcf3d02a3f029b090389aacdfab6d1e29807ea80d18721246e18ef7c61614e42bdde31c255a5ef5b3c4306cfe1e05ced5e5cddb5d5da00041388a265fbf6ceffd23c226160a80aef0e40e3a4286c6918d52eca0478c8822ac1b2c6ae268c83950500a482f1320f21f6b331145fc359552ea0b186a63ac87f7a3b36392304605834e3a460c98dc25e721fab7565daf50b0f1c54fb9cc3014983804510b2afb29f7a72d9fcb60922a51244c8f39affd0a6e54db7875ee5af08658ef46747a13a2441380eb9f07ea26436bdd95860fb18f6c6ae3a3c61ef7b7ab6c6026a6ff0fbf936e9e3ddddf33b0c30497c3b972a6deb468a17675e2ced5c39c0c57dd3fac797927ae476db126e0a2423548ca3e7563faca79347ed4ee5c28671a44eb7208686231be454b36a508cf497b565f1e5a2192b9cb3c57b8f1b934b66d9e5e8c92e89c0d775306f7837bbe46c321fe249fc63f9fb82cf15b5ec00c1130ff7621fc9cf516c155f4964020a11b7f6cf1c68437afcaa69fe36a3694fe0d3b84e2bbf1c6ecaf58fd22592d5506776c859db2daa8f9f6ee0458cd0c3a9b63e7b92e7d98f3ad64866837fb928754efd2515fc32ae4af0a44c6f72ee40ba19fea1ab8c57608c99c6691597d15eb93aec430ec1f68e6a335cbda8cd11611c9e49eb7bd5158642250e99f1f452404cb71aacea175a6e91594cb26d6f802851c5c86e7423046c5473757e0e07a041a7ffc4f7a1102a3261a50b7df44ba13493b74c0574130d7064f260adb562bb357d1084089b14328f1c94bc1f12cd20aa7c5553dd9191a2d702ec033c7e924cc7ea5d1d4cefeca4ad690c87df86d5c7dc04aeb621cd02c61cc34c32b1a6d5ab39eda7165052ca7ddac4f6269052b47e67940e31f2e8436f148f11e0fd3ca41b4c259ddfaa11227dade9d1b014a696f079428fe55c529ab8dd6120ae0b1e275b1cd6d02f70bcec221c7a9be6d7adb12e2d7ab493cd270dcc6b70714d4d4863fb5619464a9181b4466d0252299e289a0df6976cb471ef09859b6c7d909088640746a34b247ada6a9ccf66b6c3e419a95daa5463fd9467347f9561a217b01c16451698d0f7a816828e85c65d944f42eac0bfac48de2bd58f47c971a2d56c78885fd5da960ba0417111c3ea6dc0aaeabeec2cf79fadaee8b9ad09b0d3144c20037b3adcec811110be6339d5489feada965e7faa650a3c3ba38aa77065fbf59de5f7866cb89e9feb0dc1dba065f6a478d10b0a9c069a2b82f837bcc2cd8fcc688f717f9c38560d0abdf5c62a5df1d443fabe58ad7324d31b404dd624dedea7b4310ddd110d8d3d46ff261ab216f86b6a180d3a7d9c2fc66deb01eb1c3d9344cc0e83de15fca607d24f0e855191c5c158c8276fc3ef420a4c336aaac71de74937f4b158d9d1e818982d2ece0c02b894da583ea13e1f8ab7adebbeeef7cc47c72cfe24e3bc2ee11be6236d479191214b13797140d29bf7e2bcdddb1c389054de0c85c1798eb239fd7f5afac20122371964fc0d060f85fb09232d2287581b3663a6e47ce4a848d9f3d25bf80bff35893d418042ec12bc37e410d7035f6a992298edb94bfe31876ac1f6c00b7ea848849545c32083acf0affb3685a94ae1d9907e7b6eef13f4f1fb2bd8ce39d3dd27c233e7fb0561e66ba6782204debd29072f74b28b23540c10f20937f5cfb7df7eb0c355a4731b7f5acafda3deace00aa15b85f6286f42972963dedac66590a03c9d5c3ecff2820e22d07305e4982df3f3ecd73a48e60f2e084786cbb47bd91805ed0bd427be4723660895eb7c14a4f5c2d260419ae7c73b2e731b63c96530db187a3b296df08ac789addc7d7d550d49c685e52c0fa82d4cd922b9ea4dc44e62c93be14be48739259c7380c6efe5f6df6b062ac2d1cc31014492b9096c00b02b4c8e792d244c0eaddfd8e68ff2f5c9dc2d10e18dc71dcd0300240a0ab3429fcc44e65693dd41348101dc74849e91ab6b729db4a79ec145572d38f9fabdea89207c369f285112563fa9a8961ae231cebd40fc007eed46da2feab303d72fb200d84ea88ce55750a8343dc429b1a929323a8d91c9206ba888008f04aec99c93e587f797401af4e0d02c8f02147cf4580d6f2d27b3fe8dfe2b5485b2cf827e98ab736f307c56143cf2b98de412a30db36ba51caa434ff5274fe8914150a16d745bfcf728a4eb489dc4cda8a8870ea03a080ede064cff773b1ee8bb3b34eb46cd5168f0ada18536e9d3ba7568ce5a88f41092c6bb649cc804759006113af7eac63c83d0eb55e3953488a211d8ba8ab3bc684d20f1dbed3ce68ec9a6893e56de7818f2b23cb1b9a9c096b15e964a691594ee421185de989e73abca472a36bb4da030abd53fd80c87c1db64201712a428a29ec5ea21f60b439a6ae3a5a02ab12587774cbd76b329d213d0500eba4dcce71da1e2e5fd104a8851e6871eeecc4d713f0a3491b5de037081f9402b5a8f29f179653b5205994da18a61fb654fd175348bd4ff60896893ee813559079465bc669c752ed865d5cffd929759d9fcb1d8e4592c7974e2838b91b285aec998bb344d18d537b62da5df2241bb9808a0476f954549a5f53fc24805d62a300c405f7397ab5555fef75c4e47fda73d61ff970c8d22cb090db6ffeb696c2afc5ad3f1f8f4221eba2f021ea9ca1d3ef9368782e8aef2dd02adc1cf51eef33631f50bebb6f754a277adf7a4cfb4c15bfa17e55fd12dedfe97a27347c325f8bde3d4273de67f4e51f62f6a042d97af6e376f0b71b962cd4df1cebf522fe07e5bc71cf0a494128b2d04fa74333e64f951a4b5c1535854256437aa6b81d789287a96e0c95322d3bc579a40b4672f37cdc23837d567da54459fc56fe47f9a332c1aa30c8600d746224f7e6c7ece106212d5e3d9cca197001fbc77f1429c53fca1521d94a6f91c48d65736e52952f42981e8da4bfbeacab1f716f851c32043fba9d77b4f4ecfabcd307c162beb889efd3936056ef520c5e19259d3ede00987134d05ee4e428757e4a8f1b698b7c002b9223fec6a4646ffeb9214f574b9a54a8005464860c64b306d51bf6d0f3cb3d26e0ef818e921fd98e0387eead221553a275c2b2260ece1f7cf61e248ed8267933bcff287b3d5a9810daa2bb4cc21959ad16aeb333f7a2b8dc0b79027a22f0a15099107806048ebb841ad7eb6daa406c9d382c5d1f204c042b73c8d17ecccd17d4bdd74f66e20cddeec02820465571558b90b4e03cb9bb2d146ce852a76a3c9b407f96008cc72fec52e4c36fcf85ac598804dcf3c6a7c46151be99a2b52cb99d2800b60a69c47163cdfef7d6c489323d72a7b5dd0da5b3eb6ce2f03de1c5cf29571dbac5bab93b6d0eda2d83ac5ca538eeb60c9bd12a97ee9ed65a3de7d010d8caa938c33ef99c5bf519081d3bbb2394bf7192f3630bb806784aa495ceeab4cd78b40e0dc55ec791146715306f0d6ddceb08606a31d6685e36ddbbcee6ede827383b16e954ed8cbf428cf372dd99253e584d53645ca700ffd4b86e9cf93426d4731cab8dabdf5300a475178e93f62a0cd55442b086a9a9fc751e68695c91b8c283b506af8c2f15a1903c0b5f81ccb682d72e0128c02942c985f73a7dc5e003b572a579b60b82fbc8e43185c4806dfe8e3f73f2fd577a0182dc275f3222c3129013af32dada57d1780e24b2c19ce77a149afcce20e81fbc5db2fab609d66ebdcfb58a8ff014f06658c9bcba1b65c', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x21c41ef5d0c5bff9b62729e6d8bfc958', '\x661da34ff0594592b13308d3c37504471c14c733844cabd1f43f2f5740f3e84f', '\x6af1dc1f185a6d7f0dffd7ca4d1fb193', 4, '\xa05ca1f4d76a5992f1ca9b58520da7c2629f16e1d623716eee14d62cb5464115c8ff9cda63c18c69fba2e8eb910fd01d8fc248da472d4379f333827031058953c11115eacc3f7fb9b0500a16b983d9800d5475799101b54d4c9f60ff2d7ff4c33e029cd7013d6baf62069e981fed2cd0b02988c582eaab422660df28548f9edf04030eb4f90aa4cb94da972444923ca32d2b2992406636355989c814ddd62953df07c4102f4db39a1e28c9472654eaaecf72372654189be1330b3c62974b656026a4314d71b740dcadbcb6c540996e4c0bf66f6e01d2b2a9792176790fc08ac07f13f0a7cab5ad28d9bc01312207715337af9543c9f8f2fb9abe98e9f4963e84d024090da33f971fca2bd9bce804a951744a313dd7f8cf559704cdd61b485cdd44a2dbcbd11342f1b3c40d922be67e74ed6124500a9754b50ef1669829e79acb21e8f440d17cbef5af6185d3795cd3b6fbc0f2a1217e92664304be66f15a2086fe0711e455f4ca620f11f2b2c6b387bafcb675c88449e2376d12b44199dbe43c397b51052e286564ddbdb787067de283c729624df73e0959fafa1de13cc0b5a9cf602e27732d651b4a6d76b0b90775e5e1975cd10e1297ad5fca01d4b63192eeb653c584bd1a3157d10607574bf16f42a93e2039c0cefd8306fd4de969ea883933ecd92ac287774228cd618332c5e6af1ff17fda02babe4234129930115be35f3ef27e144eb663c3fb9297743c34c7c3bb755ebf25b73be18a6e000bed05dbaf083c8274d228fd30ea1de4be1fd56a73296966bb11d2f205a1f4a9c1e747644bb11d3f875d017b0bf097622e22219e4bec84e7838c6f7d096ac2587e8a081336524f6a2a4930a97994bd62cefc2dbccd6e45de80b70a1c4cde50a84be211d8f7f9ffd613ef29905c87d0281d3b0da2fa126ff74385f677404f2236a331b08eef1ac1b1c8cca9d7efecfa64980dd6f6f0b9730d225b9e8554fdcc5f7c7c4b00798b9dfcce53aae05fed1acb1f545eded5ecf78955462ac7d84c63be9ce61299d659d425fe1f55ba08350927a0e55fe2e9c860700491878eae9859e084bac2967f9b6a29514fc98798a149b1b812bb9766874dec3c950cfab82c4bdb439671f59a1b3aff209b89a0cb91114b0b3275500bc94197518bf387a26b6daff68beb3624d7fe77bfcba8c32e7d6524adabc22825ffa5a5759f2a030ba483ddce0aef6e3de5947e4b8b408a4429b9d34b31a8fbf00700007eddecf28ae776a6531172ae37664cd8e2b01a8dba809f5259d38f7396d7da497a3218f89007811cdde4a803c11e496f86c4803b2e358a081b07c2ac0fb24e3fa192a4255048b8d25ebf79dd822450f4d3dd80b2fc5aa503d9e7e45f98d212c0a1fe9d567865168a209fd09318465e0e2813ab42ed828136aa075a5d4da982ab4a81f5194c02a295f75cbf5cf1e8c55fc48204a412218e441060c62f2855d88d0b77df46785fd15117dbe67dc15909dbaef74a144ea089b8b909485ce5791a392bd33b3125b386284c8fdc491059efa4d57e5ec3dc1287797123ec7b0088cd8bf719f8654c58657959ecad10121ad280cdae9cc2641260b70dfc83166aeebcb5c050dc595f7a091e3b4021c7b8ab599449be78022a607025ae576c6ca283366a1b98fd018a2ff098b02785d225190522894923ed9205968bcedbf41a61ab18a74a6bd05e9ecad204df21d4a7a85e2d7e6ef0c77ae9cbc7aec7b8f75e5896f6eff929ff4300aa59eb07b642a1ddd8ed2966a38803b3164e1b47fddacb462ca09fb42e7bc4690c4ded13f61aad6b1a67d746eb0931bd4bfa0ce048cee53d196f76e8f5851a216698cc37789e32ea9c429e8a19845a2dba6b49b47d04f87c2dac1d9b5dc1413e845f551f756933dadc949d7f9c4cd3dd978b2c7925160b72824432594d054e87a6abe9778ef340c04782571b48aab181bae38c9af131505d9516001d3cabec180c5d97a7a38084aa3ca40f574458ee82e374e637471f1b2ae3102b225e11083e46789e013f92dff1f2cd45287d2e664d8ba20d9379c78d830176c74090a9a421f8d937c263bfb6e45f48124dca5bfcd7485a2892e6000b00a849db6b2553faef6c0f095e5cce071da0d2e9bea6587f2399e71ee5f1ec10832f444c0f900efaf67b278c2bd79b209ad9edad42ed76817885706cc6b2384b5c913147e77ac806de8200a5481b25e71adbfec9b811865507be0a35d17c32357337620ec5b17d0a638e875b28596459eddf96784076218b3dd3c69ce89928de0e67010f06701b7d1463efc9dd10843e27624d0c6173d0f602ee680720ad3b15cee3b381ceb59c459996b0f1c6cca06436a0fb7cb4b291cbfecb658daeeab586059e5f01454befbed88b980d7a51bd8c7d6f8a83d50d44f193d46d98e8e955266231a9e8c4f54440bb6a223eb001c4b4e36526c949d10fe0f9af347d43a1d7d56ef2d567e158b2a3cbc78c1073278ee5e3ac46b270bf5057d44ff13ea6a3fae3dc03c43d9288901cb8e8d6f39fb4f56e71fa282dff5924a41cafae380048d9cf7d06d856de4836df5929744252a422d9444855b84008f945dc00160cfbf45517c89e53ddf6f424e349d63045964330a2f647221f22add4b51bf646bee7cd0e6b92c291a67211ea5a43350dca5a16b96a0cec211e8bac392470c11702cc5d4c094e6931d477a7e9aa3f893fe68ca9a49663bdf900351dc4b77d9d5c3007b1e374261bf360f36abe8688132721bf8d95f4764efa38ecdbde368b0bf1da7db863cdaf2e61c5ecd676d077ba3f2b6a6c7a5f9a7eb92b4fb869c51495591daad91a79fb5d50ffe0fbfd745bbdf9faf28b2e4509f5c8def9ff6f5ec9ff7f1536e45dd6feb65f4e330f04194f549b45756de69282bad7a0f8abeba09001189a6be6157b35587f060708749fb4c869f3cc6fa6b85c5e99b7f93ba9445ca9f16d43f6326714d456113f5f2ccac420a5156c46d5cc019a8f8105c4c8121fa160c9ce4b2b5148ceb02322379c1b8813cf4005fc6971fca64e0b86f81c74530fd328c3fd21efbaf27aeaaff38b597b59dbd4a0154ac99b5b8600749c7e15ce8bb91f6de55bae1410d5c68486e62d23a8d3c417815b7f6bd52edb4aee6c6fdd0bf0fb95030fcedf9910073c9ea9812d419ee9349e7f91b06e29b978a5f69f2f8f11567372b85bdd7924f5a1fbfe315653f7c365e958ce4e3081e3d271a1b0fc8534456512550f661dfa0da89437f3a289fdb623e073ad9dc6fc24b227f760dfed1df7e0e54ac3381ba8c8156413db435c97f7d3728e4ed8cc918088b080432c273cf660f73275314a4f993796cf8a0cbdd95bd467079ad5cfdfa6cfd24f8174eff61934b27e865d7e11524f4fb389344ad69de39656dcf974b2944d208fb4675b8b5821299009fcf50cb0ecab1c1598657c3bb436793b32f31cca7e399850d5e835910508d5de971444ad88ac9ed28bfcec29320c3cbcefe7e277beb92e2fb7a0163c2d6125c80f06b1257190eab01fb5462390aa12f1704bcf39ad6a6c24b21a09cc5fb766dd914c12a479f2d07f60d5b894eb72205e6932268e2c5be5426a212b02de6db1a229f20c7a5384422917e0bad50794df7f04958e08c192d02a584e6bd1b5716d27cd1ed6ada06bd6c78bc968e115dffa36019b44b2c26aa775bdea2fbcb0e5bb6a9bf8206b16dafa0284c949cf4be54722a057f1f2ee3419a0dc799583f7861026f828700da936503a4ecaaf82710a74dbebfca6fba37e27043592a115796acfbb1c0f07af23ad87d45c6d9a0c564926c10c35ba7b2a13e8373bafae1d46440663dd5787d9ffbcaa58d097ca980fc145f08061670a42577db4790653c34c56e8c6826afb5451dcef8f48c7a29e3328ccb6ca07306399baca292deac9c94ff84796a9d5b48a0c51b11340e75d31c22702f29cff91b6ae42829c16b62d15e3264fbaeaefb28b7daffe3c92994a125efb3e3a8c6073221cffe0915d37a451440e2f9ed7b38dd1c9e3a2cec571271893f9eb7d812829d1ac1c2eee7b487697269f3d26ce925c53a61346260e845b77582a9f5f57a63330cce596521cc07692c1c08e49e83b62328e60c4b5598f619e653d3d37002d4029c4f4160f6617cb83d684c77065cf8ba6db8af7ce93d627cb1263c48a79a866e5c57812f168cb18a848bfb376a778cfc4166c30112a964f54270fe72caec2cad12770e5123e691451744a7866e67ee52fb34eaa753fcba05c106f4e87a8dc57121ab054d40cca4f71d7a1975c40570310af036c0ca52df2e1fa9e958e0882c6054b8181b2cd007617d697871805905a14c7dccff050de2e52c15d7db83a3a9af1e822eeae9ee89f9d64378f199e099134f52a7510f9df37642f101d340001f45e11261128f9fe3e029756e65b9cc902e795d3daafad2aec18e29d1c6bec8970fd56d5ae6648b1d4acbb53df52caa2f34ab72f104b0803d2afdc89c9fd9d6aea0bda14b65c522117256fc1caa8b29de54fdb78dc0c7f5e95b5f42204532af8adc7780969387f7f50bfde7f17bed58a9ab51cbcd66a2202823636c946275e1b167520705c177af45608f54d755de31b08773a1ebfbfb70ea5a9b527a56e86cc1996c1f7e00cd59e074d497969a604de7c200bd89e34775f5c56fd1cb286def3ead778d7f1429cc002132635156a56f077b4c8a2a6477c754468a2647554fef2a4bd80d18f021f06a74163e06cd08d5bd4e6264c5c706e22a7d1e788d25fc05a5f5a5fe9c91145564b272ff8bae174caf762c80b36508445d2b524e8275f009d1f567a5284f90351e276d701ab27be9944d63ac5d7f1a23615a828e1c8a91b4d6e7ca98cc740a5cb6a355c8414e0ed40c447b86cd227cbffdcfc3b37267d81788c846d4dd6f49ab40cb6928715892fcb64d589d6ed7d868be3a2ff26b2b2c36b8dfbf9e1872d41f48595da88e880bf44f15e3ae662eb7975484927649e050443cb94c128de9b9de009b473c31df236cfa79f479fb32f9c7dc7b22476d413cc9668684114a84467bd545c2cab5f57e607e6b50c7a204832e01bba5e4483b033d9dbaa7a45ca705a1ebed6dffb5de51ca856a26fd8203d770b05fba9f2dff79cb24c079b16d03c047b247e7daa553457033ad123f5d7019035544f7c424c8cf2463c21905d4f4b0131dacded08dc62a568e29c4b276baa3442a243744de9ddf35fd3be4ad47c9d6b5fd906df1a01615f8f41319a77a32f9a518a8eca02e324e756c849a5375b0753dd165b9608c79b0e7fa8de62d692720d78a2b5c5cf0faf6e094a6069f1d512f44bcb2dc2f70e13b6d9cd324cbbb54da2c59be6096c9661fad8c188a4f401d36ecb17db15955a58f624fe602cc21c32daffcfd0b742e90b6ab5563f9c38b6823fa2bf9a76b2002eca22066943ef93446699fcdb66d904b408b12e814e7e3964cd4d4ee63065a9eed99360d5b75cd7aa5af81ca084c498203e5b65596166a6c770732debb1e16f332c2c1c333a88a5251c4b9e6b2678194b5792d642e04ebb3b33143ce501e20b522d0e8d180e9a5821c4479fcd698a6ac4c74ae58da193015a0615fcd0a255a3e6e7be3f61d50b4f30e2cfb355a6661d1c56a1ec01e164ac726b1100c7a544ad81e33f1adbc2f5bed35a6b94bfea6c330aa751b506b783396339411633eed736c6a9ba57af70ef1e6fbfa7e080633a3e044f083013723997fd94efa646649019db624bd94c03620ba99943f4b0cdff978832289b7a975f99edeed4e96981fb3d47a48ea3b33346116a7805a068e2b04645b229e7650c63800373a4ae1e17477b9b88', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x28b484d6fdba51dd26398adec158aa83', 8, '\x0f5267233304d32c25aefb2b1462b0cabf2ab96dd6dbcff863b2f62850b4af457116972dcbd2bf04f2630cfed0adda3460650939f5aadca326267bf851dce06e44d894cf94fd4e8911d7f2871d9bf747489a98ccd65f64b6b51ac3b105f29e1140d90888cf995fa05167ce4558455d0260a02eca4a4f15f88056b5b5b66d55f3c1148e3b7f8d08de2da93a16fc3b40e99c15445e1e3d62fe48ac2974723e8ee283aade6b9b09f19d2de443d932a1dce7df668ea94a02f5abfc8ac1fa777caf5ae9837a825e306565fdecc8a0e46eab44bb123b6ae1c237b2826a65099eb4f0a67e601e1a882ace4e086a9bf3d28f040b8588ebc0bad193423b996c587eb283d20bd3bc550aaa556b67d2c3c1374539830116a7781dfbf938229c9e0700bee7a9f4c0f897000cfca9f965f69d34ca8eb2a72a82b6ccc265f646e9f2ef6808c5fad26f0246f0e67a183767452ff0d243baa056dafab4bcd3d90fa85efcf2197fb5ec6d74884ae103155fa9b1d5b6fe1d8050732267827367bf90b65ae0c2a56b28dfe3eb27462f8551968afcb21aa7eca027a398e7f2e3a95036376b431905ca455e5bb159798878c6c4a4a831019e8f83bb622b01736e7e1c768df9e8706980d149fd8063f5e20974a370d404083e66f796710c8c888aaf18cfe287c5a596c3a98e5c5e44473d5caf92b9dba1b792c0b3bfdfab798c1144aeb2963c0c95408c2ab1d423503522bf8d37bedb8dbe2354798aa22a0ee2dda124245ce273776bb7f6d2ef1b925f86e8e3c209e2f1f36c2cda0466795ce1b116e9a21f3e6f7d4b66b25f74687036091f66f182136ecf5dba58befa5fe38fb459409f974ca249e7c6c3b46cb8dd242b58d6224dfb90863f13545f07ec79bdb98f547f4d360841b1b5f5df63e9bdc3ef41098b019aa00fe71bb45a1b444391b449142718165806c513d0bdce7eec88e4df62a85da8e0bde9046fe4e38e11629f31d278ee9feb699dee7dc8233e55d068c7b5fafbfbe8d050426bd86aae82599d0b8141a2ceaec38082a56293738b35ea6d32dbd40f0788dbcc7ffa06b7b9277ff1fbc5d5f31ea61012c187377ac45a362ed12537a49cb620365557556cabb80c70bf42b0ba74a3645972034facff522107fcb680864706f32573d43be9fa293f6d03d5e8ee044383328105ed6cb11b9a61932288ad2c4ae58c2d477cde91684b614d920a5cfc24057511aa47d3356560cf8efeefdeedbaaea9057e0b16509890856e1abe6131f6b28ef034b9a77db5731dcd54f21a1bcce5689714302c34de67ac484e583166141b2c5fb85b26e4a56ec9caca525de787f06985d51b968b174c6d10f12af0c2761da3878892ee57ec89d2ae9dd06d58ab5a3c54931bcbce28e9d4af2761c1ccaf57f1ff424325002ef27176976f4ae3c85ef0af80b28b7d509b93fbc23f7a4c55ffc409db60bc9b811a3908302e3abe10c7bff3', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x54e4883f0d9699e5db3327dd32c784eb', 9, '\x3062e3bc28dd6fd028b7b549478ca750408b411213615a990c8c4e0927f283a25ceb87e25792fbc9bb55e8ff68f3253178ad20f6189ff6cc57daba081391cb11e42c37e1dd2c43616bb7175c3e5b9cc1ae440cb3c9e4c9e3b774b0190cce0540581105c9f002ae9f18089b9afbd1efbd3aaf4ca9a8b5447366e019abfc8a6923d321db0efcdccddddfb12a843d32540ed3ee7e782ed586f5046d26557bf606625bbfb50c9d090bfc59891de6760fc5ba7e08a52700d71e05c2a20ef404084c5760121a65cd91ae84d7cf747e1caa72c4fd67d2e87363f9866be37ec64349cfcb94cfa8a7c548ba6cf0dd55ffd0a7480d790ed6620112ce249269d4e387efe6d9568c25afbbfab260a8079d191bf1edd3456dfe1ab4664c7def81723da3c6e9c080f74b5066b27754276eea7e1fbe69f856f6d83298563674c120b5b8305f05728d1d07e3ef76ff0f260f963cdf8a67bea78f361117a51d0efbcf1f2598caa64de004a1425511501b052febfcf3c5c6945a7f2541959c6eea077e7810f809b471110927bb652b17ffc43c424b9e0e59dd4ccd6363513847272a6a945bf2e0517c474add5a7e5549f97bc012485034e320606dc4c7ad6b49835d6bd5d9fd5628c70db6a84e2527b65ff5a3781a69c49dc3b0acc6e187d5664e5f36eced81efe60264702b7de1c8aa560dbc318304b0ccfbc49cf69b246050321f96f095348d76128d84bbe3c7f8a5afc27befdcfc3cf370', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x2b891d2d80ab8a47a4277edd82eca7e3', 10, '\xf8e71d8d30b0087d20533eee60cd523a1e0e0c3438a2c98eab811279fca0a2d203b9256da03d383fafee0b016a45d75503d130d3de09b0c90bc601d0d914feabf78f4be9201ed7822ae9cebd085581985c9ac92235ad575417abc3ebc18bbcc88e4234f2f6bc9f3285456a60e9eab8a6df5511788d56c49d3beaa5c0a254ff01329940722d03ca06274c768e4b50ab9fb1373c1ac2dcd11ba3922c20bc362cbca76b54a90833c140523548febf053f01a8248752877c4f72f7e552c07c415268b65c49fc4036b5b6896f2ff0fece568ed1971725e9fe23daef6541df5aab11605bad63fdeccddab1587661aba36f8d4d39f4006d0ce3f570dbe753c92afc368a0a9f09f609895276f585fe5021d227dd7e67b54d35d854d65d0bc599650f2351cb27ac08c9de684787644c511479a8902dd34b5f171f82eb6a68270bdb124607aa206c2bf115fda65c211f022948eed28017a18af46273cdff36743ad421b19973072a7c427cdf04e7338e2c3950fbf5b19e67017b7bdc31a15bdd46441b3a9753bd35801f83448acd682947577c40be1bebcfa7f4dc325701367bb1a8e83917ffbd62e211db8c8da032c201c2232117a8b5c8478620cc062067ad73211ccc4e8f874af868eaa2321cd7c2f97475b0d1ff0fa8c406c34ed22412e83d75d0d63f77db0e5cac2f6f6586278ce0bb77032853575a18c70113a31aba355a04375f17418b35e4bbe64a5928310073f6e42b5a0676aac491709a581092336f2f14f8be0afcd7c2dd0cbea76019760542f2b1316bf8c41a2f827c21e2857be221136792fca1e964313bbedaab80983a3cb5c7aacaf4bd5e2532ce1a1e9c0337356e673808e2505544d2560eca6da64b4a37a04468febec5ae3de7d62db78240960944c215783144289d0bdc5ecfe5645f11a307670cd8c6e8d4ddf9c4c6bbbe38f0072996004230d1fae0062a0b478748c19982e3ea9b2d4e411a1e3f8779bdb95f5c035e1d33b7d47367acd8d24d0d3edbb121be88efd04a6599a0029e9b20afb896656ad0df4c8df60323ce75a32810f6723dcf900d1caa42c08e0df120f4a9c3bc257a1685470ff6385fbcd77fa591bfe742df600b5cc403d3ae2497a247ae71e13a07c1118ec53dc3807420f62e199fa1973ac4c105b80ead68dd55916e5f3f02b114b55c938883e7b00aaf203d3a6053668c9f95f31e20162778b8fac725f00a2c815333c9230d8aaaec8912aed71a78786ee8f1f02737cb56c1fdd75bc4fb2668a7e39041169c8b5c315cf33e6cc5701374b00a6750eac6e7c2e79b72889e424266ff81d099846433ca30640ecb6fdcc431cec94190f3234a4361ca93439ad9fc45a7926ecf46bdd1d4b59528a863ec64de7da4ebd18db340af739b0d60992e16b9e7c3aee3cf0d396c530c20c448e840ff2201454d9bdce4fee6cb04d743678c896d95bde76ed2ee04e544448e747962', '2027-01-05');
INSERT INTO relay.box_item VALUES ('\x3297b5a342bf8e2f3b917a0041f694e9', '\x055914979a88aa31cf8885f913a30a24b4f71491e89b9924bd6b8f0303ea0687', '\x34cf751c8e682e98dd9f9c30d8d280a1', 11, '\x4fcb83f7ff045b4e78a1b9c26a3184804457d4f43968bc218771efbf2225e894f38d2d8e0818a5d28639dab02ce0ebd426fd12f749fa0b10fabe70d5eeaa2c2243b52e68d1a3b7552e0d633a5041d68a5bfaba750161d5b0611442e68a02e2abd5460a2fa33f3c85b61021dc6931f2c919c9b4f377e30218b0aa7fe347dd92f085a307d072fa1dc939b001c50f56e98502090f5fc824ebbfc096ea030938a3fab57c4e70daa049cb3e6d51457b8a791eb6dbe4102c4bc8c442553ca26fb97a8d13c97a7a9b0f0d4105c644f1cf4706ac58a57f29ca77e66bf61f14432852ad9431a1db4ad890387351e26ac3dde4735ac7efc4eaefd669ab9416b601b2d994738697080a674e11651833cd208484092b1c0e605e9cf8c48d7478449a4fa675b9bcf3349b480755f305acf2213154fe3d8c1a30e2ffe4ef0ff34ab3574caff5cdb67eb220a72a442818b149c40643bff457ac9fc7ae52ea6ee8873689a8a09265d692b14df5e62ea565c5fec3f2aaca66b21fc5c36c2a3937b7b56b253abb5cb9510013daa4a15cbc19521685055d9c95eec9e1e67c9b9836bf2f0fae3dfe77caf9e833142254949825356195c79368f5a870488c67f6a25dac3e55b8057bae698d3ed9a2b18cf4ad03633f855750292b392e351003dc11d265df9c85862083c252df739946a97f0ef59403f513767ca51f5e21f90fedb5db52f7b36dfcf0f315d9bab424da684c6d7a9368e4d18313bb', '2027-01-05');


--
-- Data for Name: chain; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.chain VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\xeeec1c6d64f4555c2a60b8080f5e4613', 2, '\x9b721075c61848c7e2a4ade95d01cdd6669ce908401565a52f37a73b79cbacaf', 1, '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO relay.chain VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1678bb1a55b3aa9ac12e3e9e4ab91cdc', 119, '\xbc8383f84ce9adb294c8a473aed7bc48b9fc168c049220b9ae01d8416632035e', 116, '\x0000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: checkpoint; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1928ea17739466c221f84a1b5575c612', '\xeeec1c6d64f4555c2a60b8080f5e4613', 5, 4545, '2027-01-05 15:11:33.140715+00');


--
-- Data for Name: checkpoint_part; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint_part VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1928ea17739466c221f84a1b5575c612', 0, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c410eeec1c6d64f4555c2a60b8080f5e4613c4101928ea17739466c221f84a1b5575c61200c4107d16e934fe584140cf179f7cfbee1697c4202bd44789cf876379bf7f3e9cd6d188c7481a4bcdc145d49a9d87e2f775dbdddbc488e7ef5a3d77e5b5b3cc00df80e446d7777a1a66308c10855afabab1a02167ac1c11fb4d3e66e330d4480f0b0d0824ba9825513fa6fcea42be29724ca82cf58b160df80cdaeccebae5f0de6d989f3a6129abdd0d8f7fee5f91074995f81fb3d7be18c8c8fe5be68d4fb9b7859039067b216cc16dc351e95af7a16ce2cd35ea0e5770b720d09b6138e2c440eb7aca8ae08eb1d66f5e15433295f9e701b2776cc74e613a17f7f08498fb33cbe71075a2166e7859a6b9820d0beff358f2436e59a3592e6717a06371e23fb40d');
INSERT INTO relay.checkpoint_part VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1928ea17739466c221f84a1b5575c612', 1, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c410eeec1c6d64f4555c2a60b8080f5e4613c4101928ea17739466c221f84a1b5575c61201c4107d16e934fe584140cf179f7cfbee1697c420cd0046102028a05a1a52ff237ac46b472275b4319b66cab69cf00779c51d0228c4684931bcf28d841dea19fb46cb01791beda897501045d77597e157281385dee1e8d4632dbda707f146932d343d7f6a1799e6c5b441bcc9c7d905e567a0f4aa6638cd7cc903014a86ead0d9b5d8a5acfa508993f28fe4d3b305e862959328375e20284a6c56bdb76f17c440bb96b731d9b769c65bdd3e9b19fa36f500ed276c522cdbada999aa8713449eb0aa807043fa0330bc1a7b5315d5f9e962fca627615ecb77515d86ecc779e07005');
INSERT INTO relay.checkpoint_part VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1928ea17739466c221f84a1b5575c612', 2, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c410eeec1c6d64f4555c2a60b8080f5e4613c4101928ea17739466c221f84a1b5575c61202c4107d16e934fe584140cf179f7cfbee1697c420ddccc789e95d132f0f13ce3d9f89a75f69aafc37de94895a8bdfb0fd65f77aefc50d10c611a2cd4c217d6ab4c1839421e014ed7f22738908c9227503f292b1ade98d3cf375484c32815022ff8db66b7e0e28d15fba1132cb0b8104766ea7b22dc48e64c3bc214008feddfa14aa1fe8c7b16309346fd75f81d193958e72bb10c185d34dd51e3f5c646f6ac7f469df5f32c621674dd872ac9995bdc9dd8f953398ecd74aa1805e7630259565e96db55e14438280e7158e1aa05ef5a0b9263f8251e91cc4362b9a047bc7da6d1f50f9cc59b4fec35bb875848156b924ef32b1d0dec48e6fa412d0f146e2ab6447a2bceaed7d8289d5081440617d5f51f2d5b9de713b23b660039005822364adb69ba8041dff50f02b30faeee0db13164c01c555bc844185d921b76e817324d2f0339572afbe1b482c1f1ec85b3077f2eaa0f88d3234884afc5f5d15a1eaa8ceaefd841cfed7fccf82b6d2e02d7eda2d17a77d39e6228e5b3a46218fa767880d1d56e3ee2f8bd9b67d767679cd9833a5d251fbdcc160ef58c35e9b0b7f4dda98c8b09ee5a769bea056c23287d2af918b97328f7d3ccec701f4ae7bdf886b0d00d8fc96f84bcf6aa7752206cbcf375d30d1d590180e4547c2483d9c71a0a6c4bd36347be5bf511718f310f961ea629538e7daa8770687b2f32f1497306f523207bee134c1fb5fe1d6090c0a96113669fa67986838e1b01e68021050723fc999b5a61597106631e4528671da1cfc4612298f380b3ba42522fd4962d110d932427e95dc44e34abe56e32ac176dd8457e47e86132b2b84461d255d8156f368d042cf4728c736f875228e12c389049c7c85389ab56203adfbf76ccd014c6140d461d9d730cb88dc5e81c2b089da94ba3c44c35f4df235cdd58b338d0129723ea94d1e9a48854bd842472681316642b086089444ad517d853033a55891f3cb8a971f807cfc740cf896568e252453629cf0424ff104dabbf14140de2b10b290e7e0df495f23b0eec898b5d0c3f5b39f9d14d8fc3620a41c6d404b41f999635740b5eae7c8dc96d51f1f56413ed20a3d0d496f2309431e9de3294fe748ffd62aab61d20ee93746bcece35f1b6f1938c53b3e7b12f7d4308c5b8e2126ca406ee96177f7bd692150bcac49ba25469bf528cfbc1e8cbb36341b3e930fe77b842d1ac2173fbe55db85b7b50c127ff88fb0cd3f1808bdc5618fbcf730aa03c6b39a117615b0535efb990042c2a4fbfdac62c62ec2e89dc81e6c23e28b0fc6f32cc05cd848d77f18f1142ed43d10fc4a503fd6f93832fea776715ffd287dfe11f8640f5cce709808c67252afaa0ae7923d7b56808db2c132f0d0759104ea8eff658390c5e0a44577347ff7e5478cce5dbf5834398f139c06e867562cd8ff37642aecc717bc2fa6817b90640f22665ac09b7d50ababdc5c0a89a72605d07b8e549cad53de2b9b6fccf2cca2ba084763de7bb3cd7197368f73642e9191498a58e58b27352f330689a4d14bcc07809f6a717992415e028da6e3b062faaea5ac4ae4c6ce9ab837a628d0b702312fe70e3807e445d21adbbd47489858953bdd75a34ceacf7cd2407d2f39f0f4ce46e7c1453b3f4b6d4f05ef2a9fadbb7f3f1cd60d6ce886e743c02d1e3a526080e0a50640c0ccf547a1eddbfe1fab4949822f7a019dcb35febff2f0898c287209efe2b5958ac3bc4399acafeb7822e6b3e3c9a9e291abe6ccaac0e5cefac186d8eaebb6558b67400e60290417faae60095d71cda00b6b63205a3cbfb044340d102307980b88df7056b35f5eb578b6bd0a60301ee7d0680e6ddd2c7a02b9a45bec96eeee719fd594500d54bf572f4b35c72020910c3b4084583c1f638c3275f02d6b400283913d82bfe3d0407a659a86884fe8215fb9a7b0c239a96d032b90b2621803777e42218975c12f817578637ce5e942de23e8130294794ca194d9159ef2a8e8071aa2adf2366f5c02563c159c93a534ca6bc19cd5bdf9576c74232feecec41c42bd93520aad4d308be0a83344bec782ef0ba9ad9c1f33be9ef37697333c7e079e97461af25c4bdc8020faffd21196f7bd3c6dc38ae5bc416b6a05590480bac5913b4e3a0d819d7f82a67300c1b35cf4738488ca2c77f265207941ee5bbc175c9860ce71769ce77b4a527811bab0e5583fba6b94f6453453c3fd7a6653a80496023507f51e06f848a86c1dd6faf813c9c284e32b56d08e83c36f593ed2be95cbf39a93dc284a6e2c737ff4fe0194680b2c0d793778d78ca734e011572e1c630938fa7a15608f356eb2e0238fc6eb8bac75f0bc5a9326cabe9ece94760f706c5633f8bb0f6224e776de382ea9c84af24548619bd3e65f35087375eb2e5139df26b3ddec639588b7cdf8044bd26d843f5eb56474f6ea34350dca9806aa5302f3d0659feeb9dcca866bd5f6e81fc3cf2cb2d9da53d7c4089ccfdf6ce0d2dbc7d99e6885f4a6d782c2d0420dddcfd7d1588b54014b28180b76d4d32fd7899be0cfc466bb44b65c9708ca20724920b8844e6365578b5bdca62f25107710f88a4355834bfb698f1c09ab1f01018ced61d84b2bfc24c6f74eccb81799b4d40b4d582ed29cd39898b5b10b7cc02a459d2406c9cd3041d2d7fdbff6f109e9bd489e1f117a3f176a5fde326d1a11ff496da26cb4df60d93713af15ee6ef36a8f439b7965c4d2fdb534ab720947b30b5248660a93e8e9e78f2a3eca79eecf1fb0ee196752032f47b8593156599572d798335c41d545bda687fb0e34cf5a88be53eda129ffeced75c820896244e75a02f03768950559c5e54311cc2962a478747d5e2972c437431440a5bee0e87e24e23a6a239786c4887487a491d618aa59e3a513904eb537379c313cb1bc432f05058414434cdcb25c82155a88e03d564ba17fd1daa8f0541e6c644c29568f580b1485353f83ea8b24bea45b39e08db82ef1c66ac356ee46d9bad013dafebd86324bdf3548f03b8bfd3c4ba96e75c4604785812eb4cbf13dfe79f317ff798ea34750bdce2aec0ece1a70db46827983fd7e34a4a98a5a94b46bf00e3401deeccf7b9674ec6ea402cc6aa3bce5288b3713eb20c8b5ddeaa8e3be353092a93d803899f1c874dec65c1600fff2bb7fd77d6197af8d83ce4899eb50c3504feca87303f4519f17df60dc059fe4e3fd42dcd051e79e4b695f473117b9c933b7c33bb14f23b2871d9ad7816fe804fcfaa5d8547f7a3af30ee9da084d2f710ca54c4b5424f4f6d89f31d6bf3302f40281b59b20115dfe3881f5976954645251437925e99ac3b53c600290e6f7e6e30fc0a98d2b595bfc6504b4aebe570f0bded364f857c899024bcb270fc2e5ade6a52762f524c9c9dbf40f69c78fe240930b7b510c8593c11f7f45ad0c7010060f6b9de4ec1730dd2569b6f7cad258d8de3d8bcf7b510583ca2998ca42989bd5396dd3441e5c6d3dcf3b31d2781e4584b0cb54406d4a6a7cc4e29629591789782aba1fdd37837cfcd9af6238209f99df4f5899483e1fbd77e3f19918f8cb3298331817b47944e5ea12a5494989d2581c702bd3d8858c159e9ddd1cc946ca59e32b529d4643e93133209bfe0e3f7f949468ece14edf713382abad1e35f54052d0e69923fd0cbe33bd67dae92723add596db440bd1b45501ce3a126bc2dd8274e88a35749ea2b1f8de0f59b205d3714f2b013220fd7828d992b49d5b59b314e2530340f1dfe98e58612c7e6b08934f8a441f57c7dc1fdd2c6cd222a9228acecf0eca6fa4d126bcf115f48be0f7cfb871f67002a4f6e1730cbe1696d3c0fc5346451cecc376c4ff89bfa2b6bde466ac83df0c114e71ecb4a334984e2593e2e193e256f748843a21677804f9ff3cf3ada44e994cfd4764816479cd070b9d6aed7ea25ef7414cdea23a2100e7ae7fd03ecbef876852e10cba60d3c913de0911e77d7f21260ec41717eb25b0631591ea59c8aa506fa0fc626d09e371b6b10ae2c6936b28e390ac00a730adf8fb113e2635f98f890ae805348fb9f9a8ebea9f414eb49d0d4af686f583e5afc9132978d901e187ab3e3766890c41d1e227a6bdd02fddc5ba99fae0d16faf4a2ee787281185d4b248d5fd359f12159403cd922dfe763759e0e4056afc54a505e5a078822e9dd98b7e9734f1c13776c2fde5128ec719ba8605223d397424b48b8fa21d70f89bce5b1bf394ced46d3cd13f50cd0dcf5cc72a9b3ef3b123ef35289e0fd603bcef459d2138bd1effd91b79c30e0fc2d9f5c0cdffa265c8d3b7eb31691d6f296e2f3f680e100146aa3c84d69c6a9bb4df1b91e98ae1b3646413676175a629d039f795dd45c5b4c29ba5bc606e6e73f14386b2e01768a1478dd623e25ace54e39ae0a748d89bdd75b12cb659ccdd6c2ff1b01f426536beb64cf432f2969a439d5a402dc9259138b89187664f525136df16cfb75e15a226611b1eb2d0eb0f8c9d684c6c9ac2ecde9d4b784b71d8ff54cf483a1c67cf64f186ebf00deb232c7cd0e55e61d8d3f63412520a27dec2f6942b1933e8d33858a540d09a458713a7c0be4bbd6944254bd94a9461f237b41243d67037f4cbc5b7cf24757650b1f819d21c40814d94f4ac5f64cff0d7127fc4728d1ec720be538666b1d17912d531e6b7287c81b5f0b9c63aec895b9fc8cb6bfacbcfced40220e8451de8bd7be336f694ab4559dcc90fd569c7062b52d488d1610ae7c27c0ac0e3ad53a4f3ddafbef8988199338b53bf65013dfcb3bca2c2b9b7c77405e8dd9297e9febb5d0ccd189c33df8c944aae55c4409f9a0912d1a371d2794da9164017fcded23a2b28d847bb84ecdf314086f9cf7eb026a9838e777776def7ad8a4669a39ed18c10d071bfd2d64495d2a2f85e680b');
INSERT INTO relay.checkpoint_part VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1928ea17739466c221f84a1b5575c612', 3, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c410eeec1c6d64f4555c2a60b8080f5e4613c4101928ea17739466c221f84a1b5575c61203c4107d16e934fe584140cf179f7cfbee1697c420c9c8ac69c54f90390d87fbef7e36d36e96b03691e276642dcdc28b478b4180c2c4346a161593fb2faf00d01eca407c46df27d9faa8508976262cfef72e742318a6aec676b26f2a85aed67bf7ab91aad3c1684312d275c440748647b7d97548d4ae79445f59c37ad54b942a70d90a4f97ffad4fe7d2b3731f8034210128eefad5c2647464ba030f8932ca76022aa15495d7b5a58eb1232903');
INSERT INTO relay.checkpoint_part VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1928ea17739466c221f84a1b5575c612', 4, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c410eeec1c6d64f4555c2a60b8080f5e4613c4101928ea17739466c221f84a1b5575c61204c4107d16e934fe584140cf179f7cfbee1697c4202410a05f1ae1dacf03373c72a32cc64e24dc16514f80582af67bf5bc9474d343c41752f12089f5bf51114e195baadfa8ae4a7660ec2229cd7fc440b13ba4b3b6b6a763a259ad189dba4d67258e4a9bc4310a4815c8801c389a46056fd2fd0f2285dfac1658ee57f6b944ab8f1201b7616746bc34ca2f625e14ac03');


--
-- Data for Name: confirmation; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.confirmation VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1678bb1a55b3aa9ac12e3e9e4ab91cdc', '\x9501c4203d077c18385f8b9f1b93b806219d311a7cc4386405106e20adef3c5fd0ae46c1c4107d16e934fe584140cf179f7cfbee1697c42065c94a9c357c222a014920a0e18575d2e95ff801a97412a4771ddc55331ef807c4bc7bfd1ad9ab38c85893c1894275b10a069c9ffb62b93fcb8fd4da50c08d27ea16d5550a466f3d73d244db22f76374029671b68c94195e8430657f271766947194da60a3fcdb869e90208b61dd5d195139d79e491b9807fb9440f75ba777eec59903b4a6ff631316475456f2e2261788b33f42131e4e089644ad47cc99ab9273d303bcdec4e9e1884018593ed67a81203c6fee0de50cc990d765763c554ffc3874666e61d787730b160cdec32d8db9a6fccbf077bdae62c7708e6ecf5061c3c9e24c758563c0964e4a8338154084848f7ba212f0a094f397320c68a516152fca4e4347a985b6ec7e0ee5198a378f70705d989a8ba96b03588de594ce0a');
INSERT INTO relay.confirmation VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\xeeec1c6d64f4555c2a60b8080f5e4613', '\x9501c420ad2718e87773633d69e6dee445d709b5a7be8f47e5d11b251d638a055eaeaaf6c4107d16e934fe584140cf179f7cfbee1697c420b50e0465a95f4d81f9cba38c11e8cb13e0e21e6f187767f08ab9c2a824faf620c4bcce21aa12fa43f4161ee7762d33f30385f15ad9628af597cdfcf0f41b4c8771b31c6080b29e027658b4578ff49ef2844d5de7c4a062e39457832320d94ebbca8865fb392476a7bfe795b2a4cf1b789701a6cb73828e1e49d8394dbbf5eea13d3199ee35e032155f78a008f2b806797532ddb507c6dac3552da18f0e4a2cb9a39a837e0d9ab678f01103937987019bd30604cc0d40abbbbdd74711f6f3898ae5090c5bc8d4819fe63a4c3a7ce08a76761f5f7473e1ef936e37101edc3e3980de8b5fad62c9f22f2ec686f940439c9c4396e80baa5843c65e12500e57e5230fb3be60f642202b1d18d86a8f44c236623ba9c7753dc4f5639e07db06bf00');


--
-- Data for Name: envelope; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.envelope VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1678bb1a55b3aa9ac12e3e9e4ab91cdc', 117, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c4101678bb1a55b3aa9ac12e3e9e4ab91cdc75c420cbf440331833f7e8b6006b6797fd1e52333c280fc3358b2d31401e6cbf81ecdec4107d16e934fe584140cf179f7cfbee1697c42091ce9283fac7f58b1df34136e1c89ae16c585172c2b2800a2f82ce5988659c65c501c0c118342fe8984c90014b8f081e4b1d5af8c6fd8c832307acacc4145580bb3e3495ad88e51a807b379b87a515a09e3e1878bc0cec948a2db5849ecd2bdf971f06b432c48c42f66b28968ce1ebcbfc5b0eb711a55c22b42018b8a4c0dca4f8c85396753d5e9469ff474c64938acd3cbcbb7ca90111314163dac4ee1b895d589e63e4aeb449821341cba3f0e65737b0828598bcb43bb944f3898a740d8ff75916dc4956f2d5785d1dccc7e9d923c3d9003375658cbbe020d1dd321825f6bfb86671c2a73f6f7f6fe99d8ce988d58454acba525cdd24c99e926b11f6194c7cb291b1d4bdd8cd12ec0d3e80b8f6eb023479a5a183e3fdfe2f98502cf5b0e59f2d25119b3b99a70654047f847d66b21d7e6a605dde11dc3e57b260c348127aa7699f2e76005dd136124914c417f38828d45f749ef016be0ff550d3d8af416234e7311772b558a693151e2968ad03249bc0eeba4926a9bf03dd5806e71dd1b66d5c2a72323da855606971ba5ed21bf12927b3b181c539b1bcec2a90b20c2368276cf5d8252a7dbfae6b2b9cd6d840f60458f92273557f5b391904d7b666f367761906702d4f5e7e6d9b5f7322180f2c1f86110662a350ceb2c820c2ec09caf859293161c4409667476fedfcec50c418a71c2a9e3e629f8b141c67525396cc599629a9ebc542f855a0b3ec09d38402ac242e8026ab379372bc15fbf85ab065545da32f8e5f0b');
INSERT INTO relay.envelope VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\xeeec1c6d64f4555c2a60b8080f5e4613', 2, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c410eeec1c6d64f4555c2a60b8080f5e461302c420946cfabdc2df797f25181cbbc8017fff5e518d414e39bde5233b2d5ce8987318c4107d16e934fe584140cf179f7cfbee1697c420f1fcfecebc78a25bad1df86494ce2a0662f469740faf58a01f61fe82428a046bc4e004e43ed86056c4dfe0fdfe77438622e339f5d9d42f1d5a95662adfb4d0167d76b6fa9e810c8b93e901807f05dd9569627c575acc54ae7a23aa13a2c6b3755ed3bb75d3d0135a258f0442a356ff42b589f39fb073cea3401e0edab5b385bedef335b32ab39594e31ee902b085336e59c3a72b5e82a9a8918c16dd5d55578dc84f8b6a67b6a08e934d33b294e931ab68c5fd4e8b4096f6c9a9bbd64ff8184ab8d726fb907b6dd331366ac1a3c046c327ff80484cc484b07dfd36280c80b9b0a1a065b69e8a4ef37b35fea9e0f31f5345a9456296c4a7192299c95fc1a3c4cfa950c44078ff630bc7fb49511cfdc67b3284a951420ca594e568c6719b15fb3ef4ce4c4e813aeb7b47f3c707b6f2eecf7cecb31804c357c2ba3b24d4e888c3aad0d4d603');
INSERT INTO relay.envelope VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1678bb1a55b3aa9ac12e3e9e4ab91cdc', 118, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c4101678bb1a55b3aa9ac12e3e9e4ab91cdc76c4206d1db2c3c5635abd5f9c298945438fb423d32af24152f764926bfd4e06305915c4107d16e934fe584140cf179f7cfbee1697c4208304da84a909980b7b6a1ec79edc1a8239ddd2b262934aca9e4c25c0b3602c74c4b08b7eb4b5d3d1cd43ed1741db81103f0921188d290eea19cd1f1be8d5a0f8a516b838c200d2a2db898e8587c6515d86656fb70d8eebde90f42e281e58f5bf65a8a68ba4eb42719da0d04d837a8ec94020803d018943fd138ed7261186d638eacd75a278ef864210f75d06fdee10a8e66097348511b9f96bc11e233b77d430f1c328a9fbd0edc2a408c2dfb07e71465034aa8d6eba776830bbffd9550207cd5e3f88409dc2e25ccfc38df89844c61f88c9c44065e6972981ed567d8d2bee1e325ebab2753cb448f03f4834037f1e17d8e0d22d41da028de7e3cddd5e1a36f0458ec136bb87a1c59804fa350fd125d676e8cc0c');
INSERT INTO relay.envelope VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x1678bb1a55b3aa9ac12e3e9e4ab91cdc', 119, '\x9901c4108f8558da6886b68be95d17e1a97acdd1c4101678bb1a55b3aa9ac12e3e9e4ab91cdc77c420b1d0093e037d9f4fa6cb6933bb2c1c3e695ebffb6b1b3c0595a5859aa83e9aaac4107d16e934fe584140cf179f7cfbee1697c420f07e96c3707862a5e6362c15cfe40d7f4ff3f99ac79cac466ff2d814ad913be0c50160d7ff3825330d0073ca72ec1bdf864cd1318bb5dc5973c01f86c2c66a76900d211c46d61bb8e3d2e9f4e355d06116a8c1e58eb9695b8c57dee53eb0c3fafe7621a980c0a991646d462d837bee4d775c3e5d3f34acd60690107db78fe5918e6df547ea13bf2de1c6359dd01a294a19cc5b87c572a9305b0ed9bcac05006dab2ee432632a43025bde6d9b44402847f066f21293103e348e2794f1f4b3a79efe5b9b8557bbd4fb588732d42b88765618808ce935d486ebbfd6ebad13fd39869272382fd69deba4b1c021a773a8f239f3276cc5acf6d9acc766a0624f23b5121e427f80231387c5b8443eb63f773df6ddd880af0f0f46891c00f581173a039d0b83eacb578da167f731388d805475ad7014039ce9f34915645f2274459f39e3bfe4dd86957ba1766770240b2c70d95cb24f9250267c2c150e9611fc03a5df86222645384b0ee247296361680e2b58f41981fb635e34ac85b41a095a28b71831ebc627c440f874a30d22bda72c79fa31361a3c84d9feb5be3998747396c728283ff74eb5dc7bb6721449e586183648c43120af5732816c64bb93d1a802a9ce932a45e9eb04');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.lease VALUES ('\xc599589d2d3f746faef769e3141800e994e310e2b74b6dca41768ddd392576c2', 7379841639097120488);
INSERT INTO relay.lease VALUES ('\x2c5a12bc82dea97d5230f13e987213cf7af133100a589097cdecc6f395d5b4cc', 7379841639097120488);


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

INSERT INTO relay.process VALUES (7379841639097120488, '\x205a4cbbdc8fb745c8f399d3150383c83d8235ff66f294fd9d26457a9c3af49e', '127.0.0.1:20278');


--
-- Data for Name: space; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.space VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\xd9c436d6589bc1d2c5ae70f8f42f8182aa0460af73dc20c7db4a91c7c4f69c40', 1073741824, 7927);


--
-- Data for Name: statement; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.statement VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\xab49cd495fee0ba63f7e8dffbf5c7f7fa1d8450e86ed6de3735d2eb4c36e1de2', 0, '\x9601c4108f8558da6886b68be95d17e1a97acdd1c4203d077c18385f8b9f1b93b806219d311a7cc4386405106e20adef3c5fd0ae46c19094009701c420d9c436d6589bc1d2c5ae70f8f42f8182aa0460af73dc20c7db4a91c7c4f69c40c4203d077c18385f8b9f1b93b806219d311a7cc4386405106e20adef3c5fd0ae46c1c420dd5e2038098292461c1e5342802da4b75145a967e7679ed7ac3e44e0044ae154c4200e7920e297abb6c65c5d403ab748f091dd5fa56aef3f0a10da590369c5b84e38c440bc605d096b114feb4ec913306db95c50bc5536d93663237fcb43487a0e551c5180a1330448b57ba6b30c9ed9eae359aa71f2b6967cb3f668041bc039adc2e701c44080805555930ecf32c25afa770f4d4cc7e67cfc57d5c31ca65f4d6b22f1f69d50a1a3f860df75983f684bd2adb29d5df38ee7848cb9a3b3489a0a90a1146a140c91c430d96b9a4dc96c4e0616933660016569758399fa04970d963bdd01d514880ec4c8ce0880d36a9f9b7ff4b84c32d7a8195694c4107d16e934fe584140cf179f7cfbee16979192c4101678bb1a55b3aa9ac12e3e9e4ab91cdcc45008b8f9d6826f96aefb86d7645cc5c5a29ad2954e2b536908c4f7763dff5fa06cf19e0d16924443ddb29e104e3ab4affbd442536761091cd4e7f2aa98070c41b21591baf9acbe2df6710e1a9b31a06ac990c4902b95afce2b2a087ce3998efa090e89226e18851a2c5fe0ea5ca048da02ca4d093f0475736eb5c37f781fa218ff3dd20f168567b198f57190866ec06a8fda142121823b7139af6647512c209d11cf1ab85e0da31bd515ca62e94ee074c39fc0fe923c55946061dda7702a1dd5b2b17b460d6fdc9c8ba068708f92afc28c9a035017e04ed67cfcb1b083cee7ee64a692efc4406063f84b3e568d016bc5eb258470bf271d43c660169d9e2d7dbc13fa63b14f44260b8dc574b41d5d2a6827054694b8016fbba5e761b8158b6529177baeb80a08');
INSERT INTO relay.statement VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\x521d0debf29922c448c4ad26ffc06f9fb2e92621e2bb00c4e40cc90fa6d95a86', 1, '\x9601c4108f8558da6886b68be95d17e1a97acdd1c4203d077c18385f8b9f1b93b806219d311a7cc4386405106e20adef3c5fd0ae46c191c420ab49cd495fee0ba63f7e8dffbf5c7f7fa1d8450e86ed6de3735d2eb4c36e1de29601c420ad2718e87773633d69e6dee445d709b5a7be8f47e5d11b251d638a055eaeaaf6c4203b2bf48a330dcf7a3807842c5d46ca62640a731602f5a02c1a4e09fe1f759d3a91c430283aa34a2c887b99e88153663983aeec049d6426549fac3d5d18e92938a18c0999dbf542c7858053bba073ba26455876a561646d696ec44040b48044b2d3bc2f8e932e70c03391e5200a72c2ef99b55dfa1098a304f4c4c1f517f1244fd4a8f9c5924b6ae51dcbb978a7f8360f49a803e4f20a6b2c470902c440de3cc31e7925c036a16a84a736bc16bc7374bd6dfb454e96c82dc5334e775e8c4e68c7f08754f18b3be6140bff598f574364e18adc3d0dfde643a2ae1096b108');
INSERT INTO relay.statement VALUES ('\x8f8558da6886b68be95d17e1a97acdd1', '\xdefce2d172e9cfb08f6a9d963536cb92b21dbdb7cd7de4fca06a558083802311', 2, '\x9601c4108f8558da6886b68be95d17e1a97acdd1c4203d077c18385f8b9f1b93b806219d311a7cc4386405106e20adef3c5fd0ae46c191c420521d0debf29922c448c4ad26ffc06f9fb2e92621e2bb00c4e40cc90fa6d95a869601c420205a4cbbdc8fb745c8f399d3150383c83d8235ff66f294fd9d26457a9c3af49ec420894b05fb9147b639acccae3b16ebbd3b355c554189be5e6a5ee16d3cee0e0e6f91c430ff016393451f1f7d207548853a1f880531e7c595ba0a027871e33288fd6a7ad02c1b8f0b85529a0f1ae32ac24dc3b8e2a572656c6179c44098d542f7d91e924977b5bc5968402f6d9d6ac9f5e98a151befd5b8307e34149c33a682a6fd5428dae9b3a2e169d2ef9dfc7a1c6964f32ce711864fd0ff113209c440d99b814ab6327222e9752dcb119a52d02b8ecbc7e3681eed01989ff7034d99f21caf79d58ddad4810c6adfe305f88b18cd73acd94376680e9ea27af46d3e8c00');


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

\unrestrict 2exWEvJwVitKuVrgVv5VJbjLdAvdZboBEJuVmGkUQ0iTJcSDjKEHbBwKqS9VsI5


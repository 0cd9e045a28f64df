--
-- PostgreSQL database dump
--

\restrict Fc6CA0OGJN3DGMpl3ScCxWUhPbdEGVOB6t8j5LZCWToilsFpbkSmFrxdtre74Hl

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

INSERT INTO open_circles.circle_change VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', 1, '\x3d01eda2bb4001c1', 0, '{"\\xd32c574991310f0283fe3ee351192958cc2785e223dcc2a2203c736b6b82e6e3","\\x98f9b1d4e2a262f56d0563ec3c1263a9adbcb487cfdd1c4a5f2ba91b3384aa58","\\xe4a29b4efa1877d2d2c2209b51f2c0994c6c366766ffc66b150183b25b0788f8"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', 2, '\x3f27a6f87db2204a', 2, '{"\\x1f5f6e479627235c0be508d450ab80d3b53819ee38d13b61bebde95faca24be7"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', 3, '\x7ab1eb1718a5a355', 2, '{"\\x77a1992b6ae9df2268309ba46c68b38707996013e56d55e05d5c2d89022028fa"}', '{}');


--
-- Data for Name: circle_moderation; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_statement; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_statement VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', '\xd32c574991310f0283fe3ee351192958cc2785e223dcc2a2203c736b6b82e6e3', '\x9601c410c0a3e09a7ea30b325003fe0375c8897fc4204188f4f6c9f356d9ff280572f5899c7812ecd4bec17ab9dcabccf9120d45a31f91c42050a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b1271049601c4202b679a14cee6b3630ed7eae1eae8ec7d49ff2879fe4ab3c9be68ef4b29a2903bc420018fc8ee49f8f98315d9d4ebcc48d8d2b11583e81482c9f4a4d4d45cd70c0d1ca342656ea6777269746572c4404c1123c6266939c9aa55b845021e1150d75a523fa6058a776a0bfb055b67679a50b564a8f019418f1c50e4bcf699ff24acf58a181c784892febd355600f5ee0ec4405bd0719520aef46491653bb4cf8052f220b06c5e1aefd2215922f9630c73d1292e7e15bc1b5dc609579f40a0201fcf880c75a73f2e31c090763b18344c3d2a0b');
INSERT INTO open_circles.circle_statement VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', '\x98f9b1d4e2a262f56d0563ec3c1263a9adbcb487cfdd1c4a5f2ba91b3384aa58', '\x9601c410c0a3e09a7ea30b325003fe0375c8897fc4204188f4f6c9f356d9ff280572f5899c7812ecd4bec17ab9dcabccf9120d45a31f91c420d32c574991310f0283fe3ee351192958cc2785e223dcc2a2203c736b6b82e6e39304c41058648f93b4fc0303cbd29ff9948249059192c4105c11ac40b2768b1f8cae8a7f1c215a92c450ccae58b4c36c7a543fc619ac066352336f218e69a43d54dc7506c51a2eac8f320c5d6e894de49ff875b8034f56b43fad8ed3e2c23363ef992c99846468a2a09fcb8a1ddc6e98daed4d25ba63349b5fc4c440c78c82e1040c0816f8160f0f18a22ac2a3c0ecf860f8f77156fe7034f705800241a705299f91cffd29b8ea09e0770653af49dd86c77390e7b6dd6b5e1efdb60c');
INSERT INTO open_circles.circle_statement VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', '\xe4a29b4efa1877d2d2c2209b51f2c0994c6c366766ffc66b150183b25b0788f8', '\x9601c410c0a3e09a7ea30b325003fe0375c8897fc4204188f4f6c9f356d9ff280572f5899c7812ecd4bec17ab9dcabccf9120d45a31f91c42098f9b1d4e2a262f56d0563ec3c1263a9adbcb487cfdd1c4a5f2ba91b3384aa589304c41058648f93b4fc0303cbd29ff9948249059192c4105c11ac40b2768b1f8cae8a7f1c215a92c450a81329515ac0f522ea2b3ffc52bd7d2071ee191247d9e2863c9fd62ecdeb4a2b67ad074e56ff96075bd16447c38766348cb95d77901486ebab44a6f832dff2746dc56b53fc85e81aa2195f4a77b212c5c440a2fd4590289014935a510c79e35956b2a00549602712314ab609e6b27fbff0322d5ef3d90e70f16bab57caf0b6084943d0e9d57c709d59d8407c7b8bc5e85308');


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

INSERT INTO open_circles.contribution VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', '\x1f5f6e479627235c0be508d450ab80d3b53819ee38d13b61bebde95faca24be7', '\x4188f4f6c9f356d9ff280572f5899c7812ecd4bec17ab9dcabccf9120d45a31f', '\xb3cde7eb267b39bec843cee5a361609b', '\x0000000000000001', 2973, false, '\x9a49414c24f5d6ee', '\x1281509f9d22d2416ca53aeeefe9677e5cbd8f5ae631b76be12cfd74361d100cdcb6ac66480659c9870d7be4bf123c6d8a480f9a39fe005ee731c0c23b135300', 'The mill', '[-45,36,-44,56,-24,1,41,-37,-17,-17,41,-36,46,-52,-22,-30,13,33,-22,-57,-48,-7,-18,20,22,73,-50,25,4,-44,-6,51,37,8,18,61,26,-4,25,-19,21,-47,26,-24,-7,5,48,-26,23,29,5,20,-9,35,17,14,20,-17,-14,35,-35,0,-90,55,15,-31,-10,18,-15,-36,32,-41,-5,4,-6,6,43,-39,6,-21,16,-9,27,-11,-53,8,29,35,59,-3,-22,-24,-70,47,22,16,-22,12,-41,122,-4,21,5,-30,51,-27,-47,36,-6,-24,66,20,-44,38,10,-29,27,-58,-28,32,24,14,-94,-4,-57,12,-7,0,-87,-45,52,-10,21,14,25,-11,16,-3,44,35,-69,5,41,-48,-26,0,5,-45,-64,67,-35,-2,1,-21,43,-41,23,41,12,44,3,-13,13,23,-11,-29,-32,-29,-62,8,2,36,-32,23,24,15,32,1,16,10,-13,41,23,-9,3,16,9,-8,3,29,-7,127,86,-1,-11,-10,-3,50,-27,-18,23,31,-21,30,18,47,-66,-16,56,5,-23,43,12,23,-40,0,23,-24,-49,26,30,19,-90,0,-4,5,17,67,-11,1,23,2,-38,86,-30,-14,10,14,2,-20,62,-11,0,16,-1,14,-24,-38,-37,0,-49,-10,-68,-42,36,-60,40,-14,-5,13,57,10,13,10,21,-15,-5,49,-45,1,-22,-25,32,40,-47,13,-29,-38,-48,-7,6,-24,-24,18,-10,45,18,18,12,35,-18,4,-57,19,20,32,-1,-59,-32,42,14,34,-22,-33,53,-60,-9,69,-21,31,38,23,0,6,26,-65,-9,-21,33,0,-50,19,-40,-26,23,23,5,0,12,63,4,-15,-51,21,-6,-51,-54,-50,-23,-17,37,-12,48,0,-21,7,-35,15,22,55,16,10,-36,8,-89,-28,-19,13,14,-22,-27,-12,24,11,-35,20,-19,-16,6,-19,-25,10,69,30,11,-29,3,-7,-38,17,25,-23,17,53]');
INSERT INTO open_circles.contribution VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', '\x77a1992b6ae9df2268309ba46c68b38707996013e56d55e05d5c2d89022028fa', '\x2b679a14cee6b3630ed7eae1eae8ec7d49ff2879fe4ab3c9be68ef4b29a2903b', '\x7b593f42d3d7bb1f302a23ae2331e19d', '\x0000000000000001', 2973, false, '\x9a49414c24f5d6ee', '\xeb0978591a88a405054e10ee2ac4d87cc2640f7c246183fc362498e6bd5464be2f60940ec14d820329369cb4beca7739bf3d213bcb4719a0f55999e51f685907', 'A mill by the river that is old', '[-19,69,-56,41,-25,-2,15,-27,-47,-42,23,-60,-23,-14,-72,-3,-23,21,-4,-39,-8,21,-6,8,29,54,-56,14,37,-10,5,92,8,-8,56,54,20,20,14,8,21,3,21,-40,-33,34,35,0,46,23,-2,-31,-40,8,-21,9,-5,-20,-16,40,3,23,-98,11,-24,-45,-5,21,-6,-74,26,-12,-27,-35,-38,-51,47,-24,-39,-33,-22,-26,57,-15,-35,48,35,2,90,-37,-10,10,-73,12,71,16,-15,24,-29,42,-1,12,-3,4,60,10,-47,58,28,9,30,-15,-34,42,2,-26,-18,-70,-41,16,30,4,-76,8,-30,66,79,0,-46,-68,9,8,38,-7,42,7,16,-29,2,-15,-87,20,16,-77,-13,-61,51,-52,-43,4,-48,-54,18,-42,32,10,32,18,22,-6,16,-26,-36,38,-5,-14,-8,6,-15,34,20,21,-14,-10,52,21,27,-16,15,5,-29,55,-39,-17,-20,44,-8,-7,27,45,22,102,127,46,27,16,24,21,-73,-40,27,38,23,21,51,13,4,20,45,0,-37,95,48,-17,-7,-49,37,-18,-17,8,-1,-26,-3,0,5,28,16,81,-2,-28,48,41,-10,41,-52,1,5,35,67,16,43,18,-31,6,-27,64,0,-43,-15,-9,-41,-73,-37,-59,-2,-65,59,-36,-72,-11,70,-41,29,31,19,15,45,32,-38,7,4,0,22,17,1,27,-13,-21,-27,-46,22,-7,-44,-13,12,26,-20,-5,45,59,-24,-19,-73,22,49,25,-2,-62,-9,38,12,66,-8,-18,66,12,-5,20,-7,-39,27,-18,21,6,7,-79,-97,17,12,0,-20,6,-58,-29,37,-15,44,41,5,9,-1,8,-50,2,-4,-67,-47,-86,-32,-35,53,-1,40,2,-68,-10,-20,17,32,-12,33,61,17,16,-5,-39,-60,30,-51,-25,-27,-9,-27,-1,25,37,-38,-40,-33,-36,14,39,102,29,14,-24,-20,-74,-42,-18,12,-50,-8,33]');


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

INSERT INTO open_circles.open_circle VALUES ('\x50a60b40e8741faa642a3ba895ca5b73ff50034bdcfa7f0549866ef70b127104', '\x9601c410c0a3e09a7ea30b325003fe0375c8897fc4204188f4f6c9f356d9ff280572f5899c7812ecd4bec17ab9dcabccf9120d45a31f90980bac546865206f6c64206d696c6c00a3416461c42098a141a83c38f889d0b2a0f0638beb544f617b6509c50122b8cea85fabe0b07294c4105c11ac40b2768b1f8cae8a7f1c215a929192c41068ac47335eddebd366bdad4b67534923c450dd66c332bc235cf18d27b49824101f9baf475313ec75bb6a1cb555bb736c307ed10d6d6c0e9e198d1de2bc7604433b16254ae40669b4d77454e53c781277217d3b35a892dc81a606d8fe27ee4651f49690c0af3132372e302e302e313a3332393937c420281c54033a97ded7f2595f3bb0ea1928a378b4bfc086e0dbc5b7907a2e6ae788c440e189c63126910004be97df2e0c093f233ec92ff7ae343dc3e4f049c0ae2d956eb2f81b0a1badf8ac1744332fff21735a2e94edcb154f438eb2d4bdf34e6e8501', 'The old mill', 0, 2, 2, '\x258c20b47561f7e8d8dc1675f48e22e0263990dc42ceca2794adf519806f0533', '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '2026-12-28 19:08:44.505+00', '\x3c6b1fe7d1c07c29', NULL, 0, '{}');


--
-- Data for Name: takedown; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: acknowledgement; Type: TABLE DATA; Schema: relay; Owner: -
--



--
-- Data for Name: box; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box VALUES ('\xd9141e65984199b41bb42c886ed78d9c', '\x5dcf458e75b32f2a6657860388548f6a6547802107caab3c4757df5c50f05787', 20665, '\x50f660730b8be6760adfab7e823213fc', 4, 16848, true);
INSERT INTO relay.box VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', 20815, '\x589109c7a439f421d8af2722aaac2ddf', 9, 6676, true);
INSERT INTO relay.box VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\xd14a86ee4d92b6ecb6297aaab69911b40d4d89a8ab19672a94a8bf0692da5514', 20815, '\x00000000000000000000000000000000', 0, 0, false);


--
-- Data for Name: box_item; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box_item VALUES ('\xd9141e65984199b41bb42c886ed78d9c', '\x5dcf458e75b32f2a6657860388548f6a6547802107caab3c4757df5c50f05787', '\x15f19eaa5641ba4bd6f3a720619d9bd0', 1, '\x40df4fc29d5eaeaa461fd26b7dd48f66e6d56ddf65fbecc1a9d9dec0389e877c5094554bc175e747ce3322cbfae4d7b34cb421edc25555d6e00f1292453ba1d3cbc8751d9f7b5f7c3adfb5e596a1ac6872ca1085ad42cb27efc96a3b8599ad31390bf2f26106c8f7ce010f367f667ed66853b6d43ad78d12e8843d83d78438c9e37d08513966a8277b63fd09b68a4cba028b7186859c7c1b087ee5654568187c49a95dbc1721f43f3014b0fbec26fc06f9c4212395713e96f18cc713dbcd65d70373ce04889d3d9986d1f3efc655f7c635be20d835261fc4bd9589e3895750e96f4c9eebdefd2b9b73b6cc239c55204484a850e04d2585703bfc6648250bfe1c68f565a5fcafd4d5b38875b3ded6fb77ffbb08e9547c8c862067711ba971d3534ca407781f4a20292ed3f8c72eba17fce7c0e94bc95c2e411d61b7df1149d515128fddeed6bd71495de2d545de7f4b1c797f6ba4da0f404128a50ec533eaf5f99b3b071d05d97ab4b306b120b59b6972ab02e6ec51d963143c389720e9895555214ace15c690c23fab22cc5f41a5e904482fe7d4ec81e493d3b03ce0c6b274e351309b7888254625e26bfa420e77d574e8963f09a56e2cc0ac5205034b853039e22437ea75de25a1ca4db724c03bcd6f84b76a24c0ad2f646817413d6ad86e0e95553e2d8a4225277dc83790217741e509ebbbfb41141820eaa878a35c3b4958c80c8c3e5fb6053c5e12661f23a9c0ae08b40be04cde3981a9df4d1e45a354a8d2803a42d025490e23aab7623488e044a66ee81e3f7ab45174d9fae3a4a09c68be4dff808d17fec10796f5592d83f39c34edc7b6bb2ac0b08308c50dd236c918f3638f081e43ca3cd177b39c37ef2d73afff62d702add2beba8da4cf8e1ee62e121bf1fa4444edfd6341dbb81eabc3ae95b3ee74eed5057b88b83521811be0062e69f2d0793e3b3def9b44d9b0febb061d12ec6c6968ea8369596deeaf4c792c263e421c288de5c9b5b592ec9b98448531e622a91404899b58318bf446701c05ca48b1c17ad08341cf45e6ac9983cc24dcdc57c13973385e8bdd1d2cd63afd2ad9e5963426bc47daa473548aab368d0f9ac68ed5f55aa9015ccf0657c134bab381a894f04005c45ea2e8938324d65dfa4ff5281d12ea87967752e2e1ce31d6560eae48781e16a724643be5153e02214a165cfb23cbf0d530256e91bc4d35d24937108ba48a1f8a5019612c6032b5b65adaa08c5b0c25c26fba71b9d90ed706c1e387bbab7ce529134fc1924019b54c025d21cd196b44903c1b2587bb526598ecbca6b2b01e5825c2c3cdb4c16caff7f95c1bff5a479d8001ec3f64ea4420f10c0f2ae97da23c9ee99df28bc96aa9c5b83b47f0f849717da91e4ccf0fab7657a4f69d375e831e1f6ef0a715ff473a70e67897917ddfa31c960a0da462abd1172a259583f59f038d5ea64fc77d42c8d7de6bc409c3af7285791b25bac14bfcf29b7a44cca32cc4201418dda8884bde8ab33767ee9a9177e0d0709e749e374ede5105b9c4edb495a36cecc1b26bc9361f0fdeaeb333fbb84e041ad5479765948029544c9d50e43ba58a16b2a62c6268e974c358ece5c01645b388dcd01efc1a938cb033a45508171a452d6e64eda6e26dbd4ff25d62aa8ad8642f7ce8ca6a73ceeccc48d9ea61be6699336d6dbaa2647cafcf05fdd097be0e9ea3b6419f2220ce58cebbf0eeee447d375dec9099159a47bd34ff99005e503112c57b483e9e7126dbba9f3dd98c3996e6c7fe67c47c76931df585c99cccbdf7ab5d913fb99c770b5c933d5962776c25ed472a1e3c09a5afdd097e35f35c854b512526cb67148643a9791780369078ddf7377abf5135e02094fe8ec6bdc60156c738c8e9f27d42418c99780d191f55e72555fd73853f6456c62beb4e7f8622679d37918115c90e887f6ac5934b9933721b7650bf09dc57de4c66be6990a761447e33088566b07fe0f014870779b9c3bcca505eac60aa4bbe4df016d3a31f87d2e217f2c12e1b345e6655b26d46069d50e2ee266d985603a19af175de022a585ec6fedf890806799c629ce9b33201da088238c08b2bd1fc49fc51da646aadcca4b97527c2a3f0d0f31b54915bb634d6e4a19a88aca8f2b37dcbb704e39069587f6cfb3e6ce263eee746cc0e5ca1af5d74fce0273dc28b7d6764f088317af8e98454ef3013e3108d29c4cefd9668b9765950d829e53d9a77d39e3b606e0e2994d3e5318fb3bf150dd9ad6cf0c420e8def247ad46465c1034d7984fcc7cdb61c9c30dfd5b8262a044e6a1a89f8ef033e6309de834bef96928fa9a6df9435af24fbc07819d55c7773febf7dbca0f3c13b0aea0b4d02fc7369cfd23d4707bf040f6f504593ea623657de1b5046c864bc757c6143d20cb963ad64827690654417525cba0c9711c922e24791d27f902e76978933abaabc7acc873e5421ceefabfe5f7c293fbef530be81e0374a75e02a9db5d08dddbe66e63f0d41ff1ca85474f61caba1dfc79ab633292ce62b5146b9355c25fd9dba65071b75230352053a9e9ca20b220a6d651a4a5dc2d566c8397a363418e8c1fee2ba371e6c4cfbb5827213e0b95189cd1c5fc0390d4a50171524ba1481a8a24a00761cca627d8cb8118947a49d33e423970fb37f9ad5a0b4377eaa482716daee28cedbf2c7b136733e3a245861701e81eb23138835a1f13785d12f9fbc21881f19ae44ba73fa586d9f3ff49e996ea2c9bdc1f44fd8240308dbc24bb0dff2b368e2037b6969bfb6c6a68058e077d139cba3841d58b775160b24d1b35c0572bfa1fa5cbd2c7dcb3607d89263f5e9a701b0b2ba362dcacdf983700de9e75833b6e0a26bdeffc02ddd13892dff4b0a66cad247503405a9a8c29635ab42cf8aa3ce3bf46183f122d34f1a4d1f409f51d72e274251c2085139ebd6f5a15aeeec1b7016f5d1f5aac3d4cf947211daf65c0bb43cee998550107e424798536aff58b02b6c2db142f5e86ed0e2a89f0057ea25d7d849e0c53087efaa76b83e8472cd87c815914db6b671378a404439683f80b7797ac4afccf1dec97e10c7009f57df4d926000cfb7565f4937ee9fcd6dce8e421df3dbd26b3220b669ff3ed6f0933a0525cf67da283cad5a75c6b0fff156d7f55654e2b191897ab39b38ff6baaf27acb5fb84b25d7ab431f4f248b86659b6c22ee02c1263a41ea152262fe80e2040661ea2baad4ef5b3746ab8332a551971c8632b0229d31a6274f6e77b6cff7897167aab44c18d6d446f6399858b0ebf614fbed6dddf3c866e68b1095a154f33b8e865a6a60549bc57add87f4b1fb9337949f559c0b2bc762aeffe6af8011a559926cf16dfa9cd93c5e573078b1b8c99d3723620a401f4f6bdf872f9fa526674ed6263d7af2bdecef6e595ee0148fb8f3af03081af5702a4f083b7c5777631a447659a98f294671a58f5d986c49396153a6c501ff61292d4945f425ae0e46023da6ca039d5217dbd675658e3017fc60ee1735964d234ab077706283c0b8bdc134112174bb3c37d964cdbe324392b33fe0f627727ad1e1a6a9f029e1c038556d73dfc4bb159bb733459e91f552dbd2c1de46f5775054cf44eca87e5691921a4e784346cb49cc3c3de46012f373f2364fde0c6c7efd30e8159da4c94e9ec97fa43c3e21d620c1862d92808be92f5a4872243a836df996027ab82766ebbf043333c968f8f48e58dc1abd735517263254a5eb372d21356c5d70337a8265f9c9cd558ea5a24c3db15efe07c3d897f8d81b8ea34fb7e8d834518fe7eeea4ab11b3feee068b2381b8a9dce67bca1ec375ecc0631be964befcd1ea58f8a1210a268f1708fa40b5018edd1085ff022a8ab9d5575c7bca9c3e41a8566ff117e5ed7dbdb56e4a89a077e4e72efe59b17cc1c75868e60f05639b9a5538d0fe266b74ee94bac47b3fbcb1f112a0b56bfef9e66a2c877e7a708d74d4b94892313c78bdd7af4155b85406138f235b773e807e48723dce98d3d0573bcc996e28ed82ea8472d021c5fdeee6e7d94237aaf06e8549b6739015bbc19827a09489847123f0e1511dd5f388f1d72f095b9c50dd91f2e698ae8f514e16e58adbc8a67f2324941adba692dddae7ee916d6e94d2ca5252e67a991e9f4ac8fc9f32f96bd359c30fceee10a3edc564da99716ebbc115041411753674331016eb34e95c5b8a225e3c7cbaf45d1f65c07dce7d4f1020ee826d4d3fd2a01c7364ce0933418ba9222163cae65fd8df82a1f749651c13ec93069ddacc6f6a7ac5970b57cf625c1ef04ca9e40283b5ec373d326a36fbfb7a432000452cc06de1994afc9d6e37c2bcb0503f68ce27630489a3124d19079424fffe950278aa63d50755ba4fea4b14213153e67d931112331e6a4398e87a643f41e25e429f4355a88fdb7d842b7d1cb7a1ac6e75ed51e9268e6e6b3819c4026bdfc95c77580de423ef7e5481e322c7cbbb9cea70fd6845790a30a838a4ca880c1660c157d51b048274e6acb6befef4a703328b4badeee3b22836e42abc9094d4ab44127608de3b1e0bd491fe125b251241f8de8e63c7ebcacbda2ebb0e2adc533ba2e9b85e1927f61081659c7df6e6b4529049c8fc82c390df0c84e14e7e598cbd594e51590e373a3ee6a719205e2fa0a156d5044afabce5b8c1a0d03c05d47a8f561de2467513ad0d422f9fc184c45bff80164d87e1711bd887afbd0f4650db091cee274da6f41f916ff1cb3e024bb62bce55425459c196305dab23711262eb97d98245d65ff1db60dfe791a7f024a2d0e0acf8e4ad8184be59f0a4764aff44ff2b703a824e03efd05dd1f4cf0bed0b4e1b97e971bfa91bb679b77418b498e7f545a04bbe1e49dbc6edd87addeaa882278fbbff2cd1bd6cab769e1c79c54233c4ab5eaa9616eae5730416f0d04b8e9b591fb70ebb59ad54dfe7b12290281607fe9e9f9d4326e1d47b92260729fd9c77320167f5f20136a014d258deba0175af8242da8bf7f544f8aa6b14cb6c0b338f2d9396f1e7a69035d3a2ef5875fdad67c8c3ae777bbe14c2b4cf21484021d8dfefe9b02792016b93a0313d7781fc873b5481039b8e52ec86d9e99323645dcc24ef4ebb4ade0ad9b3a7d325da2cf233a2d6b31a96cd9bb14fa51819471a97e1cd98e17511dd2005ea9b9ca835c16593f3ebb500a927bf642885180de6296647acf86f6dba194e24d408b3bdd497263ec854bbb4b7f2f83b4389b3ba0d496146ba13453b2517f255012c0d1d069031fd4eaf98cd0b269b4515cb5aa8e428e205ce145ad235976315a93c5663b3190d163ff334b0513050fe7d336c8b7860a1503f99aa4f976592e1762eb572149495758844c69f1cbd3fde505cfbd807ddd757849649f1a53977607ced302f8182c8bc6d13566a8d38817e9b503fe970c8904aade19a5e9e309e64fcd6baf1bbb05167ad5c4015459074873606104f07a431f07ee75d3c06ced11a3a8a77064397fbec36c6810c2d90c9ffd6092a35024997e1cd75357f9f68e399a86f1fd02f8b070bf5a2bda64999be28788006be14490675daa41d4cf5c94c1b32afb379ded56beb02d7836e6cb9358f22746c07cb71dae040cad7288c324b17b39067bf8381249a7b06e918b04252dcc5b40cfb093727de517df4d50656dbf0b898138eaadb60fcf06305c35e0edc4321fe4630c8e8258ececcb41a0048e4e87e8f5f4b66deb9eaecb9e57ee9d8a4c3f191b1b613642e91776e31e941dc39bcd9b8196ae0a630e8730bc45322cfe9a03cb080488cb163c0b227ce5989e3a2b14b7b8736808beae47c909cbf', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\xd9141e65984199b41bb42c886ed78d9c', '\x5dcf458e75b32f2a6657860388548f6a6547802107caab3c4757df5c50f05787', '\x3bc081dc34d7d07fa27ee0bd3bcb192f', 2, '\x8e52d0e78be8f9d272bb8fa93e1178ef1c34dff363523e9188a36b4e85aa2c9245a9bdab86fb2835d6775d9437e1680daa43318dfc9b0542cfdd0458c18699e0d342febd708d9693900c60c8bc268a75504b9739b4723c071dafad757cc204cb6f0032edbc567242188e1f51895ccff2fb87609cb0590770a86b3d56055b0b649897e443e365b6c428f852a96d84f724e29f355a34ed85277206e1e0520abc5ae737a0e9c3d2389a707ab5f55997d99735b1e9590818f704ca236da8944d1607bcc6fc44c0dacaf33540dc7e46441826c8348f12e909279ade64af1172b9c08e3656257648ddabf5cce5f50fc84c2ac1007a368bb1423ce2441bc7d94a3e5bde1ce6aebbc18a46215842c8725fa8e1cab2cf01407f1f3eb7c63a5ccfb5a2dea5f8c4ef5ae86897adfe5a255a78144fa8fbd4da1f1067cb2db18dd8df27ea9d1ad6e7cb1da8724827f7d1365f67fcd1826f739ad3ec67ee70aae46273459c40321c66d351ec4201f9f7fecfdb836284d9b14a104aedb18959497abb8616009b99e2fdc5e8cf251fb320c93153c3794c617d9acc7a24e6a20e4f031de52a3c2842d53149241cfe3a73d8c032a885d64ae2f8b5336d7b7d42e6cae605721b6b34f6d4ceca68b903b9c91139ad2c2be3460c1feb7d646d24aae5812cc8d7203c286edfada88af975d69b4078fa3857ce7f4b3d595be8ac21ab7357c4abb3bca9eff3d6e6b71f7b7889d5ae8891e219f3fff98643f0a2b4434960df299bea2dbab82117913060fcb3b2fa0cc170939d9d6c61b9aa1d332c08cbe0e1035f6ca16ce98e12733e9d9807b5aa39fbee8b671eaa4a6c6a9edd1132f55b29835e7294c0d29c84d69475fae38f6bc4c906fbde96d09ef2329ecacd345357af3c715fc5a0426f33b53dded9697df02584f06fa6717b8cabc5434f94c5e3f6714b2948138ff73aa9c666602b4f71ed0d1a75208a771a572f15192b03da12f68648387fff805e7375e301eb785778112508fa9d083d7fb247405a3a5c3431a288ebf19f8ee57a440ca5faaee169f2eb5bf2739bfe08abe2d7b4547a9ba3ae1bc68e098042b9eec7ce13a8a383026f1da01311d194ee28e86224882945511285b2b2138b4fe6f69678cf2e10b2d7f5a427cba13e51dd1fa17278e68a96765c7f719b489c11e2722f3ce5bc4190ec58a3db60a4bc47ab3a1401f0f710cc83711d002ff35589662bb85939fa9cb65e23bed77f4e7659925eb61550e2f1729884d3216fd0fa8d6b3d09c65017ced442b2666911271c48ef0e51ea2a31d640952498df35da719cd88a4f6748e0b8467d95ddb665f7df155d61f97a3099752cb7109a1a97b16e44f1354718a83bdf83be9f19b60ec11ffee3eb9577caa212fa0c73e72615749668193031412f8b50449f7fb809bf0f929ec1a99b1a012cd77314a60821928b43ab7e207562090ce8493a94e0962de43fc0bd4e68b3174a00033edf5b6f994cbb2330b7d2bc19eb352d661a44a53db085d78a2b3f8c770efe044e917eff0957e069eddb72cf0f735f5c58f9170e31e243fcc2e64ab42656d4652c798c477b606fe2345ffb368ef3e6878e233acb1114274d83cbefe55766b9490a1d18facb9326d1f4c5dc1bbf6a5671948e2ad283924386d5dccfcc6b2886ffe7ffd3762a2ed971a3662d90513536de39ac0757d8b59e33383b59d04c91626e4daaa97bf1e4f81ea5be053cb30c622db11cbb01804c75eea6da32353deac3a02ebfc1292438d5358ef8a7b7a0017dae270ce4f59c5b26e5a82c2c9dd77ff678ea77d489735a31a30e6b275caca1233231326c9a05fdfad8ef43c1d69da1350ca64b06853442e101dfc63d92e859124862e4c6898f060d0fd8974be2e9b3d2bf0ff13d53b5cbf8f3a8f10ffd39c2274c7fcfc41e81adfaeb6f02260100fabe298cd8962242ccf82575be7ffca0ffb8b94e118f7300295dddf9ef26a4eed3f82b13adc878535b87cddfdabd3e3e160611658a04e06edb2d0a2edff30c36d1a6fe5b2d17f3a30533017d59cc675fdc8a4f6580fb9a6c80828238bdc858ce57902c9d2ccfd9272ed9f19f87d4f5678a7bbe2cc7e7575df050484431ef7bdda05ff2114729cf49488275a9e2d9547d1d3ba016f84677d193b0318f107821381fa3984b10c73837c97963404630587ccd57b1679ce6e924b8d9fe71e83a34569b987f23927c54793d9cf93809067730cf550cdcfd5fe6c3b3e21ca04262e9f9ca515b49ba06e1e72ce5ef901dc1ba83e3e3d005ff61f2e833deca11fab272196090fffa0baf7f7d9b5bad8577ef9ff677f9387c4252139a858b9952f36b8987eb5cde6d04bc3493ac699a31b29179e17224b441cab73f6e151eda1ee984ac1bf7032aa6c46fa9925ef8db7f48f49247b2e592796191ce975ab1f703464cdbd0b513de6258646228e79760657c639fdddffe9d57a5b5047d094d20660a7cb5199ab508ba4e7f26e0787f42b7d6f6ac1aca58bc8dafab2091b34686f91e0f1c4ae4d7495f3f7df82476942f2a1485fad385c6c95f48d301bb71bb5b6729fec7b27c742e47b310e0c0a08c86fdffee223d72a07674230f72ae49ad433e5b68e94d0c67ffab2b2e3569ce0a334be897867d7f6cadd5491e090694d351af7ee59d49701372585c73caca339a634fec88b346c1272e8b725293da9dd81045fb34d26658940a024de35b0f02514aea5145a7d6bd93f6e567a137d27a3b693b66fbc58e79284a6cd356dda2327802a654aea66cc1ba8f73c4565c3b86d88a94fcacc9a412ade30bd217855e0fb314231be7d751d5f4cdff19c25b865f11b33487037501e3e26e0724b1e8edd1743dc1204da294f07a87425c9cd14a87799e29744cf26432ab984d6e3cf84562e1a7c4c697c0af8f81eaa92df025c3297add5b27bf88678dd96e238b37a9f5bea56614fe53171c8f3726dd1cbd5f88eb02062afb6bd47ac394c91be54da80cd1fcea6e4b8d2279bf960fcbe7aff6ef84b77816cb89f75f59729a4ef3fb35b95ce42328a12a5e6a8fa8acf5a65547955dace915799f820a3e565281c6de5882d858c061970ede4f307998058c9842b306f8b794dcecc5c6d05ff5552a99931d3df0f88476428a34114fa8bc98fb237c8474a6fffd37eaeae81a19a59d90f3cf426c454188657e763574afa6ec6e807080ffaf4b81abb82d976015b4d993dfed6d9d3d841b73c5f46ec55d20a9033756d2a17eb3cc9d21d38a0c428bd4973773ffd0a302b703035fe60e808884c5e60dfef57a6996408493c15e43b080ab520f076ade6695665a7e1e8c070e8757a5de3c87c29aaaec84486e117d7deb53d6ecadff8076653ba76ed61fd78b5508584707c5e38fa36d07460da2b362dea6afe6602708e5e161120e991d961d35a1aee7e010ee099d4a02ce11fe33512b35247fa0bf5a4e067c7b9a9d89a98a4d8ce7e3825b355dd4fde4622eea628c3209ff004865308bde3672c4b2af59b7036e45aa00f3454c5d1c7d9e4b05efbf00020d4f6cc8b139260cf34c1c1a703cd67b12304b26011f2a255e987952f3fb09f372a81a82c2daab3b9b3dfe6e5e333804b69ad37dd707ae97a62dc3b47421eac00fa154198721883f7745b0af3d9cba418ca778fe4c1cdffe320b6bb55495f2fc5dc229cb5df534e66dd91d5351890a3086c184babf04bcf4df436f4be5472882e9422eeedb7e9fce784e0dada45225b4da933798e1db30d9b29f5f1fac157c69afae9184ab12f627276e939ecb4980e94c59eaf113c4d15fb2a1a21cee24488d8e8df41fe26b7087e39fbaad52c8486d390c4f08660cf0c8790e0225fd3bab10266d3dc68d27e4dec142017e92c47fae3f0c50e97569df0347decbeb5aaef2a8603446ac047fd0bb182abbf4c131dc274001aa5c31c8441918c62aab85f2767a4a77368c936497790ed174c88b4d4d1fd0477e6ec38f0ac6dce916a76e86b4a6f8d1697f8f0fdb561f301d186cb5b6564157574aaea2d16f156578b3b94d26bfbb4cf3f8ce3d92c520eb7b4a4dfbbe35df9a8cc50b83406dc38fcd740734a94e763d502559dfe44daacc63809eace778a0998cd53c84a1235e56376f0f504c956b03bd85012dd17db74d85f127da71ff60b2ebbcd3a3849747b7a3a0ee8bbcb72bc1fff3aaec260dad1cec844c5e369a14e9c6f9081dedb76f1eac3c06eb9299c1994b6437db6447a942c98ba6c22d607c095ced840affcf697a6a2cd09044a44f8dc5b7cf1edb5264e795d49ad5caf27130c0f4f1f694215eb15587c519af78cc91bc40987b769eb51c7bcaea635eea90331357391636ebe676b60df0d4639be71d5ca3e843f5bde86004816cbf40c091168578ad4007699f2fb9dacf8d83bbd6b9938013ff6dfb647adf5fc200a3053642f425bd8e87fba22c9599b19925766851b94346f81f97cd5ae8d8d0df2aea55ede3c25e8a309f61af9f0476ad27262c32cc2298eb6120a7c3e1652c218807d42a924ed0406d2a3dc66caf5ebf96f38428ff9ef84e92f9bc6aced09fa788835cb02f0fad8022d59f586f5a70a72e1ec80beab02a986bb264daccafe3f9b0c602b1631fde1e686fcb4de6e0041b5bc11bb8dcf9a5b9513ddf0a0f76aa3e2281ed347bf349d731eede904559877839f4ae4ea48d414f1cf6a45655f95b35870f64307ed1f814ce5b01a765353f26595809b43c1a9b93c16cca8ef43c1c81fcaa21ce91babd7635538f61052e154c4dba68192ddb1bbe24d5a0d6f4c277436703c766895fcda07e974f4d6feb4947b4f731179484a0bcda63c03387252aeb4efc6d705833cb62934106cdda7a6110a99b58279aa5244b2b660f223ad3148a5b61dc8ecd4def595d965b64adddbe34fbb03a95e4f6e27d5aba3e76b61eecce217363589da67655bb41a170cf255f4fc6d5b71f6e02012e5b379a227861507c39a3420254d566dc6903316ab2b7f5b4c24553f2c67ac6d4565c8d6d493293086add9c21de89090fb25eb6d0d15b61cfe0083e9ed8fd0791c70e9338b1b4649636a486ded54a7a1cd30bf0a86bd3e67d4e94b93939c26548b65b6ad5d7e20453c5f3d4c40f67ff365fead70ad288466dfc57baf8677f0b658c342a020af422945f836b7a097ba4489cd76ad57decf1ae349a834b44be9584bff9f0f57f59454f0bd81b3005699020b1db4ae1513066f8d4c071c43c49053f74013d8bfac152a0a365f544a00c306f77c52174fa5f828b8cc684225d72d4fa7dcb8193856deb1d2ad564b4e443792379ddba5f6f100806e6740c7b75d4675ee877d6bb5bf6626520b5de61805bd50f13f66a7f60fa5bcbe6179833efa2f1619f63cd86eccdc419d73d64ceecf9a2991d1614585ed1359a2bdcea4df629942c42873ee2200678ab6c4ea70f22017535a73e17d3c354ecfc63a0e0860e20caab957380b5057f52782709608681de3384a03e8f62d22daef775f38b102d28c1ad00ba9da624664e4ee19c7f7f2666171c20a01ad144366211e58c0e09897aa10b1a5c1a779904e6e3e5de0b1beb3be1a5c57ee9c2f378cb0aca946e493fc51ab15aa2932666a114b31f7472f523576184a3377fcd938c44aca28ebebf410ce418c215f1fcaaa1ce8da60d64253f7dce57db2dfb102bc3e7dce11fc22322301c0fd693c705b2df70c34a9cedec70b9710edbb2c45b7925b5f59f62bb6a2304640c5054524ffe28b4065e58c4207a6ab8c6459e6a6a36bf723285721060f1c5db73c1a7f646ff3f3fea520e7f1c18fa7673a96eb6070df06681312417c86d5f6c8bf4ca09cea40b695dc4ce67c479804d5b9195', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\xd9141e65984199b41bb42c886ed78d9c', '\x5dcf458e75b32f2a6657860388548f6a6547802107caab3c4757df5c50f05787', '\x31e8a9cccb002d745c22a150a5acf7aa', 3, '\x19e6ce69a1d4c5c9f0dea606e5b95586f2cf2b2d3aa8741a5ad5ef038d2018723bfabdb8ca4b69d440bb5fd2472e4b9ec147c1d9e8a5596bb53e615b0bed4d45c79ce3be3f929f232ca966996b9d0d5d222d8e84cf569ff93d96ba76b644ea271a5c0ca91dbfa4cf7873fef3dec52bedfe8a46c9b232f97119c280471508e633a3c5b4b06618aba8e21b71bc439d8434dca3f83213b404157ccf148be253db53c371ef7943122b8144c53ce1462d9006ed4a8aee565ba4c24ff711d159bebf1041211024f3416ae3595edfb34f56a9f5925fbb78c800ff4641c4bb0c080598f1a9ecd4f992eab46b45dfd3cd20e25b1e9bdfaf8930b72337152f55c4fdd9a60b77d7dc9479bf46278d575d32b33555541f0644677198c412124b146c8c5a5b1046d48118737247c7c379940364da7b7f2bc660c6496efe78df534e8e7bdaebcf0da28e8040508453a28d61761d65bfe2bfb393872d23f97da8b7f03abbe08b8feeb6aa5272d1624c0b8349aaa8dcea5c7f68279b26bfe13c3a5e37640754dc8dca35aa5cfe37733eb7a17075782c83838183f38edb551be7c83763ae8bd1f636d2cb186e57965273a417fb046beb48c6e4066f8b3fe1ef6f77eb3c246d662438f6bf38e22574834b5814b582eaaa1b4dc456cecd75bf415a573a0297924061cd5e347540b8222a61d04d9e1d66cd50b5b7bff76b5aa66d1c961d5a2146120a6c455a7b961e3efa5cb08318cf2657649603d155a74c2cbba1490bb2b36e8c87cfbcc7dbb3cdd87da193a5e34c2c067193c3a4a14d353df174c78fe515db74bd07113d926b172d557d6246029144b3c9ba648daf7602b1ab74e1b4ff72d5d576207f5a82944644639bf59a7e36e2ad80da9c8b9f16a689b4beba3c5db7fbc453fa11fa32c4cd2c9f6e27f3c8507d1eeadc8a082fa1d1df43531332e9231c72e3d6c9353f6bf68ba3b62e46f1bbdb50155d923063888b9346143ee6ddc6e6198e6e80bede60188e6a5f78df95395d3260fbb1aa9bed3a864f5cb048e8e4dd547a3a186f0612777248326c726d9212e41fc1bf474f4f9784c0ff002fc7d6e39540282d82b2449f47c8852296e7561c61aa3be5879e2084defc3e9bae1c975809e241790f7fb0afeea95d0fa6880e481b6b717be2ac65124bdd47941d7d1f44ef2331b52587ba5a189469c01db1fe5cf69b9e1099de3ae15fd0a8b2a248f01376a038f3cb29645a91838ccf4b09fe7baf8614f0921242fd2c2469429f6d7a8e3dd0dc3cd76675d1a076d5553ea611efad815294121c9da6737049038444414c25477561b69e1d687294bdeb98d34034021bcc61576f801bc42c8facdb578a901e2f95135ffce6dd7726595fef71d8e7a58ef43b59f3f6ce01b96cb344b5174dd7dae76ad2f674258cce136439b26ec5dadb5e789b60a6d0685827f9781c9ff4e9334ac283a07706f10c564330d99656437e39bdd3f629e0988bb1183a70373b2ac87a5f1f6712aaecf73504f0b9f349a70f3ee252502516be741e4ef5a063148e6a5bd9d1ebf0f70fef473cc72047b7a4a5bab5512cdd71163ca17be958456c3f7c92c9114fe9d3762adb71de2a4fbc425dab98f747a55b9a1bf9afcfa4565d6ee7623ce3b435ebb08520804baeab2de6edb18af0857522603061ab70a4aae3901cb93f593959bdd8ba8e6b72d0199e0d424df384a1a93dcb2e8d63bc0ab165592e68fe1a8cbbae4696836e2910c4edb8fe3e630614b7c5f7f10150a2b35010e96936e04f1719210808deb5b660bbdf58018ff3a7f629942545d22ce00cd77f54a603be2a761eb162d04e90d4258f39f5ea30e385bcdb40f631de6bdba4bfb3fb2dc6ee34e00637feaf2ad061033dd79fb0d7e83546c684fa8cb90c1a528111bfe5dcbfcec0dd4ce4e1240a632a579fc317e1a99d769fe036f0cdd5c74608a993d242e7cd87021a12c0e92023fb9080fbde990d80368cc49952d22045b154ebef21abd03dee13d2a291e0f2b650a08907126ebbfbe4a3dfed7fdc6cf952cf44b86575b478d9ace7d33f6a882016260fc2d630443ff2107edd6860810bfae80fb879848e1bf55b3782d90f7d731dee64dad3cc1d5455c4de4c1574a045aee419ecdb4e3aff9de29dad8783a9a130e66497ed8e3111571ffa49a0f8049112a63896757e331dab047f9fc410c243dd26082341a944f8b09d5d8befb2410ebae57b89fd28ce97fcdbe649dd5980ded12f164b4382d660f6e2397a9732872f588f610b6080247c213c5abe990df652eb36c7a3f21ec9b1e4a3be859c465c2037b9d9b9880994afaaab6e5246ccb0210ccc338a6bda211b814174b27d8430667ac3aa60e438d0d5fab07dcff85e5bca624b117515ef1d3538f73ce802220efa631df2b4492cd6de6fcb6f3dec4a5df527c4d562559528784f2cf07f4071aecfe451bb11446de16f4dd86383f266982ba5cf0b1922bda8d54eda3daccc517bff77283ee0cfeb11e77d9686f9e0febc7cfa4ae6712352eaf001ff67df8257bd0207b1bc2bb9b0edf91b441e04dec9bf4b91df22292ea336ab4728323d95bcba9e4bae351ee7e8f4b68e62034e9060a6350674bbec18f9e9f91a37a989655162653cdff5696403969e8325e9eeaee85026cecdf8b9e0d72b1bbb5672ab3bc10bd66c8fe8498d5f2096727eb9961cffafdcb3a91c314f65e642ad98f33e83f20f3cb9e5b446184070e86eea4d4f78fe226814e854653ecc4ba0c119a1f735153e0a08617820d2cf876518a383794bc10cb6daf42bd8ccc6cf32db4ba646c8ce54c7339b3afbaaa8ef7d62bcbee53a56ae7da704446f41e43b757a33a3ca8377302247440e13745b48fc45258aaf1ae1335b33d91af61d019cc94f4b00ff4f9487205c3b00ea99db8f4acf423ec5bf35c68c42d0c29e66a26bd15bbc609eb78190cd4bdcea9c06cb8980e2b1382c3aaba6ac697c1c36c0c212658fbdc7491b8e260dcede0413924de4e1dd50810d6d5588b612cdde90a6311ce95f4dd64880641076ec012ceb6429ef62f52215de39284a8a9b15e7816cf5f2a5044dd0b3a97bd38c62c3c93f93594eb1eb3aebedd21d953f5f65e386bb4bb7b4894419d1b39175e21d342b4c2225f0ea009442ad2e55b59eed5131c6162c5b0d1910245dcaaae0e57980419211749c713bed62c2bf33b2ac6e4b545f61dd81ab932e49ba0c37a032b7e7c893d567336f930fc62cc16a9bab8cbe90c37ec9abcf210706210fd57cb132d901c8ab45dbde9b455adcba4d0369dcd646cf8a2eb1dda81f7456235271a94f27aefc218168e816ab80c6f0666e942dc9cc26ef52688ce852188b2671467b8f6e635afb25217c3ddcf43b91aa4c0138824a7d8f102e5dc5c02c65345aaf94db9297e20942c96d88ddcec6994dcd511fdf2859d32b912455398bde8c04331ebfd4ba25637e101573635b6c6af9c40af8c553003b6a96ebe200327cdcf0cf3508e70090c7182aedf425f7ec6a81865c59cd24f76fccc45df801659c23a041913d0f420fd6c7f2e779545b453595c408f922b6fbda42ab4854070f889015f1e610f638fdd87362f84eb05a674cf7b3cec6294b2a25695534819e6440b9325814abf493694569e46315bc9c5a461eaf43bb85531fbd8278319f8cd9f9fcf0d33873b9931300c378df20979b069ffe6fc687df0842c5f06984f36f2fe84f4b009d445bd7a74c0b2bd23e944de13f3296c185457b80892e6f8406fbfe20dd25a02c7458f2cd5bb3c0cb532a18d3b46ff6a39859e5f5b486fdc5eb09378e31e7d80fa8bdb679ab13b008450d0b697f09d5502769b434378fb7acd63273a22a89b5869cd1e6edd73b5a041de2f53c6f950b7b76e0f5ea16f413e9e437ffc1c1c4ff03c4a21621e007ce8e14b3b45448724d0a1ae36d6169ea02139ebc5dad7aaf390c21784dbe9efe7184662fb7c9954247c48c5133c9c3594d3c91393d1c8058f9922bf445e8c45869c4fed461bcd6dc334f2b2537aaa7c9a0a7ddd9ff90574dbd719a2531e0ed4bf6730d97b8751883b9cbce02b8c01bf47b3f7d41e67141712809149356f4ab5b511996fb6ffcfb38662bad564e357a081fa27e96678d32287cc3d48f8c03a7a3ced007a57ed6165325054ef0a276d54cd13bbd79529390bf17424807afeda8a8d2b3844ecb7de5cfba0ace7e5976178202b93e7ea2ec18bcea453c8fee4c08826a7b6c4fcb313de053f6f3c0007820bb194c6ba3379f4a8e68056b11e49b95f4be9c88eec13d2ac9b1b9ca65c4d21060d81259e9a6df5e31e8dfe6e7e6efb0058b8497cdda348252d2a15ba55f6a1d81cadeedc68d28a518f97ff2c707e70f88d6c41fc5c706ea0d1735f0d6aa68153a87f65371e57ee1ec33194d4e6ccb342ad867419f3349a494e57c1d3a128506e2ef7f6c73abaff652c5883fa6aef4aae6290126c07b9ccc9dd1e3f18ba10d58f39abcb054d3c7d705204caa98f941c976c5c6a2b0eeb9839c10937bba35a230c6888b82dc1b792f2a74c5cadc9aa6de202d893e3449153d7a9d7e1d6df7245a53230ffd645ead4159d52f7a8f90d1ab62a3614e07887d61ff5aae16107ee60d9624a6e86f2791003b56a68c13e2cf4129293e765f92e41b93ea57eb0c983edc6046db367be0e1e84d87d543a8b4d023aafe9826f583c858113e43e5a17072910dd5b8ed34d19b4c34ddb3dc60ff1a5d652e1a244fbba2a41e1f5b90a8dd84cbac100780400ee12d92b0ddb7b4fa57ee4c4ac8ceb78660e411492d2be45ee8a56be93f19fec7b6f9c6f2ab37db494c7697ad6920c2f7b300ab4b08a561979c2f5bb69f80399c9936bc7855b82de4107676723928ec08a54eee60893a27b46dd16b062ea6e71c7be75e29cc3eac3f99871e52a19e4a2301865f57285287940666b2efc9f2c0f7d8eaf93d868071e24a2ec5a9822f2eae9bde7672a1923bfc77f223637c99397a50e2712653f07f9f176065569fc7c9291f09223ff95ce90eb67ecc9a681505199727835e765a869781b88d08159be13c1b8cf36d98f3cff2363c8e339091543b2c63257ecb7cc586cd94bb66c377d5f56ab694a1c59a12ac404b6beff181bd1d09b6c9ee20630112d472c076f966f1445c569375877bc50212c3376dbe48caee75fa0f738d6fa32eca40055f0665c34753e8b1ebaa76abe574bfc40931eaec402d65c340fe7c65577c25c7af6f19f434a9b418bc27993ac23f7af65c3016eecc600fe3c0372d3693b9ee40b176190ab98f71fa6bbb1608c9a767ab488f1f5744f8a208b4d31c8456658b164bdbc54534bdc3a11fe59ebe3774304cbe8bad74f543b432b091cdf28d4525bd4339c8ef2318d4d4f24d96ab0537b3e8c0bbc7845e0bae84df37b641f13526faa9b0e96f4621b7c7cac9a83070ff2e46132c5470004e0a46d94b788a5189a14db81e755b7ddeca1663cf6f2cfc74d8c08fae10de4ad6fca75723018bbbd3cf7d1d73cd0c5dae6e2f6797bd9ee32dc163aa2c31891e6853d7f281cef2f3faa16a16ff1b8dfe1d2796151c4bfa7b589f23a7f0b00c6f2b6dd2d1389b4c3ef2c33fbb0ad3b30f00c2596fb6bf07cb7955a1cba9a2696a27005333442ae5b074cee3c1088667949bafac3b005201e4ca8fad30b2f3d60631d564d77a443aa468849d5a20058473f74f8725576c0bbc6183abfb437a72aedfe8b85b813d8fd735c51577417f4a42885803e313059760a2bfa6c365b788c38c422cabfa585e80fbfaae7c5d266e1471eb3b6770244849c57fe55dbc2a7835ba9bfefce9128fc961d880331158fa5182522a63c682b0490f3477', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\xd9141e65984199b41bb42c886ed78d9c', '\x5dcf458e75b32f2a6657860388548f6a6547802107caab3c4757df5c50f05787', '\x4f2fd6c9a21da13622704db37dc866a9', 4, '\x08014e29fff69e1b064c6d7867519989afbccc904d73bf303549161331dca70d958beaafd736c6082ac425ea7ce6480b7079a26ba4d55803c5d8280a8f98e223add23123dcf1eb2a00072572f5bf99d3e5cdc7fe3758c656efde5aa46cd6d78bb5848645ce115b50702a97171bcc4879b65f8e50c473c68ce298e176295ade4eeb85f1a73450219f88180246c77fbd76d93951419bfc81470c2f114e642de562799d3150428a733f9a608efedd820fcce5f967bb675ceaee38b1d817a33c11ca108478486bef838378f9833693f464a234f74f2dba80b3c666564a4099e26441065eff4aed636f91344f3715131438d85d8b9c42c451e73c8fb4887eb5af1ab0cedd7b10f2f581d4df07d47fbc661426c6b3192b3ed7a2ed028692dc95f342eab61c231824d3434f1f90c13d8953b68eef338f977c97814d598084bcd3631bdafdbad26730ab74a55b47ad912b729b75b64d470a4d54ffd778c4aa4062103bd8a3f71b60de9e6513ddb555777aacdbec5cc40f46095dda329f32c4044c7ad25d9ef890ff0d472f2df9c3976eb92916c57bd71f95ab0da0fa305cf274265ef15760a53d7bfdd7d101ba005bcd7222048324924cbd197b28241959e0546980cbf038fd2f5ac30490868d87d122a11ab401a84d20c6de0d46705693022a32e929ecf42c12140a82e7f47998ebe548721ed41c35110787cd9041ec80349927bb8ec5ed66bbc8b7fa88346d7e93307af4c7264a1266a3980ad1ad454b132f03bfc2aa1b398e0bdb003b7315ffcd050a62f438dc34b241242987fa77ede9343a04b3c0cf40e27584e08e29e0e58826d40b513f5abd5b67c9648c399e661c74bf131879cd7de2d98a9698cb6e05e0155dbc4cacd8dfd240e18cf1a9b6dbdfd6d166e6fb8826efedb7fe59c60c9882c6e2f3472e4002e9686601c8d24a2c229c9cd88321587b2f97c31a72f11e96cbb9f3a569248758f6c1c54ae99b0b226683bad4326790a0d4f754a984737b611f3f0180e69509485ddfec2d82e01f3cd59647ad54543ea5e60717707693fc6476580c23919adb004def0a6d62150c484bdfbd74d0f05c98da063815e81f15cc3384b6480a201bfc2df268f5625657866ec49b97fdbab34be5c1ec9f689039ee0310f8dc58ee8f999d7be23a8de1860a65549d63453acf6d5b256e739337179e1cbfba615f8913778f70e6a78c9b0a3540d43b6a8bbcf20b74402aa972162bf9e62eb57375e80d1cec9b7453fb0e24d0df7539aa6c31f88503526b70e17cd46d9c18003d38d444a4f59fea556292e0e3a62d36ad249cb044abb3aa8b1dff3cfff9a3dd4682cedbc39b3a4a59c5c28e1ed3703e3722250c9119ded789132e3229d9a88486cc7eac3a062228a9c6d0b4c72e6a5a2c23f28d81bb72ab5cb85d02591aa41cc5ced86081b9d4bf3a94eb0ac8b378e396adc48c41373878770e41ab8bc1294e1ce3065bc4abddf97f1ff937aa601154bee4cb08a5c7a5cb8301ee67aa77ff42d83f309b6a720babb20846f492dc5d3727d712f3a1d564079b43f240f562c4532ced062ccd771535be7ff1e330876e1f0d2d1239ebd71375e43f5b279ea2687c79906b72a5ea48cc6458a61471f0470962a456e9cb91d4a25c4096c741675f7929f121db1237e5163f9cd21b7287480450dd2412dbc9000201c761183fc8505a61ac7b160937be7b42ee874d0be4eda520fc7307aa897c6ebe2c20507ad7eb366cec9fba3b03a5bdd445108607c5fbd93ed6ca97e0583a6820065040773d04c614a92ae11be39c44058e9fea5d224a1012748ce044a112761c02915436a8af68be08447adbe380556e019961a9dc276bf8f9529f860c31c44d936f65ad9ff66378fcfa4ba3e0e0aea5dd9a826a1b212bbf0678ad1141f9e75ef4821cec80b6b7c876b3d1dead270a4936ec711d3b8f100ab9aba62eb60146c8ad737a0a8d60b260a090f23213a814c314909e2c02fe5bad3e8a2e103b35b582d886106ef6650f6c1eae1482fb276f460fc3de43582fd83d7cacdafb7bc67b8d6d30811e6f4488388c0e3c855bded67b6525485d763edd99b6403171fc6ed94e0364b3fbc96ed84c3b9b61a96da87b60b3f04a208f70d533609f42a44b809d087937055a3a2ac54cf90beb5f1d5ca32465046a505b30ba866d0266e82f69dbd53b406fccf1120db52997b7f15714ce3cb467e9f5200f6e14bc50d8311d77e18cb7086f68068c34d228c404bc1f6cc801e10a37c94a7492956fb13eeb752c0c9e9ffa11f56062ec6738036e4d9e9c8d3cd86b76fbadd24f7951568794fb760ac102840fddf3829d55667e85536500e2354787cce743b781b3925ff252274c751ad62ff3bc6c01ff3659999c60b4abc8855fa69a5dd1b9543bb030956148ae8ff52484a422c77e994510ee584ef4fc59c50ed4fe944a4f3194adec3e769c47b49d876185928d141e72fd14780edd9911ee83d59e6f38b7cd2cd4fd7004b994087774def5663527cf7a1a867813841296093665c0afb7228adc1ce94471bcd74efe175689ee368c6d85a033faf85d8f52500bd047a7e2e3c08f9878341479a05d32c7d8e01e5ae63da6e0bb6747ff8220e49d94e6ed7ec2c7c5f1ac11fda58e2def68fc96b12601b4514aac0c165a1612b0f6186a43ede09fea1f38d9d74ae5bbd8b4f2358155857fcf97dfeb41916e1957eebfb90fbf4ee6e70c12732b29e1a7319506beec131e7ff0a558032c11f3ce5c67a96a8865f6e677a4aaf28481f40d2b532fe879d6fb14398291ed8fb5301c9cccd6cbce1fe84ef261a8143f7d1f9cd7cb4474e738b1a00e71f9600d22d6ae53c7866b7ad87bd19f831e12112f068494e28343e71a47b52dce3e0bc868e6d906fc4e38e35602b59e1ecda37bf7aaf4aa7dbb91862cba823e56f0f177e49af0836007de96ac7177d7e5f560312fbf33554b2f9d95a0a372828c32d6e1ebc19ab8808443245fa30c1b322fcc6c59d8aac265d0eb174c548bd7e786227aad8881f65fb48cc302ba5f6af4035d1c76eb4b3b5e8f4638f5d8c02c8c50fd3cca554dd114882b1c146d51dca72cf31092fad1bbe145a8b287a68503e496d8f92fad3653450a87ec8e95e76623be140e9caf6e7b9b983b15d44335fc6e5be1ae33cc92492fc64bad732080d11476e93d3894216b79fb5444fceddbd785ba790f6aed6f2bbb954e200c0d118f7f4e036456a5a86ed34cc4d26988cc83437aaa6c128ad08163a1bc0c067fb574b1482340a74fbd2b869be9d85c03cbd3cffa44753d8dbf4be6569123f1b035af21698ee24118e9f4ac47a5e6e81dfbf8422bd0c223687be16309239dfd5252bb9abed590f25c2a6ac87552ea01d989076120eb97c0f8308c4ec6cfe7d71992b4b350d358640d11d6002e3cf7ba0847656f50982bf3ce04f340a119314dcbace5db6079d344948068d423e6b694e555c4e72a99090acfc89ac4a97b7b43d708c1e7fd61784eca550e4ebc4a10a732b52c66b8b885a5bd028c932751ffd7daf9a343f17d9ba58361369c17907c709c50e27bd7ca6c8b0c78dc808b1460f4b94836e8e627cc3349f86244e6bd350a10de72d509705b1d9f399a92568ee3e2542a6b285a73601b62e6ae27f42139829887180bec9c376275342d142378862a9a0c34d025af0f9035b73a3f7cbf99ebd8c19d16c20a3dbac632b1ee15d10b9b360d20ec85d58c0e7adcb436d1858ac47482d7922dad2cc9c4da5fe90058610bc627656fe1bf6ae4cce69a1e99c058cd3b57e4a496b4c47e4bcf6630f3339b6e03152d7e65df15a73df764e5072af5dfe0b9da01466eeeac05cbb7a342bbe1d09552e499912dedfe98be1114dc2813c6d3c1068453bbe2cf45bc2d87112219004ecb7c6335cb2c5cc85eeeb3a8de96931fdb16b2b036a9cd0816a521b3b74d4fe9a7276edc57f3e8cde4ff9316384b4c2c0b7e299c80b630520aaa9d0550c311d6de5de76b1e67633bdd56052b5ef89883756400a4935d46e5081463e2c9fcdfce0ea8e8c92e06eeb14fde59117e38793ee0b92fb27b595ec5c38dccf6cf935d06f64ae0d393b2c135ba654c055cf66a088c1ceb21581616b9da91fdf4ce9c40e6362eefcb0e758e5b5afee9b20acbac9a5694f3c6e3d283fd73fec6eb667121d65369c680c614dc24eff8c245d0a25124fa292c4c6e007cad1f94859b3eaec8541fb6c8373feab6f26d57d9d5000bd0c3a08c35b29ae2b09f5dec1c13bba53c981c4daf98a982c03c6eed087d4b269437e2c907d37f63cc2fe99bb78d9038198e149d0e5718c7476504530ae77ed6a2eeb9be0e1596674d9882f5646be377dbcad086b9866b50b9297d6dee97af0227951d3cf7ce3dcadd0caffdc204e8f8458dc68c2a72a94910042b08ef894c75f6438b1b3e0d375eceb15e211e7fd3657a6a0c69e5ca85096e371bcb1a1ded5bb11b12692714c1850734935b19831497e0a2a243330929a5f1c3ac2e17f00d96208f0edf9e16d74a54d269f700b9c396e29700ce9cf476c100b105e6d7e78f6e914d1f62eabb8ac2070ee7b5b50ee75893aa5352346889541106ff2e6930f1fe3cba587852cabbdf6a27f495c07e537b0fab7cf8378d4fa7d5303f210e424a83748732ee476a199fdcc9098f6a38d53e3595fcbdcbfaa9432470ca5b8bab532402022a33d34dacce52c58de5bb5264048b9a23e8b2df8c237b4d13564f75202836444e9b69c19949c8817104a9d1416f4a5118caf7f17bdc0a3ff90403a43f726e7a00360c00a80d8629f171d9a6eed00e6ccc817c6ff12a84725007d34abeadeb1c79973ad00410f7f9cd61f2a57a5743fa14871b22a54b3ba6eac73a27e492df5a4f346af927ad14e88467aeb4410da8562ed457deaf19a5ba8ad5573eb0cc1a242dc1f1346fc8a850221ccfa5a5819a5580a19d539086b72e417efd108d409c42c058e78579dc1f20301987e3a2cfac3d82460f8c4e65258a57ef955c58b8401f3efeed66245a079514cbaf773884adcbdd32bac52197639e1df8ee42242fc9edc46c70a2164c04de30cfabce59f686f2a9ac10fb20950318d233787a388676345211007689aa7ae57933d26e80eb0fd3699e75f0d1f3125c054b9b7023e55ffdac39dc794b68d068505adc93bcd141cf76dd6393167f8364dab2f6f5a962c809ac79ef4391f6ed01d299a3ff8fcf504c37bc3c8e20fa89c7776b20c4dd7b887ea73a6a48bc8a83a33ba2b7a5fd6116c0d78adff78fe2f9ceda1e92451f3c90a72734a445b95b83ce61edb997df01c4a803d9e2e0fbe26c913e89c3174d4d4dae921cc245bf136a1aea0ee28e01c98e604a902fac17da38dbecbf936568e9800bce2fa7d3973de3cc6ba46f8ea1dc28d934ecfda2ea3d1a6bcc45a0069324efaace681ff09f39e59477bbafc62623e1c57ba091faa69e4faf43997714913dd23ea2deb9d8f31b88ddb4749d0dbec9388756c0887e025882421e658fd530bef3b50eee9d38a077c591d75ba0c4abf0b5d5f236c68991e884bc249cd09d8ba816bfef7f6af2330d6a5a2f9795b2409e9c3a14954280f7b6d963a621db9e1765ef174b005b889ca978d799dbaaf4901e47c6849183b20889167aad08a3985faa81bea6033a074a4c7357ea2fdf324da6bc2cdcd52925c5a71b682ffbbcadb648ae0abbc5eb4dc4044618e743ee0b36356f4b1d1155594d1f30e7215a5235c51dad6781c7b31ffa39aa6e262a042f637be88dcdd3fb710ca8b340da08102ce6542157e7562fa1f424e42dadb7498b171446f5c6395d9e14aac32a8afa6be126e2cc5c507f9369', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\x9f82cbd01ea071e67d8dfd35d7f79121', 1, '\xbcc1fd2b4b5467f92b8b864c91ea847615486e9ca40783dbc613a28d697bbbd5732e566d1d35d137921cd40e2cbec94a67cada4bcfd49e3f64d54fe3015e3481cc171533d456a3ea4a5f081f6609a5546bcf9e8b425563458b38976d3f1d562d1ec08dfdceadd2335cc44a4d8e3401ce53ab5fa0afd7fc82e0562842ee44f2ae51b06d5d3717ef7047fecdabf6810fdab02275aaaaf5f7af7b5cc743f7332f002096ad60d251c31cdc93428c3b74468d06bb52b3ce43ad351f04ba66d2327ec12bddcbe2e08d374139f315827c2d4df8388af94dea9907319955439b3fc4d88847b0b02e4cb93295d0455de7d18e99218b355673963b3cc1f2af5ac23b9418e913288a4bde7a1bf8504e39595c4f1ab2198b37006ef60a049b4219301e847268cb5f11eaa0e772ffb26dac7a34829c5164e618959821bcafe8166e0e111f1c77bfad667371138266dd97b7aca44a592f1bf4b6f6ca8fa8388ef45444acc99cc90578c3fcad809a1e496f826de37f835213e2a38c16c59c005766c51f6b3374714484fa925ccb6d37aa13419b730da0d3e261705725debf22e0151209825e7084a762c4623c5b3b7b547b4e4fda368f339f1b96cfdfcdf3564fbc68b0ef46e3a685fa575dd9a3d0775390109d4a8165352eed11901f24e2910c3de887242893b5945f519fbab3fd8b31be9494070695022f1fdbeb7dff802793067acdd5294e34af0a434cb34f09c7befd22b9888d3df0', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\x239fc88809d52d9c858387f5242284ad', 2, '\xa985cef0992f9f03821cc237d8157848c6952bff1ea109a49c104a3bdbc3c2bb36bc7a2cf3f5cda5cdf0c492f41359f81bdb93dda4fc5c4b7ec302be25537a417e8dac6343b7d454b344ff394c23f72e2fe2c55acf4bbb9b9f296870680f7192ee39f81afd319c6a3b8c1dad74947f448c1daee9d9155a1f3e6ab0c42f869d13b54bed98227ffc30eb1705400e4ef240ba8063acee2e1489d651626cec34ff68a741b2821e05315ee942cab71f2a317947e000a31dc017a7e8a9b59d5febfc57a0a487e92d50c4193e00f7f9813e9792b089b8f92b1219bf666e7c713c38651f470dd2288080a4a3130024af2fde400c79c95520cf5db30fc0b1e9c02929e3313b3c8f2c9bdc3588edaeab82019dc9a0ed5e7b7bf648960d791cf96218e7a857c829000c9baba77f232654bdc81a206dc064ae41893efe9513ae0d1bd069ae0f6e33ca740a20d0ff7c1c6e8187564ea785b4daa1853f4863751e2f82448f93f87f4443faf5ad0068c4f41eda1856a80d7e8f58e9a5fd057c2bfb8ea6aec588c26af3c007a88a82c85c9956d38651fb0b822f16fcf8e698ebb9f3bd33fcc82af31725921dbfbf0ad4024f72c881cd1e1ab3003303115b18c326513a8b75f9771ff94c897fa6c177cbcfad955e17d63a810f1ec7b4f2d7880b873c56f5b042e3847a620be12375259b7293bc8588574f4bc61834698e85f0f42be06b37e7dab0bf484ce08a7f75409d5796d3bc266f96cf', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\x4bdd6d6acc9b52f1982c6fb6875dbc28', 3, '\x23711df0208b7794684a406c4481025d8de56caa05383f0c5a1bd706cb224944ebfd1217db8a2b6c53bea057787eb56e297b9645e31131dcf41aabbecc651b7f53105d38a2a8148b337c038a69423e7dbb19e02a788f0c5282f3b6bed3ced4efcc5c62c7bb68f0c2889194de66f3cfb13a2ef3c44aa55a4d54d9fb02cdaecebd153895700d96de1914c13b3ce45a4b983342635bba7388ce402f676f1932c31e39da37c686e64cd0c05f5f8738e69a049959194b1893b2009eeaf6b89eaca925176f077527d3ad6e9268def4212617cf34ec0a595de7b72d3bca6073d2fd7be1c6dd36bdadcb0eb2733e4832454bd5b930be51d1f9c4a24bd3cf9840d920b4f51bde7b85f743e6109bb0bd3ae9b9d37eb620cc9f931afdc482a7fa18aca03056cf60d9589e4cda0024d16b5adb0b0672ee8fbf553e92666fa2a16bdea58af7be34e052aa90634edb585c84d4bc84c5c85d90ea191dfed9cbe1fd50e13012a2eb59fe46ed2456c4efd9dc1dfa648697a754a32f0c182420faa8f16ba688eb456f7947d543dad3fcd5079113b9d1b0fead17b23de5d4f65478281a4ede6f99d4f58ae8ff5b627f1ae3b42f40fa6bfafcba2f331df279bd19d2db2d733a06bba2c0d2e12cdc9d0abc0b07d3f0092c74ba92e476d475d8dae7581d6a1215c099f220f47ab21df9b2982fa4568e1d9cc80b984f1d008545823cdffe0d21cbc6205f92fb48cbeae560bdba1dd5ea24c6ba34bc', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\xbcbd73e53f04781284a3736ced03305b', 4, '\x9d206df91b683b916176a23e063795ee30ade6a67a1583504aa6d80e3dfec797c6b355fe43e74f831b30f954bfd8b089e06f9dc6287c7f35ffb7ca3148be0507bef1f5f82539e0c41ef9e89192144794ac5190e2f7f7e8f74cc7c88fa0a6ffd915fc455a33b3f4fa5ff95ae75439c71a35292f6a76496cb7e1ddf5d3ec1311f9497d843ac6e25850ed5fc0c1475ee0943fc28cb94a4d967ddd55d3874282b72f22ebe9644e16169cc55c5b239ed7047109ff6045996808a2594226e933686107d35e91ead2063e594db568bd9e21437eddd000ad4e793aacfc6d274453c431996dfbbf878cec04746a8a042d81b356269afc3c7467e1a0ef50a263fcab43caee5ea019caf5057835a03e2e06e6ffa7a7b46244644ab8309c3d6cd4bfa11d36a73f49430aa1a06c76ed4e53747d85a376b2e66665c8e6b0394533608788a40f9d5a7de03c521dfc9f1aea160a684bc3a7fa2350eb6d708c2a6aa6c41219c44a92208a999bfa4ae7dcfad48ab7173333981ae60934deb5f738daff3e3138e34544b76c2d1f190dcbe0dab71276d172039df4b1d7902753e87a31c59eea2100bae83085fe7b2b28779477bd83206e1678f0d33182f299a0903d5e4d46d9ebf8915863e3d7a2f626b835b222d4a041688f0a093b1e57b47ae8189548f4e438ef38d112adc579cbbaafa31d69f9a228a71821c59ec9b4336394a4a07e2dd2d40c10323145074e2eb7337b8c5413838301c88e', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\xeb6c0a4101936260fef0d70951f55b5b', 5, '\xaf149b9b28ba153c1ef81206128d4ff6a2b894c3ba95caf635e63af751c517b3d3bf7e6dc642cf446b2f200e479720ad44c16c10e6b09f887f6b9d8ad04deb76c10841c700a426415ee33f0dc8820d4e7b7446e71a8837a1193789aa2b5d656667415e64ad58ed7246f74d5d2891511fdb376292bd262c62f69a1941dd3c93688c4d18b47571c2e884c1af8c645f920d9003e14aac25654898a6b27fbaa8371b7661a2fe7553bcbffd7bc0bcee4aa47aca16132e80755cdee9f8102fcae72244edc72ddcd758d8a9c7a3d0c8822aead80b853b405e72a181134204fb5f64eefe2f5c0622a3a817d8d8b17bb98618c77e29e759d0e91bda5a317a95b647a02d787b34d1b6e8dd496d8c9999b70cd240f7f34f5a84db5bd444f084ca18b4289f3ec2570164745e1626ab8832ae1a84222d645d821cb7c9e3ff39d530b84904325d29d2436a3064e13b05ea1a7457c56b9f8f2f756da6d43719f8bec629bfd94b5d1dfc2a8c62c83f3cf940b782a4d1c2e4c3f3c8fa8836f3ee630e31d60770aa1024a839c5197b8413aff38c642f11cc8671fc3df602780d5e58069d0f168e7736e74510158eaa3370c7b541e66dae81859ba4547bf4b6a92712b5a772534895eea7ec81e925feef62ae869f5769528139efcb3e5467f357558661fb1ba398f41e57645e9d55830f3ba851a911db4fbc29ef79165dc1b7f9e24c614defe1308f7bf6f552d32ecb69d96afbd7c4cbd3ac66', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\xfa2f4f189b987c8a7a6984a9705ed7ed', 6, '\x31b90271e8bc634ec3a2a26f3e188a75844633b56c5f036fd430e18a093518a1828e0a86db3f416c2be813072b90402e3c9c25857e4c8ed3ec47bd5844cca469af7fd62d65586e2a8e69dc1eaada7237a2cecb5a692fa93fa748b5a88ef3aea6a3977354fa44483b2a35aebe79387989030c5ace07ea579246853efb1c19a87e20f741b8bf6df1965ae59ecfee9e43bd969ea6dc58005778f3993b8ba4dd6e45ce1612006651b28120c45228510c368ba7689a18fa942f765bba7e68932fb8e5aa42bd483e8712ffa3ea63d7c2621dcc134d1ab0c864f30dd2105cb66777b2e1195edc1863ae5d607c54acae7e2dd83d67f4f962bd10496ecc2518f0cebe17bd0461d7ce8e739cf790acf6e4aa3ac991a21eca91316bb6971aa065aef31c2af6aa565900d2c81e6ba8e6ffe3e13a548640d3aba746b60efc30076c4c1a7f192cec1669e8ef90e6dad273ac1349b7a02d60f150a9957b03cf19edacca1d4a2797eb42e71381e8dc3763f8195e87aaffa3428ab9f5ee99ef62347028a65e82f28d7e3a09e623aee26de060e44fb0c6e10201a814e8ec8746a38e900105614acd51c3c3aa6d67c3effa5454220ccf514e5a233e4700b06e5c57b0468a328e7c7dc6dc425fc438370a2c49976af410d69a6aec7bafbc5f9f1aa1680821bb84770baf95d22197876413ef45b0e03cd69cf3e0e874296b70b177db89648444e7cb1c6e9da6a4c7afc65775bbb66f6973fadaec', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\x6243cdaed575ec8e0043e6ce5a03481b', 7, '\x34b2b0c2a9e0d2bb2ebf0a72f1499353d5385437e21db702ede9964109dd5a3de08478c1923bf3c8beb2eb257fce8711d1e753ab1193077c4f5b917189254bb82eb35d9e7a11f5cf9d5fda84d9d45a3becf50afacd91401552ff8e698e2ff81c711e3a23cd8b1891eb61eef4bea332fc165f729af459ff8c9551ac07fbb253dc5ad74f007600ff18dd016bf9008521590246f3f0aafafb7e20adb898b7121a10b4fbbf11c97d498296230e377fd115743a8b1c442e531d04d1973fed999b056872d1e0ed7925b33a64304aadc60a31093bda3730b8da1f46aa00dfaf387841e3141496c395ab9f437c40bfb9e298bea278b2ca033df6af0467a653d46b0abb785f393ca139daaadf2f96df63e366367cefd0ba1129328b70438abc04617a5c13cb502b83be71e2ec72ed8f2c4b13763a6f5e207ad42c6771ae336a941a7777df8adc8f5a147c3330f44eb15f1b3c7aaa7f8e23e6bc646162767cde4d183a267b99678e352b60edec62f724d6e3516c98b3c8884c416c4baed109ddb14a71c316a44490ec362dbf30e56bb6b3bd3f5b950dcc11c9b265ef8e174ce246c4eb4086e0bfd7b470555e0d0aa2cd15eb73c96a2a2543fcb86b57daf15f3fbf5f2f1477b2c710edcc16b3bedfc0c6cfb4ee57a65a8dc0fe67bd86663bba9141b13910f83cfeb8265a82dc3789432eb3affde0cc31b258f3cd75ec997dd0c8ec19fdea4a075e1319739be41381ccf0e362c32f9c', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\x48ce70d6aec946d8d6deec038ba65513', 8, '\x3bfe998b2462399524e6e6b0daa4b5176d75b0be22b29420ce40506052fccd647ffee9f3545e2678b497874c88656364baf59399684b8dfd37f58e6775324f6f6cb1d1421e5427926d71360960891ffad1265f1a1109a34cce14f9b56186e95c4063fd8a5353e503f88147eb8e8eebdaa252304eab756cb6db07066d9dbab119e87b80f8524c269c2c60f268464cfcc2a60ff94ac668bbb67b71b71082d4e602a18b09f385bb3ca8860275ef7d846c0cf3aed518250efc5f1189f86680b2cdd5c113e78452b3e4a59c9bf742a071e2709cdbca2ef5a8d99327d7ac14a7177dd2ceaa6a15013a2741cc797583947adcd81cee414880dd1258b39f37f4cc318556e57bcaa50d5c274814685a4c4d3bcc9f5ce05cf64de13840f67adad19dae87cf128c5f82f375577d6694b8459e3c0057f763aa5cbb7adbe2970fb43de13ca5381e4fc4c985883cf18869dd407a602817648a37c948db22d131aa9a61fc28a9ed5dea281e31721eee1575586d986672edfcf7413635b623f7f462f40bdff7eae1a4ec7c2068b7dc1072cfe72dc01e8be7fb34d5979d6f1796af350d368ecf7b30b44249d32106c67f5640b31b6179678f169886c417e003ce5943c851147cd20045de87536e1e2fcf190a5ff63fdc92aaccfd34434d26467f7d74fa90920e094c9796e521b7d1c8f4507e437461d1fa8038985480cefbb97a6daa50d972fbbf6451513703566845f807990ead5159c79489750fb58a119fab75b8692409f30a8e8b7257140e7d63b3b6420c7a6f6865700cfca2bd7b3ab8d5bb35d1c968209f6683282cfab5846137427ed9bb7118404f027d8150132fe18facd96c161d06d9fc0a89553f3599af0f00535b4ff6730fd8c39109d2a75b8b775bcfeaae6cdabd071c518a3e49570a208cfeb788c299738b0c0ee89f0f45f2e7816bbd96f39b23394ce90ec176d45470b4d73e30182d1cc433f82616debff9a60e0bd3a110dbab6c98bcdf6f3bf95220eba0fa4c203b12fac115976eacbc35a73555f4b9bc77982a9487aec390e2bb6ee4c096bc8aafde15eb2696bcbc1280fcde145d1661e8b22b769e8f69a8064f661e9b0cbd3e14d01d9642377be2f232ce8cea7c4d80031934e1256aa56eb738c6a8f37d019a0f582ab0ff943f049a6330112e9ea01e71afd1a7814be72879216fee513790155a6b9baaef3ed525d137fe04854b19415c6c712c154d02577a220554ae3b290858e81d9cde0a3ccb5c42f519c565ea0118cdbcfb0dfed48101e694e18eeae69923483b4f551a6bc43ff59f478d8164d6b37d00995b3be12da698e99be0b660e43865b0e46fa49e5753cc23d9f842f90fba04fd00a368a1cc6ce340cbb9f4f07efe03750b347265a30b7ff6ed676a789df14c82f9a9e8a06300bff823f4c8fce20a7b9143b892614bcc08117fc5326d81b059a26b9c6ae5070317884cf59a167a09ea79', '2026-12-28');
INSERT INTO relay.box_item VALUES ('\x27b1b41fdc3cba94476834d0d5d8eff9', '\x1ee54b45543f222d6a5b355880a36531b3fea29536d5d552088ff3d235585396', '\x2822ec31a16436046e2a1855c329259e', 9, '\xf5add31c366540c54d88e2c4fe530cfd3c024e16ebe66d5cb91fd4936b2b58519c9bce94954e388ba6c10925817bbeac62f0a7be1db1f9fcd825b875484f8411c217cadcabe7540208a8336bfa97c6e80da47de89b24323030a0d503139d3c2945fa8209443830081f30b0d9449ed6f72940b857faf951ce99bcb7b367ed738574889ee90ac3b2cc5da748a21a9f6958d0470b62dfdd905b39e309f60d5bca934845f7eaf0ae68eb044aa8651481f131e24a7f0262e013a6094e30f63d5313b07d0d742378db7fa8eb4b62874e4be3f10bfdbe02225355ec35e2df182649dcc13e61cc9bc9653cbb818890372b35e61894dbe7a0b0265d87a422bbfb8633da915c1e8d263ed2f5312467fbcaff6b2d7503e76dc42bb0c079e43373cfcd7fb918d5e13e08f23531ed85eaff9e1c52b2cc7b31cce2e2340d980dfa8655080642def735b267c38653c076eaf96ef4c98c26d4b7c19d7ad5d2e81a0ceb2bb1721e73c7ed3e19dbb0c15270e5be879d6704c21df363c715f3de0221dd0ed94717ffe5c1d7820f5808f62460a5e5f62f53f1c0219d2488479c4c85876007d934e0a38313dda62a1034f249734268e642ced307fa0f0cecb19e576cf00f7ccb9c6783ed52171a866de6a95d86a3454a640a7e506c404b488ce53c84a2a809bc8c3d6b7e1f4f0ac5d06d35eaffdd2aebe82dda8339e079a80cd2279fec7a2da70d04229faef92c571e2e9457cbd9c79fe8c2571a2c59ed21449758e416987c995efd3885455794eb7759c4af969f11504f815fce648209ced7ed1dd5b95a45e252816e9a68ace7440dbc0f33a8aec26ac582c4e5d87195db13f50f50a3a131fca1b324b0fef2463fe7caf0fedad631132a8ac5f75c863dfca15a49140891f4b2d010516c198f4b52e9cbd43872adedd0b034b81722072e0e7ea3418e3507a92d7bdd589e7c72fc2148afb00dc6866960a1ed29bd50c2539a8e4fb651a4407e156dadd5786b486c16940339fa027af245c0a39ead2fe36567df7a110f9e2a53391266b3ab5337f3c9317e7aa000cbe364a0bcfcf3dbf69e54a156a8a68a97a4b2fc00e095c2f9281e946bfd9a316890db0dff0f165d344c327991b1ca9df2bc0fbc46abc37d44981f6bc8c327f694fb04192ae487b6c70fb533d0c9c0ff840631afaa55dfa35f17ea3b079cf5acde23dacbe94bcd6a8dd3c84a36cc61398535b5602a93e8141a8c9eeb587859385c56cee413a35ee4c62e276e2d4786a700485fc6120a8f30e42d2dd108b96315e1dcfcb41f864ffb63ca439a8f1d20e08ecc21c931a1cd3643b67fe2f8a2ccdb1ec8b9dab153ebd9c3b0b609e8aa26da6e03385dc884360cbe1b8599a930d86e88c7c9dd7f33792913e3a8f6af5d65945faac8f71b0bbbf803579b14e2757225d5bfbe843cdc5e75e87f1fd85abfaa2b7ed1048807a83e1015f931c815919c1eb5e66c21fcd31e', '2026-12-28');


--
-- Data for Name: chain; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.chain VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xa688910f23f3c63717dd84474ed2a13b', 2, '\x00e31d7bea8994718cfc83275a6c3f78742798cc99eb2a7b9fa1c020e6d9fdc5', 1, '\x0000000000000000000000000000000000000000000000000000000000000000');
INSERT INTO relay.chain VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x6208ed2178b70dddca93d6ac3b2acf9d', 120, '\x06d17fd98e22b1de938d098c3dd315c6bf502e63fe32dbced3ab9824f7cecc42', 117, '\x0000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: checkpoint; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', '\xa688910f23f3c63717dd84474ed2a13b', 6, 5566, '2026-12-28 19:08:33.396595+00');


--
-- Data for Name: checkpoint_part; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint_part VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', 0, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13bc410fa28d7459ab863bbf4669fc0596e977800c410ae80195840c43d4e1ad933aad214fda5c420017cac0428da454717e22b358cbb0a38c6631e59cf1c8191b6261225dce070b5c4889efb18c529de1f9a0b3fa44f81cb292534bbd427234f96fdb7f22a3eaa233766fd13aff16098a08b7f5a16b8a4bdace24711940241665ed4446d7655da13cab8fe6b2f6a66d5edef17d409f4ccc01231e010e7420f9648547043e35de2b1098dd301ca09a489be92b69efc134cda6f8fd4a63092f8a684702460c5de991962e745850ac97bd1cdc5c440225eded31f955a706b4f6465edfa01e93233b02c6861756cddaead22aaf0b1d67aaf767acf02d3d6d0700471f8f8376b6ec9ee92800270807965b614377dfa05');
INSERT INTO relay.checkpoint_part VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', 1, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13bc410fa28d7459ab863bbf4669fc0596e977801c410ae80195840c43d4e1ad933aad214fda5c420ba1e51029259b052a52ef84c105a68798ab5b914fc819020c1b9def35259813ec46858d6e1d8ca034f9f2772886d0a0d7ef311b399ed9420fba304c9192d885370df7c1fd3258b538a96e48428d8af1d02a48cffce044bb6add6059326180a884618990651e3d72e080920655df216a558db39bf8ce0e80a5e6b76b4a91a43268224b0b10c5e58e1db46c440dc73624857f0e2b9ec5b29d7a6cc9e52dfb8e7097b01f94c85c9dce7a0e147354ec82b7788958e5ed3af45d48ba99b213ca13f11d67bf1124f1d299f40d63d02');
INSERT INTO relay.checkpoint_part VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', 2, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13bc410fa28d7459ab863bbf4669fc0596e977802c410ae80195840c43d4e1ad933aad214fda5c42041857af6011e72b68bf800270564bf684e07dd87c567f854c61e578bada36745c44c7cff90527aa9bc95442e9fc29c5e6893856740e6fb1ebe533638437691d4c08387f65e3bd49da00e4103f43a5222da521fc41b55eef73ad3c96b6a1c7480ad3f5d3cc3ace2d4aa5023dd0383c440ce24cba94cc4cc1c399b2c111463ed55b5a6c4d681ddb2c518867ca1ef2a93e6ca6fb85bda433688df562fb67a610cd4dc1ce359807d6c75ee14982045ea3a0a');
INSERT INTO relay.checkpoint_part VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', 3, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13bc410fa28d7459ab863bbf4669fc0596e977803c410ae80195840c43d4e1ad933aad214fda5c420b6df25f2aadf6de73ca52e0e1205acf6a6b4fc482e09c8ca6605629f3f5d1d2fc51010222d14a82fa21f80bae480f61b41a1639094093148a60ec640ce7c355ccbea5fcc5d20b4427ebcbcd4cf60fb4f1c0d2a9f09a91a04efc4746c4c4e2eb5157ca56b33153909ad0c181e0ab2b3e77cdc57b98a77fe8dfa39406a3f0840459ef2c9cb658e22e8ee397bc5d7f890d7b43a7ebc47bae85161b43507d776447e2ef0500c1c78015afad57f4163fca4ddf1858f1f0c797a76ba14dcf69c24fa96ba926ba5c8bd478559c479a5bdd207d4cd902d248c8c809786ddd4820e0891ff239f38c9a69184c44bc2eaf33352f9df777c24fac2b9f1da1aabc149a372cc39bd4c81184339986c2c0f4f4faa20c78c6f093ec212c51e28b79cbb86f605b72ff40ff4ec830562f3ac565f697cea37093ad77eb6fe09271597a1b6f1b25716c314ee105265aba18ae5a03e7ab000ae5cd06644a4c3a4170074136d7fa03abe9e12bd41f03b7dc83ecfcabe34a38a8c17c7f59fb1b58932bd47f0f99bd585b5adb067c92e0055cf3bf8ac725ad23994efeb873045a7d26d2b9cf4bf8e98873ac491468b2cc884bc517ea8013e0d04fdc41d35a46c5add79c703455a262c4ddb90b010e701043c1bfcaad533923b8072d7b22b7f055f318cd6a11f4c81cf289bea6722434ca31a1f6303481cb93db3d9dfb4fc80ff09910731ed873682914f3e731d1035af77cdaa30600db04784717b13865639fe1d188228d4d2381200a3da044105dc0d746fe630a2470cd96f8ffe09fa54c86c3e943cdbfe18d917ade50a5ac0a0be08ddd236bd4e355d71e1f682181e3f6d0c5f020a6f2a95106aa8c17f4ee5592a324d646271b0081e809ddd7cf1b81533e6754209d0693198f4800291c78ec28b0eadb60261088ed3b974e10dcbd5dbf4eb04cbf813236c7868ce5a26d1205c6025eae3ee8f47c94f3ca8949bdf40fd28da27f04e7680a681f083f4fee209f3c24cc844c05e1b0aa72490b4e155ad6e480283776e4a27bfdaee4e78ca4dc39e891a1b121a9f8e6a8f077828d98444c16c22b18deb072e2f4a701375e9526bc170ee38101367202ab93fba798d797acaf494ee356a3ec6461d018f3c3be7cd3dd8ea554511966840d56ac35b68a422ef82af63c31d3c2e9e56ddf298ef082c9360dfc78f48662fe8d1b9f806a91ae6429d555e3b1b8ae1fedd28eb7da4eec9f039f2ec2fae0b78ebdd53c15feebd8f97ae97e47466e84448a032af90484c3c6b74a816a48e51ddfb201434c070222615f8a92af369a6258f9a17105876f8e913dafe0285fed211de653e374f6696875b36269e733e0fae2dce9ad442c9ff7bb8c3af7ef4c38c87e6accabcca60ed6b41c644c5f6a3bbc60d07435b557aa4e09534ad9f689f88a1d933929ba8fe6c3a54c5f626bf5000c65aa7a2ce50c01308dd4b21bdea1c8f6236b1cdc39bf9fd1f1238f19a231c64dd0e8a61ffad3dea311c0bd5406eccfe5314726ae8042838b9360ea08f8c675f9e936c7e61d5e4cf745245c46592e9834273994d73c522719e3efbea9889fac10ed751e140c5cb0f0e97e3fd5fb7888bda3daff3793f962775f9653b6604a7e716be120be49775a2421f51606517b2ddd86460223cf529facfbc203825d098a164d4845b3ac149135b65777eab90bcca1289096af0a2b4e7b2d3bba9750efbdde6a89cf6c8650f8d10f5a63a4d6c0d224cb68b240c3693819af1dbca32e6c16bd400bfaf2e96dc18c95749ce58e6c866e63cc941467e9feeccc763265cdb61467fd9359bdfac4b84079140e59452736c98ea72ebd646da5bc6c2d815f43f50b4714f8dcefd1da9f1a59c5be19bd3a7ee5c1f0c87bbdf28957e7316092395b8942cd67a42ffdb2055159fe643642220a25222795bc55fa154189efa3e97c504baa703dd9ac4e8dc624c92659a5df8f153128202909c2334dc7d547bb2a0a33d88a6f69eee2bcece0624e980b536007c407b2722a25d86f2fd4e218819747fe20ec1c943d5803b393c03db80cfbaed409fa5dedd516ca2a0f83f722c285162d554f58a22eee3382006f3149444fcd9d27fa7eb407539f345ac87b6ebc810c1e1697816fb32f4fa03578d50131173ff730b017c4ca043ed065a0a8f7c46c3b02cc63d9c0d5c499e1b00e16767d8fb8cdcf38b9e0d79e39657a344bbc457b3f8b3e710948cfa661558a68663df484f6fc038fb52845858078151f4c4fab750c23a7ca425756570f6881fee61fca8e596984b8404805c54854428fbf6beafb9bf5738d6fbfafab9d683102b131f61e7b8670bbfd362b4e0e4d17514eaa51f5be136dd3460dd43c056d216cdd5fb0c6c51b1da087852f33c15567b290cad003990c27f5bb5ff82b901c781e10003e5f3bcbed4efcbbb40acd6a55ad569ee0242d51fe792c99fd490587f3f3448bc54a87720eee83256a86020cfae927958f217877fdb76c4947f749131615a98edb655495a92675497bffac9af681f33f161370160131be63d5f455b5e79039b831829d0d94ea499f599757324d9b550eddb6cdaa54f79bcd26a78889c384ee0fcf028007d2650545f6f6283fac998c063199e7b8a97deb8c1d7bf3d5c0b6ee6785eafcfef158fd43c8ac5a43a9c0655f5558f0f48c3941a0a257d3dc261f9041a33d75a1ffc49bc4843f9ffda16b4674ca86a93ec6999ac66e7879b12fbbd7f4466029b77406c63e52e003ef36dbfc4b71d34b61366e1878dc0e67b675e2313e5dd3b6726e7b0be707fc0e62969d32175b53cead7f427b7777df1ae239bc60a0f680586467ff9836e51a5f1189986acde2e7bf152b7bf6d780417a0fe2a982076805b5854428f3b7abfa3d6eb1fb7f42bd3d7955380100de3588523bff53946cac41a14073a84f150b0671a5d7adfda4eb59bc22b6427389cd7336f2db571277dd6b38e4a12326fa7042e993ece85f0074fcfcaba1522e665cc3c87a4e43429696a1483739d13b407ac0a086926e9f1407cdf704eca9f675896ab2330b685b2d2d7ecc84653a731725d66d9adab04c7387b90a2ffc5f19a38772e758e913ddd7a83f36816dfa16e37fd8527376fd5e2ee6d47fddba3bce21be54b61945deaf96fe824f7203e2fd1a4040dd72ada5957e0fd2f24977abea39e8abeb94f711bbd6903b2bb57450fe7a7673208068cf1b7bc9ae75745500bf99ffa2614b0b006e8ed85aab5ecf6720969ad3bd143661850728796072f96720f5e8905f0ca14cefb006640c8695722d5e95c3be2122e7c5a41b03870c4a67aa1258de91666a6b4e5cf637c4bc09d7175e91d57835a93c71bb24e993487c8c34a2746f1f44a941e7d2b3fe56a50fbb4f072c04e7e929604506e1c46a97438727febd23a9ab5f82a991e093b2a5cd7beff561b1386b157ba044a48f2693373bfc10c43800e924e3dee3ac6bcbc399d17f12d127d6a9b7c69466c621372ba5b91878cab64ac8f274ab14bd4df468d94af8235da33c192747a141ed9f396b65e2640179f0415938f152fd39490cdadb392ac5019ead034f78e515cfb2929986888f6aed49cc181a629cb479fcc07a397e129ef0206b032f27001d5eeb4dadedc5ba485bac003f4f23087609bc12b294cc2e2261511c6682c9dcde42c52ee71d68af5125b444c5a20cf1a1d0f34de1f68084cea9042c6b205b9010de1a346544a633d1cb3175ab569e400590f256c580116d0a84df7da994fe860671b2b28141cbf4b1616180e4ab64a7490b74688a1f16e3763aefb183ed2998eb1c638799836a831c7e4391d4301153bacc5e3dcd5e34cc696c96057ed46f5c68bfdf4a8eae7b7d204cd825ad9e29c37ba1c32329a32b214d1afb333f31030209a5eca97c5b05cc98f3be956fa7d8598600263b76e85a668ebbda9f17f87775905046c5ed7450bdd89f21927c61c26f6b393f1706a8fdd3d3afd32cc36f1b3050a2cdf65fdbb4e960ee1ce692a327d10dc4b6217fb50b2ee9e430a6998a0fac11dfb77bddc77531250607b98233f5ba8899186168678918219194e0e58241a77cd6d815c866456566cafe453b7541b68dadbef7eef53bc6f7d8e747cb42ae641cea66439104a0301e27aa18cde5c92d19b1d84ec561b28a96cf4ee1bc3d8fbbb5abb32e9f308c4973ca0979393004a4d28ecc3a1d5dfce79b57f23727c74fdca4e8f22df39d66fc5d0bb86813b42cfca69cb19c953e67cead7ceb3e219f9c273c3a3be4e773318b13878d288cf85bd9628d63f6c44d84f4f770bac32ea11632f423dad1bf880a6b0b547320d0bf4b486f03f78eb6d26e8c796c9e4f74f62d525cb415c23cc1f855ebe35d60d06104c80f57ab558eb00e12c96d3beebab9f839c367a2563bd8b33a379d913eb1b2b10e875b754e8ca9c35324f354f14c6e4e9fadcf6ae60d9528b4102f8628d864ecadc9f8da21d781d82431142c2eda7873fa4e27d9b014e7d86ec9efc5f29593b84c11611ad9307c598b33cf947d8a9d5429e45ec77ed8007d2547b9e3c2b98f6420ae72a0b74b54a7fe284acb40f9a03137582d3553f5372f631d0fa9827cdb754da213d1e019693349eccbdddb04706eb204d3ca19e08114d06d122e4e56bc7d511dc37417e3ab24f8df8e51eb0fab49367c2d0c847849dff0e52b592b78f6039b0eb7d4d8c0457b85e473b8a0232f387904dd50b59c3a335b557ea4a9b6a44759c25b1f8bef6f5d9761daea853988ff930c98349b408d5db9d4f8e65a55b7417351fbbb083457a272762e06583d62a1f3e4a528d952952ae23b98322562f3f7fef2ae13c06247768edb229f3d53fc03684fa3f06694dd05369e51bed9ea8ce62540d720999b2147ceaa1e037ae6eb481ae3235e32f181a611b3a8942df08e106a2ddaa68c01eefc46a00bcb6836d6ed3633218ee49f815fe865a5eea358ade0a226e52038a43768c4d2cabe04a6d3514463dba1ae37fdd5dcd4637fdbe21a3722e6e6feb773fc3ac2672a2c5a502c3725aae6ddd9d6b3a5d0aea15e36d03a07774e2e798bd3872bdd0635ffa6781a3c649a1e9d4b73da81be9a3073a60fa72f8dd6aafd1df88ec87e5366028b5517b5a799035f4439bb979fe3219eb760d88ebce042e78bacc775d77985a92fe27f2a1cfddeab20ba58fa405ea6fc623676d313e8b5e843ad6454f27624afec76ded8bb908474baa5f19756889977509169e901c009969bfdf71030e26549f4d7b7071d3e6f64b94bfcde0077fa4c1f306e16e0c84ccbd1a3da8544adb2598a66c6e72229bae48aac6b238258f9b5f1ed25110bc8196d8f11da8e7a45f64d6da1d34eb502bcc11cd6c14495266087167b9012239197fa6cfaa8f23e9a5d6b709d235362f22646297b881704e7f78fb69bc466966db00c838a899a7a89bc9096072c7ae3cb6e811741a886af4bc20ee51d543125278615e487e9bdba9cb2d446f7db5235272472b715b1581ecab9a5d43208d27c59f0583a35b38d723c37a7ad7c348779f61f5539bc7c4697271b7c526ac0d701e428e07d8ab255f7bfc7b13245757ddaf9b43f70c77a002fed3a9455164c7792d00cf6373b857f4d8197446f0056022955fc9a28e0bb51e7713ad707ff278f4288daa56de2d6ae9e3ea0af020573610d2ceea8bda9759776de5a5d0dfdf6083258c1456371851c6f43270dbe0a0b212d98acc2991ddc447abab99f13b6aced8b38d30174a9eace0de3ebeab6474197a4b559438d8fc6110797387550f31a15ca0c63da5f2614ce7182a59f40f5eca360dd7bbda40fdaffa776358706c20444f0915ef5c4135472904b275759eb0cb868bc896ffe2773777713f4da08e8d96d3540c31070686fb09235ac6bc9e8bf45b7f44c4405a9fadf247b6f6fab5f318356c7d5464320ed3f39d4463a1d8d8c90927852e22def14a54794a4350d618e127c48cf53d56ea013f683481f2b930dde7cc54a800');
INSERT INTO relay.checkpoint_part VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', 4, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13bc410fa28d7459ab863bbf4669fc0596e977804c410ae80195840c43d4e1ad933aad214fda5c4202142cb7ba61a442da9f4c14bf29254f00fd845c0878a7931391aeb91b37f18c3c434650178eac2e588fab77196c20eebd4cea0c231995846683dc9386747fc005babfcdffbbcac0a8af5e0ba0c0bee76ee5a5222da81c440e11acbb13fe6189f71104e6b71f22a150ca6a604cc21e48f33f8d0f5c709c2b6864f00f78a49247d3f43b56469f685d094c7807fedcd0c312da682fb459feb0f');
INSERT INTO relay.checkpoint_part VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xfa28d7459ab863bbf4669fc0596e9778', 5, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13bc410fa28d7459ab863bbf4669fc0596e977805c410ae80195840c43d4e1ad933aad214fda5c4201151766034a3a29ac0e3624bea4daeab73eeb756db39dc58eef8ada5dbddf9dbc4172bac07e3f0587c7d9347b66281abc683d7d618614085dbc440c068a14be3793e9f1345769bed7c9da57b005ccb34ff85d260c2af7b687ff9d6e6e2b2901ec9bf5017d6ea5f115a5c7cbd337ef547ee2948b11ea9afe88c7009');


--
-- Data for Name: confirmation; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.confirmation VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x6208ed2178b70dddca93d6ac3b2acf9d', '\x9501c4200079170cc6197b7773ec587eea3988b5893ff063a67ef443ce04df1e8ff74f5cc410ae80195840c43d4e1ad933aad214fda5c420f71e1f0bd9249c2ccda6fdd06f0c02260e35f5842cd267f54b0c094f02964ba5c497c9002948a0edc541aa8399b674117325a39bf7fa15b011ea00b2caa692cdbe4b65fefdcf62f157cb3a15c9c7a92460a435b00428c00a7e3eaa748397ef5d37b5406f1fefd11f199569b45ad7f56aa92dd150881cfa28428d0a409edd16063c39049fbedc314085be43c16124284e223f0af2ac571c3592aa9590d1aa0f1e8f06f4019c6b9cb99851fb4e72100b70e3a6638aa11994225600308622a2ade1e144533a1f52d055403d5fe425e635c297a05b7a0595a5cdda55875a44465d5ef9dd335bdf99479e440d7ce4e4fb93102f1e804cc248031f04');
INSERT INTO relay.confirmation VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xa688910f23f3c63717dd84474ed2a13b', '\x9501c420bb7c40597e9f172f13a2faceab698122b9e673afa556310e0d4e66fabc93db55c410ae80195840c43d4e1ad933aad214fda5c420605c1036dd67e68e0094c400426d21d968683c3d0f0be898d5a133fee829bbdec497266df10a0cb6277eea7062552db4482e738536d89efee1603109df2a8d36dab950e59558aa7f80e992afa32614097ff1315ad4efeddd2f2c3b6288a4c771e84d8be7e3b18a10ad6d5863841173d9f7908666dbd901320bd72ca0d48540407a62ba08f2a144a35afd33985c496f00bf203a340c603451117a4ba00e883b5304f9f8aae257a990fe3f6ac31b9d03be657ff5d6b7e0b9a34cdfeed3f18b6e8ac3b557be3c52633b44e450052354ad432f210df09c85f5a9a0f4b33b97304da7376732b8ce2adf258964bc18efd37b0f82380d6cfc726b7400');


--
-- Data for Name: envelope; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.envelope VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x6208ed2178b70dddca93d6ac3b2acf9d', 118, '\x9901c4104192828328de016062750ef39c4fcd0dc4106208ed2178b70dddca93d6ac3b2acf9d76c42068832e095f5a5bc508238d286bb18a5e5444f213391a526ddb0321ac753e8806c410ae80195840c43d4e1ad933aad214fda5c420e949577319d9c459cf907be2cfbdb572f1bd5a1ed8124412d419153ae75ba51fc501c0ed01de9b98babb213c5659c842ad8144e33cc5d6c4ed5df9ebdcf74f3c1e6fc5fa1b8225c1b4934b92ce3a3515cc39f1a23d6bb196d10c8063b73a734a2ed0a6f9cb1b091c89e612d66931746a7075248339b184f20e4b2c036c2f0c88e143e457a311c632ffda3eebc07c7b39ca9be4a0f7f66e48e3f9efa8afeab123a322c38560993116aa8ddec0b25987062d3809d9be8822b645dbc8685c97f8cabe19e7a4fcd8e956c75c78aa491488c6817bd4aa689af3af7a2b364182aec7ad80410bb31d6d9c05a831ef751bb83979917933960bb432d99b9e0b2bd0166e3039ba10df277d5e2dae317dd80ccdee34b1aaf8851dabe3356a1444816f7305a819407f2f234faf8db04ed58093dae96899fc0f909a51c54d79a23f29add9b990d7b5fe6170a63386b1450157ce712c018c68ceef1aa5d3f34dbb4c17ed48410d777edd59727be7288ef5747607383892e6a2001af302688bb975765ebd80c271a5a6f2098d5112c48183d9eeee2b1f54f42088880cf1197e3dc61aeacf9a3224691cc110df18df5cbd94ae43d368969d9ff76d2bddf7a49152f526b5ef112ebb6a6058d48380d42f4bc2554d7df3769ffcbab5f7bf016eb7120d8eb45bb52478673e92c4409df2be774902e01e91e75a978dd81fefcdfe323fa83fb788c57437057983882701b1489b2fd99242e14a1d7bd6da80308a987a6391fed03bed57be36ff581d00');
INSERT INTO relay.envelope VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x6208ed2178b70dddca93d6ac3b2acf9d', 119, '\x9901c4104192828328de016062750ef39c4fcd0dc4106208ed2178b70dddca93d6ac3b2acf9d77c4208870cb8722584a7434a2084883b2e5567a35419c340b363ba834a1ffe78c83f9c410ae80195840c43d4e1ad933aad214fda5c4202c43898588f7a9be952c47c910520b9ebd2731cfba81251ea49520ef07baf35fc4881a44278904ba4baac51d700ce4e44e647c2414b2f3c9e46eeda562c9a1e4ddcb0efc54d2a24b884d9bdcda0a46f1bc6a46c15098a23f829933235144b8595ce4a4778cd2a0e0ac59872e356b7e64d54c28e0723726b44047641c6fdfa9d2ac87b1e2ab30e20342dff5b2cba3f41ce76903d2c82f40cce029e95d6ebc2b78b5bf5112b441b5e19fb0c44034e224d8d1a1f73116f9ff3a2fa260d4fa6ef97145fa68cb4f98db4eacaecb4f60ff65dc0d7e0d79670854a9b30b9597dd9f300e5f2ce838dfb0aa9b390d2a0c');
INSERT INTO relay.envelope VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xa688910f23f3c63717dd84474ed2a13b', 2, '\x9901c4104192828328de016062750ef39c4fcd0dc410a688910f23f3c63717dd84474ed2a13b02c42057c512b3f138a68e0a3ac37435c1ebb07ede0cbe3b8a0682706e6e06b608536ac410ae80195840c43d4e1ad933aad214fda5c4205ae6fe5cbb6fe87508b0e10f247f7a228b3487f4ebc123b006f9aaf7e12e9811c4b051a947a150b022bc1606414c7b956438cffe9dee1acd5c797657f4b140fbca752f9c60d6c525ff71317fcfbc92f8eca19e750cf516887466b637893afcb85b1340be3b802830d6928ade634826794a4f9b58dc1639c0f70014c4099ab9bf4df82b56d828bf3292a583e1a714d5f7c4d824ff250caf10decd7d053d6d46efdb0c52e7718ff0517bd5d485d370e6f9944ee7fe62a3a26fe2cf41c1e152234703295c9dd5b2878ca214be0ab00217a8af42c44002de5cf35168c84277413bf3b7948c461405085f58f7b96a3e73eca8ac6708bcc92d34ed0694d9d4bdaf873e4487f9c531ec27b6a3515899403d3af008ffb101');
INSERT INTO relay.envelope VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x6208ed2178b70dddca93d6ac3b2acf9d', 120, '\x9901c4104192828328de016062750ef39c4fcd0dc4106208ed2178b70dddca93d6ac3b2acf9d78c4201757bf40d12f26d4b3b5d3e9d8c99c78638bc7cd9518cb2cdbedbee609408122c410ae80195840c43d4e1ad933aad214fda5c42031fd0094019fe72fd01d348a0aeda15b8c706c0dbceed2c9ff855f80ce3e2eeec501605e7743065c668adabe096d1c8db23845ceb91de9af197f8b3bb268baaee198b4de90f026297c72d33da2b29f052dbdfbbd541ec957fd98d84e759a13d36abffebc9d75141e4a278c896b9dc7b00de804060f6eb31a390efeea88812c91822fd7bfc766bb30fff4db49fe60d0b3b286087b2cba65c4f1f01b898ed9e923a2ff20f5f739fdbbf48065052a1d9d1e3b70dfcd6493b51ec34ebb7640ef8b11f67dd950880392660a4a1dc3052ea5e1d0c21f45fe996b17c7be49259280399c5a4ce6555fbcd3057d6b4b9fd708e70f2f4821c3030c0fae4a9cec26c5e3221e7c6d6d740f35ca523289df104bbe4d5a0211942ac365f7ccee29c15ebbf856b5ea34b548c800d700a963e7bb3a92198eb0b51f39ae5a9f9c5c381c41984ad153a59dd4dcf51d4b98f1306a3733707a2f5909d94ae83b0d3800bd84fc445b20ba2abe359dbe1b6a7f87f4ce7eebf45ea61ec3df47a24845fe362091e1a633e5cd6718eec4401d26efd56f689a416d2f1a7ac9604b61893ed796e81e1c98f273842a213445d20bccea04b5681aaee5e831e040eb79e8ab78c724cc85f97d063c180c17b7af0b');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.lease VALUES ('\xc358b6c970461501970f9e25668e77e25cb62727707c3f15063adaa9be6159b3', 7066012713968155592);
INSERT INTO relay.lease VALUES ('\x6550369a520fd3c467adefcd1333531c5b9b091eccf0a6ef0af3f2ce6bfaf897', 7066012713968155592);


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

INSERT INTO relay.process VALUES (7066012713968155592, '\x281c54033a97ded7f2595f3bb0ea1928a378b4bfc086e0dbc5b7907a2e6ae788', '127.0.0.1:32997');


--
-- Data for Name: space; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.space VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x3e30cce41193ec16fa8d1c007a28c500b0827bb14f62e636ac7d8e86fffa215d', 1073741824, 8860);


--
-- Data for Name: statement; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.statement VALUES ('\x4192828328de016062750ef39c4fcd0d', '\xbe8b05108d6add5c8a40559ffde7fd616bb49d553e8a65dbb54b83aff713c83c', 0, '\x9601c4104192828328de016062750ef39c4fcd0dc4200079170cc6197b7773ec587eea3988b5893ff063a67ef443ce04df1e8ff74f5c9094009701c4203e30cce41193ec16fa8d1c007a28c500b0827bb14f62e636ac7d8e86fffa215dc4200079170cc6197b7773ec587eea3988b5893ff063a67ef443ce04df1e8ff74f5cc420c8fa0c34c11928a7473cefc2e545a06472eb66aa9eec6f0ed3a0f00b4a7c2610c420c7d5d598d06b13eec7b88d1dd6e88100c6f151263c963f46a863efcd4cba1734c44073eddc6b812ed00597c555dc3bc19a6f8ebeb66c4275d493dec5eb75538d64e5a748c945c25a381d9b244a77f10a7cef523a7d015f49bf0d4a7a9a04ba7c760cc4402c07b75505d3403598f3097290c1f5710145abec46cb9847da9bbbb24c94129196aa508499175dd158580b8d13cca2f731b0368b1c538c3056071fbae3fab70191c4309d3a6ad54e23e1ae992c833cd0a3705ea4c1b909f1355cd990051627ef5071122cfab37d34f2794a6566a13386fadda594c410ae80195840c43d4e1ad933aad214fda59192c4106208ed2178b70dddca93d6ac3b2acf9dc4509b682f2420b66c0bfcd23a2850cc123c0026070f4de12b71efdc1662800fd2220c07dc76dc28719c0e8e682de4f36a345af3b42dc2b4b12ee5bd895c05684f6685f77da8aac0bdcfca32f3ab4b24f64e90c49038b24a8d2f5ee52f9ac67d82d78c72809118ae692d17b5e362b82756c888251d6da2bfe64e8a0dfaa442deab4b3a221b0d48a756caee975bd83bcdf84dc2385a560e506a9ae12491e6807a80992e19b1af9847acf4c59d79fa106bd34c6878334da85e66fa0b046ccd54a28996cd7a86082a7973d47c245cf06084bfce8c8541e5cb456ece2fd4b194b3473a20155741c440b9509018d8e50a5fcb75355289aa58595d16c72a71143604444f125604f641b7ad4127866f15d8ed1ff6794b3be4cb46ed0b53b4fd567f739141d8189acb560c');
INSERT INTO relay.statement VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x9255afcf88db56fb0e18a37e96f79e818269f127be97259439f7cacc72ca4465', 1, '\x9601c4104192828328de016062750ef39c4fcd0dc4200079170cc6197b7773ec587eea3988b5893ff063a67ef443ce04df1e8ff74f5c91c420be8b05108d6add5c8a40559ffde7fd616bb49d553e8a65dbb54b83aff713c83c9601c420bb7c40597e9f172f13a2faceab698122b9e673afa556310e0d4e66fabc93db55c42062a29169d8945914fa3216d5c3cfb60cff3b61a90e6409b33d95f4a6459d1a5791c430b28c88cbdd3ee00a2d9997636fc681f1f04ce66df06da49d75dce2fd280d61d2567dbc574237678ba70b985ac9ff76bfa561646d696ec440610f1050a0fd3abf371c93a7cce39b396abe68c85c33d1702b198d198689c04ab633df010ad91c0b67751421f08412cf108f02cdfe9b2a094d973010fec5f40cc4405693b05b5db16e237de4f6f0987ba3891190170f5f993c11db4178f8f2b7e3f8472ef7844efdc35ba8bb69d7e8e73be1bbf54c5dda70669d00ee71be4b34030d');
INSERT INTO relay.statement VALUES ('\x4192828328de016062750ef39c4fcd0d', '\x59f502c9c6c50715a4f1aa6c3e2d5726a84ac504edd159cde55bf20d1e26c097', 2, '\x9601c4104192828328de016062750ef39c4fcd0dc4200079170cc6197b7773ec587eea3988b5893ff063a67ef443ce04df1e8ff74f5c91c4209255afcf88db56fb0e18a37e96f79e818269f127be97259439f7cacc72ca44659601c420281c54033a97ded7f2595f3bb0ea1928a378b4bfc086e0dbc5b7907a2e6ae788c420bcf12cd80a6678bea7845c4d1e19e2239462d06c018a7c56fed78b7180e41b0f91c4302a2af332a130a3ccd6544c38f9be92cfa4b3e25ce2a03870356feede7b250d7789730b3f192ba8a62020844c1ff4c611a572656c6179c440e2a9afcb838f365308a3f79c9c947a0e5f57e5d620c46a96c42d52e8357d5bd3b19214e36455a9ba4f8697e6269dbb72a038bb99122ddf2c2a300026d1a74103c440fe9fa7d0fc729e46ade89d21ffc9f9b3b052acf9d291c959cf6d932bd32f0fd65cdcdaec594dcbcbc00e025f320d01d3a45d8a62006c554a859a810b42e7d301');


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

\unrestrict Fc6CA0OGJN3DGMpl3ScCxWUhPbdEGVOB6t8j5LZCWToilsFpbkSmFrxdtre74Hl


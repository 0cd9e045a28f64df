--
-- PostgreSQL database dump
--

\restrict 2VQThk451amASXNlRrXOcKqo2S1A1AI02gWk5XJqG3hdDNducNlETgJDyKGDqz5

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

INSERT INTO open_circles.circle_change VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', 1, '\xf59940aff79da2f7', 0, '{"\\xcb964e547b4cf2a317a1f67d3abff9de0cfa5af91174c1eb8d43543fa32d2a2a","\\x571d2fa665e9cbb9efe058061203555d387cbd4c70b2bd6b4cefecb546181932","\\x497533fb0d783b08ea69bb4a0695c697faeb8a010e148f4e0f7f7f6fd088f23a"}', '{}');
INSERT INTO open_circles.circle_change VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', 2, '\x085495ed233f72f1', 2, '{"\\x7fae540ba7ae71e753c0bc24c51e9884ad9ea58e4fe3094682f86498d2ed452e","\\xbbd8eac0abdc21029e461075b2dfa97c89bc734bd04df18ffec84837bdc55e25"}', '{}');


--
-- Data for Name: circle_moderation; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: circle_statement; Type: TABLE DATA; Schema: open_circles; Owner: -
--

INSERT INTO open_circles.circle_statement VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', '\xcb964e547b4cf2a317a1f67d3abff9de0cfa5af91174c1eb8d43543fa32d2a2a', '\x9601c410d89d7a6658122ce71f269869cc7209fec42025e466629f056f855484083759b2c64b2e3e12dcd5485cc009540b7857d37b0591c420865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd59601c42005df76cda9e5384f9e59bd62e99e07326ad2fd6f95960e40d8137d55e94e450ac4200c1cdbb65a539d15785accbf91bf45d5a6959e326ae235139bcf54dccfe40f24a342656ea6777269746572c440bf596e10fcc22b6acaae4fa0b905d15d982c8f7a264a0397cf684137978ef24e3acbb2d9b43d0988965cbe9fa064a757af8b9a7ca210d7c14fa8b223f826fd01c44057d422015073050e90f900aed07f25afd83a0f5ecfc8f9ad7b8db9499cf74a10ae87fdf1144e6db40bdec66a64b3f750c30e644785e7cd21d6910b9874805809');
INSERT INTO open_circles.circle_statement VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', '\x571d2fa665e9cbb9efe058061203555d387cbd4c70b2bd6b4cefecb546181932', '\x9601c410d89d7a6658122ce71f269869cc7209fec42025e466629f056f855484083759b2c64b2e3e12dcd5485cc009540b7857d37b0591c420cb964e547b4cf2a317a1f67d3abff9de0cfa5af91174c1eb8d43543fa32d2a2a9304c4105afe6e9498d8da3e653d3e8231dcd55c9192c410c1a1f47a7f14536a93ef452bc8a84284c450368137dbaae3d7d4a95361348ce84862917286fe9f4d7481ae4678a9ebfc512887b4441b761e6ff75b42c28e8f04e7a0e012c2945428ba2908d2c20ef06e51ff17006712d23001065c6fa7fa42a3925ec440fbd9485beb4d499234067eba4ebc25143ac3fef0661ec3fe0814cb204b5cb606052636d6c9b89cf1a988bac54523bc3029ba1da508c2018e13fd08b437c4c308');
INSERT INTO open_circles.circle_statement VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', '\x497533fb0d783b08ea69bb4a0695c697faeb8a010e148f4e0f7f7f6fd088f23a', '\x9601c410d89d7a6658122ce71f269869cc7209fec42025e466629f056f855484083759b2c64b2e3e12dcd5485cc009540b7857d37b0591c420571d2fa665e9cbb9efe058061203555d387cbd4c70b2bd6b4cefecb5461819329304c4105afe6e9498d8da3e653d3e8231dcd55c9192c410c1a1f47a7f14536a93ef452bc8a84284c450e97d774f29b9b72e1e782cc439762580f2abd063d251d7a489000b3243b3eb514800d10a46235a71b3711b4b77ae87014b7d471e4d4f53887d530e60ee0de53686c38212433ac5a76504a1911750d8f8c44093c5e12bff2abab67fb751610c2bdde3e3bea1e8a99860ea0e30ed2c6e8b6929d0de6ded7adb42bb4741a6b083c3111d0ce6986962f988ceaa573eba426cc30a');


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

INSERT INTO open_circles.contribution VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', '\x7fae540ba7ae71e753c0bc24c51e9884ad9ea58e4fe3094682f86498d2ed452e', '\x25e466629f056f855484083759b2c64b2e3e12dcd5485cc009540b7857d37b05', '\x3c39a18750d777ec02438725d59390fe', '\x0000000000000001', 2974, false, '\x9a49414c24f5d6ee', '\x9ae5a970ae7707f526caa9b966e2005f5e39eaeccb72a5a98c1536aa4a0fa490fb9035879af45be455077c5c2d139f6f5e9e1148daed5738fbfd8b6e67c9d608', 'The mill', '[-45,36,-44,56,-24,1,41,-37,-17,-17,41,-36,46,-52,-22,-30,13,33,-22,-57,-48,-7,-18,20,22,73,-50,25,4,-44,-6,51,37,8,18,61,26,-4,25,-19,21,-47,26,-24,-7,5,48,-26,23,29,5,20,-9,35,17,14,20,-17,-14,35,-35,0,-90,55,15,-31,-10,18,-15,-36,32,-41,-5,4,-6,6,43,-39,6,-21,16,-9,27,-11,-53,8,29,35,59,-3,-22,-24,-70,47,22,16,-22,12,-41,122,-4,21,5,-30,51,-27,-47,36,-6,-24,66,20,-44,38,10,-29,27,-58,-28,32,24,14,-94,-4,-57,12,-7,0,-87,-45,52,-10,21,14,25,-11,16,-3,44,35,-69,5,41,-48,-26,0,5,-45,-64,67,-35,-2,1,-21,43,-41,23,41,12,44,3,-13,13,23,-11,-29,-32,-29,-62,8,2,36,-32,23,24,15,32,1,16,10,-13,41,23,-9,3,16,9,-8,3,29,-7,127,86,-1,-11,-10,-3,50,-27,-18,23,31,-21,30,18,47,-66,-16,56,5,-23,43,12,23,-40,0,23,-24,-49,26,30,19,-90,0,-4,5,17,67,-11,1,23,2,-38,86,-30,-14,10,14,2,-20,62,-11,0,16,-1,14,-24,-38,-37,0,-49,-10,-68,-42,36,-60,40,-14,-5,13,57,10,13,10,21,-15,-5,49,-45,1,-22,-25,32,40,-47,13,-29,-38,-48,-7,6,-24,-24,18,-10,45,18,18,12,35,-18,4,-57,19,20,32,-1,-59,-32,42,14,34,-22,-33,53,-60,-9,69,-21,31,38,23,0,6,26,-65,-9,-21,33,0,-50,19,-40,-26,23,23,5,0,12,63,4,-15,-51,21,-6,-51,-54,-50,-23,-17,37,-12,48,0,-21,7,-35,15,22,55,16,10,-36,8,-89,-28,-19,13,14,-22,-27,-12,24,11,-35,20,-19,-16,6,-19,-25,10,69,30,11,-29,3,-7,-38,17,25,-23,17,53]');
INSERT INTO open_circles.contribution VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', '\xbbd8eac0abdc21029e461075b2dfa97c89bc734bd04df18ffec84837bdc55e25', '\x05df76cda9e5384f9e59bd62e99e07326ad2fd6f95960e40d8137d55e94e450a', '\xd25ae3c82df851cd0e6b24dc52bada89', '\x0000000000000001', 2974, false, '\x9a49414c24f5d6ee', '\xd69c3cf7732b9dfaf019a328fbe574288544eca7c8a8c3298103ac6ea4567a9154ba511930a3213d28f52cb7067fed9ce476e96765ee41792341be191695f60f', 'A mill by the river that is old', '[-19,69,-56,41,-25,-2,15,-27,-47,-42,23,-60,-23,-14,-72,-3,-23,21,-4,-39,-8,21,-6,8,29,54,-56,14,37,-10,5,92,8,-8,56,54,20,20,14,8,21,3,21,-40,-33,34,35,0,46,23,-2,-31,-40,8,-21,9,-5,-20,-16,40,3,23,-98,11,-24,-45,-5,21,-6,-74,26,-12,-27,-35,-38,-51,47,-24,-39,-33,-22,-26,57,-15,-35,48,35,2,90,-37,-10,10,-73,12,71,16,-15,24,-29,42,-1,12,-3,4,60,10,-47,58,28,9,30,-15,-34,42,2,-26,-18,-70,-41,16,30,4,-76,8,-30,66,79,0,-46,-68,9,8,38,-7,42,7,16,-29,2,-15,-87,20,16,-77,-13,-61,51,-52,-43,4,-48,-54,18,-42,32,10,32,18,22,-6,16,-26,-36,38,-5,-14,-8,6,-15,34,20,21,-14,-10,52,21,27,-16,15,5,-29,55,-39,-17,-20,44,-8,-7,27,45,22,102,127,46,27,16,24,21,-73,-40,27,38,23,21,51,13,4,20,45,0,-37,95,48,-17,-7,-49,37,-18,-17,8,-1,-26,-3,0,5,28,16,81,-2,-28,48,41,-10,41,-52,1,5,35,67,16,43,18,-31,6,-27,64,0,-43,-15,-9,-41,-73,-37,-59,-2,-65,59,-36,-72,-11,70,-41,29,31,19,15,45,32,-38,7,4,0,22,17,1,27,-13,-21,-27,-46,22,-7,-44,-13,12,26,-20,-5,45,59,-24,-19,-73,22,49,25,-2,-62,-9,38,12,66,-8,-18,66,12,-5,20,-7,-39,27,-18,21,6,7,-79,-97,17,12,0,-20,6,-58,-29,37,-15,44,41,5,9,-1,8,-50,2,-4,-67,-47,-86,-32,-35,53,-1,40,2,-68,-10,-20,17,32,-12,33,61,17,16,-5,-39,-60,30,-51,-25,-27,-9,-27,-1,25,37,-38,-40,-33,-36,14,39,102,29,14,-24,-20,-74,-42,-18,12,-50,-8,33]');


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

INSERT INTO open_circles.open_circle VALUES ('\x865c61ad4797e194767be03bb3cfdd48e3769e1ed1d3642dd6c99a6310afddd5', '\x9601c410d89d7a6658122ce71f269869cc7209fec42025e466629f056f855484083759b2c64b2e3e12dcd5485cc009540b7857d37b0590980bac546865206f6c64206d696c6c00a3416461c420c44e3db6fddfa813992156d73f944cdb21837aef7461721179727ba6c908914394c410c1a1f47a7f14536a93ef452bc8a842849192c41052adbe6916f82f6e703274e6453a1b11c450a275ce9c9e6b07c2c944cbad8f6f2a336eeeb39bc25b9249a589d791a64e14165542f94e4bf20fa7b763522bd40a411795a60b69d2826ca5b8c3a02f131f98b6815de697e3baa75c03a1764a090726d390c0af3132372e302e302e313a3433373839c420a6fd4ec2713b61c8b859481e4d552d106140e00fc5cd903101b5f59f69744f92c440b16ba607e18bbd5f6eac61918dace2ab7e693cab3e732644c40c55b3ddc52defc6d1754db79c6fba407f3b20007935419978a3e367c4ef439be18dd17985dc09', 'The old mill', 0, 2, 2, '\x5cd378604d326efd6c07de2f693f25d306fc1eefb22469e5dc35644a8c239a00', '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '2027-01-01 07:06:18.851+00', '\x377eaa17cf4533bf', NULL, 0, '{}');


--
-- Data for Name: takedown; Type: TABLE DATA; Schema: open_circles; Owner: -
--



--
-- Data for Name: acknowledgement; Type: TABLE DATA; Schema: relay; Owner: -
--



--
-- Data for Name: box; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box VALUES ('\xcaa601f5c1f152fe8b42d80e32a212a0', '\xa9f9cd4d46e869c6cc5e0171e902370c023810cee2e147bfacebafa5755c13bc', 20669, '\x7ae5b648867271773819b87329dacc59', 4, 16848, true);
INSERT INTO relay.box VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', 20819, '\x7f992e6345717b8a36f0c91a2deb9a00', 9, 6676, true);
INSERT INTO relay.box VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\x6c030afc65951600be703c64237e369d0cb2a5728663643d08232a8b044aca8c', 20819, '\x00000000000000000000000000000000', 0, 0, false);


--
-- Data for Name: box_item; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\xb4f8b6c3d9ab7eb8d63e62f24eef00db', 1, '\x85c9a80319a5bd9c6e6a99388dbb193eec8f0669c7bd0f94d4c41c5aa8661cb7a37a883dda23a58709cede689506d999124c3df8f2fc7c67cc6f2d0d368d608c6393a401b28e848bdc800ec7c8b79ec7ecae134f330c9f63af39c910a4f656e50515d68a02f87b01e4ac360a9e77507f5616246f0b505f0f8266938f3a9b0ac17e5c97520ddc8ee9fe9a2bdc2b071a6f38f2e417385731c5f17ea8b90f60de342dd3b2fc1d258b4c399c4c402aacc6e68410f8d77deec201772845792f6db65f621e268c94c9baf02ecccc5cbcb96e4f79e7db41dd92ca4efdab98b4236de94667a84780d0e45a505925916ffd9428c7312014155a0afc823774d56815579bca96786487fede5bc92288919909348b5357370f0396642349f6e791a0393a8c193fdc41d4ea6fa13184ab4f2d994e08ed80e12fa38053a54985071147c7442bb3cdb44c64c3a93929991d2b0dbf60c0279dfb76e1277615a4e0cabc23350d11729f0318cc4db6d7318a3c8a2c0765b4b49993b7c42cffa0322ccdd7d2cc4a1f41fd828e1da7e830c95b2345958291b81fbfb44c452096a54168cdc6c7ddc1ff9056071c3d3519b09c0288a53a230be7c08482282d5de656ef584ec03dce2212136e6b3b66a87d2530b6f198aa7831088a58aa185e693062e16b8018ec75371bdbc10d1a15bf509228a43f0d3be28b2882696028789a0f811d5078a9c2d0bc2a0976792e31294e1101e4ab83a846c77ca7', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\x2d21b05ebb9ddf52f980762e56f34fed', 2, '\x442429c64335086f47152f61bc59ce803e015a36fad660ba5364ea35a0ce22586fc244a916610d2d492d5cca2c3a83fffb19b7ef8680e2e596e1cd963dcea8de7b10b9e24abd07541180795c37e5a9e1e00fb8bd84925c49f0daef111e4359dc7add94672106e4c0396bef72360c4f3a914c62cdeb14330b3f125465ac339dc144acfc5bfb4bbdf56b413cf9e21db01bb9a64418833350c6c4322bef4e7aa210c21c461babb647a96cf017f5df8197c67c8e16060c12b8d5c0359b683991f19ba0a23c21d253d3b2592e7af89c2c227a08612a376f3ab2b5c245ed9ecd8cf39f58be04d7e6e813f26ca753d9f8b1d1447bac129a0a9f16ab932a01583ce78f7af41738517bb4b490ae8f04aed6db8d06d33aa7afde78f6962cbc14db578d62a40668b97d49f915b0f40002f5b10dde213c65ea91345da60b042ace5999284ce048b06da39e16e6076fdc78765c5d2b0371af3a8776735e0e41e84de531a4465514f3a488f6cea518c607f114f40e31e760a9e76c3386cf133edd8ba0d47fe34b886a6689217660ee29c98211c68e120c8ea4f96efc8354da581b9fd66b2b366a6f0df6e6412c081cd22d015687609c370996a4d4206114340618cdf62050d5306d003f7950af5c8958880edc4cd39d8eab8c30e38233e813e76740bc748fbdaa4cb8274789de2ecdfeeca1864061d3a8f86076f452dd06952ab1a027798354c09753c7d95582c20baa1b6e1a1381f84c', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\x2eeb4c5852a09ece5f25aa7a258e49bd', 3, '\xe745781eba8c91ac2ab053ee75e1831e01dffe41d17ec413f80240f5948509eaab14a78c78d865e0545c7aab5ff5a54162af84b76bd0ea42d5729ee42bae3ac88a291aff9ba17521a12f963b8429b88b88475afa545f9f65dc4e0c62f9b9b2a6451a64bfab270ac06e3430665288c134447e0c6cd3adbfb32daa4640c1561fa648490bfebf1b3a51dfa8d0ed74078203d9ebc1a3823da0293e56579e821a5d69ec3eee47717aed3425279069ecf3c18819607fea54a5c4cf9a3ee13e5a566801b0c25adcb3a3ae739d40515ff78dcca565c99c67260bda0f5321ddfcc6e52fc827099f308ff8e86ee4743e924b65a8f84059a8344486768a78211f3cd01cd38b47ef748d88ae8640cd048b3b6d007b9ca8c49e3045c9b3e15b7f840a5b13b12fa4ac81fbadae34d0cbbb91be3714861a29eb241c6536932f75e5f7120563672dd5ea0a9b9391f7c39831cb8f41b76f8e25fc4fe792f4a242ed547979b578397180e8d9266184972d7ce03f4c247bcf0988c1cf0e22fb848b5a86b41bee001f5287783ce5346d108c2ab7e6338edf48ff480a51e028ea8e0c197da94897a93cbcf658faf899b6614b75f94d79e5b074a06a0b0967e88ed1cc9a43ae1dc29dc9cf6629a938edd83bb78d44ddfdc55c01387196ad90f7508fd7d1dd655049e9bcf2c945b7309966704730da4483311cab7f895d1646a199ec7d521c72e6290aae50319cf3dfe80d9575db40c9b5e1059977', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\xcaa601f5c1f152fe8b42d80e32a212a0', '\xa9f9cd4d46e869c6cc5e0171e902370c023810cee2e147bfacebafa5755c13bc', '\x750a003ccc11cb94491a13e75189e846', 1, '\xc20d53fbbf03af42d4a8c7477b28961edb46a3a037df4f9777c46f6a2aaf91d5cfd67f8b4aeb69141ac47392ae2c68757f66f1cd4b366486e0cf3d9bf00e4f6d262fd414c69faf713de174e19a5525dffd57e79af8a2cfc422f1336a5b3246278f8ef1856e953da8bfcfce2a4b72af3291e2d1d7af60fa1b3542888b27809617143c6e588596b5b6f6e3b9bd9ad4c40efc7ab6ac688146475ec44f8618c7f27d34df742ac379d56e6b984bcbbf26381e21c69cad0921d42e2b30b41590f5fd9388c3a36e29aeacdad067850256721e5fcc54421b0600059f26f068769a42f95671aa6139bfe00454eff7f961222be5bc7318403c34c9ec256c3a37f80ebe39194181d779bfac57308f6226c19f7eac8cf30cede0119f5204b4fcadf1ef787516caba73416e33adaf18185fa7dd4a712ff8210adc5aa58b0888c9a256187fb75aaf7f58d7e6e08fd4bf6da1a51d0b1df310183bf46155bb23dc6b392b9f4955a6095684e7a1c7795022ae67ac87bf3eeffef076e2b650ca009a88364fa5f3793f31e5a390575610e9a90e4b00c0ea48733f2505a7551fa790ae45dc0930af3cbfdb8f4b8c53fe8c85f5f9b4f473093b5b931a1bd15c2682c1151a796cd5f04edf31c46540cba10d824126407f4efccd4e56a35ee18b1041a35acb8e70edfd4b5d807b6cc0585e0b9668a2bda1d3a4a996e250bf689835fdda599d1a81a37d889cb04ad8f6d9aac87cc8edd2b376c2e13db3aae3d8eaa23a976d5fe714b76dd32ffbdc2b61d08b1d086f6e01f186f2d81c47b52a887a809af0218c303b249ff99e9878102afb8d9a032e276bad7fe74835d5c20ecfe2462e5f93438e8ac351c342bf0cf7117307392ec6e54825f82e5a5c60c8870247d5800331cde12d3d4792e0934ee572fc5ef292e66ecaada80b3220fd0237bea96d1c114e3d200f25356dd92cdb8db497cad1228521587dfdde2aef810d8ac02bc0c742cf17f60021c0faf1938b9befe3eeb1d7e0dbd7eef80f4db1f2a23badf620ca1696473a9e51f6ca6e35a4159aa5fdea3d88e0821117143e721841940ac7f73de8d2073fdfd858445bcca6694a9c4e7d99f0e7ed52fce7b4de4a1c1e27d0aab323352ddb5b5a1c9907bf39e0e97f0545eb5800a6f382cfb6343491714cd1df6f54f10a5a886143793569fc91cdbd7ef57ee3dd89ac6da19871418493d83e9a760adb2ea80d02f1e29897bcf051c9ab93c56013f6f59abe48a36db1de2622d802c336f160f7dbdb74f3c372784a09fd54e4a873626eff22ea271a9bc6b3b7ab9f0bcfe5b132a73f3e0a5499734d205dba3f2926ce61a42e7c06703ba64c7c088d603cf6bf690ba71355d28449125a2340ad35402f9cc52fe2419b11381687fbc666f2517302df2360d13a08c555d54984728aa4b8e4ded9a38f39b28debc6cf2570ff82248d7a2966d9e43ff9484fe52d101b54dfb5ce94db51b96dc11c8fcd99fd4dd91d6646006859c63d36bf4803fab9fdc65799e77585dc4641978176febfa96d62c4d6f757df4c2d44d83189f7ec1c2ba33b4d29aeff676640796d98cbe86a0466b377792015c6042c4da91359cea36956b27dd20fd85a47e7f4ae3cb9f9d9a45f70de951600d130c5d335e7f841ac8216a5f1ae2846bc87e82ca4af7c00d7c80ddf5abcdad1c753cc3045d40313c4793a192ccd3ab165034720c896126d585de8ef5339a0585e62e3f5f56e138e38b581dbe3143a8b3831363fb15fa7bdcf7232ab952f4116b2c8ee25e992fa48b5ff14bb5cf0ecfb2094c5606379e249fca7c14dc44143858d37e067effe04accb2d123b818b3e189ba50bfb3d77db49a96849de97fbb0e811e3ccc96dfe621a5bd9c6f002bf4ded95206382bdd8216647405675caf1d0ca141997e796d9dc9845096ce6b8ea7cef117b5605296048bedf9c68c14e43791ec384c1f7aaf279e8acd70def665a9c867f2cff296aeefe3c73990eaefb207fe226fa090cd81f2bc37c01ffde60694ec5825d009edbec1855b5d0c2b704089ce9904d7d4a401745aec6191e4792da839302d87bf79e6421219f3fa31bfb15cdbe12f2508c14a6db04f6b7850cecb832aee91c6144cc29861127a9c505bb980a5e148cd8c20f50742fdf4c21ec4df252d14b9d7f22c3ac6d60c84ee84dffbc0861c129d86bf5aa7e75b6d2e21aff34d94ddfad3f117e4a85db4df0ce1e1938f744d9c3f492cb73c8b70da302f7c675d812dec9ec680ad28ad49f078418198b419678971bae8e7afe7e0bf75e5bb1a9af33e7b56bef82cab540c114fcd31f1c45b7ff87af00a95c80f53a96777d42c38f15279ecc6a14db0aa845a3507db5cbd2991f214a547e22825aa6b1f62af337643831dede384d296adc92b136e92ac01a490200304f0efc581ff58de160d34978b9152f793e9da0e49763194164c6321bf74f09c65427dcc8fc2ca6966a2529df423331c208d0c32e374afba493575ac3f98ecd545b7a9b55b52c25676a5c1810c342bbe946538206f99bdd191668dc56b842a18d708d3524966103987e758a42108af5f469ca187f701e631a684c916d427d75bd67c4cc7c3af934f2d0afe1bfa5b4feb6aa78d9090d55632d5d0dd6f5d080da9024c1330d12e62d20c7523e11d1a123cfd2045f4becc371410bcd26245b028578badc2a8713f42c471ac22055121288f266235aa208a44ba7d7cb797c68caf6ea9ff1b7bfb3ad7e769910767051821cf23b13200e3fd1bed2fb8dd6e394e547f525b0da0764371679b213e24960a12d4f6d0b8c7cf60a23d19c8f27afef3d2f8573507f5dd7a3bec3dacd220764f335e73759a3019078df807b5b4ba1656ad4d9de525c7b32e7f9c23f49920b0ee6d7698b1b6b60ce0f900a8ba8746d52b29263b712478d03c4a5fcb78761abfcd9ce052c852c041d3ec0a52ef616b4b578033d9d613e189f94703e2bc65c1fe3db5c2a2d0f18565334cc7e39d5dedf20d101f0601f030e75075802172b832837ce99614a12e4e69d22684f9c8b38b5d7a2a35ea4b78d4a6f1a4ee028deeaf91c5c1ffe6be06d8db4bef139eeb4cb8bd87d239dacf6b9355522d1723d014148b076dc1c54eaedd34e9a69222ea03c6f73c173373c88c699d4dd3a6a004b6903cd1c720881d01bd08aa3addf44b000a52dce0a2a5a3ecc0087f177557523737310c1f8239b3cbf68a8cdaf9dc933b874eb1b247a5b581131e78efd6c225570e145f820f2a866e44a0148da05520f319ad2f689260f0c9d3a27b52fa643fc33d1591bd37b8583e67a9d895a37e99c37012d815b7a07af7045233a8c121c75b284aada3babc54c0ed357c3c0e733aa997b624e52d861f1c0d3efa8635fa82edfaa94a872986d60d61d28f49d662c4442ef3eb6aa585350a6df69775fd84d000e9c31c80e45413a6652de8be38009b65d956078deb0d052792364ce58b260a45650f15590dee549608497164285135c50c85b9f33b2d3e9c24d3d6c0f30ed5b331c34e55055cc6affc9733f90fd59f7db9bfb20e96e77348f8f4c414239987c5d25f59f215d5874f779c30ad82f45b0c6658ce726d522e03b8e74abfa85afd2924a12a20194d99814d6ac9d03d1550875204b31a661fdb8b1277800e602c3e53dab5af1c334a6abe0fcd2ac7106eecd886f6736ba02f8f00d10584a56edcbb5e1eac98eb3c47c3b1f9ecec8e857b58785c8271cd65f84cdde00802caf261ad0b686578b9a0d77985e9c6324ba4fc0f7e72f69fc82712727c918c7c169887b58a69748cdc83ae966e5ca3afa8b3ba728aea6b49a3564eef638ebf464da45abb39c7a01ba48a844a815c718653241b159c2ae4ee205a94cf826a24a958b441b35e7ff8ddbec5a1fc30cdbeb8dd9db386f7b4033a981fa642bcc371b43b65f3e25eecf86e0274b6a1d254b92aad5b068d232bf800466b0b17c9d2927fd93fd1da3f4f00e9f6dd09c879c0616905916efa870d741b7aabe4948395c33a88c3e4a89ab19ce7a4b7fa20b3d49d862c68d2421fa656a00e28420b5ab8ae9ec75b9c6b95dc64a345f28b75652863eff0b4e9a1191b304f1052c444a27e83085af17ade7abd6bac83deb789ca6fe66738529c5cbd8b01209ce51bc6775c464e9a7e2701e680c85af3cc1ba4bf7e788770137cb3c9fe16a64998808a1fcfdffdbc7bd5a5840b1eeec7199e2f7d1bd848f410610b4d18220c93de07ea8a3e31119ef01be80ba681aa15cc538b5cedd711e2163741db6a2d078bcbad4aedf4de934323dc09f8ba1a8c942cc959a704c6ddcbf4fab27d18b7028da7b48f056379ddd97e53d299917a898ac78a3bff93571503378ba3ba4f20fec2608e13274bd6a5343f677d6877a5d86674ce24dc8e180f46554b3c2437f7f7274d4d427f90c4e58140d0748c14279bc52c9d1e2da12505ef10f7c7f357bfce9ceea5178c38d46c487aa2489fdaca06b1681783da5eec3ad8ce83975613b799473acb770306887d8c193e6c2b2271e15f6ef768be2ad537b24929b8fe916fc0809a748b18ba2397de95e78acc3e7689c743908bccf372a592bf372d14f03e58dcf5397b1f1e9e6bcfaf96a6a68b89b91d7a46813f578a9fb948f8e4a21622fb15500272efe629ca7d7fb1e263e0688a8f2ed03d44432d96154a271f89d0323686f2887ef1fcc6ea2badebd9b3007a769b6881374a29709a644a2f8f32ba14149bfdbd2a18e6604ceca3dd59b627fbc9780db7948b1af8d5694b2753a03dbe691ab19785349daeb77f2391b0c1495ee6a954b38113d7c301c808ced11164177ad83d400b199d6f43513b5ad01609f2112ea5beb47b18f04a6adf8b5c7bc1fcf2b56799f12f83d729e1cac8c3934e4ce4e82a93050cb2e7bf1cb31a74f6017797f0a10022cc814c4820111e4e2dece186565f625878077282837c64a40f70ec355864b73e148ed96e54c4fc0273cf3309c7b92435a4536fa20d9a1cb272b9f7c04a21e9bdc7c992ee629886e7c9509e6309e6430b26665d17aac0c407fb8bed63d68f01320896cf57da18aa43c4033a359b9dfd07fad23f29f6157e71d241e1507ec2fc30c8584deab594e55e764cf7912db5dcb6d218c25297be658ecaa2a62f82d6e3984115296e7bbedbb4e78d833063494fdb5878689fe47dc46d6b39daefeb534ddf595d0edbc089d8ab7737b6668cd15a3a51cae4b161fef3883f52f2bd3cdeba7588af9390629ec4fddfff4697def50db28df721b38c566f57769910d62ee3511d116f0bec5ad87702a0c18ea72acfbd3bd334062984c24a91b7e939dd9cd78dfc25349f8925083703b118699f7dd8b51f9279ddcd931ca4be27092494917a75753ea747b10eb23747df89c1c94be43be7f45116fb70d29a2001c32206f69197969348f1aa936e0aeeb78a228f705a7b194729f113f76e02ab90f2a3bdf58e1be7a31b6a9a6270072507f5093d6bc18112441c555ab6edd8bdd08fd02152df129d6643d92b59f5eb272cd6861fc79282e12f5c2055ffea1a16d608375fb43f68d0297de3abae792ce0fe46ba515c2782838e29d1a8de5e9a44d956875772f89a90a8fcd21883cc280d550c88343e0c358489237c08e3fd64bba7dc080a9bf19991d3b9056deb1ce5d7466b8b4d9a26b89078c063516d99c289d312e54e85ba6633f3de3c5af8ea54cb7472bc8bea61f8c611a93cbacca9bf2af06a5befc2a2f6619a3a0f33e22200a74cdeb74538d18477d083834b55382a4bf645d852cd675dffbd0df8adc435f7e2f262770fa98e799d002cbe34de5c46e44f0c68419e1b1347581599e93922416a90d639add', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\xcaa601f5c1f152fe8b42d80e32a212a0', '\xa9f9cd4d46e869c6cc5e0171e902370c023810cee2e147bfacebafa5755c13bc', '\x4e2439a6ffe3f30087a970f478c343ab', 2, '\x4f45af112a849ef2acf6613404e0eed680b3d752e1ef35ad90a5f595c6bab6ea01e157bc1092c0115e99af8906f5dbd13181953668bad946632a08e85fc2b84ae53f3b73faee09a9b04f14acafe8ed37d316a16f4b80b66b0e8bfe46846f1c043feeef5790825d8c3d39407b35436a36cb5bea9bd21374aa7d8867e7abf53cf32f20791b785e42a073f811c8efd2053963f863f014e53ccaf90360e95d3c533d863cc7fac6b2bb760922404b26eba33e35078ddf25e932fdb33377c4656259787433dfb55ce7ff1edacc9604c96d105d7249cd7099faeb6b319d20b9c057a1f93e64ed82aa65de52d7bdc8dbaae1319fda4a7d7a89a6730772b967902a633c5f652c0ba183b1cb52d90093959ab25d9c2642cc00d051db50d4c788925ee4ac2a1ef4c74bd7151216d9927054435036298e6df4722a1a910492ff8d41aacffd3fbeb28194d89a8849a63ae9414892b2ef156c668aa4ee03617186f06d5f7baec18e97c6a360349b6cb0c25b1ee540eb15bf8cd75e7c7f05d393654424a9f083a0bccdde46ec0725697ca6df74a57d6a26677f037f1bfce145fa9d31be5a55e4e5bc2b17ecad36d7b4f761a82f04b84d3afda68a9df961fa13c48881d261a34df3d40de9b35ec2d7bdb08391a67c7850e3a3c7043b695cdef3e2628878e7346d1582952171168a77d93a23b4e298121672fdadb209a6365131a37c70e1dc4477e831d547c13b1357a6b1ec934ad71de18b5732740ebf843a9137a544d2b3aacfaa2fd19727a4efda52bdb85f6109cb6260c66b728114e7caeff7783e58c58a47cb086331ee2da68b7dc319bb1b09ef97f5fac61d8edcd77ae70875851f92a10d4a9d09cbc30d890bacecb30fdea7779edacb24f5a0b371ef2fbf67d00eaced00ca4e45b23f3939487f81cddb60fee6028f3e4f73a1c1683cc53182d63db5092bf5dfb51bae4037afff79fd0d899c0a08f2d9febe1c220fa0f65bac7ba5f9e509cb5b201cc8862585bfc8a6a8e882fd9506d5432e1cbb75a659b3bfd681989200ac9f56503a7888ea341fcebb2d1255c1678628b67b5b3c77862ef125ee7cee9d760cf5fc99466240d6f78e7b8bcc58b32a9df06af711ad6f214f62f651d7a5e9a9221d293386681d6921ce15f38d755a64f37d8920d7673fdc50112cf905a588b15f8986d85f68271a927dfab05b222207a6fc54d91cdfedb943c35286753c19bdc7fd9a70fcac9e3155a9c71dbb33ef93db71710af900d9ab2a39152d8be58b569a81c6a80c4c40f6ead995b089266c06d478272d059168fb2b51baa7e9c47fe58dc374978cb6ebc9408fccd75655db8bc18e521c779e09fb6482fab24d106f028a7c28c92132c36ca8179fbb0a767494f2ff5da981484ac2fb1a6ba3903018cf732c5fb72ee81c269ebe7bbe1b306e89b007b54bab0be8e094dfe78b11a96dc1360ed7cd1fb36c898d800759adbbba55a0e14fa69ff633c4c2019972f2e4f75541b9893016deb882211433d8f210db8ed111f5155703781d9ad4e94928b312f3070a9d9975ce08518cc7a1f75086d8fd88759ae7d7a22622e881bfd87d65986ab64f2113bb7cafc929a70ab5304756ebd4dd5e9f99460d7e029b7a7a6fc8f3d18266d3188161ff4a748dd7898cadd31a20b46655e96663a114ca02a4716de88fde063ca9e8eb6c1ee4d879160ed045f550bbe00f8b62894f10ca10a57cda230c78ad24d84b7892c30f5c269e6b48e937999a594b5298fbcdfed82ebd36a9a1fe3e2085a160395519cd5544a9812dcac17e2e501fba3896e4b273f2a7e023ba7d0d40ad62490636c5abd98cbc6b9ce7c02d8e040a70b18d2b5552c6da09041b1cff7caa2c443e77a3fc49452901b1521676e03480d3278d55e19d62fe3a56c3e273dd67665aa58c95e7f6b83911bf4f028cacc9e5fbe46aea3114ce007363e71ec96175fad1b421efa1bfdd88f32374aa0acd93cd219df3bf37aa0815434fc4daa45ea2894c8045508b009a32adec3dd46dd2097ee0b6ea1db2986dcc9a92fbc4b91510b780c76463aef34843241e8076f4200d180f2a6fa39d867e926c71b6aaacd5071738f1c0b60893d0a9166634fcfdd9931212e3d7d2a2e9b19cf7069a09e0a84a6591873a779c9171131483b410d8a96fd0f15fb6da9c2f1395036c42477beb21d4f1abe63132419c98ed3e72252f862ebffeb6e35f20eb2ecd8de82d6b35cf4dc251c9eb8fb8666421cdb36e8d3342c4af573ba7245a99af6990a59161f2f8afa9b884a8fb22a8754f0c5e027599663ee0b1eedb04f19b92c89d7b395fff92b56d74474c959564537d591861febd16a3ba40ac9917805ff5a771e3dc30abd258a9c8200a3b09f9c9d0df4dcbf5bd4a0b0ad9f660ad2cc52ee2cc8907b58758d65bcbf3b28b6a71e298f8d65d609391fa07e75734ef38d5fa55ccf52c77f8f9ca018b8d20a5a6ce8ae17ab1b011b6ed2c872b5512816f0f062f772cbc46a592dc97c992a7caf444127a0deda566b01423c4bc5e3c098f7576fac6e42ab94f4046456f51f4e4be1fe5e4e4d91d4c205d620624b47ec982965ebd82136f81f6770b61461ca04051abf489e9145444f5f244a782ae93f4580f0397485dd693ebe72cf81473a034ddec6cdd18e5f54f4360309b8500d7928897fd8b4dbea78a1ea7e6e5f226228d376ce15be4f65a0780ebc5285787a29c703e45c27b2c8fbf877a55d6ab2607cc179f98d7fb28d8b5e60fde512667bfcacb0e28eca9ecd91118db54502693a62269b3c6001af8f87450c02d37d7427c21121cf2a7a0a7b52302a5dfa57f0952b3db52290b1b6caabcb422e6f61bc94ddcea64ed2b611f5852d3c1c3497d11ba2427f7d5561fab3d33bfd3d2c103e1dd71a101f8084b1e1650bc7b23d96145c2f664ef3989b8b306297099a2072e7677d2376cf75242d8df611efbb51424dcfe85b522cb1ed748379908abfb28b80d59ded996b257527d8f58ac02b940762234bde07a3e5062b8cf25d56432415581ed45452302c99f681eee12d1b81531ca9e2801cca4024cbae9d2fd269c306e90b28d45699449d6dfada0648f6b0aa4b145fd5a63d8aad4ee5d12d445faa07b987fe533381842ba51600b2dc953ad2546837cb8c2b07c3ca599fdc806b2d95199c0707ed424b928b8160bf09eb70b9e81f75814d11567e27ae52b511d61b80d03ea0b415c8eb604eb3f08f8580df56c4c220363ea44d73c3722cd0e2a079e487f67b5f0eba55d8a2aa3ced3b6fb5cf25480046047368ff82d40fe56d25748e63f4cd5a18c48746b7a146790d7a959d99626d226233ed001d3d4bf0cfb855c468c161d460619e3e0b58c6e7480ff78e654e062f7ea19d9920408d418179bc1e533127b6837d1886cae0d7936e5d650cd268891e836304c2f0be5467696eb6f71e86a1b7674f341cedbc5f2e9a960ae7cd01084f173de34f062bcc0418f2d73f8d0b90a73b77b02d11599f31338b12af9dbb82dfa3c562459a18f7209e76f93cad48874054699a457ca27483a7bc586430f4eaf30d07de872fa777b687bb03d5c19fc81a11b4bf1ec058469a70edb3cd400cb7a1580b5a22f4d88180836567f84ed9996ea33e4f2f9521cacf39756e3169114c750a1c7fccdb59cec059465550f0497e94f4e94e70cf4a55820dfd4feb32530a1d08225cea741e6435c1c71293141f26b793302568548b4664ff2ff731b1d683c418318d76e0657cd661eb1f599ae91da35b521b3a910da5913d897ed6f001d0c7894e6f235902206ad89dffd19d9dda9416640e1f953cf117578c34df43b9e63c45491ba29e7833f0d7b519fd2de82e72842a8c54104d521ef613a4f581db913a017a697ee84cab3985cb978100cc7fad01547fc6e510983f34521e28ac47d638cb7d3b86cbfde7a3079a50809a0cf59f6cb38a53aac3bdf8b254444542bd1dda427e890ef45fb076d4af6f64041493b6f72934a7c32f01f157e1bded141e8337c7c61c249b203cd2aa2f8ac4804b208c58660e3d3e092b045f6a529f1e932793fdea48e8547f9f9d40f6fecf381b83bfaafb80461c865bd323d3071bc10d54233cd397fca02f58f9b20968205b9af03efa2bac5f20de146bf23167e6e7b18811b961e4ff5eb3ec48de3e6d905f86cdc4c64768e3a31180d775a59c76ee72279f5b6ff325b34df2a4ec6b4c1d235d4111a8e55dcf39092d9e9a5c970b932ccc37243871191aa86b670987614e3e0a8455b3b9500c1c6c7d0f57bd9ca5ac06f15271546f4493f8e8ed10999f0001f901419387ac7c0c3164bfc310c3acd29ad9e785dbe0a79d6c9f6d8ebfdb55fd1904ccd983f4e2a74b65f76e94b759786553288206e8e8c4fb8a2422954ef8185e2bd73da8cce9bb58dbc843c6e21a0414c49cbb7fec20a42c1c74df2d05d59ad6815f069c36bde524f0e899b2115d9a0a603f7bf7b869605df360e8c89fe4cfce21941ca55fa2de980cb0e2d185d0ed920e1aadeece1849bdc4e36edcd281c17616cffd1c7aa1671d6d01a349ccdf919b79e3166c14db02008173b8c002889420a8bf50aae1434875b8b33c9aeb2fb68a35f8dd067847cd7215b1216e64c8b7911298141b1bf82f160f2e655ef10b7a7359376105790e2037a370ab1285f625569efa591c65fe8251d6bb8c6ecd0b128a88247b1263b999ac47777aad9405905ddeea223fb04afe554985f65d78b57528bbf38e373213d97cb3c9acada99224bfc36f09be6a9018fe4a0cf10a9450ddf58400e44172869ee44dae6cd62ad50c7633f46ba37686016abf88ab7b7c9333cc98176f7a3dae33cd39db9beb4cea4f1c20d34b1967da7cdbbc536efd6b9bc6a52894cfd3ae07adf520bf115fe86eac3d2a41e2c4c066e19e36b61aaf3da8d9d13877ad584a6b2ef75b4ec1b8faf3249fc13330f428c55929019ddd3a4c657ae01de6f21330aaaf694e33e09aa0ecc4bd0677705a8da1d58c344ed823c7251a55a4469b74e1fe1330c2fe5fde1b9018a196ddeecd7d440151740e1277dd7c05657af883f383d62a6a69d5373a5c82fdce29117d8d3a7653ffad36a5aebd795866cee6bace31776cf51b52ac5542a11263c0e50f55c388c1bf966878676c68f2619c22bf48f36578ee84fe84ef43e61061c2509662c86544ee3608d2e3e3463c2906227cda6ffb5cd9886f81d4d8b64339f3123ae912a0b8430b59701b5f94195c61c9ff000681a7c71a1eaad1c4931169984ce9dfb65463ae5143fa6791521e83626f1d194c2a4175180772ecfde740b726f858fd5896b5499d046b0d6bb5ea22e308fd608f5c857050ec1e270d369362b67d38c8248193d785f6b9fd0ca72c1132d6bb78ac3807da1f7e433d8fa1f9031778ef0dbdd94c368dfbfd54e58151cc21362aad5f2b255c6309c8fefff12d137ab47109d68a6d007685d6df99e54cd5061b2a6a7f1aace31421ea968b92f774e05470c122fafe23de8379af78c42b229c32007e2a31189ae4319a0d8239f3ccdda69357b873e0e9329ba7fcbdd73e4938072d600dce7cd3d08474d9b8acb1280bc552646c95a804e5f3adf83c615d209cbfd241c3cbafcf95c5a52d41048daf397363a3ff8e6aefff6c7c2949e0acbc5a3dacfd3d98772097b368b7c8a13ee3da70f86c3f824e51acd30549a7933feee38504ab1495d3e3ffc92ad71b771d5567d358c2a313878b07b963ecdd7ceb97956593c8895c7f3d1d28aac4c21d906c454b53b390df20c41517cd1c96762ba5580b1b0ad36f7520b884f1ac7fda1e98056de4cfcd5b466d2d6139771f74f0e0969100055aedc5a777b', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\xa6bfcf4e8f5b98fe937043b140f75e10', 4, '\x2439820e2753054c645f3e648a8e3fc2032b1c4dfe88d606414bef0f73f2a4cda719777e39ef6b99a5e0d4e09c3940c7e466fd2a3ca10e10a4e76054e8b7d13c78f93dc12f6be6e72476be40805fe5112239cec81a35e2441546c22d98a8f7f2108848a0b5b795c2e41fb3acc1ac609685c740353618ae60ee356fc75bf94d0be1006086d34756ef0af4436316ebce8fecd37970ed5b32b38caf8a4ad372cf490213befc69b002125df255fa5f3da2eeaaf8679bb2c7b87535772f7e2761134fcabd7af2391a09d663f62b005e16d2b8c029e9c793e254838f63076ddfb9cb93859194ce18b59c02ee02ae0f928798296dc027d563002537113b52ea92633c52cd090c9641bf2e1c21886f5c802aead491c253a5626c67470b69bc02335fd13163595729cd97f39c832b14891f4302e01dbdb3409a5d8cbf7d1f265b1aafe695a535bb72541b0ef713b30255c693f4ebdee2bb59c30734ecc08f5bd045bb5a63a12c79a54c5fbe57a43b0c5ae50469da26c2a83efe6d2de02a867e8c9516256cc78a1801cbfa14d84192012a040ad72984f8c49a2ebb08fa56594399115a32422fe17d668d6a585b6caed7c93f547ac8d351ae6561682bed48e2301e693aff79ddc8bc787fb791295eac736b38a4a7f8816b7c70a032bf9930e3f48148979d71d2558386431881ed74d2a43eea10bc95d9827da3505c7afad125998975d11b12a8771b23c375ae9c764262967022a803', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\xa552b72aa667e07fc1426e3e10a796d6', 5, '\xb705f9f997d4e4f660f1c668d1d3c361d4638231134991340cef3b862b8327632b1cff8eb600af314278e57b4106212b3a177c5357166a3366ecf8d0bc0d5733717b6907cebdebf9a0f2f3775aac92aec1846708d848ec2cd9d994c32b775601fc57a71df9f844bcf22bfc088bc26bf73df3ed76171860fcfc208da5d1da18e74d536e8e3f2d41b6d891b49eed3af3fde5c4c16333e8aae6fb684a748356132a2c27dc3db4b74386d8c9adf988d6965b7f05758ce0d995ff8a70e9b6d81ef7d5d149701e77337c4ff304ac9fd62d5e4e6dfd5d2fd4d18f63896a6bbfef94313c155e262e7e62782a445db2b257d77264ae2f2ca148dd4825e7234932961d341ad31bbdd7ea1644f5c2dacd96033d6973f9411588fcc65acc4c689a0abe41abf161f2b1854a5095a7175890c61eb4b5b634c39c11a6a862121bfe2667c055305a81c7a1113428f5873be7b9d3acbca03593399bd0e62e14a0e5dabe995e1554f592e1ad3feba907a393679e549a8fe6a375554f6326d9a49fcce0a9ddecc19038ea0e6249dbc492001fd377cdb99c19e91b6f327030ea8b566a72e34031b1e8891754a41aafd56b01f8b4cce704adb4f3f21a7906276f6281f586de27427f424e83beea39ec39d2975959fe928bb09945a3b72307ec5be2a14739bff5f856a77652e2e1621d62697b1c3e5fac12f308161bc772dd05ea56abd6ce2e51621d273e2f5157f82fc22f4ada485aa48ce53ecb', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\xaa42b425f127933fb2534d70bfd3e1b5', 6, '\xad03e75122bc9f597158f8e741a1c2db47ae0344af7054cebd215339de7be8f2b0c5c0f0911f742b157f65993632ed5e195c267ea1bccd43b369ce06a403ebe6a86ed265087d5d3b402a6013ef9d76323fe85016caadebf85facf9fa8878d915ab1e25733db0f37f0c68f9e69174f5152afc47bb16e04049721294f5e04c745ec3069e0d9e28072345b240ca51ae940aff40c9cfb4bd1b7c0ec271ede33f98dae9f41b5fa22edce1cb964b8a7eb91d735b4bdd3ae2393dab2c9af726395b6dc2832c34ea990eb1d0231c143fd2caa4dfe8469ef5f139727c3329308a541cb46a23e43b39957d1411096cdd3e76cdef3a46f8b9de52df38fa04634c826f903e0525764ba8e7af5eef4389420ef68e1d8aa6e1502520067ac3887406385b77df922378c61aeb87b86e79a0b6a30eb0b7dbd2c99c316895f51d48b31aed33131517bc488e8730be85e0b114aafad2599165d2118f84d72796ebc1ff43937cdb46320bd09fb0ad4ad09dfd6d5ab663fb20c53cd9c265346ec4cee3053ee297cdaee6ba1fbe339f2b5f412f3de757e067b911be8a76150a11b1af5c92db73a3a8feeeae187f3ef29d4627a21f8c921219326a5eb69e6c151b1a5ba91e6ba3a6e6b92ae947c20a8677930a31d111cf75a62e6a0069c2ccdf4657db286932d71614836779bfbe445e2c06518823f51673e80387c6b456dd9032ebe2ccb8ad3261fd68c57955781fbc1e0ce90c18dd870ad374a2', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\x5f90b69ad096d2bfe94381d3a6477510', 7, '\x55773f53524bd31d13a6a0b0936ea18abac99bd2adcede3908bce06fc8f518b80cae1a9a269859e4c8399118cf780942fdfd3dbefc5ff5c4b9e269b7c75f81147e22ac32d569b770141342ca5d926119081ddd8a2023afb8c9de5ed1f88b0529b56770342d2b6bb672b82b61e702a4644b2daade997506713f1f50fd903958ad995179b4292bfdf22c43157b9fa3da28f7115c7835438fbce7fed2974b3316a8c438a7c2754fb098a9c44957f16a0bbdff31be617d5d62b08e956626af5aa5620bed3e482a7bf746dbf2aa528e058e6f5ffd9978cdff0173d11a854cd7cebd0706ccf11ebb0854f78d3e160d9f1bc952df6a93f333f426304ae483c4d490fe4647f5ebd4dcf44b23cf6e116b18902efa3153706048b400c3b6252283b99ed54941cf1cc841f4263b9fb4be4a688d970d06b3925d46608e4aa235c56cfe872b322f061c3dbaaaac7317fb0eeaf5277f58b337847a609e47285e19463bd780ee9b91b54732c36d9eac33424b3c067d553385cee1e428e9998ed36d7ac9cf64f448c55e7534e2c62e147fda37f90b6537af2e14666859afc0e293a5ab9a3f84317298b7ab87d484e7347d69da9d135f8df4f529ccb4a25b266d4c364508ab30b2ffef796560a45242a82b494bc86b91172472c1af56999a4f154909965314c1073fc952ab2c2c259754b50a003f3631e48f21a399613dd59c9f6d241e52f8f6ca8dd4d133d6d607ed4d7d9b6e7ad6fe3521', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\xcaa601f5c1f152fe8b42d80e32a212a0', '\xa9f9cd4d46e869c6cc5e0171e902370c023810cee2e147bfacebafa5755c13bc', '\x76fbfaceeeed3402af3b8f369273f07e', 3, '\xdcce213944fd33437d37425d25766420b645af82fec0ec24e06bd10e1c103e2e5b37fb08bdf4c79f4acf056cfab20d9015eaf34bbba391285bb632375ec6812eae3d65f8470bd64bb8f9d29b7dfaecafd0f5e635ad80a21ba3248b6ec63c033fe8fda4720983114fdde35ef46552cce409e8dfbc36ca4ee99e30e685b509ac533ddc04b3a6b429cd2da2db843efbd86ad4e9fd0d5f31ec24d52f213ab854b18863d67e28dc5a7047d2a2e91acea444347d438cef5897f3ec7dc49c09e31e20ca22fd6dfc07ea6327e602dac9313a5fd735e61fa634004cfb6db0fe6c5614060a41322aba0c06eaa64c0b7b01e37b056de3abc26bc38dc91267f3b718c7fb10dff520a6fcf4b90bdb5f750e05e8726f0bb8e59571b8f6c661d34f04071948fc1176715cfd04c8ea36cce8fc3feb937c58678d59cba37eeadb39bde9158fc3d8606fd695c17fc20c254fc24018a168318d5cb5c80363120c452529b977803c5280423e2770ea11e499fd5620eea1e9f07ae821e5ed1e10b3d500a23f980e43abefb80fdae866a27240aca600c68f54a66c0f8ed0d1dcd4ccc3f9cfc631f8c59578f80c8f6aaadf7e91dc825dc557ef6b307afe7a9cf784f1a04851f7589c7fd3136673bfca4f1fb79475ddd27cde8970e15531aac01fb5b233816ea5db0cbbbe7a72947d5cecff363d16b0b4ba927864ed4541c705127d18bccb8d1ea2d09b276b883e9acb64b6741ce4a6ddbade60321650ecd143e8713aa7fca5a8faf74236b34e779a54672972a6813de3bed2a851bcb438285603c1c443295bdbdb7534a7d01431c3bea059acd089a17d1d25401d1d6f8f8ed2eb188e0e592799ff8719c1a1c0032e6bb7d3f0c18669d53c0c088a8d5a47f8c1e525f9207c7f414f721421d9d1f3414cd18acf5619ed0045516146a0f4ae68e3735e4a068593452bacdfaf55577a8f26adf0f3e3ddf7c162f6bc96cdfbbcaa390c8795a51a7758ef7797567ce110565631ed144562058bf97b1f66bf123de985a313c19fd9a48abb0c292eab991b9833ce03a806f3cd6df59734c7edb8ee7448ffa79fbccb32dcc11ff1cbd95fe07fbc4cc5e73ebb3edc7c1840b970e79d84c4c4bee27ca1d29907c33f58770ab125d06d689cea1f8277fd3ece155b27a89769f663e3ee8ba452716db56b91af2d5bdea6269c59e83d100ba16428991d19fb1d8774436de86c8f4df0deb57699c612ac4a9a42ce2e39d12f47bbe8813e6be70001052fd293611ef56594e9ae37b5a1b73357ea0558f0e0dd1320d60f5e54951bd026e6ff68516c1dd416fbdeab2300e72fd9e60b3affa3e584a3f37330b1d0fe9e582790c9674e833c90166323eff249d713368789e35e9558259703d2b164f80f50fed945bb9b921f8acf55ad3a48e56d86b5277e10bf0e1df00895579a532593cc0cff649d7378e31912b6929cffe16a6907ed692f1e23304b15c3f5f9d4ac27025016a5aaebcd52f5bfdb696ffe99cb08ef3be70bd2c803fc8f6f6b749458b87d163b4ad126abfca626b75eb61aa06ae0d578d0654efc774fb27e3439f93e03c7893857c9e65e3c5209f7798b28e9fc20679dace26521fae59517cae0addc3aa10380f8fdf263f6764a9d9f2278a23c3643c3d6bf8ef88a1f5fdc887c6b9dd506c9faa0312b67dace10509255ae365395c8466374b21418ac5406e424a5bdcb33b2042fb42e461b6379a40a87ecfe3805f0a1cf14943b511da5024145d3b2a5a2596a543b0bb91cda6a665c124a2b1c4d9df041e819a6af907c59f4c6b3db2a190dfe5702c08ec8fb30da7bd03085c95aadd236ae810a0d5f895c23c13c80be8d2d0205f66746bb827a241ded76d838f97779d111d5dda3d96d891e6d5e1767ed8ae3814d1872d4bf7e46c12ca9204a626edefd493a6dec0f936384e14370973f7ee063ad58a1086708e51d002667c1643c17d96f67f668675ddb4c704791f256d3387457b6a609869ee4c2b4a9ad6bcd3c83f74404178fef02851f83ca655cb56a5fc749f3eea8796a39b32137c0684e2a397e0e5fc3620a8666f6c5c8e9f58a6f8fe5c144d151fd8d2790486870be7197e43331afe67717d636ec5abcd9b8a46ca610f418bc24380af5dfd2a878aec67deb3f33ce9223d03815c4df9994eeb3af15cb27bd64f12675e1ed0ecdbd147cd565d8ff0b675c170c5fe3ae99b72062259616341bb996004fce5d5985e6d94c19d8b1c01bd46735e491e20550a993c5e5a7ed104ad4613d02b5dd66b9f30e3c1cd28f31439f64508362539645f76d6878f99f0d9bff74d2fac1c7d074fa3dae13f8f10f8426e3876dc082f7de04798d4f904e7420d49a1f395c51ecdfefadfa4d878800d8a3e42cd77ca22dc39762f664ab1732ea052ba5b53f9447a0d08f60e9a8a4e3454ed108d5d486cc553fb28b5592de322719d5fd03746cea70fdf5f89cef475022bd183e0bf95a0cb4dee055d1c2c5d19b5200789ab77eaa13b4db66ee2ea30e159db235f31fdb06889e923826fbcca463d6b60ce398705b0fe5223f918e1624a0993dfdaeae2ea03ab1431521c109accd0294f35a14334bf840bca26bf4e8cc813823290e802a19c9216cf94e2eb794a9986dc34da536eac2475ecd7d957eaca8d6aa272431b46b57d79f86f937c643ec154907184f3980bad64718426881922bbcd733f5929f9486f19685030f1534336e7f178210cdf926daf7c3710719ca35e458e602a3caa95dfc6b0302c718dd84134d26660a57966a3f5776825bdd98d68a2b9434c36083b2ed3b4e3fadb0b278a4ccf812f1cdb43d9413b6c60be82a65466ce154e7a7d17d93d58b421c1ce40efabdb8b7d502598f127f62bfe8902910e7cba025bf94847c5e7331f86ca503894aacc205c089d8bb7c09e38ca1bdf26892e95348e53c969e7c6486e2f17f15f7ac083ec97917f3c9951bcc4bae0136b26610580d36df4fde3f0378c343fca2a8d0e77ebe8a31f353cef857c9f1167e3d512e428b2136f7bc38d4e94a072c4d8c686e316aca1d510cbfd5a8f0ad91e4b1175748067d032a0c5f3da98bd2055c5fe2ba887e4cc716664152fbe31bd9689b6137aba98e386f0875ee9ada60acfec386689e895fea0723e1f903a91e6de85a730ae7c7d67d0f08dd25cf0e351ce9345c0cf830a3becc5bab30cd5d0a83e8b2964ef65b7ea4564856c83b2cdd3b1ffacc4a9ca78206fb84847c27b12313d663476280c9bed088b5ff5f19ea0c7496ea7cf69e90ea4769c317188968429292e962b1cf0b7d17c3bec7d7cbab02bc5deed4db1ba4813d02fda74ca86094f3ef38edf1f39613e4084f78f74782f32f5b8e95b83c0310b5b3705aacedb3820ac093b0395b5d8c857e246b1d7d4b8c75123abc08b24a6ff94bb62cdb90fb150490d3e64dc97816c7178f1e9061a1d6b123e19a932a71a9b46e0ca9f46d15bf81301c6a8e53602b9d79077179e5f9375182f76b6166b25ff2db47a4447dc880855cbb9791efc1f1aa2aacd870e718f132c31b2cbef1a9697e3e0282611cee4ed93717fd177eed80dbe03f82a75b36d965f10837466cf43eee9d9e7203789799e0c15cff0740c3fe2869a54a9d37671b2f722c6fd9c02fe93eaea8008622c72133ac2c11d85968e957478de008ff0fcf95dcf9b4764462ac2715e922ea98b0f3e38ecacce20f8059d244b299fa3e8a9f52aa3b4279fa08acfe2e1d034284e1c5ec818c0350754a24c520716c053ae50556751466473f40286d57231091b72cf1cb41b82fb184f43bed834b57368eba886c751dae6dd0c76b68bec89f6b8fc9cb0c6f4bfe92acbddadd622e52115b7253f2f26e110eb033aad3dfbc83976f730dacd0f2ab82f6d6192ca8efe4be9b8cc67438c0817f5fd60ff1299b5637fba8cd4444b3f5f7b83bfecad217335920ccf1ca0fda0cb08dcae7b7ccc66459719fa84b2367a70e07702fbfcc59be8bf5b25dfa2569df66996e3f5343a2c269bdfca76a89c24741685bc4f11b982bf078b8d431a020b2ed69ebbe8f1eb48a4f03f225bce6212191bc07d78a4eb8eb0f3f28c377157a6dfcd39ac00c59d51c6ec480f4ef08c03511825a7626740beff8347e5757e0d94988e6d87e770efb8a7c04b83d3e5838b335d07d5877c425af5899ea184ac5739e791268550d56de1185b3a23c090165b363fac139fc64e19ae1aafa08aa641d0b322a33115eeac5b99c106361a885eaff289fdabbc7ff50d7b91a561eb8bc796de608916ec598612593d57f2a0f77b46bcdde74080f23e1438a8f9df80b00a0dbeb256da4f19bd4aa2a9887c47d7b354958e8fba395fd48bfd91db93a2d66151e92e62926b32fb75e7a71fa99a50e076804eabb6a697465ab6c08c25f1ded6ca6c1600c78a7fab1ea63f1576910f428a0852c0f00f861598d799cbe04d152b018c835ef6d709c67e5aba9f39b31b9a913c9bfbe360a796b3c748f12af1e93031d487fc5bef64b624a95f77c356b30d15bb0c0bf1f00af33a6652fc8b4a7640729d5246095df2bd589b81f76a6e2b67ec49e02bd86343095e0ef14bc0b2f92e374126a53c4f2834d89cca2e3df810369f4222b00d4ed268eca9aefdd6f6759d314399fa9e32399ba513d91e7c338cf06f8feac50f6dc910ff7b72496446597249d758cf174b41b6437242e12a746a07e9928027f5aec483627a5a5dd937bc5007bd16b7b2284e3372d2b0529ef12aa6a8b41c8b1154a67e56174999d4aa6feee1b27bf71825ba3188791694507ca2fdb95673dc34bc2e191ca0b0fc60fbb44dec976f14535cd2a1b7b55fb6f3a751584d88bd0969c71ca68a5a045dac7a610a85a6b9f35c23b60a63b103e978c554f577619c45d9fd2cf31834edcbf66b736a451ff54fc8a0f73fa879fbd351bf9db9f48fe75aad35765a7b096ff8807333e746365428b2f3d867e52b797dd2839e4d064a59e6ec77c0c483e00ea35e8be1a5df57d3665178ad83517a36b3df15210bd2cb43ef6f8b71de658c3309c3e62316e61f60f0aa3d00d516e7a896a433d823b2a91674c17a6a23e8c253b1df70e9d2570979f700f0e227b44fd335550ca7eef9abde6f224b3e624b047c2bce09175b995782e8af0bbd20080854fa5a6956dece9cbbe1985d025543998482a540f3524acb233890334f0264b7049d45ef62e7d82a4c9dc5c9e3b8a2c6bdf9c0cef9fa8eee64b35768717e1fcb18d555ed22935393ffc69d23abfae158859110e460963fb191dde5ac1a6330c39bf67ea87b40de6ddcf222b4e32563c462022d733a58e80e9c522dddc9235abaeb90f87a050b097b1f838c3a0e2bf456e85e49ae361680493e112614ec49437d8f2b55b522705f811cf9d9b15c7ac563bf537644530675f562aad161d733f70a6b756f243664a73c7a980cec09de13639fe43063281fc400c38e0ef49daf5cc5c5a23d9435ad4bc2552b6dd80d1851318e13ea492b9f2c6bf5e5d14fa3ee363ddedff434dedcd6cc19f75abc56a7964c9cafd448b31618b72c99664c24277f627f722d78675d26fc4977ffe9b5f3cf0a81d3917d80d5afc061bbda576a85010fa34f5e623e179e72f3aae8f190434a6f4b263dc7a7d38a2751a573fb267f5cb80a90669bcd46c72506217914145d1550087caac0acd91d2dae0e92941634399f9e499b9deb2e4fb89388c6d31125ef8d6bff7f9736e318b99a5d1b9e941833f8c26c78227291ecf14a5bbb45b4487efaf21cf9fcd77cd89671a33432507c9a3cedfad97cbbf0489241f8cc7bd78f5471629e77b401f5c3f3c05028f7379067375a0cc9a3037c5f55ff0bf5d', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\xcaa601f5c1f152fe8b42d80e32a212a0', '\xa9f9cd4d46e869c6cc5e0171e902370c023810cee2e147bfacebafa5755c13bc', '\x3730751c5b6d7de15991545692e397ca', 4, '\x63fd8e48a500576a0b3a847b4ef8b82742d585f270c754ff941737ca944c5ae639cecaad1ba00870fc19b0f28bb8bff92e1fffaf9501f399d156bf93daa523d2a2de9229505cbcd7c1ae6190a8fed99c2337e34eff0e28758c72e656eb09efab2d252067d80f2af96f6a613354fce676aa629fa4a5a45b47503d2ed2fc8cdf7c7b203dfa995210573a5e360381d2c01c8d3a92012631faab6a8eb28c29ec8059709acd7a22ecff2e05ba26fb9c3bca619fb593cd6de28cd6fe24706b98fb640963d7cb0853d0e647c7f191f700b0bd2599803c5997f11cc7db06c809fdbcb09b8af0b06530408c5420b6811489962ad8d5fe7d155a1da4a86c0e2309c613f0ffc8c13efd410db393dc1de719c885da2196faee8981929b9beabdb80bedc7211501264ae8f16b5b9dafd7c196f490e8451d857196c4eec68800cfa79876445ba0ffcc064c1978dfd77693646c268cfaaa69382fd7bb37cec75b4c13670e2014f19ee389e6b8111223ccab7145007bcfa0f61ea4a469bd75e3eab4eecfa44c660257c461af665059e62746b96cf01285a92b7261f4f16332d1ad0fefb10fd6d15f728a9ff6e118e3a7f0518abb3c196e973a45e93feb28c20f0e572410e7b737c5e964ec00de84c505ecfab11624c4199e40c0aad25d47b3a2af8c53197255c8e60f6dbc9da36f33dedc8aefbf3fc7449c8b7754d79b52c5bf1148b0abb353334a87ea7ffc7b023db491a813e71ff40d184c16454f09e6cde3c23550d9f48b44d633408a29d2b1ab853877923e1cc08347be388c64133a9bd24bd4c5f2f43cf668b7853983883d2e6b0908c9ed8596b0d59cd5a40e5dbfb035060db81509a636fcf4799f4f1f410cf51771a93adc01cd400dcb7c0c86c6f90526295ba098c25f71675833a08e6e4d8ff327c63e7dccb37d5bb8e24056e170c316e38cc26d0d2a6e873df4346bdb06685e81e65cf8dfcf8c24888b7890d85846e754f85ac97348cad270c95a9dac30430a75e5febc4e6ba36a77772100177eac2b7805eb63b7a7e058ab78a8480c56a5fbe33821c9a82077006f06b60133f6b66deff0dfa8e777a4aa234439489c36162e5c5ba1c4decff5b63e54c75e6f2545d6bc8acdcbce90500632db58c52fcbb719020fd09dc7fe7a7e14e56ef4d702676410a877a740d396aeda8562871718d33318103be754f8119e0b40a7125dc53965cacf726662a893dd78d6c782b482f699539c770a18073ea1cc997d4f88bc26c81603d3f9c48f8ba1f702a20938a53bb1031d1c013d749b74955ef196a18fe5ee89e9194f6b7a9e3389c6d12373f4d1d12fc60fa9744ee99e15667da37ed67e6fa9a9995821f558d9c4f956ac89e7cd9a6ddecedc06858faf68aea0a0792e9efacba352de7fe383bad482dc16fab0b1068f8a73f6ef9ffdde23305c1ad586a81d97d425e4245357f38ffeb8dc2cbe83dfeea5ceede785b26f74b350f7ea8e950ee736f7fbb2528efd32f2651317dc25ef20f0eb69f39ed0ecaea8421c320eb23dfff41dcb9f378d969f7b76e18ff389998dc13bee84034d0181b52eff0bc2afba8b93dd2ca0b62e0d380927862d222de5435a2cfd6e5eba9aedf3fc120a966a3d90c5ae8771b9a7a9a0c1a86fa4f910a7e7cc1c3d6865f1ed9013721c258a423e7ddccfab356f83b06575eb117a8d64f6c1d1a39086b5ec0ef0b5609fecce8929c8f6613c0409f4c8bfe2c79d19ed3a147e0ff7c0d48b3ccb6d1be22f638a879c4f9d6de6b067cd9ce2942371fba4a8376813d65562df0bc017bfc8f2abb27553dca8b704919791e4926a9e8f43cd1b4bbc8e168e55278d83605cdabe860187a6cca3341566dc0b564fda26243aa68d8acb206ca35bab29ffae573306a8ac580c3477672741c75c2d9cd3dbee238d607da6e2409f3875f18cc9915b8f4b1377b899b8ebfa2c44362bb952bddaf96010330290394c10c01d8fb1350d97ab41d7705353299b0eb3064edfc5743c8fc6161209a7e6ef20751f6296ab24047f4159de94621faafd1c60fb6364a4bc004a2c1b3f6be4dbafdca6dfe0c738e0298d314d3d35d58fd2600768b17d07b8075723f1204849dd5909e6e5276e1853e8550ad6008b2174f81a0716204e805dd780cec0599d374d94b30acc43485d5eab894e589783b1c34e8cf0836b46c98d102341dfcbbcc7ea346daf69b1547f2a615f5ed83451ab705af7c85b84b04aff991dc877d8def29969b3d148182642e893da1e36f2401583b6832fbc0dc8c66ff1efbff084543a4c2eab29fc5cb78c78e29925307c0e1477c92faa67dfa531eca37da7c154eb773ed9e49847081083e2fc7294d4ee8d147de1bed893010639600b5d36b12a30b9d0693f9b0e5117cbbdaf80577485a89128dd440b958d9e481795013ecb80711f57032460723b1c90d433080abbe02da5a894b0f3c342e1f86bc351ff14c166a0068c43f666e7bc040504e64da58d9a44dee4d7242b524332b11095c57707be234fe630079a9a3fe234c78841c176023ccf85d608bc1306ece4849b0a9e4106025db9a52ae33405f3560b11929882114a09e09a53b129b723772d3ffdcf578ac91e4b1b8b95c203866a344dedde4b4b375e0df5ee3ccb98598646a628437a8d798d15cfd0ec82ba3dc0a8fc3eb1c3f45278c4cf51c26e6a11b93b8e04cf7834c924f3c5a25db2d68ab8ef9406fe868e5a74a16c16f58371010bf3e56a766828c1be8e96bc4cb2d16b626d9438d345da02b9cb0d16356039caf0f1eeb791d00eed381e2d0d1f0542a83b0a84d60f5648d42985e0b169ce4b4bfa0b72b81d5f54f4f5316f0cba773857fcf1f7c9b9fd600ae1c51ea5ba6de334a133eb344746de98a89bb6bb8539beceec15deed45bb2a514c1985b7a6f3cfcbb4439aab34f4f540c1e7aed537a92d1f2896fdfa8166eed49f7219c308ea2cb7e0c6aff79880c3591fbbf8fbec8a50a49aff1b00c7a21913ce048b6a379c3b63c2213ba66b4efcc3d23dc28372b8430479886d9a5f7b7a07d7188bbb19269ea191dce173cdad7abaa0564b01c5908999dfbcaa280682fa6c091858eb1984528a1f2fb924c43e758cd74ead76519439d980c274603edde444b0019bd1c1e7160f560fd47952201fee3a2542b9e8be99ed43798654b50a8987d1c2c7b985c97c44289de14a6ae3761e8a895ccc19a20b010833278449bd5c29b51beebcc5d71334b6857b56c4af90f523109ad53d0dad561d44abe3d60c78b6ac914668c34b3889957c683481223e28484b9ae493350b3efeac73df4ea2d45f2eeb89f3d089f7a3ff1e6ed949581c8218300233fbd3541e2bcdfa7b8984a13192487baaf497e23d6362bb03d60213938ff4731db3c84eb978d6b24500d080297caecec73f06469bd81ee934217acbb36aebd75192734bc5d29714ac4aa9ec4e9d079cbdea89d05fe7c41d6d8c9a9c3e8832824e9b59b6935186a1ee1b52d1298d2c94a61162155d0a6521cd18aff8eb068f4258ebc173e798eea298c271a330131e3b283eedf6522e6909e54d2b5a863cf9f836a88556eb4b2b3b67727ad5cd89614e42363960985dfafd16166121fe9109cb7f25f8eec27c52bb89a5600edf1f4153d4d405fe8ef333279cf9d875a17ff93368058edbce53fde268d430c28540449706e93e18320a3fbf1c705a0e61e4d05a40962964d53eccdf1acef4712de7e88a06c3687ac751529107d17fba0cadb1a4db00e6a84a9ad3586833257569f81e224287bd7e5632f2a1eb8c5db93f39d30d47ddd19f8693c77facccb1449e9af1a83522c57355c3aa3025c12db21a46237c603d60533baf13fb1293441353ec896f2791075e474b16df77060f4431710fd9d2428922f93fb2a2b067baf2f7f1acef06df0ded519b69b7b72c36d072302b637c1632eb99dddc19928b223aa54d70999b444c55681da2f07f1a0e2f30bc236806833c832d041886cac7d8c73cfecc83b2edb73631c27b9ff31142d60fc298476c50385fc49915edbc95ea88300c44ba28afe2124a23d429ac7392e59f30cd01048edc7d55d40b8b5f1d4c58c298713aeb31837018d2bab467e62f9685372f1087f4348c6992b10fc107fc38d832e071cc17e2ed18469d6c986fb936d8ad745f41237f2a52504e2f8ab41417cee96d07c853d08081f298468ac766adf3780accdff4dc0c84cdb9a7d86a60aac661430f00e8d1d435b47127d3575b55f76a5c69f1dcb8991f5f7a1cabec04fa2fa80e5641785004b8551ad1ec1db93c525ddc8217f33d2ac5df08555a141f6c074217c345967de15740c0c73cad8ed7248a47671278ed9d18b2c2eadb8ca279376dff0856a69d2a3084192633ca720677a51aec4414666071fc349b5ae17c6713a085e6553602b3daa5a5d13d5dbc34ab0ef4dd33268e87681db21bea226b99ed2a65903006c44b4b6db94a19b850ff495a9b2edaef2944126a9367807ebbf0e7c138ec8ff5b1775f273a840323332db0e6dbdaa74ab934b77a297696cc5b8b415f7cc87f8af6bd27aafb16406f67fbb5bcb6236bb66533ac7c55c6a7486276730f836f1959eeb3c1ec91f9e66173e370e8e90ef7aae92dca22008c80b32373721e503cad36ddf6e67972b9a1ffe01053e3ada616a79a221b0573bf2e5b7c6858a447e43d71ca72d59281199a761a27c1db4e3b407bb0e8042cf4767e330b6eae2a07ba85cf7bf6b9f929c9544816f49df38606a38b0c3b6247273b731218f5a12ecf6cb139be2015c7cdec3d08271c2937c16cfbb01fa489b2639acb64f8d9ea8972a667ab1fc230151bcf6b032714c7df345e4a2303ed9be2feae8245a974762442d50f23198e2a27b3cb4b2ded0d9b398ec7c2c806c3843ea63d225b865f6d859aa7565c9b8fbd6c80e43991bc0417d6305e0b6a88fb002d728eb06f39817757f56714d8e27dc699659166b843999c5778ec054eca680cc88e5bc5e33031d1c936f8b0452f46b4762ea57ea4f1cf3945af618129bfaae5e5d5008aebe37eb9f0b075cee3317e03875258ce8c55907899d00ad64a0d370e8f468bdf9fdfc14bd11148616bf72d620dd589fd2a373d7c838a4e54ba35aa43db6ffe8fa251828c8f6e8dc1a6e805c30a352f30580e79cb611aa3a01f8a0eba4610311fb53a8f3a4a103baaed765599772da9cc587e4f02e694a9b6712dba44fdedc54c0f4856e5e25f146b83b38b2b2b6bf31ae248fa1e2073dca9ba5edfc09e05bf64c6670e6d3978ecba0263e9a83f504d180589261a1987bf7ea0b96507c19493d40240151df3755216cdb5e2b0479807f0250343ee89fa2169a993250f63029203278007bf37e0a45cbd757a6e5770e09ebb9f25b368157b3437a4047bd189216ee97407a9f2136f62e6ef1cb0bb82a149facfb9f61ffa47bb3a38e8b8c4fe5b38ca8b169ef7dd6836be1e485700e7f4f0441c849f0fbff16ba584d7ef74a9c5e24311139d8f74eebdc9465b2ebf46f248711b86651f513655e5cc8af26be323cb39f4abcf600cee24e71bebc31c5db0bb5e5a8cc575b12e1af1e57244956ffb1d2f397e0374d429ab8092c1c1894cb0bbe5da86c4d0b5d5d9c4700d89f6720dadcb6eb6c1a9822b75f5482ac03bafa13558ccc52103114050e8bd50f41852eab143eaacc3155bbb3f3cab50a9dede89f54049d39d4853dfa6c9e5b727c273c04a9d12d461a6a622b5b65c8ede2cb428fb8ba35677f2c062b5fff4755805d83f26346a88b66273693860f30a2bc2af2fdfc83bc0260dd7b2aba61bcc13c065d966d78cd5bd71124c9df59c712c17f7c4187a9c757b9a5b59e5', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\x1b80b8cae173c186fa3aa1cbba7e753d', 8, '\xb68fef5bca94e879768c2977646ba12b7399049b1ddabe3ede7f09643933f57c567beb983c2f00ea8d81a99411aed3dfbbf8eb6a2f34ff1f0b4c489aae37d3e89c7ee0b5181736956504f6307f919132bc172f97112b45485a59bac9462e1fa92d3a699768b0b39d7bce8ccc365f50ba23651deedcc65bcb86f824db308831c4d184e78e8520fa5e0d9f4e67e901aa1fe59e97da96c15f5ab8bee76f0098473fcb4fd54b09f80d26065465b5805d3da94dc41475b0d8ec5d0d7873d2c6dbbf96ddb06be6b7e76a9df8f1b75480b13af23c0d00225735e4a855d0bbd5bf730647a928c2b4be259ea94ecc0285d8dfeddc3cfaaba0ab811918709b00ca6452ac56f3a220fc41d3464f908755b48db8b9407e81709ba5ff504f0b77090d90ddec1ebd1c367f4efe593f515350d50032d912abda7f6e02f1a0f8d14b77a65fe72947bfe92415cec64971b29fc19d34da2cfaec1ec885fbad7947b21442d95ab221b138c61a56abc0ee84a316e9b9e3f901e7b4ffd29afb302425f99c4677f0fb13d085bc15069e3beefa585f752d5dbf6cd26c9e46738c4f0f4c73a788d2cb9b5fe2832fb8fc332cedb5ab2a809d77714d9c45e0fd1a2b9cadbc57914dbc41a38abd16316cf4fbceddc75031f16c0de2eff46e4ffc3d5150e6ddd03e7347af619f3e81232ef77bd9bc8e6acbe87e5b2f80e47be0ba92083153d45e35c11302923f011af8245847c999defbaf1f519ba831dd1140b4de9038e5d6229e96795a79983d85ec2cc1160b615ac7e7d079fb7de886175af362f080fd3ebd074eda688df1c51f333af69ce4d3284da9fd5edab2975283225e1f260e8c252ecf32d5fa584d76d17da9b87d06c9cf9388cd58d69148747603d08d6d605954afbf8c2f112f66c7a36ffb71b24f458e0b28b7df55601a244b48a5a556b02795afd8f407665bcd1304bf668d941e344245d37111bd8cdba1d1826204d720295ddf8c77ad26629ea0921c509c9f6cd0613e164523dad03e2b940f01883a9d1944cbd15d4c53f3fa95319694615686a279a4290409e222e8b68c28532731495879ed281b9f03cfeef021a2ad197dbd9afa4b8bfbb06d2157aac044bfff01b3d9a6a5933ca69f2d52d4e220f21969ca2355bb5948be33aa7720c8a2086da8b88d9c72b3e81912a53ec152a38fe516f594d067d9fe6c3db4349d5a828ad8a132fbbb47f19230584c1b9199904a007cd23c84f9f334ed92de4dad048fcbddef568a5a23036ab5ce3dd2c66db270d32279fb52292a861750574e72739cbc5388198dee781400dc4df272edefa4622b64d992251e9be790ccfcbe972198965ca83536837e35d4be42b3cfde80ae62e72a6b6e1bd633bfa9768f1a35a4f4d4bd9a0117c295b48feb23ef30ea04e8706f3d886f5ee5ff026fd1bfe6b39eb9e85bbe84b211cb93ef629ab573fd6cb437703a2bef0a44bb23d6caf36e16', '2027-01-01');
INSERT INTO relay.box_item VALUES ('\x65bff7506f6c29bc69bd4487bc014d54', '\xd19f2b70157879277cd01c7dd00fed42502a6ff6364773478b9aebaf8faace85', '\x2514a6b79c19bc29b573375be3c3b5d5', 9, '\xcb91979bfd3d0221f1ed348cd00979cce19bf2e47c1e8fae1000f55c3481807949c965c9589c70656c968e8eb86ab8952ae8f177c5d39a4349ac6c0c99de5f3ca9d59f04052d9ffcae1375d9d4d51b5e2df8cf4ddd69161331c85a2aeda4099646b96fc66a9f574200c7a0b379703ec3858bcfd961e581a56b154ae3f7446e8589572b150c8dc2062c18df3a7b6cf1682245314b62add26b9babe0f94eedd80b93893c874e7d63e6ab623e3fdc4f464b6c7303fb1a9aa115e49e871842db08996f26b081fabb92ef3b7661c8f8dd26c1d05c6a17e1f8436560a5bc7e497d960be27d1a2e180117abef23a6f3daa79b544f68f5905bc6da9dc0ca055e7ba8d2e36f99ebc43bc57988ebd3d8d042f92306bd3b336b34224cfa5a39fb632bb02d1521b1453a54979e86c1dd51abc61b303c748a96f00c4946e0ed5f9347643495449579e08109a27e95763416a61f3716c30928eefdb6d4c730b7df5a313381dc1085e0d3c12c7372ff779dd1304dcc46c903d2c06296ec1be3a967f66c257bf315f5de5431166208e07f87d08213b3e40a060450161855785015825d24a01055a3b4ba4403a78af0451fa7b120182697f661df6ed1b8e2da3054386d52dc80b3c41499a5d68b5d1d6e3cf1a136d4e2ed5f6855f732a3b0f8014976e1657f2d1292a63a30969ad7d3c4715ee6ed0b87d57c4e99cca04676a2c107a9f4c095a2a6601637e2c1f37c3d2ca58c5b07bb9e55096fb5c9da0fb43d678482e3a8ec08236da4a78a3959d3cf45e9c75de81539e3f252cb64091bdcc4aa2e853a29693b84ca0d23ef8348f918c8a726fe243f91de82941f9a0038b040d35f63b5465c3cc8e84f11a228f9178be92fb7c740333550c81ca8066b2848128ce0bd5762ab1aec876d874fbfa753102cb3429f7961cf01eb50e513959293ef5448a8d558c2761441978e51ff3e971741e59574bb7d39f502445a7219f71d8ef5bdffac5531dd9c74dd1af899a62f17a45b36b5b71162d0f2ac66d50fcd2463cdfaceb9edd0ea83afc6cc2f449d3ab9f17ff052a536cab9bcac85bd004aa5a8101e67aa72931e57f95417611759fa5b081e4ae8b27ceeb1edb33fb3548a0ffb1f0b876a2c15286c03defb5261fb45aeb3f4035d86daf767bcac6e64ca1440049826b3c7d3077a8be93e039b17e1085dd3d6886c20fd52d5b51f69edeff3cf56e6d16333ec06c06d9818176314b2ebdf7729bd31baa58154aff2ebb7b6c8a7ea68928302db3d9732b53acca5a11949bd40e43cd93725eb15e2756a406605a14219faee96f3e657a3bc6f8661c2cc74a4280b62a06303740d894fae65c0fa6d66341fdcc4b5e74773f4aa47b15ab07e7907862cc011774fef52bbebc21cfd6cfa2783b2fa2bc50642175b95dde271a0aa310de7885a5d6a60e1c7ff5182ac2f57dca1e80db1378f40d21a8672c70e6aa461b8d5b3d2a8b9f011', '2027-01-01');


--
-- Data for Name: chain; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.chain VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\x2564085fbbe236f94142a9b337554d4c', 2, '\x00fdd0e3498e64b0d11595ed29dffde985360d1fa453064de1277f88a4e7835a', 1, '\xa6d7a30bb0d2a990148aa5b92788972ef36feda1723c16aded91baa74803ad57');
INSERT INTO relay.chain VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xd553eacb93ea2fef9a73d74fbd2b5754', 120, '\x0bb341e440f4e81a268ef64a4619439071f0371a6654f7378d8081c775c8ca78', 117, '\x0000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: checkpoint; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', '\x2564085fbbe236f94142a9b337554d4c', 6, 5566, '2027-01-01 07:06:13.623636+00');


--
-- Data for Name: checkpoint_part; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.checkpoint_part VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', 0, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4cc410ea8e4f6e74610019d6fe8fad4c05fa6e00c410da2addd3bd271c209ad9d73a5cc1c60fc4209fde29e621a109538161c1a57e387b1dab3687c76e4bd90b73b4f7ddbcffcf44c48821b5f1abd71d4a1fbbcdf3acc8ecc92af85090536660d79b31e41b092af5fa1ba115c56131fa5091fa619f18163cf36eae57c60d263aee67dfad8b0847c7c9d9ac0c6dbd3b441345c576e1b3093c0ca0ae0da9e0cd85b643e5fda2ebdd6f97c64673574d9455776f14f66d08141631ae4eb2dd99683eca35d89f2749d354d72eb117525879e9c4bac44027f7e06eebbc38a862c1527dc56a29e170a85364bcaf42eea6df62a6da7c64493d4aa7957fd17f482ba1ca02f67294b9241dc593a997701a39f7474a3c82500f');
INSERT INTO relay.checkpoint_part VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', 1, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4cc410ea8e4f6e74610019d6fe8fad4c05fa6e01c410da2addd3bd271c209ad9d73a5cc1c60fc4207456be05be4a8a735bbf30a3c00f94d36ed7acf0d67db1a4582684a20101b3d3c46833e9c360b4646a6d09f87a130a8e332e99bc863af3f2ecacf3ffb886ee0f9d653d2b9205d30fe32d7356ed5acf1174347b424905bc25bab8b079d885a27ba917ad2d460b27ef8854875d66742ecf7f2a72b9eb519881edae0ea48f9a7878621dfc957c725531857cc440b431bc20e088b133c7ac63a780f855c8a48bee5ad96ad3f53d86bf40def9215f08e2e5b333a1ab2170866ad97d6acc79af060f8bdebdb37aadcdb16bc6b21f0d');
INSERT INTO relay.checkpoint_part VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', 2, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4cc410ea8e4f6e74610019d6fe8fad4c05fa6e02c410da2addd3bd271c209ad9d73a5cc1c60fc420dc3f8d269e13c0152e132f678b91734c992257dc6097975246f11ef3b8b77b5ac44c763b02ad16af804bc6d632d481446f687d867b214fcd0e4f0dfc080a18116eebb43983bdcae2a193c93985c96188709fdb3631a9284219b0b3ce9d79745d78b5e8747ab8ad840d8693963b66c440e85598d81dd4c4357d6bcaab4dff441d6deb49548915c71fd1d2ab9acf935e8fc423f37c433facdd90a27d7fc8d41dafadee4d86b35d4fa07f09b4add24f130e');
INSERT INTO relay.checkpoint_part VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', 3, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4cc410ea8e4f6e74610019d6fe8fad4c05fa6e03c410da2addd3bd271c209ad9d73a5cc1c60fc420f0c0819870e0433e4ada471c213f25c645caa6e2a22427ca3662e5c70ab1a4e5c51010adf8b81a8d05ebc53086775314df3ea7ce7a1f7d93f1769e8becf8b7cdbcd17b92cd19caf97c62a257330eef4e6c83187d298db064fc058dd595f6d7ea8518ebb1cf970f8ee51bb6c39093694b89d56ee53c6823a25127cfdb0d7fbf1c8ba3d922ed357bf8e44976abc601cf6c294741d8da63f481540852f494aa27419e479899bd8e702c64d8213423edd7230fa2d64dc9a535dea4daa11ec8400f9ed3be8a460efab86a7ab9fc4df39c4b80e8c87cce14138ae4833b10e6c460b2eb1c3fcac13fdd693ef1515dca125727bb4529b2dcae4e2069884adb1892bb7f871b413fc5b0656d47e72486bf082fef553204ac38325362aab9c52a72534359cbc69a0c925e989d69d642744bb19e873646f77477ebd6fca435034afac277939224824755b646c20e0fef3ea44b4db27367ff80889503ac4e20b66ab0db445904621cd1bbd8c605e86c7b52c000d4dc0cb96e74a5a82ad612d4ea4b868f3508698a5db7772aecab1e71eed002507f9c6908b1af70be1b8eb2dada4b5f2501e909e92cfe8af61d3307409b8c34d1e7e36986ddc2cc87a033928c14a7c0fa1c9808ba98c4aa4305efdd91dd87b1ec331d660a2874452dc5cb9a0fb59aba3005d5e4efdd28516e588200ee24eb02304d8e205be75daff31113aa1fc945876bc3db75f80aaa353ded585f3a2e0599aa3cd2135dc407f0d6a2db48ee2eca3a5ca8942f39b1533b2ff48306147b2b8e222b00041c5d482ccd1280c7d3df53d7732369630ee980a38e2adc600e0c32e5b078d05c50bd89e34f7f76bc4bbd439a6a434c4070337bf2d25ac65284e6fb8ee3bd3e903a82fcddc019e3aa00aac6d7e169cd2cc2ed167dc9d6f7c878909e09f205fc95b82937f8ccdac897d7c70ed7d80dbdc4d60a1563dd4125de127e79e3b365439bc553d11f16ec580d5c024a6731313947e4ee3a1ee84b96746892bf0506dad3cb8a0f31e9cc86147899b5ed898edd29cd9c24bc1e0a41503018e38b57298b572a8fb8e23c45074f986ac4205aa078be9654a292f4a834cb8ca944f910584899168752c960e05eb34e3fea6fead8d4cd655e443bfd53236759f075975827303618bfc1e880f7d034cbaf82610f1bc972674f7736b6d842c0e53be3618a6d0106ead29b22dc512a7819ef3f835c0fa22f778a373800a9e970b8d98abcd92bdd55091e89029cae520597498323d90df24793fcb74950f920f4b993b4cd6880498d6c1cfa95b1181267178a34841aeac50c2fd6316c14c6a64a48b56caa0b5ea634bbafc8d184fa211af79552ebde10f5cabb1143a685b2fa9d38a0aed75e80c0500fbe99b52f6c6c4cb2e52d8f51c4fd7c6a17d5c0be0bfc5077a9c8859cf3accfa12ffbf57a8cde34cf35e0cee121d71e32c26885cb071bc71ec0b81d05a25387a3837ffe81e4629dbfbfffdedb11db418eb00d2d5f4a998497305bfef794474f7dd04d8098b1344ba9b6fa8e75f8a14b392f70c76b337ceac6ec69ad937cf447a018c9a00080ae021656758cbed14a4b177b3094ca4166cd3e1a65f0a573c3cb6aa09da93a7e0374236a1af4622057455806de01b7153dadb958de8424a6e261934e4c4394b4edaf77081718b9144afad1e53e608c02728f2b3a61963f1528328a5db81d0d58c4650ff7a85f976de5e46384f65c5e6c0784a8825c5de56aa02f3e43369f2c7cd181d46d3a4de6cdf1c6e76da6f6319f33fc4d47d7bc8e1cc9ad40863c5c679f59bcfb9af94329a1a0509f1cce7790cf3bf496e7481c8563bdf920a9222dbe2fe091b0f6981981ffc096d3856bf21aef0f4c3dfbf13a94460ef4adbd8c0b448d88cb29bb73c3c1b993dd620164db59160cd16ba3c97f0c6cf8650a5becd1cb436a86eab96a026c225dda2ec645d25eda2a640d1d144be1ec0203b7db476cf6c77e8cd6aa2263cc977455e58de056710cb8a696c5c481378353247ab8516f877de2add35c7d2212b13ac40ff72a975872f6cd6a518ce294ed88953ba032480af11aa1a06519e76e0c8896cf9c24ef9b82125fc7d35731b68f0f0a5b7749136c80607eca24904dc0a99055b2be1173c32f7d2120fad9b67213351c4814a7f60582ea226784bef87cce3bc8a7c6a37b547f26732b01c57565c4777c0ebbc454c1fd8b4f4c25a264cd5f4107984dde79504ad30390ee2c63b48587bb628ad8883a1c27202abcf8c35fe3d34b8bca36d147f526745c5d18420eda218947155b27f427756965db45d65f460e4021e20461bc8fe54ba0bc9d35e84b906f448e3fbea151e0ebd5b253ec5fda79410ae95c043ab3411387f27aa50911bc42461811fe02b71d53416acee50da02da462fa324025fc5c3409285b36a51d54f96a048c623d9e8385f3cfc4742ff53d0ea4341ead1f6e256bf28f5c753e4531ae644d1c8dfc35ec430d65f6dab8b075582382b32177e6a035f768beafad34ce8ee578c21a5a561b2d4f499844922f0ec040c679ac994a8f3cb853a5d730f7f10dcc3a96f2549d39ab83b15042b04aae7f98f5f70bb05880529998294cf5655855aaf6614c0c8b67925fe1231ebbd6c6ea4a0629e1c9e71d8709483730b4f93616912cc4c6ad5f16a73d050a6ad6191a65559d215b7eec9056b6d4e5dcc947cca11b6c1b8256279d2e74da98034459232ecbf5f5a7f9934c81dd0c8ad9f2d8d5de701e56b78e9c70a60faa5863d4f73704d2206c7c745784a574e3c65a8e2ff6bde470f0fe0fdb76ce3dd7747bc0a555f80d0257f78f5140c769b0fb0152f8d8218c20802bf137e3f02806c07ac297bae63853f1bdc007525cee276bce21423d68597d7d1e8193462a1525e836edf8054f2aa4267ed90c36157b5398a5c8a0f4c0d87144941560441e866e6c061a9c66c58c56d7efa0ee328234d2138a9d5f0dce1a0e2a0b117e51911f5b64069495da1fc3b8c28e441af5bd3b4debaf88195ab47ff42b6c8c61f65e72f6b6f3e5d8e4005e4eb5eef8d09f88c0167925157e3a9d30748a24161b2769c37606faafafd0ef2292969fccde5148d537dbfdcd5d5e1430d07c9414d0eb41c7a4f21ce7d186b5547ebabdf7942f49a3a806f5b9f1eac9785fd19f86188887b2a2a73ccb76013622cb305d2b5c5e59d493c9d0d32d8888ba62aeb666b28e7e19c5849d4b500c39c8a0d4f8dae750a3d9fe1e852afc4a7f7ac7d8e18dcb33e817f23b47258c72b3d86c4f0bb0a49d483afae88610926b8ba968c642498e88184f0c1f22084b6e0de1cb058f943523df9ea2879cf07198a7d19d1ac95eedf8434e94986547bd0e56adb52a5ace238d436582ebfea8a6df0abd1497b43a792603b78c6a461747a361077672ec156bb344aad110a4b38d6bb124ec2465e0bb9a03cb1660b234104dcf60d9d0fbdda5da19ec3a556422a679e7b8acc446815552890af69fad6af3a8223049fa8e64f3a7daa56f0b9b3dbf0f9a230da45f08e04e10676921ccfa3f2ffdeb9968f8e28106c2e751d15ce31b675e051e5203491c7d283f08aec0e0acce912e01c640a3ea11b0a034eb3dd3dd8019f1b3f74cf2ab00aa66bf58daa2dc2deac2b96f72763158da1c50fd00ffd5471a525f73799a9449a0a50115626c6ab606b893c2e73954ec0caaa1e57b341593125fbbc86b1574c1fd866c41ad38af62733c4c4a64128ceba837e9fb711729f54b5bce66c8a2844ad5bcbd62eb04aff1c640112b2f57dc307bcc6c439a948fb4b832002508f16f3ee35aead65c170b403d96679324f268a21defcab15bf13af619cdb1c94bb719cfc1896b061ef026752c9b65b46f2c70f14194659320672def8d213db28c70170b5ae32e0a5dfdf3b177c77e550f8542fd1a92952d6e4556afe2f062dec520cea28acde7c5046d188e807a03c18802e961771ed3dc439475444f504b46133958885ca1c30618ce5a29861d28f08c06d1a392fb25f33048ec3c5cd6863c722bf94f2678a342dee75da282dfe22aec50fa6f6b188cecbf8825835f0312f5415689e1d8a456b6d4b49b0e35be22dd87105e3c6c8eae4d9f4e2ad059b673ed1e7814ad1f91d1c1d43bc663d1831ad6338a210e5c7d7f95eb22ef63276afb54e247b2118a1f1cbd17655ed663a02143ba89eee82e6e0d9cb789359272b7584e4c5236e6f19ff29c58bed696dbbd14b786b8ee8e30c7bc4ec1ab8659edc4d7fe46dff1959b21aa346963a5ccf80c01c9b0153d127592a9cc2946723cdc18ad45e68a7fa2c5b088e998e98823586b6d4bcdc3ef70ce8e04a7ce2497607fc24e524edd132bd8ef745099ce5cf5b8bc79df90b3f98f27639c411aa809170b9bfba91d1609722289b3b1c33a06fc50e690c65b9d7bb5a543f5a0bfac6581162ec5f8b412253840ea9b9cf0cee84ec8c8446e71ec984274bfa8a95b05d6612d76a2925c7e35ad4d7c4176aad67ebdf5ecf4f679b9d7bf1a5a8676bf1d87c6ba3d53c141e64a9bca5910ec249af33d4f6b7d55214846d5500d7b189fffbd850bbf5d77352b415780de3c08aca06ed78a1f93fe5e6cf2c4f780217d9ce3f169f9eb08c325426a8ee732f09136927823bfbc99405d81b301b907afbed7382b6f800cdb87a48d0e55048a05721c286fbe624f0e71f9af473d1643c3b75dcc5387ab0906915128fa0737fe0e3943065f3a5e86eafa4f50b5ddd9d07b9a19cf8d3464289422afd715d4422651c8f725b3250103f328bfb86e3d10e11e2d030532dbec83914cd60b5239b8d6b8bd942c925fe94d3b92edd044610dcba1cca15989c03f543390eaa6af4dadca891c23ce23a08b5acfb69ffb282f1031f869e13af77a75f23e4862178dc043a76230bc3f70b18731ceac24e699b7903ce9810c3534410d728da50f5cc6fa303202722e176140609423bd9bd3425a4e91425e722e921150c24c8a3ffd6bf1455b5b047b71249a4ff912e91233543f47b81caf77af0236c366fe8ea97d8df58ac3eefd54b96f335a4b870e7c6caf8e8e46befe6e85ee5fcf30fd3c8f42cb5441ea49162063b51f5fd3ed3130aa92187bd66babbd04f241f9a2305e6beb6372d3e11779cbe53f073c43365e8a7c124f62f9880211d2324b159c2d9f589ce17b277a5c4c058c14ddb7a9669c16129d83305b54cd0bdb8b6fc0d25b23cf79b9c75b01aecfc2fcab86fe298bb8448e4ec9432b9d145d8db5f915b98163ab84e4a07a00ab5984440921b4682a14915190a4427330bdf27d5b151b87e7278e76522ec590743f528970559b22fa901915cfbda69ff214be3a3de8c4a943940cb7c926e93c18879fe569af74c59b797d921046018ceeb385b41e79626c2c7c3c1564ca964ff4422a0d4109b958ba7bcf0fdc4ad82dac3b2a4e3c5a5ea76d452542607c1ac754a6329e72f080566554218014611c6de2a88eca411f5ae5c4d1ac97a2a10e273de11eb031c060feb52c0920dc7e515dafbaa232d28fb67ef56ba1ad516a6f69972d33d8a4a5d6881ff77469e0f4a3a4feae06e9804f80962807d7d4634c68902f1a08d8fc2ad9564e49961c0f1b9e9ca970090742dcdfbd6815547c2cc26f4cc16f9741fc5fc578e1086da3bf683ac8cfa3d135182aff2039e493e941b37faf8eabdf4a39cc41c39872cfce22f2f0a14658ca0e4b7d415255d677888334e44718bf67cfc37cbf17c92a041a100975d6e5a2fe35cf22721922aff1205ae87251e84a69dc668fe138c016869e9d9f084c5b01c8aa0679bb8ee4b50426a1e5ea97be44cca86b7485e733a75d1bb506079fff93e5fa619f9c83b0d99a3ccd2e116a008fc4d5a41edf0abd76698b67d9df97c02e6a127cf6a9401fbe1bc44099826ada24ccf74c2b6d57a2294cce606d13854df41c1b59115c5c223d0b330fa5585cf0459aac186c91e1529f28b9335f41b69139ebf4be6ef2c3d7609f8108');
INSERT INTO relay.checkpoint_part VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', 4, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4cc410ea8e4f6e74610019d6fe8fad4c05fa6e04c410da2addd3bd271c209ad9d73a5cc1c60fc4202657af4ed1a0cbdb4d21c819024d71597e859f66f9fde0a246716c7f3abe891dc4340fe06b07138fbdc2997bba7113966a6875d6d76e12c94323f3bc30799acd2d5b29373b2fe35ef2d8021089f2c2b63df0574cf459c440410d1c38a365519ad73981cab55535f53008f8f86f0fd25cb76bf1e1e8ec4cd69b8f39ce3c59b5a48a7037545115a7bd3ab7e7cc2b00e7d6511c77000203de09');
INSERT INTO relay.checkpoint_part VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xea8e4f6e74610019d6fe8fad4c05fa6e', 5, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4cc410ea8e4f6e74610019d6fe8fad4c05fa6e05c410da2addd3bd271c209ad9d73a5cc1c60fc4203bd13d572097e7700d38f3fd06778fae355012fd8e5338053e259a6574aa8a36c417dec81029c7938e8110f89a0a69a6d4d97551cbfa0d5914c44070171970205fbba8b23d358baaafb66ea2df0b329998d523e91c211ed08a506c9a3dd7a6cfeb298d0b38ab1b19b586b89d5f7790e7df252e073587e500d38c03');


--
-- Data for Name: confirmation; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.confirmation VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xd553eacb93ea2fef9a73d74fbd2b5754', '\x9501c420eb7a0e2f514d63cecaf0fab7f39e08cd52d91f21997dbc188d0cb468d05c30afc410da2addd3bd271c209ad9d73a5cc1c60fc4201189a8e6d009ba0f25da5efbedb50262d0a0f0727abc63148e1bff1fc79de84ac497fed022ad8a476fa8921e149d922baac64f8da94278b1ed796dfe82ef2a815a20a5ee5ea5b505ff435aef30354598f526d58e8d934ba058d28ce7f077de80bce59be1bcec3b01d535625b932d630c631b742a2e0fad3060d201846044eb579d5d544b7979aad55203237bc554042ce838b34d51de728f15374f37b8b4d8360accbdd54e9d3c371f04b0a7ffe505a4c9e59b92f280cc72014bac241805788b14166be67bd2eceb90904024ac1d8323ae420be471a0bfe2be92d2cbf842cd12b0665b30ab26a770ea0659dc70170ebd35ccd02acfb0e6e70d');
INSERT INTO relay.confirmation VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\x2564085fbbe236f94142a9b337554d4c', '\x9501c420267022270ec770fd009823fb4adf399ff85afe84f6a25acb22c75a7310acf0bec410da2addd3bd271c209ad9d73a5cc1c60fc420454947be362fe9ca8d19ec90a9a7ad2396746688b83c6d8b1fbe3bd0e3f19cd5c497bcf0f9a98c1596a2d982d68c0cf813cdb3bf4a84399facdf41dfcbb382d671db3c53c9f475e2406a3a64fea977a5d4c4156b94f96d26acdfedae4cb7aa4042b7e2dbc4f06ba42fc9d9e6d67d7d7c16ffea040524d8b6777b51f060b7772b65c38e3dffc993c6ab9289b93799a4859f5b68f55d1ea62796020ab0a86bfbfc0c08b176eff8fe53e24a1a2bb63575d7620fe008688b54eb15fc35fbdbc75e4e060bce5b1cf1d0939d0874f49bb9f04444fcea378d3d789ab06d8009f275b07c34541c26da0e3aaca2bb261a47663dc52d3bf8c4b03a0d0803');


--
-- Data for Name: envelope; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.envelope VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xd553eacb93ea2fef9a73d74fbd2b5754', 118, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac410d553eacb93ea2fef9a73d74fbd2b575476c420631623e191ef7ab3e6e7d7383c374286fa9e853d3e7f9a2dc60d935b5d2bf6b0c410da2addd3bd271c209ad9d73a5cc1c60fc420d13a8fb07f8669b0f30642fc55255f66e97930c36fd49570bda622f146352a39c501c0aae49f4dcd32dc0d1ebe4b47717c251aba972692446d3e83bdd242db341a0c8795ee7e6d892bf2d132878a747d4795a9e6ef8ce2fed1a90f11209632feb3b384a75d2a9342c9dc9efed6bfc0628380b9883a93e50417f4e5cfb9dc8785b18f1cb55fcbacb8299a3176643851d859968e78a21f9b7beb20eeee3af7e66104fd0809e89fa48b69508e7fc534648c4c69834ffe46f9f2e5834ed5dc62bbf8985b25871adfd33510ad10a4d4217cb26024edac82b44a7c74cf7bd4faaaa11f4aef98f4cf9e0f2839765768bc3894c872c60bc5c71e3b188088905f5bab9f92ef0dc01a80878be768ec08218cbec32cb94d0c9968e6cac677a38f0621e972fae65783242cfc06600a0fdccc4299aeca35a0ac36254f145eeda5d9c89944a6fab6bc359de2a43d11fffe5622d5c6bf76e43e9a7f8065d265c95d92c8b840b580ec4c05b1caf26d9c1b9732ca15b4db6b3393f45136795b212822fe0eb80d3683e5b5390ca7daa1d91202a62c06c4826044689e602b110ecfadbbfff642a56edc0014ff00cf869c0a1832438531d7217ddd5e2bbf98ffcf2d210bce3694e110879f83d28959ddcb17f0b90530d17cda8aebda18a3d5a835ed7a63c62be26d46e52ba70fc440ead6e11fbd775d53dca735b02a885f6e2836cc729064d159e351f2cacaf838767a4b94c6473eb9f136f403573565a70059ff20922023f905839d3e2d1c722e0a');
INSERT INTO relay.envelope VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xd553eacb93ea2fef9a73d74fbd2b5754', 119, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac410d553eacb93ea2fef9a73d74fbd2b575477c42076128c740f6bdec783d5fc8850d9af3246c1d2bacf5abce2573825a479e7bb65c410da2addd3bd271c209ad9d73a5cc1c60fc420b274fefba2f8c0f1c1cb1b76d3de54afa47203a2b6196bc2aff9091fa5476025c4886a5a5872428823fb9d9138eeab1c3000018a638381315ffd3f0a973fea8270176fc9af765588185f7e3728fb6957bad8c806f08021488b7a831db4cb8755ad80c01ed370b1965a67bdd295df7448eabfcd772d335921ee7f99b73f614bacd303fce4c6a5d58dad55acec56e142c37698f3ed17bbe85cedc9d32d5fac2fb95f5449a509940d9c139bc440be870b7f9868b50beee2268feb5d5e5c24e38819a9ca5906fe0d0d29a8cf0bfd7e34a5b80dd1d2dd465e40b1f4e15aaccc4250fb5ecaa618f6f70a4c413ffb0e');
INSERT INTO relay.envelope VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\x2564085fbbe236f94142a9b337554d4c', 2, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac4102564085fbbe236f94142a9b337554d4c02c420a6d7a30bb0d2a990148aa5b92788972ef36feda1723c16aded91baa74803ad57c410da2addd3bd271c209ad9d73a5cc1c60fc42016fbef7e36b8d63df5c8b2cc0eb39e9990c8a5384b9630b56047f498d63814bac4b0456b3b7cf6ad656bd4cefdda317873f70ad5f6579e643202f29f3ae0958ac7bddf4f789005595aea9e497bfecdc23553ad4cea42be3f601bc9d352abb5ac44da43e1ca44a8196c2f8bc85d8b5e6c6aa4725c7aa0140ddefb358df708c563393a5753f6cc87a98130f1776a956e8cbe5792a87400b34d0fc76e003f63645186e37c021d3ce55a2d7401cd6d64a36ee87e88e2024adca57fcc5f92ece0773ac9c1e012a015f51a921398bc5c1e73c5e2c9c4407666500999422ec868a860a57f2ac3ce291cf5cdb0793b10d1f1ad728b6dc852efca3b16083b217c7d4252e9f0b73117af95c24b508dad0a67a167dd74503b00');
INSERT INTO relay.envelope VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xd553eacb93ea2fef9a73d74fbd2b5754', 120, '\x9901c41080b721f4f4310f3aa76473c49f40ba4ac410d553eacb93ea2fef9a73d74fbd2b575478c4209e969a50f7e8f70b3ed7dbf4db41dea15b441bfae6ce5a2485e9ec0c155cf6e9c410da2addd3bd271c209ad9d73a5cc1c60fc420ac7525eded481c03d742cbc32129d9745c8eab22dd241036c54fea9df808ae37c5016033d107e56861812e3f1edaed9bf94b9adf5ca8ad949a5816132b2e606171824a8baf9d1122dac14bf0047204216625535986c79f6aad39f976a25bfa9eae524189d77ca94bbb877ed075d4cded84e135bc108ccbe591c3a492f148b46706d624e55a79f0afe0f21390bd938e8478a48b869562cdf5413cf6f6a45a1efbd58e192b7e2768efd258b93787c3a76eaebae72d5292cf2a3a79363e3f6b5f72a5b6f58df7ba7ab9ce95096f8f2af2b37e21455a1258cf6299db84bd379ddac13f1bd9a0c69de57f4cd6e644e6aec0ccb0843c715ba411a9fe8be1a5475ed86c982b64d27e8292f776bdf3fb814f414b05462e8e043300689be5f9422783a16a4fb6997a7fe02868478c1ce8bdc6eb169974ff8ef7536d7e7e48697cf5ea1860889fd39bd4542682f9b89587ea32662d0a12d821bea30a96d561f6472f456423542eed87b195cb30fc8083dff9c4e3a3b6e8a9b2af62605974c96095e1ce7398c0183ec440c7eeefb0fa5234a15ba3223ebb9581040755caf9c4b45a5d9327343a52adf66766026a56f3807824e476e19fdc033bc3ec040ea11ca8f4e66d2063cdffd1ed05');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.lease VALUES ('\x7eb813459079747f29c341256988025c48da1f60a7c3337be2924f231dba021c', 7684452411509520876);
INSERT INTO relay.lease VALUES ('\x61e5b47a54b84a16b296f086b590e97eadae32f3129695b0edc4f112b9d2a92b', 7684452411509520876);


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

INSERT INTO relay.process VALUES (7684452411509520876, '\xa6fd4ec2713b61c8b859481e4d552d106140e00fc5cd903101b5f59f69744f92', '127.0.0.1:43789');


--
-- Data for Name: space; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.space VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xa66f46fe5d1d8377353a374ed6f5e455c6263aeb419f73eeda53809c66e83c15', 1073741824, 8860);


--
-- Data for Name: statement; Type: TABLE DATA; Schema: relay; Owner: -
--

INSERT INTO relay.statement VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\xb89826b2ba70a5143205f7a51cf783de3c8319c7ad675221bdd7a46e7bb7edb6', 0, '\x9601c41080b721f4f4310f3aa76473c49f40ba4ac420eb7a0e2f514d63cecaf0fab7f39e08cd52d91f21997dbc188d0cb468d05c30af9094009701c420a66f46fe5d1d8377353a374ed6f5e455c6263aeb419f73eeda53809c66e83c15c420eb7a0e2f514d63cecaf0fab7f39e08cd52d91f21997dbc188d0cb468d05c30afc4209f3a2318a93cc5e9bacb1f74f2905730680d616c2b1e8618c9447ea3c042381cc4205c592d8d53841e8ec6aec239a330655759f0120f363d11a767e524f13e110915c440d29c1e01ce9a6fe5e43d1f8e929fef9eb619969bae72196b465b60a270e0756e6a1597c95055be5211cddb060ea6ccf960ad8b07f16a78610450edf347388c02c440de2bdcfbe53571ff2dc38e03ed69e916e67c952682452f07b1889e5d306afc0f489c8218ecd778ce372f5b40c35a4f27f08f41a06d955ce1da6f58cfcf7e100b91c43002fe5debeba9466cd48a04967b2df21cca2a40e483a3acdce268936acca6f40b6e118ce810e208e063a8d305bc04e73694c410da2addd3bd271c209ad9d73a5cc1c60f9192c410d553eacb93ea2fef9a73d74fbd2b5754c450abe22b2a798c2ed560f8ee325e88e324be124330ba2e29b8b0bb19d6a22ab3018823abc1e42aba58fa3049e83aeaea781acc3477fabdf292e1d3441a79a6cb040d0a63c768fdf78e64dd2cc13579dab390c4901c8bda919820ef2251caa4eb73c967ab0186a7913ef0d4b8b27bf5121002262d6174e9a29e9213fd10cf73aefd3c08d875ed676332c4c6bde088c050443700b54341626e6f9f336771705e546da3fecccd6ef16dfec8b0003c7354a8443fbedef8a2129979802b89fb8f4859ef356c0dffc922b6558349e7f6cda2e697952041615e8b372d2da7bf5a6830a01d4f9ad6c440d2b898a5aa82c1808fc150c0c5c32828977eabbe8332cdf89b9957a2fc0816fa4bb3833e57e105c4e5c2ecb49d22b44eecf1f16cfae01b23a80d0901a66a5701');
INSERT INTO relay.statement VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\x38c544c81fc74a071a8dfbdc9d634607bb5fb351dc49661d55e90275d0417ca9', 1, '\x9601c41080b721f4f4310f3aa76473c49f40ba4ac420eb7a0e2f514d63cecaf0fab7f39e08cd52d91f21997dbc188d0cb468d05c30af91c420b89826b2ba70a5143205f7a51cf783de3c8319c7ad675221bdd7a46e7bb7edb69601c420267022270ec770fd009823fb4adf399ff85afe84f6a25acb22c75a7310acf0bec42010789fe8df4c6312e05299e2dbaa0a53a141bfecf5643d806af0b805d6553d1f91c430d4b7c65cbd0c347cad239dfae87a0aa8b1e0634c02f926c805e203f6320ce2a41af848c4eeeaccd5c8e90986efe6e532a561646d696ec440444dc8fc535079701334a9be239cc08a65e9fc2c9bbbcbdace9b49618df87a22c021714a94468ffcad091ddbcdd12788c49160a139b74ecec5ac91c86f124603c4404b5a3134e38281de3d1ab0e895fb10bfa03e7b5e1e314f23d0b52b315eb3e40455eef8d6ad567ce79c56ff774dbc94f35972a1ccda52f4f895a6f6a0736cac0b');
INSERT INTO relay.statement VALUES ('\x80b721f4f4310f3aa76473c49f40ba4a', '\x2bff65ac29d00a2a4bac108f51398793b02afe669dcd03f5cad3a8101f3fab0f', 2, '\x9601c41080b721f4f4310f3aa76473c49f40ba4ac420eb7a0e2f514d63cecaf0fab7f39e08cd52d91f21997dbc188d0cb468d05c30af91c42038c544c81fc74a071a8dfbdc9d634607bb5fb351dc49661d55e90275d0417ca99601c420a6fd4ec2713b61c8b859481e4d552d106140e00fc5cd903101b5f59f69744f92c420c2128ab2e3ab314ad1983e22fed59eb5aeb2ddb80672909c481793780f6afb0e91c430a8f653409b9ce146ece9e09a00d2374980be0b28d52666d8f5a0682115c3b01ce18c73aec742f7f58d5cfaad20e68f3da572656c6179c4404dd75ddb145e86c54e8d15a37d1ec23eca828e12890cdacf3c43db10a1f1af1070102c2afc830f79cf0e7cce74bafc8f5cc85746131d67b1f03d13bd9d51380dc4403150738d3b9f515570e1a38fde6a9f6e96425349b319789abca168843c3e949a0b4a85a433e53e6cda0445b06b3e305b6ea8ce9ce8d69524a18af8605148200e');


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

\unrestrict 2VQThk451amASXNlRrXOcKqo2S1A1AI02gWk5XJqG3hdDNducNlETgJDyKGDqz5


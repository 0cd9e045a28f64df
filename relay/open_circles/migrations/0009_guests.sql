-- The circles that were founded with guests, by the last part of the guests' link.
-- slice follows from the link, so that looking one up asks one machine.
CREATE TABLE guest_link (
    slice bytea NOT NULL,
    link text NOT NULL,
    circle_id bytea NOT NULL,
    PRIMARY KEY (slice, link)
);

-- Each write for a round locks its row, so limits and codes hold among processes.
-- stamp is random, and new whenever a vote or a code was stored.
CREATE TABLE guest_round (
    circle_id bytea PRIMARY KEY,
    guests integer NOT NULL DEFAULT 0,
    votes integer NOT NULL DEFAULT 0,
    stamp bytea NOT NULL DEFAULT ''
);

CREATE TABLE guest (
    circle_id bytea NOT NULL,
    guest_id bytea NOT NULL,
    code_hash bytea,
    proposals smallint NOT NULL DEFAULT 0,
    PRIMARY KEY (circle_id, guest_id)
);

CREATE INDEX guest_code ON guest (circle_id, code_hash) WHERE code_hash IS NOT NULL;

-- The signed record follows from a row. A withdrawal stays as stance 0, so that the
-- vote before it cannot be sent again.
CREATE TABLE guest_vote (
    circle_id bytea NOT NULL,
    guest_id bytea NOT NULL,
    text_id bytea NOT NULL,
    sequence bigint NOT NULL,
    stance smallint NOT NULL,
    signature bytea NOT NULL,
    PRIMARY KEY (circle_id, guest_id, text_id)
);

-- Texts that wait for a founder. Who has proposed one is not stored.
CREATE TABLE guest_proposal (
    circle_id bytea NOT NULL,
    text_id bytea NOT NULL,
    text text NOT NULL,
    proposed_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (circle_id, text_id)
);

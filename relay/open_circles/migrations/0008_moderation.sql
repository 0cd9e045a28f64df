-- The signed decisions of a circle's founders, see docs/protocol/moderation.md.
CREATE TABLE circle_moderation (
    circle_id bytea NOT NULL,
    record_id bytea NOT NULL,
    encoded bytea NOT NULL,
    PRIMARY KEY (circle_id, record_id)
);

-- The ids of the texts that the stored result leaves out, and searches with it.
ALTER TABLE open_circle ADD COLUMN hidden bytea[] NOT NULL DEFAULT '{}';

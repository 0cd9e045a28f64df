-- The signed decisions of a circle's founders, see docs/protocol/moderation.md.
CREATE TABLE circle_moderation (
    circle_id bytea NOT NULL,
    record_id bytea NOT NULL,
    encoded bytea NOT NULL,
    PRIMARY KEY (circle_id, record_id)
);

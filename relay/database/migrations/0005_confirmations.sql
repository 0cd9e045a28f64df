-- The last confirmation of each device. It is sealed, and only passed on.
CREATE TABLE confirmation (
    space_id bytea NOT NULL,
    device_id bytea NOT NULL,
    encoded bytea NOT NULL,
    PRIMARY KEY (space_id, device_id)
);

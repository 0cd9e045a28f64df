-- What is to be computed, see work.py. It replaces work, under another name so that a
-- process of an earlier release cannot take jobs. slice puts the job of a circle on the
-- machine of that circle. serial grows each time the job is asked for: it is done only
-- if that has not changed.
CREATE TABLE job (
    slice bytea NOT NULL,
    kind smallint NOT NULL,
    key bytea NOT NULL,
    serial bigint NOT NULL DEFAULT 0,
    asked_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    due_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (slice, kind, key)
);

CREATE INDEX job_due ON job (kind, due_at);

CREATE INDEX job_due_in_slice ON job (slice, kind, due_at);

-- The upgrade: it puts the cells into trees, and asks for every circle and cell.
INSERT INTO job (slice, kind, key) SELECT '\x005b'::bytea, 0, ''::bytea
    FROM (SELECT circle_id FROM open_circle LIMIT 1) AS any_circle;

DROP TABLE work;

-- The tree of centres of each model. children: ids and centres, in MessagePack. edition
-- is random, and changes with them. A branch that was split keeps its last children,
-- for searches that are under way. summary: see summaries.py.
CREATE TABLE branch (
    branch_id integer PRIMARY KEY,
    parent_id integer,
    model bytea NOT NULL,
    height smallint NOT NULL,
    is_split boolean NOT NULL DEFAULT false,
    edition bigint NOT NULL,
    children bytea NOT NULL,
    summary bytea
);

-- From here on, cell and highlight are distributed, too.
ALTER TABLE cell ADD COLUMN branch_id integer;

-- The cells into which it was split.
ALTER TABLE cell ADD COLUMN successors integer[] NOT NULL DEFAULT '{}';

-- Its voices are still on their way from the cell that was split.
ALTER TABLE cell ADD COLUMN is_filling boolean NOT NULL DEFAULT false;

DROP INDEX cell_emptying;

DROP INDEX highlight_best;

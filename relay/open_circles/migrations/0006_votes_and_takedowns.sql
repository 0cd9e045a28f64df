-- The votes on the label's own text; affirm and dissent count those on the whole node.
-- They are filled when the circle is computed again, which 0005 has asked for.
ALTER TABLE consensus_node ADD COLUMN label_affirm integer NOT NULL DEFAULT 0;

ALTER TABLE consensus_node ADD COLUMN label_dissent integer NOT NULL DEFAULT 0;

-- What the operator has taken off the collective map, see docs/map-moderation.md. It
-- grows only with the operator's decisions, and stays on the first machine.
-- decision is all of it, in JSON; the other columns repeat what queries need.
CREATE TABLE takedown (
    takedown_id text PRIMARY KEY,
    kind text NOT NULL,
    is_active boolean NOT NULL,
    changed_ms bigint NOT NULL,
    circles integer NOT NULL,
    decision bytea NOT NULL
);

-- The edition of the takedowns with which the voices of a circle were last compared.
ALTER TABLE open_circle ADD COLUMN takedown_edition bigint NOT NULL DEFAULT 0;

-- A voice that was taken down lies in no cell. is_due: it has to be placed again.
ALTER TABLE circle_voice ADD COLUMN taken_down_by text;

ALTER TABLE circle_voice ADD COLUMN is_due boolean NOT NULL DEFAULT false;

-- By these a takedown finds its circles without reading all of them.
CREATE INDEX circle_voice_taken_down ON circle_voice (taken_down_by)
    WHERE taken_down_by IS NOT NULL;

CREATE INDEX open_circle_sponsor ON open_circle (sponsor) WHERE sponsor IS NOT NULL;

CREATE INDEX open_circle_public_id ON open_circle
    (sha256('fractality/1 map circle'::bytea || circle_id)) WHERE sponsor IS NOT NULL;

CREATE INDEX consensus_node_label ON consensus_node USING hash (replace(label, ' ', ''));

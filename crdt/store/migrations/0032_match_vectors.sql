-- The vectors by which the notes of this person are matched with the posts of circles.
-- See crdt.store.circles.match_vectors.

-- model: its tag. is_title: the vector is of the title alone, not of the digest.
CREATE TABLE match_vector (
    node INTEGER NOT NULL,
    model BLOB NOT NULL,
    is_title INTEGER NOT NULL,
    text_hash BLOB NOT NULL,
    vector BLOB NOT NULL,
    UNIQUE (node, model, is_title)
);

-- The vector of another member's excerpt stands in its row, and so is deleted with it.
ALTER TABLE circle_item ADD COLUMN text_hash BLOB;
ALTER TABLE circle_item ADD COLUMN vector BLOB;

-- Text that was extracted from attachments, for the search. It is derived data.
-- See crdt.read_model.words.file_texts.

-- hash: of the file that was read. problem: why it gave no text, or only a part.
CREATE TABLE file_text (
    node INTEGER PRIMARY KEY,
    hash TEXT NOT NULL,
    problem TEXT
);

-- first_term: the number of terms before this chunk. page: only of a PDF, from 1.
CREATE TABLE file_chunk (
    node INTEGER NOT NULL,
    first_term INTEGER NOT NULL,
    page INTEGER,
    text TEXT NOT NULL,
    PRIMARY KEY (node, first_term)
);

CREATE TRIGGER file_text_deleted AFTER DELETE ON file_text BEGIN
    DELETE FROM file_chunk WHERE node = old.node;
END;

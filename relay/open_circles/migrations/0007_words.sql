-- The inverted index for searching the collective map, distributed by word.
-- word_id is a hash of the word. entry names a node in its cell, and begins with a byte
-- that sorts the nodes of most circles first: see relay/collective/word_tables.py.
CREATE TABLE collective_word (
    word_id bigint NOT NULL,
    entry bytea NOT NULL,
    PRIMARY KEY (word_id, entry)
);

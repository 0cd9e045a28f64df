-- An outdated text is searched until its file has been read again.
ALTER TABLE file_text ADD COLUMN is_outdated INTEGER NOT NULL DEFAULT 0;

-- PDFs now also give their forms, their comments and both readings of a hyphen.
UPDATE file_text SET is_outdated = 1
    WHERE problem = 'no text layer'
    OR node IN (SELECT node FROM file_chunk WHERE page IS NOT NULL);

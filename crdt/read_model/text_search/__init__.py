"""Full-text search: the index, the query operators and the ranking.

`terms` tokenises texts for `text_index`. A query is parsed by `operators`, expanded by
`query_words` and scored by `relevance`. `hits` runs these steps, and combines the
result with that of the vector search, which is in `crdt.read_model.meaning`.

Read first: `hits`.
"""

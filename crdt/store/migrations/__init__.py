"""Brings older formats of the store to the present one.

The SQL scripts migrate the schema, and `crdt.store.schema_versions` runs them. A
released script never changes. `legacy_store` reads the format that none can migrate.
`agreed_files` and `note_rules` read rows that a script could not convert.

Read first: `legacy_store`.
"""

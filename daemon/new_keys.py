"""Makes keys for nodes that were given none, as the client does."""

from fractality_client.new_keys import END_BYTES, is_made_key, key_stem, new_key

__all__ = ["END_BYTES", "is_made_key", "key_stem", "new_key"]

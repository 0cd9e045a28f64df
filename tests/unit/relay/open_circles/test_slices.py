"""A job lies on the machine of its circle, because its slice hashes as that does."""

from importlib.resources import files
from random import Random

from relay.database.connecting import connect
from relay.open_circles.slices import all_slices, slice_of


async def test_a_slice_hashes_to_the_range_of_its_keys(dsn: str) -> None:
    """By PostgreSQL's own hash, which Citus uses."""
    dice = Random(1)
    keys = [dice.randbytes(length) for length in range(40) for _ in range(20)]
    connection = await connect(dsn)
    # An array of one value hashes to that value's hash plus 31.
    ranges = await connection.fetch(
        "SELECT (hash_array(ARRAY[key])::bigint - 31 & 4294967295) >> 26,"
        " (hash_array(ARRAY[slice])::bigint - 31 & 4294967295) >> 26"
        " FROM unnest($1::bytea[], $2::bytea[]) AS given (key, slice)",
        keys,
        [slice_of(key) for key in keys],
    )
    await connection.close()

    assert all(of_key == of_slice for of_key, of_slice in ranges)
    assert len({of_key for of_key, _ in ranges}) == len(all_slices()) == 64


def test_the_migration_puts_the_upgrade_into_its_slice() -> None:
    """In another one, a worker would find it and never finish it."""
    migration = files("relay.open_circles") / "migrations/0005_tree.sql"
    assert f"'\\x{slice_of(b'').hex()}'::bytea, 0," in migration.read_text()

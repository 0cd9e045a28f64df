"""The name of a space is one that people can type."""

from fractality_client.spaces import ListedSpace, chosen_space


def test_a_space_is_found_in_either_unicode_form():
    """A Mac and a terminal may spell one name differently."""
    space = ListedSpace("a", "Cafe\u0301")

    assert chosen_space([space], "Caf\u00e9") == space


def test_an_invisible_name_is_refused(api):
    """A zero-width space is no name."""
    answer = api.request("POST", "/v1/spaces", {"name": "\u200b", "member": "Ada"})

    assert answer.status == 422

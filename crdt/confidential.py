"""The base of all structs that hold secrets; the client defines it."""

from fractality_client.confidential import Confidential

__all__ = ["Confidential"]

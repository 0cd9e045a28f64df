"""Lets browsers, phones and programs use the API, each with a token of its own.

Nothing here speaks HTTP: `daemon.api` asks for each request. Read first: `access`.
"""

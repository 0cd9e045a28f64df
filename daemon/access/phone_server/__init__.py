"""Serves phones: the web app installed as a thin client, which has no key of the space.

A phone's requests reach the local API through `tunnel`, and each route declares whether
phones may use it. Read first: `server`, then `connection`.
"""

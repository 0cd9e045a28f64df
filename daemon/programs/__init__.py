"""A Model Context Protocol (MCP) server, through which assistants use the graph.

It is a client of the API and runs in its own process, never in the daemon. The
permissions of programs are enforced in `daemon.access`.

Read first: `mcp_server`.
"""

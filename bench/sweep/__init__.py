"""Times every feature through the commands, the API, MCP and the web app.

`python -m bench.sweep VAULT` does so on a tenth of a vault and on the whole, and marks
the steps that are slow or grow faster than their job. It needs Linux. Read first:
`timing`, then `parts`. If a screen or a route changes, adapt its step.
"""

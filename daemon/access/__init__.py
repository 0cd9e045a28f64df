"""Authorises browsers, phones and programs to use the API, each with its own token.

`browsers`, `phones` and `programs` each manage one kind of client, and `access`
combines them. `program_view` restricts a program to its scope. Requests are handled in
`daemon.api`, which consults this package for each one.

Read first: `access`.
"""

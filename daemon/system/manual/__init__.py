"""The manual that comes with the program: the guide and the reference of `docs`.

`pages` finds the Markdown files, and `site` renders them as a static site with a
search. The command line writes that site to disk, and the API serves it to the web app.
Read first: `pages`, then `site`.
"""

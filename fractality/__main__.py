"""`python -m fractality`. On Windows, `pythonw` runs it without a console window."""

from fractality.launcher import main

main()

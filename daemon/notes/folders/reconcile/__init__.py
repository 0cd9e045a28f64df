"""Decides what to do with each file of a notes folder, without any I/O.

`plan` compares three `states` (the baseline, the disk and the graph) and returns
`actions`. `guard` holds back mass deletions until the user confirms them. The package
`apply` performs the actions.

Read first: `states`, then `plan`.
"""

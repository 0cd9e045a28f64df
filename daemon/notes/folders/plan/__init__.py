"""The third stage of a cycle: decides what to do with each file, without any I/O.

`planner` compares three `states` (the baseline, the disk and the graph) and returns
`actions`. `guard` holds back mass deletions until the user confirms them. The package
`apply` performs the actions.

Read first: `states`, then `planner`.
"""

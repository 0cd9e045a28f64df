"""The composition root: creates the daemon's components and connects them.

`service` opens `store`, `graph`, `peers` and `circles` in dependency order, and closes
them in reverse. Each component gets its dependencies as arguments, and registers for
commits or with the mesh. Application logic does not belong here.

Read first: `service`, then `store`.
"""

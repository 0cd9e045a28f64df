"""Keeps attachments: pictures, documents and sounds that belong to thoughts.

In the graph an attachment is a node of type `file`. Its bytes lie in sealed files
beside the store. Read first: `described`, then `attachments`.
"""

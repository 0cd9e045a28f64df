"""Carries out a plan, and says what needs another look.

Read first: `applier`.
"""

"""Creates, configures and replaces the home: the folder with everything of one device.

What runs while the daemon serves the home does not belong here. Read first: `home`,
then `setup`.
"""

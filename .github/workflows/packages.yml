# Builds the packages for a tag, and keeps them as an artifact of the run.
# This file has not run yet: only actionlint has checked it.
name: Packages

on:
  push:
    tags: ["**"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    container: python:3.11-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: make packages
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: dist/
          compression-level: 0
          if-no-files-found: error

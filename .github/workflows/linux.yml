# All checks and tests as in .ci/run, and the README's command.
# This file has not run yet: only actionlint has checked it.
name: Linux

on: [push, pull_request, workflow_dispatch]

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command: [.ci/run, make test, make test-slow]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests need Debian's packages, network namespaces, a loop device and /dev/shm.
    container:
      image: python:3.14-trixie
      options: --privileged --init --shm-size 4g
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are installed from the history
          persist-credentials: false
      - name: Trust the checkout, which belongs to another user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ${{ matrix.command }}

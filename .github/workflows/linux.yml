# All checks and tests, with the oldest supported Python and a recent one.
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
        python: ["3.11", "3.14"]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests need Debian's packages, network namespaces, a loop device and /dev/shm.
    container:
      image: python:${{ matrix.python }}-trixie
      options: --privileged --init --shm-size 4g
    env:
      PYTHON: python${{ matrix.python }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are installed from the history
          persist-credentials: false
      - name: Trust the checkout, which belongs to another user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run

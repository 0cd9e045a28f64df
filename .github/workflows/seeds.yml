# Each simulation with fresh seeds. A seed that fails belongs into its test.
# This file has not run yet.
name: Fresh seeds

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: python:3.14-trixie
      options: --init --shm-size 4g
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are installed from the history
          persist-credentials: false
      - name: Trust the checkout, which belongs to another user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: make seeds
      - name: A hundred new stories of the household
        if: ${{ !cancelled() }}
        run: |
          first=$(date +%y%m%d00)
          make household SEEDS="$first:$((first + 100))" SHRINK=0

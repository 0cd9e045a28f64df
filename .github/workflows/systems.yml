# The README's commands, the service and the unit tests on real Windows and macOS.
# This file has not run yet: only actionlint has checked it.
name: Windows and macOS

on: [push, pull_request, workflow_dispatch]

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
        installer: [uv, pipx]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    env:
      PYTHONUTF8: "1"
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v5
        with:
          node-version: 26

      - name: Install with uv and its own Python, as the manual advises
        if: matrix.installer == 'uv'
        run: |
          pipx install uv
          uv tool install --managed-python --python 3.14 .
          uv tool dir --bin >> "$GITHUB_PATH"

      - name: Install with pipx
        if: matrix.installer == 'pipx'
        run: pipx install --python "$(python -c 'import sys; print(sys.executable)')" .

      - name: Use the service
        run: |
          fractality init --yes > /dev/null
          fractality service install
          fractality add "The old mill" --key mill
          curl --fail --silent http://127.0.0.1:7373/ | grep /files/
          fractality service install
          fractality service status
          fractality show mill
          fractality service remove

      - name: Install what the tests need
        id: tools
        if: ${{ !cancelled() && matrix.installer == 'pipx' }}
        run: |
          python -m pip install --constraint constraints.txt pip
          python -m pip install --constraint constraints.txt --editable '.[relay]' --group dev

      # The relay runs on Linux only.
      - name: Run the tests
        if: ${{ !cancelled() && steps.tools.outcome == 'success' }}
        run: python -m pytest --numprocesses auto --dist loadfile --quick tests/unit --ignore tests/unit/relay

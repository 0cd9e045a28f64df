# Builds the packages for a tag, tries the Windows installer, and makes a release
# with the packages and their checksums.
# If the repository has the variable PHONE_APP, the address of its GitHub Pages, the
# packages name it, and the phone app is published there.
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
    container: python:3.14-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: make packages ARGS="${PHONE_APP:+--phone-app $PHONE_APP}"
        env:
          PHONE_APP: ${{ vars.PHONE_APP }}
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: dist/
          compression-level: 0
          if-no-files-found: error
      - if: vars.PHONE_APP
        uses: actions/upload-pages-artifact@v4
        with:
          path: daemon/page/site/phone

  install-on-windows:
    needs: build
    runs-on: windows-latest
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: packages
      - name: Install silently, and run the program
        shell: pwsh
        run: |
          $folder = Join-Path $env:RUNNER_TEMP Fractality
          $installer = Start-Process (Get-Item *.exe).FullName "/S /D=$folder" -Wait -PassThru
          if ($installer.ExitCode) { exit $installer.ExitCode }
          & (Join-Path $folder Scripts/fractality.exe) --version

  release:
    # The packages must not name a phone app that was not published.
    if: >-
      !cancelled() && github.ref_type == 'tag'
      && needs.install-on-windows.result == 'success'
      && (!vars.PHONE_APP || needs.publish-phone-app.result == 'success')
    needs: [install-on-windows, publish-phone-app]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: packages
      - run: |
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." -- *
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  publish-phone-app:
    if: vars.PHONE_APP && github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v4

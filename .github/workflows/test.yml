# SPDX-License-Identifier: LGPL-2.1-or-later
# Runs the tests of .ci/run in parts, side by side: for each pull request, push to main and release.
# See docs/development/hacking.md.
name: test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
concurrency:
  # Only a pull request cancels its earlier runs.
  group: test-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [basic, lint, booted, plain, sanitized]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7 # for the linters and tests of the page
        with:
          node-version: 26
      - name: Test in a minimal Debian 12
        run: sudo env CI=true PATH="$PATH" tools/test --part ${{ matrix.part }}

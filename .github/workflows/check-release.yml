# SPDX-License-Identifier: LGPL-2.1-or-later
# The parts of tools/check-release that test.yml lacks: before each release, and weekly, so that a failure is not new then.
name: check-release
on:
  schedule:
    - cron: '17 2 * * 3'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [readme-root, readme-user, port, seeds, days, journeys, databases, api, bench]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the test of older clients builds earlier releases
      - if: matrix.part == 'databases' || matrix.part == 'api'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - if: matrix.part == 'databases' || matrix.part == 'api'
        name: Make micromamba available to root
        run: sudo install "$(command -v micromamba)" /usr/local/bin
      - name: Run
        run: sudo tools/check-release ${{ matrix.part }}

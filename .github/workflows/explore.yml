# SPDX-License-Identifier: LGPL-2.1-or-later
# The runs that are too long for a pull request. A new seed that fails blocks nothing, but needs an explanation:
# see tests/sim/README.md.
name: explore
on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  explore:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: new seeds
            command: tools/check-bare sh -c 'tools/setup --quickstart && tools/sim --explore'
          - name: mutants
            command: tools/check-bare sh -c 'tools/setup && tests/sim/mutants.py . build'
          - name: packages
            command: tools/check-packages
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the tests of upgrades build earlier releases
      - name: Install the tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends debootstrap debian-archive-keyring
      # The tests log in to MariaDB, whose programs have the same names as those of the runner's MySQL.
      - if: matrix.name == 'packages'
        name: Remove MySQL
        run: sudo apt-get purge -y '?name(^mysql-(server|client))'
      - name: Run
        run: sudo ${{ matrix.command }}

# SPDX-License-Identifier: LGPL-2.1-or-later
# Systems that .ci/run and tools/check-release do not cover. No release waits for these jobs.
name: other-systems
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: other-systems-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  trixie:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        command:
          - tools/test
          - tools/test --here --part plain
          - tools/test --here --part booted
          - tools/test --here --part sanitized
          - tools/test --here --part lint
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends debootstrap debian-archive-keyring
      - uses: actions/setup-node@v7 # for the linters and tests of the page
        with:
          node-version: 26
      # The tests need Debian and root.
      - name: Test in a minimal Debian
        run: sudo env CI=true PATH="$PATH" tools/check-bare --node --suite trixie ${{ matrix.command }}
  ubuntu-packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Build as in the README
        run: sudo tools/package --isolated
      - name: Try the packages
        timeout-minutes: 10
        run: |
          sudo apt-get update
          my_cnf="$(readlink -m /etc/mysql/my.cnf)" # the runner has MySQL
          sudo apt-get install -y --no-remove ./build-packages/quptime_*.deb ./build-packages/quptime-http_*.deb
          test "$(readlink -m /etc/mysql/my.cnf)" = "$my_cnf"
          sudo .github/try-node
          sudo apt-get purge -y quptime quptime-http
      - name: Try the archive
        timeout-minutes: 10
        run: |
          sudo tools/archive build-packages build-archive
          sudo build-archive/install ./build-archive --archive --unsigned
          sudo .github/try-node
  newest-ubuntu:
    runs-on: ubuntu-26.04
    timeout-minutes: 60
    env:
      CI: 'false' # an ordinary user skips some tests
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Run the demo
        run: tools/quickstart --once
      - name: Run the tests
        if: ${{ !cancelled() }}
        run: tools/test
      - name: Test quptime-beat as root, with the tools of this Ubuntu
        if: ${{ !cancelled() }}
        run: sudo tools/test tests/unit/beat

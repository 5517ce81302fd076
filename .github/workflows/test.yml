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
        suite: [bookworm, trixie]
        command:
          - tools/test
          - tools/test --here --part plain
          - tools/test --here --part booted
          - tools/test --here --part sanitized
        include:
          - {suite: bookworm, command: tools/test --here --part lint}
          # Only Debian 12 has the clang-format that defines the layout, so that test is skipped here.
          - {suite: trixie, command: env CI=false tools/test --here --part lint}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends debootstrap debian-archive-keyring
      # The tests need Debian and root.
      - name: Test in a minimal Debian
        run: sudo env CI=true tools/check-bare --suite ${{ matrix.suite }} ${{ matrix.command }}
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build as in the README
        run: sudo tools/package --isolated
      - name: Try the packages
        timeout-minutes: 10
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-remove ./build-packages/quptime_*.deb ./build-packages/quptime-http_*.deb
          sudo .github/try-node
          sudo apt-get purge -y quptime quptime-http
      - name: Try the archive
        timeout-minutes: 10
        run: |
          sudo tools/archive build-packages build-archive
          sudo build-archive/install ./build-archive --archive --unsigned
          sudo .github/try-node

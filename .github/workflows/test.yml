# SPDX-License-Identifier: LGPL-2.1-or-later
# Runs all tests for each pull request. See docs/development/hacking.md.
name: test
on:
  pull_request:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends debootstrap debian-archive-keyring
      # The tests need Debian and root. Debian 12 has the clang-format that defines the layout.
      - name: Test in a minimal Debian 12
        run: sudo env CI=true tools/check-bare --suite bookworm .ci/run

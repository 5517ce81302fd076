# SPDX-License-Identifier: LGPL-2.1-or-later
# Publishes a release for each tag. See docs/development/releases.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends mmdebstrap debian-archive-keyring apt-utils gnupg
      - name: Import the key
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: printenv RELEASE_KEY | sudo -H gpg --batch --import
      - name: Build
        run: |
          key="$(sudo -H gpg --with-colons --list-secret-keys | awk -F: '/^fpr:/ { print $10; exit }')"
          sudo -H tools/release "$GITHUB_REF_NAME" --key "$key" --output build-releases/new
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          sed -n '/^ -- /q; s/^  //p' build-releases/new/CHANGELOG |
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file - build-releases/new/*

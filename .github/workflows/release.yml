# SPDX-License-Identifier: LGPL-2.1-or-later
# Publishes a release for each tag. See docs/development/releases.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  prerequisites:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Compare the tag with the versions in the source
        run: |
          meson="$(sed -n "s/^ *version: '\(.*\)',/\1/p" meson.build)"
          changelog="$(sed -n '1s/.*(\(.*\)).*/\1/p' packaging/debian/changelog)"
          if [ "$GITHUB_REF_NAME" != "v$meson" ] || [ "$changelog" != "$meson" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but meson.build has $meson and the changelog has $changelog."
            exit 1
          fi
      - name: Try the key
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: printenv RELEASE_KEY | .github/import-key
  test:
    needs: prerequisites
    uses: ./.github/workflows/test.yml
  check-release:
    needs: test
    uses: ./.github/workflows/check-release.yml
  release:
    needs: check-release
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends mmdebstrap debian-archive-keyring apt-utils gnupg
      - name: Import the key
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: |
          fingerprint="$(printenv RELEASE_KEY | sudo -H .github/import-key)"
          echo "FINGERPRINT=$fingerprint" >>"$GITHUB_ENV"
      - name: Build
        run: |
          sudo -H tools/release "$GITHUB_REF_NAME" --key "$FINGERPRINT" \
            --image "ghcr.io/${GITHUB_REPOSITORY,,}" --output build-releases/new
      - name: Try the archive on this Ubuntu
        continue-on-error: true # a release waits only for commands that a developer can run
        timeout-minutes: 5
        run: |
          sudo build-releases/new/install ./build-releases/new --archive
          sudo .github/try-node
          sudo build-releases/new/install --remove
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          sed -n '/^ -- /q; s/^  //p' build-releases/new/CHANGELOG |
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file - build-releases/new/*
  image:
    needs: release
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Build and start
        run: |
          docker build -f packaging/container/Containerfile -t quptime \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker run --rm quptime quptimed --version | grep -F "${GITHUB_REF_NAME#v}"
      - name: Publish for this architecture
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          tag="ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-$(dpkg --print-architecture)"
          printenv GH_TOKEN | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker tag quptime "$tag"
          docker push "$tag"
  manifest:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      packages: write
    steps:
      - name: Publish one name for both architectures
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}" version="${GITHUB_REF_NAME#v}"
          printenv GH_TOKEN | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker buildx imagetools create -t "$image:$version" -t "$image:latest" "$image:$version"-{amd64,arm64}

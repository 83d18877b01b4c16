# Runs the project's checks. docs/internals/testing.md describes them.
name: CI

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      # Debian 12 has PostgreSQL 15, with which the tests compare.
      image: debian:12
      # The chaos run makes network namespaces and mounts a small disk, and tests kill processes that must then be reaped.
      options: --privileged --init
    env:
      LANG: C.UTF-8
      DEBIAN_FRONTEND: noninteractive
      MASSIF_MORE_SKIPS: .github/allowed-skips
    steps:
      - name: Install the base tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git iproute2 jq openssl procps unzip
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          # The checks build the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
      - name: Install Maven, since Debian's is too old
        env:
          VERSION: 3.10.3
        run: |
          curl -fsSL "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz" | tar -xz -C /opt
          echo "/opt/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run
      - name: Keep the reports of a failed run
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            target/*.log
            **/target/**/surefire-reports

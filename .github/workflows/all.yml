# Runs the gate, the deep tier and the further stages of .ci/run, each night and before a release.
name: All stages
on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # ReleasedNodeTest compiles the last release from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run all
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: results
          path: |
            target/ci
            tests/project/target/site/jacoco-aggregate

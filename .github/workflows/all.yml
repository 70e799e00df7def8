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
    timeout-minutes: 210
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # ReleasedNodeTest compiles the last release from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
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

  # The gate repeats a failed test, so it does not notice a test that fails by chance.
  flaky:
    if: github.event_name != 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - run: .ci/run flaky
        env:
          TALMA_RUNS: 12
          TALMA_BUSY_RUNS: 4
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: flaky
          path: target/ci

  # The dispatcher depends on how the JDK schedules virtual threads. A release does not wait for this job.
  newest-jdk:
    if: github.event_name != 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - id: newest
        run: |
          version=$(curl -fsS https://api.adoptium.net/v3/info/available_releases | jq -e .most_recent_feature_release)
          echo "version=$version" >>"$GITHUB_OUTPUT"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ steps.newest.outputs.version }}
          cache: maven
      - uses: ./.github/actions/tools
      - run: ./talma test

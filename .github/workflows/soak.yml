# Runs all tests at full size with new seeds, all chaos scenarios and jcstress, each night.
name: Soak
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # ReleasedNodeTest compiles the last release from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/tools
      - run: ./talma soak
        env:
          TALMA_REQUIRE_TOOLS: 1
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: |
            **/target/surefire-reports
            tests/chaos/target/chaos/*.log
            tests/core/target/storm
            tests/jcstress/target/stress

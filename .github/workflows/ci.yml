name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # release.yml runs the same checks

permissions:
  contents: read

jobs:
  checks:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, tests, docs, examples, projects, long, soak] # the stages of .ci/run
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # ReleasedNodeTest compiles the last release from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/run ${{ matrix.stage }}

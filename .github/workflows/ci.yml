name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  checks:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, tests, docs, examples, projects, long, soak] # the default stages of .ci/run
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
      - if: matrix.stage == 'long'
        uses: actions/cache@v5
        with:
          path: ~/.cache/talma # the compiled classes of old releases
          key: releases-${{ hashFiles('pom.xml', '**/ReleasedCode.java') }}
      - run: .ci/run ${{ matrix.stage }}

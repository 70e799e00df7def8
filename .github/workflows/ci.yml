# Runs the gate for each change, and the deep tier after each merge. Each part is a job of its own.
name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [lint examples docs new, tests instruments, short, long]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the lint and several tests need the last release from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - uses: actions/cache@v5
        with:
          path: ~/.cache/talma # the compiled classes of old releases
          key: releases-${{ matrix.part }}-${{ hashFiles('pom.xml', '**/ReleasedCode.java') }}
      - run: .ci/run ${{ matrix.part }}

  deep:
    name: ${{ matrix.part }}
    if: github.event_name == 'push'
    strategy:
      fail-fast: false
      matrix:
        part: [deep-durable, deep-workflows, deep-cluster, released-examples]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # several tests need the last release from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/tools
      - uses: actions/cache@v5
        with:
          path: ~/.cache/talma # the compiled classes of old releases
          key: releases-${{ matrix.part }}-${{ hashFiles('pom.xml', '**/ReleasedCode.java') }}
      - run: .ci/run ${{ matrix.part }}

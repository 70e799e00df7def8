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
    name: PostgreSQL ${{ matrix.postgres }}
    strategy:
      fail-fast: false
      matrix:
        postgres: [12, 18] # the oldest and the newest supported version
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
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: postgres
          create-args: -c conda-forge postgresql=${{ matrix.postgres }} tzdata # old builds do not bring the time zones
          init-shell: none
      - run: echo "TALMA_POSTGRES=$MAMBA_ROOT_PREFIX/envs/postgres/bin" >>"$GITHUB_ENV"
      - run: .ci/tools
      - run: ./talma soak
        env:
          TALMA_REQUIRE_TOOLS: 1
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.postgres }}
          path: |
            **/target/surefire-reports
            tests/library/target/chaos/*.log
            modules/core/target/storm
            tests/jcstress/target/stress
            tests/schedules/target/schedules/cores-*

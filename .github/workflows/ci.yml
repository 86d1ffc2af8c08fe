# What a change must pass. On Linux, each phase of `.ci/run` is a job; other systems run what a contributor runs.
name: CI
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        phase: [checks, quick, rest, long, timed, clients, compat, packing]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade tests build the releases from history
      - uses: ./.github/actions/toolchain
      - run: .ci/run ${{ matrix.phase }}
  contributor:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - run: npm test
      - run: npm run check
        if: ${{ !cancelled() }}
      - run: npm start
        if: ${{ !cancelled() }}

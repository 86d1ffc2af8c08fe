# What a change cannot wait for: new seeds of the simulator each night, and each part of the nightly tier.
name: Campaign
on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
    inputs:
      seeds:
        description: Seeds for each protocol and service
        default: '200'
permissions:
  contents: read
jobs:
  campaign:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: npm run build
      - run: node apps/sim/bin/quorate-sim.mjs campaign --seeds "$SEEDS" --out campaign
        env:
          SEEDS: ${{ inputs.seeds || '200' }}
      - name: Light and heavy workloads
        if: always()
        run: |
          for protocol in raft multi-paxos zab; do
            node apps/sim/bin/quorate-sim.mjs run --protocol $protocol --workload kv-light --first-seed "$(date +%s)" --seeds 300 --trace-dir campaign
            node apps/sim/bin/quorate-sim.mjs run --protocol $protocol --workload kv-partitions --first-seed "$(date +%s)" --seeds 300 --trace-dir campaign
            node apps/sim/bin/quorate-sim.mjs run --protocol $protocol --workload kv-narrow --first-seed "$(date +%s)" --seeds 100 --trace-dir campaign
            for workload in groups-heavy shards-heavy; do
              node apps/sim/bin/quorate-sim.mjs run --protocol $protocol --workload $workload --first-seed "$(date +%s)" --seeds 20 --trace-dir campaign
            done
          done
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: campaign
          path: campaign
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "names=$(node tooling/setup/test-nightly.mjs --list | jq -R . | jq -sc .)" >>"$GITHUB_OUTPUT"
  nightly:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/install checks for the releases in the history
      - uses: ./.github/actions/toolchain
      - run: .ci/install
      # For all of test:interop: PostgreSQL under Patroni, and package lists for ClickHouse.
      - run: sudo apt-get update && sudo apt-get install --yes postgresql libpq-dev
      - run: npm run build
      - if: matrix.part != 'platforms'
        run: npm run test:nightly -- --part "$PART"
        env:
          PART: ${{ matrix.part }}
      # The test of the image makes a base image and a network, for which it needs root.
      - if: matrix.part == 'platforms'
        run: |
          sudo apt-get install --yes podman runc netavark aardvark-dns iptables debootstrap debian-archive-keyring
          sudo env "PATH=$PATH" CI=true npm run test:nightly -- --part platforms

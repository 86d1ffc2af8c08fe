# What a change cannot wait for: new seeds of the simulator each night, and every test on all protocols.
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
    runs-on: ubuntu-latest
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the upgrade tests build the releases from history
      - uses: ./.github/actions/toolchain
      - run: .ci/install
      # For all of test:interop: PostgreSQL under Patroni, and package lists for ClickHouse.
      - run: sudo apt-get update && sudo apt-get install --yes postgresql libpq-dev
      - run: npm run build
      - run: node apps/sim/bin/quorate-sim.mjs campaign --seeds "$SEEDS" --out campaign
        env:
          SEEDS: ${{ inputs.seeds || '200' }}
      - name: Heavy workloads
        if: always()
        run: |
          for protocol in raft multi-paxos zab; do
            for workload in groups-heavy shards-heavy; do
              node apps/sim/bin/quorate-sim.mjs run --protocol $protocol --workload $workload --first-seed "$(date +%s)" --seeds 20 --trace-dir campaign
            done
          done
      - run: npm run test:nightly
        if: always()
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: campaign
          path: campaign

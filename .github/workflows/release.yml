# Changesets that wait on `main` become a pull request with the next versions and the changelogs. Merging it publishes those packages.
# The order of a release, and what the first version of a new name needs, is in .changeset/README.md.
name: Release
on:
  push:
    branches: [main]
permissions:
  contents: read
# Two releases at a time would race for the same version; one that has begun must end.
concurrency:
  group: release
  cancel-in-progress: false
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    permissions:
      contents: write # tags and releases
      pull-requests: write # the pull request with the next version
      id-token: write # trusted publishing: npm believes this workflow, and there is no token to steal
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # a changelog names the commit that brought each changeset
      - uses: ./.github/actions/toolchain
      - uses: pnpm/action-setup@v5 # the version is that of "packageManager"
      - run: npm install --global npm@11 # trusted publishing needs 11.5.1; Node 22 brings 10
      - run: .ci/run # also makes and checks the tarballs in .cache/tarballs
      - uses: changesets/action@v1 # the same major generation as @changesets/cli 2
        with:
          version: pnpm run release:version
          publish: pnpm run release:publish
          commit: 'Release'
          title: 'Release'
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}

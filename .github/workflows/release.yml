# Changesets that wait on `main` become a pull request with the next versions and the changelogs. Merging it publishes those packages.
# docs/guides/publishing.md says what the first version of a name needs. The repository's variable NPM_SCOPE sets the scope.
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
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write # the branch of the pull request
      pull-requests: write
    outputs:
      waiting: ${{ steps.changesets.outputs.has-changesets }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # a changelog names the commit that brought each changeset
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - run: npm run build # installs @changesets/cli, whose version the action checks
      - uses: changesets/action@v2 # the generation for @changesets/cli 3
        id: changesets
        with:
          version-script: npm run release:version
          commit-message: 'Release'
          pr-title: 'Release'
          github-token: ${{ secrets.GITHUB_TOKEN }}
  # The tests download and run third-party clients, so this job can write nothing, and nothing that it builds is published.
  test:
    needs: version
    if: needs.version.outputs.waiting == 'false'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade tests build the releases from history, and the fixtures are compared with it
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: .ci/run # all phases, among them the compatibility suite
  pack:
    needs: version
    if: needs.version.outputs.waiting == 'false'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - run: npm run release:dry
      - uses: actions/upload-artifact@v7
        with:
          name: tarballs
          path: .cache/tarballs
          include-hidden-files: true
          if-no-files-found: error
  # Only this job has the publishing identity. It installs and builds nothing.
  publish:
    needs: [test, pack]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write # tags and releases
      id-token: write # trusted publishing: npm believes this workflow, and there is no token to steal
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tags of earlier releases
      - uses: actions/setup-node@v7
        with:
          node-version: '26' # trusted publishing needs its npm, 11.5.1 or newer
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: tarballs
          path: .cache/tarballs
      - name: Publish and tag
        run: |
          git config user.name 'github-actions[bot]'
          git config user.email '41898282+github-actions[bot]@users.noreply.github.com'
          npm run release:publish -- --tarballs .cache/tarballs ${SCOPE:+--scope "$SCOPE"} --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" $PACKAGES
          git push --tags
          for tag in $(git tag --points-at HEAD); do
            gh release view "$tag" >/dev/null 2>&1 || gh release create "$tag" --verify-tag --notes-from-tag
          done
        env:
          SCOPE: ${{ vars.NPM_SCOPE }}
          PACKAGES: ${{ vars.NPM_PACKAGES }}
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}

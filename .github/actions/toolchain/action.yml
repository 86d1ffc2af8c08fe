# What .ci/install does not install. The runner's image has Maven. Check out with fetch-depth 0 first: the upgrade tests
# build the releases from history.
name: Toolchain
description: Node, Go, a JDK, Python, micromamba and user namespaces for the tests
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: '26'
        package-manager-cache: false # pnpm is fetched later
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: '25'
    - uses: actions/setup-python@v7
      with:
        python-version: '3.15'
    - uses: actions/setup-go@v7
      with:
        go-version-file: tests/interop/clients/consul-go/go.mod
        cache-dependency-path: tests/interop/clients/go/go.sum
    # The tests of other runtimes take their versions of Node from conda-forge.
    - uses: mamba-org/setup-micromamba@v3
    # The test of one data directory in two containers calls unshare, which Ubuntu allows only to root.
    - run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      shell: bash

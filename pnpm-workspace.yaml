packages:
  - packages/*
  - apps/*
  - tests/*
  - tests/support/*
  - tooling/*

catalogMode: strict
linkWorkspacePackages: false
strictDepBuilds: true
allowBuilds:
  better-sqlite3: false
  msgpackr-extract: false
  zeromq: false
  protobufjs: false
minimumReleaseAge: 4320
# The root's scripts install what is missing. pnpm would also do so before every script, even in a copy that shares this node_modules.
verifyDepsBeforeRun: false

# TypeDoc needs the compiler API of TypeScript 6, so it gets its own copy. The build uses the catalog's version.
overrides:
  typedoc>typescript: 6.0.3

catalog:
  '@arethetypeswrong/core': 0.18.5
  '@changesets/cli': 3.2.0
  '@grafana/schema': 13.2.3
  '@harperfast/rocksdb-js': 2.18.0
  '@noble/hashes': 2.5.1
  '@node-rs/crc32': 1.10.8
  '@seriousme/openapi-schema-validator': 2.12.0
  '@stryker-mutator/instrumenter': 10.3.0
  '@types/aws4': 1.11.6
  '@types/better-sqlite3': 9.6.0
  '@types/big.js': 7.0.0
  '@types/dns-packet': 5.6.5
  '@types/node': 26.6.13
  '@types/ws': 8.18.2
  '@vitest/coverage-v8': 5.1.2
  ajv: 8.21.0
  aws4: 1.13.2
  better-sqlite3: 13.2.0
  big.js: 7.0.1
  csv-parse: 7.0.3
  csv-stringify: 6.9.0
  dclint: 3.1.0
  dns-packet: 5.6.1
  dockerfile-utils: 0.16.3
  dot-properties: 1.1.2
  etcd3: 1.1.2
  fast-check: 5.0.1
  hdr-histogram-js: 3.0.1
  jose: 6.3.3
  knip: 6.61.0
  kubernetes-models: 5.1.0
  lit-html: 3.3.3
  lossless-json: 4.3.4
  oxfmt: 0.86.0
  oxlint: 1.101.0
  oxlint-tsgolint: 7.1.2003
  oxc-parser: 0.166.0
  playwright-core: 1.66.1
  protobufjs: 8.8.1
  publint: 0.3.25
  rolldown: 1.6.0
  sherif: 1.13.0
  sorted-btree: 2.1.0
  turbo: 2.11.20
  typedoc: 0.28.20
  typescript: 7.1.2
  valibot: 1.6.0
  verdaccio: 6.10.4
  vite: 8.4.6
  vitest: 5.1.2
  ws: 8.23.4
  yaml: 2.9.1
  zeromq: 6.8.0
  zod: 4.7.3

# The root is the package that npm installs, and lists what only npm understands. These tools of tooling/toolbox, and the commands, are run from here.
# The parts are here for the programs of the manual, which a reader saves in the root.
publicHoistPattern:
  - '@changesets/cli'
  - '@quorate/bench'
  - '@quorate/engine-rocksdb'
  - '@quorate/health'
  - '@quorate/kv'
  - '@quorate/lock'
  - '@quorate/multi-paxos'
  - '@quorate/raft'
  - '@quorate/server'
  - '@quorate/sim'
  - '@quorate/storage-*'
  - '@quorate/table'
  - '@quorate/transport-*'
  - '@quorate/zab'
  - '@types/node'
  - '@vitest/coverage-v8'
  - fast-check
  - knip
  - oxfmt
  - oxlint
  - oxlint-tsgolint
  - sherif
  - turbo
  - typescript
  - vite
  - vitest

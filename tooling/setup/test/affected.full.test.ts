import { expect, test } from 'vitest';
import { stepsFor } from '../testing/affected.mjs';

test.each([
  ['packages/quorum/src/index.ts', 'packages/raft/ apps/kv/ tests/integration/ lint compat packing', /packages\/interface/u],
  ['apps/lock/src/main.ts', 'tests/integration/ tests/interop/ kazoo compat packing', /packages\/raft\/ |jetcd/u],
  ['tsconfig.base.json', 'packages/interface/ tooling/tidy/ jetcd kazoo compat packing', /\.ts \S+\.test\.ts/u],
  ['packages/raft/README.md', 'format tidy named-scripts packing packages/raft/README.md', /\/ |lint|compat|clients|manual/u],
  ['README.md', 'published-matrix under-faults packing', /\/ |causes|clients/u],
  ['apps/kv/README.md', '--clients=oracle', /\/ |jetcd/u],
  ['docs/guides/spaces.md', 'documented.test manual.full under-faults', /\/ |packing/u],
  ['docs/guides/playground.webp', 'playground.full', /\/ |manual|packing/u],
  ['docs/images/report.png', 'tidy', /test|packing/u],
  ['packages/quorum/test/tally.test.ts', 'lint tally.test turbo-inputs', /\/ |raft|compat|packing/u],
  ['apps/sim/test/fixtures/throwing-worker.mjs', 'program.full', /\/ |seeds|packing/u],
  ['packages/raft/test/golden/diagrams.txt', 'tidy packages/raft/', /apps\/kv|packing/u],
])('a change of %s selects %s', (file, wanted, unwanted) => {
  const selected = stepsFor([file]).map(({ name, args }) => `${name} ${args.join(' ')} `);
  for (const part of wanted.split(' ')) expect(selected.join('')).toContain(part);
  expect(selected.join('')).not.toMatch(unwanted);
});

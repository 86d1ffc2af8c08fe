import { expect, test } from 'vitest';
import { stepsFor } from '../testing/affected.mjs';

const selectedBy = (file: string, isThorough: boolean) =>
  stepsFor([file], { isThorough })
    .map(({ name, args }) => `${name} ${args.join(' ')} `)
    .join('');

test.each([
  [
    'packages/quorum/src/index.ts',
    'lint packages/quorum/ =./packages/raft =./apps/kv',
    /raft\/ |\.\/packages\/(?:quorum|interface)|clients|compat\/|packing/u,
  ],
  ['apps/lock/src/main.ts', 'apps/lock/ =./tests/integration', /integration\/ |packages\/raft|clients|packing/u],
  ['packages/raft/src/raft.ts', 'lint packages/raft/ seeds.test matrix.test', /dependents|clients|packing/u],
  ['packages/storage-file/src/index.ts', 'packages/storage-file/ seeds.test matrix.test', /dependents/u],
  ['.gitignore', 'format tidy', /dependents/u],
  ['tsconfig.base.json', '=./packages/interface =./tooling/tidy', /\/ |clients|packing/u],
  ['tooling/pack-check/prepack.mjs', 'tooling/pack-check/ packing', /clients/u],
  ['packages/quorum/test/tally.test.ts', 'tally.test', /dependents/u],
])('a change of %s selects %s', (file, wanted, unwanted) => {
  const selected = selectedBy(file, false);
  for (const part of wanted.split(' ')) expect(selected).toContain(part);
  expect(selected).not.toMatch(unwanted);
});

test.each([
  ['packages/quorum/src/index.ts', 'packages/raft/ apps/kv/ tests/integration/ lint compat packing', /packages\/interface/u],
  ['apps/lock/src/main.ts', 'tests/integration/ tests/interop/ kazoo compat packing', /packages\/raft\/ |jetcd/u],
  ['packages/raft/src/raft.ts', 'packages/raft/ apps/kv/ compat packing', /packages\/interface/u],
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
])('with --thorough, a change of %s selects %s', (file, wanted, unwanted) => {
  const selected = selectedBy(file, true);
  for (const part of wanted.split(' ')) expect(selected).toContain(part);
  expect(selected).not.toMatch(unwanted);
  expect(selected).not.toContain('dependents');
});

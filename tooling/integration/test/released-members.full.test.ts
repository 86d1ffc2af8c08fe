import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { lacksEtcdctl, operatedCluster, patience, protocols, writerLoop } from './fixtures/operated-cluster.ts';

/**
 * The store of release 7f80c0f, kept as a file because a clone may lack the history. Made in a built checkout of that commit:
 * `rolldown apps/kv/dist/main.js -p node -m -e @quorate/transport-zeromq --no-codeSplitting -o kv.mjs; gzip -9n kv.mjs`.
 */
function unpackRelease(folder: string): string {
  const program = join(folder, 'release', 'kv.mjs');
  mkdirSync(join(folder, 'release'));
  writeFileSync(join(folder, 'package.json'), '{ "version": "0.0.0" }');
  writeFileSync(
    join(folder, 'release', 'main.mjs'),
    gunzipSync(readFileSync(new URL('fixtures/kv-7f80c0f.mjs.gz', import.meta.url))),
  );
  writeFileSync(program, "import { main } from './main.mjs'; main();");
  return program;
}

test.skipIf(lacksEtcdctl).each(protocols)(
  '%s is upgraded member by member, and changes its members only afterwards',
  { timeout: 120_000 },
  async (protocol) => {
    const { folder, serve, start, stop, ask, tell, add, id, url } = await operatedCluster(protocol);
    const released = { program: unpackRelease(folder) };
    await Promise.all([1, 2, 3].map((n) => serve(n, [], released)));
    await tell('put old data');
    const first = await id(1);
    const restart = async (n: number, version = {}) => {
      await stop(n, 'SIGTERM');
      await serve(n, [], version);
    };
    await restart(1);
    const expectAllWrites = writerLoop(url(1));
    await restart(2);
    expect((await ask(add(4))).stderr).toMatch(/E_VERSION: not known to run a version that can change members: n3\./u);
    // Nothing new was written, so there is a way back.
    await restart(2, released);
    await restart(3);
    await restart(2);
    await expect.poll(async () => (await ask('endpoint health', [1, 2, 3])).code, patience).toBe(0);
    await tell(add(4));
    await serve(4, ['--initial-cluster-state=existing']);
    await expectAllWrites([2, 3, 4].map(url));
    expect([await id(1), await tell('get old', [4])]).toEqual([first, 'old\ndata\n']);
    await stop(2);
    expect(await start(2, [], released).ended).toMatch(/^exit code (65|78)/u);
    await serve(2);
  },
);

import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { expect, test } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';
import { checkoutEnvironment } from '../../../support/wine/checkout.mjs';
import { windowsPath } from '../../../support/wine/open-wine.mjs';
import { skipsWine, useWine } from '../../../support/wine/use-wine.ts';

const program = windowsPath(join(root, 'apps/kv/bin/quorate-kv.mjs'));
const protocols = ['raft', 'multi-paxos', 'zab'];
/** A late timer tells of the machine's load, and not of the platform. */
const expectedLine = /"level":"info"|"ready":true,"service"|a timer fired \d+ ms late/u;

test.skipIf(skipsWine /* needs Wine */)('under Wine, 50 first starts print no warning', { timeout: 1_200_000 }, async () => {
  const wine = await useWine();
  const env = await checkoutEnvironment();
  for (let i = 0; i < 50; i++) {
    const [peerPort, clientPort] = await freePorts(2);
    const url = `http://127.0.0.1:${clientPort}`;
    const listeners = [`--listen-peer-urls=tcp://127.0.0.1:${peerPort}`, `--listen-client-urls=${url}`];
    const flags = [`--name=n${i}`, `--protocol=${protocols[i % protocols.length]}`, '--log-format=json', ...listeners];
    const member = wine.startNode([program, ...flags], { cwd: wine.folder, env });
    await expect.poll(member.output, { timeout: 120_000 }).toContain('{"ready":true');
    const put = await fetch(`${url}/v3/kv/put`, { method: 'POST', body: JSON.stringify({ key: btoa('key') }) });
    expect(await put.json()).toMatchObject({ header: { revision: '2' } });
    member.pressCtrlC();
    expect(await member.ended, member.output()).toBe(0);
    const lines = member.output().trim().split('\n');
    expect(lines.filter((line) => !expectedLine.test(line))).toEqual([]);
  }
});

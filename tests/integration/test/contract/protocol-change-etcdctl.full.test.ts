import { watch as watchFolder } from 'node:fs';
import { checkHistory, createRecorder, registerModel } from '@quorate/linearizability';
import { etcdctl, hasProgram } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';
import { startEtcdctl } from '../../../../apps/bench/src/systems/processes/etcdctl.ts';
import { json, runNode } from './calls.ts';
import { eventually, started } from './cells.ts';
import { kv } from './subjects/kv.ts';

const model = registerModel();

/** Writes and reads one key with etcdctl, at each member. */
function startClients(endpoints: readonly string[]) {
  const recorder = createRecorder(model);
  const state = { isOver: false, written: [] as string[] };
  const client = async (endpoint: string, i: number) => {
    for (let count = 0; !state.isOver; count++) {
      const [process, value, isWrite] = [recorder.newProcess(), `${i}-${count}`, count % 2 === 0];
      recorder.call(process, isWrite ? { op: 'write', value } : { op: 'read' });
      const { code, stdout } = await etcdctl(isWrite ? ['put', 'k', value] : ['get', 'k', '--print-value-only'], {
        endpoints: [endpoint],
      });
      if (code === 0) recorder.returned(process, isWrite ? { op: 'write' } : { op: 'read', value: stdout.trim() || null });
      else recorder.lost(process);
      if (code === 0 && isWrite) state.written.push(value);
    }
  };
  const all = Promise.all(endpoints.map(client));
  const stop = async () => {
    state.isOver = true;
    await all;
  };
  onTestFinished(stop);
  const progress = (from = state.written.length) =>
    eventually(async () => expect(state.written.length).toBeGreaterThan(from + 5));
  return { recorder, written: state.written, stop, progress };
}

// CI installs etcdctl, so that a missing one is an error there.
test.runIf(hasProgram('etcdctl') || process.env['CI'] === 'true')(
  'a store goes through all protocols under etcdctl, keeps its watch and lease, and stays linearizable',
  { timeout: 120_000 },
  async () => {
    const { cluster, first } = await started({ subject: kv, protocol: 'raft' }, { size: 3 });
    const [, , victim] = cluster.members;
    const atFirst = { endpoints: [first.url] };
    const [, lease] = (await etcdctl(['lease', 'grant', '600'], atFirst)).stdout.split(' ');
    await etcdctl(['put', 'leased', 'here', `--lease=${lease}`], atFirst);
    const watch = startEtcdctl(['watch', 'k', '--rev=1'], atFirst);
    onTestFinished(() => watch.close());
    const clients = startClients(cluster.members.map(({ url }) => url));
    const change = (to: string, ...more: string[]) =>
      runNode(kv.launch.program, 'change-protocol', to, `--endpoints=${first.url}`, ...more).output();

    for (const protocol of ['zab', 'multi-paxos', 'raft']) {
      await clients.progress();
      if (protocol === 'zab') {
        // The member is killed while it prepares its directory, which is the last step before the seal.
        const killed = nextChange(victim.plan.directory).then(() => victim.end('SIGKILL'));
        await Promise.all([killed, change(protocol, `--without=${victim.name}`)]);
        await clients.progress();
        await victim.serve();
      } else await change(protocol);
      for (const member of cluster.members)
        await eventually(async () => expect((await json(member, 'GET /status.json')).protocol).toBe(protocol));
    }
    await clients.progress();
    await clients.stop();

    expect(checkHistory(model, clients.recorder.history()).verdict).toBe('ok');
    const events = () => watch.output.stdout.match(/^\d+-\d+$/gmu) ?? [];
    await eventually(async () => expect(events()).toEqual(expect.arrayContaining(clients.written)));
    expect(new Set(events()).size).toBe(events().length);
    expect((await etcdctl(['lease', 'timetolive', lease, '--keys'], atFirst)).stdout).toContain('[leased]');
  },
);

function nextChange(directory: string): Promise<void> {
  return new Promise((resolve) => {
    const watcher = watchFolder(directory, (_event, name) => name === 'identity' && resolve());
    onTestFinished(() => watcher.close());
  });
}

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Storage } from '@quorate/interface';
import { afterAll, describe, expect, test } from 'vitest';
import { simProgram } from '../../src/cli/sim-program.ts';
import { lifecyclePlan } from '../../src/lifecycle/lifecycle-plan.ts';
import type { ClusterSetup } from '../../src/lifecycle/cluster.ts';
import type { Program } from '../../src/lifecycle/programs.ts';
import { runLifecycle } from '../../src/lifecycle/run-lifecycle.ts';
import { protocolNamed } from '../../src/protocols.ts';
import { anySubjectOf, runPlan } from '../../src/subject.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';
import { runLifecycleSeeds } from '../fixtures/lifecycle-seeds.ts';

// A seed keeps the faults with which it was found.
const [movedFiles, fileFaults, laterFaults] = [/move-files/u, /-files/u, /-files|change-protocol|seal|new-era/u];

// The mutants `sim-lifecycle-*` undo the rule that each of these seeds needs.
test.each([
  ['the last copy is kept from a cluster on empty volumes', 'raft', [314], 'fault: bad-boot'],
  ['a repair does not wait for a member that never starts', 'multi-paxos', [8, 36], 'pending change shown'],
  ['a standby replaces a member that dies in its repair', 'zab', [117], 'standby took a vote'],
])('%s', { timeout: 120_000 }, async (_, protocol, seeds, mark) => {
  expect(await runLifecycleSeeds(protocol, 'lifecycle', seeds, laterFaults)).toContain(mark);
});

test('a joining member says that nobody answers', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [320], laterFaults)).toContain('waited without a quorum, and said so');
});

test('an empty member whose listed peers are gone returns through its advice', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('zab', 'lifecycle', [40_190], fileFaults)).toContain('operator mounted the right volume');
});

test.each([
  ['a leader whose engine hangs hands over if the quorum needs it', 'raft', 40_123, 'fault: hang'],
  ['a repair begins although the quorum needs a voter whose engine hangs', 'zab', 800_023, 'healed without an operator'],
  ['a member whose disk hangs before its first link says so', 'raft', 820_022, 'fault: hang'],
  ['the volume of a removed id that no peer has met gets advice', 'zab', 70_091, 'waited beside a quorum, and gave advice'],
  ['a member that has just got its vote says why it waits', 'multi-paxos', 40_238, 'waited without a quorum, and said so'],
])('%s', { timeout: 120_000 }, async (_, protocol, seed, mark) => {
  expect(await runLifecycleSeeds(protocol, 'lifecycle', [seed], fileFaults)).toContain(mark);
});

test('members change their protocol under faults', { timeout: 120_000 }, async () => {
  const marks = ['protocol changed', 'second fault at seal', 'new era entered with a snapshot'];
  expect(await runLifecycleSeeds('raft', 'lifecycle', [4, 5, 6, 7, 9, 10], fileFaults)).toEqual(expect.arrayContaining(marks));
});

test.each([true, false])(
  'a start without its files is found out unless it takes an inventory (%s)',
  async (takesInventory) => {
    const open: ClusterSetup['open'] = (launch, _, usual) => {
      if (!takesInventory) Object.assign((launch.options as { storage: object }).storage, { allowWrites: undefined });
      return usual(launch);
    };
    const nodeActions = [1, 2, 3, 4].map((id) => ({ id, atMs: 5000 * id, kind: 'misplace-files', forMs: 0 }));
    const setup = { protocol: protocolNamed('raft') ?? expect.unreachable(), onNodes: false, open };
    const { report } = await runLifecycle(setup, { ...lifecyclePlan(1, 20, false), nodeActions });
    expect(report.marks['started with misplaced files']).toBeGreaterThan(0);
    expect(report.violations.map(({ invariant }) => invariant)).toEqual(takesInventory ? [] : ['copies-kept']);
  },
  120_000,
);

test.each([
  [true, false],
  [true, true],
  [false, false],
  [false, true],
])(
  'writes without a data directory are found out unless the storage watches its files (%s, on nodes: %s)',
  async (watches, onNodes) => {
    const open: ClusterSetup['open'] = (launch, _, usual) => {
      if (!watches) Object.assign((launch.options as { storage: object }).storage, { watchFiles: undefined });
      return usual(launch);
    };
    const nodeActions = [1, 2, 3].map((id) => ({ id, atMs: 6000 * id, kind: 'move-files', forMs: 0 }));
    const setup = { protocol: protocolNamed('multi-paxos') ?? expect.unreachable(), onNodes, open };
    const { report } = await runLifecycle(setup, { ...lifecyclePlan(1, 20, onNodes), nodeActions });
    expect(report.violations.map(({ invariant }) => invariant)).toEqual(watches ? [] : ['copies-kept']);
    expect(report.marks['local backups had every write'] > 0).toBe(watches && !onNodes);
  },
  120_000,
);

test.each([
  ['no local backup has', (program: Program): Program => ({ ...program, backUp: () => Promise.resolve([]) }), undefined],
  ['gives up the state in its memory', (program: Program): Program => program, { code: 'E_DISK_MISSING', text: 'no files' }],
])('without data directories, the checks notice that %s', { timeout: 120_000 }, async (words, change, failure) => {
  const open: ClusterSetup['open'] = (launch, _, usual) => {
    const { storage, onFailure } = launch.options as { storage: Required<Storage>; onFailure: (failure: object) => void };
    if (failure !== undefined)
      storage.watchFiles = (
        (watch) => () =>
          watch(() => onFailure(failure))
      )(storage.watchFiles.bind(storage));
    return usual(launch).then(change);
  };
  const nodeActions = [1, 2, 3, 4, 5, 6].map((id) => ({ id, atMs: 6000 * id, kind: 'move-files', forMs: 0 }));
  const setup = { protocol: protocolNamed('raft') ?? expect.unreachable(), onNodes: false, open };
  const { report } = await runLifecycle(setup, { ...lifecyclePlan(1, 40, false), nodeActions });
  expect(report.violations).toMatchObject([{ invariant: 'copies-kept', text: expect.stringContaining(words) }]);
});

test('a state that differs between members ends the run', { timeout: 120_000 }, async () => {
  const open: ClusterSetup['open'] = (launch, _, usual) => {
    const { name } = launch.options as { name: string };
    const state = { name: 'list', initial: [], apply: (items: string[]) => items.push(name) };
    return usual({ ...launch, isPlain: true, options: { ...launch.options, state } }).then((program) => ({
      ...program,
      read: () => new Promise(() => {}),
    }));
  };
  const setup = { protocol: protocolNamed('raft') ?? expect.unreachable(), onNodes: false, open };
  const { report } = await runLifecycle(setup, { ...lifecyclePlan(1, 20, false), nodeActions: [] });
  expect(report.violations.map(({ invariant }) => invariant)).toContain('equal-states');
});

test('no fault harms a volume while files are misplaced', async () => {
  const kinds = ['misplace-files', 'wipe', 'bad-boot', 'isolate'];
  // The first id draws files that go missing at once, unlike an older journal.
  const nodeActions = kinds.map((kind, i) => ({ id: 4 + i, atMs: 5000 + i, kind, forMs: 0 }));
  const setup = { protocol: protocolNamed('raft') ?? expect.unreachable(), onNodes: false };
  const { report } = await runLifecycle(setup, { ...lifecyclePlan(1, 6, false), nodeActions });
  expect(report.marks['started with misplaced files']).toBeGreaterThan(0);
  expect(kinds.filter((kind) => (report.marks[`fault: ${kind}` as never] ?? 0) > 0)).toEqual(['misplace-files', 'isolate']);
  expect(report.violations).toEqual([]);
});

test('an added member that has lost only its identity file repairs itself', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [810_020], movedFiles)).toContain('fault: delete-files');
});

test('an added member with a corrupt genesis and half a log does not count itself as removed', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('zab', 'lifecycle', [1118], movedFiles)).toContain('old data set aside');
});

test('the advice helps a new machine to whose empty volume another member has written', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [840_085], movedFiles)).toContain('volumes swapped');
});

test('the checks follow a member that repairs itself on a swapped volume', { timeout: 120_000 }, async () => {
  const marks = ['volumes swapped', 'operator replaced a machine'];
  expect(await runLifecycleSeeds('zab', 'lifecycle', [2395], movedFiles)).toEqual(expect.arrayContaining(marks));
});

test('nodes repair themselves', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('multi-paxos', 'lifecycle-nodes', [155], fileFaults)).toContain('old data set aside');
});

test('a group moves to a repaired node while it has a replica on the predecessor', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('zab', 'lifecycle-nodes', [40_062], fileFaults)).toContain('second fault at new-id');
});

test('the checks follow a volume that is wiped after its damage was recorded', { timeout: 120_000 }, async () => {
  const subject = anySubjectOf({ protocol: 'zab', workload: 'lifecycle-nodes' }, undefined);
  // With these ids, both faults strike the volume of the same engine.
  const nodeActions = [
    { id: 7, atMs: 5000, kind: 'wipe at damage-recorded', forMs: 1 },
    { id: 546_112, atMs: 6000, kind: 'flip', forMs: 1 },
  ];
  expect(await runPlan(subject, { ...subject.planOf(30_053, 30), nodeActions })).toMatchObject({
    violations: [],
    marks: { 'second fault at damage-recorded': 1, 'old data set aside': 1 },
  });
});

test('the checks follow a replica that fails late on a stale engine', { timeout: 120_000 }, async () => {
  const marks = ['stale copy put back', 'operator mounted the right volume'];
  expect(await runLifecycleSeeds('zab', 'lifecycle-nodes', [1095], movedFiles)).toEqual(expect.arrayContaining(marks));
});

test('the checks follow a replica that fails on a full disk while another node is lost', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('zab', 'lifecycle-nodes', [5008])).toContain('waited without a quorum, and said so');
});

test('the operator remembers the advice about a volume that has been away', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [6846])).toContain('operator mounted the right volume');
});

test('a member whose record of a repair is damaged does not start empty under its old id', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('zab', 'lifecycle', [6665])).toContain('second fault at set-aside');
});

test('a scrub that meets a moved directory ends no member', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [5139, 5141])).toContain('withdrew without its files');
});

test('the operator keeps a superseded voter while the quorum needs it', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [9019])).toContain('operator replaced a machine');
});

test('an empty machine is not expected to find the cluster through a removed member', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('raft', 'lifecycle', [9035])).toContain('operator replaced a machine');
});

test('the checks follow a volume that is damaged on another machine', { timeout: 120_000 }, async () => {
  expect(await runLifecycleSeeds('multi-paxos', 'lifecycle-nodes', [30_075], fileFaults)).toContain('fault: swap');
});

describe('the command', { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  async function command(line: string) {
    const io = new FakeIo();
    return { code: await simProgram(line.split(' '), inlineExecutor, io), out: io.out, err: io.err };
  }

  function planFile(workload: string, change: object): string {
    const path = join(folder, 'plan.json');
    writeFileSync(path, JSON.stringify({ protocol: 'zab', workload, plan: { ...lifecyclePlan(2, 30, false), ...change } }));
    return path;
  }

  test('finds its injected bug, and gets the same run twice from each seed', async () => {
    const { code, out } = await command(`run --workload lifecycle --seeds 3 --replay-twice --trace-dir ${folder}`);
    expect(out).toMatch(/3 of them run twice[^]*fault: flip[^]*found by copies-kept[^]*clean: 3 seeds\n$/u);
    expect(code).toBe(0);
  });

  test('replays a plan file like its seed', async () => {
    const trace = join(folder, 'trace');
    const ofSeed = await command(`replay --protocol zab --workload lifecycle --seed 2 --trace ${trace}`);
    expect(readFileSync(trace, 'utf8')).toContain('the faults have ended');
    expect(await command(`replay --plan ${planFile('lifecycle', {})} --trace ${trace}`)).toEqual({ ...ofSeed, code: 0 });
  });

  test.each([
    ['kv', {}, 'plan.lifecycle must be present'],
    ['lifecycle', { voters: 2 }, 'at least 3 voters'],
    ['lifecycle', { nodeActions: [{ id: 1, atMs: 1, kind: 'lose at noon', forMs: 1 }] }, 'not a known kind'],
  ])('refuses a plan of %s with %j', async (workload, change, text) => {
    const { code, err } = await command(`replay --plan ${planFile(workload, change)}`);
    expect([code, err]).toEqual([65, expect.stringContaining(text)]);
  });

  test.each(['view --seed 1', 'run --quiesce'])('refuses %s', async (line) => {
    expect(await command(`${line} --workload lifecycle`)).toMatchObject({ code: 64, err: expect.stringContaining('lifecycle') });
  });
});

test('the checks follow a founder that is replaced before its first link', { timeout: 120_000 }, async () => {
  const subject = anySubjectOf({ protocol: 'raft', workload: 'lifecycle' }, undefined);
  expect(await runPlan(subject, subject.planOf(42, 3))).toMatchObject({ violations: [], marks: { 'standby took a vote': 1 } });
});

import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32, decodeText, encodeText, failure } from '@quorate/interface';
import type { CoreKind, DurableState, Failure } from '@quorate/interface';
import { openMember } from '@quorate/member';
import type { Member } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { createMachines } from '@quorate/simulator';
import type { SimBoot } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';
import { durableNotes } from '../../../support/durable-notes.ts';

const cores = Object.entries({ raft, 'multi-paxos': multiPaxos, zab }) as unknown as [string, () => CoreKind<never>][];
const all = [1, 2, 3];

/** Three members in virtual time. Each has taken a checkpoint in an engine on a volume of its own. */
async function setUp(core: () => CoreKind<never>) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-engines-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const world = createMachines(1, crc32);
  const driver = new TimeDriver(world.time);
  const [boots, up, engines] = [new Map<number, SimBoot>(), new Map<number, Member>(), new Map<number, DurableState>()];
  const logs = new Map<number, string>();
  const volume = (i: number): string => join(folder, `n${i}`);
  const stop = (i: number): void => {
    boots.get(i)?.powerOff();
    up.delete(i);
  };
  const start = (i: number, options: object = {}, methods: Partial<DurableState> = {}): void => {
    stop(i);
    logs.set(i, '');
    const own = world.boot(i, (error) => expect.unreachable(String(error)));
    const log = (text: string): void => void logs.set(i, `${logs.get(i)}${text}\n`);
    // Without entries for the time, the checkpoint covers the whole log.
    const stateMachine = { ...durableNotes(volume(i)), usesTime: false, prepare: (command: Uint8Array) => command };
    boots.set(i, own);
    engines.set(i, Object.assign(stateMachine.durable, methods));
    openMember({
      name: `n${i}`,
      members: Object.fromEntries(all.map((one) => [`n${one}`, `sim://n${one}`])),
      stateMachine,
      core: core(),
      host: own.host,
      storage: fileStorage({ directory: 'data', disk: own.disk, host: own.host, segmentBytes: 65_536, reserve: false }),
      transport: own.transport(`sim://n${i}`),
      joinTransport: () => own.transport(),
      selfRepair: { wiped: true },
      onEvent: (event) => event.type === 'log' && log(event.text),
      onFailure: ({ code }: Failure) => log(`failed ${code}`),
      ...options,
    }).then(
      (member) => up.set(i, member),
      (error: Error) => log(`failed ${error.message}`),
    );
  };
  const member = (i: number): Member => up.get(i) as Member;
  const write = (i: number, text: string) => driver.run(member(i).execute(encodeText(text), { timeoutMs: 30_000 }));
  const notesOf = async (i: number): Promise<string | undefined> => {
    await driver.until(() => up.has(i));
    return decodeText(await driver.run(member(i).read(Uint8Array.of(1), { timeoutMs: 30_000 })));
  };
  const logged = (i: number, text: string): boolean => logs.get(i)?.includes(text) === true;
  for (const i of all) start(i, { selfRepair: true });
  await driver.until(() => up.size === 3);
  await write(1, 'a');
  await driver.advance(31_000);
  const leader = all.find((i) => member(i).status().ready) ?? 0;
  const [follower = 0, third = 0] = all.filter((i) => i !== leader);
  const engine = engines.get(leader) as DurableState;
  return { driver, volume, start, stop, member, write, notesOf, logged, leader, follower, third, engine, engines };
}

describe.each(cores)('%s', (_protocol, core) => {
  test('a leader whose checkpoint hangs steps down and says why, and returns with its engine', async () => {
    const { driver, member, write, notesOf, logged, leader, follower, engine } = await setUp(core);
    const [checkpoint, held]: [DurableState['checkpoint'], (() => void)[]] = [engine.checkpoint.bind(engine), []];
    const hanging: DurableState['checkpoint'] = (head, done) => checkpoint(head, (result) => held.push(() => done(result)));
    Object.assign(engine, { pressure: () => 2, checkpoint: hanging });
    for (const text of ['b', 'c']) await write(follower, text);
    await driver.advance(10_000);
    expect([member(leader).status().ready, logged(leader, 'E_DISK_STALLED: the engine of notes')]).toEqual([false, true]);
    await write(follower, 'd');
    Object.assign(engine, { pressure: () => 0, checkpoint });
    for (const finish of held) finish();
    await driver.advance(100);
    expect(await notesOf(leader)).toBe('a,b,c,d');
  });

  test('if all engines are slow, the leader and a quorum stay, and commands wait', async () => {
    const { driver, member, write, leader, engines } = await setUp(core);
    const { epoch } = member(leader).status().role ?? {};
    let isSlow = true;
    const held: (() => void)[] = [];
    for (const engine of engines.values()) {
      const checkpoint = engine.checkpoint.bind(engine);
      const slow: DurableState['checkpoint'] = (head, done) =>
        checkpoint(head, (result) => (isSlow ? held.push(() => done(result)) : done(result)));
      Object.assign(engine, { pressure: () => (isSlow ? 2 : 0), checkpoint: slow });
    }
    await write(leader, 'b');
    const waiting = member(leader).execute(encodeText('c'), { timeoutMs: 30_000 });
    await driver.advance(15_000);
    expect(all.filter((i) => member(i).status().isDiskStalled)).toHaveLength(1);
    expect(member(leader).status()).toMatchObject({ ready: true, role: { epoch } });
    isSlow = false;
    for (const finish of held) finish();
    await driver.run(waiting);
  });

  test('of two members whose scrubs find damage together, only one stops', async () => {
    const { driver, start, notesOf, logged, follower, third } = await setUp(core);
    const steps: ((damage: Failure) => void)[] = [];
    const damage = failure('E_DATA_DAMAGED', 'a page is corrupt.', 65);
    for (const i of [follower, third]) {
      start(i, { scrubIntervalMs: 1000 }, { scrub: (done) => (steps.push(done) > 2 ? done(damage) : undefined) });
      await notesOf(i);
    }
    await driver.advance(3000);
    for (const step of steps.slice(0, 2)) step(damage);
    await driver.advance(10_000);
    expect([follower, third].filter((i) => logged(i, 'failed E_DATA_DAMAGED'))).toHaveLength(1);
  });

  test('a leader keeps leading through a checkpoint of 40 election timeouts that holds up no command', async () => {
    const { driver, member, write, leader, follower, engine } = await setUp(core);
    const { epoch } = member(leader).status().role ?? {};
    Object.assign(engine, { pressure: () => 1, checkpoint() {} });
    for (let i = 0; i < 4; i++) {
      await write(follower, 'b');
      await driver.advance(10_000);
    }
    expect(member(leader).status()).toMatchObject({ ready: true, role: { epoch }, engine: { waitsFor: 'checkpoint' } });
  });

  test('a member whose volume is not mounted is replaced only with the opt-in', async () => {
    const { driver, volume, start, stop, member, notesOf, logged, leader, follower, third } = await setUp(core);
    stop(follower);
    renameSync(volume(follower), `${volume(follower)}-away`);
    start(follower, { selfRepair: true });
    await driver.until(() => logged(follower, 'failed E_DATA_OLD'));
    for (const i of [leader, third]) start(i);
    await notesOf(leader);
    start(follower);
    expect([await notesOf(follower), member(follower).status().repairs?.own]).toEqual(['a', 1]);
  });

  test('damage that the scrub finds is repaired, once the others have a quorum without the member', async () => {
    const { driver, start, stop, member, write, notesOf, logged, follower, third } = await setUp(core);
    stop(third);
    start(follower, { scrubIntervalMs: 1000 }, { scrub: (done) => done(failure('E_DATA_DAMAGED', 'a page is corrupt.', 65)) });
    await driver.advance(10_000);
    await write(follower, 'b');
    expect([logged(follower, 'found damage in the engine'), logged(follower, 'failed')]).toEqual([true, false]);
    start(third);
    await driver.until(() => logged(follower, 'failed E_DATA_DAMAGED'));
    start(follower);
    expect([await notesOf(follower), member(follower).status().repairs?.own]).toEqual(['a,b', 1]);

    // A second repair within a day would be refused, so the member does not stop for it.
    start(follower, { scrubIntervalMs: 1000 }, { scrub: (done) => done(failure('E_DATA_DAMAGED', 'a page is corrupt.', 65)) });
    await driver.advance(10_000);
    expect([logged(follower, 'keeps serving with its damage'), await notesOf(follower)]).toEqual([true, 'a,b']);
  });
});

test('a member that looks for damage before its start says that its engine does not open', async () => {
  const { driver, start, logged, follower } = await setUp(raft as unknown as () => CoreKind<never>);
  start(follower, {}, { open() {} });
  await driver.advance(6000);
  expect(logged(follower, 'the engine has not finished its open')).toBe(true);
});

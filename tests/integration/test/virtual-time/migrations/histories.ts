// Takes members or groups through a drawn history of deploys, and compares their states with the model after each.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openMember, openNode, restoreBackup } from '@quorate/server';
import { testCluster, testNodes } from '@quorate/testing';
import { expect } from 'vitest';
import { Deployed } from '../../../../../packages/member/test/fixtures/deploys.ts';
import { Model } from './model.ts';
import { definitionOf, type Program, programs, type Random, randomOf } from './programs.ts';

type Define = () => object;

/** Holds one state for each name. */
interface Subject {
  readonly warnings: string[];
  deploy(define: Define): Promise<void>;
  execute(name: string, command: object): Promise<unknown>;
  states(name: string): Promise<unknown[]>;
  refusals(): string[];
  close(): Promise<void>;
  /** Adds a member. */
  grow?(define: Define): Promise<void>;
  create?(name: string): Promise<unknown>;
  backup?(file: string): Promise<unknown>;
}

const whole = (state: object) => state;
const noting = (warnings: string[]) => (event) =>
  void (event.type === 'log' && event.level === 'warn' && warnings.push(event.text));

async function members(core, define: Define, seed: number, backup?: string): Promise<Subject> {
  const warnings: string[] = [];
  const open = async (options) => {
    const file = started.has(options.name) ? undefined : backup;
    started.add(options.name);
    if (file !== undefined) await restoreBackup(file, options);
    return openMember(options);
  };
  const started = new Set<string>();
  const cluster = await testCluster({ core: core(), seed, state: define(), open, onEvent: noting(warnings) });
  const all = () => Object.values(cluster.members);
  await cluster.advance(3000);
  return {
    warnings,
    async deploy(next) {
      for (const member of all()) {
        await member.close();
        await cluster.restart(member, { state: next() });
        await member.ready();
      }
      await cluster.advance(3000);
    },
    execute: (_, command) => cluster.members.n2.execute(command),
    states: () => Promise.all(all().map((member) => member.read(whole))),
    refusals: () => all().flatMap((member) => member.status().failedUpgrade?.problem ?? []),
    backup: (file) => cluster.members.n1.backup(file),
    close: () => cluster.close(),
  };
}

async function joiners(core, define: Define): Promise<Subject> {
  const cluster = await new Deployed({ core: core(), state: define(), allowJoin: true }, ['a']).start();
  return {
    warnings: cluster.warnings,
    async deploy(next) {
      for (const name of [...cluster.members.keys()].toSorted()) await cluster.deploy(next(), [name]);
    },
    async grow(next) {
      const name = `j${cluster.members.size}`;
      const join = { join: ['memory://a'], members: { [name]: `memory://${name}` }, joinTransport: cluster.network.transport() };
      await cluster.world.run((await cluster.open(name, { state: next(), ...join })).ready());
    },
    execute: (_, command) => cluster.send('a', command),
    states: () => cluster.states(),
    refusals: () => [...cluster.members.values()].flatMap((member) => member.status().failedUpgrade?.problem ?? []),
    close: () => cluster.close(...cluster.members.keys()),
  };
}

async function groups(core, define: Define, seed: number): Promise<Subject> {
  const warnings: string[] = [];
  let current = define;
  const open = (parts) => openNode({ ...parts, machines: { app: current() }, onEvent: noting(warnings) });
  const cluster = await testNodes({ core: core(), seed, size: 4, open });
  const all = () => Object.values(cluster.nodes);
  return {
    warnings,
    async deploy(next) {
      current = next;
      for (const [name, node] of Object.entries(cluster.nodes)) {
        await node.close();
        await cluster.restart(name);
        await node.ready();
      }
      await cluster.advance(5000);
    },
    create: (name) => cluster.nodes.n1.createGroup(name, { machine: 'app' }),
    execute: (name, command) => cluster.nodes.n2.group(name, { machine: 'app' }).execute(command),
    // One of the four nodes has no replica.
    states: (name) => Promise.all(all().map((node) => node.group(name, { machine: 'app' }).read(whole))),
    refusals: () => all().flatMap((node) => (node.status().failedUpgrade ?? []).map(({ problem }) => problem)),
    close: () => cluster.close(),
  };
}

export const subjects = { members, joiners, groups };

/** Checks a subject that has just got a program, and first follows the advice if its version was refused. Returns true in that case. */
async function settle(subject: Subject, models: Map<string, Model>, program: Program): Promise<boolean> {
  const [refusal] = subject.refusals();
  if (refusal !== undefined) {
    expect([refusal, [...models.values()].some((model) => model.mayBeRefused)]).toEqual([expect.stringContaining('??='), true]);
    await subject.deploy(() => definitionOf(program, true));
    expect(subject.refusals()).toEqual([]);
  }
  for (const [name, model] of models) {
    for (const state of await subject.states(name)) expect(state, name).toEqual(model.state);
    for (const path of model.doubtful) expect(subject.warnings.join('\n')).toContain(`state.${path.join('.')}`);
  }
  return refusal !== undefined;
}

async function use(subject: Subject, models: Map<string, Model>, random: Random): Promise<void> {
  // A group may be idle through several deploys.
  for (const [name, model] of models)
    for (let left = random.below(4); left > 0; left--) await subject.execute(name, model.use(random));
}

/** Returns what the history has included. */
export async function checkHistory(kind: keyof typeof subjects, core, seed: number): Promise<Set<string>> {
  const [random, included] = [randomOf(seed), new Set<string>()];
  const drawn = programs(random);
  const directory = mkdtempSync(join(tmpdir(), 'quorate-migrations-'));
  let program = drawn.next().value;
  const subject = await subjects[kind](core, () => definitionOf(program), seed);
  const [models, backups] = [new Map<string, Model>(), new Map<string, Model>()];
  const begin = async (name: string) => {
    await subject.create?.(name);
    models.set(name, new Model(program));
    await subject.execute(name, models.get(name)!.run({ type: 'job' }));
  };
  try {
    await begin('first');
    for (let round = 0; round < 4; round++) {
      if (subject.create !== undefined && round < 3) await begin(`group${round}`);
      if (round % 2 === 1) await subject.grow?.(() => definitionOf(program));
      await use(subject, models, random);
      if (subject.backup !== undefined && round % 2 === 0) {
        await subject.backup(join(directory, `${round}`));
        backups.set(join(directory, `${round}`), models.get('first')!.copy(program));
      }
      const older = program;
      // All programs but the last are skipped.
      for (let left = random.pick([1, 1, 2, 4]); left > 0; left--) program = drawn.next().value;
      for (const model of models.values()) model.meet(program);
      await subject.deploy(() => definitionOf(program));
      if (await settle(subject, models, program)) included.add('refusal');
      if (older.version !== program.version || random.below(3) === 0) continue;
      await subject.deploy(() => definitionOf(older));
      for (const [name, model] of models) await subject.execute(name, model.reset(random, older, program));
      await subject.deploy(() => definitionOf(program));
      await settle(subject, models, program);
      if ([...models.values()].some(({ doubtful }) => doubtful.length > 0)) included.add('doubt');
    }
    for (const [file, model] of backups) {
      const restored = await members(core, () => definitionOf(program), seed, file);
      model.meet(program);
      await settle(restored, new Map([['restored', model]]), program).finally(() => restored.close());
    }
  } finally {
    await subject.close();
    rmSync(directory, { recursive: true, force: true });
  }
  for (const edit of program.edits) included.add(edit.kind);
  return included;
}

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';

const here = fileURLToPath(new URL('../..', import.meta.url));
const tsc = join(here, '../../node_modules/typescript/bin/tsc');
const project = mkdtempSync(join(tmpdir(), 'quorate-types-'));
afterAll(() => rmSync(project, { recursive: true }));

const define = (fields: string) => `defineState({ name: 'x', initial: { total: 0 }, ${fields} });`;
const withInitial = (initial: string) => `defineState({ name: 'x', initial: ${initial}, mutations: { touch() {} } });`;
const opened = (
  call: string,
) => `const state = ${define('mutations: { add: withInput(z.object({ n: z.number() }), (s, { n }) => (s.total += n)) }')}
  const member = await openMember({ name: 'n1', members: {}, state }); ${call};`;

const mistakes: [string, string][] = [
  [withInitial('{ users: new Map<string, number>() }'), 'initial.users is a Map: use an object'],
  [withInitial('{ rooms: {} as Record<string, { tags: Set<string> }> }'), 'initial.rooms.*.tags is a Set: use an array'],
  [withInitial('{ jobs: [] as { at?: Date }[] }'), 'initial.jobs[].at is a Date: use milliseconds'],
  [withInitial('{ cart: new (class { size() {} })() }'), 'initial.cart.size is a function or a method'],
  [
    define('mutations: { async add(state) { state.total++; } }'),
    'the result of add is a Promise: the function must not be async',
  ],
  [define('commands: { add(state, { by }: { by: bigint }) {} }'), 'the input of add.by is a bigint'],
  [define('mutations: { add: () => ({ at: new Date() }) }'), 'the result of add.at is a Date'],
  [define('mutations: { add: withInput(z.object({ at: z.date() }), () => 0) }'), 'the input of add.at is a Date'],
  [define('mutations: { add() {} }, queries: { bytes: () => new Uint8Array(1) }'), 'the result of bytes is binary data'],
  [define('mutations: { add(_s, _c, _t, out: import("@quorate/server").Output<{ at: Date }>) {} }'), 'an event.at is a Date'],
  [define('mutations: { add() {} }, timers: { ad: () => 0 }'), "'ad' does not exist"],
  [define('mutations: { add() {} }, timers: { add: () => new Date() }'), "Type 'Date' is not assignable to type 'number'"],
  [opened("await member.execute({ type: 'add', n: '1' })"), "Type 'string' is not assignable to type 'number'"],
  [
    opened("await openMember({ name: 'n1', members: {}, state, directory: 5 })"),
    "Type 'number' is not assignable to type 'string'",
  ],
];

const correct = `
  type Json = null | boolean | number | string | Json[] | { [key: string]: Json };
  interface Tree { readonly id: string & { brand: 'id' }; note?: string; pair: [number, Tree?]; children: readonly Tree[]; extra: Json; any: any; unknown: unknown }
  const queueOf = <T extends { id: string }>() => defineState({ name: 'x', initial: { items: [] as T[] }, mutations: { push: (s, { item }: { item: T }) => (s.items.push(item), item) } });
  const stateOf = <S extends object>(initial: S) => defineState({ name: 'x', initial, mutations: { get: (s) => s }, queries: { all: (s) => s } });
  const id: string = (await (await openMember({ name: 'n1', members: {}, state: queueOf<{ id: string }>() })).execute({ type: 'push', item: { id: 'a' } })).id;
  const trees = defineState({ name: 'x', initial: { root: null as Tree | null }, mutations: { set: (s, { root }: { root: Tree }) => (s.root = root), nothing() {} } });
  ${opened('const total: number = await member.execute({ type: "add", n: 1 }, { id: process.env.ID, signal: undefined, timeoutMs: undefined })')}
  await openMember({ name: 'n1', members: {}, state, directory: process.env.DIR, core: undefined, limits: { commandBytes: undefined }, peerTls: { certFile: undefined } });
  connect('', { state, user: process.env.USER, tls: undefined }).events({ after: process.env.AFTER, onStale: undefined });
  await openNode({ name: 'n1', members: {}, machines: { state }, region: process.env.REGION, directory: process.env.DIR });
`;

let output = '';
const messagesOf = (name: string) => output.split(/^(?=\S)/mu).filter((message) => message.startsWith(`${name}.mts`));

beforeAll(() => {
  for (const name of ['@quorate/server', '@types/node', 'zod']) {
    mkdirSync(join(project, 'node_modules', name, '..'), { recursive: true });
    symlinkSync(realpathSync(join(here, 'node_modules', name)), join(project, 'node_modules', name), 'junction');
  }
  const head =
    "import { connect, defineState, openMember, openNode, withInput } from '@quorate/server';\nimport { z } from 'zod';\n";
  for (const [i, [code]] of mistakes.entries()) writeFileSync(join(project, `m${i}.mts`), head + code);
  writeFileSync(join(project, 'correct.mts'), head + correct);
  const run = (...args: string[]) => spawnSync(process.execPath, [tsc, ...args], { cwd: project, encoding: 'utf8' }).stdout;
  run('--init');
  output = run('--noEmit', '--pretty', 'false', '--types', 'node');
}, 120_000);

test.each(mistakes.map(([, text], i) => [text, i] as const))('the compiler says: %s', (text, i) => {
  expect(messagesOf(`m${i}`)).toEqual([expect.stringContaining(text)]);
});

test('interfaces, recursive types and undefined options compile', () => {
  expect(output.split(/^(?=\S)/mu).filter((message) => !/^m\d+\.mts/u.test(message))).toEqual([]);
});

import { decodeText, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { openMember } from '@quorate/member';
import type { Member, MemberOptions, StateMember } from '@quorate/member';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions, CapturedState } from '@quorate/replica';
import { openNode } from '@quorate/shards';
import type { NodeOptions, ShardNode } from '@quorate/shards';
import { ModelEngine } from '../engines/model-engine.ts';
import type { EngineSetting } from '../engines/model-engine.ts';
import { engineSetting, recordEngine } from './volume.ts';
import type { EngineMachine } from './volume.ts';

/** A running member or node, as clients and operators use it. Its state is lists of numbers. */
export interface Program {
  readonly handle: Member | ShardNode;
  /** Creates the lists, unless they exist. */
  prepare(): Promise<unknown>;
  /** Resolves with the new length. */
  append(list: string, item: number): Promise<number>;
  read(list: string): Promise<readonly number[]>;
  /** Takes a backup, and resolves with what it has of the first list. Only a member takes a local one. */
  backUp(consistency?: 'linearizable' | 'local'): Promise<readonly number[]>;
  add(name: string, learner: boolean): Promise<unknown>;
  /** Removes all ids with this name. */
  remove(name: string, isRunning: boolean): Promise<void>;
  changeProtocol?(to: string, without: readonly string[]): Promise<void>;
  /** Ends the drain that a removal has begun. */
  undrain?(name: string): Promise<void>;
  /** Resolves with the reason why a group lacks redundancy, if one does. */
  groupProblem(): Promise<string | undefined>;
}

/** What a machine gives to its program. */
export interface Launch {
  /** The options that members and nodes have in common. */
  readonly options: object;
  readonly engine: EngineMachine | undefined;
  /** True for a state of plain data, and false for a state machine. */
  readonly isPlain: boolean;
  readonly call: { readonly timeoutMs: number };
}

export const memberLists: readonly string[] = ['list'];
export const nodeLists: readonly string[] = ['space', 'group'];

export const urlOf = (name: string): string => `sim://${name}`;

const state = { name: 'list', initial: [] as number[], apply: (items: number[], item: number): number => items.push(item) };
const encode = (value: unknown): Uint8Array => encodeText(JSON.stringify(value));
const decode = (bytes: Uint8Array): unknown => JSON.parse(decodeText(bytes) ?? '');

/** Opens a member. */
export async function openListMember({ options, engine, isPlain, call }: Launch): Promise<Program> {
  const own = isPlain ? { state } : { stateMachine: listMachine(engine && engineSetting(engine)) };
  const member = await openMember({ ...own, ...options } as MemberOptions<never>);
  const list = listCalls(member, !isPlain, call);
  const plain = member as object as StateMember<number[], number, number>;
  return {
    handle: member,
    prepare: () => member.ready(call),
    append: (_, item) => list.append(item),
    read: list.read,
    async backUp(consistency = 'linearizable') {
      // Only `@quorate/server` can capture a plain state.
      if (isPlain && consistency === 'local') return plain.read((all) => [...all], { ...call, consistency });
      if (isPlain) return member.snapshot(call).then(list.read);
      const deadlineMs = (options as MemberOptions<never>).host.monotonicMs() + call.timeoutMs;
      const saved = await toPromise<CapturedState>((done) => member.capture(consistency, deadlineMs, done), false, undefined);
      try {
        let text = '';
        for (let chunk = saved.next(4096); chunk !== undefined; chunk = saved.next(4096)) text += decodeText(chunk);
        return JSON.parse(text) as number[];
      } finally {
        saved.close();
      }
    },
    add: (name, learner) => member.addMember({ name, peerUrls: [urlOf(name)], learner }, call),
    async remove(name) {
      const { members } = await member.listMembers(call);
      for (const { id } of members.filter((info) => info.name === name)) await member.removeMember(id, call);
    },
    changeProtocol: (to, without) => member.changeProtocol(to, { ...call, without }),
    groupProblem: () => Promise.resolve(undefined),
  };
}

/** The padding puts the two copies of a space's list into different partitions, so that each write is a transaction. */
const padded = {
  apply: (record: { items: number[] } | undefined, item: number) => {
    const items = [...(record?.items ?? []), item];
    return { record: { items, padding: '.'.repeat(600) }, reply: items.length };
  },
};
const keys = ['a', 'z'];

/** Opens a node with one list in a group and one in a space. */
export async function openListNode({ options, engine, isPlain, call }: Launch): Promise<Program> {
  const setting = engine && engineSetting(engine);
  const machines = { list: isPlain ? state : () => listMachine(setting) };
  const own = { machines, records: { padded }, partitionBytes: 1024, engine: engine && recordEngine(engine) };
  const node = await openNode({ ...own, ...options } as NodeOptions<typeof own.records, typeof machines>);
  const group = listCalls(node.group('group', { machine: 'list' }), !isPlain, call);
  const openSpace = () => node.openSpace('space', { records: 'padded', ...call });
  return {
    handle: node as unknown as ShardNode,
    async prepare() {
      await node.createGroup('group', { machine: 'list', placement: { replicas: 3 }, ...call });
      await node.createSpace('space', { records: 'padded', placement: { replicas: 3 }, ...call });
    },
    async append(list, item) {
      if (list === 'group') return group.append(item);
      const space = await openSpace();
      const steps = keys.map((key) => space.step(key, item));
      return Math.min(...(await node.transact(steps, call)));
    },
    async read(list) {
      if (list === 'group') return group.read();
      const space = await openSpace();
      const steps = keys.map((key) => space.key(key));
      return shortest(await node.readTogether(steps, call));
    },
    async backUp() {
      const snapshot = await node.snapshot([await openSpace()], call);
      const reads = Promise.all(keys.map((key) => snapshot.spaces[0].read(key, call)));
      return shortest(await reads.finally(() => snapshot.close()));
    },
    add: (name) => node.addNode({ name, peerUrls: [urlOf(name)] }, call),
    async remove(name, isRunning) {
      if (isRunning) await node.drain(name, call);
      while ((await node.listNodes(call)).some((info) => info.name === name)) await node.removeNode(name, call);
    },
    undrain: (name) => node.undrain(name, call),
    async groupProblem() {
      const groups = await node.listGroups(call);
      const weak =
        groups.find(({ health }) => health === 'no-quorum') ??
        groups.find(({ health, replicas }) => health !== 'ok' || replicas.some(({ change }) => change !== undefined));
      return weak && `the group ${weak.name} is ${weak.health}: ${weak.reason ?? JSON.stringify(weak.replicas)}`;
    },
  };
}

function shortest(copies: readonly { readonly record?: { readonly items: number[] } | undefined }[]): readonly number[] {
  return copies.map(({ record }) => record?.items ?? []).reduce((a, b) => (a.length <= b.length ? a : b));
}

/** A plain state takes values, and a state machine bytes. */
function listCalls(
  handle: object,
  takesBytes: boolean,
  call: CallOptions,
): { append(item: number): Promise<number>; read: () => Promise<readonly number[]> } {
  const [raw, plain] = [handle as Member, handle as StateMember<number[], number, number>];
  return {
    append: async (item) => (takesBytes ? Number(decode(await raw.execute(encode(item), call))) : plain.execute(item, call)),
    read: async () => (takesBytes ? (decode(await raw.read(encode(''), call)) as number[]) : plain.read((all) => [...all], call)),
  };
}

function listMachine(setting: EngineSetting | undefined): StateMachine {
  let items: unknown[] = [];
  const machine: StateMachine = {
    name: 'list',
    version: 1,
    apply: (command, _stamp, out) => out.reply(encode(items.push(decode(command)))),
    query: () => encode(items),
    snapshot() {
      const chunks = [encode(items)];
      return { next: () => chunks.shift(), close() {} };
    },
    restore() {
      let text = '';
      return { write: (chunk) => void (text += decodeText(chunk)), finish: () => void (items = JSON.parse(text) as unknown[]) };
    },
  };
  return setting === undefined ? machine : new ModelEngine(machine, setting).machine;
}

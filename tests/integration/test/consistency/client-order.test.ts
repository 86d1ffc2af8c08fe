import { type Client, createClient } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { encodeText, type MemberId } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { type Member, nodeHost, openMember } from '@quorate/server';
import { memoryStorage } from '@quorate/storage-memory';
import { memoryNetwork } from '@quorate/transport-memory';
import { expect, test } from 'vitest';
import { appendLog } from '../fixtures/append-log.ts';
import { losingTransport } from '../fixtures/losing-transport.ts';
import { watchedCore, wordIn } from '../fixtures/watched-core.ts';
import { cleanUps, inVirtualTime, until } from '../fixtures/virtual-time.ts';

let host = nodeHost();
const names = ['n1', 'n2', 'n3'] as const;
const peerUrl = (name: string): string => `tcp://127.0.0.1:${name.slice(1)}`;
const nativeClientUrl = (name: string): string => `tcp://127.0.0.2:${name.slice(1)}`;

/** A member, with the commands that it has committed so far. */
interface Node {
  readonly name: string;
  readonly member: Member;
  readonly committed: string[];
  readonly id: MemberId;
}

/** Decides which frames the network drops, by the command word that they contain, and records the dropped ones. */
interface LossRules {
  isLost: (to: MemberId, word: string) => boolean;
  readonly lost: { readonly to: MemberId; readonly word: string }[];
}

const linesOf = async (member: Member): Promise<string[]> => {
  const text = new TextDecoder().decode(await member.read(new Uint8Array(0), { timeoutMs: 10_000 }));
  return text === '' ? [] : text.split('\n');
};

/** Starts three members of Multi-Paxos, with the first one as the leader, over a network that can lose frames. */
async function started(lossRules: LossRules): Promise<{ nodes: Node[]; network: ReturnType<typeof memoryNetwork> }> {
  // A host that is created before the virtual clock does not follow that clock.
  host = nodeHost();
  const network = memoryNetwork({ host, mode: 'serialised' });
  const nodes = await Promise.all(
    names.map(async (name): Promise<Node> => {
      const committed: string[] = [];
      const transport = losingTransport(network.transport(peerUrl(name)), (to, bytes) => {
        const word = wordIn(bytes);
        const isLost = word !== 'other' && lossRules.isLost(to, word);
        if (isLost) lossRules.lost.push({ to, word });
        return isLost;
      });
      const member = await openMember({
        name,
        members: Object.fromEntries(names.map((each) => [each, peerUrl(each)])),
        core: watchedCore(multiPaxos({ electionTimeoutMs: 400, heartbeatMs: 40 }), (word) => committed.push(word)),
        stateMachine: appendLog(),
        transport,
        clientTransport: network.transport(nativeClientUrl(name)),
        storage: memoryStorage({ host, sync: 'turn' }),
      });
      cleanUps.push(() => member.close());
      return { name, member, committed, id: member.status().identity?.member ?? 0 };
    }),
  );
  await until('a settled leader', () => nodes.find(({ member }) => member.status().settled));
  return { nodes: nodes.toSorted((a, b) => Number(b.member.status().ready) - Number(a.member.status().ready)), network };
}

function clientOf(nodes: readonly Node[], network: ReturnType<typeof memoryNetwork>, sessions: boolean): Client {
  const client = createClient({
    endpoints: nodes.map(({ name }) => nativeClientUrl(name)),
    transport: network.transport(),
    host,
    codec: runtimeCodec,
    sessions,
    stallMs: 1000,
    timeoutMs: sessions ? 15_000 : 2000,
  });
  cleanUps.push(() => client.close());
  return client;
}

function cut(network: ReturnType<typeof memoryNetwork>, one: Node, other: Node): void {
  network.cut(peerUrl(one.name), peerUrl(other.name));
  // A member without connections stops slowly, because it has unfinished work. So the links are restored first.
  cleanUps.push(async () => network.heal(peerUrl(one.name), peerUrl(other.name)));
}

/**
 * G1: the client pipelines A and B at x. A reaches no other member, and B reaches only y. Then x is cut off, and y and z continue: B is
 * chosen, because x and y have accepted it, and A is not.
 */
async function runG1(sessions: boolean): Promise<{ y: Node; z: Node; outcomes: Promise<string[]> }> {
  const lossRules: LossRules = { isLost: () => false, lost: [] };
  const { nodes, network } = await started(lossRules);
  const [x, y, z] = nodes;
  if (x === undefined || y === undefined || z === undefined) throw new Error('there are three members');
  const client = clientOf([x, y, z], network, sessions);
  await client.execute(encodeText('#first#'));
  await until('the first command everywhere', () =>
    nodes.every(({ committed }) => committed.includes('first')) ? true : undefined,
  );

  lossRules.isLost = (to, word) => word === 'A' || (word === 'B' && to === z.id);
  const outcome = (word: string): Promise<string> =>
    client.execute(encodeText(`#${word}#`)).then(
      () => 'applied',
      () => 'unknown',
    );
  const first = outcome('A');
  await until('A on its way', () => ([y, z].every(({ id }) => lossRules.lost.some((one) => one.to === id)) ? true : undefined));
  const second = outcome('B');
  const lastOf = ({ member }: Node): number => member.status().core?.last ?? 0;
  const before = lastOf(z);
  await until('the vote of y for B, above a hole', () => (lastOf(y) === before + 2 ? true : undefined));
  for (const other of [y, z]) cut(network, x, other);
  lossRules.isLost = () => false;
  await until('B chosen', () => (y.committed.includes('B') && z.committed.includes('B') ? true : undefined));
  return { y, z, outcomes: Promise.all([first, second]) };
}

test('a session that pipelines A and B is applied in this order, although Multi-Paxos chose B without A (G1)', () =>
  inVirtualTime(async () => {
    const { y, z, outcomes } = await runG1(true);
    expect(await outcomes).toEqual(['applied', 'applied']);
    for (const { member, committed } of [y, z]) {
      // B was chosen first, after a hole that was filled with a no-op, and was refused when it was applied. Then the client sent both again.
      expect(committed.slice(committed.indexOf('first') + 1, committed.indexOf('B') + 1)).toEqual(['noop', 'B']);
      expect(committed.indexOf('A')).toBeGreaterThan(committed.indexOf('B'));
      expect(committed.lastIndexOf('B')).toBeGreaterThan(committed.indexOf('A'));
      expect(await linesOf(member)).toEqual(['#first#', '#A#', '#B#']);
    }
  }));

test('without a session B is applied and A is not: the session is what keeps the order', () =>
  inVirtualTime(async () => {
    const { y, z } = await runG1(false);
    for (const { member, committed } of [y, z]) {
      expect(committed.slice(committed.indexOf('first') + 1)).toEqual(['noop', 'B']);
      expect(await linesOf(member)).toEqual(['#first#', '#B#']);
    }
  }));

// A client retries a command, and an old vote for it reappears (G2). Only x has votes for another command and, in the next slot, for A. The
// client's retry makes y and z choose A in the first of the two slots. Then a leader that x and one of them elect finds the old vote for A
// and proposes it again.
test('a command that an old vote brings back after it was tried again is chosen again and applied once (G2)', () =>
  inVirtualTime(async () => {
    const lossRules: LossRules = { isLost: () => false, lost: [] };
    const { nodes, network } = await started(lossRules);
    const [x, y, z] = nodes;
    if (x === undefined || y === undefined || z === undefined) throw new Error('there are three members');
    const client = clientOf(nodes, network, true);
    await client.execute(encodeText('#first#'));
    await until('the first command everywhere', () =>
      nodes.every(({ committed }) => committed.includes('first')) ? true : undefined,
    );

    lossRules.isLost = (_to, word) => word === 'lone' || word === 'A';
    const reachNobody = (word: string): true | undefined =>
      [y, z].every(({ id }) => lossRules.lost.some((one) => one.to === id && one.word === word)) ? true : undefined;
    const lone = x.member.execute(encodeText('#lone#'), { timeoutMs: 500 }).then(
      () => 'applied',
      () => 'unknown',
    );
    await until('the lone command on its way', () => reachNobody('lone'));
    const outcome = client.execute(encodeText('#A#'));
    await until('A on its way', () => reachNobody('A'));
    for (const other of [y, z]) cut(network, x, other);
    lossRules.isLost = () => false;
    expect(await lone).toBe('unknown');
    await outcome;
    await until('A on both', () => ([y, z].every(({ committed }) => committed.includes('A')) ? true : undefined));

    // If the present leader learned of the old vote while it is idle, it would close the slot with a no-op.
    const [leader, other] = y.member.status().ready ? [y, z] : [z, y];
    cut(network, leader, other);
    network.heal(peerUrl(x.name), peerUrl(other.name));
    const timesA = ({ committed }: Node): number => committed.filter((word) => word === 'A').length;
    // x may propose A once more, because it never received the answer.
    await until('A a second time', () => ([x, other].every((node) => timesA(node) >= 2) ? true : undefined));
    for (const { member } of [x, other]) expect(await linesOf(member)).toEqual(['#first#', '#A#']);
  }));
